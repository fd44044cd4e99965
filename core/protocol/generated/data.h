// Made by core/protocol/schema/generate.py from data.schema. Change that, not this.
// Records in, records out: what producers and consumers, and followers, send most.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/protocol/schema_types.h"
#include "core/protocol/wire_types.h"

namespace hw::protocol {

struct ProduceRequest {
  struct Topic {
    struct Partition {
      std::int32_t index = 0;
      std::optional<Records> records;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const Partition&) const = default;
    };
    std::string name;
    Uuid topic_id;
    std::vector<Partition> partition_data;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
  };
  std::optional<std::string> transactional_id;
  std::int16_t acks = 0;
  std::int32_t timeout_ms = 0;
  std::vector<Topic> topic_data;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"Produce request", 0, {3, 13}, 9};
  static const TypeInfo kType;
  bool operator==(const ProduceRequest&) const = default;
};

struct ProduceResponse {
  struct Topic {
    struct Partition {
      struct RecordError {
        std::int32_t batch_index = 0;
        std::optional<std::string> batch_index_error_message;
        std::vector<UnknownTag> unknown_tags;
        static const TypeInfo kType;
        bool operator==(const RecordError&) const = default;
      };
      struct Leader {
        std::int32_t leader_id = -1;
        std::int32_t leader_epoch = -1;
        std::vector<UnknownTag> unknown_tags;
        static const TypeInfo kType;
        bool operator==(const Leader&) const = default;
      };
      std::int32_t index = 0;
      std::int16_t error_code = 0;
      std::int64_t base_offset = 0;
      std::int64_t log_append_time_ms = -1;
      std::int64_t log_start_offset = -1;
      std::vector<RecordError> record_errors;
      std::optional<std::string> error_message;
      Leader current_leader;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const Partition&) const = default;
    };
    std::string name;
    Uuid topic_id;
    std::vector<Partition> partition_responses;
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
  std::vector<Topic> responses;
  std::int32_t throttle_time_ms = 0;
  std::vector<Node> node_endpoints;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"Produce response", 0, {3, 13}, 9};
  static const TypeInfo kType;
  bool operator==(const ProduceResponse&) const = default;
};

struct FetchRequest {
  struct Replica {
    std::int32_t replica_id = -1;
    std::int64_t replica_epoch = -1;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Replica&) const = default;
  };
  struct FetchTopic {
    struct FetchPartition {
      std::int32_t partition = 0;
      std::int32_t current_leader_epoch = -1;
      std::int64_t fetch_offset = 0;
      std::int32_t last_fetched_epoch = -1;
      std::int64_t log_start_offset = -1;
      std::int32_t partition_max_bytes = 0;
      Uuid replica_directory_id;
      std::int64_t high_watermark = 9223372036854775807;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const FetchPartition&) const = default;
    };
    std::string topic;
    Uuid topic_id;
    std::vector<FetchPartition> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const FetchTopic&) const = default;
  };
  struct ForgottenTopic {
    std::string topic;
    Uuid topic_id;
    std::vector<std::int32_t> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const ForgottenTopic&) const = default;
  };
  std::optional<std::string> cluster_id;
  std::int32_t replica_id = -1;
  Replica replica_state;
  std::int32_t max_wait_ms = 0;
  std::int32_t min_bytes = 0;
  std::int32_t max_bytes = 2147483647;
  std::int8_t isolation_level = 0;
  std::int32_t session_id = 0;
  std::int32_t session_epoch = -1;
  std::vector<FetchTopic> topics;
  std::vector<ForgottenTopic> forgotten_topics_data;
  std::string rack_id;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"Fetch request", 1, {4, 18}, 12};
  static const TypeInfo kType;
  bool operator==(const FetchRequest&) const = default;
};

struct FetchResponse {
  struct FetchableTopic {
    struct PartitionData {
      struct EpochEnd {
        std::int32_t epoch = -1;
        std::int64_t end_offset = -1;
        std::vector<UnknownTag> unknown_tags;
        static const TypeInfo kType;
        bool operator==(const EpochEnd&) const = default;
      };
      struct Leader {
        std::int32_t leader_id = -1;
        std::int32_t leader_epoch = -1;
        std::vector<UnknownTag> unknown_tags;
        static const TypeInfo kType;
        bool operator==(const Leader&) const = default;
      };
      struct Snapshot {
        std::int64_t end_offset = -1;
        std::int32_t epoch = -1;
        std::vector<UnknownTag> unknown_tags;
        static const TypeInfo kType;
        bool operator==(const Snapshot&) const = default;
      };
      struct AbortedTransaction {
        std::int64_t producer_id = 0;
        std::int64_t first_offset = 0;
        std::vector<UnknownTag> unknown_tags;
        static const TypeInfo kType;
        bool operator==(const AbortedTransaction&) const = default;
      };
      std::int32_t partition_index = 0;
      std::int16_t error_code = 0;
      std::int64_t high_watermark = 0;
      std::int64_t last_stable_offset = -1;
      std::int64_t log_start_offset = -1;
      EpochEnd diverging_epoch;
      Leader current_leader;
      Snapshot snapshot_id;
      std::optional<std::vector<AbortedTransaction>> aborted_transactions{std::in_place};
      std::int32_t preferred_read_replica = -1;
      std::optional<Records> records;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const PartitionData&) const = default;
    };
    std::string topic;
    Uuid topic_id;
    std::vector<PartitionData> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const FetchableTopic&) const = default;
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
  std::int32_t session_id = 0;
  std::vector<FetchableTopic> responses;
  std::vector<Node> node_endpoints;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"Fetch response", 1, {4, 18}, 12};
  static const TypeInfo kType;
  bool operator==(const FetchResponse&) const = default;
};

}  // namespace hw::protocol
