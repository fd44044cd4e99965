// kafka-reassign-partitions --execute, --verify and --cancel, as in tests/data/recorded-rules/reassignment-tool.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/settings/tool_versions.h"
#include "core/cluster/top/named.h"
#include "core/console/describe/java_order.h"
#include "core/console/terminal/terminal.h"
#include "core/language/command_text.h"
#include "core/planner/replica_planner.h"

namespace hw::scenario::terminal {
namespace {

using Plan = std::vector<cmd::Reassign>;

bool has_reassignment(const World& world) {
  return any_of(world.meta.partitions(), [](const Partition& each) { return !each.deleted && each.now().is_reassigning(); });
}

/// Returns null for a partition that does not exist.
const PartitionState* state_of_partition(const World& world, const cmd::PartitionName& name) {
  const Result<Slot> slot = find_partition(world, name);
  return slot ? &world.meta.partition(slot.value()).now() : nullptr;
}

const char* plural_for(std::size_t count) { return count == 1 ? "" : "s"; }

std::string partition_names(const Plan& plan) {
  Arguments names;
  for (const cmd::Reassign& move : plan) names.push_back(fmt::format("{}-{}", move.partition.topic, move.partition.partition));
  return fmt::format("{}", fmt::join(names, ","));
}

/// The tool names "any" directory for a broker that does not answer.
std::string log_dir_of_replica(const World& world, const cmd::PartitionName& name, BrokerId id) {
  const Broker* broker = world.broker(id);
  if (broker == nullptr || !broker->working()) return "any";
  // The broker may not have heard of a new topic yet, although it would have when Kafka's tool has started.
  if (broker->disks.dirs.size() == 1) return broker->disks.dirs.front().path;
  const Replica* replica = broker->replica(find_partition(world, name).value());
  return replica != nullptr && replica->hosted ? broker->disks.dirs.at(replica->dir).path : "any";
}

std::string rollback_plan(const World& world, Plan plan) {
  std::erase_if(plan, [&world](const cmd::Reassign& move) { return state_of_partition(world, move.partition) == nullptr; });
  for (cmd::Reassign& move : plan) move.replicas = state_of_partition(world, move.partition)->replicas;
  if (!tools_have(world.preset, ToolTrait::rollback_names_log_dirs)) return api::reassignment_json(plan);
  return api::reassignment_json(
      plan, 0, plan.size(), [&world](const cmd::PartitionName& name, BrokerId id) { return log_dir_of_replica(world, name, id); });
}

/// As in ReassignPartitionsCommand, a throttle also covers the reassignments in progress.
auto throttled_targets(const World& world, const Plan& plan) {
  std::map<std::pair<std::string, std::int32_t>, std::vector<BrokerId>> targets;
  for (const Partition& each : world.meta.partitions())
    if (!each.deleted && each.now().is_reassigning())
      targets[{world.meta.topic(each.tp.topic).name, each.tp.partition.v}] = each.now().adding;
  for (const cmd::Reassign& move : plan) targets[{move.partition.topic, move.partition.partition}] = move.replicas;
  return targets;
}

/// The settings of `--throttle`, which last until `--verify` or `--cancel` removes them. The old replicas are throttled as
/// leaders, and the new ones as followers.
std::vector<Command> throttle_settings(const World& world, const Plan& plan, std::int64_t rate) {
  std::set<BrokerId> brokers;
  std::map<std::string, std::map<std::string, std::set<std::string>>> lists;
  for (const auto& [name, target] : throttled_targets(world, plan)) {
    const PartitionState* state = state_of_partition(world, {name.first, name.second});
    // The reassignment itself reports an unknown partition or broker.
    if (state == nullptr) continue;
    std::vector<BrokerId> sources = state->replicas;
    std::erase_if(sources, [state](BrokerId id) { return is_among(state->adding, id); });
    const auto add = [&, &partition = name](const char* side, BrokerId id) {
      lists[partition.first][side].insert(fmt::format("{}:{}", partition.second, id.v));
      if (world.broker(id) != nullptr) brokers.insert(id);
    };
    for (const BrokerId id : sources) add("leader", id);
    for (const BrokerId id : target)
      if (!is_among(sources, id)) add("follower", id);
  }
  std::vector<Command> settings;
  for (const std::string side : {"leader", "follower"}) {
    for (auto& [topic, sides] : lists) {
      const std::string key = side + ".replication.throttled.replicas";
      if (!sides[side].empty()) {
        settings.emplace_back(cmd::SetTopic{topic, key, fmt::format("{}", fmt::join(sides[side], ","))});
      } else if (world.meta.find(topic)->config.overrides.contains(key)) {
        settings.emplace_back(cmd::SetTopic{topic, key, std::nullopt});
      }
    }
    for (const BrokerId id : brokers)
      settings.emplace_back(cmd::SetBroker{id, side + ".replication.throttled.rate", std::to_string(rate)});
  }
  return settings;
}

void execute_plan(Run& run, const ToolOptions& options, const Plan& plan, std::vector<Command> commands) {
  const auto twice = std::ranges::adjacent_find(plan, [](const cmd::Reassign& a, const cmd::Reassign& b) {
    return a.partition.topic == b.partition.topic && a.partition.partition == b.partition.partition;
  });
  if (twice != plan.end())
    throw ParseFault{"Error: Partition reassignment contains duplicate topic partitions: " + partition_names({*twice})};
  if (!options.has("additional") && has_reassignment(run.world())) throw ParseFault{english("console.tool.reassign.existing"_msg)};
  const std::string rollback = rollback_plan(run.world(), plan);
  const std::int64_t throttle = options.integer("throttle").value_or(-1);
  // Under that former rule, the settings have no effect.
  if (throttle > 0 && !run.world().preset.has(FormerRule::throttle_per_second)) {
    for (Command& command : commands)
      if (auto* move = get_if<cmd::Reassign>(&command)) move->throttle_bytes_per_s.reset();
    const std::vector<Command> settings = throttle_settings(run.world(), plan, throttle);
    commands.insert(commands.begin(), settings.begin(), settings.end());
  }
  run.execute(commands);
  run.print(english("console.tool.reassign.rollback"_msg, rollback));
  if (throttle > 0) run.print(english("console.tool.reassign.throttle"_msg, std::to_string(throttle)));
  if (throttle == 0) run.warn(english("console.tool.no_effect"_msg, "--throttle 0"));
  run.print(fmt::format("Successfully started partition reassignment{} for {}\n", plural_for(plan.size()), partition_names(plan)));
}

/// The tool also removes a throttle that kafka-configs has set.
void clear_throttles(Run& run, const Plan& plan) {
  const World& world = run.world();
  std::set<std::int32_t> brokers;
  Arguments topics;
  for (const Broker& broker : world.brokers)
    if (world.meta.active(broker.id)) brokers.insert(broker.id.v);
  for (const cmd::Reassign& move : plan) {
    if (topics.empty() || topics.back() != move.partition.topic) topics.push_back(move.partition.topic);
    for (const BrokerId id : move.replicas) brokers.insert(id.v);
  }
  constexpr std::uint32_t kFewestBuckets = 16;
  sort_as_java_map(topics, std::max(kFewestBuckets, java_buckets(topics.size())), [](const std::string& name) { return name; });
  std::vector<Command> removals;
  for (const std::string side : {"leader", "follower"}) {
    const std::string rate = side + ".replication.throttled.rate";
    const std::string replicas = side + ".replication.throttled.replicas";
    for (const auto& [id, settings] : world.meta.dynamic_brokers)
      if (brokers.contains(id.v) && settings.contains(rate)) removals.emplace_back(cmd::SetBroker{id, rate, std::nullopt});
    for (const std::string& name : topics)
      if (const Topic* topic = world.meta.find(name); topic != nullptr && topic->config.overrides.contains(replicas))
        removals.emplace_back(cmd::SetTopic{name, replicas, std::nullopt});
  }
  if (!removals.empty()) run.execute(removals);
  run.print(fmt::format("Clearing broker-level throttles on broker{} {}\nClearing topic-level throttles on topic{} {}\n",
                        plural_for(brokers.size()), fmt::join(brokers, ","), plural_for(topics.size()), fmt::join(topics, ",")));
}

void cancel_plan(Run& run, Plan plan) {
  std::erase_if(plan, [&run](const cmd::Reassign& move) {
    const PartitionState* state = state_of_partition(run.world(), move.partition);
    return state == nullptr || !state->is_reassigning();
  });
  std::vector<Command> commands;
  for (const cmd::Reassign& move : plan) commands.emplace_back(cmd::Reassign{.partition = move.partition});
  if (plan.empty()) {
    run.print("None of the specified partition reassignments are active.\n");
  } else {
    run.execute(commands);
    run.print(
        fmt::format("Successfully cancelled partition reassignment{} for: {}\n", plural_for(plan.size()), partition_names(plan)));
  }
  // Kafka's tool ends this sentence without a line break.
  run.print("None of the specified partition moves are active.");
}

}  // namespace

void run_reassignment(Run& run, const ToolOptions& options) {
  PastedOptions call;
  const std::vector<Command> commands = commands_of_tool(options, call);
  if (options.is_given("list") || options.is_given("generate")) return run.print(run.execute(commands));
  Plan plan = read_plan(
      options.required(options.is_given("reassignment-json-file") ? "reassignment-json-file" : "reassignment-json"), call);
  stable_sort(plan, [](const cmd::Reassign& a, const cmd::Reassign& b) {
    return std::tie(a.partition.topic, a.partition.partition) < std::tie(b.partition.topic, b.partition.partition);
  });
  if (call.moves_log_dirs) run.warn(english("console.tool.no_effect"_msg, "log_dirs"));
  if (options.is_given("execute")) return execute_plan(run, options, plan, commands);
  if (options.is_given("cancel")) {
    cancel_plan(run, plan);
  } else {
    run.print(run.execute(commands) + '\n');
  }
  if (!options.has("preserve-throttles") && (options.is_given("cancel") || !has_reassignment(run.world())))
    clear_throttles(run, plan);
}

}  // namespace hw::scenario::terminal
