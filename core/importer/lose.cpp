#include "core/importer/lose.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include <fmt/format.h>

#include "core/cluster/world/controllers.h"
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
    if (const BrokerRegistration* r = world.meta.broker(id); r != nullptr && r->registered && !r->fenced) return false;
  return std::all_of(world.brokers.begin(), world.brokers.end(), [&](const Broker& b) { return b.state != ProcessState::running || b.applied == world.meta.offset(); });
}

/// Without a quorum nobody elects a leader or changes an ISR, so there is nothing to simulate.
void lose_without_quorum(const World& world, Loss& out) {
  out.settled = true;
  for (const Partition& p : world.meta.partitions()) {
    const PartitionState& s = p.now();
    if (p.deleted || s.leader.v < 0) continue;
    if (contains(out.lost, s.leader)) out.offline.push_back(world.meta.name_of(p.tp));
    else if (std::any_of(s.isr.begin(), s.isr.end(), [&](BrokerId id) { return contains(out.lost, id); })) out.blocked.push_back(world.meta.name_of(p.tp));
  }
  for (const auto& [id, then] : counts_of(world)) out.brokers.emplace_back(id, std::pair(then, Loss::Counts{contains(out.lost, id) ? 0 : then.leaders, then.replicas}));
}

bool is_controller(const World& world, BrokerId id) {
  return std::any_of(world.quorum.controllers.begin(), world.quorum.controllers.end(), [&](const ControllerNode& c) { return c.id == id.v; });
}

}  // namespace

std::pair<std::size_t, std::size_t> voters_without(const World& world, const std::vector<BrokerId>& lost) {
  std::pair<std::size_t, std::size_t> out;
  for (const ControllerNode& c : world.quorum.controllers) {
    if (!controllers::votes(controllers::newest_log(world), c.id)) continue;
    ++out.first;
    out.second += c.state == ProcessState::running && !contains(lost, BrokerId{c.id});
  }
  return out;
}

std::string names_of_nodes(const World& world, const std::vector<BrokerId>& ids) {
  std::string out;
  for (const bool brokers : {true, false}) {
    std::vector<std::int32_t> some;
    for (const BrokerId id : ids)
      if ((world.broker(id) != nullptr) == brokers) some.push_back(id.v);
    if (some.empty()) continue;
    out += fmt::format("{}{}", out.empty() ? "" : " and ", brokers ? "broker" : "controller");
    out += some.size() == 1 ? fmt::format(" {}", some.front()) : fmt::format("s {} and {}", fmt::join(some.begin(), some.end() - 1, ", "), some.back());
  }
  return out;
}

Loss lose(Cluster& cluster, std::vector<BrokerId> brokers, std::string what) {
  Loss out;
  out.lost = std::move(brokers);
  out.what = std::move(what);
  std::tie(out.voters, out.voters_left) = voters_without(cluster.world(), out.lost);
  if (out.quorum_lost()) {
    lose_without_quorum(cluster.world(), out);
    return out;
  }
  const auto counts = counts_of(cluster.world());
  history::BranchCopy part = history::copy_for(cluster, out.lost);
  Cluster& copy = part.cluster;
  for (const BrokerId id : out.lost) {
    if (copy.world().broker(id) == nullptr) (void)copy.execute(cmd::ControllerAction{cmd::BrokerVerb::kill, id.v});
    else if (copy.world().broker(id)->process_alive()) (void)copy.execute(cmd::BrokerAction{cmd::BrokerVerb::kill, id, 0});
  }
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
    const bool unclean = world.meta.partition(slot).unclean_elections > cluster.world().meta.partition(slot).unclean_elections;
    if (after.leader.v < 0) out.offline.push_back(name);
    else if (unclean) out.unclean.push_back(name);
    else if (after.to_spare < 0 && before.to_spare >= 0) out.refuse.push_back(name);
    else if (after.to_spare == 0 && before.to_spare > 0) out.at_floor.push_back(name);
    if (after.leader == before.leader) continue;
    --now[before.leader].leaders;
    if (after.leader.v < 0) continue;
    ++now[after.leader].leaders;
    if (!unclean) out.moved.push_back({name, before.leader, after.leader});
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
      for (const ControllerNode& c : world.quorum.controllers) {
        if (!c.rack.empty() && c.rack == rack) out.emplace_back(c.id);
        if (!c.rack.empty()) racks.insert(c.rack);
      }
      if (out.size() == before) return refuse(fmt::format("no broker is in rack '{}' (known racks: {})", rack, racks.empty() ? "none; add the output of kafka-broker-api-versions, or a table of brokers and racks" : fmt::format("{}", fmt::join(racks, ", "))));
      continue;
    }
    if (word.starts_with("broker=") || word.starts_with("controller=")) word = word.substr(word.find('=') + 1);
    const bool number = !word.empty() && word.size() < 10 && word.find_first_not_of("0123456789") == std::string::npos;
    const BrokerId id{number ? std::atoi(word.c_str()) : -1};
    if (world.broker(id) == nullptr && !is_controller(world, id)) return refuse(fmt::format("unknown broker '{}' (expected: broker=ID, controller=ID, rack=NAME, any=1 or any=2)", word));
    out.push_back(id);
  }
  return out;
}

}  // namespace hw::importer
