// What a leader asks of a batch before its log takes it (UnifiedLog.append, LogValidator of Kafka 4.1): the same of what a real client sent
// and of what a simulated producer made. Core thread.
#pragma once

#include "core/cluster/world/world.h"

namespace hw::validator {

inline msg::ProducedPart refuse(TopicPartition tp, ErrorCode code, std::string text = {}, std::string told = {}) {
  return {.tp = tp, .error = code, .text = std::move(text), .told = std::move(told)};
}

/// What looking at one request may still take, whatever its batches unpack to and however much is wrong with them: the rest of the cluster
/// waits meanwhile.
struct Effort {
  std::size_t unpacked = std::size_t{512} << 20;  // bytes
  std::size_t faults = 100000;                    // told to the client
};

/// Size, checksum, codec, offsets, keys, timestamps. The batch comes from a client. It is replaced where the log keeps it under another
/// timestamp than it came with.
msg::ProducedPart check(const World& world, const LogConfig& config, TopicPartition tp, BatchRef& batch, Effort& effort);
/// Sizes alone, which also a coordinator's own batch must keep to.
msg::ProducedPart check_size(const World& world, const LogConfig& config, TopicPartition tp, const BatchRef& batch);

}  // namespace hw::validator
