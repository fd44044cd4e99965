// Where a broker's Stop, Kill, Start and Resume buttons are. The matrix and the records view share this. Pure geometry.
#pragma once

#include <QRectF>
#include <vector>

#include "core/api/command.h"
#include "ui/canvas/layout/control.h"
#include "ui/canvas/layout/fonts.h"

namespace hw::ui::canvas {

struct BrokerButtons {
  /// Stop, Start or Resume.
  QRectF power;
  QRectF kill;
};

/// The width that the buttons need to show words.
double brokerButtonsWidth(const api::BrokerView& broker, const Fonts& fonts);
/// Aligns the buttons with the right end of `room`. They are round icons if `room` is too narrow for words.
BrokerButtons placeBrokerButtons(const api::BrokerView& broker, const QRectF& room, const Fonts& fonts);
/// The buttons that are shown, from left to right.
std::vector<Control> brokerButtonControls(const api::BrokerView& broker, const BrokerButtons& buttons);
/// What a click on the button does.
cmd::BrokerAction brokerAction(const Control& button);
/// The label of a button.
QString brokerButtonWord(const Control& button);

}  // namespace hw::ui::canvas
