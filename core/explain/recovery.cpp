#include "core/explain/recovery.h"

#include <algorithm>
#include <bit>
#include <map>
#include <utility>

#include "core/api/snapshot_lookup.h"
#include "core/base/sort.h"
#include "core/explain/elections.h"

namespace hw::explain {
namespace {

constexpr std::size_t kDownBrokersMax = 64;
constexpr std::size_t kExhaustiveSearchMax = 12;

/// One bit for each broker that is down.
using BrokerSet = std::uint64_t;
/// This many of these brokers must return.
using BrokersNeeded = std::pair<BrokerSet, std::int32_t>;

class DownBrokers {
 public:
  explicit DownBrokers(const api::Snapshot& s) {
    for (const auto& b : s.brokers)
      if (!api::is_up(*b)) ids_.push_back(b->id);
    std::sort(ids_.begin(), ids_.end());
    cut_ = ids_.size() > kDownBrokersMax;
    if (cut_) ids_.resize(kDownBrokersMax);
  }
  BrokerSet bit(BrokerId id) const {
    const auto at = std::lower_bound(ids_.begin(), ids_.end(), id, [](BrokerId a, BrokerId b) { return a.v < b.v; });
    return at == ids_.end() || *at != id ? 0 : BrokerSet{1} << (at - ids_.begin());
  }
  const std::vector<BrokerId>& ids() const { return ids_; }
  bool cut() const { return cut_; }

 private:
  std::vector<BrokerId> ids_;
  bool cut_ = false;
};

BrokersNeeded brokers_needed(const api::PartitionView& partition, bool unclean, const api::Snapshot& snapshot,
                             const DownBrokers& down) {
  BrokerSet replicas = 0;
  std::int32_t in_sync = 0;
  for (const api::ReplicaView& replica : partition.replicas) {
    replicas |= down.bit(replica.broker);
    in_sync += replica.in_isr && down.bit(replica.broker) == 0;
  }
  if (status_of(partition) == PartitionStatus::under_min_isr) return {replicas, std::max(1, partition.min_isr - in_sync)};
  if (status_of(partition) != PartitionStatus::offline) return {replicas, std::popcount(replicas)};
  if (unclean) return {replicas, 1};
  const AwaitedBrokers awaited = awaited_brokers(partition, snapshot);
  BrokerSet leaders = 0;
  for (const BrokerId id : awaited.clean.empty() ? awaited.unclean : awaited.clean) leaders |= down.bit(id);
  return {leaders, awaited.clean.empty() ? std::popcount(leaders) : 1};
}

class RecoverySearch {
 public:
  RecoverySearch(const std::map<BrokersNeeded, std::int32_t>& needs, std::size_t brokers) : needs_(needs), brokers_(brokers) {
    for (const auto& [need, partitions] : needs) all_ |= need.first;
  }
  std::int32_t healed(BrokerSet back) const {
    std::int32_t out = 0;
    for (const auto& [need, partitions] : needs_) out += std::popcount(need.first & back) >= need.second ? partitions : 0;
    return out;
  }
  /// Sets `fewest` to false if not every set was tried.
  BrokerSet together(bool* fewest) const {
    const std::int32_t wanted = healed(all_);
    const auto helpers = static_cast<std::size_t>(std::popcount(all_));
    *fewest = helpers <= kExhaustiveSearchMax;
    if (!*fewest) return greedy(wanted);
    std::vector<BrokerSet> bits;
    for (std::size_t i = 0; i < brokers_; ++i)
      if (all_ >> i & 1) bits.push_back(BrokerSet{1} << i);
    BrokerSet best = all_;
    for (std::uint32_t pick = 0; pick < 1u << helpers; ++pick) {
      if (std::popcount(pick) >= std::popcount(best)) continue;
      BrokerSet back = 0;
      for (std::size_t i = 0; i < helpers; ++i)
        if (pick >> i & 1) back |= bits[i];
      if (healed(back) == wanted) best = back;
    }
    return best;
  }

 private:
  /// Starts with all brokers, and drops each that is not needed, the least useful first.
  BrokerSet greedy(std::int32_t wanted) const {
    std::vector<std::pair<std::int32_t, BrokerSet>> by_use;
    for (std::size_t i = 0; i < brokers_; ++i)
      if (all_ >> i & 1) by_use.emplace_back(healed(BrokerSet{1} << i), BrokerSet{1} << i);
    stable_sort(by_use, [](const auto& a, const auto& b) { return a.first < b.first; });
    BrokerSet back = all_;
    for (const auto& [use, bit] : by_use)
      if (healed(back & ~bit) == wanted) back &= ~bit;
    return back;
  }

  const std::map<BrokersNeeded, std::int32_t>& needs_;
  std::size_t brokers_;
  BrokerSet all_ = 0;
};

Recovery solved(Recovery recovery, const std::map<BrokersNeeded, std::int32_t>& needs, const DownBrokers& down) {
  const RecoverySearch search(needs, down.ids().size());
  for (std::size_t i = 0; i < down.ids().size(); ++i) {
    const std::int32_t n = search.healed(BrokerSet{1} << i);
    bool helps = n > 0;
    for (const auto& [need, partitions] : needs) helps = helps || need.first >> i & 1;
    if (helps) recovery.alone.push_back({down.ids()[i], n});
  }
  stable_sort(recovery.alone, [](const BrokerReturn& a, const BrokerReturn& b) { return a.partitions > b.partitions; });
  const BrokerSet back = search.together(&recovery.fewest);
  for (std::size_t i = 0; i < down.ids().size(); ++i)
    if (back >> i & 1) recovery.together.push_back(down.ids()[i]);
  recovery.hopeless = recovery.partitions - search.healed(back);
  recovery.fewest = recovery.fewest && !down.cut();
  return recovery;
}

}  // namespace

std::vector<Recovery> recoveries_of(const api::Snapshot& snapshot, bool internal_topics) {
  const DownBrokers down(snapshot);
  std::vector<Recovery> recoveries;
  for (const auto status : {PartitionStatus::offline, PartitionStatus::under_min_isr, PartitionStatus::under_replicated}) {
    Recovery recovery;
    recovery.status = status;
    std::map<BrokersNeeded, std::int32_t> needs;
    for (const auto& topic : snapshot.topics) {
      if (topic->internal && !internal_topics) continue;
      for (const auto& partition : topic->partitions) {
        if (status_of(*partition) != status) continue;
        if (recovery.partitions++ == 0) recovery.first = partition->id;
        if (const auto need = brokers_needed(*partition, topic->unclean_enabled, snapshot, down); need.first != 0) ++needs[need];
      }
    }
    if (recovery.partitions > 0) recoveries.push_back(solved(std::move(recovery), needs, down));
  }
  return recoveries;
}

FailureRank rank_of(const api::IfDiedNow& outcome) {
  const auto others = {outcome.quorum_lost, !outcome.possible_loss.empty(), outcome.internal_offline > 0,
                       outcome.acked_at_risk > 0};
  return {outcome.acked_records_lost + outcome.acked_only_there, static_cast<int>(std::ranges::count(others, true)),
          outcome.partitions_offline, outcome.partitions_under_min_isr};
}

BrokerId worst_broker_to_lose(const api::Snapshot& snapshot) {
  const api::BrokerView* worst = nullptr;
  for (const auto& broker : snapshot.brokers) {
    using State = api::BrokerState;
    const State state = broker->state;
    if (state == State::stopped || state == State::killed || state == State::gone || state == State::fenced) continue;
    if (worst == nullptr || rank_of(broker->if_died) > rank_of(worst->if_died)) worst = broker.get();
  }
  return worst == nullptr ? kNoBroker : worst->id;
}

}  // namespace hw::explain
