#include "ui/canvas/layout/broker_buttons.h"

#include <algorithm>
#include <cmath>

#include "ui/canvas/layout/rack_band.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {
namespace {

constexpr double kBrokerButtonGap = 4;

double wordButtonWidth(const QString& word, const Fonts& fonts) {
  return std::ceil(fonts.width(FontRole::control_bold, word)) + 14;
}

double firstButtonWidth(const api::BrokerView& broker, const Fonts& fonts) {
  if (broker.state == api::BrokerState::paused) return wordButtonWidth(CanvasText::tr("Resume"), fonts);
  return std::max(wordButtonWidth(CanvasText::tr("Stop"), fonts), wordButtonWidth(CanvasText::tr("Start"), fonts));
}

}  // namespace

double brokerButtonsWidth(const api::BrokerView& broker, const Fonts& fonts) {
  return firstButtonWidth(broker, fonts) + kBrokerButtonGap + wordButtonWidth(CanvasText::tr("Kill"), fonts);
}

BrokerButtons placeBrokerButtons(const api::BrokerView& broker, const QRectF& room, const Fonts& fonts) {
  const bool words = brokerButtonsWidth(broker, fonts) <= room.width();
  const double kill_width = words ? wordButtonWidth(CanvasText::tr("Kill"), fonts) : room.height();
  const double first_width = words ? firstButtonWidth(broker, fonts) : room.height();
  BrokerButtons out;
  out.kill = QRectF(room.right() - kill_width, room.top(), kill_width, room.height());
  out.power = QRectF(out.kill.left() - kBrokerButtonGap - first_width, room.top(), first_width, room.height());
  return out;
}

std::vector<Control> brokerButtonControls(const api::BrokerView& broker, const BrokerButtons& buttons) {
  if (buttons.power.isEmpty()) return {};
  const bool paused = broker.state == api::BrokerState::paused;
  return {brokerButton(broker, paused ? ControlKind::pause : ControlKind::power, buttons.power),
          brokerButton(broker, ControlKind::kill, buttons.kill)};
}

cmd::BrokerAction brokerAction(const Control& button) {
  using Verb = cmd::BrokerVerb;
  const Verb power = button.kind == ControlKind::pause ? Verb::resume : button.on ? Verb::stop : Verb::start;
  return {button.kind == ControlKind::kill ? Verb::kill : power, button.target.broker};
}

QString brokerButtonWord(const Control& button) {
  if (isRackControl(button)) return rackButtonWord(button);
  if (button.kind == ControlKind::kill) return CanvasText::tr("Kill");
  if (button.kind == ControlKind::pause) return CanvasText::tr("Resume");
  return button.on ? CanvasText::tr("Stop") : CanvasText::tr("Start");
}

}  // namespace hw::ui::canvas
