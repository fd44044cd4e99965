// Made by core/protocol/schema/generate.py from streams_log.schema. Change that, not this.
// What a coordinator keeps of streams groups in __consumer_offsets, each after an int16 with the version.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/protocol/schema_types.h"
#include "core/protocol/wire_types.h"

namespace hw::protocol {

struct StreamsGroupMetadataValue {
  struct LastAssignmentConfig {
    std::string key;
    std::string value;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const LastAssignmentConfig&) const = default;
  };
  std::int32_t epoch = 0;
  std::int64_t metadata_hash = 0;
  std::int32_t validated_topology_epoch = -1;
  std::vector<LastAssignmentConfig> last_assignment_configs;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"StreamsGroupMetadataValue", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const StreamsGroupMetadataValue&) const = default;
};

struct StreamsGroupMemberMetadataValue {
  struct Endpoint {
    std::string host;
    std::uint16_t port = 0;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Endpoint&) const = default;
  };
  struct KeyValue {
    std::string key;
    std::string value;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const KeyValue&) const = default;
  };
  std::optional<std::string> instance_id;
  std::optional<std::string> rack_id;
  std::string client_id;
  std::string client_host;
  std::int32_t rebalance_timeout_ms = 0;
  std::int32_t topology_epoch = 0;
  std::string process_id;
  std::optional<Endpoint> user_endpoint;
  std::vector<KeyValue> client_tags;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"StreamsGroupMemberMetadataValue", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const StreamsGroupMemberMetadataValue&) const = default;
};

struct StreamsGroupTargetAssignmentMetadataValue {
  std::int32_t assignment_epoch = 0;
  std::int64_t assignment_timestamp = 0;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"StreamsGroupTargetAssignmentMetadataValue", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const StreamsGroupTargetAssignmentMetadataValue&) const = default;
};

struct StreamsGroupTargetAssignmentMemberValue {
  struct TaskIds {
    std::string subtopology_id;
    std::vector<std::int32_t> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const TaskIds&) const = default;
  };
  std::vector<TaskIds> active_tasks;
  std::vector<TaskIds> standby_tasks;
  std::vector<TaskIds> warmup_tasks;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"StreamsGroupTargetAssignmentMemberValue", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const StreamsGroupTargetAssignmentMemberValue&) const = default;
};

struct StreamsGroupCurrentMemberAssignmentValue {
  struct TaskIds {
    std::string subtopology_id;
    std::vector<std::int32_t> partitions;
    std::vector<std::int32_t> assignment_epochs;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const TaskIds&) const = default;
  };
  std::int32_t member_epoch = 0;
  std::int32_t previous_member_epoch = 0;
  std::int8_t state = 0;
  std::vector<TaskIds> active_tasks;
  std::vector<TaskIds> standby_tasks;
  std::vector<TaskIds> warmup_tasks;
  std::vector<TaskIds> active_tasks_pending_revocation;
  std::vector<TaskIds> standby_tasks_pending_revocation;
  std::vector<TaskIds> warmup_tasks_pending_revocation;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"StreamsGroupCurrentMemberAssignmentValue", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const StreamsGroupCurrentMemberAssignmentValue&) const = default;
};

struct StreamsGroupTopologyValue {
  struct TopicInfo {
    struct TopicConfig {
      std::string key;
      std::string value;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const TopicConfig&) const = default;
    };
    std::string name;
    std::int32_t partitions = 0;
    std::int16_t replication_factor = 0;
    std::vector<TopicConfig> topic_configs;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const TopicInfo&) const = default;
  };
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
  static constexpr MessageInfo kMessage{"StreamsGroupTopologyValue", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const StreamsGroupTopologyValue&) const = default;
};

}  // namespace hw::protocol
