// Recognizes ISRs that shrink and expand again and again. The caption and `why` both name that.
#pragma once

#include <functional>
#include <optional>

#include <vector>

#include "core/api/event.h"

namespace hw::explain {

struct Flapping {
  /// Oldest first.
  std::vector<const Event*> shrinks;
  /// The broker that was the leader or the leaving follower each time, if there is one.
  BrokerId common = kNoBroker;
};

/// `events` are in their order, and have no action between them that would explain the changes one by one.
std::optional<Flapping> flapping_in(const std::vector<const Event*>& events, Time now, Duration lag_time_max,
                                    const std::function<BrokerId(TopicPartition)>& leader_of);

}  // namespace hw::explain
