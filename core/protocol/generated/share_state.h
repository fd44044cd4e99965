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
      template <class S, class V> static void visit(S& s, V& v) {
        v.field({"Partition", {0}}, s.partition);
        v.field({"StateEpoch", {0}}, s.state_epoch);
        v.field({"StartOffset", {0}}, s.start_offset);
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
  std::string group_id;
  std::vector<Topic> topics;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"InitializeShareGroupState request", 83, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const InitializeShareGroupStateRequest&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"GroupId", {0}}, s.group_id);
    v.field({"Topics", {0}}, s.topics);
  }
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
      template <class S, class V> static void visit(S& s, V& v) {
        v.field({"Partition", {0}}, s.partition);
        v.field({"ErrorCode", {0}}, s.error_code);
        v.field({"ErrorMessage", {0}, {0}}, s.error_message);
      }
    };
    Uuid topic_id;
    std::vector<PartitionResult> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"TopicId", {0}}, s.topic_id);
      v.field({"Partitions", {0}}, s.partitions);
    }
  };
  std::vector<Topic> results;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"InitializeShareGroupState response", 83, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const InitializeShareGroupStateResponse&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"Results", {0}}, s.results);
  }
};

struct ReadShareGroupStateRequest {
  struct Topic {
    struct PartitionData {
      std::int32_t partition = 0;
      std::int32_t leader_epoch = 0;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const PartitionData&) const = default;
      template <class S, class V> static void visit(S& s, V& v) {
        v.field({"Partition", {0}}, s.partition);
        v.field({"LeaderEpoch", {0}}, s.leader_epoch);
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
  std::string group_id;
  std::vector<Topic> topics;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ReadShareGroupState request", 84, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const ReadShareGroupStateRequest&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"GroupId", {0}}, s.group_id);
    v.field({"Topics", {0}}, s.topics);
  }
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
        template <class S, class V> static void visit(S& s, V& v) {
          v.field({"FirstOffset", {0}}, s.first_offset);
          v.field({"LastOffset", {0}}, s.last_offset);
          v.field({"DeliveryState", {0}}, s.delivery_state);
          v.field({"DeliveryCount", {0}}, s.delivery_count);
        }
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
      template <class S, class V> static void visit(S& s, V& v) {
        v.field({"Partition", {0}}, s.partition);
        v.field({"ErrorCode", {0}}, s.error_code);
        v.field({"ErrorMessage", {0}, {0}}, s.error_message);
        v.field({"StateEpoch", {0}}, s.state_epoch);
        v.field({"StartOffset", {0}}, s.start_offset);
        v.field({"StateBatches", {0}}, s.state_batches);
      }
    };
    Uuid topic_id;
    std::vector<PartitionResult> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"TopicId", {0}}, s.topic_id);
      v.field({"Partitions", {0}}, s.partitions);
    }
  };
  std::vector<Topic> results;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ReadShareGroupState response", 84, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const ReadShareGroupStateResponse&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"Results", {0}}, s.results);
  }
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
        template <class S, class V> static void visit(S& s, V& v) {
          v.field({"FirstOffset", {0}}, s.first_offset);
          v.field({"LastOffset", {0}}, s.last_offset);
          v.field({"DeliveryState", {0}}, s.delivery_state);
          v.field({"DeliveryCount", {0}}, s.delivery_count);
        }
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
      template <class S, class V> static void visit(S& s, V& v) {
        v.field({"Partition", {0}}, s.partition);
        v.field({"StateEpoch", {0}}, s.state_epoch);
        v.field({"LeaderEpoch", {0}}, s.leader_epoch);
        v.field({"StartOffset", {0}}, s.start_offset);
        v.field({"DeliveryCompleteCount", {1}}, s.delivery_complete_count);
        v.field({"StateBatches", {0}}, s.state_batches);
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
  std::string group_id;
  std::vector<Topic> topics;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"WriteShareGroupState request", 85, {0, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const WriteShareGroupStateRequest&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"GroupId", {0}}, s.group_id);
    v.field({"Topics", {0}}, s.topics);
  }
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
      template <class S, class V> static void visit(S& s, V& v) {
        v.field({"Partition", {0}}, s.partition);
        v.field({"ErrorCode", {0}}, s.error_code);
        v.field({"ErrorMessage", {0}, {0}}, s.error_message);
      }
    };
    Uuid topic_id;
    std::vector<PartitionResult> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"TopicId", {0}}, s.topic_id);
      v.field({"Partitions", {0}}, s.partitions);
    }
  };
  std::vector<Topic> results;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"WriteShareGroupState response", 85, {0, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const WriteShareGroupStateResponse&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"Results", {0}}, s.results);
  }
};

struct DeleteShareGroupStateRequest {
  struct Topic {
    struct PartitionData {
      std::int32_t partition = 0;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const PartitionData&) const = default;
      template <class S, class V> static void visit(S& s, V& v) {
        v.field({"Partition", {0}}, s.partition);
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
  std::string group_id;
  std::vector<Topic> topics;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DeleteShareGroupState request", 86, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const DeleteShareGroupStateRequest&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"GroupId", {0}}, s.group_id);
    v.field({"Topics", {0}}, s.topics);
  }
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
      template <class S, class V> static void visit(S& s, V& v) {
        v.field({"Partition", {0}}, s.partition);
        v.field({"ErrorCode", {0}}, s.error_code);
        v.field({"ErrorMessage", {0}, {0}}, s.error_message);
      }
    };
    Uuid topic_id;
    std::vector<PartitionResult> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"TopicId", {0}}, s.topic_id);
      v.field({"Partitions", {0}}, s.partitions);
    }
  };
  std::vector<Topic> results;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DeleteShareGroupState response", 86, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const DeleteShareGroupStateResponse&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"Results", {0}}, s.results);
  }
};

struct ReadShareGroupStateSummaryRequest {
  struct Topic {
    struct PartitionData {
      std::int32_t partition = 0;
      std::int32_t leader_epoch = 0;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const PartitionData&) const = default;
      template <class S, class V> static void visit(S& s, V& v) {
        v.field({"Partition", {0}}, s.partition);
        v.field({"LeaderEpoch", {0}}, s.leader_epoch);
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
  std::string group_id;
  std::vector<Topic> topics;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ReadShareGroupStateSummary request", 87, {0, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const ReadShareGroupStateSummaryRequest&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"GroupId", {0}}, s.group_id);
    v.field({"Topics", {0}}, s.topics);
  }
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
      template <class S, class V> static void visit(S& s, V& v) {
        v.field({"Partition", {0}}, s.partition);
        v.field({"ErrorCode", {0}}, s.error_code);
        v.field({"ErrorMessage", {0}, {0}}, s.error_message);
        v.field({"StateEpoch", {0}}, s.state_epoch);
        v.field({"LeaderEpoch", {0}}, s.leader_epoch);
        v.field({"StartOffset", {0}}, s.start_offset);
        v.field({"DeliveryCompleteCount", {1}}, s.delivery_complete_count);
      }
    };
    Uuid topic_id;
    std::vector<PartitionResult> partitions;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Topic&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"TopicId", {0}}, s.topic_id);
      v.field({"Partitions", {0}}, s.partitions);
    }
  };
  std::vector<Topic> results;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ReadShareGroupStateSummary response", 87, {0, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const ReadShareGroupStateSummaryResponse&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"Results", {0}}, s.results);
  }
};

}  // namespace hw::protocol
