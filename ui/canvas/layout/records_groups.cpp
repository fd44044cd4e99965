// The rows of the records view that show how far each group has read.
#include <algorithm>
#include <cmath>

#include "ui/canvas/layout/records_parts.h"
#include "ui/canvas/layout/text_line.h"
#include "ui/shared/client_words.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {
namespace {

/// A tall row has labels above and below its track, and a low one only below it.
double tallGroupRow(const Fonts& fonts) { return std::ceil(2 * fonts.height(FontRole::small)) + 18; }
double lowGroupRow(const Fonts& fonts) { return std::ceil(fonts.height(FontRole::small)) + 15; }

GroupTrack trackOfGroup(const api::GroupOffsets& group, const LogScale& scale) {
  const auto x = [&](std::int64_t offset) { return offset < 0 ? -1 : std::round(scale.x(offset)); };
  const std::int64_t next = group.position.v >= 0 ? group.position.v : group.group_offset.v;
  const bool unread = next >= 0 && next < scale.landmarks.high_watermark;
  return {group.consumer, QString::fromStdString(group.group), x(group.group_offset.v), x(group.position.v),
          unread ? x(scale.landmarks.high_watermark) : -1};
}

void labelGroupName(const RecordsInput& input, const api::GroupOffsets& group, double right, bool tall, RecordsGroupRow& row) {
  const Fonts& fonts = input.fonts;
  const api::ConsumerView* consumer = findConsumer(input.snapshot, group.consumer);
  const QString group_name = CanvasText::tr("Group %1").arg(QString::fromStdString(group.group));
  const QString name = consumer ? CanvasText::tr("Consumer %1").arg(QString::fromStdString(consumer->name)) : group_name;
  const QString countdown = consumer ? sessionEndText(*consumer, input.snapshot.now) : QString();
  QString note = group.group.empty() ? QString() : group_name;
  if (!consumer) note = CanvasText::tr("No member reads it");
  if (!countdown.isEmpty()) note = countdown;
  const double left = row.rect.left() + kRecordsInset;
  const double line = fonts.height(FontRole::small);
  const double first = fonts.height(FontRole::body_bold);
  const bool two_lines = tall && !note.isEmpty();
  const double y = row.rect.center().y() - (first + (two_lines ? line : 0)) / 2;
  row.texts.push_back(textAt(fonts, FontRole::body_bold, Tone::text, name, left, y, right - left, first));
  const Tone tone = countdown.isEmpty() ? Tone::text_dim : Tone::trouble;
  if (two_lines) row.texts.push_back(textAt(fonts, FontRole::small, tone, note, left, y + first, right - left, line));
}

QStringList positionTexts(const api::GroupOffsets& group, const api::LogLandmarks& landmarks) {
  const QString position = offsetText(group.position.v);
  QStringList forms{CanvasText::tr("position %1").arg(position)};
  // A healthy partition has a few uncommitted records for some milliseconds at a time.
  if (group.position.v == landmarks.high_watermark && landmarks.leader_end - landmarks.high_watermark >= kHeldBack)
    forms.prepend(CanvasText::tr("position %1: waiting at the high watermark").arg(position));
  return forms;
}

/// The lag on the consumer's card counts from the position, and Kafka's tools count from the group offset. Both are named here.
void labelGroupOffsets(const Fonts& fonts, const api::GroupOffsets& group, const LogScale& scale, bool tall, RecordsGroupRow& row) {
  constexpr std::int64_t kNoticeableGroupLag = 10;
  const GroupTrack& track = row.tracks.front();
  const double line = fonts.height(FontRole::small);
  const std::int64_t high_watermark = scale.landmarks.high_watermark;
  TextLine below(fonts, scale.lane(row.track_y + 6, line), row.texts);
  TextLine above(fonts, scale.lane(row.track_y - 6 - line, line), row.texts);
  TextLine& upper = tall ? above : below;
  if (group.position.v >= 0) {
    const QStringList forms = positionTexts(group, scale.landmarks);
    const bool after = forms.size() > 1;
    upper.place({forms, FontRole::small_bold, Tone::packet_consume, track.position_x + (after ? 7 : -7), after ? 0.0 : 1.0});
  }
  const std::int64_t next = group.position.v >= 0 ? group.position.v : group.group_offset.v;
  const std::int64_t lag = next < 0 || high_watermark < 0 ? 0 : high_watermark - next;
  if (group.group_offset.v >= 0) {
    const QString offset = offsetText(group.group_offset.v);
    QStringList forms{CanvasText::tr("group offset %1").arg(offset)};
    if (lag >= kNoticeableGroupLag && group.group_offset.v < next)
      forms.prepend(CanvasText::tr("group offset %1 (LAG %2 in kafka-consumer-groups.sh)")
                        .arg(offset, countText(high_watermark - group.group_offset.v)));
    below.place({forms, FontRole::small, Tone::text_dim, track.group_offset_x - 3, forms.size() > 1 ? 0.0 : 1.0});
  }
  if (lag >= kNoticeableGroupLag)
    upper.place({{CanvasText::tr("Lag %1 record(s)", nullptr, pluralOf(lag)).arg(countText(lag))},
                 FontRole::small_bold,
                 Tone::trouble,
                 (scale.x(next) + track.unread_end_x) / 2,
                 0.5,
                 40});
}

}  // namespace

double groupRowsHeight(const RecordsInput& input, const RecordsLayout& layout, double most) {
  const auto count = static_cast<double>(layout.scale.landmarks.groups.size());
  const double tall = count * (tallGroupRow(input.fonts) + kRecordsRowGap) - kRecordsRowGap;
  if (tall <= most) return std::max(0.0, tall);
  const double step = lowGroupRow(input.fonts) + kRecordsRowGap;
  return std::max(0.0, std::min(count, std::floor((most + kRecordsRowGap) / step)) * step - kRecordsRowGap);
}

void layoutGroupRows(const RecordsInput& input, const QRectF& room, RecordsLayout& out) {
  const Fonts& fonts = input.fonts;
  const std::vector<api::GroupOffsets>& groups = out.scale.landmarks.groups;
  const auto rows_of = [&](double height) {
    return static_cast<std::size_t>((room.height() + kRecordsRowGap + 0.5) / (height + kRecordsRowGap));
  };
  const bool tall = rows_of(tallGroupRow(fonts)) >= groups.size();
  const double height = tall ? tallGroupRow(fonts) : lowGroupRow(fonts);
  const std::size_t rows = std::min(groups.size(), rows_of(height));
  const double name_end = out.scale.left - kRecordsInset;
  for (std::size_t i = 0; i < rows; ++i) {
    RecordsGroupRow& row = out.groups.emplace_back();
    row.rect = QRectF(room.left(), room.top() + static_cast<double>(i) * (height + kRecordsRowGap), room.width(), height);
    row.track_y = std::round(tall ? row.rect.center().y() : row.rect.top() + 8);
    const std::size_t end = i + 1 == rows ? groups.size() : i + 1;
    for (std::size_t group = i; group < end; ++group) row.tracks.push_back(trackOfGroup(groups[group], out.scale));
    if (row.tracks.size() == 1) {
      labelGroupName(input, groups[i], name_end, tall, row);
      labelGroupOffsets(fonts, groups[i], out.scale, tall, row);
      continue;
    }
    const double left = room.left() + kRecordsInset;
    const QString name = CanvasText::tr("%n group(s)", nullptr, static_cast<int>(row.tracks.size()));
    row.texts.push_back(textAt(fonts, FontRole::body_bold, Tone::text, name, left, row.rect.top(), name_end - left, height));
  }
}

}  // namespace hw::ui::canvas
