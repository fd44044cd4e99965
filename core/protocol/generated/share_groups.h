// Made by core/protocol/schema/generate.py from share_groups.schema. Change that, not this.
// Share groups (KIP-932): members, and what administrators ask.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/protocol/schema_types.h"
#include "core/protocol/wire_types.h"

namespace hw::protocol {

struct ShareGroupHeartbeatRequest {
  std::string group_id;
  std::string member_id;
  std::int32_t member_epoch = 0;
  std::optional<std::string> rack_id;
  std::optional<std::vector<std::string>> subscribed_topic_names;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ShareGroupHeartbeat request", 76, {1, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const ShareGroupHeartbeatRequest&) const = default;
};

struct ShareGroupHeartbeatResponse {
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
  static constexpr MessageInfo kMessage{"ShareGroupHeartbeat response", 76, {1, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const ShareGroupHeartbeatResponse&) const = default;
};

struct ShareGroupDescribeRequest {
  std::vector<std::string> group_ids;
  bool include_authorized_operations = false;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ShareGroupDescribe request", 77, {1, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const ShareGroupDescribeRequest&) const = default;
};

struct ShareGroupDescribeResponse {
  struct Group {
    struct Member {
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
      std::string member_id;
      std::optional<std::string> rack_id;
      std::int32_t member_epoch = 0;
      std::string client_id;
      std::string client_host;
      std::vector<std::string> subscribed_topic_names;
      MemberAssignment assignment;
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
  static constexpr MessageInfo kMessage{"ShareGroupDescribe response", 77, {1, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const ShareGroupDescribeResponse&) const = default;
};

struct DescribeShareGroupOffsetsRequest {
  struct Group {
    struct Topic {
      std::string topic_name;
      std::vector<std::int32_t> partitions;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const Topic&) const = default;
    };
    std::string group_id;
    std::optional<std::vector<Topic>> topics{std::in_place};
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Group&) const = default;
  };
  std::vector<Group> groups;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DescribeShareGroupOffsets request", 90, {0, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const DescribeShareGroupOffsetsRequest&) const = default;
};

struct DescribeShareGroupOffsetsResponse {
  struct Group {
    struct Topic {
      struct Partition {
        std::int32_t partition_index = 0;
        std::int64_t start_offset = 0;
        std::int32_t leader_epoch = 0;
        std::int64_t lag = -1;
        std::int16_t error_code = 0;
        std::optional<std::string> error_message;
        std::vector<UnknownTag> unknown_tags;
        static const TypeInfo kType;
        bool operator==(const Partition&) const = default;
      };
      std::string topic_name;
      Uuid topic_id;
      std::vector<Partition> partitions;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const Topic&) const = default;
    };
    std::string group_id;
    std::vector<Topic> topics;
    std::int16_t error_code = 0;
    std::optional<std::string> error_message;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Group&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::vector<Group> groups;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DescribeShareGroupOffsets response", 90, {0, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const DescribeShareGroupOffsetsResponse&) const = default;
};

struct AlterShareGroupOffsetsRequest {
  struct Topic {
    struct Partition {
      std::int32_t partition_index = 0;
      std::int64_t start_offset = 0;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const Partition&) const = default;
    };
    std::string topic_name;
    std::vector<Partition> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
  };
  std::string group_id;
  std::vector<Topic> topics;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"AlterShareGroupOffsets request", 91, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const AlterShareGroupOffsetsRequest&) const = default;
};

struct AlterShareGroupOffsetsResponse {
  struct Topic {
    struct Partition {
      std::int32_t partition_index = 0;
      std::int16_t error_code = 0;
      std::optional<std::string> error_message;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const Partition&) const = default;
    };
    std::string topic_name;
    Uuid topic_id;
    std::vector<Partition> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::optional<std::string> error_message;
  std::vector<Topic> responses;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"AlterShareGroupOffsets response", 91, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const AlterShareGroupOffsetsResponse&) const = default;
};

struct DeleteShareGroupOffsetsRequest {
  struct Topic {
    std::string topic_name;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
  };
  std::string group_id;
  std::vector<Topic> topics;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DeleteShareGroupOffsets request", 92, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const DeleteShareGroupOffsetsRequest&) const = default;
};

struct DeleteShareGroupOffsetsResponse {
  struct Topic {
    std::string topic_name;
    Uuid topic_id;
    std::int16_t error_code = 0;
    std::optional<std::string> error_message;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::optional<std::string> error_message;
  std::vector<Topic> responses;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DeleteShareGroupOffsets response", 92, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const DeleteShareGroupOffsetsResponse&) const = default;
};

}  // namespace hw::protocol
