#include "core/importer/advice.h"

#include <algorithm>
#include <map>
#include <set>

#include "core/base/search.h"
#include "core/cluster/world/world.h"
#include "core/importer/plan.h"

namespace hw::importer {
namespace {

/// Worst first.
enum class AdviceKind : std::uint8_t { other_ids, plan_blocks_writes, plan_leaders, rf_below_min_isr, min_isr_is_rf, one_rack, two_in_a_rack, min_isr_in_one_rack, internal_rf, leaders, replicas };

class Adviser {
 public:
  Adviser(const Layout& before, const Layout& layout) : before_(before), layout_(layout) {}

  std::vector<Advice> all() {
    for (const LayoutTopic& t : layout_.topics) look_at(t);
    look_at_ids();
    if (!layout_.is_filtered) look_at_balance();
    look_at_plan();
    if (found_.contains(AdviceKind::plan_leaders)) found_.erase(AdviceKind::leaders);
    std::vector<Advice> out;
    for (auto& [about, advice] : found_) out.push_back(std::move(advice));
    return out;
  }

 private:
  void add(AdviceKind about, const Place& place, const hw::Text& text) {
    const auto [it, fresh] = found_.try_emplace(about, Advice{text, place, 1});
    if (!fresh) ++it->second.count;
  }

  void look_at(const LayoutTopic& t) {
    const std::int64_t least = layout_.min_isr(t);
    const bool internal = t.name.starts_with("__");
    for (std::size_t i = 0; i < t.partitions.size(); ++i) {
      const LayoutPartition& p = t.partitions[i];
      const Place name = place_of(t.name, static_cast<std::int32_t>(i));
      const auto rf = static_cast<std::int64_t>(p.target().size());
      if (least > rf)
        add(AdviceKind::rf_below_min_isr, name, hw::Text::of("import.advice.min_isr_above_replication_factor"_msg, least, rf, rf));
      else if (least == rf && rf > 1)
        add(AdviceKind::min_isr_is_rf, name, hw::Text::of("import.advice.min_isr_equals_replication_factor"_msg, rf));
      if (internal && rf == 1) add(AdviceKind::internal_rf, name, "import.advice.internal_topic_single_replica"_msg);
      look_at_racks(name, p, least);
    }
  }

  void look_at_racks(const Place& name, const LayoutPartition& p, std::int64_t min_isr) {
    std::vector<std::string> of_replicas;
    for (const BrokerId id : p.replicas) {
      const LayoutBroker* b = layout_.broker(id);
      if (b == nullptr || b->rack.empty()) return;  // not known is not the same
      of_replicas.push_back(b->rack);
    }
    const std::set<std::string> racks(of_replicas.begin(), of_replicas.end());
    if (const std::string rack = api::rack_meeting_min_isr(of_replicas, min_isr); !rack.empty())
      add(AdviceKind::min_isr_in_one_rack, name, hw::Text::of("import.advice.min_isr_in_one_rack"_msg, rack, min_isr));
    if (racks_ < 2 || p.replicas.size() < 2) return;
    if (racks.size() == 1)
      add(AdviceKind::one_rack, name, hw::Text::of("import.advice.single_rack"_msg, *racks.begin()));
    else if (racks.size() < std::min(p.replicas.size(), racks_))
      add(AdviceKind::two_in_a_rack, name, "import.advice.shared_rack"_msg);
  }

  static std::size_t rack_count(const Layout& layout) {
    std::set<std::string> racks;
    for (const LayoutBroker& b : layout.brokers)
      if (!b.rack.empty()) racks.insert(b.rack);
    return racks.size();
  }

  /// Brokers that came back under other numbers find nothing of what they had.
  void look_at_ids() {
    std::vector<BrokerId> alive, gone;
    for (const LayoutBroker& b : layout_.brokers) {
      if (hosts_.contains(b.id) != b.down) return;
      (b.down ? gone : alive).push_back(b.id);
    }
    if (alive.empty() || gone.empty()) return;
    add(AdviceKind::other_ids, place_of(gone.front()), hw::Text::of("import.advice.broker_ids_changed"_msg, hw::join(alive), hw::join(gone)));
  }

  /// A broker that the plan empties is meant to have nothing.
  bool is_drained(BrokerId id) const { return hosts_before_.contains(id) && !hosts_.contains(id); }

  static std::set<BrokerId> hosts_in(const Layout& layout) {
    std::set<BrokerId> hosts;
    for (const LayoutTopic& t : layout.topics)
      for (const LayoutPartition& p : t.partitions) hosts.insert(p.replicas.begin(), p.replicas.end());
    return hosts;
  }

  void look_at_balance() {
    std::map<BrokerId, std::int64_t> leaders, replicas;
    for (const LayoutBroker& b : layout_.brokers)
      if (!b.down && !is_drained(b.id)) leaders[b.id] = replicas[b.id] = 0;
    for (const LayoutTopic& t : layout_.topics)
      for (const LayoutPartition& p : t.partitions) {
        // A plan's leaders take over at the next preferred election.
        if (p.leader && p.leader->v >= 0) ++leaders[layout_.plan.empty() ? *p.leader : p.replicas.front()];
        for (const BrokerId id : p.replicas)
          if (replicas.contains(id)) ++replicas[id];
      }
    skew(AdviceKind::leaders, leaders, "import.advice.leader_skew"_msg);
    skew(AdviceKind::replicas, replicas, "import.advice.replica_skew"_msg);
  }

  void look_at_plan() {
    std::map<std::pair<std::string_view, std::int32_t>, const std::vector<BrokerId>*> targets;
    for (const cmd::Reassign& one : layout_.plan)
      if (!one.replicas.empty()) targets[{one.partition.topic, one.partition.partition}] = &one.replicas;
    if (targets.empty()) return;
    std::map<BrokerId, std::int64_t> before, after;
    for (const LayoutBroker& b : layout_.brokers)
      if (!b.down && !is_drained(b.id)) after[b.id] = 0;
    for (const LayoutTopic& t : before_.topics)
      for (std::size_t i = 0; i < t.partitions.size(); ++i) {
        const LayoutPartition& p = t.partitions[i];
        if (p.replicas.empty()) continue;
        const auto target = targets.find({t.name, static_cast<std::int32_t>(i)});
        ++before[p.replicas.front()];
        ++after[target == targets.end() ? p.replicas.front() : target->second->front()];
        if (target != targets.end()) look_at_writes(place_of(t.name, static_cast<std::int32_t>(i)), p, *target->second, layout_.min_isr(t));
      }
    const auto most = [](const auto& each) { return std::ranges::max_element(each, {}, [](const auto& one) { return one.second; })->second; };
    if (!before.empty() && most(after) > most(before)) skew(AdviceKind::plan_leaders, after, "import.advice.plan_leader_skew"_msg);
  }

  /// Min ISR is capped at the number of replicas, so it rises as soon as a reassignment adds replicas, before they are in sync.
  void look_at_writes(const Place& name, const LayoutPartition& p, const std::vector<BrokerId>& target, std::int64_t min_isr) {
    const std::int64_t now = std::ssize(p.replicas), in_sync = p.isr ? std::ssize(*p.isr) : now;
    const std::int64_t added = count_if(target, [&](BrokerId id) { return !contains(p.replicas, id); });
    const std::int64_t needed = std::min(min_isr, now + added);
    if (in_sync >= std::min(min_isr, now) && in_sync < needed)
      add(AdviceKind::plan_blocks_writes, name, hw::Text::of("import.advice.plan_blocks_writes"_msg, needed));
  }

  void skew(AdviceKind about, const std::map<BrokerId, std::int64_t>& each, TextId text) {
    if (each.size() < 2) return;
    const auto less = [](const auto& a, const auto& b) { return a.second < b.second; };
    const auto [least, most] = std::minmax_element(each.begin(), each.end(), less);
    std::int64_t sum = 0;
    for (const auto& [id, n] : each) sum += n;
    // A few more or less are chance.
    const double mean = static_cast<double>(sum) / static_cast<double>(each.size());
    if (static_cast<double>(most->second) < mean * 1.5 + 2) return;
    add(about, place_of(most->first), hw::Text::of(text, most->first.v, most->second, least->first.v, least->second, static_cast<std::int64_t>(mean + 0.5)));
  }

  const Layout& before_;
  const Layout& layout_;
  const std::set<BrokerId> hosts_before_ = hosts_in(before_), hosts_ = hosts_in(layout_);
  std::map<AdviceKind, Advice> found_;
  const std::size_t racks_ = rack_count(layout_);
};

}  // namespace

std::vector<Advice> advice_on(const Layout& layout) {
  return layout.plan.empty() ? Adviser(layout, layout).all() : Adviser(layout, after(layout, layout.plan)).all();
}

}  // namespace hw::importer
