#include "ui/canvas/layout/legend.h"

#include <set>

#include "core/api/source.h"
#include "ui/canvas/layout/cell_note.h"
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
    case Term::high_watermark: return CanvasText::tr("high watermark (HW)");
    case Term::uncommitted: return CanvasText::tr("uncommitted");
    case Term::divergent: return CanvasText::tr("divergent");
    case Term::epoch: return CanvasText::tr("records, by leader epoch");
    case Term::request: return CanvasText::tr("request");
    case Term::answer: return CanvasText::tr("response");
    case Term::ack: return CanvasText::tr("acknowledged");
    case Term::error: return CanvasText::tr("error");
    case Term::new_leader: return CanvasText::tr("new leader");
    case Term::lagging: return CanvasText::tr("lagging");
    case Term::position: return CanvasText::tr("consumer position");
    case Term::group_offset: return CanvasText::tr("group offset");
    case Term::list_leader: return CanvasText::tr("leader");
    case Term::list_in_isr: return CanvasText::tr("in the ISR");
    case Term::list_out_of_isr: return CanvasText::tr("not in the ISR");
    case Term::missing: return CanvasText::tr("not fetched");
    case Term::folded: return CanvasText::tr("folded records");
    case Term::deleted: return CanvasText::tr("deleted");
    case Term::differs: return CanvasText::tr("differs from the other run");
    case Term::producer: return CanvasText::tr("producer");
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
    case Term::divergent:
      return CanvasText::tr("Records that are not in the leader's log. They are truncated when this replica follows the leader again.");
    case Term::epoch: return CanvasText::tr("Each new leader starts a new epoch. A record's colour shows the epoch in which it was written.");
    case Term::request: return CanvasText::tr("A produce or fetch request in flight to a broker.");
    case Term::answer: return CanvasText::tr("A broker's response to a request.");
    case Term::ack: return CanvasText::tr("A successful produce response: the records are written as the producer's acks setting requires.");
    case Term::error: return CanvasText::tr("An error response. Hover over it to see the error.");
    case Term::new_leader: return CanvasText::tr("This replica was elected since your last action.");
    case Term::lagging: return CanvasText::tr("The follower is still in the ISR, but is at least 1 s behind or held back that long. acks=all waits for it.");
    case Term::position: return CanvasText::tr("The offset of the next record that a consumer reads.");
    case Term::group_offset: return CanvasText::tr("The offset that a consumer group has committed. A new owner of the partition starts there.");
    case Term::list_leader:
    case Term::list_in_isr:
    case Term::list_out_of_isr:
      return CanvasText::tr("The replica list shows broker ids in order. The first is the preferred leader. An election chooses the first replica that is running and in the ISR.");
    case Term::missing: return CanvasText::tr("The leader has these records, and this replica does not.");
    case Term::folded: return CanvasText::tr("Several records in the same state, drawn as one box with their number.");
    case Term::deleted: return CanvasText::tr("These offsets are below the log start offset. Retention or DeleteRecords removed their records.");
    case Term::differs: return CanvasText::tr("This item differs between the two runs shown side by side.");
    case Term::producer: return CanvasText::tr("The producer's records have this colour. Its acks setting determines when a write counts as successful.");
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
  }
  return {};
}

std::vector<Term> termsToLearn() {
  return {Term::leader, Term::new_leader, Term::in_sync, Term::lagging, Term::out_of_sync, Term::offline, Term::isr, Term::min_isr, Term::elr, Term::log_end,
          Term::list_in_isr, Term::high_watermark, Term::committed, Term::uncommitted, Term::missing, Term::folded, Term::epoch, Term::divergent, Term::alone,
          Term::deleted, Term::compacted, Term::position, Term::group_offset, Term::request, Term::answer, Term::ack,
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

/// Adds the marks that only some partitions have. A mark that comes and goes with each record does not count.
void addTermsInUse(const Scene& s, const api::PartitionView& p, const api::LogLandmarks& marks, std::set<Term>& out) {
  if (marks.start > 0) out.insert(Term::deleted);
  if (!marks.groups.empty()) out.insert({Term::position, Term::group_offset});
  int healthy = 0;
  for (const api::ReplicaView& r : p.replicas) {
    const CellNote note = cellNoteOf(*s.snapshot, s.layout.view, p, r);
    if (p.isr_known && !r.in_isr) out.insert(Term::list_out_of_isr);
    if (r.leo.v >= 0 && (note.lagging || !r.online || !r.in_isr)) out.insert(Term::missing);
    if (r.divergent_from.v >= 0) out.insert(Term::divergent);
    if (r.epochs.size() > 1) out.insert(Term::epoch);
    healthy += r.online && r.in_isr && !note.lagging;
  }
  if (healthy <= 1 && p.replicas.size() > 1 && marks.end > 0) out.insert(Term::alone);
}

}  // namespace

std::vector<LegendEntry> tableLegend(const Scene& s, const Fonts& f) {
  const Layout& l = s.layout;
  if (l.legend.isEmpty()) return {};
  std::set<Term> used;
  bool logs = false;
  for (std::size_t i = 0; i < s.labels.size(); ++i) {
    addTermsInUse(s, *partitionOf(*s.snapshot, l.rows[static_cast<std::size_t>(s.labels[i].row)]), s.scales[i].landmarks, used);
    logs = logs || s.scales[i].landmarks.end >= 0;
  }
  std::vector<Term> terms;
  const auto add = [&](std::initializer_list<Term> some, bool always) {
    for (const Term t : some)
      if (always || used.contains(t)) terms.push_back(t);
  };
  add({Term::differs}, s.compared.all != nullptr);
  // Larger cells name their state.
  const bool named = l.level == Level::close || l.level == Level::middle;
  add({Term::leader, Term::in_sync, Term::out_of_sync, Term::offline}, !named);
  if (named) {
    add({Term::list_leader, Term::list_in_isr}, true);
    add({Term::list_out_of_isr}, false);
  }
  if (logs) {
    add({Term::committed, Term::uncommitted, Term::high_watermark}, true);
    add({Term::missing, Term::alone, Term::divergent, Term::deleted}, false);
    add({Term::folded}, true);
    add({Term::position}, false);
    add({Term::request, Term::ack, Term::error, Term::answer}, api::has(*s.snapshot, api::Capability::internals));
    add({Term::group_offset, Term::epoch}, false);
  }
  Line line(l.legend, f, 12);
  for (const Term t : terms)
    if (!line.add(t, 18, termText(t))) break;
  return line.centred();
}

std::vector<LegendEntry> recordsLegend(const Scene& scene, const api::PartitionView& p, const Fonts& f) {
  const QRectF room = scene.layout.legend;
  if (room.isEmpty()) return {};
  const api::Snapshot& s = *scene.snapshot;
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
  if (p.compacted > 0) line.add(Term::compacted, 14, termText(Term::compacted));
  std::set<Term> used{Term::committed, Term::uncommitted, Term::folded};
  addTermsInUse(scene, p, scene.records->scale.landmarks, used);
  for (const Term t : {Term::committed, Term::uncommitted, Term::missing, Term::alone, Term::divergent, Term::deleted, Term::folded})
    if (used.contains(t)) line.add(t, 18, termText(t));
  return line.fromLeft();
}

}  // namespace hw::ui::canvas
