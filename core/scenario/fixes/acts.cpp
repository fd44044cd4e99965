#include "core/scenario/fixes/acts.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/controllers.h"
#include "core/cluster/world/members.h"
#include "core/cluster/world/topic_rules.h"
#include "core/console/lines/parse_line.h"
#include "core/language/command_text.h"

namespace hw::scenario {
namespace {

void add_process_repairs(const Broker& broker, Acts& acts) {
  const std::int32_t id = broker.id.v;
  const bool is_paused = broker.state == ProcessState::paused;
  if (is_paused) acts.push_back(act_of(fmt::format("resume broker {}", id), Text::of("fix.label.resume_broker"_msg, id)));
  const bool is_full = broker.has_offline_dir() && broker.faults.failed_disks == 0;
  if (is_full && broker.faults.disk_size.v > 0)
    acts.push_back(act_of(fmt::format("disk-size broker {} {}", id, broker.faults.disk_size.v * 10)));
  const bool needs_restart = broker.has_offline_dir() || broker.faults.failed_disks != 0;
  if (needs_restart && broker.process_alive()) acts.push_back(act_of(fmt::format("stop broker {}", id)));
  if (needs_restart && !is_full)
    acts.push_back(
        act_of(fmt::format("start broker {} disk=empty", id), Text::of("fix.label.replace_disk"_msg, id), Price::empty_disk));
  else if (needs_restart || !broker.process_alive() ||
           (is_paused ? broker.paused_from : broker.state) == ProcessState::shutting_down)
    acts.push_back(act_of(fmt::format("start broker {}", id), Text::of("fix.label.start_broker"_msg, id)));
}

void add_slowdown_repairs(const World& world, const Broker& broker, Acts& acts) {
  for (const FaultState& fault : states_of(broker.faults))
    if (fault.holds && fault.delay.us > 0) acts.push_back(act_of(fmt::format(fmt::runtime(fault.repair), broker.id.v)));
  for (const auto& [slot, periods] : broker.replica_faults) {
    const Replica* replica = broker.replica(slot);
    const std::string name = world.meta.name_of(world.meta.partition(slot).tp);
    if (replica != nullptr && replica->frozen) acts.push_back(act_of(fmt::format("thaw replica {} {}", name, broker.id.v)));
    if (replica != nullptr && replica->slow.us > 0) acts.push_back(act_of(fmt::format("slow replica {} {} 0s", name, broker.id.v)));
  }
}

/// A broker that copies whole logs over a narrow link leaves no room for its clients.
void add_throttles(const World& world, std::vector<Acts>& options) {
  for (const Broker& broker : world.brokers) {
    if (broker.faults.bandwidth.v == 0 || !broker.working()) continue;
    std::set<std::string> topics;
    for (const Partition& partition : world.meta.partitions())
      if (!partition.deleted && contains(partition.now().replicas, broker.id) && !contains(partition.now().isr, broker.id))
        topics.insert(world.meta.topic(partition.tp.topic).name);
    if (topics.empty()) continue;
    options.push_back(
        {act_of(fmt::format("set broker {} follower.replication.throttled.rate={}", broker.id.v, broker.faults.bandwidth.v / 4))});
    for (const std::string& topic : topics)
      options.back().push_back(act_of(fmt::format("set topic {} follower.replication.throttled.replicas=*", topic)));
  }
}

void add_replica(const World& world, const Partition& partition, std::vector<Acts>& options) {
  std::vector<BrokerId> replicas = partition.now().replicas;
  const Broker* spare = first_where(world.brokers, [&](const Broker& each) {
    return each.working() && world.meta.active(each.id) && !contains(replicas, each.id);
  });
  if (spare == nullptr || partition.now().is_reassigning()) return;
  replicas.push_back(spare->id);
  options.push_back({act_of(fmt::format("reassign {} replicas={}", world.meta.name_of(partition.tp), join(replicas)))});
}

}  // namespace

Act act_of(std::string line, Text label, Price price) {
  Command command = parse_line(line).value().front();
  if (label.empty()) label = Text(line);
  return {std::move(command), std::move(line), std::move(label), price};
}

Acts repairs_of(const World& world) {
  Acts acts;
  if (world.zookeeper.exists && !world.zookeeper.runs) acts.push_back(act_of("start zookeeper"));
  for (const ControllerNode& node : world.quorum.controllers) {
    if (node.left || node.combined || node.state == ProcessState::running || node.state == ProcessState::starting) continue;
    acts.push_back(act_of(fmt::format("{} controller {}", node.state == ProcessState::paused ? "resume" : "start", node.id),
                          Text::of("fix.label.restore_controller"_msg, node.id)));
  }
  for (const Broker& broker : world.brokers) {
    if (!belongs(world, broker)) continue;
    add_process_repairs(broker, acts);
    add_slowdown_repairs(world, broker, acts);
  }
  // A plan loses its acts in this order, so the narrower repair of an isolation is the one that stays.
  if (causes::has_link_fault(world)) acts.push_back(act_of("heal", "fix.label.heal"_msg));
  for (const api::Isolation& isolation : world.rack_links.isolations())
    acts.push_back(act_of(format_command(cmd::RackLink::reconnect(isolation.end)),
                          isolation.end.rack.empty() ? Text::of("fix.label.reconnect_broker"_msg, isolation.end.node->id)
                                                     : Text::of("fix.label.reconnect_rack"_msg, isolation.end.rack)));
  return acts;
}

bool has_live_fault(const World& world) {
  Acts acts;
  for (const Broker& broker : world.brokers) {
    if (!belongs(world, broker) || !world.meta.active(broker.id)) continue;
    add_process_repairs(broker, acts);
    add_slowdown_repairs(world, broker, acts);
  }
  return !acts.empty() || causes::has_link_fault(world);
}

std::vector<Acts> options_of(const World& world, TopicPartition partition) {
  const bool is_of_one = partition.partition.v >= 0;
  std::vector<Acts> options;
  add_throttles(world, options);
  std::set<std::string> offline;
  std::map<std::string, std::size_t> fewest_in_sync;
  for (const Partition& each : world.meta.partitions()) {
    const Topic& topic = world.meta.topic(each.tp.topic);
    if (each.deleted || (is_of_one ? each.tp != partition : topic.internal)) continue;
    const PartitionState& state = each.now();
    if (state.leader.v < 0) offline.insert(is_of_one ? world.meta.name_of(each.tp) : topic.name);
    if (state.leader.v < 0 || std::ssize(state.isr) >= effective_min_isr(world, topic, state.replicas.size())) continue;
    std::size_t& fewest = fewest_in_sync.try_emplace(topic.name, state.isr.size()).first->second;
    fewest = std::min(fewest, state.isr.size());
    if (is_of_one) add_replica(world, each, options);
  }
  for (const std::string& name : offline)
    options.push_back({act_of("elect unclean " + name, Text::of("fix.label.elect_unclean"_msg, name), Price::unclean_election)});
  for (const auto& [name, in_sync] : fewest_in_sync)
    options.push_back({act_of(fmt::format("set topic {} min.insync.replicas={}", name, in_sync),
                              Text::of("fix.label.min_isr"_msg, name, in_sync), Price::lower_min_isr)});
  return options;
}

bool is_election_due(const World& world, const cmd::Elect& election) {
  const Topic* topic = election.topic ? world.meta.find(*election.topic) : nullptr;
  return topic != nullptr && any_of(topic->slots, [&](Slot slot) {
           const Partition& partition = world.meta.partition(slot);
           const PartitionState& state = partition.now();
           if (election.partition && *election.partition != partition.tp.partition.v) return false;
           if (election.kind == cmd::ElectionKind::preferred)
             return state.leader != state.replicas.front() && contains(state.isr, state.replicas.front());
           return state.leader.v < 0 &&
                  any_of(state.replicas, [&world](BrokerId id) { return world.broker(id)->working() && world.meta.active(id); });
         });
}

}  // namespace hw::scenario
