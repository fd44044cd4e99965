// A replica at work: as leader it appends, answers fetches, keeps ISR and high watermark; as follower it appends what its leader
// sends and truncates where it diverged (kafka.cluster.Partition, ReplicaManager, DelayedProduce, DelayedFetch of Kafka 4.1; the older
// rules by preset). Functions over World; core thread.
#pragma once

#include <optional>

#include "core/cluster/world/world.h"

namespace hw::replica {

/// Brings the broker's replica of `slot` to what the broker's view of the metadata says.
void apply_state(World& world, Broker& broker, Slot slot);
/// The broker's replica of `slot`, also before the broker has heard that it is to host one: faults may wait for it.
Replica& expect(World& world, Broker& broker, Slot slot);
/// The replica gives up its role, and keeps its log.
void stop_serving(World& world, Broker& broker, Replica& r);
/// The process of the broker ends: roles, waiting requests and fetches are gone; logs stay. `clean`: everything was flushed.
void process_ended(World& world, Broker& broker, bool clean);

void on_produce(World& world, Broker& broker, const msg::Message& message, const msg::Produce& request);
/// Handles those of Broker::blocked_produces whose ISR has been written.
void retry_blocked_produces(World& world, Broker& broker);
/// A produce whose transaction was asked about: goes on where on_produce stopped (core/cluster/txn/transactions_verify.cpp).
void produce_verified(World& world, Broker& broker, NodeId from, std::int64_t corr, const msg::Produce& request,
                      const txn::Verdicts& verdicts);
void on_produce_timeout(World& world, Broker& broker);
void on_fetch(World& world, Broker& broker, const msg::Message& message, const msg::Fetch& request);
void on_fetch_wait_over(World& world, Broker& broker, std::int64_t wait);
void on_epoch_query(World& world, Broker& broker, const msg::Message& message, const msg::EpochQuery& query);
/// The ISR that the high watermark goes by: whom the leader asked to be let into it counts from then on (Partition.maximalIsr, KIP-497).
const std::vector<BrokerId>& maximal_isr(const Replica& r);
/// Whether the high watermark waits for a follower outside the ISR, which it does if that caught up within the lag limit.
bool awaits_outside_isr(const World& world, const Broker& broker, const Replica& r, BrokerId follower);
void on_alter_answer(World& world, Broker& broker, const msg::Message& message, const msg::AlterPartitionAnswer& answer);
void on_alter_timeout(World& world, Broker& broker, Slot slot);
/// A consumer's connection is gone: its long poll is not answered any more.
void forget_reader(World& world, Broker& broker, NodeId reader);
/// The periodic look at who fell out of sync, and how often it is done.
void check_isr(World& world, Broker& broker);
Duration isr_check_interval(const World& world, const Broker& broker);
/// min.insync.replicas of the partition may have changed. That alone does not move the high watermark (recorded-rules/min-isr-lowered.txt).
void min_isr_changed(World& world, Slot slot);
/// Whether the leader could advance its high watermark, and only waits for an append, a follower's progress or an ISR change to do so.
bool high_watermark_is_stale(const World& world, const Broker& broker, const Replica& r);

/// Cuts a follower's log and reports it. `because` as in Event, with its arguments. Where it was no election that led to it but a
/// power loss, `power_loss` is that one's event.
void truncate(World& world, Broker& broker, Replica& r, Offset to, Because because, Texts args,
              EventSeq power_loss = EventSeq{0});

}  // namespace hw::replica

namespace hw {
/// Appends as leader with acks=all and later, or before it returns, calls the on_committed(world, broker, tag, error) of the
/// coordinator whose topic it is; for markers txn::on_marker_committed. Any other batch for a topic of people is one of dead letters: it is checked as a
/// client's, and share::on_posted is called.
void produce_locally(World& world, Broker& broker, TopicPartition tp, BatchRef batch, std::int64_t tag,
                     Duration timeout = secs(5) /* offsets.commit.timeout.ms */);
/// What a coordinator's client is told of such a write that failed, where that says: find the coordinator (again). Nothing for
/// other errors, which each coordinator answers in its own way.
std::optional<ErrorCode> failed_local_write(ErrorCode error);
}  // namespace hw
