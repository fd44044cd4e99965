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
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"GroupIds", {0}}, s.group_ids);
    v.field({"IncludeAuthorizedOperations", {0}}, s.include_authorized_operations);
    v.field({"IncludeTopologyDescription", {1}}, s.include_topology_description);
  }
};

struct StreamsGroupDescribeResponse {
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
  struct Assignment {
    std::vector<TaskIds> active_tasks;
    std::vector<TaskIds> standby_tasks;
    std::vector<TaskIds> warmup_tasks;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Assignment&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"ActiveTasks", {0}}, s.active_tasks);
      v.field({"StandbyTasks", {0}}, s.standby_tasks);
      v.field({"WarmupTasks", {0}}, s.warmup_tasks);
    }
  };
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
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"Name", {1}}, s.name);
      v.field({"NodeType", {1}}, s.node_type);
      v.field({"SourceTopics", {1}}, s.source_topics);
      v.field({"SinkTopic", {1}, {1}}, s.sink_topic);
      v.field({"Stores", {1}}, s.stores);
      v.field({"Successors", {1}}, s.successors);
    }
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
        template <class S, class V> static void visit(S& s, V& v) {
          v.field({"SubtopologyId", {0}}, s.subtopology_id);
          v.field({"SourceTopics", {0}}, s.source_topics);
          v.field({"RepartitionSinkTopics", {0}}, s.repartition_sink_topics);
          v.field({"StateChangelogTopics", {0}}, s.state_changelog_topics);
          v.field({"RepartitionSourceTopics", {0}}, s.repartition_source_topics);
        }
      };
      std::int32_t epoch = 0;
      std::optional<std::vector<Subtopology>> subtopologies;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const Topology&) const = default;
      template <class S, class V> static void visit(S& s, V& v) {
        v.field({"Epoch", {0}}, s.epoch);
        v.field({"Subtopologies", {0}, {0}}, s.subtopologies);
      }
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
      template <class S, class V> static void visit(S& s, V& v) {
        v.field({"MemberId", {0}}, s.member_id);
        v.field({"MemberEpoch", {0}}, s.member_epoch);
        v.field({"InstanceId", {0}, {0}}, s.instance_id);
        v.field({"RackId", {0}, {0}}, s.rack_id);
        v.field({"ClientId", {0}}, s.client_id);
        v.field({"ClientHost", {0}}, s.client_host);
        v.field({"TopologyEpoch", {0}}, s.topology_epoch);
        v.field({"ProcessId", {0}}, s.process_id);
        v.field({"UserEndpoint", {0}, {0}}, s.user_endpoint);
        v.field({"ClientTags", {0}}, s.client_tags);
        v.field({"TaskOffsets", {0}}, s.task_offsets);
        v.field({"TaskEndOffsets", {0}}, s.task_end_offsets);
        v.field({"Assignment", {0}}, s.assignment);
        v.field({"TargetAssignment", {0}}, s.target_assignment);
        v.field({"IsClassic", {0}}, s.is_classic);
      }
    };
    struct TopologyDescription {
      struct DescribedSubtopology {
        std::string subtopology_id;
        std::vector<TopologyDescriptionNode> nodes;
        std::vector<UnknownTag> unknown_tags;
        static const TypeInfo kType;
        bool operator==(const DescribedSubtopology&) const = default;
        template <class S, class V> static void visit(S& s, V& v) {
          v.field({"SubtopologyId", {1}}, s.subtopology_id);
          v.field({"Nodes", {1}}, s.nodes);
        }
      };
      struct GlobalStore {
        TopologyDescriptionNode source;
        TopologyDescriptionNode processor;
        std::vector<UnknownTag> unknown_tags;
        static const TypeInfo kType;
        bool operator==(const GlobalStore&) const = default;
        template <class S, class V> static void visit(S& s, V& v) {
          v.field({"Source", {1}}, s.source);
          v.field({"Processor", {1}}, s.processor);
        }
      };
      std::vector<DescribedSubtopology> subtopologies;
      std::vector<GlobalStore> global_stores;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const TopologyDescription&) const = default;
      template <class S, class V> static void visit(S& s, V& v) {
        v.field({"Subtopologies", {1}}, s.subtopologies);
        v.field({"GlobalStores", {1}}, s.global_stores);
      }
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
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"ErrorCode", {0}}, s.error_code);
      v.field({"ErrorMessage", {0}, {0}}, s.error_message);
      v.field({"GroupId", {0}}, s.group_id);
      v.field({"GroupState", {0}}, s.group_state);
      v.field({"GroupEpoch", {0}}, s.group_epoch);
      v.field({"AssignmentEpoch", {0}}, s.assignment_epoch);
      v.field({"Topology", {0}, {0}}, s.topology);
      v.field({"Members", {0}}, s.members);
      v.field({"AuthorizedOperations", {0}}, s.authorized_operations);
      v.field({"TopologyDescription", {1}, {1}}, s.topology_description);
      v.field({"TopologyDescriptionStatus", {1}}, s.topology_description_status);
      v.field({"AssignorName", {1}, {1}}, s.assignor_name);
    }
  };
  std::int32_t throttle_time_ms = 0;
  std::vector<Group> groups;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"StreamsGroupDescribe response", 89, {0, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const StreamsGroupDescribeResponse&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"ThrottleTimeMs", {0}}, s.throttle_time_ms);
    v.field({"Groups", {0}}, s.groups);
  }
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
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"Name", {0}}, s.name);
      v.field({"NodeType", {0}}, s.node_type);
      v.field({"SourceTopics", {0}}, s.source_topics);
      v.field({"SinkTopic", {0}, {0}}, s.sink_topic);
      v.field({"Stores", {0}}, s.stores);
      v.field({"Successors", {0}}, s.successors);
    }
  };
  struct TopologyDescription {
    struct DescribedSubtopology {
      std::string subtopology_id;
      std::vector<TopologyDescriptionNode> nodes;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const DescribedSubtopology&) const = default;
      template <class S, class V> static void visit(S& s, V& v) {
        v.field({"SubtopologyId", {0}}, s.subtopology_id);
        v.field({"Nodes", {0}}, s.nodes);
      }
    };
    struct GlobalStore {
      TopologyDescriptionNode source;
      TopologyDescriptionNode processor;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const GlobalStore&) const = default;
      template <class S, class V> static void visit(S& s, V& v) {
        v.field({"Source", {0}}, s.source);
        v.field({"Processor", {0}}, s.processor);
      }
    };
    std::vector<DescribedSubtopology> subtopologies;
    std::vector<GlobalStore> global_stores;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const TopologyDescription&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"Subtopologies", {0}}, s.subtopologies);
      v.field({"GlobalStores", {0}}, s.global_stores);
    }
  };
  std::string group_id;
  std::string member_id;
  std::int32_t topology_epoch = 0;
  TopologyDescription topology_description;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"StreamsGroupTopologyDescriptionUpdate request", 93, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const StreamsGroupTopologyDescriptionUpdateRequest&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"GroupId", {0}}, s.group_id);
    v.field({"MemberId", {0}}, s.member_id);
    v.field({"TopologyEpoch", {0}}, s.topology_epoch);
    v.field({"TopologyDescription", {0}}, s.topology_description);
  }
};

struct StreamsGroupTopologyDescriptionUpdateResponse {
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::optional<std::string> error_message;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"StreamsGroupTopologyDescriptionUpdate response", 93, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const StreamsGroupTopologyDescriptionUpdateResponse&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"ThrottleTimeMs", {0}}, s.throttle_time_ms);
    v.field({"ErrorCode", {0}}, s.error_code);
    v.field({"ErrorMessage", {0}, {0}}, s.error_message);
  }
};

}  // namespace hw::protocol
