#include "ui/canvas/layout/log_layout.h"

#include <algorithm>
#include <cmath>

#include "core/base/search.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {
namespace {

using BoxLook = RecordBox::Look;

constexpr std::int64_t kWholeOffsetsBelow = 10000;

/// Returns at most four characters: "54", "12k" or "4.5M".
QString shortCount(std::int64_t count) {
  auto value = static_cast<double>(count);
  QString unit;
  for (const char next : {'k', 'M', 'G', 'T', 'P'}) {
    if (value < 1000) break;
    value /= 1000;
    unit = QLatin1Char(next);
  }
  const bool with_decimal = !unit.isEmpty() && value < 10;
  return QString::number(with_decimal ? std::floor(value * 10) / 10 : std::floor(value), 'f', with_decimal ? 1 : 0) + unit;
}

/// Returns the largest font whose digits fit into a box of this height, if there is one.
std::optional<FontRole> countFont(double height, const Fonts& fonts) {
  if (height >= 2 * fonts.height(FontRole::small) + 2) return FontRole::small_bold;
  // Digits are lower than their line.
  for (const FontRole font : {FontRole::small, FontRole::tiny})
    if (height >= fonts.font(font).pixelSize() - (font == FontRole::tiny ? 1 : 0)) return font;
  return std::nullopt;
}

/// Returns the size of a fold in the longest form that fits, or nothing.
QString foldSize(const RecordBox& box, FontRole font, double room, bool details, const Fonts& fonts) {
  const QString count = countText(box.count);
  if (box.look == BoxLook::missing) {
    const QString longest = details ? CanvasText::tr("%1 behind").arg(count) : kMinusSign + count;
    return fonts.fitting(font, {longest, kMinusSign + shortCount(box.count)}, room);
  }
  if (box.look == BoxLook::deleted)
    return fonts.fitting(font, {CanvasText::tr("%1 deleted").arg(count), CanvasText::tr("%1 deleted").arg(shortCount(box.count))},
                         room);
  return fonts.fitting(font, {QLatin1Char('+') + count, QLatin1Char('+') + shortCount(box.count)}, room);
}

void labelFold(RecordBox& box, bool details, const Fonts& fonts) {
  const double room = box.rect.width() - 5;
  const std::optional<FontRole> font = countFont(box.rect.height(), fonts);
  if (!font) return;
  box.number_font = *font;
  box.number = foldSize(box, *font, room, details, fonts);
  const bool two_lines = font == FontRole::small_bold && box.look != BoxLook::missing;
  if (!box.number.isEmpty()) {
    if (two_lines)
      box.key =
          fonts.fitting(FontRole::mono_tiny, {QStringLiteral("%1\u2013%2").arg(box.offset).arg(box.offset + box.count - 1)}, room);
  } else if (box.look != BoxLook::deleted) {
    // Among many landmarks, a fold is narrow.
    box.number_font = FontRole::tiny;
    box.number = foldSize(box, FontRole::tiny, room, details, fonts);
  } else if (two_lines) {
    box.key = fonts.fitting(FontRole::mono_tiny, {CanvasText::tr("deleted")}, room);
    if (!box.key.isEmpty()) box.number = fonts.fitting(*font, {countText(box.count), shortCount(box.count)}, room);
  }
}

void labelRecord(RecordBox& box, const OffsetScale& scale, const Fonts& fonts) {
  const QString whole = QString::number(box.offset);
  // The widest offset chooses the font, so that all records of a log have the same.
  for (const FontRole font : {FontRole::heading, FontRole::body, FontRole::small, FontRole::tiny}) {
    const bool fits_width =
        numberedRecordWidth(scale.landmarks.end, font, fonts) + (font < FontRole::small ? 4 : 0) <= scale.axis.record_width();
    const double height = font == FontRole::heading ? 2 * fonts.height(font) : fonts.font(font).pixelSize() + 2;
    if ((!fits_width && font != FontRole::tiny) || box.rect.height() < height) continue;
    box.number_font = font;
    box.number = fonts.fitting(font, {whole, offsetEndText(box.offset)}, box.rect.width() - 2);
    return;
  }
}

/// A user looks for the typed text, so the key and then the offset give way to it.
void labelTypedRecord(RecordBox& box, const api::RecordCell& record, const Fonts& fonts) {
  const auto elided = [&](const std::string& text) {
    return fonts.fit(FontRole::mono_tiny, QString::fromStdString(text), box.rect.width() - 4);
  };
  const int lines = static_cast<int>(box.rect.height() / (fonts.height(FontRole::mono_tiny) - 1));
  if (lines == 0 || elided(record.value) == QStringLiteral("\u2026")) return;
  const QString value = QString::fromStdString(record.value);
  if (elided(record.value) != value && fonts.width(FontRole::tiny, value) <= box.rect.width() - 2) {
    box.number_font = FontRole::tiny;
    box.number = value;
    return;
  }
  box.number_font = FontRole::mono_tiny;
  (lines == 1 || box.number.isEmpty() ? box.number : box.value) = elided(record.value);
  if (lines > 2 && !box.value.isEmpty()) box.key = elided(record.key);
}

/// Tells the states of one replica's records apart.
struct LogStates {
  std::int64_t start = 0;
  std::int64_t high_watermark = -1;
  std::int64_t divergent_from = -1;
  std::int64_t alone_from = -1;

  BoxLook at(std::int64_t offset) const {
    if (offset < start) return BoxLook::deleted;
    if (divergent_from >= 0 && offset >= divergent_from) return BoxLook::divergent;
    if (alone_from >= 0 && offset >= alone_from) return BoxLook::alone;
    if (high_watermark < 0) return BoxLook::unknown;
    return offset < high_watermark ? BoxLook::committed : BoxLook::uncommitted;
  }
};

QRectF rectOfOffsets(std::int64_t first, std::int64_t end, const api::OffsetAxis& axis, const QRectF& lane) {
  const double space = axis.record_width() >= 22 ? 3 : axis.record_width() >= 9 ? 2 : 1;
  const double left = std::round(lane.left() + axis.x(first)) + std::floor(space / 2);
  const double right = std::round(lane.left() + axis.x(end)) - std::ceil(space / 2);
  return {left, lane.top(), std::max(1.0, right - left), lane.height()};
}

}  // namespace

std::uint64_t OffsetScale::key(const api::OffsetAxis& shown) const {
  std::uint64_t sum = shown.hash() + static_cast<std::uint64_t>(landmarks.high_watermark);
  for (const api::GroupOffsets& group : landmarks.groups)
    for (const Offset offset : {group.position, group.group_offset}) sum = sum * 31 + static_cast<std::uint64_t>(offset.v);
  return sum;
}

double typedRecordWidth(const api::PartitionView& partition, const Fonts& fonts) {
  double widest = 0;
  for (const api::ReplicaView& replica : partition.replicas)
    for (const api::RecordCell& record : replica.tail)
      if (record.is_typed)
        widest = std::max(widest, std::ceil(fonts.width(FontRole::mono_tiny, QString::fromStdString(record.value))) + 9);
  return widest;
}

double numberedRecordWidth(std::int64_t end, FontRole font, const Fonts& fonts) {
  const qsizetype digits = end < kWholeOffsetsBelow ? std::max<qsizetype>(2, QString::number(end).size()) : 5;
  return std::ceil(fonts.width(font, QString(digits, QLatin1Char('0')))) + 6;
}

int epochAt(const api::ReplicaView& replica, std::int64_t offset) {
  if (replica.epochs.empty()) return replica.last_epoch.v;
  int epoch = replica.epochs.front().epoch.v - 1;
  for (const api::EpochStart& entry : replica.epochs)
    if (entry.start.v <= offset) epoch = entry.epoch.v;
  return epoch;
}

RecordBox layoutRecordBox(const api::AxisSpan& span, BoxLook look, const OffsetScale& scale, const QRectF& lane,
                          const Fonts& fonts) {
  RecordBox box;
  box.rect = rectOfOffsets(span.first, span.end, scale.axis, lane);
  box.offset = span.first;
  box.count = span.end - span.first;
  box.look = look;
  if (box.count > 1 && (scale.details || box.offset > 0 || look != BoxLook::committed)) labelFold(box, scale.details, fonts);
  if (box.count == 1 && scale.numbered && look != BoxLook::missing) labelRecord(box, scale, fonts);
  return box;
}

void describeRecord(RecordBox& box, const api::RecordCell& record, const Fonts& fonts) {
  box.producer = record.producer;
  if (record.compacted && box.look == BoxLook::committed) box.look = BoxLook::compacted;
  if (record.is_typed && !record.compacted) return labelTypedRecord(box, record, fonts);
  if (box.number.isEmpty() || record.compacted) return;
  // One line holds the offset, and half a line the producer's shape.
  int lines = static_cast<int>((box.rect.height() - fonts.height(box.number_font)) / fonts.height(FontRole::mono_tiny) - 0.6);
  const auto fitting = [&](const std::string& text) {
    QString shown =
        lines > 0 ? fonts.fitting(FontRole::mono_tiny, {QString::fromStdString(text)}, box.rect.width() - 4) : QString();
    if (!shown.isEmpty()) --lines;
    return shown;
  };
  box.key = fitting(record.key);
  box.value = fitting(record.value);
}

LogLayout layoutLog(const api::ReplicaView& replica, const OffsetScale& scale, const QRectF& lane, std::int64_t alone_from,
                    const Fonts& fonts) {
  LogLayout out;
  out.lane = lane;
  const std::int64_t end = replica.leo.v;
  if (end < 0) return out;
  const api::LogLandmarks& landmarks = scale.landmarks;
  const LogStates states{replica.log_start.v >= 0 ? replica.log_start.v : landmarks.start,
                         std::max(landmarks.high_watermark, replica.hw.v), replica.divergent_from.v, alone_from};
  const auto add = [&](std::int64_t first, std::int64_t until) {
    RecordBox box = layoutRecordBox({first, until}, states.at(first), scale, lane, fonts);
    box.committed = first < (box.look == BoxLook::divergent ? replica.hw.v : states.high_watermark);
    box.epoch = epochAt(replica, until - 1);
    // Without a log start offset, the size of the first fold is unknown.
    if (states.start < 0 && first == 0 && box.count > 1) box.number = box.key = QString();
    out.boxes.push_back(std::move(box));
  };
  for (const api::AxisSpan& span : scale.axis.spans()) {
    const std::int64_t until = std::min(span.end, end);
    const std::int64_t each = span.folded ? span.end - span.first : 1;
    for (std::int64_t first = span.first; first < until; first += each) add(first, std::min(first + each, until));
  }
  if (const std::int64_t from = std::max(end, landmarks.start); from < landmarks.leader_end) {
    out.gap = rectOfOffsets(from, landmarks.leader_end, scale.axis, lane);
    out.missing = replica.behind > 0 ? replica.behind : landmarks.leader_end - from;
    const bool is_long = any_of(scale.axis.spans(), [&](const api::AxisSpan& span) {
      return span.folded && span.end > from && span.first < landmarks.leader_end;
    });
    const std::int64_t each = is_long ? landmarks.leader_end - from : 1;
    for (std::int64_t first = from; first < landmarks.leader_end; first += each)
      out.empty_slots.push_back(layoutRecordBox({first, first + each}, BoxLook::missing, scale, lane, fonts));
  }
  if (alone_from >= 0 && alone_from < end) {
    const QRectF records = rectOfOffsets(alone_from, end, scale.axis, lane);
    out.brace = QRectF(records.left(), lane.bottom() + 1, records.width(), 2);
  }
  return out;
}

}  // namespace hw::ui::canvas
