// What members of share groups (KIP-932), leaders of partitions and share coordinators say to each other. Values; small where they can be.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/error_code.h"
#include "core/base/types.h"
#include "core/log/log_entry.h"

namespace hw::share {

/// RecordState of Kafka; the numbers stand in requests and in __share_group_state. Only the leader knows who holds what: `acquired` is never
/// written down. `archiving`: given up, and its dead letter is yet to be written (KIP-1191).
enum class RecordState : std::int8_t { available = 0, acquired = 1, acknowledged = 2, archiving = 3, archived = 4 };
/// AcknowledgeType of Kafka; a gap is an offset without a record for the application.
enum class Answer : std::int8_t { gap = 0, accept = 1, release = 2, reject = 3, renew = 4 };

/// Records of which the same is kept (PersisterStateBatch).
struct StateBatch {
  Offset first, last;
  RecordState state = RecordState::available;
  std::int16_t deliveries = 0;
  bool operator==(const StateBatch&) const = default;
};

/// What a share coordinator keeps of a partition for a group (ShareGroupOffset).
struct Kept {
  std::int32_t state_epoch = 0, leader_epoch = -1;
  Offset start{-1};            // -1: the first leader that is asked for records finds it
  std::int32_t complete = -1;  // records from `start` on that nobody needs any more; -1: not said
  std::vector<StateBatch> batches;
  bool operator==(const Kept&) const = default;
};

/// InitializeShareGroupState, ReadShareGroupState, WriteShareGroupState, DeleteShareGroupState and ReadShareGroupStateSummary, of one
/// partition.
struct Ask {
  enum class What : std::uint8_t { initialize, read, write, remove, summary } what = What::read;
  std::string group;
  TopicPartition tp;
  Kept kept;  // what is to be written; the epochs of who asks
};
struct Told {
  ErrorCode error = ErrorCode::NONE;
  std::string text;
  Kept kept;
};

/// Records given to a member.
struct Acquired {
  Offset first, last;
  std::int16_t deliveries = 0;  // this one counted
  bool operator==(const Acquired&) const = default;
};
/// What a member says of records; one answer for all of them, or one for each.
struct Answers {
  Offset first, last;
  std::vector<std::int8_t> types;
};

}  // namespace hw::share

namespace hw::msg {

struct ShareHeartbeat {  // ShareGroupHeartbeat
  std::string group, member, client;
  std::int32_t epoch = 0;  // 0: joins; -1: leaves
  std::optional<std::vector<std::string>> topics;
};
struct ShareHeartbeatAnswer {
  ErrorCode error = ErrorCode::NONE;
  std::string text, member;
  std::int32_t epoch = 0;
  Duration interval;  // until the next one
  std::optional<std::vector<TopicPartition>> assignment;
};
/// ShareFetch, and ShareAcknowledge where nothing is read. Sessions are the way over the wire: here all partitions are named.
struct ShareFetch {
  std::string group, member;
  bool reads = true;
  bool closes = false;             // the session ends: what the member still holds goes to others
  Duration max_wait = millis(500);
  std::int64_t min_bytes = 1, max_bytes = 57671680;
  std::int32_t max_records = 500, batch_size = 500;
  bool record_limit = false;       // no more than max_records, wherever batches end (share.acquire.mode)
  struct Part {
    TopicPartition tp;
    std::vector<share::Answers> answers;
    bool reads = true;
  };
  std::vector<Part> parts;         // in the order of reading
};
struct ShareFetchAnswer {
  struct Part {
    TopicPartition tp;
    ErrorCode error = ErrorCode::NONE, answers_error = ErrorCode::NONE;
    std::string text, answers_text;
    std::vector<LogEntry> entries;
    std::vector<share::Acquired> acquired;
  };
  Duration lock;                   // how long records are held
  std::vector<Part> parts;         // in the order of the request
};

}  // namespace hw::msg
