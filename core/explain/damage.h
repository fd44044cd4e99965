// What is wrong with the cluster and its records, whatever the caption is about.
#pragma once

#include <cstdint>
#include <vector>

#include "core/explain/claim.h"
#include "core/explain/recent_events.h"

namespace hw::explain {

struct Damage {
  enum class Kind : std::uint8_t {
    brokers_down,
    offline,
    unreachable,
    under_min_isr,
    under_replicated,
    lost,
    failed,
    duplicated,
    reordered,
    skipped,
    processed_twice,
    unread
  };
  Kind kind = Kind::brokers_down;
  /// It is never 0.
  std::int64_t count = 0;
  /// **Why?** explains the client if there is one, and otherwise the event. A real cluster may have neither.
  ClientIndex client;
  EventSeq event{0};
  bool operator==(const Damage&) const = default;
};

/// In the order of Damage::Kind. The partitions are counted by `claims`, so that the caption has the same figures.
std::vector<Damage> damage_of(const api::Snapshot& snapshot, const EventLog& log, const Claims& claims);

}  // namespace hw::explain
