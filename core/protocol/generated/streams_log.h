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
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"Key", {0, 0}}, s.key);
      v.field({"Value", {0, 0}}, s.value);
    }
  };
  std::int32_t epoch = 0;
  std::int64_t metadata_hash = 0;
  std::int32_t validated_topology_epoch = -1;
  std::vector<LastAssignmentConfig> last_assignment_configs;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"StreamsGroupMetadataValue", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const StreamsGroupMetadataValue&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"Epoch", {0, 0}}, s.epoch);
    v.field({"MetadataHash", {0, 0}}, s.metadata_hash);
    v.tagged({"ValidatedTopologyEpoch", {0, 0}, kNeverNull, 0}, s.validated_topology_epoch, std::int32_t{-1});
    v.tagged({"LastAssignmentConfigs", {0, 0}, kNeverNull, 1}, s.last_assignment_configs, std::vector<LastAssignmentConfig>{});
  }
};

struct StreamsGroupMemberMetadataValue {
  struct Endpoint {
    std::string host;
    std::uint16_t port = 0;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Endpoint&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"Host", {0, 0}}, s.host);
      v.field({"Port", {0, 0}}, s.port);
    }
  };
  struct KeyValue {
    std::string key;
    std::string value;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const KeyValue&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"Key", {0, 0}}, s.key);
      v.field({"Value", {0, 0}}, s.value);
    }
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
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"InstanceId", {0, 0}, {0, 0}}, s.instance_id);
    v.field({"RackId", {0, 0}, {0, 0}}, s.rack_id);
    v.field({"ClientId", {0, 0}}, s.client_id);
    v.field({"ClientHost", {0, 0}}, s.client_host);
    v.field({"RebalanceTimeoutMs", {0, 0}}, s.rebalance_timeout_ms);
    v.field({"TopologyEpoch", {0, 0}}, s.topology_epoch);
    v.field({"ProcessId", {0, 0}}, s.process_id);
    v.field({"UserEndpoint", {0, 0}, {0, 0}}, s.user_endpoint);
    v.field({"ClientTags", {0, 0}}, s.client_tags);
  }
};

struct StreamsGroupTargetAssignmentMetadataValue {
  std::int32_t assignment_epoch = 0;
  std::int64_t assignment_timestamp = 0;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"StreamsGroupTargetAssignmentMetadataValue", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const StreamsGroupTargetAssignmentMetadataValue&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"AssignmentEpoch", {0, 0}}, s.assignment_epoch);
    v.tagged({"AssignmentTimestamp", {0, 0}, kNeverNull, 0}, s.assignment_timestamp, std::int64_t{0});
  }
};

struct StreamsGroupTargetAssignmentMemberValue {
  struct TaskIds {
    std::string subtopology_id;
    std::vector<std::int32_t> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const TaskIds&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"SubtopologyId", {0, 0}}, s.subtopology_id);
      v.field({"Partitions", {0, 0}}, s.partitions);
    }
  };
  std::vector<TaskIds> active_tasks;
  std::vector<TaskIds> standby_tasks;
  std::vector<TaskIds> warmup_tasks;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"StreamsGroupTargetAssignmentMemberValue", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const StreamsGroupTargetAssignmentMemberValue&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"ActiveTasks", {0, 0}}, s.active_tasks);
    v.field({"StandbyTasks", {0, 0}}, s.standby_tasks);
    v.field({"WarmupTasks", {0, 0}}, s.warmup_tasks);
  }
};

struct StreamsGroupCurrentMemberAssignmentValue {
  struct TaskIds {
    std::string subtopology_id;
    std::vector<std::int32_t> partitions;
    std::vector<std::int32_t> assignment_epochs;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const TaskIds&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"SubtopologyId", {0, 0}}, s.subtopology_id);
      v.field({"Partitions", {0, 0}}, s.partitions);
      v.tagged({"AssignmentEpochs", {0, 0}, kNeverNull, 0}, s.assignment_epochs, std::vector<std::int32_t>{});
    }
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
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"MemberEpoch", {0, 0}}, s.member_epoch);
    v.field({"PreviousMemberEpoch", {0, 0}}, s.previous_member_epoch);
    v.field({"State", {0, 0}}, s.state);
    v.field({"ActiveTasks", {0, 0}}, s.active_tasks);
    v.field({"StandbyTasks", {0, 0}}, s.standby_tasks);
    v.field({"WarmupTasks", {0, 0}}, s.warmup_tasks);
    v.field({"ActiveTasksPendingRevocation", {0, 0}}, s.active_tasks_pending_revocation);
    v.field({"StandbyTasksPendingRevocation", {0, 0}}, s.standby_tasks_pending_revocation);
    v.field({"WarmupTasksPendingRevocation", {0, 0}}, s.warmup_tasks_pending_revocation);
  }
};

struct StreamsGroupTopologyValue {
  struct TopicInfo {
    struct TopicConfig {
      std::string key;
      std::string value;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const TopicConfig&) const = default;
      template <class S, class V> static void visit(S& s, V& v) {
        v.field({"Key", {0, 0}}, s.key);
        v.field({"Value", {0, 0}}, s.value);
      }
    };
    std::string name;
    std::int32_t partitions = 0;
    std::int16_t replication_factor = 0;
    std::vector<TopicConfig> topic_configs;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const TopicInfo&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"Name", {0, 0}}, s.name);
      v.field({"Partitions", {0, 0}}, s.partitions);
      v.field({"ReplicationFactor", {0, 0}}, s.replication_factor);
      v.field({"TopicConfigs", {0, 0}}, s.topic_configs);
    }
  };
  struct Subtopology {
    struct CopartitionGroup {
      std::vector<std::int16_t> source_topics;
      std::vector<std::int16_t> source_topic_regex;
      std::vector<std::int16_t> repartition_source_topics;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const CopartitionGroup&) const = default;
      template <class S, class V> static void visit(S& s, V& v) {
        v.field({"SourceTopics", {0, 0}}, s.source_topics);
        v.field({"SourceTopicRegex", {0, 0}}, s.source_topic_regex);
        v.field({"RepartitionSourceTopics", {0, 0}}, s.repartition_source_topics);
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
      v.field({"SubtopologyId", {0, 0}}, s.subtopology_id);
      v.field({"SourceTopics", {0, 0}}, s.source_topics);
      v.field({"SourceTopicRegex", {0, 0}}, s.source_topic_regex);
      v.field({"StateChangelogTopics", {0, 0}}, s.state_changelog_topics);
      v.field({"RepartitionSinkTopics", {0, 0}}, s.repartition_sink_topics);
      v.field({"RepartitionSourceTopics", {0, 0}}, s.repartition_source_topics);
      v.field({"CopartitionGroups", {0, 0}}, s.copartition_groups);
    }
  };
  std::int32_t epoch = 0;
  std::vector<Subtopology> subtopologies;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"StreamsGroupTopologyValue", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const StreamsGroupTopologyValue&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"Epoch", {0, 0}}, s.epoch);
    v.field({"Subtopologies", {0, 0}}, s.subtopologies);
  }
};

}  // namespace hw::protocol
