// The outcome that a session file stores beside its inputs. It does not depend on the rules of the release that opens the file.
// Values; any thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/api/snapshot.h"
#include "core/base/text.h"

namespace hw::api {

struct SavedEvent {
  std::int64_t number = 0;
  Time at;
  /// The name that `events kind=` takes. A later release may save kinds that this one does not know.
  std::string kind;
  std::int32_t broker = -1;
  std::string partition;
  std::int64_t count = 0;
  /// The leader before and after an election, or the ISR before and after a change. Empty for no leader.
  std::vector<std::int32_t> from;
  std::vector<std::int32_t> to;
  /// The new leader epoch of an election, or -1.
  std::int32_t leader_epoch = -1;
  /// In English, because message ids can disappear from later releases. A difference in wording is not a different run.
  std::string title;
  std::string cause;

  bool is_election() const { return kind.starts_with("leader_"); }
  bool is_isr_change() const { return kind.starts_with("isr_"); }
};

/// A partition at the end of a branch.
struct SavedPartition {
  std::string name;
  std::vector<std::int32_t> replicas;
  std::vector<std::int32_t> isr;
  std::int32_t leader = -1;
  std::int32_t leader_epoch = 0;
  /// -1 if the partition has no leader with a log.
  std::int64_t high_watermark = -1;
};

/// A producer's row of the delivery report at the end of a branch.
struct SavedDelivery {
  std::string producer;
  LedgerView records;
};

struct SavedBranch {
  std::int32_t id = 0;
  /// -1 for the first branch. A parent precedes its children.
  std::int32_t parent = -1;
  std::string name;
  Time end;
  /// The number of the branch's first own event. Earlier events are its ancestors'.
  std::int64_t first_event = 1;
  std::vector<SavedEvent> events;
  std::vector<SavedPartition> partitions;
  std::vector<SavedDelivery> deliveries;
  /// A checksum of the events and partitions. A link that has no room for them still has this.
  std::uint32_t digest = 0;
};

struct SavedRun {
  /// The release that saved it.
  std::string program;
  std::string preset;
  std::int32_t current_branch = 0;
  /// False if only the delivery totals were kept.
  bool has_details = true;
  std::vector<SavedBranch> branches;

  /// The events of branches[index] from the start of the run, including those that it shares with its ancestors.
  std::vector<const SavedEvent*> events_of(std::size_t index) const;
};

/// Why the replay of a session file is not the run that was saved.
struct SessionWarning {
  Text text;
  /// The file is truncated or damaged.
  bool damaged = false;
  /// False if the inputs cannot be replayed at all.
  bool can_rerun = true;
  /// Version 1 files store no outcome.
  std::optional<SavedRun> saved;
};

}  // namespace hw::api
