// What a coordinator keeps of streams groups (KIP-1071): the topology of the application, and which tasks its members have. Values that are
// shared and never changed: whoever changes one makes another (edit). Changed by core/cluster/groups.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/error_code.h"
#include "core/base/types.h"

namespace hw::coordinator {

/// One partition of the input of a subtopology: "0_2".
struct TaskId {
  std::string subtopology;
  std::int32_t partition = 0;
  auto operator<=>(const TaskId&) const = default;
};

/// What a member has, gives back, or is to have.
struct Tasks {
  std::map<TaskId, std::int32_t> active;  // with the epoch in which it got it; of a target: 0
  std::set<TaskId> standby, warmup;
  bool empty() const { return active.empty() && standby.empty() && warmup.empty(); }
  bool operator==(const Tasks&) const = default;
};

inline std::set<TaskId> active_of(const Tasks& tasks) {
  std::set<TaskId> out;
  for (const auto& [task, epoch] : tasks.active) out.insert(out.end(), task);
  return out;
}

/// A topic that the broker makes for the application.
struct InternalTopic {
  std::string name;
  std::int32_t partitions = 0;            // 0: as its neighbours have
  std::int16_t replication = 0;           // 0: the broker's default
  std::map<std::string, std::string> settings;
  bool operator==(const InternalTopic&) const = default;
};

/// A part of the application whose topics are read by the same tasks.
struct Subtopology {
  /// Topics that must have the same number of partitions: places in the two lists of sources.
  struct Copartition {
    std::vector<std::int16_t> sources, repartition_sources;
    bool operator==(const Copartition&) const = default;
  };
  std::vector<std::string> sources, repartition_sinks;
  std::vector<InternalTopic> changelogs, repartition_sources;
  std::vector<Copartition> copartitions;
  bool operator==(const Subtopology&) const = default;
};

struct Topology {
  std::int32_t epoch = 0;
  std::map<std::string, Subtopology> parts;  // by their ids
  bool operator==(const Topology&) const = default;
};

/// StreamsGroupHeartbeatResponse.Status
enum class StreamsStatus : std::int8_t {
  stale_topology, missing_source_topics, incorrectly_partitioned_topics, missing_internal_topics, shutdown_application, assignment_delayed,
  missing_client_tags
};

/// What the topology comes to with the topics that there are (ConfiguredTopology).
struct ConfiguredTopology {
  struct Part {
    std::int32_t tasks = 0;
    bool stateful = false;
    std::vector<InternalTopic> changelogs, repartition_sources;  // with their numbers of partitions; by name
  };
  std::map<std::string, Part> parts;               // empty: the topics are not as they must be
  std::vector<InternalTopic> missing;              // to be made; by name
  std::optional<std::pair<StreamsStatus, std::string>> fault;  // nothing: it can run
};

/// A streams group beside what all groups have.
struct StreamsGroup {
  std::optional<Topology> topology;
  std::optional<ConfiguredTopology> configured;    // not kept in the log
  std::int32_t validated_epoch = -1;               // of the topology whose topics are there
  std::map<std::string, std::string> configs;      // assignment's settings that the last epoch went by
  /// Topics of the topology that there were, with their partitions, when it was last looked at; a topic made anew is another.
  std::vector<std::pair<TopicIndex, std::int32_t>> seen;
  // not kept in the log
  std::string shutdown_by;                         // the member that asked all to end; empty: nobody
  std::int32_t endpoint_epoch = 0;                 // rises when somebody's endpoint, or what is to be found there, changes
};

/// Where a member of a streams group answers questions about its state (application.server).
struct Endpoint {
  std::string host;
  std::uint16_t port = 0;
  bool operator==(const Endpoint&) const = default;
};

/// A member of one, beside what all members have.
struct StreamsMember {
  std::string process;                             // the instance: several members may run in it
  std::optional<Endpoint> endpoint;
  std::map<std::string, std::string> tags;
  std::int32_t topology_epoch = 0;
  Tasks assigned, revoking, target;
  std::map<TaskId, std::int64_t> offsets, end_offsets;  // of its changelogs as it told them; not kept in the log
};

/// A partition list by topic name.
using NamedPartitions = std::vector<std::pair<std::string, std::vector<std::int32_t>>>;

/// What a member of a streams group is told.
struct StreamsBeatResult {
  struct At {
    Endpoint endpoint;
    NamedPartitions active, standby;
  };
  ErrorCode error = ErrorCode::NONE;
  std::string text, member;
  std::int32_t epoch = 0;
  Duration heartbeat{}, task_offsets{};            // until its next one; how often it is to tell how far its changelogs are
  std::int64_t recovery_lag = 0;
  std::vector<std::pair<StreamsStatus, std::string>> statuses;
  std::optional<Tasks> tasks;
  std::int32_t endpoint_epoch = 0;
  std::optional<std::vector<At>> endpoints;
};

/// The value to change in place of a shared one.
template <class T>
T& edit(std::shared_ptr<const T>& value) {
  auto fresh = value == nullptr ? std::make_shared<T>() : std::make_shared<T>(*value);
  T& out = *fresh;
  value = std::move(fresh);
  return out;
}

}  // namespace hw::coordinator
