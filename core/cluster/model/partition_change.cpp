#include "core/cluster/model/partition_change.h"

#include <algorithm>

#include "core/base/search.h"

namespace hw {
namespace {

using Ids = std::vector<BrokerId>;

class Builder {
 public:
  Builder(const PartitionState& old, const PartitionChange& change, const Preset& preset, std::int32_t min_isr)
      : old_(old), change_(change), preset_(preset), min_isr_(min_isr) {
    isr_ = change.isr.value_or(old.isr);
    replicas_ = change.replicas.value_or(old.replicas);
    adding_ = change.adding.value_or(old.adding);
    removing_ = change.removing.value_or(old.removing);
    elr_ = old.elr;
  }

  std::optional<ChangedPartition> build() {
    complete_reassignment();
    populate_elr();
    elect();
    // A replica that goes must not go on fetching under an epoch that still counts.
    if (!leader_set_ && !has_all(replicas_, old_.replicas)) set_leader(old_.leader);
    PartitionState next = old_;
    next.replicas = replicas_;
    next.adding = adding_;
    next.removing = removing_;
    next.recovering = recovering_.value_or(change_.recovering.value_or(old_.recovering));
    if (unclean_) {
      isr_ = {leader_};
      elr_.clear();
    }
    if (!preset_.has(Rule::elr)) {
      elr_.clear();
      if (isr_.empty()) isr_ = old_.isr;  // without ELR the last member stays written down, also while it is dead
    }
    next.isr = isr_;
    next.elr = elr_;
    if (leader_set_) {
      next.leader = leader_;
      next.leader_epoch = LeaderEpoch{old_.leader_epoch.v + 1};
    } else if (!preset_.has(Rule::kraft) && !change_.asked_by_leader && !has_all(next.isr, old_.isr)) {
      // The ZooKeeper age's controller raises the epoch when it takes a dead broker out of the ISR; the leader itself does not.
      next.leader_epoch = LeaderEpoch{old_.leader_epoch.v + 1};
    }
    last_known_leader(next);
    if (next == old_) return std::nullopt;
    next.partition_epoch = PartitionEpoch{old_.partition_epoch.v + 1};
    return ChangedPartition{std::move(next), unclean_ || change_.forced_isr, by_last_known_, done_};
  }

 private:
  void complete_reassignment() {
    if (adding_.empty() && removing_.empty()) return;
    Ids target = all_except(replicas_, removing_);
    Ids target_isr = all_except(isr_, removing_);
    if (target_isr.empty()) return;
    // Of those that were replicas before, one that is down would leave fewer copies than there were.
    const bool added_are_enough = preset_.has(Rule::reassigned_with_added) ||
                                  (preset_.has(Rule::reassigned_unless_fewer) && adding_.size() >= removing_.size());
    if (!has_all(target_isr, added_are_enough ? adding_ : target)) return;
    replicas_ = target;
    isr_ = target_isr;
    adding_.clear();
    removing_.clear();
    done_ = true;
  }

  void populate_elr() {
    if (!preset_.has(Rule::elr)) return;
    const auto min_isr = std::min(min_isr_, static_cast<std::int32_t>(replicas_.size()));
    if (static_cast<std::int32_t>(isr_.size()) >= min_isr) {
      elr_.clear();
      return;
    }
    Ids candidates = elr_;
    for (BrokerId b : old_.isr)
      if (!contains(candidates, b)) candidates.push_back(b);
    // Kafka 4.1 does not look whether a candidate is still a replica. One that a reassignment took out has no log any more; were it
    // put back while it stands in the ELR, it would lead with an empty one. Found by random checking; we leave it out, though real partitions
    // stay without a leader for it (tests/data/recorded-rules/elr-keeps-who-is-no-replica.txt).
    std::erase_if(candidates, [this](BrokerId b) { return !contains(replicas_, b); });
    std::sort(candidates.begin(), candidates.end());
    elr_ = all_except(all_except(candidates, isr_), change_.unclean_shutdown);
  }

  bool acceptable(BrokerId b) const { return contains(change_.acceptable, b); }
  bool valid(BrokerId b) const {
    return b.v >= 0 && (contains(isr_, b) || (isr_.empty() && contains(elr_, b))) && acceptable(b);
  }

  BrokerId choose() {
    if (change_.election == Election::preferred && valid(replicas_.front())) return replicas_.front();
    if (valid(old_.leader)) return old_.leader;
    for (BrokerId b : replicas_)
      if (valid(b)) return b;
    // As in populate_elr: Kafka does not look whether the last known leader is still a replica. One that was reassigned away has no log.
    if (preset_.has(Rule::elr) && elr_.empty() && isr_.empty() && old_.last_known_elr.size() == 1 &&
        contains(replicas_, old_.last_known_elr.front()) && acceptable(old_.last_known_elr.front())) {
      unclean_ = by_last_known_ = true;
      return old_.last_known_elr.front();
    }
    if (change_.election == Election::unclean) {
      for (BrokerId b : replicas_) {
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
    if (contains(elr_, elected)) {
      isr_ = {elected};
      elr_ = all_except(elr_, {elected});
    }
    set_leader(elected);
    if (unclean_ && preset_.has(Rule::kraft) && !old_.recovering) recovering_ = true;
  }

  void set_leader(BrokerId leader) {
    leader_ = leader;
    leader_set_ = true;
  }

  void last_known_leader(PartitionState& next) const {
    if (!preset_.has(Rule::elr)) return;
    const bool isr_emptied = next.isr.empty() && !old_.isr.empty();
    if (isr_emptied && (old_.last_known_elr.size() != 1 || old_.last_known_elr.front() != old_.leader)) {
      next.last_known_elr = {old_.leader};
    } else if ((leader_set_ ? leader_ : old_.leader).v >= 0) {
      next.last_known_elr.clear();
    }
  }

  const PartitionState& old_;
  const PartitionChange& change_;
  const Preset& preset_;
  std::int32_t min_isr_;
  Ids isr_, replicas_, adding_, removing_, elr_;
  BrokerId leader_{-1};
  bool leader_set_ = false, unclean_ = false, by_last_known_ = false, done_ = false;
  std::optional<bool> recovering_;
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
