#include "core/cluster/model/group_state.h"

#include <algorithm>

#include "core/base/partitioner.h"
#include "core/base/search.h"
#include "core/cluster/model/streams_state.h"

namespace hw::coordinator {
namespace {

bool is_current(const Group& group, const Member& m) {
  return m.consumer.step == MemberStep::stable && m.consumer.epoch == group.assignment_epoch;
}

// The topics of its topology are there, and are as they must be.
bool has_valid_topology(const Group& group) {
  return group.streams != nullptr && group.streams->topology && group.streams->topology->epoch == group.streams->validated_epoch;
}

}  // namespace

std::string type_name(GroupType type) {
  switch (type) {
    case GroupType::classic: return "classic";
    case GroupType::consumer: return "consumer";
    case GroupType::share: return "share";
    case GroupType::streams: return "streams";
  }
  return "unknown";
}

std::string state_name(GroupState state) {
  switch (state) {
    case GroupState::empty: return "Empty";
    case GroupState::preparing_rebalance: return "PreparingRebalance";
    case GroupState::completing_rebalance: return "CompletingRebalance";
    case GroupState::stable: return "Stable";
    case GroupState::assigning: return "Assigning";
    case GroupState::reconciling: return "Reconciling";
    case GroupState::dead: return "Dead";
    case GroupState::not_ready: return "NotReady";
  }
  return "Unknown";
}

// ConsumerGroup.maybeUpdateGroupState, StreamsGroup.maybeUpdateGroupState
GroupState state_of(const Group& group) {
  if (group.type == GroupType::classic) return group.state;
  if (group.members.empty()) return GroupState::empty;
  if (group.type == GroupType::streams && !has_valid_topology(group)) return GroupState::not_ready;
  if (group.type == GroupType::share) return GroupState::stable;
  if (group.generation > group.assignment_epoch) return GroupState::assigning;
  const bool all = all_of(group.members, [&](const Member& m) { return is_current(group, m); });
  return all ? GroupState::stable : GroupState::reconciling;
}

std::vector<TopicPartition> assignment_told(const Member& member, bool with_revoking) {
  if (!with_revoking) return member.assignment;
  std::vector<TopicPartition> out;
  std::ranges::set_union(member.assignment, member.consumer.revoking, std::back_inserter(out));
  return out;
}

std::int32_t partition_for(const std::string& group, std::int32_t partitions) {
  if (partitions <= 0) return -1;
  const auto h = static_cast<std::int32_t>(java_hash_code(group));
  return (h == INT32_MIN ? 0 : (h < 0 ? -h : h)) % partitions;
}

}  // namespace hw::coordinator
