// Made by core/protocol/schema/generate.py from streams_inspect.schema. Change that, not this.
// Streams groups as tools see them, and descriptions of what they do (KIP-1331).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/protocol/schema_types.h"
#include "core/protocol/wire_types.h"

namespace hw::protocol {

struct StreamsGroupDescribeRequest {
  std::vector<std::string> group_ids;
  bool include_authorized_operations = false;
  bool include_topology_description = false;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"StreamsGroupDescribe request", 89, {0, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const StreamsGroupDescribeRequest&) const = default;
};

struct StreamsGroupDescribeResponse {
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
  struct Assignment {
    std::vector<TaskIds> active_tasks;
    std::vector<TaskIds> standby_tasks;
    std::vector<TaskIds> warmup_tasks;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Assignment&) const = default;
  };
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
  struct TopologyDescriptionNode {
    std::string name;
    std::int8_t node_type = 0;
    std::vector<std::string> source_topics;
    std::optional<std::string> sink_topic;
    std::vector<std::string> stores;
    std::vector<std::string> successors;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const TopologyDescriptionNode&) const = default;
  };
  struct Group {
    struct Topology {
      struct Subtopology {
        std::string subtopology_id;
        std::vector<std::string> source_topics;
        std::vector<std::string> repartition_sink_topics;
        std::vector<TopicInfo> state_changelog_topics;
        std::vector<TopicInfo> repartition_source_topics;
        std::vector<UnknownTag> unknown_tags;
        static const TypeInfo kType;
        bool operator==(const Subtopology&) const = default;
      };
      std::int32_t epoch = 0;
      std::optional<std::vector<Subtopology>> subtopologies;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const Topology&) const = default;
    };
    struct Member {
      std::string member_id;
      std::int32_t member_epoch = 0;
      std::optional<std::string> instance_id;
      std::optional<std::string> rack_id;
      std::string client_id;
      std::string client_host;
      std::int32_t topology_epoch = 0;
      std::string process_id;
      std::optional<Endpoint> user_endpoint;
      std::vector<KeyValue> client_tags;
      std::vector<TaskOffset> task_offsets;
      std::vector<TaskOffset> task_end_offsets;
      Assignment assignment;
      Assignment target_assignment;
      bool is_classic = false;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const Member&) const = default;
    };
    struct TopologyDescription {
      struct DescribedSubtopology {
        std::string subtopology_id;
        std::vector<TopologyDescriptionNode> nodes;
        std::vector<UnknownTag> unknown_tags;
        static const TypeInfo kType;
        bool operator==(const DescribedSubtopology&) const = default;
      };
      struct GlobalStore {
        TopologyDescriptionNode source;
        TopologyDescriptionNode processor;
        std::vector<UnknownTag> unknown_tags;
        static const TypeInfo kType;
        bool operator==(const GlobalStore&) const = default;
      };
      std::vector<DescribedSubtopology> subtopologies;
      std::vector<GlobalStore> global_stores;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const TopologyDescription&) const = default;
    };
    std::int16_t error_code = 0;
    std::optional<std::string> error_message;
    std::string group_id;
    std::string group_state;
    std::int32_t group_epoch = 0;
    std::int32_t assignment_epoch = 0;
    std::optional<Topology> topology;
    std::vector<Member> members;
    std::int32_t authorized_operations = -2147483648;
    std::optional<TopologyDescription> topology_description;
    std::int8_t topology_description_status = 0;
    std::optional<std::string> assignor_name;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Group&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::vector<Group> groups;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"StreamsGroupDescribe response", 89, {0, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const StreamsGroupDescribeResponse&) const = default;
};

struct StreamsGroupTopologyDescriptionUpdateRequest {
  struct TopologyDescriptionNode {
    std::string name;
    std::int8_t node_type = 0;
    std::vector<std::string> source_topics;
    std::optional<std::string> sink_topic;
    std::vector<std::string> stores;
    std::vector<std::string> successors;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const TopologyDescriptionNode&) const = default;
  };
  struct TopologyDescription {
    struct DescribedSubtopology {
      std::string subtopology_id;
      std::vector<TopologyDescriptionNode> nodes;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const DescribedSubtopology&) const = default;
    };
    struct GlobalStore {
      TopologyDescriptionNode source;
      TopologyDescriptionNode processor;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const GlobalStore&) const = default;
    };
    std::vector<DescribedSubtopology> subtopologies;
    std::vector<GlobalStore> global_stores;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const TopologyDescription&) const = default;
  };
  std::string group_id;
  std::string member_id;
  std::int32_t topology_epoch = 0;
  TopologyDescription topology_description;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"StreamsGroupTopologyDescriptionUpdate request", 93, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const StreamsGroupTopologyDescriptionUpdateRequest&) const = default;
};

struct StreamsGroupTopologyDescriptionUpdateResponse {
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::optional<std::string> error_message;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"StreamsGroupTopologyDescriptionUpdate response", 93, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const StreamsGroupTopologyDescriptionUpdateResponse&) const = default;
};

}  // namespace hw::protocol
