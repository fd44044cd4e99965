// A large gauge below the logs of the records view. The offset axis is folded, so it cannot show a proportion.
#include <algorithm>
#include <cmath>
#include <optional>

#include "ui/canvas/layout/records_parts.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {
namespace {

struct Progress {
  QString headline;
  QString note;
  double fraction = 0;
  Tone tone = Tone::adding;
};

double fractionOf(std::int64_t part, std::int64_t whole) {
  return whole > 0 ? std::clamp(static_cast<double>(part) / static_cast<double>(whole), 0.0, 1.0) : 0;
}

std::optional<Progress> progressOf(const RecordsInput& input, const api::LogLandmarks& landmarks) {
  const std::int64_t start = std::max<std::int64_t>(0, landmarks.start);
  for (const api::ReplicaView& replica : input.partition.replicas) {
    if (!replica.adding || replica.in_isr || replica.leo.v < 0) continue;
    const std::int64_t copied = std::max<std::int64_t>(0, replica.leo.v - start);
    const std::int64_t all = landmarks.leader_end - start;
    return Progress{
        CanvasText::tr("Copy to broker %1: %2 of %3 records").arg(replica.broker.v).arg(countText(copied), countText(all)),
        replica.throttled ? CanvasText::tr("Throttled") : QString(), fractionOf(copied, all)};
  }
  for (const api::GroupOffsets& group : landmarks.groups) {
    if (group.consumer.v < 0 || group.consumer != input.view.consumer || group.position.v < 0) continue;
    const std::int64_t retained = std::max<std::int64_t>(0, landmarks.high_watermark - start);
    const std::int64_t unread = std::clamp<std::int64_t>(landmarks.high_watermark - group.position.v, 0, retained);
    const bool overtaken = group.position.v < start;
    return Progress{CanvasText::tr("Unread: %1 of the %2 records in the log").arg(countText(unread), countText(retained)),
                    overtaken ? CanvasText::tr("The log starts after the consumer's position")
                              : CanvasText::tr("Log start offset %1").arg(offsetText(start)),
                    fractionOf(unread, retained), overtaken ? Tone::loss : Tone::packet_consume};
  }
  return std::nullopt;
}

}  // namespace

double layoutProgress(const RecordsInput& input, const QRectF& room, RecordsLayout& out) {
  const Fonts& fonts = input.fonts;
  const std::optional<Progress> progress = progressOf(input, out.scale.landmarks);
  const double line = fonts.height(FontRole::caption);
  const double bar = std::round(26 * fonts.scale());
  const double top = std::floor(room.bottom() - line - bar - 8);
  if (!progress || top < room.top()) return room.bottom();
  const TextBox headline =
      textAt(fonts, FontRole::caption, progress->tone, progress->headline, room.left(), top, room.width(), line);
  out.texts.push_back(headline);
  if (const double rest = room.right() - headline.rect.right() - 12; fonts.width(FontRole::body, progress->note) <= rest)
    out.texts.push_back(textEndingAt(fonts, FontRole::body, Tone::text_dim, progress->note, room.right(), top, rest, line));
  out.progress.gauges.push_back({QRectF(room.left(), top + line + 2, room.width(), bar), progress->fraction, progress->tone});
  return top - kRecordsRowGap;
}

}  // namespace hw::ui::canvas
