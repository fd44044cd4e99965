// A broker's Stop, Kill, Start and Resume buttons. The canvas and the map share this.
#pragma once

#include <QRectF>
#include <QString>

#include "core/api/command.h"
#include "ui/canvas/layout/control.h"
#include "ui/canvas/layout/fonts.h"

namespace hw::ui::canvas {

struct BrokerButtons {
  /// Stop, Start or Resume.
  QRectF power;
  QRectF kill;
};

/// The width of the button that stops and starts. It is the same for both words, so that Kill stays in its place.
double powerButtonWidth(const Fonts& fonts, bool is_paused = false);
/// The width that both buttons need to show words.
double brokerButtonsWidth(const api::BrokerView& broker, const Fonts& fonts);

/// Aligns the buttons with the right end of `room`. They are icons if `room` is too narrow for words.
BrokerButtons placeBrokerButtons(const api::BrokerView& broker, const QRectF& room, const Fonts& fonts);

/// What a click on the button does.
cmd::BrokerAction brokerAction(const Control& button);

/// The label of a button.
QString brokerButtonWord(const Control& button);

}  // namespace hw::ui::canvas
