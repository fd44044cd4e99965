// Records of streams groups: written as Kafka writes them (StreamsCoordinatorRecordHelpers), and read back.
#include <algorithm>

#include "core/cluster/groups/coordinator_streams.h"
#include "core/cluster/world/world.h"
#include "core/protocol/generated/streams_log.h"
#include "core/protocol/message.h"

namespace hw::coordinator {
namespace {

using Kind = GroupRecord::Kind;

/// What tells that the topics are others; Kafka has a hash of its own here.
std::int64_t hash_of(const StreamsGroup& group) {
  std::uint64_t h = 0;
  for (const auto& [topic, partitions] : group.seen)
    h = (h ^ (static_cast<std::uint64_t>(topic.v) << 32 | static_cast<std::uint32_t>(partitions))) * 0x9e3779b97f4a7c15ULL;
  return static_cast<std::int64_t>(h);
}

std::string epoch_value(const GroupRecord& r) {
  protocol::StreamsGroupMetadataValue out;
  out.epoch = r.generation;
  out.metadata_hash = hash_of(*r.streams_group);
  out.validated_topology_epoch = r.streams_group->validated_epoch;
  for (const auto& [key, value] : r.streams_group->configs) out.last_assignment_configs.push_back({key, value, {}});
  return protocol::encode_prefixed(0, out);
}

std::string member_value(const GroupRecord& r) {
  const StreamsMember& m = *r.streams_member;
  protocol::StreamsGroupMemberMetadataValue out;
  out.instance_id = r.consumer->instance;
  if (!r.consumer->rack.empty()) out.rack_id = r.consumer->rack;
  out.client_id = r.consumer->client;
  out.client_host = r.consumer->host;
  out.rebalance_timeout_ms = static_cast<std::int32_t>(r.consumer->rebalance_timeout.ms());
  out.topology_epoch = m.topology_epoch;
  out.process_id = m.process;
  if (m.endpoint) {
    out.user_endpoint = protocol::StreamsGroupMemberMetadataValue::Endpoint{};
    out.user_endpoint->host = m.endpoint->host;
    out.user_endpoint->port = m.endpoint->port;
  }
  for (const auto& [key, value] : m.tags) out.client_tags.push_back({key, value, {}});
  return protocol::encode_prefixed(0, out);
}

template <class Row>
std::vector<Row> rows_with_epochs(const std::map<TaskId, std::int32_t>& tasks) {
  std::vector<Row> out;
  for (const auto& [task, epoch] : tasks) {
    if (out.empty() || out.back().subtopology_id != task.subtopology) out.emplace_back().subtopology_id = task.subtopology;
    out.back().partitions.push_back(task.partition);
    out.back().assignment_epochs.push_back(epoch);
  }
  return out;
}

std::string target_value(const Tasks& target) {
  using Value = protocol::StreamsGroupTargetAssignmentMemberValue;
  Value out;
  out.active_tasks = task_rows<Value::TaskIds>(active_of(target));
  out.standby_tasks = task_rows<Value::TaskIds>(target.standby);
  out.warmup_tasks = task_rows<Value::TaskIds>(target.warmup);
  return protocol::encode_prefixed(0, out);
}

std::string current_value(const GroupRecord& r) {
  using Value = protocol::StreamsGroupCurrentMemberAssignmentValue;
  const Tasks &has = r.streams_member->assigned, &revoking = r.streams_member->revoking;
  Value out;
  out.member_epoch = r.consumer->epoch;
  out.previous_member_epoch = r.consumer->previous_epoch;
  out.state = r.consumer->step;
  out.active_tasks = rows_with_epochs<Value::TaskIds>(has.active);
  out.standby_tasks = task_rows<Value::TaskIds>(has.standby);
  out.warmup_tasks = task_rows<Value::TaskIds>(has.warmup);
  out.active_tasks_pending_revocation = rows_with_epochs<Value::TaskIds>(revoking.active);
  out.standby_tasks_pending_revocation = task_rows<Value::TaskIds>(revoking.standby);
  out.warmup_tasks_pending_revocation = task_rows<Value::TaskIds>(revoking.warmup);
  return protocol::encode_prefixed(0, out);
}

std::string topology_value(const Topology& topology) {
  using Value = protocol::StreamsGroupTopologyValue;
  Value out;
  out.epoch = topology.epoch;
  for (const auto& [id, part] : topology.parts) {
    auto& row = out.subtopologies.emplace_back();
    row.subtopology_id = id;
    row.source_topics = part.sources;
    row.state_changelog_topics = topic_rows<Value::TopicInfo>(part.changelogs);
    row.repartition_sink_topics = part.repartition_sinks;
    row.repartition_source_topics = topic_rows<Value::TopicInfo>(part.repartition_sources);
    for (const Subtopology::Copartition& group : part.copartitions) row.copartition_groups.push_back({group.sources, {}, group.repartition_sources, {}});
  }
  return protocol::encode_prefixed(0, out);
}

}  // namespace

std::string streams_value(const GroupRecord& r) {
  switch (r.kind) {
    case Kind::streams_epoch: return epoch_value(r);
    case Kind::streams_member: return member_value(r);
    case Kind::streams_target: return target_value(r.streams_member->target);
    case Kind::streams_current: return current_value(r);
    case Kind::streams_topology: return topology_value(*r.streams_group->topology);
    default: break;
  }
  protocol::StreamsGroupTargetAssignmentMetadataValue out;
  out.assignment_epoch = r.generation;
  out.assignment_timestamp = r.assigned_ms;
  return protocol::encode_prefixed(0, out);
}

namespace {

void apply_member(Group& group, const GroupRecord& r) {
  Member* m = find_member(group, r.consumer->id);
  if (r.tombstone) {
    if (r.kind == Kind::streams_member) std::erase_if(group.members, [&](const Member& member) { return member.id == r.consumer->id; });
    return;
  }
  if (m == nullptr) {
    m = &group.members.emplace_back();
    m->id = r.consumer->id;
    m->streams = std::make_shared<StreamsMember>();
  }
  StreamsMember& s = edit(m->streams);
  const StreamsMember& in = *r.streams_member;
  if (r.kind == Kind::streams_target) {
    s.target = in.target;
  } else if (r.kind == Kind::streams_current) {
    m->consumer.epoch = r.consumer->epoch;
    m->consumer.previous_epoch = r.consumer->previous_epoch;
    m->consumer.step = static_cast<MemberStep>(r.consumer->step);
    s.assigned = in.assigned;
    s.revoking = in.revoking;
  } else {
    m->client = r.consumer->client;
    m->host = r.consumer->host;
    m->instance = r.consumer->instance;
    m->consumer.rack = r.consumer->rack;
    m->rebalance_timeout = r.consumer->rebalance_timeout;
    s.process = in.process;
    s.endpoint = in.endpoint;
    s.tags = in.tags;
    s.topology_epoch = in.topology_epoch;
  }
}

}  // namespace

void apply_streams_record(Group& group, const GroupRecord& r) {
  if (r.tombstone && group.type != GroupType::streams) return;  // of a group that ended, or is another kind by now
  group.type = GroupType::streams;
  group.protocol_type = kStreamsProtocol;
  group.assignor = kStreamsAssignor;
  if (r.consumer != nullptr) return apply_member(group, r);
  StreamsGroup& s = edit(group.streams);
  if (r.tombstone) return;
  const StreamsGroup& in = *r.streams_group;
  if (r.kind == Kind::streams_topology) {
    s.topology = in.topology;
  } else if (r.kind == Kind::streams_target_epoch) {
    group.assignment_epoch = r.generation;
    group.assigned_ms = r.assigned_ms;
  } else {
    group.generation = r.generation;
    s.validated_epoch = in.validated_epoch;
    s.configs = in.configs;
    s.seen = in.seen;
  }
}

}  // namespace hw::coordinator
