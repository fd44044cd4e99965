// A broker's session with the controller, or with ZooKeeper.
#pragma once

#include <cstdint>
#include <optional>

#include "core/api/snapshot.h"

namespace hw::explain {

struct Heartbeat {
  enum class State : std::uint8_t {
    /// Only a simulation sees heartbeats.
    unknown,
    arriving,
    /// The heartbeats have stopped, and the session has not expired yet.
    missing,
    /// The session has ended, or the broker has not begun one.
    fenced,
    /// No controller is active, or ZooKeeper is stopped, so no session can expire.
    not_checked
  };

  State state = State::unknown;
  /// How much of the session timeout has passed. It is set while the heartbeats are missing.
  Duration silence;
};

Heartbeat heartbeat_of(const api::Snapshot& snapshot, const api::BrokerView& broker);

/// The time until the forecast fences the broker, if it does.
std::optional<Duration> time_until_fenced(const api::Snapshot& snapshot, BrokerId broker);

}  // namespace hw::explain
