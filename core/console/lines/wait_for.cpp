#include "core/console/lines/wait_for.h"

#include <algorithm>

#include "core/base/printable.h"
#include "core/cluster/groups/coordinator.h"
#include "core/cluster/world/coordinator_topics.h"

namespace hw::scenario {
namespace {

/// The replica that leads, once its own broker has learned that.
const Replica* serving_leader(const World& world, const Topic& topic, std::int32_t partition) {
  const Slot slot = topic.slots[static_cast<std::size_t>(partition)];
  const PartitionState& state = world.meta.partition(slot).now();
  const Broker* broker = world.broker(state.leader);
  const Replica* replica = broker != nullptr && broker->working() ? broker->replica(slot) : nullptr;
  return replica != nullptr && replica->role == Replica::Role::leader && replica->epoch == state.leader_epoch ? replica : nullptr;
}

const coordinator::Group* served_group(const World& world, const std::string& id) {
  const Topic* offsets = world.meta.find(coordinator::kOffsetsTopic);
  if (offsets == nullptr) return nullptr;
  const Replica* leader = serving_leader(world, *offsets, coordinator_partition(world, id, offsets->slots.size()));
  if (leader == nullptr) return nullptr;
  const auto& groups = world.broker(world.meta.state(leader->tp).leader)->groups.groups;
  const auto found = groups.find(id);
  return found == groups.end() ? nullptr : &found->second;
}

Result<WaitProgress> injection_progress(const World& world, const cmd::WaitFor& wait) {
  const auto rule = std::ranges::find(world.injections.rules, wait.rule, &InjectionRule::id);
  if (rule == world.injections.rules.end())
    return Error{ErrorCode::INVALID_REQUEST, Text::of("injection.error.unknown_rule"_msg, wait.rule)};
  if (rule->command.count && *rule->command.count < wait.hits) {
    return Error{ErrorCode::INVALID_REQUEST, english("console.wait.count_too_low"_msg, rule->id, *rule->command.count, wait.hits)};
  }
  return WaitProgress{rule->hits >= wait.hits, english("console.wait.injection"_msg, rule->id, rule->hits)};
}

WaitProgress group_progress(const World& world, const cmd::WaitFor& wait) {
  const coordinator::Group* group = served_group(world, wait.group);
  if (group == nullptr) return {false, english("console.wait.no_group"_msg, printable(wait.group))};
  const coordinator::GroupState state = coordinator::state_of(*group);
  const std::int64_t members = std::ssize(group->members);
  return {state == coordinator::GroupState::stable && wait.members.value_or(members) == members,
          english("console.wait.group"_msg, printable(wait.group), coordinator::state_name(state), members)};
}

WaitProgress committed_progress(const World& world, const cmd::WaitFor& wait, const std::string& name) {
  const coordinator::Group* group = served_group(world, wait.group);
  if (group == nullptr) return {false, english("console.wait.no_group"_msg, printable(wait.group))};
  const Topic* topic = world.meta.find(wait.partition.topic);
  const auto found =
      topic == nullptr ? group->offsets.end() : group->offsets.find({topic->index, PartitionIndex{wait.partition.partition}});
  if (found == group->offsets.end()) return {false, english("console.wait.nothing_committed"_msg, printable(wait.group), name)};
  return {found->second.offset >= wait.offset,
          english("console.wait.committed"_msg, printable(wait.group), name, found->second.offset.v)};
}

}  // namespace

Result<WaitProgress> progress_of(const World& world, const cmd::WaitFor& wait) {
  using State = cmd::WaitFor::State;
  if (wait.state == State::injection) return injection_progress(world, wait);
  if (wait.state == State::group) return group_progress(world, wait);
  const std::string name = fmt::format("{}-{}", printable(wait.partition.topic), wait.partition.partition);
  if (!wait.group.empty()) return committed_progress(world, wait, name);
  const Topic* topic = world.meta.find(wait.partition.topic);
  if (topic == nullptr || wait.partition.partition >= std::ssize(topic->slots))
    return WaitProgress{false, english("console.wait.no_partition"_msg, name)};
  const Replica* leader = serving_leader(world, *topic, wait.partition.partition);
  if (leader == nullptr) return WaitProgress{false, english("console.wait.no_leader"_msg, name)};
  const BrokerId id = world.meta.state(leader->tp).leader;
  if (wait.state == State::leader) return WaitProgress{id != wait.former_leader, english("console.wait.leader"_msg, name, id.v)};
  const Offset reached = leader->log.high_watermark();
  return WaitProgress{reached >= wait.offset, english("console.wait.high_watermark"_msg, name, reached.v)};
}

}  // namespace hw::scenario
