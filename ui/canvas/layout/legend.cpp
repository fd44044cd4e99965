#include "ui/canvas/layout/legend.h"

#include "ui/shared/words.h"

namespace hw::ui::canvas {

QString termText(Term term) {
  switch (term) {
    case Term::leader: return CanvasText::tr("leader");
    case Term::in_sync: return CanvasText::tr("in sync");
    case Term::out_of_sync: return CanvasText::tr("out of sync");
    case Term::offline: return CanvasText::tr("offline");
    case Term::high_watermark: return CanvasText::tr("high watermark (HW)");
    case Term::uncommitted:
    case Term::record_uncommitted: return CanvasText::tr("uncommitted");
    case Term::divergent: return CanvasText::tr("divergent");
    case Term::epoch: return CanvasText::tr("records, by leader epoch");
    case Term::request: return CanvasText::tr("request");
    case Term::answer: return CanvasText::tr("response");
    case Term::ack: return CanvasText::tr("acknowledged");
    case Term::error: return CanvasText::tr("error");
    case Term::new_leader: return CanvasText::tr("new leader");
    case Term::lagging: return CanvasText::tr("lagging");
    case Term::differs: return CanvasText::tr("differs from the other run");
    case Term::producer: return CanvasText::tr("producer");
    case Term::record_committed: return CanvasText::tr("committed");
    case Term::record_alone: return CanvasText::tr("on one broker only");
    case Term::record_compacted: return CanvasText::tr("compacted away");
    case Term::shared_available: return CanvasText::tr("available");
    case Term::shared_held: return CanvasText::tr("acquired");
    case Term::shared_done: return CanvasText::tr("done");
    case Term::shared_archiving: return CanvasText::tr("archiving");
    case Term::shared_archived: return CanvasText::tr("archived");
    case Term::isr: return QStringLiteral("ISR");
    case Term::min_isr: return CanvasText::tr("min ISR");
    case Term::elr: return QStringLiteral("ELR");
    case Term::log_end: return CanvasText::tr("log end offset (LEO)");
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
    case Term::record_uncommitted:
      return CanvasText::tr("The record is on the leader, but not yet on every in-sync replica. Consumers cannot read it, and it can still be lost.");
    case Term::divergent:
      return CanvasText::tr("Records that are not in the leader's log. They are truncated when this replica follows the leader again.");
    case Term::epoch: return CanvasText::tr("Each new leader starts a new epoch. A record's colour shows the epoch in which it was written.");
    case Term::request: return CanvasText::tr("A produce or fetch request in flight to a broker.");
    case Term::answer: return CanvasText::tr("A broker's response to a request.");
    case Term::ack: return CanvasText::tr("A successful produce response: the records are written as the producer's acks setting requires.");
    case Term::error: return CanvasText::tr("An error response. Hover over it to see the error.");
    case Term::new_leader: return CanvasText::tr("This replica was elected since your last action.");
    case Term::lagging: return CanvasText::tr("The follower is still in the ISR, but its fetches are slow. acks=all waits for it.");
    case Term::differs: return CanvasText::tr("This item differs between the two runs shown side by side.");
    case Term::producer: return CanvasText::tr("The producer's records have this colour. Its acks setting determines when a write counts as successful.");
    case Term::record_committed: return CanvasText::tr("Every in-sync replica has the record, so consumers can read it.");
    case Term::record_alone: return CanvasText::tr("The record is lost if this broker is lost or another broker becomes the leader.");
    case Term::record_compacted: return CanvasText::tr("A newer record has the same key. Compaction keeps only the newest record of each key and does not change offsets.");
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
  }
  return {};
}

std::vector<Term> termsToLearn() {
  return {Term::leader, Term::new_leader, Term::in_sync, Term::lagging, Term::out_of_sync, Term::offline, Term::isr, Term::min_isr, Term::elr, Term::log_end,
          Term::high_watermark, Term::uncommitted, Term::epoch, Term::divergent, Term::record_alone, Term::record_compacted, Term::request, Term::answer, Term::ack,
          Term::error, Term::shared_available, Term::shared_held, Term::shared_done, Term::shared_archiving, Term::shared_archived};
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

/// Entries in one line. `gap` stands between them.
class Line {
 public:
  Line(const QRectF& room, const Fonts& fonts, double gap) : room_(room), fonts_(fonts), gap_(gap), x_(room.left()) {}

  /// False: there is no room.
  bool add(Term term, double sign_w, const QString& text, ProducerIndex producer = ProducerIndex{-1}) {
    const double w = sign_w + 5 + fonts_.width(FontRole::small, text), line = fonts_.height(FontRole::small), y = room_.center().y();
    const double x = entries_.empty() ? x_ : x_ + gap_;
    if (x + w > room_.right()) return false;
    entries_.push_back({term, text, QRectF(x, y - 6, sign_w, 12), QRectF(x, y - line / 2, w, line), producer});
    x_ = x + w;
    return true;
  }
  std::vector<LegendEntry> centred() {
    const double dx = (room_.right() - x_) / 2;
    for (LegendEntry& e : entries_) {
      e.sign.translate(dx, 0);
      e.rect.translate(dx, 0);
    }
    return std::move(entries_);
  }
  std::vector<LegendEntry> fromLeft() { return std::move(entries_); }

 private:
  QRectF room_;
  const Fonts& fonts_;
  double gap_, x_;
  std::vector<LegendEntry> entries_;
};

}  // namespace

std::vector<LegendEntry> tableLegend(const QRectF& room, const Fonts& f, Level level, bool compared) {
  if (room.isEmpty()) return {};
  std::vector<Term> terms;
  if (compared) terms.push_back(Term::differs);
  terms.insert(terms.end(), {Term::leader, Term::in_sync, Term::out_of_sync, Term::offline});
  if (level != Level::far)
    terms.insert(terms.end(), {Term::new_leader, Term::lagging, Term::epoch, Term::high_watermark, Term::uncommitted, Term::request, Term::answer, Term::ack,
                               Term::error, Term::divergent});
  Line line(room, f, 12);
  for (const Term t : terms)
    if (!line.add(t, 18, termText(t))) break;
  return line.centred();
}

std::vector<LegendEntry> recordsLegend(const QRectF& room, const Fonts& f, const api::Snapshot& s, const api::PartitionView& p) {
  if (room.isEmpty()) return {};
  const api::TopicView* topic = findTopic(s, p.id.topic);
  Line line(room.adjusted(4, 0, 0, 0), f, 15);
  for (const api::ProducerView& v : s.producers) {
    if (!topic || v.topic != topic->name) continue;
    line.add(Term::producer, 11, QStringLiteral("%1 (acks=%2)").arg(QString::fromStdString(v.name), acksWord(v.acks)), v.index);
  }
  if (s.records && !s.records->shares.empty())
    for (const Term t : {Term::shared_available, Term::shared_held, Term::shared_done, Term::shared_archived}) line.add(t, 16, termText(t));
  if (s.records && std::any_of(s.records->shares.begin(), s.records->shares.end(), [](const api::ShareGroupView& g) { return !g.letters_topic.empty(); }))
    line.add(Term::shared_archiving, 16, termText(Term::shared_archiving));
  if (p.compacted > 0) line.add(Term::record_compacted, 14, termText(Term::record_compacted));
  for (const Term t : {Term::record_committed, Term::record_uncommitted, Term::record_alone}) line.add(t, 14, termText(t));
  return line.fromLeft();
}

}  // namespace hw::ui::canvas
