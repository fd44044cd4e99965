#include "core/importer/lose.h"

#include <map>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/search.h"
#include "core/cluster/quorum/quorum.h"
#include "core/cluster/settings/config_catalog.h"
#include "core/cluster/world/controllers.h"
#include "core/cluster/world/topic_rules.h"
#include "core/analysis/failure_run.h"
#include "core/importer/pieces.h"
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

struct ReplicasLeft {
  std::int64_t fewest = 0, most = 0;
};

/// The running replicas that the loss leaves to a partition, over every placement that Kafka can choose.
ReplicasLeft replicas_left(const World& world, std::int64_t factor, const std::vector<BrokerId>& lost) {
  if (none_of(world.brokers, [&](const Broker& b) { return b.process_alive() && contains(lost, b.id); })) return {factor, factor};
  const bool uses_racks = none_of(world.brokers, [](const Broker& b) { return b.rack.empty(); });
  std::map<std::string_view, std::pair<std::int64_t, std::int64_t>> racks;  // The brokers of each rack, and its lost ones.
  for (const Broker& b : world.brokers) {
    auto& [brokers, lost_brokers] = racks[uses_racks ? std::string_view(b.rack) : std::string_view()];
    ++brokers;
    lost_brokers += contains(lost, b.id) || !b.process_alive() ? 1 : 0;
  }
  // Kafka gives each rack one replica in turn, and passes over a rack that has no broker left.
  std::int64_t per_rack = 0;
  for (std::int64_t placed = 0; placed < factor && per_rack < factor; ++per_rack)
    placed += count_if(racks, [per_rack](const auto& rack) { return rack.second.first > per_rack; });
  std::int64_t hit = 0, spared = 0;
  for (const auto& [name, rack] : racks) {
    hit += std::min(per_rack, rack.second);
    spared += std::min(per_rack, rack.first - rack.second);
  }
  return {std::max<std::int64_t>(0, factor - hit), std::min(factor, spared)};
}

/// Whether the simulated failure of the topic would be the same with every other placement.
bool fails_with_any_placement(const Loss& loss, const UnplacedTopic& topic, ReplicasLeft left) {
  const auto is_of_topic = [&](const std::string& name) { return name.substr(0, name.rfind('-')) == topic.name; };
  const bool has_failed =
      any_of(loss.offline, is_of_topic) || any_of(loss.refuse, is_of_topic) || any_of(loss.blocked, is_of_topic);
  return has_failed && left.most < std::min(topic.factor, topic.min_isr) && (left.fewest > 0 || left.most == 0);
}

/// The values that the input gives to a broker setting, for all brokers or for single ones.
std::set<std::int64_t> values_of(const std::string& key, const Layout& layout) {
  std::set<std::int64_t> values;
  const auto add = [&](const cmd::Settings& settings) {
    if (std::int64_t value = 0; settings.contains(key) && read_number(settings.at(key), value) && value > 0) values.insert(value);
  };
  add(layout.settings);
  for (const LayoutBroker& broker : layout.brokers) add(broker.settings);
  return values;
}

/// Any broker may have created such a topic with its own settings, so the riskiest ones count.
void add_internal_topics(const World& world, const Layout& layout, std::vector<UnplacedTopic>& out) {
  // A listing that shows this topic would show the other internal ones too.
  const auto is_listed = [](const LayoutTopic& topic) { return topic.name == "__consumer_offsets" && !topic.partitions.empty(); };
  if (any_of(layout.topics, is_listed)) return;
  for (const auto& [name, prefix] : {std::pair("__consumer_offsets", "offsets.topic."),
                                     std::pair("__transaction_state", "transaction.state.log."),
                                     std::pair("__share_group_state", "share.coordinator.state.topic.")}) {
    const bool is_offsets = std::string_view(name) == "__consumer_offsets";
    const std::string factor_key = prefix + std::string("replication.factor");
    const std::string min_isr_key = prefix + std::string("min.isr");
    const std::set<std::int64_t> factors = values_of(factor_key, layout);
    // Nearly every cluster has consumer groups. Only its setting suggests that one of the other topics is in use.
    if (world.meta.find(name) != nullptr || (factors.empty() && !is_offsets)) continue;
    const std::int64_t factor = factors.empty() ? config_number(broker_configs(), {}, factor_key) : *factors.begin();
    const std::set<std::int64_t> own = values_of(min_isr_key, layout);
    const std::int64_t inherited = is_offsets ? world.min_isr_default : config_number(broker_configs(), {}, min_isr_key);
    if (factor <= std::ssize(world.brokers)) out.push_back({name, factor, own.empty() ? inherited : *own.rbegin()});
  }
}

}  // namespace

std::vector<UnplacedTopic> unplaced_topics(const World& world, const Layout& layout) {
  std::vector<UnplacedTopic> out;
  for (const LayoutTopic& topic : layout.topics) {
    const Topic* placed = topic.partitions.empty() ? world.meta.find(topic.name) : nullptr;
    if (placed == nullptr) continue;
    out.push_back({topic.name, std::ssize(world.meta.partition(placed->slots.front()).now().replicas), min_isr_of(world, *placed)});
  }
  add_internal_topics(world, layout, out);
  return out;
}

bool some_placement_fails(const World& world, const UnplacedTopic& topic, const std::vector<BrokerId>& lost) {
  return replicas_left(world, topic.factor, lost).fewest < std::min(topic.factor, topic.min_isr);
}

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
  const auto may_run = [&](const LayoutVoter& voter) { return voter.down && !voter.state_known && !contains(loss.lost, voter.id); };
  const std::size_t most_voters_left = loss.voters_left + static_cast<std::size_t>(count_if(layout.voters, may_run));
  loss.quorum_known = loss.quorum_lost ? most_voters_left == loss.voters_left || 2 * most_voters_left <= loss.voters
                                       : !layout.voters.empty() && none_of(layout.voters, may_be_lost);
  std::set<std::string> offline_topics;
  for (const std::string& name : loss.offline) offline_topics.insert(name.substr(0, name.rfind('-')));
  const auto is_hit = [&](const LayoutPartition& p) {
    return any_of(p.replicas, [&](BrokerId id) { return contains(loss.lost, id); });
  };
  for (const LayoutTopic& topic : layout.topics) {
    if (topic.min_isr_assumed && (topic.partitions.empty() || any_of(topic.partitions, is_hit))) loss.min_isr_known = false;
    if (topic.unclean_assumed && offline_topics.contains(topic.name)) loss.unclean_known = false;
  }
  for (const UnplacedTopic& topic : unplaced_topics(world, layout)) {
    const ReplicasLeft left = replicas_left(world, topic.factor, loss.lost);
    if (!some_placement_fails(world, topic, loss.lost) || fails_with_any_placement(loss, topic, left)) continue;
    loss.unplaced.push_back(topic.name);
    if (left.fewest == 0) loss.offline_known = false;
  }
  const auto lacks_rack = [&](const LayoutBroker& b) { return b.rack.empty() && !b.down && !contains(loss.lost, b.id); };
  loss.racks_known = !of_rack || none_of(layout.brokers, lacks_rack);
  loss.min_isr_known = loss.min_isr_known && loss.is_decided();
  loss.unclean_known = loss.unclean_known && loss.racks_known;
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
