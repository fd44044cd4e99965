// Who hears what the lower parts have to tell.
#include "core/cluster/world/ports.h"

#include "core/base/overloaded.h"
#include "core/cluster/apis/admin/admin.h"
#include "core/cluster/apis/gate/dispatch.h"
#include "core/cluster/apis/gate/injection.h"
#include "core/cluster/apis/groups/groups.h"
#include "core/cluster/apis/txn/transaction.h"
#include "core/cluster/groups/coordinator.h"
#include "core/cluster/groups/coordinator_share.h"
#include "core/cluster/shares/shares.h"
#include "core/cluster/txn/transactions.h"

namespace hw::ports {
namespace {

bool is_of(const World& world, TopicPartition tp, const char* topic) { return world.meta.topic(tp.topic).name == topic; }

/// The tags go on, so that timers of the earlier process find nothing.
template <class CoordinatorState>
void lose_memory(CoordinatorState& state) {
  CoordinatorState fresh;
  fresh.next_tag = state.next_tag;
  state = std::move(fresh);
}

}  // namespace

void coordinate(World& world, Broker& broker, TopicPartition tp) {
  if (is_of(world, tp, coordinator::kOffsetsTopic)) coordinator::on_leader(world, broker, tp.partition.v);
  if (is_of(world, tp, txn::kStateTopic)) txn::on_leader(world, broker, tp.partition.v);
  share::on_leader(world, broker, tp);
}

void resign(World& world, Broker& broker, TopicPartition tp) {
  if (is_of(world, tp, coordinator::kOffsetsTopic)) coordinator::on_resign(world, broker, tp.partition.v);
  if (is_of(world, tp, txn::kStateTopic)) txn::on_resign(world, broker, tp.partition.v);
  share::on_resign(world, broker, tp);
}

void coordinators_gone(World&, Broker& broker) {
  lose_memory(broker.groups);
  lose_memory(broker.transactions);
  lose_memory(broker.shares);
}

void written(World& world, Broker& broker, TopicPartition tp, const RecordBatch& batch, std::int64_t tag, ErrorCode error) {
  if (batch.control) return txn::on_marker_committed(world, broker, tp, tag, error);
  if (is_of(world, tp, txn::kStateTopic)) return txn::on_committed(world, broker, tag, error);
  if (is_of(world, tp, share::kStateTopic)) return share::on_committed(world, broker, tag, error);
  if (is_of(world, tp, coordinator::kOffsetsTopic)) return coordinator::on_committed(world, broker, tag, error);
  share::on_posted(world, broker, tag, error);
}

void readable(World& world, Broker& broker, TopicPartition tp) { share::on_readable(world, broker, tp); }

void share_gathered(World& world, Broker& broker, const share::Gather& gather) {
  if (gather.what == share::Gather::For::request) return wire::groups::tell(world, broker, gather);
  if (gather.what == share::Gather::For::new_partitions) return coordinator::on_share_initialized(world, broker, gather);
  coordinator::end_share_group(world, broker, gather);
}

bool hold_produce(World& world, Broker& broker, NodeId from, std::int64_t corr, const msg::Produce& request) {
  return txn::hold_produce(world, broker, from, corr, request);
}

void offsets_decided(World& world, Broker& broker, std::int32_t partition, std::int64_t producer_id, bool commit) {
  coordinator::on_marker(world, broker, partition, producer_id, commit);
}

void go_on(World& world, Broker& broker, const txn::Reply& reply, const txn::Outcome& outcome) {
  visit(Overloaded{[&](const txn::CommitOffsets& commit) { wire::groups::tell(world, broker, commit, outcome); },
                   [&](const auto& other) { wire::tell(world, broker, other, outcome); }},
        reply);
}

void on_voters_changed(World& world, const msg::Message& request) { wire::on_voters_changed(world, request); }
void on_request(World& world, Broker& broker, const msg::Message& message) { wire::on_request(world, broker, message); }
RequestFate inject(World& world, Broker& broker, msg::Message& request, MessagePlace place) { return injection::on_request(world, broker, request, place); }
void on_controller_request(World& world, const msg::Message& message) { wire::on_controller_request(world, message); }
void on_forwarded(World& world, Broker& broker, const msg::Message& message) { wire::on_forwarded(world, broker, message); }

}  // namespace hw::ports
