// Made by core/protocol/schema/generate.py from groups.schema. Change that, not this.
// Classic consumer groups: joining, staying, leaving.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/protocol/schema_types.h"
#include "core/protocol/wire_types.h"

namespace hw::protocol {

struct FindCoordinatorRequest {
  std::string key;
  std::int8_t key_type = 0;
  std::vector<std::string> coordinator_keys;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"FindCoordinator request", 10, {0, 6}, 3};
  static const TypeInfo kType;
  bool operator==(const FindCoordinatorRequest&) const = default;
};

struct FindCoordinatorResponse {
  struct Coordinator {
    std::string key;
    std::int32_t node_id = 0;
    std::string host;
    std::int32_t port = 0;
    std::int16_t error_code = 0;
    std::optional<std::string> error_message{std::in_place};
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Coordinator&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::optional<std::string> error_message{std::in_place};
  std::int32_t node_id = 0;
  std::string host;
  std::int32_t port = 0;
  std::vector<Coordinator> coordinators;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"FindCoordinator response", 10, {0, 6}, 3};
  static const TypeInfo kType;
  bool operator==(const FindCoordinatorResponse&) const = default;
};

struct JoinGroupRequest {
  struct Protocol {
    std::string name;
    Bytes metadata;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Protocol&) const = default;
  };
  std::string group_id;
  std::int32_t session_timeout_ms = 0;
  std::int32_t rebalance_timeout_ms = -1;
  std::string member_id;
  std::optional<std::string> group_instance_id;
  std::string protocol_type;
  std::vector<Protocol> protocols;
  std::optional<std::string> reason;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"JoinGroup request", 11, {0, 9}, 6};
  static const TypeInfo kType;
  bool operator==(const JoinGroupRequest&) const = default;
};

struct JoinGroupResponse {
  struct Member {
    std::string member_id;
    std::optional<std::string> group_instance_id;
    Bytes metadata;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Member&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::int32_t generation_id = -1;
  std::optional<std::string> protocol_type;
  std::optional<std::string> protocol_name{std::in_place};
  std::string leader;
  bool skip_assignment = false;
  std::string member_id;
  std::vector<Member> members;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"JoinGroup response", 11, {0, 9}, 6};
  static const TypeInfo kType;
  bool operator==(const JoinGroupResponse&) const = default;
};

struct SyncGroupRequest {
  struct MemberAssignment {
    std::string member_id;
    Bytes assignment;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const MemberAssignment&) const = default;
  };
  std::string group_id;
  std::int32_t generation_id = 0;
  std::string member_id;
  std::optional<std::string> group_instance_id;
  std::optional<std::string> protocol_type;
  std::optional<std::string> protocol_name;
  std::vector<MemberAssignment> assignments;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"SyncGroup request", 14, {0, 5}, 4};
  static const TypeInfo kType;
  bool operator==(const SyncGroupRequest&) const = default;
};

struct SyncGroupResponse {
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::optional<std::string> protocol_type;
  std::optional<std::string> protocol_name;
  Bytes assignment;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"SyncGroup response", 14, {0, 5}, 4};
  static const TypeInfo kType;
  bool operator==(const SyncGroupResponse&) const = default;
};

struct HeartbeatRequest {
  std::string group_id;
  std::int32_t generation_id = 0;
  std::string member_id;
  std::optional<std::string> group_instance_id;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"Heartbeat request", 12, {0, 4}, 4};
  static const TypeInfo kType;
  bool operator==(const HeartbeatRequest&) const = default;
};

struct HeartbeatResponse {
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"Heartbeat response", 12, {0, 4}, 4};
  static const TypeInfo kType;
  bool operator==(const HeartbeatResponse&) const = default;
};

struct LeaveGroupRequest {
  struct Member {
    std::string member_id;
    std::optional<std::string> group_instance_id;
    std::optional<std::string> reason;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Member&) const = default;
  };
  std::string group_id;
  std::string member_id;
  std::vector<Member> members;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"LeaveGroup request", 13, {0, 5}, 4};
  static const TypeInfo kType;
  bool operator==(const LeaveGroupRequest&) const = default;
};

struct LeaveGroupResponse {
  struct Member {
    std::string member_id;
    std::optional<std::string> group_instance_id{std::in_place};
    std::int16_t error_code = 0;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Member&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::vector<Member> members;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"LeaveGroup response", 13, {0, 5}, 4};
  static const TypeInfo kType;
  bool operator==(const LeaveGroupResponse&) const = default;
};

struct ListGroupsRequest {
  std::vector<std::string> states_filter;
  std::vector<std::string> types_filter;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ListGroups request", 16, {0, 5}, 3};
  static const TypeInfo kType;
  bool operator==(const ListGroupsRequest&) const = default;
};

struct ListGroupsResponse {
  struct Group {
    std::string group_id;
    std::string protocol_type;
    std::string group_state;
    std::string group_type;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Group&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::vector<Group> groups;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ListGroups response", 16, {0, 5}, 3};
  static const TypeInfo kType;
  bool operator==(const ListGroupsResponse&) const = default;
};

struct DescribeGroupsRequest {
  std::vector<std::string> groups;
  bool include_authorized_operations = false;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DescribeGroups request", 15, {0, 6}, 5};
  static const TypeInfo kType;
  bool operator==(const DescribeGroupsRequest&) const = default;
};

struct DescribeGroupsResponse {
  struct Group {
    struct Member {
      std::string member_id;
      std::optional<std::string> group_instance_id;
      std::string client_id;
      std::string client_host;
      Bytes member_metadata;
      Bytes member_assignment;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const Member&) const = default;
    };
    std::int16_t error_code = 0;
    std::optional<std::string> error_message;
    std::string group_id;
    std::string group_state;
    std::string protocol_type;
    std::string protocol_data;
    std::vector<Member> members;
    std::int32_t authorized_operations = -2147483648;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Group&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::vector<Group> groups;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DescribeGroups response", 15, {0, 6}, 5};
  static const TypeInfo kType;
  bool operator==(const DescribeGroupsResponse&) const = default;
};

struct DeleteGroupsRequest {
  std::vector<std::string> groups_names;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DeleteGroups request", 42, {0, 3}, 2};
  static const TypeInfo kType;
  bool operator==(const DeleteGroupsRequest&) const = default;
};

struct DeleteGroupsResponse {
  struct Group {
    std::string group_id;
    std::int16_t error_code = 0;
    std::optional<std::string> error_message;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Group&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::vector<Group> results;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DeleteGroups response", 42, {0, 3}, 2};
  static const TypeInfo kType;
  bool operator==(const DeleteGroupsResponse&) const = default;
};

}  // namespace hw::protocol
