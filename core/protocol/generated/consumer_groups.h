// Made by core/protocol/schema/generate.py from consumer_groups.schema. Change that, not this.
// Consumer groups whose assignment the coordinator makes (KIP-848).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/protocol/schema_types.h"
#include "core/protocol/wire_types.h"

namespace hw::protocol {

struct ConsumerGroupHeartbeatRequest {
  struct OwnedTopic {
    Uuid topic_id;
    std::vector<std::int32_t> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const OwnedTopic&) const = default;
  };
  std::string group_id;
  std::string member_id;
  std::int32_t member_epoch = 0;
  std::optional<std::string> instance_id;
  std::optional<std::string> rack_id;
  std::int32_t rebalance_timeout_ms = -1;
  std::optional<std::vector<std::string>> subscribed_topic_names;
  std::optional<std::string> subscribed_topic_regex;
  std::optional<std::string> server_assignor;
  std::optional<std::vector<OwnedTopic>> topic_partitions;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ConsumerGroupHeartbeat request", 68, {0, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const ConsumerGroupHeartbeatRequest&) const = default;
};

struct ConsumerGroupHeartbeatResponse {
  struct MemberAssignment {
    struct AssignedTopic {
      Uuid topic_id;
      std::vector<std::int32_t> partitions;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const AssignedTopic&) const = default;
    };
    std::vector<AssignedTopic> topic_partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const MemberAssignment&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::optional<std::string> error_message;
  std::optional<std::string> member_id;
  std::int32_t member_epoch = 0;
  std::int32_t heartbeat_interval_ms = 0;
  std::optional<MemberAssignment> assignment;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ConsumerGroupHeartbeat response", 68, {0, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const ConsumerGroupHeartbeatResponse&) const = default;
};

struct ConsumerGroupDescribeRequest {
  std::vector<std::string> group_ids;
  bool include_authorized_operations = false;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ConsumerGroupDescribe request", 69, {0, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const ConsumerGroupDescribeRequest&) const = default;
};

struct ConsumerGroupDescribeResponse {
  struct MemberAssignment {
    struct AssignedTopic {
      Uuid topic_id;
      std::string topic_name;
      std::vector<std::int32_t> partitions;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const AssignedTopic&) const = default;
    };
    std::vector<AssignedTopic> topic_partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const MemberAssignment&) const = default;
  };
  struct Group {
    struct Member {
      std::string member_id;
      std::optional<std::string> instance_id;
      std::optional<std::string> rack_id;
      std::int32_t member_epoch = 0;
      std::string client_id;
      std::string client_host;
      std::vector<std::string> subscribed_topic_names;
      std::optional<std::string> subscribed_topic_regex;
      MemberAssignment assignment;
      MemberAssignment target_assignment;
      std::int8_t member_type = -1;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const Member&) const = default;
    };
    std::int16_t error_code = 0;
    std::optional<std::string> error_message;
    std::string group_id;
    std::string group_state;
    std::int32_t group_epoch = 0;
    std::int32_t assignment_epoch = 0;
    std::string assignor_name;
    std::vector<Member> members;
    std::int32_t authorized_operations = -2147483648;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Group&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::vector<Group> groups;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ConsumerGroupDescribe response", 69, {0, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const ConsumerGroupDescribeResponse&) const = default;
};

}  // namespace hw::protocol
