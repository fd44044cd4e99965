// A rolling restart and a balancing that are in progress. core/cluster/top/operations.h carries them out. Values.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/types.h"

namespace hw {

struct RestartProgress {
  std::vector<BrokerId> order;
  /// The number of brokers that have had their turn.
  std::size_t begun = 0;
  /// The process of the last of them that has to end.
  std::int64_t generation = 0;
  bool waits_for_isr = true;
  EventSeq event{0};
};

struct PartitionMove {
  Slot slot;
  std::vector<BrokerId> from, to;
};

struct BalanceProgress {
  /// Those before `done` are complete, and those from there to `begun` are running.
  std::vector<PartitionMove> moves;
  std::size_t done = 0;
  std::size_t begun = 0;
  /// The moves of user topics come first. If there are none, this counts those of internal topics.
  std::size_t counted = 0;
  /// The partitions that changed before their turn, or whose move the controller refused.
  std::int64_t skipped = 0;
  std::optional<std::int64_t> throttle_bytes_per_s;
  EventSeq event{0};
};

struct Operations {
  std::optional<RestartProgress> restart;
  std::optional<BalanceProgress> balance;
  /// A check is scheduled.
  bool is_polling = false;
};

}  // namespace hw
