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
    case Term::differs: return CanvasText::tr("not the same on the other side");
    case Term::producer: return CanvasText::tr("producer");
    case Term::record_committed: return CanvasText::tr("committed");
    case Term::record_alone: return CanvasText::tr("only one broker has it");
    case Term::record_compacted: return CanvasText::tr("gone by compaction");
    case Term::shared_available: return CanvasText::tr("available");
    case Term::shared_held: return CanvasText::tr("held by a member");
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
    case Term::leader: return CanvasText::tr("Takes all writes to the partition; the others copy from it.");
    case Term::in_sync: return CanvasText::tr("In the ISR: it keeps up with the leader. It may lead next, and acks=all waits for it.");
    case Term::out_of_sync: return CanvasText::tr("Not in the ISR: it still copies, but is behind, and acks=all does not wait for it.");
    case Term::offline: return CanvasText::tr("Its broker is gone. What it has written stays on its disk.");
    case Term::high_watermark:
      return CanvasText::tr("The records before it are committed: every in-sync replica has them. Consumers read no further.");
    case Term::uncommitted:
    case Term::record_uncommitted:
      return CanvasText::tr("Written by the leader, not yet by every in-sync replica. No consumer sees it, and it can still be lost.");
    case Term::divergent:
      return CanvasText::tr("Records that the leader's log does not have. They are cut off when this replica follows it again.");
    case Term::epoch: return CanvasText::tr("Each new leader begins a new epoch. A record keeps the colour of the one it was written in.");
    case Term::request: return CanvasText::tr("A message on its way to a broker: records, or the question for them.");
    case Term::answer: return CanvasText::tr("What a broker sends back.");
    case Term::ack: return CanvasText::tr("The answer to a producer: its records are written, as far as its acks asked for.");
    case Term::error: return CanvasText::tr("An answer that says no. Point at it to see which error it is.");
    case Term::new_leader: return CanvasText::tr("This replica was elected since your last action.");
    case Term::lagging: return CanvasText::tr("The follower is still in the ISR, but its fetches are slow. acks=all waits for it.");
    case Term::differs: return CanvasText::tr("Two runs are shown beside each other, and here they are not alike.");
    case Term::producer: return CanvasText::tr("Its records have this colour. acks says what it waits for before it takes a record as written.");
    case Term::record_committed: return CanvasText::tr("Every in-sync replica has it. Consumers may read it.");
    case Term::record_alone: return CanvasText::tr("If this broker is lost, or another one leads, the record is gone.");
    case Term::record_compacted: return CanvasText::tr("There is a newer record of its key. In a compacted topic only that one stays; offsets do not change.");
    case Term::shared_available: return CanvasText::tr("The next member of the share group that asks may get it.");
    case Term::shared_held: return CanvasText::tr("One member of the share group works on it. No other gets it until that one answers or its lock is over.");
    case Term::shared_done: return CanvasText::tr("The share group has finished with it. It stays in the log, for other groups.");
    case Term::shared_archiving: return CanvasText::tr("The share group has given it up. Its start offset waits here until the leader has written a dead letter, or has failed to.");
    case Term::shared_archived: return CanvasText::tr("It was rejected, or given out too often: the share group never gets it again.");
    case Term::isr:
      return CanvasText::tr("In-sync replicas: the leader and those that keep up with it. Whoever has not caught up for replica.lag.time.max.ms leaves.");
    case Term::min_isr: return CanvasText::tr("min.insync.replicas: with fewer in the ISR, writes with acks=all are refused.");
    case Term::elr:
      return CanvasText::tr("Eligible leader replicas: they left the ISR when it was already too small, have every committed record, and may lead without loss.");
    case Term::log_end: return CanvasText::tr("The offset that the next record will get.");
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
