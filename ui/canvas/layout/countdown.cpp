#include "ui/canvas/layout/countdown.h"

#include "core/base/search.h"
#include "core/explain/outlook.h"
#include "ui/shared/coming.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

QStringList countdownTexts(Duration left) {
  const QString time = coming::left(left);
  return {CanvasText::tr("Leaves the ISR in %1").arg(time), CanvasText::tr("Leaves in %1").arg(time), time};
}

QStringList comingLeaderTexts(Duration left) {
  const QString time = coming::left(left);
  return {CanvasText::tr("Becomes leader in %1").arg(time), CanvasText::tr("Leader in %1").arg(time), CanvasText::tr("in %1").arg(time), time};
}

std::optional<Duration> untilOutOfIsr(const api::Snapshot& s, TopicPartition partition, BrokerId broker) {
  for (const api::Coming* c : explain::expected_events(s))
    if (c->kind == EventKind::isr_shrunk && c->broker == broker && is_among(c->out_of_isr, partition))
      return c->at - s.now;
  return std::nullopt;
}

}  // namespace hw::ui::canvas
