// Links, their faults, and the controllers. GUI thread.
#pragma once

#include "ui/canvas/layout/routes.h"
#include "ui/canvas/paint/paint.h"
#include "ui/canvas/paint/piece_cache.h"

namespace hw::ui::canvas {

/// A producer, a follower or a consumer, and the leader that it sends requests to.
struct LinkLine {
  NodeId from, to;
  TopicPartition partition;
  bool selected = false, cut = false, out_of_sync = false;
};
/// Returns the links that are drawn: those of the selection, those that are cut, and all with the details.
std::vector<LinkLine> linksOf(const Scene& s, const Selection& selection);

void paintLinks(QPainter& p, const Scene& s, Router& router, const std::vector<LinkLine>& links);
/// Two scenes with the same value have the same links in the same places.
std::uint64_t linksKey(const Scene& s, const std::vector<LinkLine>& links);
/// The faults of links, told by sign and text on the bus below the headers.
void paintFaults(QPainter& p, const Fonts& f, const Scene& s, Router& router);
void paintControllers(QPainter& p, const Fonts& f, const ControllersLayout& lane, const QRectF& strip, const Control* hovered, const Control* pressed);
PieceLook lookOfControllers(const ControllersLayout& lane);

}  // namespace hw::ui::canvas
