// kafka-topics, kafka-get-offsets, kafka-configs, kafka-reassign-partitions --list: texts of golden/a to e, j, k.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/search.h"
#include "core/tool_text/answers.h"
#include "core/planner/replica_planner.h"
#include "core/base/printable.h"
#include "core/base/secrets.h"
#include "core/base/sort.h"
#include "core/cluster/apis/admin/admin.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/quorum/quorum.h"
#include "core/cluster/settings/tool_versions.h"
#include "core/cluster/top/named.h"
#include "core/cluster/top/obstacles.h"
#include "core/cluster/top/operations.h"
#include "core/cluster/world/controllers.h"
#include "core/cluster/world/members.h"
#include "core/cluster/zookeeper/zookeeper.h"
#include "core/console/describe/describe.h"
#include "core/console/describe/java_order.h"
#include "core/explain/replica_status.h"
#include "core/language/reader.h"
#include "core/console/tools/tool_options.h"

namespace hw::scenario {
namespace {

/// Kafka 4.1's Config of a topic has between 25 and 48 entries: a HashMap of 64 buckets.
constexpr std::uint32_t kConfigBuckets = 64;

using Setting = std::pair<std::string, std::string>;

/// "0:1,0:2": the replicas that a reassignment with a throttle holds back.
std::string throttled_replicas(const World& world, const Topic& topic, bool of_leader) {
  std::string out;
  for (std::size_t p = 0; p < topic.slots.size(); ++p) {
    const Partition& partition = world.meta.partition(topic.slots[p]);
    const PartitionState& state = partition.now();
    if (state.adding.empty() || !world.controller.throttles.contains(partition.tp)) continue;
    std::vector<BrokerId> ids;
    for (const BrokerId id : state.replicas)
      if (contains(state.adding, id) != of_leader) ids.push_back(id);
    std::sort(ids.begin(), ids.end());
    for (const BrokerId id : ids) out += fmt::format("{}{}:{}", out.empty() ? "" : ",", p, id.v);
  }
  return out;
}

/// The topic's own settings, as DescribeConfigs has them.
cmd::Settings topic_overrides(const World& world, const Topic& topic) {
  cmd::Settings out = topic.config.overrides;
  if (const std::string leader = throttled_replicas(world, topic, true); !leader.empty())
    out["leader.replication.throttled.replicas"] = leader;
  if (const std::string follower = throttled_replicas(world, topic, false); !follower.empty())
    out["follower.replication.throttled.replicas"] = follower;
  return out;
}

/// What `Configs:` lists: all that does not come from Kafka's own defaults.
std::string configs_text(const World& world, const Topic& topic, bool asks_broker = false) {
  cmd::Settings shown = topic_overrides(world, topic);
  // The ZooKeeper age printed a topic's own settings only.
  if (world.preset.has(Rule::kraft) || asks_broker)
    for (const wire::ShownConfig& c : wire::shown_topic_configs(world, nullptr, shown))
      if (c.source != wire::ConfigSource::standard) shown[c.name] = c.value.value_or("");
  std::vector<Setting> ordered(shown.begin(), shown.end());
  sort_as_java_map(ordered, kConfigBuckets, [](const Setting& s) -> const std::string& { return s.first; });
  std::string out;
  for (const auto& [key, value] : ordered) out += fmt::format("{}{}={}", out.empty() ? "" : ",", key, value);
  return out;
}

std::size_t replication_factor(const PartitionState& state) { return state.replicas.size() - state.adding.size(); }

bool passes(const World& world, const Topic& topic, const PartitionState& state, cmd::DescribeFilter filter) {
  const bool has_leader = state.leader.v >= 0;
  const auto isr = static_cast<std::int32_t>(state.isr.size());
  switch (filter) {
    case cmd::DescribeFilter::all: return true;
    case cmd::DescribeFilter::under_replicated: return replication_factor(state) > state.isr.size();
    case cmd::DescribeFilter::under_min_isr: return !has_leader || isr < min_isr_of(world, topic);
    case cmd::DescribeFilter::at_min_isr: return isr == min_isr_of(world, topic);
    case cmd::DescribeFilter::unavailable: return !has_leader || !world.meta.active(state.leader);
  }
  return false;
}

void append_header(const World& world, const Topic& topic, bool real_ids, const cmd::Describe& what, std::string& out) {
  const bool as_tool = what.as_tool;
  const std::size_t factor = replication_factor(world.meta.partition(topic.slots.front()).now());
  if (world.preset.has(Rule::kraft) || (as_tool && tools_have(world.preset, ToolTrait::topic_id_in_heading)))
    out += fmt::format("Topic: {}\tTopicId: {}\tPartitionCount: {}\tReplicationFactor: {}\tConfigs: {}\n", topic.name,
                       real_ids ? topic.id : "*", topic.slots.size(), factor, configs_text(world, topic, !what.reads_zookeeper));
  else
    out += fmt::format("Topic:{}\tPartitionCount:{}\tReplicationFactor:{}\tConfigs:{}\n", topic.name, topic.slots.size(), factor,
                       configs_text(world, topic));
}

void append_row(const World& world, const Topic& topic, std::size_t number, const PartitionState& state, std::string& out) {
  std::string leader = std::to_string(state.leader.v);
  if (state.leader.v < 0 && world.preset.has(Rule::describes_no_leader))
    leader = world.preset.has(Rule::kraft) ? "none" : wording_of("console.describe.no_leader"_msg);
  out += fmt::format("\tTopic: {}\tPartition: {}\tLeader: {}\tReplicas: {}\tIsr: {}", topic.name, number, leader,
                     format_brokers(state.replicas), format_brokers(state.isr));
  if (world.preset.has(Rule::kraft) && state.is_reassigning())
    out += fmt::format("\tAdding Replicas: {}\tRemoving Replicas: {}", format_brokers(state.adding),
                       format_brokers(state.removing));
  // KRaft brokers always tell them, empty where eligible leader replicas are switched off.
  if (world.preset.has(Rule::kraft) && tools_have(world.preset, ToolTrait::elr_columns))
    out += fmt::format("\tElr: {}\tLastKnownElr: {}", format_brokers(state.elr), format_brokers(state.last_known_elr));
  out += '\n';
}

std::vector<const Topic*> topics_by_name(const World& world) {
  std::vector<const Topic*> topics;
  for (const Topic& topic : world.meta.topics())
    if (!topic.deleted) topics.push_back(&topic);
  stable_sort(topics, [](const Topic* a, const Topic* b) { return a->name < b->name; });
  return topics;
}

void append_config(std::string& out, const std::string& key, const std::string& value, const std::vector<std::string>& sources) {
  std::string from;
  const bool secret = is_secret_key(key);
  for (const std::string& source : sources) from += (from.empty() ? "" : ", ") + (secret ? source.substr(0, source.find('=')) + "=null" : source);
  out += fmt::format("  {}={} sensitive={} synonyms={{{}}}\n", printable(key), secret ? "null" : printable(value), secret, printable(from));
}

void append_configs(const std::vector<wire::ShownConfig>& configs, bool all, std::string& out) {
  for (const wire::ShownConfig& c : configs) {
    if (!all && c.source != wire::ConfigSource::topic) continue;
    std::vector<std::string> sources;
    for (const auto& s : c.synonyms) sources.push_back(fmt::format("{}:{}={}", wire::source_name(s.source), s.name, s.value.value_or("null")));
    append_config(out, c.name, c.value.value_or("null"), sources);
  }
}

void append_topic_configs(const World& world, const Topic& topic, bool all, std::string& out) {
  out += fmt::format("{} configs for topic {} are:\n", all ? "All" : "Dynamic", topic.name);
  append_configs(wire::shown_topic_configs(world, nullptr, topic_overrides(world, topic)), all, out);
}

/// Bytes a second that a reassignment allows this broker; nothing where none runs. Kafka sets the rate on every broker of the plan.
std::optional<std::int64_t> throttle_of(const World& world, BrokerId broker) {
  for (const auto& [tp, rate] : world.controller.throttles) {
    const Slot slot = world.meta.slot_of(tp);
    if (slot.v < 0) continue;
    const PartitionState& state = world.meta.partition(slot).now();
    if (!state.adding.empty() && contains(state.replicas, broker)) return rate;
  }
  return std::nullopt;
}

void append_broker_configs(const World& world, BrokerId id, bool all, std::string& out) {
  out += fmt::format("{} configs for broker {} are:\n", all ? "All" : "Dynamic", id.v);
  if (all) return append_configs(wire::shown_broker_configs(world, *world.broker(id)), true, out);
  cmd::Settings settings = settings_under(world.meta.dynamic_brokers, id);
  if (const auto rate = throttle_of(world, id))
    for (const char* side : {"follower", "leader"})
      settings[fmt::format("{}.replication.throttled.rate", side)] = std::to_string(*rate);
  for (const auto& [key, value] : settings)
    append_config(out, key, value, {fmt::format("DYNAMIC_BROKER_CONFIG:{}={}", key, value)});
}

void append_default_configs(const World& world, std::string& out) {
  out += "Default configs for brokers in the cluster are:\n";
  for (const auto& [key, value] : world.meta.dynamic_defaults)
    append_config(out, key, value, {fmt::format("DYNAMIC_DEFAULT_BROKER_CONFIG:{}={}", key, value)});
}

}  // namespace

Result<std::string> describe_topics(const World& world, const cmd::Describe& what, bool real_topic_ids) {
  std::vector<const Topic*> topics;
  if (what.topic) {
    const Topic* topic = world.meta.find(*what.topic);
    if (topic == nullptr) return controller::no_such_topic(*what.topic);
    topics.push_back(topic);
  } else {
    topics = topics_by_name(world);
    sort_as_java_map(topics, java_buckets(topics.size()), [](const Topic* t) -> const std::string& { return t->name; });
  }
  std::string out;
  for (const Topic* topic : topics) {
    if (what.filters.empty()) append_header(world, *topic, real_topic_ids, what, out);
    for (std::size_t p = 0; p < topic->slots.size(); ++p) {
      const PartitionState& state = world.meta.partition(topic->slots[p]).now();
      const auto selects = [&](cmd::DescribeFilter filter) { return passes(world, *topic, state, filter); };
      if (what.filters.empty() || any_of(what.filters, selects)) append_row(world, *topic, p, state, out);
    }
  }
  drop_last_newline(out);
  return out;
}

/// Whether the node is ZooKeeper, a controller or a broker of the cluster.
static bool is_server(const World& world, NodeId end) {
  if (end.kind != NodeKind::broker) return end.kind == NodeKind::controller || end == kZookeeperNode;
  const Broker* broker = world.broker(BrokerId{end.id});
  return broker != nullptr && belongs(world, *broker);
}

/// The metadata shows a fault only after a timeout, and a short delay never. Every partition must have a running leader.
static std::string trouble_beyond_metadata(const World& world) {
  // From this loss on, a message's retransmissions take about as long as the lag that counts.
  constexpr double kHeavyLoss = 0.5;
  const auto slows_leader = [](const FaultState& fault) {
    return fault.holds && fault.slows == Slows::leader_and_follower && fault.delay >= explain::kLagLimit;
  };
  std::int64_t blocked = 0, slow = 0, links = 0;
  for (const Partition& partition : world.meta.partitions()) {
    if (partition.deleted) continue;
    const obstacles::Route route = obstacles::direct_route(world, world.meta.slot_of(partition.tp));
    const api::Obstacle followers = obstacles::lagging_followers(world, route);
    blocked += followers.blocks ? 1 : 0;
    slow += followers.is_known() || any_of(states_of(world.broker(route.leader)->faults), slows_leader) ? 1 : 0;
  }
  if (blocked > 0) return english("console.health.blocked"_msg, blocked);
  if (slow > 0) return english("console.health.slow"_msg, slow);
  for (const auto& [ends, fault] : world.links.faults()) {
    const bool is_bad = world.links.blocks(fault) || fault.loss >= kHeavyLoss || fault.delay + fault.jitter >= explain::kLagLimit;
    links += is_bad && is_server(world, ends.first) && is_server(world, ends.second) ? 1 : 0;
  }
  return links > 0 ? english("console.health.links"_msg, links) : "";
}

/// A leader that has lost its majority, or its process, stays in the quorum's state until a timeout.
static bool has_working_controller(const World& world) {
  if (world.zookeeper.exists) return world.zookeeper.runs && controllers::hosting(world) != nullptr;
  const ControllerNode* leader = controllers::deciding(world);
  return !controllers::may_change(world) || (leader != nullptr && quorum::reaches_majority(world, *leader));
}

Result<std::string> show_health(const World& world) {
  std::int64_t brokers = 0, serving = 0, partitions = 0, offline = 0, below_min_isr = 0, under_replicated = 0, offline_dirs = 0;
  for (const Broker& broker : world.brokers) {
    if (belongs(world, broker)) offline_dirs += std::ranges::count_if(broker.disks.dirs, &LogDir::offline);
    brokers += belongs(world, broker);
    serving += broker.state == ProcessState::running && world.meta.active(broker.id);
  }
  for (const Partition& p : world.meta.partitions()) {
    if (p.deleted) continue;
    const auto is = [&](cmd::DescribeFilter filter) { return passes(world, world.meta.topic(p.tp.topic), p.now(), filter); };
    ++partitions;
    offline += is(cmd::DescribeFilter::unavailable);
    // With fewer replicas than min.insync.replicas a partition takes writes all the same, where Kafka counts so.
    below_min_isr += is(cmd::DescribeFilter::under_min_isr) && (is(cmd::DescribeFilter::under_replicated) || !world.preset.has(Rule::min_isr_within_replicas));
    under_replicated += is(cmd::DescribeFilter::under_replicated);
  }
  const bool decides = has_working_controller(world);
  const std::string counts = fmt::format("{} of {} brokers serve, {} controller decides; partitions: {}, offline {}, below min ISR {}, under-replicated {}", serving, brokers,
                                         decides ? "a" : "no", partitions, offline, below_min_isr, under_replicated);
  if (offline_dirs > 0) return Error{ErrorCode::BROKER_NOT_AVAILABLE, fmt::format("unhealthy: {}; offline log directories: {}", counts, offline_dirs)};
  if (!decides || serving != brokers || offline + below_min_isr + under_replicated > 0)
    return Error{ErrorCode::BROKER_NOT_AVAILABLE, "unhealthy: " + counts};
  const std::string trouble = trouble_beyond_metadata(world);
  if (trouble.empty()) return "healthy: " + counts;
  return Error{ErrorCode::BROKER_NOT_AVAILABLE, fmt::format("unhealthy: {}, but {}", counts, trouble)};
}

std::string list_topics(const World& world) {
  std::vector<std::string> names;
  for (const Topic* topic : topics_by_name(world)) names.push_back(topic->name);
  return fmt::format("{}", fmt::join(names, "\n"));
}

Result<std::string> list_offsets(const World& world, const std::string& name, bool earliest) {
  const Topic* topic = world.meta.find(name);
  if (topic == nullptr)
    return Error{ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, "Could not match any topic-partitions with the specified filters"};
  std::string out;
  for (std::size_t p = 0; p < topic->slots.size(); ++p) {
    const Slot slot = topic->slots[p];
    const BrokerId leader = world.meta.partition(slot).now().leader;
    const Broker* broker = leader.v < 0 ? nullptr : world.broker(leader);
    const Replica* replica = broker != nullptr && broker->working() ? broker->replica(slot) : nullptr;
    // A new leader tells no offset before its high watermark has reached what it was elected with
    // (Partition.fetchOffsetForTimestamp).
    // One that has not heard of its election yet is asked again by the tool: what it knows stands for that.
    const bool answers = replica != nullptr && !broker->is_offline(*replica) && (earliest || replica->role != Replica::Role::leader ||
                                                replica->log.high_watermark() >= replica->epoch_start);
    // The tool also asks again until the leader of a new partition has created its log.
    const bool is_new = replica == nullptr && broker != nullptr && broker->working() && world.meta.partition(slot).now().leader_epoch.v == 0 &&
                        controllers::is_heard(world, leader);
    if (is_new) out += fmt::format("{}:{}:0\n", name, p);
    else if (answers) out += fmt::format("{}:{}:{}\n", name, p, (earliest ? replica->log.start() : replica->log.high_watermark()).v);
    else out += api::no_offset_text(name, p) + '\n';
  }
  drop_last_newline(out);
  return out;
}

Result<std::string> describe_configs(const World& world, const cmd::Configs& what, bool all) {
  std::string out;
  if (what.entity == "topic") {
    if (!what.name.empty()) {
      const Topic* topic = world.meta.find(what.name);
      if (topic == nullptr)
        return Error{ErrorCode::UNKNOWN_TOPIC_OR_PARTITION,
                     fmt::format("The topic '{}' doesn't exist and doesn't have dynamic config.", what.name)};
      append_topic_configs(world, *topic, all, out);
    } else {
      for (const Topic* topic : topics_by_name(world)) append_topic_configs(world, *topic, all, out);
    }
  } else if (what.name == "default") {
    append_default_configs(world, out);
  } else {
    for (const Broker& broker : world.brokers)
      if (belongs(world, broker) && (what.name.empty() || what.name == std::to_string(broker.id.v))) append_broker_configs(world, broker.id, all, out);
    if (what.name.empty()) append_default_configs(world, out);
    if (out.empty())
      return Error{ErrorCode::BROKER_ID_NOT_REGISTERED,
                   fmt::format("The broker '{}' doesn't exist and doesn't have dynamic config.", what.name)};
  }
  drop_last_newline(out);
  return out;
}

Status tool_reaches_broker(const World& world) {
  if (any_of(world.brokers, [](const Broker& each) { return each.working(); })) return Done{};
  return Error{ErrorCode::REQUEST_TIMED_OUT, english("console.tool.no_broker"_msg)};
}

bool can_list_reassignments(const World& world) {
  if (!world.zookeeper.exists) return quorum::can_elect(world);
  // A controller that has lost ZooKeeper still answers from its memory.
  const ZookeeperSession* host = controllers::hosting(world);
  return !tools_have(world.preset, ToolTrait::describe_asks_controller) || zookeeper::can_elect(world) ||
         (host != nullptr && world.broker(host->broker)->working());
}

std::string list_reassignments(const World& world) {
  std::string out;
  for (const Partition& partition : world.meta.partitions()) {
    if (partition.deleted) continue;
    const PartitionState& state = partition.now();
    if (!state.is_reassigning()) continue;
    out += fmt::format("\n{}: replicas: {}.", world.meta.name_of(partition.tp), format_brokers(state.replicas));
    if (!state.adding.empty()) out += fmt::format(" adding: {}.", format_brokers(state.adding));
    if (!state.removing.empty()) out += fmt::format(" removing: {}.", format_brokers(state.removing));
  }
  if (out.empty()) return "No partition reassignments found.";
  return "Current partition reassignments:" + out;
}

Result<std::string> verify_reassignment(const World& world, const std::string& plan) {
  std::vector<cmd::Reassign> moves;
  try {
    PastedOptions unused;
    moves = read_plan(plan, unused);
  } catch (const ParseFault& fault) {
    return Error{ErrorCode::INVALID_REQUEST, fault.text};
  }
  stable_sort(moves, [](const auto& a, const auto& b) { return std::tie(a.partition.topic, a.partition.partition) < std::tie(b.partition.topic, b.partition.partition); });
  std::string out = "Status of partition reassignment:";
  for (const cmd::Reassign& move : moves) {
    const Result<Slot> slot = find_partition(world, move.partition);
    if (!slot) return slot.error();
    const PartitionState& state = world.meta.partition(slot.value()).now();
    const std::string name = format_partition(move.partition);
    if (state.is_reassigning() || state.replicas == move.replicas)
      out += fmt::format("\nReassignment of partition {} is {}.", name, state.is_reassigning() ? "still in progress" : world.preset.has(Rule::kraft) ? "completed" : "complete");
    else
      out += fmt::format("\nThere is no active reassignment of partition {}, but replica set is {} rather than {}.", name, format_brokers(state.replicas), format_brokers(move.replicas));
  }
  return out;
}

Result<std::string> show_reassignment_plan(const World& world, const cmd::ReassignPlan& scope) {
  const Result<std::vector<PartitionMove>> moves = operations::plan_balance(world, scope);
  if (!moves) return moves.error();
  if (moves.value().empty()) return operations::nothing_to_move(world, scope);
  std::vector<cmd::Reassign> current, proposed;
  for (const PartitionMove& move : moves.value()) {
    const TopicPartition tp = world.meta.partition(move.slot).tp;
    current.push_back({{world.meta.topic(tp.topic).name, tp.partition.v}, move.from, {}, {}});
    proposed.push_back({current.back().partition, move.to, {}, {}});
  }
  return fmt::format("Current partition replica assignment\n{}\n\nProposed partition reassignment configuration\n{}",
                     api::reassignment_json(current), api::reassignment_json(proposed));
}

}  // namespace hw::scenario
