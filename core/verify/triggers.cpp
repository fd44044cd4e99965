#include "core/verify/triggers.h"

#include <algorithm>
#include <set>

#include "core/cluster/world/views.h"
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

engine::RequestFilter completed_commits(const Subject& subject, PartitionOffsets floor) {
  return [advances = advancing_commits(subject, std::move(floor)), transactions = std::set<std::string>()](
             const World& world, const wire::Request& request) mutable {
    if (request.api == protocol::ApiKey::end_txn) {
      const auto& end = request.as<protocol::EndTxnRequest>();
      return transactions.erase(end.transactional_id) > 0 && end.committed;
    }
    if (!advances(world, request)) return false;
    if (request.api == protocol::ApiKey::offset_commit) return true;
    transactions.insert(request.as<protocol::TxnOffsetCommitRequest>().transactional_id);
    return false;
  };
}

}  // namespace

engine::RequestFilter partition_requests(const Subject& subject, protocol::ApiKey api) {
  return [subject, api](const World& world, const wire::Request& request) {
    return request.api == api && target_of(world, subject, request).has_value();
  };
}

engine::RequestFilter commits_for(const FaultScript& script, std::size_t step, const Subject& subject, PartitionOffsets floor) {
  const auto restart = std::ranges::find(script.steps.begin() + static_cast<std::ptrdiff_t>(step), script.steps.end(),
                                         FaultStep::Kind::restart, &FaultStep::kind);
  // Offsets of a transaction that never ends would keep the restarted consumer waiting.
  if (restart != script.steps.end() && restart->drop) return advancing_commits(subject, std::move(floor));
  return completed_commits(subject, std::move(floor));
}

}  // namespace hw::verify
