#include "ui/canvas/layout/records_words.h"

#include <QStringList>
#include <algorithm>

#include "core/api/source.h"
#include "core/base/search.h"
#include "core/explain/elections.h"
#include "core/explain/outlook.h"
#include "ui/canvas/layout/countdown.h"
#include "ui/canvas/layout/layout.h"
#include "ui/canvas/layout/legend.h"
#include "ui/canvas/layout/records_shares.h"
#include "ui/canvas/layout/replica_list.h"
#include "ui/shared/broker_words.h"
#include "ui/shared/coming.h"

namespace hw::ui::canvas {

using api::Told;

namespace {

bool isGone(const api::BrokerView& b) { return brokerIsDown(b) || b.state == api::BrokerState::paused; }

/// Its process is gone or hangs, and the controller has not found out.
bool isUnnoticed(const api::BrokerView& b) { return isGone(b) && b.registration != api::Registration::fenced && b.registration != api::Registration::none; }

QString inOneSentence(const QStringList& parts) {
  QString out;
  for (const QString& part : parts)
    if (!part.isEmpty()) out = out.isEmpty() ? part : CanvasText::tr("%1; %2").arg(out, part);
  return out;
}

ReplicaWords unnoticedWords(const api::Snapshot& s, const api::BrokerView& b, const api::ReplicaView& r) {
  ReplicaWords w{{brokerStateWord(b)}, {}, b.state == api::BrokerState::paused ? Icon::pause : Icon::cross, Tone::loss};
  QStringList why;
  if (r.leader) why << CanvasText::tr("unreachable leader, not yet fenced");
  else if (r.in_isr) why << CanvasText::tr("in the ISR, not yet fenced");
  w.short_why = why.value(0);
  why << CanvasText::tr("last heartbeat %1 ago, timeout %2").arg(durationText(s.now - b.last_heartbeat), durationText(b.session_timeout));
  w.why = inOneSentence(why);
  return w;
}

ReplicaWords goneWords(const api::Snapshot& s, const api::BrokerView& b, const api::PartitionView& p, const api::ReplicaView& r) {
  ReplicaWords w{{brokerStateWord(b)}, {}, Icon::cross, brokerStateTone(b)};
  if (b.state == api::BrokerState::paused) w.icon = Icon::pause;
  if (b.state == api::BrokerState::starting) w.icon = Icon::hourglass;
  const explain::AwaitedBrokers awaited = p.leader.v < 0 ? explain::awaited_brokers(p, s) : explain::AwaitedBrokers{};
  if (awaited.clean.contains(r.broker)) w.why = CanvasText::tr("has all committed records: can lead when it returns");
  else if (awaited.unclean.contains(r.broker)) w.why = CanvasText::tr("Kafka waits for it, and then elects the last known leader");
  else if (p.leader.v < 0 && (r.in_isr || r.in_elr)) w.why = CanvasText::tr("can lead only by unclean election");
  else if (r.in_isr) w.why = CanvasText::tr("still in the ISR");
  else if (b.previous_session_ends)
    w.why = CanvasText::tr("cannot register until its old session ends in %1").arg(coming::left(std::max(*b.previous_session_ends - s.now, Duration{})));
  else if (b.state == api::BrokerState::starting) w.why = CanvasText::tr("rejoins the ISR after catching up");
  else if (b.registration == api::Registration::fenced && b.state != api::BrokerState::stopped && api::has(s, api::Capability::internals)) w.why = CanvasText::tr("fenced and removed from the ISR");
  else if (p.isr_known) w.why = b.state == api::BrokerState::stopped ? CanvasText::tr("shut down, so not in the ISR") : CanvasText::tr("not in the ISR");
  return w;
}

ReplicaWords leaderWords(const api::Snapshot& s, const api::PartitionView& p, const QStringList& states) {
  ReplicaWords w{states, {}, Icon::crown, Tone::leader};
  if (const api::RecordsView* seen = recordsOf(s, p); seen && seen->leader_since.us > 0)
    w.why = CanvasText::tr("leader since %1").arg(clockText(seen->leader_since));
  // Kafka elects the first of Replicas that is alive and in the ISR.
  const auto first = std::find_if(p.replicas.begin(), p.replicas.end(), [](const api::ReplicaView& r) { return r.in_isr && r.online; });
  if (p.leader != p.preferred && !p.recovering && first != p.replicas.end() && first->leader)
    w.why = inOneSentence({w.why, CanvasText::tr("first in-sync replica in the list")});
  return w;
}

/// How far a living follower is, and what its leader makes of it.
ReplicaWords followerWords(const api::Snapshot& s, const api::PartitionView& p, const api::ReplicaView& r, const api::CloseReplica* close, const CellNote& note) {
  ReplicaWords w{cellStateTexts(r, note, false), {}, note.lagging ? Icon::hourglass : Icon::tick, note.lagging ? Tone::trouble : Tone::in_sync};
  if (!r.in_isr) w = {w.states, {}, Icon::warning, Tone::out_of_sync};
  if (!r.role_known) return {w.states, {}, Icon::question, Tone::text_dim};
  if (const auto left = r.in_isr ? untilOutOfIsr(s, p.id, r.broker) : std::nullopt) w = {countdownTexts(*left), {}, Icon::hourglass, Tone::trouble};
  for (const explain::ComingLeader& next : explain::coming_leaders(s))
    if (next.partition == p.id && next.broker == r.broker) w = {comingLeaderTexts(next.time_left), {}, Icon::crown, r.in_isr ? Tone::leader : Tone::loss};
  const api::BrokerView* leader = findBroker(s, p.leader);
  const api::BrokerView* own = findBroker(s, r.broker);
  const bool stops = own && own->state == api::BrokerState::shutting_down;
  const bool led = leader && !isGone(*leader);
  const bool timed = led && close && close->caught_up != kNever;
  const Duration late = timed ? s.now - close->caught_up : Duration{};
  const QString behind = CanvasText::tr("%1 behind").arg(countText(r.behind));
  QStringList why;
  if (p.leader.v < 0) {
    why << (r.in_isr || r.in_elr ? CanvasText::tr("can lead") : CanvasText::tr("can lead only by unclean election"));
  } else if (r.in_isr && r.behind > 0 && !led) {
    why << CanvasText::tr("%1, still in the ISR: no running leader to remove it").arg(behind);
  } else if (r.in_isr && r.behind > 0 && timed && note.lagging) {
    // Without the interval, the limit and the countdown seem to contradict each other.
    const QString limit = durationText(s.lag_time_max), every = durationText(s.isr_check_interval);
    w.short_why = s.isr_check_interval.us > 0 ? CanvasText::tr("limit %1, checked every %2").arg(limit, every) : CanvasText::tr("limit %1").arg(limit);
    why << CanvasText::tr("%1 for %2").arg(behind, durationText(late)) << w.short_why;
  } else if (!r.in_isr) {
    if (r.behind > 0) why << behind;
    if (!stops) why << (r.adding ? CanvasText::tr("being added") : CanvasText::tr("rejoins after catching up"));
  }
  if (stops) w = {{brokerStateWord(*own)}, {}, Icon::hourglass, Tone::trouble};
  if (stops) why << CanvasText::tr("a broker that shuts down leaves the ISR");
  if (r.frozen) why << CanvasText::tr("not fetching (frozen)");
  else if (r.slow.us > 0) why << CanvasText::tr("fetch delay %1").arg(durationText(r.slow));
  w.why = inOneSentence(why);
  return w;
}

QString acksName(api::Acks acks) { return QStringLiteral("acks=") + acksWord(acks); }

QString fateText(const api::RecordSum& sum) {
  const QString n = countText(sum.records), acks = acksName(sum.acks);
  if (sum.told == Told::nothing) return CanvasText::tr("%1 internal").arg(n);
  if (sum.held) return CanvasText::tr("%1 with %2 retried successfully").arg(n, acks);
  switch (sum.told) {
    case Told::acked: return CanvasText::tr("%1 with %2 acked but lost").arg(n, acks);
    case Told::waiting: return CanvasText::tr("%1 with %2 being retried").arg(n, acks);
    case Told::failed: return CanvasText::tr("%1 with %2 failed with a producer error").arg(n, acks);
    default: return CanvasText::tr("%1 with %2 lost").arg(n, acks);
  }
}

QString toldWord(Told told, bool held) {
  switch (told) {
    case Told::nothing: return {};
    case Told::waiting: return held ? CanvasText::tr("not acknowledged yet") : CanvasText::tr("not acknowledged: being retried");
    case Told::acked: return held ? CanvasText::tr("acknowledged to the producer") : CanvasText::tr("acked but lost");
    case Told::unconfirmed: return held ? CanvasText::tr("acks=0: no acknowledgement") : CanvasText::tr("lost, undetected by the producer (acks=0)");
    case Told::failed: return CanvasText::tr("the producer reported a failed send");
  }
  return {};
}

QString producerLine(const api::Snapshot& s, ProducerIndex index) {
  const api::ProducerView* p = findProducer(s, index);
  return p ? CanvasText::tr("producer %1").arg(QString::fromStdString(p->name)) : QString();
}

/// The first line tells the others from those of another record.
Html tipOf(const QString& first, const QStringList& others) {
  Html out = element("b", first);
  for (const QString& line : others)
    if (!line.isEmpty()) out += lineBreak() + line;
  return out;
}

}  // namespace

const api::RecordsView* recordsOf(const api::Snapshot& s, const api::PartitionView& p) {
  return s.records && s.records->partition == p.id ? s.records.get() : nullptr;
}

QStringList highWatermarkNames(const api::PartitionView& p, const api::LogLandmarks& marks) {
  const QString offset = offsetText(marks.high_watermark);
  QStringList names{CanvasText::tr("High watermark: offset %1").arg(offset), CanvasText::tr("HW %1").arg(offset), CanvasText::tr("HW")};
  if (!marks.leader_runs) names.prepend(CanvasText::tr("Last known high watermark %1").arg(offset));
  else if (knowsItsHighWatermarkLate(p.replicas[marks.reference]))
    names.prepend(CanvasText::tr("High watermark %1, last known to the new leader").arg(offset));
  return names;
}

UncommittedWords uncommittedWords(const api::Snapshot& s, const api::PartitionView& p, const api::LogLandmarks& marks) {
  const std::int64_t n = marks.leader_end - marks.high_watermark;
  if (n <= 0) return {};
  // A dead or former leader may have committed more than it wrote to its checkpoint or told its followers.
  if (!marks.leader_runs || knowsItsHighWatermarkLate(p.replicas[marks.reference])) return {{CanvasText::tr("Not known to be committed")}};
  UncommittedWords out{{CanvasText::tr("Uncommitted: %1 record(s)", nullptr, pluralOf(n)).arg(countText(n)), CanvasText::tr("Uncommitted")}};
  std::vector<BrokerId> awaited;
  for (const api::ReplicaView& r : p.replicas) {
    const bool holds_it = r.in_isr && !r.leader && r.leo.v >= 0 && r.leo.v <= marks.high_watermark;
    if (holds_it && explain::holds_up_commits(r.status())) awaited.push_back(r.broker);
  }
  const QString count = countText(n), brokers = brokersPhrase(awaited);
  // Since Kafka 3.7, the high watermark also stands still below min ISR, although every member of the ISR has the records.
  const bool all_have_more = none_of(p.replicas, [&](const api::ReplicaView& r) { return r.in_isr && r.leo.v <= marks.high_watermark; });
  if (!awaited.empty())
    out = {{CanvasText::tr("Uncommitted: %1 record(s) wait for %2", nullptr, pluralOf(n)).arg(count, brokers), CanvasText::tr("Waiting for %1").arg(brokers), out.forms.back()}, Tone::trouble};
  else if (p.under_min_isr && all_have_more && api::has(s, api::Capability::internals) && (p.isr.size() == 1 || n >= 3))
    out = {{CanvasText::tr("Uncommitted: %1 record(s) wait until the ISR has %2 replicas", nullptr, pluralOf(n)).arg(count).arg(p.min_isr),
            CanvasText::tr("Uncommitted: under min ISR"), out.forms.back()}, Tone::trouble};
  return out;
}

ReplicaWords replicaWords(const api::Snapshot& s, const api::PartitionView& p, const api::ReplicaView& r, const api::CloseReplica* close, const CellNote& note) {
  const api::BrokerView* b = findBroker(s, r.broker);
  if (!b) return {{replicaStatusWord(r.status())}, {}, Icon::broken, replicaTone(replicaState(r))};
  if (isUnnoticed(*b)) return unnoticedWords(s, *b, r);
  if (r.dir_offline) return {{CanvasText::tr("Offline")}, CanvasText::tr("Log directory offline"), Icon::broken, Tone::loss};
  if (!r.online) return goneWords(s, *b, p, r);
  return r.leader ? leaderWords(s, p, cellStateTexts(r, note)) : followerWords(s, p, r, close, note);
}

bool hasAlone(const api::PartitionView& p, const api::ReplicaView& r, const api::CloseReplica& close) {
  if (close.only_from.v < 0 || close.only_from >= r.leo || close.erased_from.v >= 0) return false;
  // A follower that is in sync has each record a few milliseconds later.
  return !r.online || none_of(p.replicas, [](const api::ReplicaView& other) { return other.status() == api::ReplicaStatus::in_sync; });
}

QString aloneText(const api::PartitionView& p, const api::ReplicaView& r, const api::CloseReplica& close) {
  const std::int64_t n = r.leo - close.only_from;
  const QString text = CanvasText::tr("%n record(s) only on broker %1", nullptr, pluralOf(n)).arg(r.broker.v);
  // Another leads without them.
  if (p.leader.v >= 0 && !r.leader)
    return (r.online ? CanvasText::tr("%1: truncated on its next fetch") : CanvasText::tr("%1: truncated when it returns")).arg(text);
  std::int64_t acked = 0;
  for (const api::RecordSum& sum : close.only)
    if (sum.told == Told::acked) acked += sum.records;
  return acked == 0 ? text : CanvasText::tr("%1, %2 of them acknowledged").arg(text, countText(acked));
}

QString leftOutCause(const api::LeftOutView& v) {
  if (v.cut.v >= 0) return CanvasText::tr("truncated on broker %1 at %2: not in the leader's log").arg(v.cut.v).arg(clockText(v.cut_at));
  if (v.leader == v.before || v.leader.v < 0) return CanvasText::tr("not in the leader's log since %1").arg(clockText(v.at));
  if (v.unclean) return CanvasText::tr("broker %1 was elected without them at %2 (unclean)").arg(v.leader.v).arg(clockText(v.at));
  return CanvasText::tr("broker %1 was elected without them at %2").arg(v.leader.v).arg(clockText(v.at));
}

LeftOutWords leftOutWords(const api::LeftOutView& v) {
  std::int64_t lost = 0;
  LeftOutWords out;
  for (const api::RecordSum& sum : v.sums) {
    const bool safe = !isLostRecord(sum.told, sum.held);
    lost += safe ? 0 : sum.records;
    QString& parts = safe ? out.safe : out.lost;
    parts = parts.isEmpty() ? fateText(sum) : CanvasText::tr("%1, %2").arg(parts, fateText(sum));
  }
  // The sum stands before those that are lost, or where none are, before the others.
  QString& first = out.lost.isEmpty() && !out.safe.isEmpty() ? out.safe : out.lost;
  const QString all = lost > 0 ? CanvasText::tr("%1 lost").arg(countText(lost)) : CanvasText::tr("%1 missing").arg(countText(v.records));
  first = first.isEmpty() ? all : CanvasText::tr("%1: %2").arg(all, first);
  return out;
}

bool wereAllSentAgain(const api::LeftOutView& v) {
  return !v.sums.empty() && all_of(v.sums, [](const api::RecordSum& sum) { return sum.held; });
}

QString leftOutSum(const api::LeftOutView& v) {
  if (wereAllSentAgain(v)) return CanvasText::tr("Nothing lost: %n record(s) sent again", nullptr, pluralOf(v.records));
  const LeftOutWords words = leftOutWords(v);
  if (words.lost.isEmpty() || words.safe.isEmpty()) return words.lost + words.safe;
  return CanvasText::tr("%1, %2").arg(words.lost, words.safe);
}

QString recordsControlName(const api::Snapshot& s, const Control& c) {
  if (c.kind == ControlKind::records_shares) {
    if (s.records)
      for (const api::ShareGroupView& g : s.records->shares)
        if (QString::fromStdString(g.group) == c.target.group) return sharesSentence(g);
    return {};
  }
  const api::PartitionView* p = findPartition(s, c.target.partition);
  if (!p) return {};
  const api::RecordsView* seen = recordsOf(s, *p);
  if (c.kind == ControlKind::records_gone)
    return seen && seen->left_out ? inOneSentence({leftOutSum(*seen->left_out), leftOutCause(*seen->left_out)}) : QString();
  if (c.kind == ControlKind::records_head) {
    const QString leader = p->leader.v < 0 ? CanvasText::tr("No leader.") : CanvasText::tr("Leader: broker %1.").arg(p->leader.v);
    return QStringLiteral("%1. %2 %3").arg(QString::fromStdString(p->name), leader, replicaListSentence(*p));
  }
  const api::ReplicaView* r = findReplica(*p, c.target.broker);
  if (!r) return {};
  const api::CloseReplica* close = seen ? first_where(seen->replicas, [r](const auto& x) { return x.broker == r->broker; }) : nullptr;
  const ReplicaWords words = replicaWords(s, *p, *r, close, cellNoteOf(s, {}, *p, *r));
  QStringList parts{words.states.value(0)};
  if (!words.why.isEmpty()) parts << words.why;
  parts << CanvasText::tr("log end offset %1, high watermark %2").arg(offsetText(r->leo.v), offsetText(r->hw.v));
  if (close && hasAlone(*p, *r, *close)) parts << aloneText(*p, *r, *close);
  return CanvasText::tr("Broker %1: %2").arg(r->broker.v).arg(inOneSentence(parts));
}

Html recordTip(const api::Snapshot& s, const api::PartitionView& p, const api::RecordView& v) {
  const api::RecordCell& c = v.cell;
  const auto line = [](const QString& name, const std::string& value) { return value.empty() ? QString() : name.arg(QString::fromStdString(value)); };
  const QString value = c.compacted ? CanvasText::tr("removed by compaction, which keeps only the newest record of each key")
                        : c.tombstone ? CanvasText::tr("tombstone: a null value that deletes the key") : line(CanvasText::tr("value %1"), c.value);
  QStringList others{line(CanvasText::tr("key %1"), c.key), value, line(CanvasText::tr("headers %1"), v.headers),
                producerLine(s, c.producer), CanvasText::tr("leader epoch %1, written %2").arg(c.epoch.v).arg(clockText(v.written)),
                toldWord(v.told, true),
                v.duplicate_of.v >= 0 ? CanvasText::tr("duplicate of offset %1").arg(offsetText(v.duplicate_of.v)) : QString(),
                v.is_reordered ? termMeaning(Term::reordered) : QString(),
                any_of(p.replicas, [&](const api::ReplicaView& r) { return r.leader && c.offset < r.hw; })
                    ? CanvasText::tr("below the high watermark: visible to consumers")
                    : CanvasText::tr("not below the leader's high watermark: not visible to consumers")};
  if (const api::RecordsView* seen = recordsOf(s, p))
    for (const api::ShareGroupView& g : seen->shares) others << sharedLine(g, c.offset);
  return tipOf(CanvasText::tr("offset %1").arg(offsetText(c.offset.v)), others);
}

Html barTip(const RecordBox& b) {
  const QString first = offsetText(b.offset);
  const QString title = b.count == 1 ? CanvasText::tr("offset %1").arg(first)
                                     : CanvasText::tr("Offsets %1 to %2").arg(first, offsetText(b.offset + b.count - 1));
  const bool opens = b.count > 1 && b.look != Term::deleted;
  return tipOf(title, {termText(b.look), opens ? CanvasText::tr("Click to show these records.") : QString()});
}

Html goneTip(const api::Snapshot& s, const api::GoneRecord& g) {
  return tipOf(CanvasText::tr("former offset %1").arg(offsetText(g.offset.v)),
               {producerLine(s, g.producer), g.held ? CanvasText::tr("retried successfully") : toldWord(g.told, false)});
}

}  // namespace hw::ui::canvas
