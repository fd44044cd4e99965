// Made by core/protocol/schema/generate.py from share_state.schema. Change that, not this.
// What share coordinators keep (KIP-932): leaders of partitions and group coordinators ask them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/protocol/schema_types.h"
#include "core/protocol/wire_types.h"

namespace hw::protocol {

struct InitializeShareGroupStateRequest {
  struct Topic {
    struct PartitionData {
      std::int32_t partition = 0;
      std::int32_t state_epoch = 0;
      std::int64_t start_offset = 0;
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
  std::string group_id;
  std::vector<Topic> topics;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"InitializeShareGroupState request", 83, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const InitializeShareGroupStateRequest&) const = default;
};

struct InitializeShareGroupStateResponse {
  struct Topic {
    struct PartitionResult {
      std::int32_t partition = 0;
      std::int16_t error_code = 0;
      std::optional<std::string> error_message;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const PartitionResult&) const = default;
    };
    Uuid topic_id;
    std::vector<PartitionResult> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
  };
  std::vector<Topic> results;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"InitializeShareGroupState response", 83, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const InitializeShareGroupStateResponse&) const = default;
};

struct ReadShareGroupStateRequest {
  struct Topic {
    struct PartitionData {
      std::int32_t partition = 0;
      std::int32_t leader_epoch = 0;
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
  std::string group_id;
  std::vector<Topic> topics;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ReadShareGroupState request", 84, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const ReadShareGroupStateRequest&) const = default;
};

struct ReadShareGroupStateResponse {
  struct Topic {
    struct PartitionResult {
      struct StateBatch {
        std::int64_t first_offset = 0;
        std::int64_t last_offset = 0;
        std::int8_t delivery_state = 0;
        std::int16_t delivery_count = 0;
        std::vector<UnknownTag> unknown_tags;
        static const TypeInfo kType;
        bool operator==(const StateBatch&) const = default;
      };
      std::int32_t partition = 0;
      std::int16_t error_code = 0;
      std::optional<std::string> error_message;
      std::int32_t state_epoch = 0;
      std::int64_t start_offset = 0;
      std::vector<StateBatch> state_batches;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const PartitionResult&) const = default;
    };
    Uuid topic_id;
    std::vector<PartitionResult> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
  };
  std::vector<Topic> results;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ReadShareGroupState response", 84, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const ReadShareGroupStateResponse&) const = default;
};

struct WriteShareGroupStateRequest {
  struct Topic {
    struct PartitionData {
      struct StateBatch {
        std::int64_t first_offset = 0;
        std::int64_t last_offset = 0;
        std::int8_t delivery_state = 0;
        std::int16_t delivery_count = 0;
        std::vector<UnknownTag> unknown_tags;
        static const TypeInfo kType;
        bool operator==(const StateBatch&) const = default;
      };
      std::int32_t partition = 0;
      std::int32_t state_epoch = 0;
      std::int32_t leader_epoch = 0;
      std::int64_t start_offset = 0;
      std::int32_t delivery_complete_count = -1;
      std::vector<StateBatch> state_batches;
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
  std::string group_id;
  std::vector<Topic> topics;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"WriteShareGroupState request", 85, {0, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const WriteShareGroupStateRequest&) const = default;
};

struct WriteShareGroupStateResponse {
  struct Topic {
    struct PartitionResult {
      std::int32_t partition = 0;
      std::int16_t error_code = 0;
      std::optional<std::string> error_message;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const PartitionResult&) const = default;
    };
    Uuid topic_id;
    std::vector<PartitionResult> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
  };
  std::vector<Topic> results;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"WriteShareGroupState response", 85, {0, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const WriteShareGroupStateResponse&) const = default;
};

struct DeleteShareGroupStateRequest {
  struct Topic {
    struct PartitionData {
      std::int32_t partition = 0;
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
  std::string group_id;
  std::vector<Topic> topics;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DeleteShareGroupState request", 86, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const DeleteShareGroupStateRequest&) const = default;
};

struct DeleteShareGroupStateResponse {
  struct Topic {
    struct PartitionResult {
      std::int32_t partition = 0;
      std::int16_t error_code = 0;
      std::optional<std::string> error_message;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const PartitionResult&) const = default;
    };
    Uuid topic_id;
    std::vector<PartitionResult> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
  };
  std::vector<Topic> results;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DeleteShareGroupState response", 86, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const DeleteShareGroupStateResponse&) const = default;
};

struct ReadShareGroupStateSummaryRequest {
  struct Topic {
    struct PartitionData {
      std::int32_t partition = 0;
      std::int32_t leader_epoch = 0;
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
  std::string group_id;
  std::vector<Topic> topics;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ReadShareGroupStateSummary request", 87, {0, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const ReadShareGroupStateSummaryRequest&) const = default;
};

struct ReadShareGroupStateSummaryResponse {
  struct Topic {
    struct PartitionResult {
      std::int32_t partition = 0;
      std::int16_t error_code = 0;
      std::optional<std::string> error_message;
      std::int32_t state_epoch = 0;
      std::int32_t leader_epoch = 0;
      std::int64_t start_offset = 0;
      std::int32_t delivery_complete_count = -1;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const PartitionResult&) const = default;
    };
    Uuid topic_id;
    std::vector<PartitionResult> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
  };
  std::vector<Topic> results;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ReadShareGroupStateSummary response", 87, {0, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const ReadShareGroupStateSummaryResponse&) const = default;
};

}  // namespace hw::protocol
