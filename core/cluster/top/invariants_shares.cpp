// What must hold for share groups, at the leader of the partition.
#include <algorithm>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/cluster/model/share_partition.h"
#include "core/cluster/model/share_runs.h"
#include "core/cluster/top/invariants.h"

namespace hw::invariants {
namespace {

using share::RecordState;
using share::Run;

std::string bad_share(const World& world, const share::Key& key, std::string what) {
  return fmt::format("{} of share group {} at {:.6f} s: {}", world.meta.name_of(key.second), key.first, world.now().seconds(), what);
}

/// What was written down for the group is lost with its partition of __share_group_state, and so may be the records themselves.
bool may_forget(const World& world, TopicPartition tp) {
  if (world.disk_losses > 0) return true;
  for (const Partition& p : world.meta.partitions())
    if (p.unclean_elections > 0 && (p.tp == tp || world.meta.topic(p.tp.topic).name == share::kStateTopic)) return true;
  return false;
}

std::optional<std::string> check_runs(const World& world, const share::State& leader, const share::Key& key, const share::Partition& p) {
  Offset end = p.start;
  for (const auto& [first, run] : p.runs) {
    if (first < end) return bad_share(world, key, fmt::format("offset {} is known twice, or is below the start offset {}", first.v, p.start.v));
    if (run.last < first || run.last >= p.next) return bad_share(world, key, fmt::format("offsets {} to {} are known, and nothing from {} on was given out", first.v, run.last.v, p.next.v));
    if ((run.state == RecordState::acquired) == run.member.empty())
      return bad_share(world, key, fmt::format("offset {} is {} by '{}'", first.v, run.state == RecordState::acquired ? "held" : "not held", run.member));
    const auto posts = [&, &at = first](const auto& entry) { return entry.second.key == key && entry.second.of.first <= at && at <= entry.second.of.last; };
    const auto writes = [&](const auto& entry) { return entry.second.key == key && entry.second.lock_over; };
    if (run.state == RecordState::archiving && none_of(leader.postings, posts) && none_of(leader.writes, writes))
      return bad_share(world, key, fmt::format("offset {} waits for a dead letter that nobody writes", first.v));
    end = run.last + 1;
  }
  return std::nullopt;
}

/// What is done stays done; what a member holds is not given to another before it was let go, which counts as a delivery more.
std::optional<std::string> check_since(const World& world, const share::Key& key, const share::Partition& p, const Memory::Shared& before) {
  if (p.start < before.start) return bad_share(world, key, fmt::format("the start offset fell from {} to {}", before.start.v, p.start.v));
  for (const auto& [first, old] : before.runs)
    for (Offset o = std::max(first, p.start); o <= old.last;) {
      const auto found = share::run_at(p.runs, o);
      const Run* run = found == p.runs.end() ? nullptr : &found->second;
      if (old.state == RecordState::acknowledged && (run == nullptr || run->state != RecordState::acknowledged))
        return bad_share(world, key, fmt::format("offset {} was acknowledged, and may be given out again", o.v));
      const bool held = old.state == RecordState::acquired && run != nullptr && run->state == RecordState::acquired;
      if (held && before.epoch == p.epoch && old.member != run->member && run->deliveries <= old.deliveries)
        return bad_share(world, key, fmt::format("members {} and {} both hold offset {}", old.member, run->member, o.v));
      if (run == nullptr) break;
      o = run->last + 1;
    }
  return std::nullopt;
}

}  // namespace

std::optional<std::string> check_shares(const World& world, TopicPartition tp, Memory& memory) {
  const Slot slot = world.meta.live_slot_of(tp);
  if (slot.v < 0) return std::nullopt;
  const PartitionState& s = world.meta.partition(slot).now();
  const Broker* leader = world.broker(s.leader);
  if (leader == nullptr || !leader->working()) return std::nullopt;
  for (const auto& [key, p] : leader->shares.partitions) {
    // One that leads under an older epoch may not know yet what is written since.
    if (key.second != tp || p.step != share::Partition::Step::active || p.epoch != s.leader_epoch) continue;
    if (auto bad = check_runs(world, leader->shares, key, p)) return bad;
    Memory::Shared& before = memory.shares[key];
    if (before.state_epoch == p.state_epoch && before.epoch <= p.epoch && !may_forget(world, tp))
      if (auto bad = check_since(world, key, p, before)) return bad;
    before = {p.epoch, p.state_epoch, p.start, p.runs};
  }
  return std::nullopt;
}

}  // namespace hw::invariants
