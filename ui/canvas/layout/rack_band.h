// The racks above their brokers' columns, with their controllers, their buttons and the links between them. Pure geometry.
#pragma once

#include <QPolygonF>
#include <vector>

#include "ui/canvas/layout/control.h"
#include "ui/canvas/layout/layout.h"

namespace hw::ui::canvas {

struct RackBox {
  QRectF rect;
  bool isolated = false;
  bool down = false;
  /// The room that is left for the rack's controllers. It is empty if the box is out of sight.
  QRectF controllers;
};

struct RackLine {
  QPolygonF points;
  QRectF chip;
  Tone tone = Tone::text_dim;
  bool cut = false;
};

struct RackBand {
  /// One for each of Layout::racks.
  std::vector<RackBox> boxes;
  std::vector<RackLine> lines;
  std::vector<TextBox> texts;
  /// The value of a control is the position of its rack or link.
  std::vector<Control> controls;
};

/// Whether the racks hold the controllers, which then have no lane of their own.
bool racksHoldControllers(const api::Snapshot& snapshot, const explain::Racks& racks);
double rackBandHeight(const api::Snapshot& snapshot, const explain::Racks& racks, const Fonts& fonts);
/// The width left of the columns that the racks without brokers need.
double rackGutterWidth(const explain::Racks& racks, const Fonts& fonts);
RackBand layoutRackBand(const api::Snapshot& snapshot, const Layout& layout, const Fonts& fonts);

bool isRackControl(const Control& control);
QString rackButtonWord(const Control& button);
QString rackControlName(const api::Snapshot& snapshot, const Control& control);
QString rackControlHelp(const Control& control);

}  // namespace hw::ui::canvas
