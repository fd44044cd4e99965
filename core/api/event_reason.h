// Why an event happened, as a value. Code branches on this, and never on a message id.
#pragma once

#include <cstdint>

#include "core/base/text.h"

namespace hw {

enum class EventReason : std::uint8_t {
  unspecified,

  // Changes of a broker's process. A consumer can be killed too.
  killed,
  power_loss,
  halted,
  paused,
  resumed,
  starting,
  running,
  shutting_down,
  stopped,

  // Elections and ISR changes.
  broker_fenced,
  controlled_shutdown,
  automatic_rebalance,
  stale_controller,
  preferred_election_requested,
  unclean_election_requested,
  reassignment_cancelled,
  lag_time_exceeded,
  /// What was observed of a real cluster fits both a clean and an unclean election.
  possibly_unclean,

  controller_elected,
  /// Retention or compaction removed records.
  log_cleanup,
  disk_replaced,
  /// A leader acknowledged records after another broker had been elected.
  deposed_leader,
  min_isr_changed,
  /// A producer was asked to send a fixed number of records.
  records_requested,
  /// A broker that is cut off changed its own copy of a group, which has moved on.
  former_coordinator,
  /// A fault that delays a broker, a replica or a link, and does not stop it.
  slowdown
};

/// A reason together with the message that words it.
struct Because {
  TextId text;
  EventReason reason = EventReason::unspecified;

  constexpr Because() = default;
  /// Implicit, because nothing branches on most reasons.
  constexpr Because(TextId message, EventReason type = EventReason::unspecified) : text(message), reason(type) {}
};

}  // namespace hw
