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
        template <class S, class V> static void visit(S& s, V& v) {
          v.field({"FirstOffset", {0}}, s.first_offset);
          v.field({"LastOffset", {0}}, s.last_offset);
          v.field({"AcknowledgeTypes", {0}}, s.acknowledge_types);
        }
      };
      std::int32_t partition_index = 0;
      std::int32_t partition_max_bytes = 0;
      std::vector<AcknowledgementBatch> acknowledgement_batches;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const FetchPartition&) const = default;
      template <class S, class V> static void visit(S& s, V& v) {
        v.field({"PartitionIndex", {0}}, s.partition_index);
        v.field({"PartitionMaxBytes", {0, 0}}, s.partition_max_bytes);
        v.field({"AcknowledgementBatches", {0}}, s.acknowledgement_batches);
      }
    };
    Uuid topic_id;
    std::vector<FetchPartition> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const FetchTopic&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"TopicId", {0}}, s.topic_id);
      v.field({"Partitions", {0}}, s.partitions);
    }
  };
  struct ForgottenTopic {
    Uuid topic_id;
    std::vector<std::int32_t> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const ForgottenTopic&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"TopicId", {0}}, s.topic_id);
      v.field({"Partitions", {0}}, s.partitions);
    }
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
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"GroupId", {0}, {0}}, s.group_id);
    v.field({"MemberId", {0}, {0}}, s.member_id);
    v.field({"ShareSessionEpoch", {0}}, s.share_session_epoch);
    v.field({"MaxWaitMs", {0}}, s.max_wait_ms);
    v.field({"MinBytes", {0}}, s.min_bytes);
    v.field({"MaxBytes", {0}}, s.max_bytes);
    v.field({"MaxRecords", {1}}, s.max_records);
    v.field({"BatchSize", {1}}, s.batch_size);
    v.field({"ShareAcquireMode", {2}}, s.share_acquire_mode);
    v.field({"IsRenewAck", {2}}, s.is_renew_ack);
    v.field({"Topics", {0}}, s.topics);
    v.field({"ForgottenTopicsData", {0}}, s.forgotten_topics_data);
  }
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
        template <class S, class V> static void visit(S& s, V& v) {
          v.field({"LeaderId", {0}}, s.leader_id);
          v.field({"LeaderEpoch", {0}}, s.leader_epoch);
        }
      };
      struct Acquired {
        std::int64_t first_offset = 0;
        std::int64_t last_offset = 0;
        std::int16_t delivery_count = 0;
        std::vector<UnknownTag> unknown_tags;
        static const TypeInfo kType;
        bool operator==(const Acquired&) const = default;
        template <class S, class V> static void visit(S& s, V& v) {
          v.field({"FirstOffset", {0}}, s.first_offset);
          v.field({"LastOffset", {0}}, s.last_offset);
          v.field({"DeliveryCount", {0}}, s.delivery_count);
        }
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
      template <class S, class V> static void visit(S& s, V& v) {
        v.field({"PartitionIndex", {0}}, s.partition_index);
        v.field({"ErrorCode", {0}}, s.error_code);
        v.field({"ErrorMessage", {0}, {0}}, s.error_message);
        v.field({"AcknowledgeErrorCode", {0}}, s.acknowledge_error_code);
        v.field({"AcknowledgeErrorMessage", {0}, {0}}, s.acknowledge_error_message);
        v.field({"CurrentLeader", {0}}, s.current_leader);
        v.field({"Records", {0}, {0, 0}}, s.records);
        v.field({"AcquiredRecords", {0}}, s.acquired_records);
      }
    };
    Uuid topic_id;
    std::vector<PartitionData> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"TopicId", {0}}, s.topic_id);
      v.field({"Partitions", {0}}, s.partitions);
    }
  };
  struct Node {
    std::int32_t node_id = 0;
    std::string host;
    std::int32_t port = 0;
    std::optional<std::string> rack;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Node&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"NodeId", {0}}, s.node_id);
      v.field({"Host", {0}}, s.host);
      v.field({"Port", {0}}, s.port);
      v.field({"Rack", {0}, {0}}, s.rack);
    }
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
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"ThrottleTimeMs", {0}}, s.throttle_time_ms);
    v.field({"ErrorCode", {0}}, s.error_code);
    v.field({"ErrorMessage", {0}, {0}}, s.error_message);
    v.field({"AcquisitionLockTimeoutMs", {1}}, s.acquisition_lock_timeout_ms);
    v.field({"Responses", {0}}, s.responses);
    v.field({"NodeEndpoints", {0}}, s.node_endpoints);
  }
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
        template <class S, class V> static void visit(S& s, V& v) {
          v.field({"FirstOffset", {0}}, s.first_offset);
          v.field({"LastOffset", {0}}, s.last_offset);
          v.field({"AcknowledgeTypes", {0}}, s.acknowledge_types);
        }
      };
      std::int32_t partition_index = 0;
      std::vector<AcknowledgementBatch> acknowledgement_batches;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const AcknowledgePartition&) const = default;
      template <class S, class V> static void visit(S& s, V& v) {
        v.field({"PartitionIndex", {0}}, s.partition_index);
        v.field({"AcknowledgementBatches", {0}}, s.acknowledgement_batches);
      }
    };
    Uuid topic_id;
    std::vector<AcknowledgePartition> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const AcknowledgeTopic&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"TopicId", {0}}, s.topic_id);
      v.field({"Partitions", {0}}, s.partitions);
    }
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
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"GroupId", {0}, {0}}, s.group_id);
    v.field({"MemberId", {0}, {0}}, s.member_id);
    v.field({"ShareSessionEpoch", {0}}, s.share_session_epoch);
    v.field({"IsRenewAck", {2}}, s.is_renew_ack);
    v.field({"Topics", {0}}, s.topics);
  }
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
        template <class S, class V> static void visit(S& s, V& v) {
          v.field({"LeaderId", {0}}, s.leader_id);
          v.field({"LeaderEpoch", {0}}, s.leader_epoch);
        }
      };
      std::int32_t partition_index = 0;
      std::int16_t error_code = 0;
      std::optional<std::string> error_message;
      Leader current_leader;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const PartitionData&) const = default;
      template <class S, class V> static void visit(S& s, V& v) {
        v.field({"PartitionIndex", {0}}, s.partition_index);
        v.field({"ErrorCode", {0}}, s.error_code);
        v.field({"ErrorMessage", {0}, {0}}, s.error_message);
        v.field({"CurrentLeader", {0}}, s.current_leader);
      }
    };
    Uuid topic_id;
    std::vector<PartitionData> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"TopicId", {0}}, s.topic_id);
      v.field({"Partitions", {0}}, s.partitions);
    }
  };
  struct Node {
    std::int32_t node_id = 0;
    std::string host;
    std::int32_t port = 0;
    std::optional<std::string> rack;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Node&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"NodeId", {0}}, s.node_id);
      v.field({"Host", {0}}, s.host);
      v.field({"Port", {0}}, s.port);
      v.field({"Rack", {0}, {0}}, s.rack);
    }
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
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"ThrottleTimeMs", {0}}, s.throttle_time_ms);
    v.field({"ErrorCode", {0}}, s.error_code);
    v.field({"ErrorMessage", {0}, {0}}, s.error_message);
    v.field({"AcquisitionLockTimeoutMs", {2}}, s.acquisition_lock_timeout_ms);
    v.field({"Responses", {0}}, s.responses);
    v.field({"NodeEndpoints", {0}}, s.node_endpoints);
  }
};

}  // namespace hw::protocol
