// Made by core/protocol/schema/generate.py from streams_groups.schema. Change that, not this.
// Members of streams groups, whose coordinator knows the topology of the application (KIP-1071).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/protocol/schema_types.h"
#include "core/protocol/wire_types.h"

namespace hw::protocol {

struct StreamsGroupHeartbeatRequest {
  struct KeyValue {
    std::string key;
    std::string value;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const KeyValue&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"Key", {0}}, s.key);
      v.field({"Value", {0}}, s.value);
    }
  };
  struct TopicInfo {
    std::string name;
    std::int32_t partitions = 0;
    std::int16_t replication_factor = 0;
    std::vector<KeyValue> topic_configs;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const TopicInfo&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"Name", {0}}, s.name);
      v.field({"Partitions", {0}}, s.partitions);
      v.field({"ReplicationFactor", {0}}, s.replication_factor);
      v.field({"TopicConfigs", {0}}, s.topic_configs);
    }
  };
  struct Endpoint {
    std::string host;
    std::uint16_t port = 0;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Endpoint&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"Host", {0}}, s.host);
      v.field({"Port", {0}}, s.port);
    }
  };
  struct TaskOffset {
    std::string subtopology_id;
    std::int32_t partition = 0;
    std::int64_t offset = 0;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const TaskOffset&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"SubtopologyId", {0}}, s.subtopology_id);
      v.field({"Partition", {0}}, s.partition);
      v.field({"Offset", {0}}, s.offset);
    }
  };
  struct TaskIds {
    std::string subtopology_id;
    std::vector<std::int32_t> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const TaskIds&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"SubtopologyId", {0}}, s.subtopology_id);
      v.field({"Partitions", {0}}, s.partitions);
    }
  };
  struct Topology {
    struct Subtopology {
      struct CopartitionGroup {
        std::vector<std::int16_t> source_topics;
        std::vector<std::int16_t> source_topic_regex;
        std::vector<std::int16_t> repartition_source_topics;
        std::vector<UnknownTag> unknown_tags;
        static const TypeInfo kType;
        bool operator==(const CopartitionGroup&) const = default;
        template <class S, class V> static void visit(S& s, V& v) {
          v.field({"SourceTopics", {0}}, s.source_topics);
          v.field({"SourceTopicRegex", {0}}, s.source_topic_regex);
          v.field({"RepartitionSourceTopics", {0}}, s.repartition_source_topics);
        }
      };
      std::string subtopology_id;
      std::vector<std::string> source_topics;
      std::vector<std::string> source_topic_regex;
      std::vector<TopicInfo> state_changelog_topics;
      std::vector<std::string> repartition_sink_topics;
      std::vector<TopicInfo> repartition_source_topics;
      std::vector<CopartitionGroup> copartition_groups;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const Subtopology&) const = default;
      template <class S, class V> static void visit(S& s, V& v) {
        v.field({"SubtopologyId", {0}}, s.subtopology_id);
        v.field({"SourceTopics", {0}}, s.source_topics);
        v.field({"SourceTopicRegex", {0}}, s.source_topic_regex);
        v.field({"StateChangelogTopics", {0}}, s.state_changelog_topics);
        v.field({"RepartitionSinkTopics", {0}}, s.repartition_sink_topics);
        v.field({"RepartitionSourceTopics", {0}}, s.repartition_source_topics);
        v.field({"CopartitionGroups", {0}}, s.copartition_groups);
      }
    };
    std::int32_t epoch = 0;
    std::vector<Subtopology> subtopologies;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topology&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"Epoch", {0}}, s.epoch);
      v.field({"Subtopologies", {0}}, s.subtopologies);
    }
  };
  std::string group_id;
  std::string member_id;
  std::int32_t member_epoch = 0;
  std::int32_t endpoint_information_epoch = 0;
  std::optional<std::string> instance_id;
  std::optional<std::string> rack_id;
  std::int32_t rebalance_timeout_ms = -1;
  std::optional<Topology> topology;
  std::optional<std::vector<TaskIds>> active_tasks;
  std::optional<std::vector<TaskIds>> standby_tasks;
  std::optional<std::vector<TaskIds>> warmup_tasks;
  std::optional<std::string> process_id;
  std::optional<Endpoint> user_endpoint;
  std::optional<std::vector<KeyValue>> client_tags;
  std::optional<std::vector<TaskOffset>> task_offsets;
  std::optional<std::vector<TaskOffset>> task_end_offsets;
  bool shutdown_application = false;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"StreamsGroupHeartbeat request", 88, {0, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const StreamsGroupHeartbeatRequest&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"GroupId", {0}}, s.group_id);
    v.field({"MemberId", {0}}, s.member_id);
    v.field({"MemberEpoch", {0}}, s.member_epoch);
    v.field({"EndpointInformationEpoch", {0}}, s.endpoint_information_epoch);
    v.field({"InstanceId", {0}, {0}}, s.instance_id);
    v.field({"RackId", {0}, {0}}, s.rack_id);
    v.field({"RebalanceTimeoutMs", {0}}, s.rebalance_timeout_ms);
    v.field({"Topology", {0}, {0}}, s.topology);
    v.field({"ActiveTasks", {0}, {0}}, s.active_tasks);
    v.field({"StandbyTasks", {0}, {0}}, s.standby_tasks);
    v.field({"WarmupTasks", {0}, {0}}, s.warmup_tasks);
    v.field({"ProcessId", {0}, {0}}, s.process_id);
    v.field({"UserEndpoint", {0}, {0}}, s.user_endpoint);
    v.field({"ClientTags", {0}, {0}}, s.client_tags);
    v.field({"TaskOffsets", {0}, {0}}, s.task_offsets);
    v.field({"TaskEndOffsets", {0}, {0}}, s.task_end_offsets);
    v.field({"ShutdownApplication", {0}}, s.shutdown_application);
  }
};

struct StreamsGroupHeartbeatResponse {
  struct Status {
    std::int8_t status_code = 0;
    std::string status_detail;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Status&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"StatusCode", {0}}, s.status_code);
      v.field({"StatusDetail", {0}}, s.status_detail);
    }
  };
  struct TopicPartition {
    std::string topic;
    std::vector<std::int32_t> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const TopicPartition&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"Topic", {0}}, s.topic);
      v.field({"Partitions", {0}}, s.partitions);
    }
  };
  struct TaskIds {
    std::string subtopology_id;
    std::vector<std::int32_t> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const TaskIds&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"SubtopologyId", {0}}, s.subtopology_id);
      v.field({"Partitions", {0}}, s.partitions);
    }
  };
  struct Endpoint {
    std::string host;
    std::uint16_t port = 0;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Endpoint&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"Host", {0}}, s.host);
      v.field({"Port", {0}}, s.port);
    }
  };
  struct EndpointToPartitions {
    Endpoint user_endpoint;
    std::vector<TopicPartition> active_partitions;
    std::vector<TopicPartition> standby_partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const EndpointToPartitions&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"UserEndpoint", {0}}, s.user_endpoint);
      v.field({"ActivePartitions", {0}}, s.active_partitions);
      v.field({"StandbyPartitions", {0}}, s.standby_partitions);
    }
  };
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::optional<std::string> error_message;
  std::string member_id;
  std::int32_t member_epoch = 0;
  std::int32_t heartbeat_interval_ms = 0;
  std::int32_t acceptable_recovery_lag_legacy = 0;
  std::int32_t task_offset_interval_ms = 0;
  std::int64_t acceptable_recovery_lag = -1;
  std::optional<std::vector<Status>> status{std::in_place};
  std::optional<std::vector<TaskIds>> active_tasks;
  std::optional<std::vector<TaskIds>> standby_tasks;
  std::optional<std::vector<TaskIds>> warmup_tasks;
  bool topology_description_required = false;
  std::int32_t endpoint_information_epoch = 0;
  std::optional<std::vector<EndpointToPartitions>> partitions_by_user_endpoint;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"StreamsGroupHeartbeat response", 88, {0, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const StreamsGroupHeartbeatResponse&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"ThrottleTimeMs", {0}}, s.throttle_time_ms);
    v.field({"ErrorCode", {0}}, s.error_code);
    v.field({"ErrorMessage", {0}, {0}}, s.error_message);
    v.field({"MemberId", {0}}, s.member_id);
    v.field({"MemberEpoch", {0}}, s.member_epoch);
    v.field({"HeartbeatIntervalMs", {0}}, s.heartbeat_interval_ms);
    v.field({"AcceptableRecoveryLagLegacy", {0, 0}}, s.acceptable_recovery_lag_legacy);
    v.field({"TaskOffsetIntervalMs", {0}}, s.task_offset_interval_ms);
    v.field({"AcceptableRecoveryLag", {1}}, s.acceptable_recovery_lag);
    v.field({"Status", {0}, {0}}, s.status);
    v.field({"ActiveTasks", {0}, {0}}, s.active_tasks);
    v.field({"StandbyTasks", {0}, {0}}, s.standby_tasks);
    v.field({"WarmupTasks", {0}, {0}}, s.warmup_tasks);
    v.field({"TopologyDescriptionRequired", {1}}, s.topology_description_required);
    v.field({"EndpointInformationEpoch", {0}}, s.endpoint_information_epoch);
    v.field({"PartitionsByUserEndpoint", {0}, {0}}, s.partitions_by_user_endpoint);
  }
};

}  // namespace hw::protocol
