#include "core/explain/heartbeats.h"

#include <algorithm>

#include "core/api/source.h"
#include "core/explain/outlook.h"

namespace hw::explain {

std::optional<Duration> time_until_fenced(const api::Snapshot& snapshot, BrokerId broker) {
  for (const api::Coming* event : expected_events(snapshot))
    if (event->kind == EventKind::broker_fenced && event->broker == broker) return event->at - snapshot.now;
  return std::nullopt;
}

Heartbeat heartbeat_of(const api::Snapshot& snapshot, const api::BrokerView& broker) {
  using State = Heartbeat::State;
  if (!api::has(snapshot, api::Capability::internals)) return {};
  if (broker.registration == api::Registration::none || broker.registration == api::Registration::fenced)
    return {State::fenced, {}};
  const bool has_receiver =
      snapshot.zookeeper ? snapshot.zookeeper->runs : snapshot.controllers.empty() || snapshot.controller >= 0;
  if (!has_receiver) return {State::not_checked, {}};
  const bool sends = broker.state == api::BrokerState::running || broker.state == api::BrokerState::shutting_down;
  const Duration silence = std::clamp(snapshot.now - broker.last_heartbeat, Duration{}, broker.session_timeout);
  // A controlled shutdown also ends with the fencing, but its heartbeats arrive until then.
  const bool will_expire = broker.state == api::BrokerState::running &&
                           time_until_fenced(snapshot, broker.id).value_or(kNever - Time{}) <= broker.session_timeout;
  if (sends && !will_expire && silence <= broker.session_timeout / 2) return {State::arriving, {}};
  return {State::missing, silence};
}

}  // namespace hw::explain
