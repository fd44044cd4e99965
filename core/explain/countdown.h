// Chooses the one coming event that the caption counts down to.
#pragma once

#include <cstdint>
#include <optional>

#include "core/api/snapshot.h"
#include "core/explain/waits.h"

namespace hw::explain {

struct Countdown {
  enum class Until : std::uint8_t {
    election,
    unclean_election,
    preferred_election,
    controller_change,
    session_timeout,
    shutdown,
    unfencing,
    isr_shrink,
    isr_expansion,
    reassignment,
    rebalance,
    full_disk,
    loss,
    failure,
    load_test,
    metadata_refresh
  };
  Until until = Until::election;
  Time at;

  bool operator==(const Countdown&) const = default;
};

/// What the claims of the moment say about what the user waits for.
struct Concern {
  bool is_blocked = false;
  bool lacks_leader = false;
  bool concerns_group = false;
};

/// The next change of the cluster. What a client then does is no event of its own, except that its records fail.
std::optional<Countdown> countdown_of(const api::Snapshot& snapshot, const std::optional<PendingElection>& election,
                                      Concern concern);

}  // namespace hw::explain
