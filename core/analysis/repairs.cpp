#include "core/analysis/repairs.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/search.h"
#include "core/cluster/quorum/quorum.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/topic_rules.h"
#include "core/explain/elections.h"

namespace hw::history {
namespace {

// No other command repairs a disk and keeps its records.
constexpr const char* kRepairEverything = "bring-back";

/// Which faults a fix removes from its brokers, and which brokers must work for it.
struct FixPlan {
  std::vector<BrokerId> brokers;
  bool restores_processes = false;
  bool removes_slowdowns = false;
  bool needs_isr = true;
  bool needs_min_isr = true;
};

FixPlan plan_of(const World& world, const PartitionState& state, const WhyStep& fix, FixScope scope) {
  const std::vector<BrokerId> isr_then = isr_at(world, fix.partition, fix.at);
  const auto replicas_where = [&state](auto fits) {
    std::vector<BrokerId> ids = state.replicas;
    std::erase_if(ids, [&fits](BrokerId id) { return !fits(id); });
    return ids;
  };
  const auto is_missing = [&state](BrokerId id) { return !contains(state.isr, id); };
  const auto works = [&world](BrokerId id) { return world.broker(id)->working(); };
  switch (scope) {
    case FixScope::stopped_replicas:
      return {replicas_where([&](BrokerId id) { return !contains(isr_then, id) && !works(id); }), true};
    case FixScope::running_replicas:
      return {replicas_where([&](BrokerId id) { return !contains(isr_then, id) && is_missing(id) && works(id); }), false, true};
    case FixScope::missing_replicas:
      return {replicas_where(is_missing), true, true};
    case FixScope::isr_followers:
      return {replicas_where([&](BrokerId id) { return !is_missing(id) && id != state.leader; }), true, true};
    case FixScope::leader:
      return {replicas_where([&](BrokerId id) { return id == fix.broker; }), true};
    case FixScope::lower_min_isr:
      return {.needs_min_isr = false};
    case FixScope::acks_1:
    case FixScope::eligible_replica:
    case FixScope::unclean_election:
      return {.needs_isr = false, .needs_min_isr = false};
    default:
      return {};
  }
}

bool is_isolated(const World& world, const Broker& broker) { return world.rack_links.isolates(node(broker.id), broker.rack); }

std::vector<BrokerId> needed_brokers(const World& world, const Partition& partition, const FixPlan& plan, FixScope scope) {
  const PartitionState& state = partition.now();
  std::vector<BrokerId> needed = plan.brokers;
  const auto need = [&needed](BrokerId id) {
    if (id.v >= 0 && !contains(needed, id)) needed.push_back(id);
  };
  need(state.leader);
  if (state.leader.v < 0 && (scope == FixScope::unclean_election || brokers_to_elect(world, state).empty())) {
    const auto active = std::ranges::find_if(state.replicas, [&world](BrokerId id) { return world.broker(id)->working(); });
    need(active != state.replicas.end() ? *active : state.replicas.front());
  } else if (state.leader.v < 0) {
    std::ranges::for_each(brokers_to_elect(world, state), need);
  }
  // A leader that has crashed is replaced before it can register again, so any member of the ISR may end up as the last one.
  const bool leader_is_down =
      state.leader.v >= 0 && (!world.broker(state.leader)->working() || is_isolated(world, *world.broker(state.leader)));
  if (plan.needs_isr || leader_is_down) std::ranges::for_each(state.isr, need);
  if (leader_is_down && state.isr.size() == 1) std::ranges::for_each(state.elr, need);
  const int min_isr = effective_min_isr(world, world.meta.topic(partition.tp.topic), state.replicas.size());
  for (const BrokerId id : state.replicas)
    if (plan.needs_min_isr && std::ssize(needed) < min_isr) need(id);
  return needed;
}

/// The command that starts or resumes a broker. It is empty if the broker runs or is starting.
std::string restore_command(const Broker& broker) {
  if (broker.faults.failed_disks != 0 || broker.has_offline_dir()) return kRepairEverything;
  if (broker.state == ProcessState::running || broker.state == ProcessState::starting) return {};
  if (broker.state == ProcessState::paused && broker.paused_from == ProcessState::shutting_down)
    return fmt::format("resume broker {0}; start broker {0}", broker.id.v);
  return fmt::format("{} broker {}", broker.state == ProcessState::paused ? "resume" : "start", broker.id.v);
}

void add_once(const std::string& command, std::vector<std::string>& commands) {
  if (!command.empty() && !is_among(commands, command)) commands.push_back(command);
}

std::string line_of(std::vector<std::string> commands) {
  if (!is_among(commands, kRepairEverything)) return fmt::format("{}", fmt::join(commands, "; "));
  std::erase_if(commands, [](const std::string& command) {
    return !command.starts_with("set ") && !command.starts_with("elect ") && !command.starts_with("producer ");
  });
  commands.insert(commands.begin(), kRepairEverything);
  return fmt::format("{}", fmt::join(commands, "; "));
}

void add_table_faults(const Broker& broker, Slows roles, std::vector<std::string>& commands) {
  for (const FaultState& fault : states_of(broker.faults))
    if (fault.holds && fault.slows >= roles) add_once(fmt::format(fmt::runtime(fault.repair), broker.id.v), commands);
}

void add_slowdowns(const World& world, const Broker& broker, Slot slot, std::vector<std::string>& commands) {
  const Replica* replica = broker.replica(slot);
  const std::string name = world.meta.name_of(world.meta.partition(slot).tp);
  add_table_faults(broker, Slows::follower, commands);
  if (replica != nullptr && replica->frozen) commands.push_back(fmt::format("thaw replica {} {}", name, broker.id.v));
  if (replica != nullptr && replica->slow.us > 0) commands.push_back(fmt::format("slow replica {} {} 0s", name, broker.id.v));
}

/// Whether a link between the client, the controllers and those brokers has a fault that the fix does not remove.
bool has_link_fault(const World& world, ClientIndex client, const std::vector<BrokerId>& brokers, const FixPlan& plan) {
  const auto is_repaired = [&plan](NodeId end) {
    return end.kind == NodeKind::broker && plan.removes_slowdowns && contains(plan.brokers, BrokerId{end.id});
  };
  const auto matters = [&](NodeId end) {
    if (is_repaired(end)) return false;
    if (end.kind == NodeKind::producer) return end == node(client.producer);
    const bool hosts_controller = world.zookeeper.exists || !world.quorum.controllers.empty();
    if (end.kind == NodeKind::broker) return hosts_controller || contains(brokers, BrokerId{end.id});
    return end.kind != NodeKind::consumer || end == node(client.consumer);
  };
  return any_of(world.links.faults(), [&](const auto& link) {
    const auto [from, to] = link.first;
    // Any broker that does not hear from the controller may send clients to a former leader.
    const bool spreads_stale_metadata = from.kind == NodeKind::controller && to.kind == NodeKind::broker && !is_repaired(to);
    return causes::link_is_faulty(world, from, to) && !link.second.healthy() &&
           (spreads_stale_metadata || (matters(from) && matters(to)));
  });
}

void add_controllers(const World& world, std::vector<std::string>& commands) {
  if (world.zookeeper.exists && !world.zookeeper.runs) commands.emplace_back("start zookeeper");
  if (quorum::can_elect(world)) return;
  for (const ControllerNode& controller : world.quorum.controllers) {
    if (controller.left || controller.state == ProcessState::running || controller.state == ProcessState::starting) continue;
    commands.push_back(fmt::format("{} {} {}", controller.state == ProcessState::paused ? "resume" : "start",
                                   controller.combined ? "broker" : "controller", controller.id));
  }
}

/// "Restore a broker in the ISR or ELR" is enough only if any one of them will do.
bool any_member_is_elected(const World& world, const PartitionState& state) {
  const auto is_clean = [&world](BrokerId id) { return !world.broker(id)->had_unclean_shutdown() || !world.preset.has(Rule::elr); };
  return state.isr.size() + state.elr.size() > 0 && all_of(state.isr, is_clean) && all_of(state.elr, is_clean);
}

}  // namespace

std::string repairs_of_replica(const World& world, Slot slot, const Broker& broker) {
  std::vector<std::string> commands;
  add_controllers(world, commands);
  add_once(restore_command(broker), commands);
  const PartitionState& state = world.meta.partition(slot).now();
  if (state.leader.v >= 0 && !contains(state.isr, broker.id)) add_slowdowns(world, broker, slot, commands);
  if (has_link_fault(world, ProducerIndex{-1}, {broker.id, state.leader}, {})) commands.emplace_back("heal");
  return line_of(commands);
}

std::string repairs_of_slowdowns(const World& world, Slot slot, const Broker& broker) {
  std::vector<std::string> commands;
  add_slowdowns(world, broker, slot, commands);
  return line_of(commands);
}

std::vector<BrokerId> brokers_to_elect(const World& world, const PartitionState& state) {
  explain::LeaderlessPartition leaderless{state.isr, state.elr, state.last_known_elr, {}};
  for (const BrokerId id : state.replicas)
    if (world.preset.has(Rule::elr) && world.broker(id)->had_unclean_shutdown()) leaderless.unclean_shutdowns.push_back(id);
  const explain::AwaitedBrokers awaited = explain::awaited_brokers(leaderless);
  if (!awaited.clean.empty()) return {*awaited.clean.begin()};
  std::vector<BrokerId> ids(awaited.unclean.begin(), awaited.unclean.end());
  std::erase_if(ids, [&state](BrokerId id) { return !contains(state.replicas, id); });
  return ids;
}

namespace {

void add_broker_repairs(const World& world, Slot slot, const Broker& broker, const FixPlan& plan,
                        std::vector<std::string>& commands) {
  const PartitionState& state = world.meta.partition(slot).now();
  const bool covered = contains(plan.brokers, broker.id);
  const std::string restore = restore_command(broker);
  if (restore == kRepairEverything || !covered || !plan.restores_processes) add_once(restore, commands);
  add_table_faults(broker, Slows::leader_and_follower, commands);
  // A leader does not fetch, but only the preferred one stays the leader.
  const bool stays_leader =
      broker.id == state.leader && broker.id == state.replicas.front() && restore.empty() && !is_isolated(world, broker);
  if (plan.needs_isr && !stays_leader && (!covered || !plan.removes_slowdowns)) add_slowdowns(world, broker, slot, commands);
}

/// The commands that the plan does not cover.
std::vector<std::string> repairs_of(const World& world, ClientIndex client, Slot slot, const std::vector<BrokerId>& needed,
                                    const FixPlan& plan, FixScope scope) {
  const Partition& partition = world.meta.partition(slot);
  std::vector<std::string> commands;
  // A running leader takes acks=1 writes without a controller.
  const Broker* leader = world.broker(partition.now().leader);
  if (scope != FixScope::acks_1 || leader == nullptr || leader->state != ProcessState::running || leader->fenced ||
      !restore_command(*leader).empty())
    add_controllers(world, commands);
  // A combined node that the fix restores brings its controller with it.
  for (const BrokerId broker : plan.brokers)
    if (plan.restores_processes) std::erase(commands, restore_command(*world.broker(broker)));
  for (const BrokerId broker : needed) add_broker_repairs(world, slot, *world.broker(broker), plan, commands);
  // An isolation also cuts the links to clients, which the fixes for a follower do not name.
  if (scope != FixScope::links && (!world.rack_links.isolations().empty() || has_link_fault(world, client, needed, plan)))
    commands.emplace_back("heal");
  if (partition.now().leader.v < 0 && scope != FixScope::unclean_election && brokers_to_elect(world, partition.now()).empty())
    commands.push_back("elect unclean " + world.meta.name_of(partition.tp));
  return commands;
}

}  // namespace

std::string repairs_of_partition(const World& world, ClientIndex client, TopicPartition partition, bool needs_isr) {
  const Slot slot = world.meta.live_slot_of(partition);
  std::vector<std::string> commands;
  if (slot.v < 0) {
    add_controllers(world, commands);
  } else {
    const FixPlan plan{.needs_isr = needs_isr, .needs_min_isr = needs_isr};
    commands = repairs_of(world, client, slot, needed_brokers(world, world.meta.partition(slot), plan, FixScope::none), plan,
                          FixScope::none);
  }
  return line_of(commands);
}

void add_further_repairs(const World& world, const Producer& producer, FixScope scope, WhySteps& steps) {
  const TopicPartition id = steps.back().partition;
  const Slot slot = world.meta.slot_of(id);
  if (scope == FixScope::none || slot.v < 0) return;
  const Partition& partition = world.meta.partition(slot);
  const PartitionState& state = partition.now();
  // A change of min ISR can leave a partition without an eligible replica to restore.
  if (scope == FixScope::eligible_replica && state.isr.empty() && state.elr.empty() && state.last_known_elr.empty())
    return steps.pop_back();
  FixPlan plan = plan_of(world, state, steps.back(), scope);
  if (producer.settings != nullptr && producer.settings->acks != -1) plan.needs_isr = plan.needs_min_isr = false;
  const std::vector<BrokerId> needed = needed_brokers(world, partition, plan, scope);
  if (scope == FixScope::eligible_replica && any_member_is_elected(world, state)) {
    plan.brokers = needed;
    plan.restores_processes = true;
  }

  std::vector<std::string> commands = repairs_of(world, producer.index, slot, needed, plan, scope);
  std::vector<std::string> all = repairs_of(world, producer.index, slot, needed, {.needs_isr = plan.needs_isr}, scope);
  if (scope == FixScope::links) all.emplace_back("heal");
  if (scope == FixScope::unclean_election) all.push_back("elect unclean " + world.meta.name_of(id));
  if (scope == FixScope::acks_1) all.push_back(fmt::format("producer set \"{}\" acks=1 enable.idempotence=false", producer.name));
  if (scope == FixScope::lower_min_isr) {
    const Topic& topic = world.meta.topic(id.topic);
    const std::int64_t in_sync = std::max<std::int64_t>(1, std::ssize(state.isr));
    all.push_back(fmt::format("set topic {} min.insync.replicas={}", topic.name, in_sync));
    if (in_sync < min_isr_of(world, topic) - 1) commands.push_back(all.back());
  }
  steps.back().commands = line_of(all);
  // There is nothing left to restore.
  if (all.empty()) return steps.pop_back();
  if (commands.empty()) return;
  WhyStep step = steps.back();
  step.text = "why.fix.further_repairs"_msg;
  step.because = {};
  step.args = {line_of(commands)};
  steps.push_back(std::move(step));
}

}  // namespace hw::history
