// Made by core/protocol/schema/generate.py from share_records.schema. Change that, not this.
// Records of share groups (KIP-932): given to members, and answered for.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/protocol/schema_types.h"
#include "core/protocol/wire_types.h"

namespace hw::protocol {

struct ShareFetchRequest {
  struct FetchTopic {
    struct FetchPartition {
      struct AcknowledgementBatch {
        std::int64_t first_offset = 0;
        std::int64_t last_offset = 0;
        std::vector<std::int8_t> acknowledge_types;
        std::vector<UnknownTag> unknown_tags;
        static const TypeInfo kType;
        bool operator==(const AcknowledgementBatch&) const = default;
      };
      std::int32_t partition_index = 0;
      std::int32_t partition_max_bytes = 0;
      std::vector<AcknowledgementBatch> acknowledgement_batches;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const FetchPartition&) const = default;
    };
    Uuid topic_id;
    std::vector<FetchPartition> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const FetchTopic&) const = default;
  };
  struct ForgottenTopic {
    Uuid topic_id;
    std::vector<std::int32_t> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const ForgottenTopic&) const = default;
  };
  std::optional<std::string> group_id;
  std::optional<std::string> member_id{std::in_place};
  std::int32_t share_session_epoch = 0;
  std::int32_t max_wait_ms = 0;
  std::int32_t min_bytes = 0;
  std::int32_t max_bytes = 2147483647;
  std::int32_t max_records = 0;
  std::int32_t batch_size = 0;
  std::int8_t share_acquire_mode = 0;
  bool is_renew_ack = false;
  std::vector<FetchTopic> topics;
  std::vector<ForgottenTopic> forgotten_topics_data;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ShareFetch request", 78, {1, 2}, 0};
  static const TypeInfo kType;
  bool operator==(const ShareFetchRequest&) const = default;
};

struct ShareFetchResponse {
  struct Topic {
    struct PartitionData {
      struct Leader {
        std::int32_t leader_id = 0;
        std::int32_t leader_epoch = 0;
        std::vector<UnknownTag> unknown_tags;
        static const TypeInfo kType;
        bool operator==(const Leader&) const = default;
      };
      struct Acquired {
        std::int64_t first_offset = 0;
        std::int64_t last_offset = 0;
        std::int16_t delivery_count = 0;
        std::vector<UnknownTag> unknown_tags;
        static const TypeInfo kType;
        bool operator==(const Acquired&) const = default;
      };
      std::int32_t partition_index = 0;
      std::int16_t error_code = 0;
      std::optional<std::string> error_message;
      std::int16_t acknowledge_error_code = 0;
      std::optional<std::string> acknowledge_error_message;
      Leader current_leader;
      std::optional<Records> records;
      std::vector<Acquired> acquired_records;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const PartitionData&) const = default;
    };
    Uuid topic_id;
    std::vector<PartitionData> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
  };
  struct Node {
    std::int32_t node_id = 0;
    std::string host;
    std::int32_t port = 0;
    std::optional<std::string> rack;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Node&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::optional<std::string> error_message;
  std::int32_t acquisition_lock_timeout_ms = 0;
  std::vector<Topic> responses;
  std::vector<Node> node_endpoints;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ShareFetch response", 78, {1, 2}, 0};
  static const TypeInfo kType;
  bool operator==(const ShareFetchResponse&) const = default;
};

struct ShareAcknowledgeRequest {
  struct AcknowledgeTopic {
    struct AcknowledgePartition {
      struct AcknowledgementBatch {
        std::int64_t first_offset = 0;
        std::int64_t last_offset = 0;
        std::vector<std::int8_t> acknowledge_types;
        std::vector<UnknownTag> unknown_tags;
        static const TypeInfo kType;
        bool operator==(const AcknowledgementBatch&) const = default;
      };
      std::int32_t partition_index = 0;
      std::vector<AcknowledgementBatch> acknowledgement_batches;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const AcknowledgePartition&) const = default;
    };
    Uuid topic_id;
    std::vector<AcknowledgePartition> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const AcknowledgeTopic&) const = default;
  };
  std::optional<std::string> group_id;
  std::optional<std::string> member_id{std::in_place};
  std::int32_t share_session_epoch = 0;
  bool is_renew_ack = false;
  std::vector<AcknowledgeTopic> topics;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ShareAcknowledge request", 79, {1, 2}, 0};
  static const TypeInfo kType;
  bool operator==(const ShareAcknowledgeRequest&) const = default;
};

struct ShareAcknowledgeResponse {
  struct Topic {
    struct PartitionData {
      struct Leader {
        std::int32_t leader_id = 0;
        std::int32_t leader_epoch = 0;
        std::vector<UnknownTag> unknown_tags;
        static const TypeInfo kType;
        bool operator==(const Leader&) const = default;
      };
      std::int32_t partition_index = 0;
      std::int16_t error_code = 0;
      std::optional<std::string> error_message;
      Leader current_leader;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const PartitionData&) const = default;
    };
    Uuid topic_id;
    std::vector<PartitionData> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
  };
  struct Node {
    std::int32_t node_id = 0;
    std::string host;
    std::int32_t port = 0;
    std::optional<std::string> rack;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Node&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::optional<std::string> error_message;
  std::int32_t acquisition_lock_timeout_ms = 0;
  std::vector<Topic> responses;
  std::vector<Node> node_endpoints;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ShareAcknowledge response", 79, {1, 2}, 0};
  static const TypeInfo kType;
  bool operator==(const ShareAcknowledgeResponse&) const = default;
};

}  // namespace hw::protocol
