#include "core/importer/lose.h"

#include <map>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/search.h"
#include "core/cluster/quorum/quorum.h"
#include "core/cluster/world/controllers.h"
#include "core/cluster/world/topic_rules.h"
#include "core/analysis/failure_run.h"
#include "core/language/reader.h"

namespace hw::importer {
namespace {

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

bool is_controller(const World& world, BrokerId id) {
  return any_of(world.quorum.controllers, [&](const ControllerNode& c) { return c.id == id.v; });
}

/// Whether Kafka can place a partition of the topic so that the loss leaves it offline or under min ISR.
bool some_placement_fails(const World& world, const Topic& topic, const std::vector<BrokerId>& lost) {
  const std::int64_t factor = std::ssize(world.meta.partition(topic.slots.front()).now().replicas);
  const bool uses_racks = none_of(world.brokers, [](const Broker& b) { return b.rack.empty(); });
  std::map<std::string, std::pair<std::int64_t, std::int64_t>> racks;  // The brokers of each rack, and its lost ones.
  for (const Broker& b : world.brokers) {
    auto& [brokers, lost_brokers] = racks[uses_racks ? b.rack : ""];
    ++brokers;
    lost_brokers += contains(lost, b.id) ? 1 : 0;
  }
  // Kafka gives each rack one replica in turn, and passes over a rack that has no broker left.
  std::int64_t per_rack = 0;
  for (std::int64_t placed = 0; placed < factor && per_rack < factor; ++per_rack)
    placed += count_if(racks, [per_rack](const auto& rack) { return rack.second.first > per_rack; });
  std::int64_t hit = 0;
  for (const auto& [name, rack] : racks) hit += std::min(per_rack, rack.second);
  return factor - hit < std::min<std::int64_t>(factor, min_isr_of(world, topic));
}

}  // namespace

bool lacks_quorum_without(const World& world, const std::vector<BrokerId>& lost) {
  std::vector<std::int32_t> ids;
  for (const BrokerId id : lost) ids.push_back(id.v);
  return !quorum::can_elect(world, ids);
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
  for (const ControllerNode& c : cluster.world().quorum.controllers) {
    if (!controllers::votes(controllers::newest_log(cluster.world()), c.id)) continue;
    ++out.voters;
    out.voters_left += c.state == ProcessState::running && !contains(out.lost, BrokerId{c.id});
  }
  out.quorum_lost = lacks_quorum_without(cluster.world(), out.lost);
  history::FailedNodes nodes;
  for (const BrokerId id : out.lost) {
    if (cluster.world().broker(id) != nullptr) nodes.brokers.push_back(id);
    else nodes.controllers.push_back(id.v);
  }
  history::FailureRun failure(cluster, nodes);
  failure.finish();
  out.settled = failure.settled();
  const auto counts = counts_of(cluster.world());
  auto now = counts;
  for (const Slot slot : failure.slots()) {
    const history::FailureEffect effect = failure.effect_on(slot);
    const Partition& before = cluster.world().meta.partition(slot);
    const std::string name = cluster.world().meta.name_of(before.tp);
    if (effect.offline) out.offline.push_back(name);
    else if (effect.unclean) out.unclean.push_back(name);
    else if (effect.blocked) out.blocked.push_back(name);
    else if (effect.under_min_isr) out.refuse.push_back(name);
    else if (effect.at_min_isr) out.at_floor.push_back(name);
    if (effect.leader_otherwise.v < 0 || effect.leader == effect.leader_otherwise) continue;
    if (before.now().leader.v >= 0) --now[before.now().leader].leaders;
    if (effect.offline) continue;
    ++now[effect.leader].leaders;
    if (!effect.unclean) out.moved.push_back({name, effect.leader_otherwise, effect.leader});
  }
  for (const auto& [id, then] : counts) out.brokers.emplace_back(id, std::pair(then, now.at(id)));
  return out;
}

void relate_to_input(Loss& loss, const World& world, const Layout& layout, const std::map<std::string, std::string>& real_names) {
  const bool of_rack = loss.what.find("rack=") != std::string::npos;
  const auto may_be_lost = [&](const LayoutVoter& voter) { return of_rack && voter.rack.empty() && !voter.down; };
  loss.quorum_known = loss.quorum_lost || (!layout.voters.empty() && none_of(layout.voters, may_be_lost));
  std::set<std::string> offline_topics;
  for (const std::string& name : loss.offline) offline_topics.insert(name.substr(0, name.rfind('-')));
  const auto is_hit = [&](const LayoutPartition& p) {
    return any_of(p.replicas, [&](BrokerId id) { return contains(loss.lost, id); });
  };
  for (const LayoutTopic& topic : layout.topics) {
    if (topic.min_isr_assumed && (topic.partitions.empty() || any_of(topic.partitions, is_hit))) loss.min_isr_known = false;
    if (topic.unclean_assumed && offline_topics.contains(topic.name)) loss.unclean_known = false;
    const Topic* placed = topic.partitions.empty() && !loss.is_failure() ? world.meta.find(topic.name) : nullptr;
    if (placed != nullptr && some_placement_fails(world, *placed, loss.lost)) loss.unplaced.push_back(topic.name);
  }
  loss.min_isr_known = loss.min_isr_known && loss.unplaced.empty();
  const auto rename = [&](std::string& name) {
    if (const auto real = real_names.find(name); real != real_names.end()) name = real->second;
  };
  for (auto* names : {&loss.offline, &loss.refuse, &loss.at_floor, &loss.unclean, &loss.blocked})
    for (std::string& name : *names) rename(name);
  for (Moved& moved : loss.moved) rename(moved.partition);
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
