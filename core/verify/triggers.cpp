#include "core/verify/triggers.h"

#include <algorithm>

#include "core/cluster/world/views.h"
#include "core/picture/lag_picture.h"
#include "core/protocol/generated/offsets.h"
#include "core/protocol/generated/transactions.h"
#include "core/verify/own_requests.h"

namespace hw::verify {
namespace {

template <class Commit>
bool commits_beyond(const World& world, const Broker& broker, const Commit& commit, const PartitionOffsets& floor) {
  for (const auto& named : commit.topics) {
    const Topic* topic = named.name.empty() ? find_topic(world, broker, named.topic_id) : world.meta.find(named.name);
    if (topic == nullptr) continue;
    for (const auto& partition : named.partitions) {
      const TopicPartition tp{topic->index, PartitionIndex{partition.partition_index}};
      const Offset least = std::max(committed_offset(world, tp), floor.contains(tp) ? floor.at(tp) : Offset{0});
      if (partition.committed_offset > least.v) return true;
    }
  }
  return false;
}

}  // namespace

engine::RequestFilter partition_requests(const Subject& subject, protocol::ApiKey api) {
  return [subject, api](const World& world, const wire::Request& request) {
    return request.api == api && target_of(world, subject, request).has_value();
  };
}

engine::RequestFilter advancing_commits(const Subject& subject, PartitionOffsets floor) {
  return [subject, floor = std::move(floor)](const World& world, const wire::Request& request) {
    const Broker* broker = subject.broker_asked(world, request);
    if (broker == nullptr) return false;
    if (request.api == protocol::ApiKey::offset_commit)
      return commits_beyond(world, *broker, request.as<protocol::OffsetCommitRequest>(), floor);
    return request.api == protocol::ApiKey::txn_offset_commit &&
           commits_beyond(world, *broker, request.as<protocol::TxnOffsetCommitRequest>(), floor);
  };
}

PartitionOffsets offsets_ahead(const World& world, std::int64_t ahead) {
  PartitionOffsets offsets;
  for (const Partition& partition : world.meta.partitions()) {
    if (const PartitionLog* log = api::log_of_leader(world, partition.tp)) offsets[partition.tp] = log->high_watermark() + ahead;
  }
  return offsets;
}

}  // namespace hw::verify
