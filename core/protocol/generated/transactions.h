// Made by core/protocol/schema/generate.py from transactions.schema. Change that, not this.
// Idempotent and transactional producers.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/protocol/schema_types.h"
#include "core/protocol/wire_types.h"

namespace hw::protocol {

struct InitProducerIdRequest {
  std::optional<std::string> transactional_id{std::in_place};
  std::int32_t transaction_timeout_ms = 0;
  std::int64_t producer_id = -1;
  std::int16_t producer_epoch = -1;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"InitProducerId request", 22, {0, 5}, 2};
  static const TypeInfo kType;
  bool operator==(const InitProducerIdRequest&) const = default;
};

struct InitProducerIdResponse {
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::int64_t producer_id = -1;
  std::int16_t producer_epoch = 0;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"InitProducerId response", 22, {0, 5}, 2};
  static const TypeInfo kType;
  bool operator==(const InitProducerIdResponse&) const = default;
};

// From version 4 on brokers send many transactions in one request; a client's request has one.
struct AddPartitionsToTxnRequest {
  struct Topic {
    std::string name;
    std::vector<std::int32_t> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
  };
  struct Transaction {
    std::string transactional_id;
    std::int64_t producer_id = 0;
    std::int16_t producer_epoch = 0;
    bool verify_only = false;
    std::vector<Topic> topics;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Transaction&) const = default;
  };
  std::vector<Transaction> transactions;
  std::string v3_and_below_transactional_id;
  std::int64_t v3_and_below_producer_id = 0;
  std::int16_t v3_and_below_producer_epoch = 0;
  std::vector<Topic> v3_and_below_topics;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"AddPartitionsToTxn request", 24, {0, 5}, 3};
  static const TypeInfo kType;
  bool operator==(const AddPartitionsToTxnRequest&) const = default;
};

struct AddPartitionsToTxnResponse {
  struct TopicResult {
    struct PartitionResult {
      std::int32_t partition_index = 0;
      std::int16_t partition_error_code = 0;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const PartitionResult&) const = default;
    };
    std::string name;
    std::vector<PartitionResult> results_by_partition;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const TopicResult&) const = default;
  };
  struct TransactionResult {
    std::string transactional_id;
    std::vector<TopicResult> topic_results;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const TransactionResult&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::vector<TransactionResult> results_by_transaction;
  std::vector<TopicResult> results_by_topic_v3_and_below;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"AddPartitionsToTxn response", 24, {0, 5}, 3};
  static const TypeInfo kType;
  bool operator==(const AddPartitionsToTxnResponse&) const = default;
};

struct AddOffsetsToTxnRequest {
  std::string transactional_id;
  std::int64_t producer_id = 0;
  std::int16_t producer_epoch = 0;
  std::string group_id;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"AddOffsetsToTxn request", 25, {0, 4}, 3};
  static const TypeInfo kType;
  bool operator==(const AddOffsetsToTxnRequest&) const = default;
};

struct AddOffsetsToTxnResponse {
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"AddOffsetsToTxn response", 25, {0, 4}, 3};
  static const TypeInfo kType;
  bool operator==(const AddOffsetsToTxnResponse&) const = default;
};

struct EndTxnRequest {
  std::string transactional_id;
  std::int64_t producer_id = 0;
  std::int16_t producer_epoch = 0;
  bool committed = false;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"EndTxn request", 26, {0, 5}, 3};
  static const TypeInfo kType;
  bool operator==(const EndTxnRequest&) const = default;
};

struct EndTxnResponse {
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::int64_t producer_id = -1;
  std::int16_t producer_epoch = -1;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"EndTxn response", 26, {0, 5}, 3};
  static const TypeInfo kType;
  bool operator==(const EndTxnResponse&) const = default;
};

struct TxnOffsetCommitRequest {
  struct Topic {
    struct Partition {
      std::int32_t partition_index = 0;
      std::int64_t committed_offset = 0;
      std::int32_t committed_leader_epoch = -1;
      std::optional<std::string> committed_metadata{std::in_place};
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const Partition&) const = default;
    };
    std::string name;
    Uuid topic_id;
    std::vector<Partition> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
  };
  std::string transactional_id;
  std::string group_id;
  std::int64_t producer_id = 0;
  std::int16_t producer_epoch = 0;
  std::int32_t generation_id = -1;
  std::string member_id;
  std::optional<std::string> group_instance_id;
  std::vector<Topic> topics;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"TxnOffsetCommit request", 28, {0, 6}, 3};
  static const TypeInfo kType;
  bool operator==(const TxnOffsetCommitRequest&) const = default;
};

struct TxnOffsetCommitResponse {
  struct Topic {
    struct Partition {
      std::int32_t partition_index = 0;
      std::int16_t error_code = 0;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const Partition&) const = default;
    };
    std::string name;
    Uuid topic_id;
    std::vector<Partition> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::vector<Topic> topics;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"TxnOffsetCommit response", 28, {0, 6}, 3};
  static const TypeInfo kType;
  bool operator==(const TxnOffsetCommitResponse&) const = default;
};

struct WriteTxnMarkersRequest {
  struct Marker {
    struct Topic {
      std::string name;
      std::vector<std::int32_t> partition_indexes;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const Topic&) const = default;
    };
    std::int64_t producer_id = 0;
    std::int16_t producer_epoch = 0;
    bool transaction_result = false;
    std::vector<Topic> topics;
    std::int32_t coordinator_epoch = 0;
    std::int8_t transaction_version = 0;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Marker&) const = default;
  };
  std::vector<Marker> markers;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"WriteTxnMarkers request", 27, {1, 2}, 1};
  static const TypeInfo kType;
  bool operator==(const WriteTxnMarkersRequest&) const = default;
};

struct WriteTxnMarkersResponse {
  struct Marker {
    struct Topic {
      struct Partition {
        std::int32_t partition_index = 0;
        std::int16_t error_code = 0;
        std::vector<UnknownTag> unknown_tags;
        static const TypeInfo kType;
        bool operator==(const Partition&) const = default;
      };
      std::string name;
      std::vector<Partition> partitions;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const Topic&) const = default;
    };
    std::int64_t producer_id = 0;
    std::vector<Topic> topics;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Marker&) const = default;
  };
  std::vector<Marker> markers;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"WriteTxnMarkers response", 27, {1, 2}, 1};
  static const TypeInfo kType;
  bool operator==(const WriteTxnMarkersResponse&) const = default;
};

struct ListTransactionsRequest {
  std::vector<std::string> state_filters;
  std::vector<std::int64_t> producer_id_filters;
  std::int64_t duration_filter = -1;
  std::optional<std::string> transactional_id_pattern;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ListTransactions request", 66, {0, 2}, 0};
  static const TypeInfo kType;
  bool operator==(const ListTransactionsRequest&) const = default;
};

struct ListTransactionsResponse {
  struct Transaction {
    std::string transactional_id;
    std::int64_t producer_id = 0;
    std::string transaction_state;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Transaction&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::vector<std::string> unknown_state_filters;
  std::vector<Transaction> transaction_states;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ListTransactions response", 66, {0, 2}, 0};
  static const TypeInfo kType;
  bool operator==(const ListTransactionsResponse&) const = default;
};

struct DescribeTransactionsRequest {
  std::vector<std::string> transactional_ids;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DescribeTransactions request", 65, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const DescribeTransactionsRequest&) const = default;
};

struct DescribeTransactionsResponse {
  struct Transaction {
    struct TopicPartitions {
      std::string topic;
      std::vector<std::int32_t> partitions;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const TopicPartitions&) const = default;
    };
    std::int16_t error_code = 0;
    std::string transactional_id;
    std::string transaction_state;
    std::int32_t transaction_timeout_ms = 0;
    std::int64_t transaction_start_time_ms = 0;
    std::int64_t producer_id = 0;
    std::int16_t producer_epoch = 0;
    std::vector<TopicPartitions> topics;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Transaction&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::vector<Transaction> transaction_states;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DescribeTransactions response", 65, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const DescribeTransactionsResponse&) const = default;
};

}  // namespace hw::protocol
