// The card of the producer whose queues are drawn, with a tab for each other one.
#pragma once

#include "ui/canvas/layout/scene.h"

namespace hw::ui::canvas {

/// The height that the counters of the details add to the card.
double producerCountersHeight(const Fonts& fonts);

void addProducerCard(Scene& scene, const QRectF& rect);

}  // namespace hw::ui::canvas
