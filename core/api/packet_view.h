// A request or response between two nodes, as a snapshot shows it.
#pragma once

#include <cstdint>
#include <vector>

#include "core/api/event.h"
#include "core/base/types.h"

namespace hw::api {

enum class Acks : std::int8_t { all = -1, none = 0, leader = 1 };

enum class PacketKind : std::uint8_t {
  produce,
  produce_answer,
  fetch,
  fetch_answer,
  consume,
  consume_answer,
  metadata,
  group,
  heartbeat,
  control,
  vote,
  disconnect,
  other
};

/// The records of one partition that a message carries, or that a produce response reports on.
struct PacketPart {
  TopicPartition partition;
  std::int64_t batch = -1;   // RecordBatch::id of a produce request. A retry has the same id.
  Offset first{-1};          // The offset of the first record. -1 until a leader has assigned it.
  std::int64_t records = 0;  // 0 in a produce response.
  std::int32_t error = 0;    // Kafka's code in a response.
  std::int32_t attempt = 0;  // Of a produce request: 1 for the first send, 2 for the first retry. 0 if it is not known.
};

/// A message. `delivered`: it has arrived; the window may still let it glide to its end so that an eye can follow.
struct PacketView {
  MessageId id;
  PacketKind kind = PacketKind::other;
  NodeId from, to;
  Time sent, arrives;
  bool delivered = false;
  bool held = false;         // stuck at a cut
  TopicPartition partition;  // the first partition with records in it, before others the one whose records are shown; or {-1,-1}
  std::int64_t records = 0;
  std::int32_t error = 0;         // Kafka's code in an answer
  ClientIndex client;             // the producer or consumer at one end
  std::int64_t correlation = 0;   // A response has the same number as its request.
  Acks acks = Acks::all;          // Of a produce request.
  std::vector<PacketPart> parts;  // Filled for produce requests, their responses, and fetch responses with records.
};

}  // namespace hw::api
