#include "ui/canvas/layout/log_layout.h"

#include <algorithm>
#include <cmath>

#include "ui/canvas/layout/record_marks.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

namespace {

constexpr int kWholeOffsetsBelow = 10000;

void labelBar(Picture& picture, const RecordBox& box, Tone ink) {
  const QString range = QString::number(box.offset) + QChar(0x2013) + QString::number(box.offset + box.count - 1);
  const bool has_range =
      box.look == Term::committed && picture.fonts().width(FontRole::control_bold, range) + 6 <= box.rect.width();
  const QString count = countText(box.count);
  QRectF room = box.rect.adjusted(2, 0, -2, 0);
  const double line = picture.fonts().height(FontRole::control) - 2;
  const QString noun = box.look == Term::deleted ? CanvasText::tr("deleted")
                       : has_range               ? CanvasText::tr("offsets")
                                                 : CanvasText::tr("records");
  // Without its noun, a count would read as an offset.
  if (room.height() < 2 * line + 2 || picture.fonts().width(FontRole::control, noun) > room.width()) {
    picture.words({has_range ? range : QChar(0xD7) + count}, {FontRole::body_bold, FontRole::control}, ink, room, Qt::AlignHCenter);
    return;
  }
  room = centered(room.center(), room.width(), 2 * line + 2);
  picture.words({has_range ? range : count}, {FontRole::label_bold, FontRole::control_bold}, ink, takeTop(room, line + 2),
                Qt::AlignHCenter);
  picture.words({noun}, {FontRole::control}, ink, room, Qt::AlignHCenter);
}

}  // namespace

QRectF LogScale::rectOf(std::int64_t first, std::int64_t end, const QRectF& lane) const {
  const double space = std::clamp(std::round(axis.record_width() / 18), 0.5, 3.0);
  const double from = std::round(x(first)) + space;
  return {from, lane.top(), std::max(1.0, std::round(x(end)) - space - from), lane.height()};
}

std::vector<AxisSpan> LogScale::spans(std::int64_t first, std::int64_t end) const {
  std::vector<AxisSpan> parts;
  for (const AxisSpan& span : axis.spans()) {
    const std::int64_t until = std::min(span.end, end);
    const std::int64_t each = span.folded ? span.end - span.first : 1;
    for (std::int64_t from = std::max(span.first, first); from < until; from += each)
      parts.push_back({from, std::min(from + each, until), span.folded});
  }
  return parts;
}

AxisRequest axisRequestOf(const api::PartitionView& partition, const api::LogLandmarks& landmarks) {
  AxisRequest request;
  request.start = landmarks.start;
  request.end = landmarks.end;
  const auto add = [](std::vector<std::int64_t>& list, std::int64_t offset) {
    if (offset > 0) list.push_back(offset);
  };
  add(request.landmarks, landmarks.high_watermark);
  for (const api::ReplicaView& replica : partition.replicas) {
    // Nothing happens at the end of a stopped follower's log, so it needs no single records.
    add(replica.online || replica.leo.v >= landmarks.high_watermark ? request.landmarks : request.boundaries, replica.leo.v);
    add(request.landmarks, replica.divergent_from.v);
    add(request.boundaries, replica.log_start.v);
    // A follower can know of more committed records than a new leader does.
    if (replica.hw.v > landmarks.high_watermark) add(request.boundaries, replica.hw.v);
  }
  add(request.boundaries, partition.last_stable.v);
  for (const api::GroupOffsets& group : landmarks.groups) {
    add(request.boundaries, group.position.v);
    // After an unclean election, a group can be beyond the end of every log.
    request.end = std::max({request.end, group.position.v, group.group_offset.v});
  }
  return request;
}

double numberedRecordWidth(std::int64_t end, FontRole font, const Fonts& fonts) {
  const qsizetype digits = end < kWholeOffsetsBelow ? std::max<qsizetype>(2, QString::number(end).size()) : 5;
  return std::ceil(fonts.width(font, QString(digits, QLatin1Char('0')))) + 10;
}

void addTile(Picture& picture, const RecordBox& box, const LogScale& scale, const QStringList& lines, bool is_typed) {
  const Fonts& fonts = picture.fonts();
  const Picture::Scope scope(picture, {box.look, picture.subject.partition, picture.subject.broker, box.count, box.offset});
  const Tone ink = addRecordMark(picture, box.rect);
  // Without a log start offset, the number of the oldest records is unknown.
  if (box.count > 1 && (box.offset > 0 || scale.landmarks.start >= 0)) labelBar(picture, box, ink);
  if (box.count > 1 || box.look == Term::missing) return;
  const double line = fonts.height(FontRole::control) - 3;
  QRectF room = box.rect.adjusted(1, 0, -1, 0);
  const qsizetype fitting = static_cast<qsizetype>((room.height() - 6) / line) - (is_typed ? 0 : 1);
  const QStringList shown = is_typed ? lines.last(std::clamp<qsizetype>(fitting, 0, lines.size()))
                                     : lines.first(std::clamp<qsizetype>(fitting, 0, lines.size()));
  const double below = static_cast<double>(shown.size()) * line;
  room = centered(room.center(), room.width(),
                  std::min(room.height() - (shown.isEmpty() ? 0 : 5), below + fonts.height(FontRole::caption)));
  const QRectF number = takeTop(room, room.height() - below);
  // The widest offset chooses the font, so that all records of a log have the same.
  for (const FontRole font : {FontRole::caption, FontRole::title, FontRole::body_bold, FontRole::control}) {
    if (font == FontRole::caption && !shown.isEmpty() && number.height() < fonts.height(font) - 4) continue;
    if (font != FontRole::control && numberedRecordWidth(scale.landmarks.end, font, fonts) + 4 > scale.axis.record_width())
      continue;
    if (!picture.words({QString::number(box.offset), offsetEndText(box.offset)}, {font}, ink, number, Qt::AlignHCenter).isEmpty())
      break;
  }
  for (const QString& text : shown)
    picture.words({is_typed ? fonts.fit(FontRole::control, text, room.width() - 2) : text}, {FontRole::control}, ink,
                  takeTop(room, line), Qt::AlignHCenter);
}

}  // namespace hw::ui::canvas
