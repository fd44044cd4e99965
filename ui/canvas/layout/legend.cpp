#include "ui/canvas/layout/legend.h"

#include <set>

#include "ui/canvas/layout/cell_layout.h"
#include "ui/canvas/layout/records_layout.h"
#include "ui/canvas/layout/scene.h"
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
    case Term::epoch: return CanvasText::tr("records, by leader epoch");
    case Term::request: return CanvasText::tr("request");
    case Term::ack: return CanvasText::tr("acknowledged");
    case Term::error: return CanvasText::tr("error");
    case Term::new_leader: return CanvasText::tr("new leader");
    case Term::lagging: return CanvasText::tr("lagging");
    case Term::position: return CanvasText::tr("consumer position");
    case Term::group_offset: return CanvasText::tr("group offset");
    case Term::waiting: return CanvasText::tr("waiting");
    case Term::missing: return CanvasText::tr("not fetched");
    case Term::folded: return CanvasText::tr("folded records");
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
    case Term::epoch: return CanvasText::tr("Each new leader starts a new epoch. A record's colour shows the epoch in which it was written.");
    case Term::request:
      return CanvasText::tr("A request or response without records, at its place on the wire. Pause to inspect or drop it.");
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
    case Term::folded: return CanvasText::tr("Several records in the same state, drawn as one box with their number.");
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
      return CanvasText::tr("A client that writes records. Its wires lead to the brokers that it takes for the leaders.");
    case Term::acks: return CanvasText::tr("The replicas that must have a record before the producer gets an acknowledgement.");
    case Term::consumer: return CanvasText::tr("A client that reads committed records.");
    case Term::group: return CanvasText::tr("Consumers that divide the partitions of their topics among themselves.");
  }
  return {};
}

std::vector<Term> termsToLearn() {
  return {Term::leader,
          Term::follower,
          Term::new_leader,
          Term::in_sync,
          Term::lagging,
          Term::out_of_sync,
          Term::offline,
          Term::isr,
          Term::min_isr,
          Term::elr,
          Term::log_end,
          Term::replicas,
          Term::waiting,
          Term::high_watermark,
          Term::committed,
          Term::uncommitted,
          Term::missing,
          Term::folded,
          Term::epoch,
          Term::divergent,
          Term::alone,
          Term::deleted,
          Term::compacted,
          Term::position,
          Term::group_offset,
          Term::request,
          Term::ack,
          Term::error,
          Term::shared_available,
          Term::shared_held,
          Term::shared_done,
          Term::shared_archiving,
          Term::shared_archived};
}

std::optional<api::Shared> sharedOf(Term term) {
  switch (term) {
    case Term::shared_available: return api::Shared::available;
    case Term::shared_held: return api::Shared::held;
    case Term::shared_done: return api::Shared::acknowledged;
    case Term::shared_archiving: return api::Shared::archiving;
    case Term::shared_archived: return api::Shared::archived;
    default: return std::nullopt;
  }
}

namespace {

/// Centres as many of the terms in `room` as fit.
std::vector<LegendEntry> legendOf(const std::vector<Term>& terms, const QRectF& room, const Fonts& f) {
  constexpr std::size_t kEntriesMax = 6;
  constexpr double kSign = 18, kGap = 16;
  const double line = f.height(FontRole::small), y = room.center().y();
  std::vector<LegendEntry> entries;
  double x = room.left();
  for (const Term term : terms) {
    const double w = kSign + 5 + f.width(FontRole::small, termText(term));
    if (x + w > room.right() || entries.size() == kEntriesMax) break;
    entries.push_back({term, termText(term), QRectF(x, y - 6, kSign, 12), QRectF(x, y - line / 2, w, line)});
    x += w + kGap;
  }
  for (LegendEntry& e : entries)
    for (QRectF* rect : {&e.sign, &e.rect}) rect->translate((room.right() - x + kGap) / 2, 0);
  return entries;
}

/// Adds the marks that only some partitions have. A mark that comes and goes with each record does not count.
void addTermsInUse(const api::PartitionView& p, const api::LogLandmarks& marks, std::set<Term>& out) {
  if (marks.end >= 0) out.insert({Term::committed, Term::uncommitted, Term::high_watermark, Term::folded});
  if (marks.start > 0) out.insert(Term::deleted);
  if (p.compacted > 0) out.insert(Term::compacted);
  if (!marks.groups.empty()) out.insert({Term::position, Term::group_offset});
  int healthy = 0;
  for (const api::ReplicaView& r : p.replicas) {
    const bool keeps_up = r.status() == api::ReplicaStatus::leader || r.status() == api::ReplicaStatus::in_sync;
    if (r.leo.v >= 0 && !keeps_up) out.insert(Term::missing);
    if (r.divergent_from.v >= 0) out.insert(Term::divergent);
    if (!r.epochs.empty()) out.insert(Term::epoch);
    if (knowsItsHighWatermarkLate(r) || (p.leader == kNoBroker && marks.high_watermark < r.leo.v)) out.insert(Term::above_high_watermark);
    healthy += keeps_up;
  }
  if (healthy <= 1 && p.replicas.size() > 1 && marks.end > 0) out.insert(Term::alone);
}

void addUsed(std::vector<Term>& terms, const std::set<Term>& used, std::initializer_list<Term> candidates) {
  std::ranges::copy_if(candidates, std::back_inserter(terms), [&used](Term term) { return used.contains(term); });
  // The same box then also stands for records that a former leader committed.
  if (used.contains(Term::above_high_watermark)) std::ranges::replace(terms, Term::uncommitted, Term::above_high_watermark);
}

}  // namespace

std::vector<LegendEntry> tableLegend(const Scene& s, const Fonts& f) {
  const Layout& l = s.layout;
  std::set<Term> used;
  for (std::size_t i = 0; i < s.labels.size(); ++i)
    addTermsInUse(*partitionOf(*s.snapshot, l.rows[static_cast<std::size_t>(s.labels[i].row)]), s.scales[i].landmarks, used);
  std::vector<Term> terms;
  if (s.compared.all != nullptr) terms.push_back(Term::differs);
  // Larger cells name their state.
  const QRectF cell(0, 0, l.column_w - 8, l.row_h - l.row_gap);
  if (l.level == Level::overview || !cellFrame(cell, l.level, l.view.details, f).names_role)
    terms.insert(terms.end(), {Term::leader, Term::in_sync, Term::out_of_sync, Term::offline});
  if (l.view.details) addUsed(terms, used, {Term::epoch, Term::folded, Term::alone, Term::position, Term::group_offset});
  if (l.level != Level::overview)
    addUsed(terms, used, {Term::committed, Term::high_watermark, Term::uncommitted, Term::missing, Term::divergent});
  return legendOf(terms, l.legend, f);
}

std::vector<LegendEntry> recordsLegend(const Scene& scene, const api::PartitionView& p, const Fonts& f) {
  std::set<Term> used;
  addTermsInUse(p, scene.records->scale.landmarks, used);
  for (const SharesRow& row : scene.records->shares) {
    used.insert({Term::shared_available, Term::shared_held, Term::shared_done, Term::shared_archived});
    if (!scene.snapshot->records->shares[static_cast<std::size_t>(row.index)].letters_topic.empty()) used.insert(Term::shared_archiving);
  }
  std::vector<Term> terms;
  addUsed(terms, used, {Term::shared_available, Term::shared_held, Term::shared_done, Term::shared_archived, Term::shared_archiving, Term::compacted, Term::committed,
                        Term::uncommitted, Term::missing, Term::alone, Term::divergent, Term::deleted, Term::folded});
  return legendOf(terms, scene.layout.legend, f);
}

}  // namespace hw::ui::canvas
