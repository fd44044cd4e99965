// Calls that run upward, all of them: what the lower parts of the cluster have to tell the parts above, which they do not know. Declared
// here, defined in core/cluster/top/ports.cpp. Synchronous, at the place of the call. Core thread.
#pragma once

#include <cstdint>

#include "core/cluster/world/world.h"

namespace hw::ports {

/// From core/cluster/replica. Three topics hold what coordinators know: __consumer_offsets, __transaction_state and __share_group_state; of the
/// others only share groups want to know. The broker leads this partition now, or does not any more.
void coordinate(World& world, Broker& broker, TopicPartition tp);
void resign(World& world, Broker& broker, TopicPartition tp);
/// The process ends, and with it what its coordinators had in mind.
void coordinators_gone(World& world, Broker& broker);
/// A batch that this broker wrote under `tag`, as a coordinator or of dead letters, is committed, or failed.
void written(World& world, Broker& broker, TopicPartition tp, const RecordBatch& batch, std::int64_t tag, ErrorCode error);
/// Whether a produce must wait for the coordinator of its transaction; replica::produce_verified is called when it has answered.
bool hold_produce(World& world, Broker& broker, NodeId from, std::int64_t corr, const msg::Produce& request);

/// Consumers may read further in a partition that this broker leads.
void readable(World& world, Broker& broker, TopicPartition tp);

/// From core/cluster/shares: share coordinators have answered all that was asked together.
void share_gathered(World& world, Broker& broker, const share::Gather& gather);

/// From core/cluster/txn: a transaction's marker is committed in this partition of __consumer_offsets, so its offsets are decided.
void offsets_decided(World& world, Broker& broker, std::int32_t partition, std::int64_t producer_id, bool commit);

/// From core/cluster/txn: what a real client's request waited for has come about.
void go_on(World& world, Broker& broker, const txn::Reply& reply, const txn::Outcome& outcome);

/// From core/cluster/broker and core/cluster/controller: a real client's request came, or the controller's answer to one that was forwarded.
void on_request(World& world, Broker& broker, const msg::Message& message);
RequestFate inject(World& world, Broker& broker, msg::Message& request, MessagePlace place);
void on_controller_request(World& world, const msg::Message& message);
void on_forwarded(World& world, Broker& broker, const msg::Message& message);
/// From core/cluster/quorum: the change of voters that a real client asked for is in force.
void on_voters_changed(World& world, const msg::Message& request);

}  // namespace hw::ports
