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
  };
  struct TopicInfo {
    std::string name;
    std::int32_t partitions = 0;
    std::int16_t replication_factor = 0;
    std::vector<KeyValue> topic_configs;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const TopicInfo&) const = default;
  };
  struct Endpoint {
    std::string host;
    std::uint16_t port = 0;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Endpoint&) const = default;
  };
  struct TaskOffset {
    std::string subtopology_id;
    std::int32_t partition = 0;
    std::int64_t offset = 0;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const TaskOffset&) const = default;
  };
  struct TaskIds {
    std::string subtopology_id;
    std::vector<std::int32_t> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const TaskIds&) const = default;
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
    };
    std::int32_t epoch = 0;
    std::vector<Subtopology> subtopologies;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topology&) const = default;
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
};

struct StreamsGroupHeartbeatResponse {
  struct Status {
    std::int8_t status_code = 0;
    std::string status_detail;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Status&) const = default;
  };
  struct TopicPartition {
    std::string topic;
    std::vector<std::int32_t> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const TopicPartition&) const = default;
  };
  struct TaskIds {
    std::string subtopology_id;
    std::vector<std::int32_t> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const TaskIds&) const = default;
  };
  struct Endpoint {
    std::string host;
    std::uint16_t port = 0;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Endpoint&) const = default;
  };
  struct EndpointToPartitions {
    Endpoint user_endpoint;
    std::vector<TopicPartition> active_partitions;
    std::vector<TopicPartition> standby_partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const EndpointToPartitions&) const = default;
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
};

}  // namespace hw::protocol
