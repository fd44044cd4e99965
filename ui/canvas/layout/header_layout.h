// A broker: its ground, its name, its controls and what is wrong with it. It is a column of the matrix, and a card in the close-up.
#pragma once

#include "ui/canvas/layout/scene.h"

namespace hw::ui::canvas {

/// A broker that does not respond is a dark slab, and one that runs with a fault is amber.
Ground groundOf(const api::BrokerView& broker, const explain::Racks& racks);
void addBrokerGround(Picture& picture, const QRectF& rect, Ground ground);

/// The height of a column's header, without its fault notes.
double headerHeight(const Fonts& fonts);

/// The brokers in sight, each with its header.
void addColumns(Scene& scene);
/// The ground is not included, because a dead broker's covers its whole row.
void addBrokerCard(Scene& scene, const api::BrokerView& broker, const QRectF& rect);

}  // namespace hw::ui::canvas
