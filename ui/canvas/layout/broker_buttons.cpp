#include "ui/canvas/layout/broker_buttons.h"

#include <algorithm>

#include "ui/canvas/layout/buttons.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

double powerButtonWidth(const Fonts& fonts, bool is_paused) {
  return is_paused ? buttonWidth(CanvasText::tr("Resume"), fonts)
                   : std::max(buttonWidth(CanvasText::tr("Stop"), fonts), buttonWidth(CanvasText::tr("Start"), fonts));
}

double brokerButtonsWidth(const api::BrokerView& broker, const Fonts& fonts) {
  return powerButtonWidth(fonts, broker.state == api::BrokerState::paused) + 4 + buttonWidth(CanvasText::tr("Kill"), fonts);
}

BrokerButtons placeBrokerButtons(const api::BrokerView& broker, const QRectF& room, const Fonts& fonts) {
  const bool has_words = brokerButtonsWidth(broker, fonts) <= room.width();
  const double icon = std::min(room.height(), buttonHeight(fonts));
  QRectF rest = room;
  const QRectF kill = takeButton(rest, has_words ? buttonWidth(CanvasText::tr("Kill"), fonts) : icon, fonts);
  return {takeButton(rest, has_words ? powerButtonWidth(fonts, broker.state == api::BrokerState::paused) : icon, fonts), kill};
}

cmd::BrokerAction brokerAction(const Control& button) {
  using Verb = cmd::BrokerVerb;
  const Verb power = button.kind == ControlKind::pause ? Verb::resume : button.on ? Verb::stop : Verb::start;
  return {button.kind == ControlKind::kill ? Verb::kill : power, button.target.broker};
}

QString brokerButtonWord(const Control& button) {
  if (button.kind == ControlKind::kill || button.kind == ControlKind::consumer_kill) return CanvasText::tr("Kill");
  if (button.kind == ControlKind::pause) return CanvasText::tr("Resume");
  return button.on ? CanvasText::tr("Stop") : CanvasText::tr("Start");
}

}  // namespace hw::ui::canvas
