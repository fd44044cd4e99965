#include "core/remote/reading.h"

namespace hw::remote {

protocol::FetchRequest read_from(const PartitionId& where, std::int64_t offset, std::int32_t most_bytes) {
  protocol::FetchRequest out;
  out.max_bytes = most_bytes;
  auto& topic = out.topics.emplace_back();
  topic.topic = where.topic;
  topic.topic_id = protocol::Uuid::parse(where.topic_id).value_or(protocol::Uuid{});
  auto& partition = topic.partitions.emplace_back();
  partition.partition = where.partition;
  partition.fetch_offset = offset;
  partition.partition_max_bytes = most_bytes;
  return out;
}

protocol::ListOffsetsRequest offsets_request(const PartitionsByTopic& wanted, std::int64_t timestamp, std::int32_t replica_id) {
  protocol::ListOffsetsRequest out;
  out.replica_id = replica_id;
  for (const auto& [name, partitions] : wanted) {
    auto& topic = out.topics.emplace_back();
    topic.name = name;
    for (const std::int32_t partition : partitions) topic.partitions.push_back({.partition_index = partition, .timestamp = timestamp});
  }
  return out;
}

}  // namespace hw::remote
