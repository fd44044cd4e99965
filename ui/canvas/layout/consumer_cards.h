// The members of one group, each beside the rows that it owns, and the records that they have not read.
#pragma once

#include <QRectF>
#include <vector>

#include "ui/canvas/layout/buttons.h"
#include "ui/canvas/layout/scene.h"

namespace hw::ui::canvas {

/// Stop is always left of Kill, at the same distance from the card's right edge, so no change of the cards puts one in the place
/// of the other. Only one card of a consumer `is_main`, and has the buttons and the status.
void addConsumerCard(Scene& scene, const api::ConsumerView& consumer, const QRectF& rect, bool is_main = true);

/// The heading of Scene::group, and everything right of the brokers.
void addConsumers(Scene& scene);

}  // namespace hw::ui::canvas
