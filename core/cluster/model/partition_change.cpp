#include "core/cluster/model/partition_change.h"

#include <algorithm>

#include "core/base/search.h"

namespace hw {
namespace {

using Ids = std::vector<BrokerId>;

class Builder {
 public:
  Builder(const PartitionState& old, const PartitionChange& change, const Preset& preset, std::int32_t min_isr)
      : old_(old), change_(change), preset_(preset), min_isr_(min_isr), next_(old) {
    if (change.isr) next_.isr = *change.isr;
    if (change.replicas) next_.replicas = *change.replicas;
    if (change.adding) next_.adding = *change.adding;
    if (change.removing) next_.removing = *change.removing;
    if (change.recovering) next_.recovering = *change.recovering;
  }

  std::optional<ChangedPartition> build() {
    complete_reassignment();
    populate_elr();
    elect();
    if (unclean_) {
      next_.isr = {next_.leader};
      next_.elr.clear();
    }
    if (!preset_.has(Rule::elr)) {
      next_.elr.clear();
      if (next_.isr.empty()) next_.isr = old_.isr;  // without ELR the last member stays written down, also while it is dead
    }
    // A replica that goes must not go on fetching under an epoch that still counts.
    const bool loses_replica = !has_all(next_.replicas, old_.replicas);
    // The ZooKeeper age's controller raises the epoch when it takes a dead broker out of the ISR; the leader itself does not.
    const bool controller_shrinks_isr = !preset_.has(Rule::kraft) && !change_.asked_by_leader && !has_all(next_.isr, old_.isr);
    if (next_.leader != old_.leader || loses_replica || controller_shrinks_isr) next_.leader_epoch = LeaderEpoch{old_.leader_epoch.v + 1};
    last_known_leader();
    if (next_ == old_) return std::nullopt;
    next_.partition_epoch = PartitionEpoch{old_.partition_epoch.v + 1};
    return ChangedPartition{std::move(next_), unclean_ || change_.forced_isr, by_last_known_, done_};
  }

 private:
  void complete_reassignment() {
    if (next_.adding.empty() && next_.removing.empty()) return;
    Ids target = all_except(next_.replicas, next_.removing);
    Ids target_isr = all_except(next_.isr, next_.removing);
    if (target_isr.empty()) return;
    // Of those that were replicas before, one that is down would leave fewer copies than there were.
    const bool added_are_enough = preset_.has(Rule::reassigned_with_added) ||
                                  (preset_.has(Rule::reassigned_unless_fewer) && next_.adding.size() >= next_.removing.size());
    if (!has_all(target_isr, added_are_enough ? next_.adding : target)) return;
    next_.replicas = target;
    next_.isr = target_isr;
    next_.adding.clear();
    next_.removing.clear();
    done_ = true;
  }

  void populate_elr() {
    if (!preset_.has(Rule::elr)) return;
    const auto min_isr = std::min(min_isr_, static_cast<std::int32_t>(next_.replicas.size()));
    if (static_cast<std::int32_t>(next_.isr.size()) >= min_isr) {
      next_.elr.clear();
      return;
    }
    Ids candidates = next_.elr;
    for (BrokerId b : old_.isr)
      if (!contains(candidates, b)) candidates.push_back(b);
    // Kafka 4.1 does not look whether a candidate is still a replica. One that a reassignment took out has no log any more; were it
    // put back while it stands in the ELR, it would lead with an empty one. Found by random checking; we leave it out, though real partitions
    // stay without a leader for it (tests/data/recorded-rules/elr-keeps-who-is-no-replica.txt).
    std::erase_if(candidates, [this](BrokerId b) { return !contains(next_.replicas, b); });
    std::sort(candidates.begin(), candidates.end());
    next_.elr = all_except(all_except(candidates, next_.isr), change_.unclean_shutdown);
  }

  bool acceptable(BrokerId b) const { return contains(change_.acceptable, b); }
  bool valid(BrokerId b) const {
    return b.v >= 0 && (contains(next_.isr, b) || (next_.isr.empty() && contains(next_.elr, b))) && acceptable(b);
  }

  BrokerId choose() {
    if (change_.election == Election::preferred && valid(next_.replicas.front())) return next_.replicas.front();
    if (valid(old_.leader)) return old_.leader;
    for (BrokerId b : next_.replicas)
      if (valid(b)) return b;
    // As in populate_elr: Kafka does not look whether the last known leader is still a replica. One that was reassigned away has no log.
    if (preset_.has(Rule::elr) && next_.elr.empty() && next_.isr.empty() && old_.last_known_elr.size() == 1 &&
        contains(next_.replicas, old_.last_known_elr.front()) && acceptable(old_.last_known_elr.front())) {
      unclean_ = by_last_known_ = true;
      return old_.last_known_elr.front();
    }
    if (change_.election == Election::unclean) {
      for (BrokerId b : next_.replicas) {
        if (!acceptable(b)) continue;
        unclean_ = true;
        return b;
      }
    }
    return kNoBroker;
  }

  void elect() {
    BrokerId elected = choose();
    if (elected == old_.leader) {
      unclean_ = by_last_known_ = false;
      return;
    }
    if (contains(next_.elr, elected)) {
      next_.isr = {elected};
      next_.elr = all_except(next_.elr, {elected});
    }
    next_.leader = elected;
    if (unclean_ && preset_.has(Rule::kraft) && !old_.recovering) next_.recovering = true;
  }

  void last_known_leader() {
    if (!preset_.has(Rule::elr)) return;
    const bool isr_emptied = next_.isr.empty() && !old_.isr.empty();
    if (isr_emptied && (old_.last_known_elr.size() != 1 || old_.last_known_elr.front() != old_.leader)) {
      next_.last_known_elr = {old_.leader};
    } else if (next_.leader.v >= 0) {
      next_.last_known_elr.clear();
    }
  }

  const PartitionState& old_;
  const PartitionChange& change_;
  const Preset& preset_;
  std::int32_t min_isr_;
  PartitionState next_;
  bool unclean_ = false, by_last_known_ = false, done_ = false;
};

}  // namespace

Ids all_except(const Ids& list, const Ids& gone) {
  Ids out;
  for (BrokerId b : list)
    if (!contains(gone, b)) out.push_back(b);
  return out;
}

bool has_all(const Ids& list, const Ids& wanted) {
  return all_of(wanted, [&](BrokerId b) { return contains(list, b); });
}

std::optional<ChangedPartition> change_partition(const PartitionState& old, const PartitionChange& change, const Preset& preset,
                                                 std::int32_t effective_min_isr) {
  return Builder(old, change, preset, effective_min_isr).build();
}

}  // namespace hw
