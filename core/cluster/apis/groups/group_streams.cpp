// StreamsGroupHeartbeat, StreamsGroupDescribe and StreamsGroupTopologyDescriptionUpdate (KIP-1071, KIP-1331).
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/cluster/apis/groups/groups.h"
#include "core/cluster/apis/shared/answer_room.h"
#include "core/cluster/apis/shared/clients.h"
#include "core/cluster/broker/broker.h"
#include "core/cluster/groups/coordinator_streams.h"
#include "core/cluster/model/internal_topics.h"
#include "core/cluster/settings/config.h"
#include "core/protocol/generated/streams_groups.h"
#include "core/protocol/generated/streams_inspect.h"

namespace hw::wire::groups {
namespace {

using StreamsRequest = protocol::StreamsGroupHeartbeatRequest;
using StreamsResponse = protocol::StreamsGroupHeartbeatResponse;
using StreamsDescribed = protocol::StreamsGroupDescribeResponse;
using coordinator::Refusal;
using coordinator::StreamsBeatResult;
using coordinator::task_rows;
using coordinator::TaskId;

constexpr std::int8_t kNoDescriptionStored = 1;  // TopologyDescriptionStatus

// --- is the request as it must be? ------------------------------------------------------------------------------------------

// What no topology may name, whatever topics there are.
Refusal check_topics(const StreamsRequest::Topology& topology) {
  std::vector<std::string> names;
  const auto add = [&](const std::string& name) {
    if (!is_among(names, name)) names.push_back(name);
  };
  for (const auto& part : topology.subtopologies) {
    for (const std::string& name : part.source_topics) add(name);
    for (const std::string& name : part.repartition_sink_topics) add(name);
    for (const auto& topic : part.repartition_source_topics) add(topic.name);
    for (const auto& topic : part.state_changelog_topics) add(topic.name);
  }
  const auto listed = [&](auto wrong) {
    std::vector<std::string> out;
    std::copy_if(names.begin(), names.end(), std::back_inserter(out), wrong);
    return out;
  };
  if (const auto own = listed(is_internal_topic); !own.empty())
    return Refusal{ErrorCode::STREAMS_INVALID_TOPOLOGY,
                   fmt::format("Use of Kafka internal topics {} in a Kafka Streams topology is prohibited.", fmt::join(own, ","))};
  if (const auto odd = listed([](const std::string& name) { return !check_topic_name(name).ok(); }); !odd.empty())
    return Refusal{ErrorCode::STREAMS_INVALID_TOPOLOGY, fmt::format("Topic names {} are not valid topic names.", fmt::join(odd, ","))};
  return {};
}

// throwIfInvalidTopology
Refusal check_changelogs(const StreamsRequest::Topology& topology) {
  for (const auto& part : topology.subtopologies)
    for (const auto& topic : part.state_changelog_topics)
      if (topic.partitions != 0)
        return Refusal{ErrorCode::STREAMS_INVALID_TOPOLOGY, fmt::format("Changelog topic {} must have an undefined partition count, but it is set to {}.",
                                                                        topic.name, topic.partitions)};
  return {};
}

template <class List>
bool is_no_empty_list(const std::optional<List>& list) {
  return !list || !list->empty();
}

// What is wrong with a first heartbeat; null: nothing.
const char* join_fault(const StreamsRequest& in) {
  if (in.rebalance_timeout_ms == -1) return "RebalanceTimeoutMs must be provided in first request.";
  if (is_no_empty_list(in.active_tasks)) return "ActiveTasks must be empty when (re-)joining.";
  if (is_no_empty_list(in.standby_tasks)) return "StandbyTasks must be empty when (re-)joining.";
  if (is_no_empty_list(in.warmup_tasks)) return "WarmupTasks must be empty when (re-)joining.";
  return in.topology ? nullptr : "Topology must be non-null when (re-)joining.";
}

// throwIfStreamsGroupHeartbeatRequestIsInvalid and what stands before it.
Refusal check(const StreamsRequest& in) {
  const auto wrong = [](std::string text) { return Refusal{ErrorCode::INVALID_REQUEST, std::move(text)}; };
  if (in.topology) {
    if (auto bad = check_topics(*in.topology); bad.error != ErrorCode::NONE) return bad;
    for (const auto& part : in.topology->subtopologies)
      if (!part.source_topic_regex.empty()) return wrong("Regular expressions for source topics are not supported yet.");
  }
  if (in.member_id.empty()) return wrong("MemberId can't be empty.");
  if (in.group_id.empty()) return wrong("GroupId can't be empty.");
  if (in.instance_id == "") return wrong("InstanceId can't be empty.");
  if (in.rack_id == "") return wrong("RackId can't be empty.");
  if (in.member_epoch == coordinator::kJoinEpoch) {
    if (const char* fault = join_fault(in)) return wrong(fault);
    if (auto bad = check_changelogs(*in.topology); bad.error != ErrorCode::NONE) return bad;
  }
  if (in.member_epoch == coordinator::kLeaveStaticEpoch && !in.instance_id) return wrong("InstanceId can't be null.");
  if (in.member_epoch < coordinator::kLeaveStaticEpoch)
    return wrong(fmt::format("MemberEpoch is {}, but must be greater than or equal to -2.", in.member_epoch));
  const int told = static_cast<int>(in.active_tasks.has_value()) + static_cast<int>(in.standby_tasks.has_value()) + static_cast<int>(in.warmup_tasks.has_value());
  if (told == 1 || told == 2) return wrong("If one task-type is non-null, all must be non-null.");
  if (in.member_epoch != coordinator::kJoinEpoch && in.topology) return wrong("Topology can only be provided when (re-)joining.");
  return {};
}

// --- the request as the coordinator takes it --------------------------------------------------------------------------------

std::vector<coordinator::InternalTopic> topics_of(const std::vector<StreamsRequest::TopicInfo>& in) {
  std::vector<coordinator::InternalTopic> out;
  for (const auto& topic : in) {
    auto& to = out.emplace_back();
    to.name = topic.name;
    to.partitions = topic.partitions;
    to.replication = topic.replication_factor;
    for (const auto& setting : topic.topic_configs) to.settings[setting.key] = setting.value;
  }
  return out;
}

coordinator::Topology topology_of(const StreamsRequest::Topology& in) {
  coordinator::Topology out;
  out.epoch = in.epoch;
  for (const auto& part : in.subtopologies) {
    coordinator::Subtopology& to = out.parts[part.subtopology_id];
    to.sources = part.source_topics;
    to.repartition_sinks = part.repartition_sink_topics;
    to.changelogs = topics_of(part.state_changelog_topics);
    to.repartition_sources = topics_of(part.repartition_source_topics);
    for (const auto& group : part.copartition_groups) to.copartitions.push_back({group.source_topics, group.repartition_source_topics});
  }
  return out;
}

coordinator::Tasks owned_of(const StreamsRequest& in) {
  coordinator::Tasks out;
  for (const auto& part : *in.active_tasks)
    for (const std::int32_t p : part.partitions) out.active.emplace(TaskId{part.subtopology_id, p}, 0);
  for (const auto& part : *in.standby_tasks)
    for (const std::int32_t p : part.partitions) out.standby.insert({part.subtopology_id, p});
  for (const auto& part : *in.warmup_tasks)
    for (const std::int32_t p : part.partitions) out.warmup.insert({part.subtopology_id, p});
  return out;
}

std::optional<std::map<TaskId, std::int64_t>> offsets_of(const std::optional<std::vector<StreamsRequest::TaskOffset>>& in) {
  if (!in) return std::nullopt;
  std::map<TaskId, std::int64_t> out;
  for (const auto& at : *in) out[{at.subtopology_id, at.partition}] = at.offset;
  return out;
}

// --- answers ------------------------------------------------------------------------------------------------------------------

std::vector<StreamsResponse::TopicPartition> partitions_of(const coordinator::NamedPartitions& in) {
  std::vector<StreamsResponse::TopicPartition> out;
  for (const auto& [topic, partitions] : in) out.push_back({topic, partitions, {}});
  return out;
}

StreamsDescribed::Assignment describe_tasks(const coordinator::Tasks& tasks) {
  return {task_rows<StreamsDescribed::TaskIds>(coordinator::active_of(tasks)), task_rows<StreamsDescribed::TaskIds>(tasks.standby),
          task_rows<StreamsDescribed::TaskIds>(tasks.warmup), {}};
}

std::vector<StreamsDescribed::TaskOffset> describe_offsets(const std::map<TaskId, std::int64_t>& offsets) {
  std::vector<StreamsDescribed::TaskOffset> out;
  for (const auto& [task, offset] : offsets) out.push_back({task.subtopology, task.partition, offset, {}});
  return out;
}

StreamsDescribed::Group::Member describe_streams_member(const coordinator::Member& m) {
  const coordinator::StreamsMember& s = *m.streams;
  auto out = member_row<StreamsDescribed::Group::Member>(m);
  out.instance_id = m.instance;
  out.topology_epoch = s.topology_epoch;
  out.process_id = s.process;
  if (s.endpoint) out.user_endpoint = StreamsDescribed::Endpoint{s.endpoint->host, s.endpoint->port, {}};
  for (const auto& [key, value] : s.tags) out.client_tags.push_back({key, value, {}});
  out.task_offsets = describe_offsets(s.offsets);
  out.task_end_offsets = describe_offsets(s.end_offsets);
  out.assignment = describe_tasks(s.assigned);
  out.target_assignment = describe_tasks(s.target);
  return out;
}

std::vector<StreamsDescribed::TopicInfo> describe_topics(std::vector<coordinator::InternalTopic> topics) {
  stable_sort(topics, [](const auto& a, const auto& b) { return a.name < b.name; });
  return coordinator::topic_rows<StreamsDescribed::TopicInfo>(topics);
}

// With the numbers of partitions that were decided, as soon as the application can run.
StreamsDescribed::Group::Topology describe_topology(const coordinator::StreamsGroup& group) {
  StreamsDescribed::Group::Topology out;
  out.epoch = group.topology->epoch;
  out.subtopologies.emplace();
  const bool ready = group.configured && !group.configured->fault;
  for (const auto& [id, part] : group.topology->parts) {
    auto& row = out.subtopologies->emplace_back();
    row.subtopology_id = id;
    row.source_topics = part.sources;
    row.repartition_sink_topics = part.repartition_sinks;
    std::sort(row.source_topics.begin(), row.source_topics.end());
    std::sort(row.repartition_sink_topics.begin(), row.repartition_sink_topics.end());
    row.state_changelog_topics = describe_topics(ready ? group.configured->parts.at(id).changelogs : part.changelogs);
    row.repartition_source_topics = describe_topics(ready ? group.configured->parts.at(id).repartition_sources : part.repartition_sources);
  }
  return out;
}

StreamsDescribed::Group describe_streams_group(const World& world, const Broker& broker, const std::string& id) {
  StreamsDescribed::Group out;
  const coordinator::Group* group = begin_description(world, broker, id, coordinator::GroupType::streams, out);
  if (group == nullptr) return out;
  out.assignor_name = group->assignor;
  if (group->streams->topology) out.topology = describe_topology(*group->streams);
  for (const coordinator::Member& m : group->members) out.members.push_back(describe_streams_member(m));
  return out;
}

}  // namespace

void say_streams_beat(World& world, const Broker& broker, const coordinator::Asker& asker, const StreamsBeatResult& result) {
  const Caller caller = caller_of(broker, asker);
  StreamsResponse out;
  out.error_code = code(result.error);
  if (result.error != ErrorCode::NONE) {
    if (result.text != error_text(result.error)) out.error_message = result.text;  // ApiError.fromThrowable: only what the code does not say
    return reply(world, caller, std::move(out));
  }
  out.member_id = result.member;
  out.member_epoch = result.epoch;
  out.heartbeat_interval_ms = static_cast<std::int32_t>(result.heartbeat.ms());
  out.task_offset_interval_ms = static_cast<std::int32_t>(result.task_offsets.ms());
  if (result.epoch >= 0) out.acceptable_recovery_lag = result.recovery_lag;
  for (const auto& [status, detail] : result.statuses) out.status->push_back({static_cast<std::int8_t>(status), detail, {}});
  if (result.tasks) {
    out.active_tasks = task_rows<StreamsResponse::TaskIds>(coordinator::active_of(*result.tasks));
    out.standby_tasks = task_rows<StreamsResponse::TaskIds>(result.tasks->standby);
    out.warmup_tasks = task_rows<StreamsResponse::TaskIds>(result.tasks->warmup);
  }
  out.endpoint_information_epoch = result.endpoint_epoch;
  if (result.endpoints) {
    out.partitions_by_user_endpoint.emplace();
    for (const auto& at : *result.endpoints)
      out.partitions_by_user_endpoint->push_back({{at.endpoint.host, at.endpoint.port, {}}, partitions_of(at.active), partitions_of(at.standby), {}});
  }
  reply(world, caller, std::move(out));
}

static void streams_heartbeat(World& world, Broker& broker, const Caller& caller) {
  const auto& in = caller.body<StreamsRequest>();
  if (const auto bad = check(in); bad.error != ErrorCode::NONE) return refuse_beat(world, broker, asker_of(caller), bad);
  auto out = beat_of<coordinator::StreamsBeat>(world, caller, in);
  out.endpoint_epoch = in.endpoint_information_epoch;
  out.instance = in.instance_id;
  out.shutdown = in.shutdown_application;
  out.process = in.process_id;
  if (in.rebalance_timeout_ms != -1) out.rebalance_timeout = millis(std::max(in.rebalance_timeout_ms, 0));
  if (in.topology) out.topology = topology_of(*in.topology);
  if (in.active_tasks) out.owned = owned_of(in);
  if (in.user_endpoint) out.endpoint = coordinator::Endpoint{in.user_endpoint->host, in.user_endpoint->port};
  if (in.client_tags) {
    out.tags.emplace();
    for (const auto& tag : *in.client_tags) (*out.tags)[tag.key] = tag.value;
  }
  out.offsets = offsets_of(in.task_offsets);
  out.end_offsets = offsets_of(in.task_end_offsets);
  coordinator::streams_heartbeat(world, broker, out, asker_of(caller));
}

static void streams_describe(World& world, Broker& broker, const Caller& caller) {
  const auto& in = caller.body<protocol::StreamsGroupDescribeRequest>();
  describe_each<StreamsDescribed>(world, caller, in.group_ids, in.include_authorized_operations, [&](const std::string& id) {
    StreamsDescribed::Group out = describe_streams_group(world, broker, id);
    // Descriptions are kept by a plugin, and there is none.
    if (in.include_topology_description && out.error_code == 0) out.topology_description_status = kNoDescriptionStored;
    return out;
  });
}

static void streams_description(World& world, Broker&, const Caller& caller) {
  protocol::StreamsGroupTopologyDescriptionUpdateResponse out;
  out.error_code = code(ErrorCode::UNSUPPORTED_VERSION);
  out.error_message = "The broker has no streams group topology description plugin configured.";
  reply(world, caller, std::move(out));
}

constexpr Rows kGroupStreamsRows = {
    {.api = ApiKey::streams_group_heartbeat, .at_broker = streams_heartbeat, .note = clients::note_streams, .drawn = kDrawnAsGroup,
        .served = {{0, {4, 2}}, {1, {4, 4}}}},
    {.api = ApiKey::streams_group_describe, .at_broker = streams_describe, .served = {{0, {4, 2}}, {1, {4, 4}}}},
    {.api = ApiKey::streams_group_topology_description_update, .at_broker = streams_description, .served = {{0, {4, 4}}}},
};

}  // namespace hw::wire::groups
