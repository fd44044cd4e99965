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
  };
  struct BrokerFeature {
    std::string name;
    std::int16_t min_supported_version = 0;
    std::int16_t max_supported_version = 0;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const BrokerFeature&) const = default;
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
};

struct UnregisterBrokerRecord {
  std::int32_t broker_id = 0;
  std::int64_t broker_epoch = 0;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"UnregisterBrokerRecord", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const UnregisterBrokerRecord&) const = default;
};

struct TopicRecord {
  std::string name;
  Uuid topic_id;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"TopicRecord", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const TopicRecord&) const = default;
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
};

struct FenceBrokerRecord {
  std::int32_t id = 0;
  std::int64_t epoch = 0;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"FenceBrokerRecord", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const FenceBrokerRecord&) const = default;
};

struct UnfenceBrokerRecord {
  std::int32_t id = 0;
  std::int64_t epoch = 0;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"UnfenceBrokerRecord", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const UnfenceBrokerRecord&) const = default;
};

struct RemoveTopicRecord {
  Uuid topic_id;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"RemoveTopicRecord", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const RemoveTopicRecord&) const = default;
};

struct FeatureLevelRecord {
  std::string name;
  std::int16_t feature_level = 0;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"FeatureLevelRecord", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const FeatureLevelRecord&) const = default;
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
};

struct ClearElrRecord {
  std::string topic_name;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ClearElrRecord", -1, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const ClearElrRecord&) const = default;
};

}  // namespace hw::protocol
