#include "core/importer/lose.h"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "core/cluster/world/topic_rules.h"
#include "core/history/what_if_copy.h"
#include "core/scenario/words/reader.h"

namespace hw::importer {
namespace {

constexpr Duration kLongest = secs(90), kLook = millis(200);

struct State {
  BrokerId leader;
  std::int64_t to_spare = 0;  // members of the ISR above min ISR
};

State state_of(const World& world, Slot slot) {
  const Partition& p = world.meta.partition(slot);
  const PartitionState& s = p.now();
  return {s.leader, static_cast<std::int64_t>(s.isr.size()) - effective_min_isr(world, world.meta.topic(p.tp.topic), s.replicas.size())};
}

std::map<BrokerId, Loss::Counts> counts_of(const World& world) {
  std::map<BrokerId, Loss::Counts> out;
  for (const Broker& b : world.brokers) out[b.id];
  for (const Partition& p : world.meta.partitions()) {
    if (p.deleted) continue;
    if (p.now().leader.v >= 0) ++out[p.now().leader].leaders;
    for (const BrokerId id : p.now().replicas) ++out[id].replicas;
  }
  return out;
}

/// The controller has heard of all who are gone, and the ISRs of what they led or followed have shrunk.
bool is_over(const World& world, const std::vector<BrokerId>& lost) {
  for (const BrokerId id : lost)
    if (const BrokerRegistration* r = world.meta.broker(id); r->registered && !r->fenced) return false;
  return std::all_of(world.brokers.begin(), world.brokers.end(), [&](const Broker& b) { return b.state != ProcessState::running || b.applied == world.meta.offset(); });
}

}  // namespace

Loss lose(Cluster& cluster, std::vector<BrokerId> brokers, std::string what) {
  Loss out;
  out.lost = std::move(brokers);
  out.what = std::move(what);
  const auto counts = counts_of(cluster.world());
  history::BranchCopy part = history::copy_for(cluster, out.lost);
  Cluster& copy = part.cluster;
  for (const BrokerId id : out.lost)
    if (copy.world().broker(id)->process_alive()) (void)copy.execute(cmd::BrokerAction{cmd::BrokerVerb::kill, id, 0});
  const Time end = copy.now() + kLongest;
  while (!out.settled && copy.now() < end) {
    copy.advance_to(copy.now() + kLook);
    out.settled = is_over(copy.world(), out.lost);
  }
  copy.advance_to(copy.now() + secs(1));
  const World& world = copy.world();
  auto now = counts;
  for (const Slot slot : part.slots) {
    const State before = state_of(cluster.world(), slot), after = state_of(world, slot);
    if (before.leader.v < 0) continue;
    const std::string name = world.meta.name_of(world.meta.partition(slot).tp);
    if (after.leader.v < 0) out.offline.push_back(name);
    else if (after.to_spare < 0 && before.to_spare >= 0) out.refuse.push_back(name);
    else if (after.to_spare == 0 && before.to_spare > 0) out.at_floor.push_back(name);
    if (after.leader == before.leader) continue;
    --now[before.leader].leaders;
    if (after.leader.v < 0) continue;
    ++now[after.leader].leaders;
    out.moved.push_back({name, before.leader, after.leader});
  }
  for (const auto& [id, then] : counts) out.brokers.emplace_back(id, std::pair(then, now.at(id)));
  return out;
}

Result<std::vector<BrokerId>> read_victims(const World& world, const std::string& text) {
  std::vector<BrokerId> out;
  const auto refuse = [](hw::Text why) { return Error{ErrorCode::INVALID_REQUEST, std::move(why)}; };
  for (std::string word : scenario::split_list(text)) {
    if (word.starts_with("rack=")) {
      const std::string rack = word.substr(5);
      const std::size_t before = out.size();
      std::set<std::string> racks;
      for (const Broker& b : world.brokers) {
        if (b.rack == rack) out.push_back(b.id);
        if (!b.rack.empty()) racks.insert(b.rack);
      }
      if (out.size() == before) return refuse(fmt::format("no broker is in rack '{}' (known racks: {})", rack, racks.empty() ? "none" : fmt::format("{}", fmt::join(racks, ", "))));
      continue;
    }
    if (word.starts_with("broker=")) word = word.substr(7);
    const bool number = !word.empty() && word.size() < 10 && word.find_first_not_of("0123456789") == std::string::npos;
    const BrokerId id{number ? std::atoi(word.c_str()) : -1};
    if (world.broker(id) == nullptr) return refuse(fmt::format("unknown broker '{}' (expected: broker=ID, rack=NAME, any=1 or any=2)", word));
    out.push_back(id);
  }
  return out;
}

static std::vector<Loss> worst_of(std::vector<Loss> losses, std::size_t most) {
  std::stable_sort(losses.begin(), losses.end(), [](const Loss& x, const Loss& y) { return x.weight() > y.weight(); });
  if (losses.size() > most) losses.resize(most);
  return losses;
}

std::vector<Loss> lose_each(Cluster& cluster, std::size_t most) {
  std::vector<Loss> out;
  for (const Broker& b : cluster.world().brokers)
    if (b.process_alive()) out.push_back(lose(cluster, {b.id}, fmt::format("broker {}", b.id.v)));
  return worst_of(std::move(out), most);
}

std::vector<Loss> lose_pairs(Cluster& cluster, std::size_t most) {
  const World& world = cluster.world();
  std::set<std::pair<BrokerId, BrokerId>> pairs;
  for (const Partition& p : world.meta.partitions()) {
    if (p.deleted) continue;
    const auto& isr = p.now().isr;
    for (const BrokerId a : isr)
      for (const BrokerId b : isr)
        if (a < b) pairs.emplace(a, b);
  }
  std::vector<Loss> out;
  for (const auto& [a, b] : pairs) {
    if (!world.broker(a)->process_alive() || !world.broker(b)->process_alive()) continue;
    out.push_back(lose(cluster, {a, b}, fmt::format("brokers {} and {}", a.v, b.v)));
  }
  return worst_of(std::move(out), most);
}

}  // namespace hw::importer
