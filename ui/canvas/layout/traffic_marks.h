// Places the legs and journeys of Traffic in a scene. Painting, hit testing and the damaged region all use these marks.
#pragma once

#include <QRectF>
#include <QString>
#include <vector>

#include "ui/canvas/layout/routes.h"
#include "ui/canvas/layout/traffic.h"

namespace hw::ui::canvas {

struct TrafficMark {
  /// Later kinds are painted over earlier ones.
  enum class Kind : std::uint8_t {
    /// A leg that is not part of a journey.
    dot,
    /// The outline of a journey's record in a log.
    slot,
    /// The high watermark, passing over that record.
    crossing,
    /// The word "committed", or the name of an error, at the leader.
    note,
    /// A labelled leg of a journey.
    token
  };

  Kind kind = Kind::dot;
  QRectF rect;
  QString text;
  /// Set for a dot and a token. It is valid until the traffic changes.
  const Track* track = nullptr;
  /// The route of that track. It is valid as long as the router.
  const Route* route = nullptr;
  /// Of the write that it belongs to. It gives the mark its colour.
  api::Acks acks = api::Acks::all;
  bool failed = false;
  /// How far the high watermark has passed over the record, from 0 to 1.
  double crossed = 0;
};

/// With `reduced_motion`, a leg stands in the middle of its route for as long as it would travel.
std::vector<TrafficMark> layoutTraffic(const Scene& scene, const Fonts& fonts, Router& router, const Traffic& traffic,
                                       bool reduced_motion);

/// The part of the canvas in which traffic is drawn.
QRectF trafficArea(const Scene& scene);

}  // namespace hw::ui::canvas
