// Streams groups (KIP-1071): the coordinator knows the topology of a Kafka Streams application, makes its inner topics, and shares its tasks out
// (StreamsGroup, TargetAssignmentBuilder, CurrentAssignmentBuilder, InternalTopicManager of Kafka 4.4). Members send heartbeats as those of
// consumer groups do, and both share what coordinator_consumer.h has.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/cluster/groups/coordinator_consumer.h"
#include "core/cluster/model/streams_state.h"

namespace hw::coordinator {

/// The one that Kafka has for streams groups.
inline constexpr const char* kStreamsAssignor = "sticky";

struct StreamsBeat : Beat {
  std::int32_t endpoint_epoch = 0;
  bool shutdown = false;  // the whole application is to end
  // absent: as before
  std::optional<std::string> process;
  std::optional<Topology> topology;
  std::optional<Tasks> owned;
  std::optional<Endpoint> endpoint;
  std::optional<std::map<std::string, std::string>> tags;
  std::optional<std::map<TaskId, std::int64_t>> offsets, end_offsets;
};

// --- coordinator_streams.cpp ----------------------------------------------------------------------------------------------
/// Answered at once or, where something is to be written, when it is.
void streams_heartbeat(World& world, Broker& broker, const StreamsBeat& beat, const Asker& asker);
/// The group has waited long enough for more members (group.streams.initial.rebalance.delay.ms).
void on_streams_delay_timer(World& world, Broker& broker, Group& group);

// --- coordinator_streams_topics.cpp: what the topology reads and keeps ------------------------------------------------------
/// The topology beside the topics that the broker sees. An error: it cannot be right with any topics (STREAMS_INVALID_TOPOLOGY).
Refusal configure(const World& world, const Broker& broker, const Topology& topology, ConfiguredTopology& out);
/// Which of the topics that the topology names there are, with their partitions.
std::vector<std::pair<TopicIndex, std::int32_t>> topics_seen(const World& world, const Broker& broker, const Topology& topology);
/// Asks the controller for the topics that the application needs and nobody made yet.
void create_missing(World& world, Broker& broker, const ConfiguredTopology& configured, EventSeq cause);
/// Partitions of the tasks' sources, by name and rising.
NamedPartitions sources_of(const World& world, const Broker& broker, const Topology& topology, const std::set<TaskId>& tasks);
/// The subtopology that reads that topic; null: none.
const std::string* reader_of(const Topology& topology, const std::string& topic);
/// Fills in what all groups show of their members: the partitions of their active tasks.
void show_partitions(const World& world, const Broker& broker, Group& group);

// --- coordinator_streams_target.cpp: who is to have which tasks ---------------------------------------------------------------
/// Settings that an assignment goes by: when they change, the group shares out anew.
std::map<std::string, std::string> assignment_configs(const World& world, const Broker& broker, const std::string& group);
/// Shares all tasks out for the group's epoch, so that members keep what they have.
void make_streams_target(Group& group);
/// Brings a member as near to its target as others and it itself allow. Returns whether it changed.
bool reconcile_tasks(const Group& group, Member& member, const std::optional<Tasks>& owned);

// --- coordinator_streams_store.cpp ---------------------------------------------------------------------------------------------
void apply_streams_record(Group& group, const GroupRecord& record);
/// The value as Kafka would write it (StreamsCoordinatorRecordHelpers).
std::string streams_value(const GroupRecord& record);

/// Tasks by subtopology, as records and responses list them.
template <class Row>
std::vector<Row> task_rows(const std::set<TaskId>& tasks) {
  std::vector<Row> out;
  for (const TaskId& task : tasks) {
    if (out.empty() || out.back().subtopology_id != task.subtopology) out.emplace_back().subtopology_id = task.subtopology;
    out.back().partitions.push_back(task.partition);
  }
  return out;
}

template <class Row>
std::vector<Row> topic_rows(const std::vector<InternalTopic>& topics) {
  std::vector<Row> out;
  for (const InternalTopic& topic : topics) {
    Row& row = out.emplace_back();
    row.name = topic.name;
    row.partitions = topic.partitions;
    row.replication_factor = topic.replication;
    for (const auto& [key, value] : topic.settings) row.topic_configs.push_back({key, value, {}});
  }
  return out;
}

}  // namespace hw::coordinator

namespace hw::wire::groups {
void say_streams_beat(World& world, const Broker& broker, const coordinator::Asker& asker, const coordinator::StreamsBeatResult& result);
}  // namespace hw::wire::groups
