// Made by core/protocol/schema/generate.py from metadata_log.schema. Change that, not this.
// The records of KRaft's metadata log that concern brokers, topics and partitions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/protocol/schema_types.h"
#include "core/protocol/wire_types.h"

namespace hw::protocol {

// Each value in __cluster_metadata is three unsigned varints (frame version, record type, record version) and then one of these.
struct RegisterBrokerRecord {
  struct BrokerEndpoint {
    std::string name;
    std::string host;
    std::uint16_t port = 0;
    std::int16_t security_protocol = 0;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const BrokerEndpoint&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"Name", {0}}, s.name);
      v.field({"Host", {0}}, s.host);
      v.field({"Port", {0}}, s.port);
      v.field({"SecurityProtocol", {0}}, s.security_protocol);
    }
  };
  struct BrokerFeature {
    std::string name;
    std::int16_t min_supported_version = 0;
    std::int16_t max_supported_version = 0;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const BrokerFeature&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"Name", {0}}, s.name);
      v.field({"MinSupportedVersion", {0}}, s.min_supported_version);
      v.field({"MaxSupportedVersion", {0}}, s.max_supported_version);
    }
  };
  std::int32_t broker_id = 0;
  bool is_migrating_zk_broker = false;
  Uuid incarnation_id;
  std::int64_t broker_epoch = 0;
  std::vector<BrokerEndpoint> end_points;
  std::vector<BrokerFeature> features;
  std::optional<std::string> rack{std::in_place};
  bool fenced = true;
  bool in_controlled_shutdown = false;
  std::vector<Uuid> log_dirs;
  std::optional<std::vector<Uuid>> cordoned_log_dirs;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"RegisterBrokerRecord", -1, {0, 4}, 0};
  static const TypeInfo kType;
  bool operator==(const RegisterBrokerRecord&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"BrokerId", {0}}, s.broker_id);
    v.field({"IsMigratingZkBroker", {2}}, s.is_migrating_zk_broker);
    v.field({"IncarnationId", {0}}, s.incarnation_id);
    v.field({"BrokerEpoch", {0}}, s.broker_epoch);
    v.field({"EndPoints", {0}}, s.end_points);
    v.field({"Features", {0}}, s.features);
    v.field({"Rack", {0}, {0}}, s.rack);
    v.field({"Fenced", {0}}, s.fenced);
    v.field({"InControlledShutdown", {1}}, s.in_controlled_shutdown);
    v.tagged({"LogDirs", {3}, kNeverNull, 0}, s.log_dirs, std::vector<Uuid>{});
    v.tagged({"CordonedLogDirs", {4}, {4}, 1}, s.cordoned_log_dirs, std::nullopt);
  }
};

struct UnregisterBrokerRecord {
  std::int32_t broker_id = 0;
  std::int64_t broker_epoch = 0;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"UnregisterBrokerRecord", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const UnregisterBrokerRecord&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"BrokerId", {0}}, s.broker_id);
    v.field({"BrokerEpoch", {0}}, s.broker_epoch);
  }
};

struct TopicRecord {
  std::string name;
  Uuid topic_id;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"TopicRecord", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const TopicRecord&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"Name", {0}}, s.name);
    v.field({"TopicId", {0}}, s.topic_id);
  }
};

struct PartitionRecord {
  std::int32_t partition_id = -1;
  Uuid topic_id;
  std::vector<std::int32_t> replicas;
  std::vector<std::int32_t> isr;
  std::vector<std::int32_t> removing_replicas;
  std::vector<std::int32_t> adding_replicas;
  std::int32_t leader = -1;
  std::int8_t leader_recovery_state = 0;
  std::int32_t leader_epoch = -1;
  std::int32_t partition_epoch = -1;
  std::vector<Uuid> directories;
  std::optional<std::vector<std::int32_t>> eligible_leader_replicas;
  std::optional<std::vector<std::int32_t>> last_known_elr;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"PartitionRecord", -1, {0, 2}, 0};
  static const TypeInfo kType;
  bool operator==(const PartitionRecord&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"PartitionId", {0}}, s.partition_id);
    v.field({"TopicId", {0}}, s.topic_id);
    v.field({"Replicas", {0}}, s.replicas);
    v.field({"Isr", {0}}, s.isr);
    v.field({"RemovingReplicas", {0}}, s.removing_replicas);
    v.field({"AddingReplicas", {0}}, s.adding_replicas);
    v.field({"Leader", {0}}, s.leader);
    v.tagged({"LeaderRecoveryState", {0}, kNeverNull, 0}, s.leader_recovery_state, std::int8_t{0});
    v.field({"LeaderEpoch", {0}}, s.leader_epoch);
    v.field({"PartitionEpoch", {0}}, s.partition_epoch);
    v.field({"Directories", {1}}, s.directories);
    v.tagged({"EligibleLeaderReplicas", {2}, {2}, 1}, s.eligible_leader_replicas, std::nullopt);
    v.tagged({"LastKnownElr", {2}, {2}, 2}, s.last_known_elr, std::nullopt);
  }
};

struct ConfigRecord {
  std::int8_t resource_type = 0;
  std::string resource_name;
  std::string name;
  std::optional<std::string> value{std::in_place};
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ConfigRecord", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const ConfigRecord&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"ResourceType", {0}}, s.resource_type);
    v.field({"ResourceName", {0}}, s.resource_name);
    v.field({"Name", {0}}, s.name);
    v.field({"Value", {0}, {0}}, s.value);
  }
};

struct PartitionChangeRecord {
  std::int32_t partition_id = -1;
  Uuid topic_id;
  std::optional<std::vector<std::int32_t>> isr;
  std::int32_t leader = -2;
  std::optional<std::vector<std::int32_t>> replicas;
  std::optional<std::vector<std::int32_t>> removing_replicas;
  std::optional<std::vector<std::int32_t>> adding_replicas;
  std::int8_t leader_recovery_state = -1;
  std::optional<std::vector<Uuid>> directories;
  std::optional<std::vector<std::int32_t>> eligible_leader_replicas;
  std::optional<std::vector<std::int32_t>> last_known_elr;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"PartitionChangeRecord", -1, {0, 2}, 0};
  static const TypeInfo kType;
  bool operator==(const PartitionChangeRecord&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"PartitionId", {0}}, s.partition_id);
    v.field({"TopicId", {0}}, s.topic_id);
    v.tagged({"Isr", {0}, {0}, 0}, s.isr, std::nullopt);
    v.tagged({"Leader", {0}, kNeverNull, 1}, s.leader, std::int32_t{-2});
    v.tagged({"Replicas", {0}, {0}, 2}, s.replicas, std::nullopt);
    v.tagged({"RemovingReplicas", {0}, {0}, 3}, s.removing_replicas, std::nullopt);
    v.tagged({"AddingReplicas", {0}, {0}, 4}, s.adding_replicas, std::nullopt);
    v.tagged({"LeaderRecoveryState", {0}, kNeverNull, 5}, s.leader_recovery_state, std::int8_t{-1});
    v.tagged({"Directories", {1}, {1}, 8}, s.directories, std::nullopt);
    v.tagged({"EligibleLeaderReplicas", {2}, {2}, 6}, s.eligible_leader_replicas, std::nullopt);
    v.tagged({"LastKnownElr", {2}, {2}, 7}, s.last_known_elr, std::nullopt);
  }
};

struct FenceBrokerRecord {
  std::int32_t id = 0;
  std::int64_t epoch = 0;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"FenceBrokerRecord", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const FenceBrokerRecord&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"Id", {0}}, s.id);
    v.field({"Epoch", {0}}, s.epoch);
  }
};

struct UnfenceBrokerRecord {
  std::int32_t id = 0;
  std::int64_t epoch = 0;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"UnfenceBrokerRecord", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const UnfenceBrokerRecord&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"Id", {0}}, s.id);
    v.field({"Epoch", {0}}, s.epoch);
  }
};

struct RemoveTopicRecord {
  Uuid topic_id;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"RemoveTopicRecord", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const RemoveTopicRecord&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"TopicId", {0}}, s.topic_id);
  }
};

struct FeatureLevelRecord {
  std::string name;
  std::int16_t feature_level = 0;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"FeatureLevelRecord", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const FeatureLevelRecord&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"Name", {0}}, s.name);
    v.field({"FeatureLevel", {0}}, s.feature_level);
  }
};

struct BrokerRegistrationChangeRecord {
  std::int32_t broker_id = 0;
  std::int64_t broker_epoch = 0;
  std::int8_t fenced = 0;
  std::int8_t in_controlled_shutdown = 0;
  std::vector<Uuid> log_dirs;
  std::optional<std::vector<Uuid>> cordoned_log_dirs;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"BrokerRegistrationChangeRecord", -1, {0, 3}, 0};
  static const TypeInfo kType;
  bool operator==(const BrokerRegistrationChangeRecord&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"BrokerId", {0}}, s.broker_id);
    v.field({"BrokerEpoch", {0}}, s.broker_epoch);
    v.tagged({"Fenced", {0}, kNeverNull, 0}, s.fenced, std::int8_t{0});
    v.tagged({"InControlledShutdown", {1}, kNeverNull, 1}, s.in_controlled_shutdown, std::int8_t{0});
    v.tagged({"LogDirs", {2}, kNeverNull, 2}, s.log_dirs, std::vector<Uuid>{});
    v.tagged({"CordonedLogDirs", {3}, {3}, 3}, s.cordoned_log_dirs, std::nullopt);
  }
};

struct ClearElrRecord {
  std::string topic_name;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ClearElrRecord", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const ClearElrRecord&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"TopicName", {0}}, s.topic_name);
  }
};

}  // namespace hw::protocol
