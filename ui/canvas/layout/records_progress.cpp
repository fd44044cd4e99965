// A large gauge below the logs of the close-up. The offset axis is folded, so it cannot show a proportion.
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
  Tone tone = Tone::trouble;
};

double fractionOf(std::int64_t part, std::int64_t whole) {
  return whole > 0 ? std::clamp(static_cast<double>(part) / static_cast<double>(whole), 0.0, 1.0) : 0;
}

std::optional<Progress> progressOf(const CloseUp& input, const api::LogLandmarks& landmarks) {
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
    if (group.consumer.v < 0 || group.consumer != input.scene.layout.view.consumer || group.position.v < 0) continue;
    const std::int64_t retained = std::max<std::int64_t>(0, landmarks.high_watermark - start);
    const std::int64_t unread = std::clamp<std::int64_t>(landmarks.high_watermark - group.position.v, 0, retained);
    const bool overtaken = group.position.v < start;
    return Progress{CanvasText::tr("Unread: %1 of the %2 records in the log").arg(countText(unread), countText(retained)),
                    overtaken ? CanvasText::tr("The log starts after the consumer's position")
                              : CanvasText::tr("Log start offset %1").arg(offsetText(start)),
                    fractionOf(unread, retained), overtaken ? Tone::loss : Tone::trouble};
  }
  return std::nullopt;
}

}  // namespace

void addProgress(const CloseUp& close, QRectF& room) {
  const std::optional<Progress> progress = progressOf(close, close.out.scale.landmarks);
  if (!progress) return;
  Picture& picture = close.scene.picture;
  const double line = std::ceil(picture.fonts().height(FontRole::title));
  room.setBottom(room.bottom() - 2 * line - 4);
  // The high watermark runs through the lane of the logs, so the words stay left of it.
  const QRectF words(room.left(), room.bottom(), close.out.scale.left - room.left() - 8, line);
  picture.words({progress->headline}, {FontRole::title, FontRole::control_bold}, progress->tone, words);
  picture.words({progress->note}, {FontRole::body, FontRole::control}, Tone::text_dim, words.translated(0, line));
  picture.gauge(close.out.scale.lane(room.bottom() + line / 2, line), progress->fraction,
                progress->tone == Tone::loss ? Tone::lost : Tone::waiting);
}

}  // namespace hw::ui::canvas
