// Made by core/protocol/schema/generate.py from inspect.schema. Change that, not this.
// What tools ask to look inside: quorum, disks, producers.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/protocol/schema_types.h"
#include "core/protocol/wire_types.h"

namespace hw::protocol {

struct DescribeTopicPartitionsRequest {
  struct Topic {
    std::string name;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
  };
  struct PageCursor {
    std::string topic_name;
    std::int32_t partition_index = 0;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const PageCursor&) const = default;
  };
  std::vector<Topic> topics;
  std::int32_t response_partition_limit = 2000;
  std::optional<PageCursor> cursor;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DescribeTopicPartitions request", 75, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const DescribeTopicPartitionsRequest&) const = default;
};

struct DescribeTopicPartitionsResponse {
  struct Topic {
    struct Partition {
      std::int16_t error_code = 0;
      std::int32_t partition_index = 0;
      std::int32_t leader_id = 0;
      std::int32_t leader_epoch = -1;
      std::vector<std::int32_t> replica_nodes;
      std::vector<std::int32_t> isr_nodes;
      std::optional<std::vector<std::int32_t>> eligible_leader_replicas;
      std::optional<std::vector<std::int32_t>> last_known_elr;
      std::vector<std::int32_t> offline_replicas;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const Partition&) const = default;
    };
    std::int16_t error_code = 0;
    std::optional<std::string> name{std::in_place};
    Uuid topic_id;
    bool is_internal = false;
    std::vector<Partition> partitions;
    std::int32_t topic_authorized_operations = -2147483648;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
  };
  struct PageCursor {
    std::string topic_name;
    std::int32_t partition_index = 0;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const PageCursor&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::vector<Topic> topics;
  std::optional<PageCursor> next_cursor;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DescribeTopicPartitions response", 75, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const DescribeTopicPartitionsResponse&) const = default;
};

struct DescribeQuorumRequest {
  struct Topic {
    struct Partition {
      std::int32_t partition_index = 0;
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
  std::vector<Topic> topics;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DescribeQuorum request", 55, {0, 2}, 0};
  static const TypeInfo kType;
  bool operator==(const DescribeQuorumRequest&) const = default;
};

struct DescribeQuorumResponse {
  struct ReplicaState {
    std::int32_t replica_id = 0;
    Uuid replica_directory_id;
    std::int64_t log_end_offset = 0;
    std::int64_t last_fetch_timestamp = -1;
    std::int64_t last_caught_up_timestamp = -1;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const ReplicaState&) const = default;
  };
  struct Topic {
    struct Partition {
      std::int32_t partition_index = 0;
      std::int16_t error_code = 0;
      std::optional<std::string> error_message{std::in_place};
      std::int32_t leader_id = 0;
      std::int32_t leader_epoch = 0;
      std::int64_t high_watermark = 0;
      std::vector<ReplicaState> current_voters;
      std::vector<ReplicaState> observers;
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
  struct Node {
    struct Listener {
      std::string name;
      std::string host;
      std::uint16_t port = 0;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const Listener&) const = default;
    };
    std::int32_t node_id = 0;
    std::vector<Listener> listeners;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Node&) const = default;
  };
  std::int16_t error_code = 0;
  std::optional<std::string> error_message{std::in_place};
  std::vector<Topic> topics;
  std::vector<Node> nodes;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DescribeQuorum response", 55, {0, 2}, 0};
  static const TypeInfo kType;
  bool operator==(const DescribeQuorumResponse&) const = default;
};

struct AlterReplicaLogDirsRequest {
  struct Dir {
    struct Topic {
      std::string name;
      std::vector<std::int32_t> partitions;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const Topic&) const = default;
    };
    std::string path;
    std::vector<Topic> topics;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Dir&) const = default;
  };
  std::vector<Dir> dirs;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"AlterReplicaLogDirs request", 34, {1, 2}, 2};
  static const TypeInfo kType;
  bool operator==(const AlterReplicaLogDirsRequest&) const = default;
};

struct AlterReplicaLogDirsResponse {
  struct Topic {
    struct Partition {
      std::int32_t partition_index = 0;
      std::int16_t error_code = 0;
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
  std::int32_t throttle_time_ms = 0;
  std::vector<Topic> results;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"AlterReplicaLogDirs response", 34, {1, 2}, 2};
  static const TypeInfo kType;
  bool operator==(const AlterReplicaLogDirsResponse&) const = default;
};

struct DescribeLogDirsRequest {
  struct LogDirTopic {
    std::string topic;
    std::vector<std::int32_t> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const LogDirTopic&) const = default;
  };
  std::optional<std::vector<LogDirTopic>> topics{std::in_place};
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DescribeLogDirs request", 35, {1, 5}, 2};
  static const TypeInfo kType;
  bool operator==(const DescribeLogDirsRequest&) const = default;
};

struct DescribeLogDirsResponse {
  struct Result {
    struct Topic {
      struct Partition {
        std::int32_t partition_index = 0;
        std::int64_t partition_size = 0;
        std::int64_t offset_lag = 0;
        bool is_future_key = false;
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
    std::int16_t error_code = 0;
    std::string log_dir;
    std::vector<Topic> topics;
    std::int64_t total_bytes = -1;
    std::int64_t usable_bytes = -1;
    bool is_cordoned = false;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Result&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::vector<Result> results;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DescribeLogDirs response", 35, {1, 5}, 2};
  static const TypeInfo kType;
  bool operator==(const DescribeLogDirsResponse&) const = default;
};

struct DescribeProducersRequest {
  struct Topic {
    std::string name;
    std::vector<std::int32_t> partition_indexes;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
  };
  std::vector<Topic> topics;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DescribeProducers request", 61, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const DescribeProducersRequest&) const = default;
};

struct DescribeProducersResponse {
  struct Topic {
    struct Partition {
      struct Producer {
        std::int64_t producer_id = 0;
        std::int32_t producer_epoch = 0;
        std::int32_t last_sequence = -1;
        std::int64_t last_timestamp = -1;
        std::int32_t coordinator_epoch = 0;
        std::int64_t current_txn_start_offset = -1;
        std::vector<UnknownTag> unknown_tags;
        static const TypeInfo kType;
        bool operator==(const Producer&) const = default;
      };
      std::int32_t partition_index = 0;
      std::int16_t error_code = 0;
      std::optional<std::string> error_message;
      std::vector<Producer> active_producers;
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
  std::int32_t throttle_time_ms = 0;
  std::vector<Topic> topics;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DescribeProducers response", 61, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const DescribeProducersResponse&) const = default;
};

}  // namespace hw::protocol
