#include "ui/canvas/layout/side_layout.h"
#include "core/explain/replica_status.h"
#include "ui/canvas/layout/verdict.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/api/client_views.h"
#include "core/api/source.h"
#include "core/base/search.h"
#include "core/explain/reruns.h"
#include "ui/canvas/layout/client_notes.h"
#include "ui/canvas/layout/died_card.h"
#include "ui/language/core_text.h"
#include "ui/shared/client_words.h"
#include "ui/shared/cost_words.h"
#include "ui/shared/incident_words.h"
#include "ui/shared/lag_text.h"

namespace hw::ui::canvas {

namespace {

/// Clients of a real cluster are started elsewhere; a lab gives its brokers load.
bool mayStart(const api::Snapshot& s) { return api::has(s, api::Capability::processes); }

constexpr double kPad = 11;

struct LedgerLine {
  QStringList labels;  // the longest first
  std::int64_t value;
  Tone tone;
  bool always;
  bool is_lower_bound = false;
};

/// How many counters a producer's card shows.
enum class Counters { all, usual, fewest, none };

bool hasStalled(const api::ProducerView& p) { return p.longest_ack_wait > api::kUsualWait + millis(p.linger_ms); }

bool lacksLeader(const api::Snapshot& s, const std::string& topic) {
  const auto is_down = [](const auto& p) { return explain::status_of(*p) >= explain::PartitionStatus::unreachable_leader; };
  return any_of(s.topics, [&](const auto& t) { return t->name == topic && any_of(t->partitions, is_down); });
}

std::vector<LedgerLine> ledgerLines(const api::Snapshot& s, const api::ProducerView& p, Counters counters) {
  const bool full = counters == Counters::all, fewest = counters == Counters::fewest;
  const api::LedgerView& l = p.ledger;
  static const api::PendingRecordsView nothing;
  const api::PendingRecordsView& pending = p.pending ? *p.pending : nothing;
  // The count includes records that expired in the buffer.
  const bool shows_sent = full || (p.acks == api::Acks::none && l.failed == 0);
  // One line says why the records of the verdict are at risk. Other counts would seem to contradict it.
  const std::int64_t on_one_broker = full || pending.acked_on_one_broker == pending.acked_at_risk ? pending.acked_on_one_broker : 0;
  const std::int64_t uncommitted = full || (on_one_broker == 0 && pending.acked_uncommitted == pending.acked_at_risk) ? pending.acked_uncommitted : 0;
  // A healthy producer has a record under way for a few milliseconds, and the count would only flicker.
  const bool waits = waitsTooLong(s, p) || p.wait || p.draining > 0 || p.undelivered > 0 || p.ack_latency > millis(100);
  // A new leader's high watermark can be below records that were committed.
  QStringList uncommitted_labels{CanvasText::tr("Above the HW")};
  if (p.acks != api::Acks::none) uncommitted_labels.prepend(CanvasText::tr("Acked, above the HW"));
  std::vector<LedgerLine> all{
      {{CanvasText::tr("Sent")}, shows_sent ? l.sent : 0, Tone::text, shows_sent && !fewest},
      {{CanvasText::tr("Acked")}, l.acked, Tone::text, p.acks != api::Acks::none && !fewest},
      // A partition without a running leader has no high watermark to count from.
      {uncommitted_labels, uncommitted, Tone::notice, false, uncommitted > 0 && lacksLeader(s, p.topic)},
      {{CanvasText::tr("On one broker only"), CanvasText::tr("One replica")}, on_one_broker, Tone::notice, false},
      {{CanvasText::tr("Waiting")}, waits || s.paused ? p.unanswered : 0, waits ? Tone::notice : Tone::text, !p.real && p.running && !fewest},
      {{CanvasText::tr("Sent, not acked")}, p.record ? p.record->real.unacknowledged : 0, Tone::notice, false},
      {{p.real ? CanvasText::tr("Written, not acked") : CanvasText::tr("Failed but written")}, l.kept_unacked, l.kept_unacked > 0 ? Tone::notice : Tone::text, full},
      {{CanvasText::tr("Out of order")}, l.out_of_order, Tone::notice, false},
      {{CanvasText::tr("Sent with acks=0"), CanvasText::tr("With acks=0")}, p.acks == api::Acks::none && l.unconfirmed == l.sent ? 0 : l.unconfirmed, Tone::text, false}};
  std::erase_if(all, [](const LedgerLine& x) { return !x.always && x.value == 0; });
  return all;
}

QString latencyText(const api::Snapshot& s, const api::ProducerView& p) {
  if (p.acks == api::Acks::none) return CanvasText::tr("no acks");
  if (waitsTooLong(s, p)) return QStringLiteral("> ") + CostWords::seconds(secs(explain::time_overdue(p, s.now).ms() / 1000));
  if (p.wait && p.wait->is_stall) return CanvasText::tr("no acks");
  const bool is_exact = !p.record || !p.record->real.latency_is_lower_bound;
  return p.ack_latency.us > 0 ? lagText(CostWords::latency(p.ack_latency), 1, is_exact) : CanvasText::tr("unknown");
}

// "librdkafka 2.0.2"; clients that say nothing of themselves are just real.
template <class Client>
QString realText(const Client& client) {
  if (!client.running) return CanvasText::tr("disconnected");
  if (client.record && client.record->real.is_cut_off) return CanvasText::tr("connection lost");
  return client.software.empty() ? CanvasText::tr("real client") : QString::fromStdString(client.software);
}

/// The width for that text on a card of width `w`. A library's name can be long, and gives way to the client's own.
template <class Client>
double realTextWidth(const Client& client, double w, const Fonts& f) {
  const double spare = w - 2 * kPad - 26 - f.width(FontRole::body_bold, QString::fromStdString(client.name));
  return realText(client) == QString::fromStdString(client.software) ? std::clamp(spare, w * 0.3, w * 0.62) : w * 0.62;
}

/// The first of the words that has room, in bold if it can be; else the last ones cut short.
TextBox fitting(const Fonts& f, const QStringList& words, bool loud, Tone tone, double x, double y, double room, double h) {
  const FontRole role = loud && !f.fitting(FontRole::small_bold, words, room).isEmpty() ? FontRole::small_bold : FontRole::small;
  return textAt(f, role, tone, f.first(role, words, room), x, y, room, h);
}

/// Where a producer's newest answer stands, between `left` and `right`; returns where the card goes on.
double layoutVerdict(ProducerCard& c, const Verdict& v, double left, double right, double y, const Fonts& f) {
  if (v.words.isEmpty()) return y;
  const double line = f.height(FontRole::small) + 1;
  c.verdict = QRectF(left - 5, y, right - left + 10, line + 3);
  c.verdict_glyph = QRectF(left, c.verdict.center().y() - (line - 4) / 2, line - 4, line - 4);
  c.verdict_icon = v.icon;
  c.verdict_tone = v.tone;
  const double x = c.verdict_glyph.right() + 5, room = right + 3 - x;
  if (v.wraps) {
    c.verdict.setHeight(3);
    for (const QString& part : f.wrap(FontRole::small_bold, v.words.front(), room, 3)) {
      c.texts.push_back(textAt(f, FontRole::small_bold, v.tone, part, x, c.verdict.bottom() - 1.5, room, line));
      c.verdict.setHeight(c.verdict.height() + line);
    }
  } else {
    c.texts.push_back(fitting(f, v.words, v.loud(), v.tone, x, c.verdict.top(), room, c.verdict.height()));
  }
  return c.verdict.bottom() + 4;
}

/// Adds the lines of the details. Returns where the card goes on.
double layoutCounters(ProducerCard& c, const api::Snapshot& s, Counters counters, double left, double right, double y,
                      const Fonts& f) {
  const api::ProducerView& p = s.producers[static_cast<std::size_t>(c.index)];
  const double line = f.height(FontRole::small) + 1, w = right - left + 2 * kPad;
  const auto addLine = [&](const QStringList& labels, const QString& value, FontRole font, Tone tone) {
    c.texts.push_back(textEndingAt(f, font, tone, value, right, y, w / 2, line));
    c.texts.push_back(fitting(f, labels, false, Tone::text_dim, left, y, c.texts.back().rect.left() - 4 - left, line));
    y += line;
  };
  if ((p.running && p.acks != api::Acks::none) || counters != Counters::fewest)
    addLine({CanvasText::tr("Latency")}, latencyText(s, p), FontRole::mono, waitsTooLong(s, p) ? Tone::notice : Tone::text);
  for (const LedgerLine& l : ledgerLines(s, p, counters))
    addLine(l.labels, (l.is_lower_bound ? QStringLiteral("\u2265") : QString()) + countText(l.value), FontRole::mono, l.tone);
  if (!p.rack.empty()) addLine({CanvasText::tr("Rack")}, QString::fromStdString(p.rack), FontRole::small, Tone::text);
  // What a stall has cost stays on the card when it is over.
  if (counters != Counters::fewest && hasStalled(p))
    addLine({CanvasText::tr("Slowest record"), CanvasText::tr("Slowest")},
            lagText(durationText(millis(p.longest_ack_wait.ms() / 100 * 100)), 1, !p.real), FontRole::small_bold, Tone::notice);
  return y;
}

ProducerCard layoutProducer(const api::Snapshot& s, int index, double x, double y, double w, Counters counters, bool sends,
                            bool compares, const Fonts& f) {
  const api::ProducerView& p = s.producers[static_cast<std::size_t>(index)];
  ProducerCard c;
  c.index = index;
  const double left = x + kPad, right = x + w - kPad, top = y;
  y += 9;
  const double head = f.height(FontRole::body_bold);
  c.dot = QRectF(left, y + head / 2 - 5, 10, 10);
  const QString rate = p.real ? realText(p)
                              : p.takes_input ? QStringLiteral(">") : p.one_shot ? CanvasText::tr("once") : p.running ? CanvasText::tr("offers %1").arg(rateText(p.has_offered_all ? 0 : p.rate_per_s)) : CanvasText::tr("stopped");
  const QString name = QString::fromStdString(p.name);
  double end = right;
  // What it does is said where its name stays whole.
  const bool is_plain = counters == Counters::none && p.running && !p.one_shot;
  if (p.real || (!is_plain && f.width(FontRole::body_bold, name) + f.width(FontRole::small, rate) + 8 <= right - left - 16)) {
    c.texts.push_back(textEndingAt(f, FontRole::small, Tone::text_dim, rate, right, y, p.real ? realTextWidth(p, w, f) : w / 2, head));
    end = c.texts.back().rect.left() - 8;
  }
  c.texts.push_back(textAt(f, FontRole::body_bold, Tone::text, name, left + 16, y, end - left - 16, head));
  y += head + 5;
  const double seg_h = 22 * f.controlScale();
  c.texts.push_back(textAt(f, FontRole::control, Tone::text_dim, CanvasText::tr("acks"), left, y, 60, seg_h));
  const double seg_x = c.texts.back().rect.right() + 9, seg_w = (right - seg_x) / 3;
  for (int i = 0; i < 3; ++i) c.acks[static_cast<std::size_t>(i)] = QRectF(seg_x + i * seg_w, y, seg_w, seg_h);
  y += seg_h;
  if (sends) {
    const Control send{QStringLiteral("producer/%1/send").arg(name), ControlKind::send_record,
                       QRectF(left, y + 7, right - left, seg_h), Selection::ofProducer(p.index)};
    addCardButton(c, send, CanvasText::tr("Send one"), f);
    y += seg_h + 7;
  }
  // The lines below come and go, and would move the button under the pointer.
  if (compares) {
    const Control compare{QStringLiteral("reruns"), ControlKind::rerun, QRectF(left, y + 5, right - left, seg_h),
                          Selection::ofProducer(p.index)};
    addCardButton(c, compare, CanvasText::tr("Compare settings"), f);
    y += seg_h + 6;
  }
  Verdict verdict = verdictOf(s, p);
  if (counters == Counters::none && !verdict.brief.isEmpty()) verdict.words = {verdict.brief};
  y = layoutVerdict(c, verdict, left, right, y + 7, f);
  if (counters != Counters::none) y = layoutCounters(c, s, counters, left, right, y, f);
  ClientNotes notes(c.texts, c.indicators, f, {left, y}, right - left);
  notes.addOutcome(s, p, counters < Counters::fewest);
  notes.addSingleRecord(p);
  notes.addInjected(s, p.name);
  c.rect = QRectF(x, top, w, notes.bottom() + 5 - top);
  return c;
}

void layoutLeft(SideLayout& out, const api::Snapshot& s, const Layout& l, const Fonts& f, double bottom) {
  const double x = l.left.left(), w = l.left.width(), head = f.height(FontRole::heading) + 6;
  const double button = 22 * f.controlScale();
  if (l.view.buttons && mayStart(s)) out.add_producer = QRectF(l.left.right() - button, l.left.top() + 1, button, button);
  out.titles.push_back(textAt(f, FontRole::heading, Tone::text_dim, CanvasText::tr("Producers"), x + 2, l.left.top(),
      w - button - 8,
                              button));
  out.left_clip = QRectF(x - 4, l.left.top() + head + 4, w + 8, std::max(20.0, bottom - l.left.top() - head - 4));
  const auto place = [&](Counters counters, double scroll) {
    out.producers.clear();
    double y = out.left_clip.top() + 2 - scroll;
    for (int i = 0; i < static_cast<int>(s.producers.size()); ++i) {
      const api::ProducerView& p = s.producers[static_cast<std::size_t>(i)];
      const bool sends = l.view.buttons && api::has(s, api::Capability::simulation_commands) && !p.real && !p.one_shot;
      const bool reruns = l.view.buttons && explain::producer_to_rerun(s) == &s.producers[static_cast<std::size_t>(i)];
      out.producers.push_back(layoutProducer(s, i, x, y, w, counters, sends, reruns && l.view.offers_comparison, f));
      y = out.producers.back().rect.bottom() + 10;
    }
    return y - 10 + scroll - out.left_clip.top();
  };
  const auto fits = [&](Counters counters) { return place(counters, 0) <= out.left_clip.height(); };
  // Counters give way before a card is cut off. A long list must scroll anyway, and keeps the usual ones.
  if (l.view.details ? !fits(Counters::all) && !fits(Counters::usual) && !fits(Counters::fewest) : !fits(Counters::none)) {
    const bool is_short = s.producers.size() <= 3;
    const Counters counters = !l.view.details ? Counters::none : is_short ? Counters::fewest : Counters::usual;
    out.max_left_scroll = place(counters, 0) - out.left_clip.height() + 4;
    place(counters, std::min(l.view.left_scroll, out.max_left_scroll));
  }
  if (s.producers.empty())
    out.titles.push_back(textAt(f, FontRole::small, Tone::text_dim, !mayStart(s) ? CanvasText::tr("not reported") : CanvasText::tr("none yet"), x + 2, out.left_clip.top(), w));
}

bool showsLag(const api::ConsumerView& v) {
  return !v.share && ((v.running && !v.assigned.empty()) || (v.lingering && !v.lingering->partitions.empty()));
}

/// Whether the consumer has a status that says more than its lag would.
bool hasReadStatus(const api::Snapshot& s, const api::ConsumerView& v) {
  const bool is_held = any_of(v.assigned, [](const api::AssignedPartition& a) { return a.last_stable.v >= 0; });
  const explain::ReadProgress progress = explain::read_progress_of(s, v);
  return !is_held && progress.kind != explain::ReadProgress::Kind::behind && !CostWords::readProgress(progress, v, s).isEmpty();
}

/// The card of a group's only member shows all of its lag, so the heading does not repeat it.
bool showsTotalLag(const api::Snapshot& s, const api::GroupView& g) {
  if (g.coordinator.v < 0) return false;
  const auto is_member = [&g](const api::ConsumerView& v) { return v.group == g.id && (v.running || v.lingering); };
  if (g.share || count_if(s.consumers, is_member) != 1) return true;
  // A real group can have offsets for topics that its member does not read.
  return !api::has(s, api::Capability::internals) && groupLag(s, g).records != std::ranges::find_if(s.consumers, is_member)->lag;
}

/// The word beside a consumer's name. It is empty while the consumer is a stable member.
std::pair<QString, Tone> consumerState(const api::Snapshot& s, const api::ConsumerView& v) {
  if (v.real) return {realText(v), Tone::text_dim};
  if (!v.running && v.lingering && v.lingering->killed) return {CanvasText::tr("killed"), Tone::loss};
  if (!v.running) return {CanvasText::tr("not running"), Tone::text_dim};
  if (isConnecting(s, v)) return {CanvasText::tr("connecting"), Tone::text_dim};
  const bool calm = v.standing == api::ConsumerState::stable || v.standing == api::ConsumerState::idle;
  return {calm ? QString() : coreSaid(v.state), Tone::notice};
}

/// The longest form is first.
QStringList unassignedWords(const api::Snapshot& s, const api::ConsumerView& v) {
  const api::GroupView* group = findGroup(s, v.group);
  // Only the coordinator knows whether a stopped or real consumer is still a member.
  if ((!v.running || v.real) && !v.group.empty() && (!group || group->coordinator.v < 0)) return {CanvasText::tr("assignment unknown")};
  if (v.running && v.standing == api::ConsumerState::idle) return {CanvasText::tr("idle: no free partition"), CanvasText::tr("no partition")};
  if (isConnecting(s, v) || (v.running && v.standing == api::ConsumerState::joining)) return {CanvasText::tr("waiting for partitions"), CanvasText::tr("no partition")};
  return {CanvasText::tr("no partition")};
}

ConsumerCard layoutConsumer(const api::Snapshot& s, int index, double x, double y, double w, bool details, const Fonts& f) {
  const api::ConsumerView& v = s.consumers[static_cast<std::size_t>(index)];
  ConsumerCard c;
  c.index = index;
  c.idle = v.running && v.standing == api::ConsumerState::idle;
  const double left = x + kPad, right = x + w - kPad, top = y, line = f.height(FontRole::small) + 1;
  y += 8;
  const double head = f.height(FontRole::body_bold);
  c.dot = QRectF(left, y + head / 2 - 5, 10, 10);
  const auto [state, state_tone] = consumerState(s, v);
  double room = right - left - 16;
  const double state_width = f.width(FontRole::small, state);
  const bool cuts_name =
      v.software.empty() && f.width(FontRole::body_bold, QString::fromStdString(v.name)) + 8 + state_width > room;
  const bool is_state_below = v.real ? cuts_name : state_width > w / 2;
  if (!state.isEmpty() && !is_state_below) {
    c.texts.push_back(textEndingAt(f, FontRole::small, state_tone, state, right, y, v.real ? realTextWidth(v, w, f) : w / 2, head));
    room = c.texts.back().rect.left() - 8 - left - 16;
  }
  c.texts.push_back(textAt(f, FontRole::body_bold, Tone::text, QString::fromStdString(v.name), left + 16, y, room, head));
  y += head + 2;
  const auto addLine = [&](FontRole role, Tone tone, const QStringList& forms) {
    c.texts.push_back(textAt(f, role, tone, f.first(role, forms, right - left), left, y, right - left, line));
    y += line;
  };
  if (is_state_below) addLine(FontRole::small, state_tone, {state});
  // The wires show the partitions of the only consumer.
  if (!v.assigned.empty() && (details || s.consumers.size() > 1)) {
    const QString word = v.assigned.size() == 1 ? CanvasText::tr("partition %1") : CanvasText::tr("partitions %1");
    addLine(FontRole::small, Tone::text, {word.arg(partitionNumbersText(v.assigned)), CanvasText::tr("%n partition(s)", nullptr, static_cast<int>(v.assigned.size()))});
  } else if (v.assigned.empty() && !v.lingering && (details || state.isEmpty() || v.real)) {
    addLine(FontRole::small, Tone::text_dim, unassignedWords(s, v));
  }
  ClientNotes session(c.texts, c.indicators, f, {left, y}, right - left);
  session.addSession(v, s.now);
  y = session.bottom();
  if (!v.assigned.empty() && v.share) {
    addLine(FontRole::small_bold, v.held > 0 ? Tone::packet_consume : Tone::text_dim, {CanvasText::tr("%n record(s) acquired", nullptr, pluralOf(v.held))});
  } else if (showsLag(v) && (details || !hasReadStatus(s, v))) {
    Lag behind = consumerLag(s, v);
    // A stalled consumer does not see the records that wait for it, and an election may have replaced the log of its positions.
    if (behind.records == 0 && v.wait && v.wait->is_stall) behind = {0, false};
    const bool large = behind.records > 100;
    const bool is_fetching = behind.records > 0 && explain::read_progress_of(s, v).is_up_to_date();
    addLine(large ? FontRole::small_bold : FontRole::small, large ? Tone::notice : Tone::text_dim,
            {is_fetching ? CanvasText::tr("Lag: fetching %1 new").arg(countText(behind.records)) : CanvasText::tr("Lag: %1").arg(lagRecordsText(behind))});
    const QRectF lag = c.texts.back().rect;
    // An open transaction holds it back before the high watermark.
    const bool held = any_of(v.assigned, [](const api::AssignedPartition& a) { return a.last_stable.v >= 0; });
    const QString reads = CanvasText::tr("reads ≤ LSO");
    if (held && f.width(FontRole::small, reads) < right - lag.right() - 8)
      c.texts.push_back(textEndingAt(f, FontRole::small, Tone::text_dim, reads, right, lag.top(), right - left, line));
  }
  ClientNotes notes(c.texts, c.indicators, f, {left, y}, right - left);
  notes.addConsumer(s, v, details);
  notes.addInjected(s, v.name);
  c.rect = QRectF(x, top, w, notes.bottom() + 7 - top);
  return c;
}

GroupHeading layoutGroup(const api::Snapshot& s, const api::GroupView& g, double x, double y, double w, bool details,
                         const Fonts& f) {
  GroupHeading h;
  h.id = QString::fromStdString(g.id);
  const double line = f.height(FontRole::small) + 1, head = f.height(FontRole::body_bold) + 1;
  const bool calm = g.standing == api::GroupState::stable || g.standing == api::GroupState::empty;
  // Consumers that assign partitions themselves have no group, and need no coordinator.
  const QString title = g.id.empty() ? CanvasText::tr("No group") : CanvasText::tr("group %1").arg(h.id);
  h.texts.push_back(textAt(f, FontRole::small, Tone::text_dim, title, x + 2, y, w - 4, head));
  h.rect = QRectF(x, y, w, head);
  if (g.id.empty()) return h;
  // The card of a group's only member has its state.
  const std::ptrdiff_t members = std::ranges::count(s.consumers, g.id, &api::ConsumerView::group);
  const bool shows_state = details || (!calm && members != 1);
  const QString state = shows_state ? QString::fromStdString(g.state) : QString();
  const double after = h.texts.back().rect.right() + 8;
  QString second = g.share ? CanvasText::tr("share group") : details ? QString::fromStdString(g.assignor) : QString();
  if (shows_state && f.width(FontRole::small, state) < x + w - 2 - after)
    h.texts.push_back(textEndingAt(f, FontRole::small, calm ? Tone::good : Tone::notice, state, x + w - 2, y, w, head));
  else if (shows_state)
    second = second.isEmpty() ? state : state + QStringLiteral(" · ") + second;
  const auto addLine = [&](FontRole role, Tone tone, const QStringList& forms) {
    h.texts.push_back(textAt(f, role, tone, f.first(role, forms, w - 4), x + 2, h.rect.bottom(), w - 4, line));
    h.rect.setHeight(h.rect.height() + line);
  };
  if (g.starting && details)
    addLine(FontRole::small, Tone::text_dim, {CanvasText::tr("finding its coordinator"), CanvasText::tr("connecting")});
  else if (g.coordinator.v < 0 && !g.starting && (details || members != 1))
    addLine(FontRole::small_bold, Tone::loss, {CanvasText::tr("no coordinator")});
  else if (details || !second.isEmpty())
    addLine(FontRole::small, Tone::text_dim, {second});
  if (showsTotalLag(s, g) && (details || members == 0 || g.share || s.source))
    addLine(FontRole::small, Tone::text_dim, {CanvasText::tr("Total lag: %1").arg(lagRecordsText(groupLag(s, g)))});
  ClientNotes notes(h.texts, h.indicators, f, {x + 2, h.rect.bottom()}, w - 4);
  notes.addProcessing(g);
  notes.addStoppedPartitions(s, g);
  h.rect.setBottom(notes.bottom());
  return h;
}

/// Returns where the producers must end. An empty consumer column is one line at the foot of theirs.
double layoutRight(SideLayout& out, const api::Snapshot& s, const Layout& l, const Fonts& f, const Selection& selection) {
  const double head = f.height(FontRole::heading) + 6, button = 22 * f.controlScale();
  const bool is_empty = l.right.width() == 0;
  const QRectF column = is_empty ? l.left.adjusted(0, l.left.height() - head, 0, 0) : l.right;
  const double x = column.left(), w = column.width();
  if (l.view.buttons && mayStart(s)) out.add_consumer = QRectF(column.right() - button, column.top() + 1, button, button);
  const QString title = is_empty ? CanvasText::tr("No consumers") : CanvasText::tr("Consumers");
  const double room = w - button - 8;
  const FontRole font = f.width(FontRole::heading, title) <= room ? FontRole::heading : FontRole::small_bold;
  out.titles.push_back(textAt(f, font, Tone::text_dim, title, x + 2, column.top(), room, button));
  // The column of a single consumer is too narrow for the what-if card.
  const bool is_died_left = l.right.width() < std::min(l.left.width(), 146 * f.controlScale());
  out.died = layoutDied(s, l.view, selection, is_died_left ? l.left.adjusted(0, 0, 0, is_empty ? -head - 6 : 0) : column, f);
  if (is_empty) return (out.died.rect.isEmpty() ? column.top() : out.died.rect.top()) - 6;
  const double bottom = out.died.rect.isEmpty() || is_died_left ? l.right.bottom() : out.died.rect.top() - 12;
  out.right_clip = QRectF(x - 4, l.right.top() + head + 4, w + 8, std::max(20.0, bottom - l.right.top() - head - 4));
  const auto place = [&](double scroll) {
    out.consumers.clear();
    out.groups.clear();
    double y = out.right_clip.top() + 2 - scroll;
    std::vector<bool> placed(s.consumers.size());
    const auto put = [&](std::size_t i) {
      out.consumers.push_back(layoutConsumer(s, static_cast<int>(i), x, y, w, l.view.details, f));
      y = out.consumers.back().rect.bottom() + 8;
      placed[i] = true;
    };
    for (const api::GroupView& g : s.groups) {
      out.groups.push_back(layoutGroup(s, g, x, y, w, l.view.details, f));
      y = out.groups.back().rect.bottom() + 5;
      for (std::size_t i = 0; i < s.consumers.size(); ++i)
        if (s.consumers[i].group == g.id) put(i);
      y += 6;
    }
    // Without a heading of their own, these would seem to belong to the last group.
    const auto has_no_id = [](const api::GroupView& g) { return g.id.empty(); };
    if (!s.groups.empty() && none_of(s.groups, has_no_id) && is_among(placed, false)) {
      out.groups.push_back(layoutGroup(s, {}, x, y, w, l.view.details, f));
      y = out.groups.back().rect.bottom() + 5;
    }
    for (std::size_t i = 0; i < s.consumers.size(); ++i)
      if (!placed[i]) put(i);
    return y - 8 + scroll - out.right_clip.top();
  };
  out.max_right_scroll = std::max(0.0, place(0) - out.right_clip.height() + 4);
  place(std::min(l.view.right_scroll, out.max_right_scroll));
  return is_died_left && !out.died.rect.isEmpty() ? out.died.rect.top() - 6 : l.left.bottom();
}

}  // namespace

void addCardButton(ProducerCard& card, Control button, const QString& label, const Fonts& f) {
  card.texts.push_back({button.rect, f.fit(FontRole::control_bold, label, button.rect.width() - 4), FontRole::control_bold, Tone::accent, Qt::AlignCenter});
  card.buttons.push_back(std::move(button));
}

SideLayout layoutSides(const api::Snapshot& s, const Layout& l, const Fonts& f, const Selection& selection) {
  SideLayout out;
  const bool shows_records = findPartition(s, l.view.records) != nullptr;
  layoutLeft(out, s, l, f, shows_records ? l.left.bottom() : layoutRight(out, s, l, f, selection));
  return out;
}

}  // namespace hw::ui::canvas
