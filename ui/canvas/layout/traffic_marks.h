// Places the traffic and the queues in a scene. Painting, hit testing and the damaged region all use these marks.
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
    /// A patch in the colour of a row, over a label that a message passes.
    blank,
    /// A route that has just carried something, or that carries a message now.
    light,
    /// A producer's records that wait for one partition, or the title above all of them.
    queue,
    /// The outline of the followed record in a log.
    outline,
    /// The word "fetch" on a follower's wire.
    note,
    /// A message without records, or one whose token has no room.
    dot,
    /// Records, an acknowledgement or an error in flight.
    token
  };

  Kind kind = Kind::dot;
  QRectF rect;
  QString text;
  Tone tone = Tone::link;
  /// Set for a dot and a token. It is valid until the traffic changes.
  const Track* track = nullptr;
  /// Set for those and for a light. It is valid as long as the router.
  const Route* route = nullptr;
  /// The length of a queue.
  std::int64_t records = 0;
};

/// With `reduced_motion`, a message stands in the middle of its route for as long as it travels, and no wire flashes.
std::vector<TrafficMark> layoutTraffic(const Scene& scene, const Fonts& fonts, Router& router, const Traffic& traffic,
                                       bool reduced_motion);

/// The colour of what travels between these two while all is well.
Tone wireTone(const api::Snapshot& snapshot, NodeId from, NodeId to);
/// The part of the canvas in which traffic is drawn.
QRectF trafficArea(const Scene& scene);

}  // namespace hw::ui::canvas
