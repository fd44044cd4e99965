#include "ui/map/causes.h"

#include <algorithm>
#include <bit>
#include <map>
#include <utility>

#include "core/base/sort.h"

namespace hw::ui::map {
namespace {

constexpr std::size_t kMost = 64;      // brokers that are down and looked at; a bit each
constexpr std::size_t kTriedAll = 12;  // up to so many every set is tried

using Set = std::uint64_t;
/// So many of these brokers must come back.
using Need = std::pair<Set, std::int32_t>;

class Down {
 public:
  explicit Down(const api::Snapshot& s) {
    for (const auto& b : s.brokers)
      if (!canvas::brokerIsUp(*b)) ids_.push_back(b->id);
    std::sort(ids_.begin(), ids_.end(), [](BrokerId a, BrokerId b) { return a.v < b.v; });  // brokers stand as they were named
    cut_ = ids_.size() > kMost;
    if (cut_) ids_.resize(kMost);
  }
  Set bit(BrokerId id) const {
    const auto at = std::lower_bound(ids_.begin(), ids_.end(), id, [](BrokerId a, BrokerId b) { return a.v < b.v; });
    return at == ids_.end() || *at != id ? 0 : Set{1} << (at - ids_.begin());
  }
  const std::vector<BrokerId>& ids() const { return ids_; }
  bool cut() const { return cut_; }

 private:
  std::vector<BrokerId> ids_;
  bool cut_ = false;
};

Need needOf(const api::PartitionView& p, explain::PartitionStatus trouble, bool unclean, const Down& down) {
  Set can = 0;
  std::int32_t in_sync = 0;
  for (const api::ReplicaView& r : p.replicas) {
    const Set bit = down.bit(r.broker);
    in_sync += r.in_isr && bit == 0;
    // Of those that were in sync, or are known to have everything, one can lead; the others only where elections may be unclean.
    if (trouble != explain::PartitionStatus::offline || r.in_isr || r.in_elr || unclean) can |= bit;
  }
  if (trouble == explain::PartitionStatus::offline) return {can, 1};
  if (trouble == explain::PartitionStatus::under_min_isr) return {can, std::max(1, p.min_isr - in_sync)};
  return {can, std::popcount(can)};
}

class Search {
 public:
  Search(const std::map<Need, std::int32_t>& needs, std::size_t brokers) : needs_(needs), brokers_(brokers) {
    for (const auto& [need, partitions] : needs) all_ |= need.first;
  }
  std::int32_t healed(Set back) const {
    std::int32_t out = 0;
    for (const auto& [need, partitions] : needs_) out += std::popcount(need.first & back) >= need.second ? partitions : 0;
    return out;
  }
  /// `fewest`: false where not every set was tried.
  Set together(bool* fewest) const {
    const std::int32_t wanted = healed(all_);
    const auto helpers = static_cast<std::size_t>(std::popcount(all_));
    *fewest = helpers <= kTriedAll;
    if (!*fewest) return greedy(wanted);
    std::vector<Set> bits;
    for (std::size_t i = 0; i < brokers_; ++i)
      if (all_ >> i & 1) bits.push_back(Set{1} << i);
    Set best = all_;
    for (std::uint32_t pick = 0; pick < 1u << helpers; ++pick) {
      if (std::popcount(pick) >= std::popcount(best)) continue;
      Set back = 0;
      for (std::size_t i = 0; i < helpers; ++i)
        if (pick >> i & 1) back |= bits[i];
      if (healed(back) == wanted) best = back;
    }
    return best;
  }

 private:
  /// Takes away from all whoever is not needed, the least useful first.
  Set greedy(std::int32_t wanted) const {
    std::vector<std::pair<std::int32_t, Set>> by_use;
    for (std::size_t i = 0; i < brokers_; ++i)
      if (all_ >> i & 1) by_use.emplace_back(healed(Set{1} << i), Set{1} << i);
    stable_sort(by_use, [](const auto& a, const auto& b) { return a.first < b.first; });
    Set back = all_;
    for (const auto& [use, bit] : by_use)
      if (healed(back & ~bit) == wanted) back &= ~bit;
    return back;
  }

  const std::map<Need, std::int32_t>& needs_;
  std::size_t brokers_;
  Set all_ = 0;
};

Cause solved(Cause cause, const std::map<Need, std::int32_t>& needs, const Down& down) {
  const Search search(needs, down.ids().size());
  for (std::size_t i = 0; i < down.ids().size(); ++i) {
    const std::int32_t n = search.healed(Set{1} << i);
    bool helps = n > 0;
    for (const auto& [need, partitions] : needs) helps = helps || need.first >> i & 1;
    if (helps) cause.alone.push_back({down.ids()[i], n});
  }
  stable_sort(cause.alone, [](const Return& a, const Return& b) { return a.partitions > b.partitions; });
  const Set back = search.together(&cause.fewest);
  for (std::size_t i = 0; i < down.ids().size(); ++i)
    if (back >> i & 1) cause.together.push_back(down.ids()[i]);
  cause.hopeless = cause.partitions - search.healed(back);
  cause.fewest = cause.fewest && !down.cut();
  return cause;
}

}  // namespace

std::vector<Cause> causes(const api::Snapshot& s, bool internal) {
  const Down down(s);
  const ByTrouble all = byTrouble(s, internal);
  std::vector<Cause> out;
  for (const explain::PartitionStatus trouble : {explain::PartitionStatus::offline, explain::PartitionStatus::under_min_isr, explain::PartitionStatus::under_replicated}) {
    const std::vector<Place>& ill = all[static_cast<std::size_t>(trouble)];
    if (ill.empty()) continue;
    Cause cause;
    cause.trouble = trouble;
    cause.partitions = static_cast<std::int32_t>(ill.size());
    cause.first = partitionOf(s, ill.front()).id;
    std::map<Need, std::int32_t> needs;
    for (const Place& at : ill) {
      const Need need = needOf(partitionOf(s, at), trouble, s.topics[static_cast<std::size_t>(at.topic)]->unclean_enabled, down);
      if (need.first != 0) ++needs[need];
    }
    out.push_back(solved(std::move(cause), needs, down));
  }
  return out;
}

}  // namespace hw::ui::map
