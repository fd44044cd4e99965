// The requests for records and offsets that a consumer sends to a leader. Values.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/protocol/generated/data.h"
#include "core/protocol/generated/logs.h"

namespace hw::remote {

struct PartitionId {
  std::string topic, topic_id;  // newer versions of the request go by the id
  std::int32_t partition = 0;
};

/// Up to `most_bytes` from that offset on. What else there is to say of it, the caller adds to `topics[0].partitions[0]`.
protocol::FetchRequest read_from(const PartitionId& where, std::int64_t offset, std::int32_t most_bytes);

/// The timestamps with which ListOffsets returns the high watermark and the log start offset.
inline constexpr std::int64_t kLatestTimestamp = -1, kEarliestTimestamp = -2;
/// Replica ids. A debugging replica gets the broker's own log end instead of the high watermark, also from a follower (seen with Kafka 4.1.2).
inline constexpr std::int32_t kAsConsumer = -1, kAsDebugger = -2;

using PartitionsByTopic = std::map<std::string, std::vector<std::int32_t>>;
protocol::ListOffsetsRequest offsets_request(const PartitionsByTopic& wanted, std::int64_t timestamp, std::int32_t replica_id = kAsConsumer);

}  // namespace hw::remote
