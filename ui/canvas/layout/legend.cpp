#include "ui/canvas/layout/legend.h"

#include "ui/shared/words.h"

namespace hw::ui::canvas {

QString termText(Term term) {
  switch (term) {
    case Term::leader: return CanvasText::tr("leader");
    case Term::in_sync: return CanvasText::tr("in sync");
    case Term::out_of_sync: return CanvasText::tr("out of sync");
    case Term::offline: return CanvasText::tr("offline");
    case Term::high_watermark: return CanvasText::tr("high watermark");
    case Term::uncommitted: return CanvasText::tr("uncommitted");
    case Term::above_high_watermark: return CanvasText::tr("above the HW");
    case Term::divergent: return CanvasText::tr("divergent");
    case Term::epoch: return CanvasText::tr("leader epoch");
    case Term::request: return CanvasText::tr("request");
    case Term::ack: return CanvasText::tr("acknowledged");
    case Term::error: return CanvasText::tr("error");
    case Term::new_leader: return CanvasText::tr("new leader");
    case Term::lagging: return CanvasText::tr("lagging");
    case Term::position: return CanvasText::tr("consumer position");
    case Term::group_offset: return CanvasText::tr("group offset");
    case Term::waiting: return CanvasText::tr("waiting");
    case Term::missing: return CanvasText::tr("not fetched");
    case Term::none: break;
    case Term::next_leader: return CanvasText::tr("next leader");
    case Term::followed: return CanvasText::tr("your record");
    case Term::duplicate: return CanvasText::tr("duplicate");
    case Term::reordered: return CanvasText::tr("out of order");
    case Term::lag_limit: return QStringLiteral("replica.lag.max.messages");
    case Term::key: return CanvasText::tr("key");
    case Term::gate: return CanvasText::tr("gate");
    case Term::unread: return CanvasText::tr("unread");
    case Term::lost: return CanvasText::tr("lost");
    case Term::replacement: return CanvasText::tr("new record at that offset");
    case Term::unknown: return CanvasText::tr("record");
    case Term::coordinator: return CanvasText::tr("group coordinator");
    case Term::deleted: return CanvasText::tr("deleted");
    case Term::differs: return CanvasText::tr("differs from the other run");
    case Term::committed: return CanvasText::tr("committed");
    case Term::alone: return CanvasText::tr("on one broker only");
    case Term::compacted: return CanvasText::tr("compacted away");
    case Term::shared_available: return CanvasText::tr("available");
    case Term::shared_held: return CanvasText::tr("acquired");
    case Term::shared_done: return CanvasText::tr("done");
    case Term::shared_archiving: return CanvasText::tr("archiving");
    case Term::shared_archived: return CanvasText::tr("archived");
    case Term::isr: return QStringLiteral("ISR");
    case Term::min_isr: return CanvasText::tr("min ISR");
    case Term::elr: return QStringLiteral("ELR");
    case Term::log_end: return CanvasText::tr("log end offset (LEO)");
    case Term::follower: return CanvasText::tr("follower");
    case Term::replicas: return CanvasText::tr("Replicas");
    case Term::broker: return CanvasText::tr("broker");
    case Term::controller: return CanvasText::tr("controller");
    case Term::topic: return CanvasText::tr("topic");
    case Term::partition: return CanvasText::tr("partition");
    case Term::replication_factor: return CanvasText::tr("Replication factor");
    case Term::unclean_election: return CanvasText::tr("Unclean election");
    case Term::lag: return CanvasText::tr("Lag");
    case Term::producer: return CanvasText::tr("producer");
    case Term::acks: return QStringLiteral("acks");
    case Term::consumer: return CanvasText::tr("consumer");
    case Term::group: return CanvasText::tr("consumer group");
  }
  return {};
}

QString termMeaning(Term term) {
  switch (term) {
    case Term::leader: return CanvasText::tr("The leader accepts all writes to the partition. Followers replicate from it.");
    case Term::in_sync: return CanvasText::tr("The replica is in the ISR and keeps up with the leader. It can be elected leader, and acks=all waits for it.");
    case Term::out_of_sync: return CanvasText::tr("The replica still fetches, but it lags and is not in the ISR. acks=all does not wait for it.");
    case Term::offline: return CanvasText::tr("The replica's broker is down. Its log remains on disk.");
    case Term::high_watermark:
      return CanvasText::tr("Records below the high watermark are committed: every in-sync replica has them. Consumers read only these records.");
    case Term::uncommitted:
      return CanvasText::tr("The record is on the leader, but not yet on every in-sync replica. Consumers cannot read it, and it can still be lost.");
    case Term::above_high_watermark:
      return CanvasText::tr("Consumers cannot read the record now. A new leader starts from the high watermark that it last fetched, so the former leader may have committed the record.");
    case Term::divergent:
      return CanvasText::tr("Records that are not in the leader's log. They are truncated when this replica follows the leader again.");
    case Term::epoch: return CanvasText::tr("Each new leader starts a new epoch. A dotted line marks its first record.");
    case Term::request:
      return CanvasText::tr("A request or response without records, at its place on its path. Pause to inspect or drop it.");
    case Term::ack: return CanvasText::tr("A successful produce response: the records are written as the producer's acks setting requires.");
    case Term::error: return CanvasText::tr("An error response. Hover over it to see the error.");
    case Term::new_leader: return CanvasText::tr("This replica was elected since your last action.");
    case Term::lagging: return CanvasText::tr("The follower is still in the ISR, but is at least 1 s behind or held back that long. acks=all waits for it.");
    case Term::position: return CanvasText::tr("The offset of the next record that a consumer reads.");
    case Term::group_offset: return CanvasText::tr("The offset that a consumer group has committed. A new owner of the partition starts there.");
    case Term::waiting: return CanvasText::tr("Records that the producer holds for this partition until they are acknowledged.");
    case Term::replicas:
      return CanvasText::tr("The replica list shows broker ids in order. The first is the preferred leader. An election chooses the first replica that is running and in the ISR.");
    case Term::missing: return CanvasText::tr("The leader has these records, and this replica does not.");
    case Term::none: break;
    case Term::next_leader: return CanvasText::tr("The controller will elect this replica if nothing else happens.");
    case Term::gate:
      return CanvasText::tr("Clients write only to the leader. Records wait here, with the reason, while it cannot acknowledge them.");
    case Term::unread:
      return CanvasText::tr("Committed records that the group has not processed. For a real client, they count from its committed offset.");
    case Term::lost: return CanvasText::tr("Records that the producer takes for written, and that the leader does not have.");
    case Term::followed: return CanvasText::tr("The record that you sent, wherever it is.");
    case Term::duplicate: return CanvasText::tr("A retry wrote this record a second time.");
    case Term::reordered: return CanvasText::tr("A retry wrote this record after records that were sent later.");
    case Term::lag_limit: return CanvasText::tr("Before Kafka 0.9, a follower left the ISR if it was more records behind than this.");
    case Term::key: return CanvasText::tr("Records with the same key go to the same partition, until partitions are added.");
    case Term::replacement: return CanvasText::tr("The new leader wrote this record at an offset where the former leader had another one.");
    case Term::unknown: return CanvasText::tr("The high watermark is not known, so this record may or may not be committed.");
    case Term::coordinator: return CanvasText::tr("The broker that keeps a consumer group's members and committed offsets.");
    case Term::deleted: return CanvasText::tr("These offsets are below the log start offset. Retention or DeleteRecords removed their records.");
    case Term::differs: return CanvasText::tr("This item differs between the two runs shown side by side.");
    case Term::committed: return CanvasText::tr("Every in-sync replica has the record, so consumers can read it.");
    case Term::alone: return CanvasText::tr("The record is lost if this broker is lost or another broker becomes the leader.");
    case Term::compacted: return CanvasText::tr("A newer record has the same key. Compaction keeps only the newest record of each key and does not change offsets.");
    case Term::shared_available: return CanvasText::tr("The record can be delivered to the next share group member that fetches.");
    case Term::shared_held: return CanvasText::tr("One share group member is processing the record. No other member receives it until that member responds or the acquisition lock expires.");
    case Term::shared_done: return CanvasText::tr("The share group has finished with the record. It stays in the log for other groups.");
    case Term::shared_archiving: return CanvasText::tr("The share group gave up on the record. The start offset stays here until the leader writes a dead letter or that write fails.");
    case Term::shared_archived: return CanvasText::tr("The record was rejected or reached the delivery limit. It is never delivered to this share group again.");
    case Term::isr:
      return CanvasText::tr("In-sync replicas: the leader and the followers that keep up with it. A follower is removed if it does not catch up within replica.lag.time.max.ms.");
    case Term::min_isr: return CanvasText::tr("min.insync.replicas: with fewer in-sync replicas, acks=all writes are rejected.");
    case Term::elr:
      return CanvasText::tr("Eligible leader replicas: replicas that left the ISR while it was below min ISR. They have every committed record, so they can be elected without data loss.");
    case Term::log_end: return CanvasText::tr("The offset of the next record to be appended.");
    case Term::follower: return CanvasText::tr("A replica that fetches the leader's records, so that it can replace the leader.");
    case Term::broker: return CanvasText::tr("A Kafka server. It stores replicas of partitions.");
    case Term::controller:
      return CanvasText::tr("The part of the cluster that watches the brokers' heartbeats and elects leaders.");
    case Term::topic: return CanvasText::tr("A named stream of records, split into partitions.");
    case Term::partition: return CanvasText::tr("An ordered log of records. Each record has a number, its offset.");
    case Term::replication_factor: return CanvasText::tr("The number of brokers that store each partition.");
    case Term::unclean_election: return CanvasText::tr("The election of a leader that is not in the ISR, and may lack records.");
    case Term::lag: return CanvasText::tr("A delay that is added to the fetches of this broker's followers.");
    case Term::producer:
      return CanvasText::tr("A client that writes records to the leaders of their partitions.");
    case Term::acks: return CanvasText::tr("The replicas that must have a record before the producer gets an acknowledgement.");
    case Term::consumer: return CanvasText::tr("A client that reads committed records.");
    case Term::group: return CanvasText::tr("Consumers that divide the partitions of their topics among themselves.");
  }
  return {};
}

std::vector<Term> termsToLearn() {
  using enum Term;
  return {leader, follower, new_leader, next_leader, isr, in_sync, lagging, out_of_sync, offline, min_isr, elr, log_end, replicas,
          gate, waiting, high_watermark, committed, uncommitted, alone, missing, lost, divergent, replacement, duplicate,
          reordered, followed, epoch, deleted,
          compacted, unread, position, group_offset, coordinator, request, ack, error, shared_available, shared_held, shared_done,
          shared_archiving, shared_archived};
}

}  // namespace hw::ui::canvas
