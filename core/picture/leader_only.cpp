#include "core/picture/leader_only.h"

#include <algorithm>
#include <utility>

namespace hw::api {

bool LeaderOnlyCount::fill(const World& world, Slot slot, PartitionView& view) {
  const Broker* broker = world.broker(view.leader.v < 0 ? world.meta.partition(slot).last_leader : view.leader);
  const Replica* leader = broker == nullptr ? nullptr : broker->replica(slot);
  if (leader == nullptr) return false;
  const PartitionLog& log = leader->log;
  Offset from = log.start();
  for (const ReplicaView& replica : view.replicas)
    if (replica.broker != broker->id) from = std::max(from, Offset{log.end().v - replica.behind});

  const auto acked_in = [&world](const LogEntry& entry) -> std::int64_t {
    const BatchFate* fate = world.ledger.find(entry.batch->id);
    return fate != nullptr && fate->told == BatchFate::Told::acked ? fate->count : 0;
  };
  const CountedLog counted{broker->id, view.leader_epoch, log.start(), log.compacted()};
  if (std::exchange(log_, counted) != counted || from < from_ || from >= decided_ || decided_ > log.end()) {
    decided_ = from;
    acked_ = 0;
  } else {
    log.visit_from(from_, [&](const LogEntry& entry) {
      if (entry.end() > from) return false;
      acked_ -= acked_in(entry);
      return true;
    });
  }
  from_ = from;

  bool undecided = false;
  std::int64_t acked_later = 0;
  if (decided_ < log.end()) {
    log.for_each_from(decided_, [&](const LogEntry& entry) {
      const BatchFate* fate = world.ledger.find(entry.batch->id);
      undecided = undecided || (fate != nullptr && fate->told == BatchFate::Told::in_flight);
      (undecided ? acked_later : acked_) += acked_in(entry);
      if (!undecided) decided_ = entry.end();
    });
  }
  view.acked_on_leader_only = acked_ + acked_later;
  return undecided;
}

}  // namespace hw::api
