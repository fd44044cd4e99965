// What if one of several controllers died now: found by letting it die in a copy of the cluster. One thread at a time.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/cluster/top/cluster.h"

namespace hw::history {

struct IfControllerDied {
  std::int32_t controller = -1;
  bool runs = true, votes = true, led = false;
  bool decides = true;                 // somebody leads the controllers at the end
  Duration undecided;                  // nobody did, all in all
  std::int64_t left = 0, voters = 0;   // who vote and run then, of how many
  bool is_broker = false;              // It is a combined node whose broker runs.
  // The partitions that fail only because of it, without those of internal topics.
  std::vector<std::string> offline, under_min_isr, blocked;
  std::int64_t internal_failed = 0;

  bool affects_clients() const {
    return is_broker || internal_failed > 0 || !offline.empty() || !under_min_isr.empty() || !blocked.empty();
  }
};

/// Errors: no such controller, or the cluster has one that never fails.
Result<IfControllerDied> if_controller_died(const Cluster& cluster, std::int32_t controller);

}  // namespace hw::history
