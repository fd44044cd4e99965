// Made by core/protocol/schema/generate.py from headers.schema. Change that, not this.
// What stands before every body, and what is carried inside other messages' bytes.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/protocol/schema_types.h"
#include "core/protocol/wire_types.h"

namespace hw::protocol {

// The client id keeps its old length prefix in the flexible header too, so that any broker can read the start of any request.
struct RequestHeader {
  std::int16_t request_api_key = 0;
  std::int16_t request_api_version = 0;
  std::int32_t correlation_id = 0;
  std::optional<std::string> client_id{std::in_place};
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"RequestHeader", -1, {1, 2}, 2};
  static const TypeInfo kType;
  bool operator==(const RequestHeader&) const = default;
};

struct ResponseHeader {
  std::int32_t correlation_id = 0;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ResponseHeader", -1, {0, 1}, 1};
  static const TypeInfo kType;
  bool operator==(const ResponseHeader&) const = default;
};

// A consumer's metadata in JoinGroup (after an int16 with the version).
struct ConsumerProtocolSubscription {
  struct TopicPartitions {
    std::string topic;
    std::vector<std::int32_t> partitions;
    static const TypeInfo kType;
    bool operator==(const TopicPartitions&) const = default;
  };
  std::vector<std::string> topics;
  std::optional<Bytes> user_data;
  std::vector<TopicPartitions> owned_partitions;
  std::int32_t generation_id = -1;
  std::optional<std::string> rack_id;
  static constexpr MessageInfo kMessage{"ConsumerProtocolSubscription", -1, {0, 3}, kLastVersion};
  static const TypeInfo kType;
  bool operator==(const ConsumerProtocolSubscription&) const = default;
};

// A member's share in SyncGroup (after an int16 with the version).
struct ConsumerProtocolAssignment {
  struct TopicPartitions {
    std::string topic;
    std::vector<std::int32_t> partitions;
    static const TypeInfo kType;
    bool operator==(const TopicPartitions&) const = default;
  };
  std::vector<TopicPartitions> assigned_partitions;
  std::optional<Bytes> user_data;
  static constexpr MessageInfo kMessage{"ConsumerProtocolAssignment", -1, {0, 3}, kLastVersion};
  static const TypeInfo kType;
  bool operator==(const ConsumerProtocolAssignment&) const = default;
};

// The value of a commit or abort marker in the log (after an int16 with the version).
struct EndTxnMarker {
  std::int32_t coordinator_epoch = 0;
  static constexpr MessageInfo kMessage{"EndTxnMarker", -1, {0, 0}, kLastVersion};
  static const TypeInfo kType;
  bool operator==(const EndTxnMarker&) const = default;
};

}  // namespace hw::protocol
