// Links, their faults, and the controllers. GUI thread.
#pragma once

#include "ui/canvas/layout/routes.h"
#include "ui/canvas/paint/paint.h"

namespace hw::ui::canvas {

/// Every link in sight that stands for a running relation: producer to leaders, leader to followers, leader to consumers.
struct LinkLine {
  NodeId from, to;
  TopicPartition partition;
};
std::vector<LinkLine> linksOf(const Scene& s);
/// The fault of a link in this direction, or null.
const api::LinkView* faultOf(const api::Snapshot& s, NodeId from, NodeId to);

void paintLinks(QPainter& p, const Scene& s, Router& router, const std::vector<LinkLine>& links, const Selection& selection);
/// Two scenes with the same value have the same links in the same places.
std::uint64_t linksKey(const Scene& s, const std::vector<LinkLine>& links, const Selection& selection);
/// The faults of links, told by sign and text on the bus below the headers.
void paintFaults(QPainter& p, const Fonts& f, const Scene& s, Router& router);
void paintController(QPainter& p, const Fonts& f, const Scene& s, Router& router, bool ways);

}  // namespace hw::ui::canvas
