#include "ui/bridge/key_moments.h"

#include "ui/bridge/host_bridge.h"

namespace hw::ui {

KeyMoments::KeyMoments(HostBridge& bridge) : QObject(&bridge), bridge_(bridge), chosen_(bridge.ownSnapshot().stops) {}

KeyMoments& KeyMoments::of(HostBridge& bridge) {
  auto* found = bridge.findChild<KeyMoments*>();
  return found != nullptr ? *found : *new KeyMoments(bridge);
}

void KeyMoments::toggle() {
  const bool on = !bridge_.current()->stops;
  if (holders_.isEmpty() && !bridge_.inSandbox()) chosen_ = on;
  bridge_.host().tell(&api::Forecasts::set_stops, on);
}

void KeyMoments::hold(const QObject& holder) {
  holders_.insert(&holder);
  bridge_.ownHost().tell(&api::Forecasts::set_stops, true);
}

void KeyMoments::release(const QObject& holder) {
  if (holders_.remove(&holder) && holders_.isEmpty()) bridge_.ownHost().tell(&api::Forecasts::set_stops, chosen_);
}

}  // namespace hw::ui
