#include "ui/canvas/layout/side_layout.h"
#include "ui/canvas/layout/verdict.h"

#include <algorithm>
#include <cmath>
#include <tuple>

#include "core/api/source.h"
#include "ui/canvas/layout/client_notes.h"
#include "ui/language/core_text.h"
#include "ui/shared/coming.h"
#include "ui/shared/lag_text.h"
#include "ui/shared/other_failures.h"

namespace hw::ui::canvas {

namespace {

/// Clients of a real cluster are started elsewhere; a lab gives its brokers load.
bool mayStart(const api::Snapshot& s) { return !api::is_elsewhere(s.source.get()); }

constexpr double kPad = 11;

struct LedgerLine {
  QStringList labels;  // the longest first
  std::int64_t value;
  Tone tone;
  bool always;
};

/// How many counters a producer's card shows.
enum class Counters { all, usual, fewest };

std::vector<LedgerLine> ledgerLines(const api::ProducerView& p, Counters counters) {
  const bool full = counters == Counters::all, fewest = counters == Counters::fewest;
  const api::LedgerView& l = p.ledger;
  // Records that wait for a leader are not sent yet. A few are always about to be sent, and are not worth a line.
  const std::int64_t queued = p.unanswered - l.in_flight > 2 ? p.unanswered - l.in_flight : 0;
  std::vector<LedgerLine> all{
      {{CanvasText::tr("Sent")}, fewest && p.acks != api::Acks::none ? 0 : l.sent, Tone::text, !fewest},
      {{CanvasText::tr("Acked")}, l.acked, Tone::text, p.acks != api::Acks::none && !fewest},
      {{CanvasText::tr("Acked but lost")}, l.acked_then_lost, l.acked_then_lost > 0 ? Tone::loss : Tone::text, full},
      {{CanvasText::tr("Not sent yet")}, queued, Tone::notice, false},
      {{CanvasText::tr("Failed")}, l.failed, l.failed > 0 ? Tone::trouble : Tone::text, full},
      {{CanvasText::tr("Failed but written")}, l.kept_unacked, l.kept_unacked > 0 ? Tone::notice : Tone::text, full},
      {{CanvasText::tr("Duplicated")}, l.duplicated, l.duplicated > 0 ? Tone::notice : Tone::text, full},
      {{CanvasText::tr("Out of order")}, l.out_of_order, Tone::notice, false},
      {{CanvasText::tr("Sent with acks=0"), CanvasText::tr("With acks=0")}, p.acks == api::Acks::none && l.unconfirmed == l.sent ? 0 : l.unconfirmed, Tone::text, false},
      {{CanvasText::tr("Lost (acks=0)")}, l.unconfirmed_lost, Tone::loss, false}};
  std::erase_if(all, [](const LedgerLine& x) { return !x.always && x.value == 0; });
  return all;
}

// "librdkafka 2.0.2"; clients that say nothing of themselves are just real.
QString realText(const std::string& software) {
  return software.empty() ? CanvasText::tr("real client") : QString::fromStdString(software);
}

/// The first of the words that has room, in bold if it can be; else the last ones cut short.
TextBox fitting(const Fonts& f, const QStringList& words, bool loud, Tone tone, double x, double y, double room, double h) {
  for (const FontRole role : {FontRole::small_bold, FontRole::small})
    for (const QString& one : words)
      if ((loud || role == FontRole::small) && f.width(role, one) <= room) return textAt(f, role, tone, one, x, y, room, h);
  return textAt(f, FontRole::small, tone, words.back(), x, y, room, h);
}

/// Where a producer's newest answer stands, between `left` and `right`; returns where the card goes on.
double layoutVerdict(ProducerCard& c, const Verdict& v, double left, double right, double y, const Fonts& f) {
  if (v.words.isEmpty()) return y;
  const double line = f.height(FontRole::small) + 1;
  c.verdict = QRectF(left - 5, y, right - left + 10, line + 3);
  c.verdict_glyph = QRectF(left, c.verdict.center().y() - (line - 4) / 2, line - 4, line - 4);
  c.verdict_icon = v.icon;
  c.verdict_tone = v.tone;
  const double x = c.verdict_glyph.right() + 5;
  c.texts.push_back(fitting(f, v.words, v.loud(), v.tone, x, c.verdict.top(), right + 3 - x, c.verdict.height()));
  return c.verdict.bottom() + 4;
}

ProducerCard layoutProducer(const api::Snapshot& s, int index, double x, double y, double w, Counters counters, const Fonts& f) {
  const api::ProducerView& p = s.producers[static_cast<std::size_t>(index)];
  ProducerCard c;
  c.index = index;
  const double left = x + kPad, right = x + w - kPad, top = y;
  const double line = f.height(FontRole::small) + 1;
  y += 9;
  const double head = f.height(FontRole::body_bold);
  c.dot = QRectF(left, y + head / 2 - 5, 10, 10);
  const QString rate = p.real ? (p.running ? realText(p.software) : CanvasText::tr("gone"))
                              : p.one_shot ? CanvasText::tr("once") : p.running ? rateText(p.rate_per_s) : CanvasText::tr("stopped");
  const QString name = QString::fromStdString(p.name);
  double end = right;
  // What it does is said where its name stays whole.
  if (p.real || f.width(FontRole::body_bold, name) + f.width(FontRole::small, rate) + 8 <= right - left - 16) {
    c.texts.push_back(textEndingAt(f, FontRole::small, Tone::text_dim, rate, right, y, p.real ? w * 0.62 : w / 2, head));
    end = c.texts.back().rect.left() - 8;
  }
  c.texts.push_back(textAt(f, FontRole::body_bold, Tone::text, name, left + 16, y, end - left - 16, head));
  y += head + 5;
  const double seg_h = 22 * f.scale();
  c.texts.push_back(textAt(f, FontRole::small, Tone::text_dim, CanvasText::tr("acks"), left, y, 60, seg_h));
  const double seg_x = c.texts.back().rect.right() + 9, seg_w = (right - seg_x) / 3;
  for (int i = 0; i < 3; ++i) c.acks[static_cast<std::size_t>(i)] = QRectF(seg_x + i * seg_w, y, seg_w, seg_h);
  y = layoutVerdict(c, verdictOf(s, p), left, right, y + seg_h + 5, f);
  for (const LedgerLine& l : ledgerLines(p, counters)) {
    const bool loud = l.tone == Tone::loss && l.value > 0;
    const double h = loud ? line + 4 : line;
    if (loud) c.loud = QRectF(left - 5, y, right - left + 10, h);
    TextBox value = textEndingAt(f, loud ? FontRole::small_bold : FontRole::mono, l.tone, countText(l.value), right, y, w / 2, h);
    c.texts.push_back(value);
    c.texts.push_back(fitting(f, l.labels, loud, loud ? Tone::loss : Tone::text_dim, left, y, value.rect.left() - 4 - left, h));
    y += h;
  }
  ClientNotes notes(c.texts, c.indicators, f, {left, y}, right - left);
  notes.addInjected(s, p.name);
  c.rect = QRectF(x, top, w, notes.bottom() + 8 - top);
  return c;
}

void layoutLeft(SideLayout& out, const api::Snapshot& s, const Layout& l, const Fonts& f) {
  const double x = l.left.left(), w = l.left.width(), head = f.height(FontRole::heading) + 6;
  const double button = 22 * f.scale();
  if (mayStart(s)) out.add_producer = QRectF(l.left.right() - button, l.left.top() + 1, button, button);
  out.titles.push_back(textAt(f, FontRole::heading, Tone::text_dim, CanvasText::tr("Producers"), x + 2, l.left.top(),
      w - button - 8,
                              button));
  out.left_clip = QRectF(x - 4, l.left.top() + head + 4, w + 8, l.left.bottom() - l.left.top() - head - 4);
  const auto place = [&](Counters counters, double scroll) {
    out.producers.clear();
    double y = out.left_clip.top() + 2 - scroll;
    for (int i = 0; i < static_cast<int>(s.producers.size()); ++i) {
      out.producers.push_back(layoutProducer(s, i, x, y, w, counters, f));
      y = out.producers.back().rect.bottom() + 10;
    }
    return y - 10 + scroll - out.left_clip.top();
  };
  const auto fits = [&](Counters counters) { return place(counters, 0) <= out.left_clip.height(); };
  // Counters give way before a card is cut off. A list that must scroll anyway keeps the usual ones.
  if (!(l.view.details && fits(Counters::all)) && !fits(Counters::usual) && !fits(Counters::fewest)) {
    out.max_left_scroll = place(Counters::usual, 0) - out.left_clip.height() + 4;
    place(Counters::usual, std::min(l.view.left_scroll, out.max_left_scroll));
  }
  if (s.producers.empty())
    out.titles.push_back(textAt(f, FontRole::small, Tone::text_dim, !mayStart(s) ? CanvasText::tr("not reported") : CanvasText::tr("none yet"), x + 2, out.left_clip.top(), w));
}

ConsumerCard layoutConsumer(const api::Snapshot& s, int index, double x, double y, double w, const Fonts& f) {
  const api::ConsumerView& v = s.consumers[static_cast<std::size_t>(index)];
  ConsumerCard c;
  c.index = index;
  c.idle = v.running && v.standing == api::ConsumerState::idle;
  const double left = x + kPad, right = x + w - kPad, top = y, line = f.height(FontRole::small) + 1;
  y += 8;
  const double head = f.height(FontRole::body_bold);
  c.dot = QRectF(left, y + head / 2 - 5, 10, 10);
  const bool calm = v.standing == api::ConsumerState::stable || c.idle;
  const QString state = v.real ? (v.running ? realText(v.software) : CanvasText::tr("gone"))
                        : !v.running ? CanvasText::tr("stopped") : calm ? QString() : coreSaid(v.state);
  double room = right - left - 16;
  if (!state.isEmpty()) {
    c.texts.push_back(textEndingAt(f, FontRole::small, v.running && !v.real ? Tone::notice : Tone::text_dim, state, right, y, v.real ? w * 0.62 : w / 2, head));
    room = c.texts.back().rect.left() - 8 - left - 16;
  }
  c.texts.push_back(textAt(f, FontRole::body_bold, Tone::text, QString::fromStdString(v.name), left + 16, y, room, head));
  y += head + 2;
  if (!v.assigned.empty()) {
    const QString word = v.assigned.size() == 1 ? CanvasText::tr("partition %1") : CanvasText::tr("partitions %1");
    const QString words = f.first(FontRole::small, {word.arg(assignedText(v)), CanvasText::tr("%n partition(s)", nullptr, static_cast<int>(v.assigned.size()))}, right - left);
    c.texts.push_back(textAt(f, FontRole::small, Tone::text, words, left, y, right - left, line));
  } else {
    QStringList words{CanvasText::tr("no partition")};
    if (c.idle) words.prepend(CanvasText::tr("idle: no free partition"));
    c.texts.push_back(textAt(f, FontRole::small, Tone::text_dim, f.first(FontRole::small, words, right - left), left, y, right - left, line));
  }
  y += line;
  if (!v.assigned.empty() && v.share) {
    const QString holds = CanvasText::tr("%n record(s) acquired", nullptr, pluralOf(v.held));
    c.texts.push_back(textAt(f, FontRole::small_bold, v.held > 0 ? Tone::packet_consume : Tone::text_dim, holds, left, y, right - left, line));
    y += line;
  } else if (!v.assigned.empty() && v.running) {  // A consumer that is not running does not know its lag; its group does.
    const TextBox lag = textAt(f, FontRole::small_bold, v.lag > 100 ? Tone::notice : Tone::text_dim,
                               !v.lag_known && v.lag == 0 ? CanvasText::tr("lag unknown") : CanvasText::tr("%1 unread").arg(lagText(countText(v.lag), v.lag, v.lag_known)),
                               left, y, right - left, line);
    // A few unread records are normal, and "0 unread" would seem to contradict the lag of the group's committed offsets.
    if (v.lag > 10 || !v.lag_known) c.texts.push_back(lag);
    // An open transaction holds it back before the high watermark.
    const bool held = std::any_of(v.assigned.begin(), v.assigned.end(), [](const api::AssignedPartition& a) { return a.last_stable.v >= 0; });
    const QString reads = CanvasText::tr("reads ≤ LSO");
    if (held && f.width(FontRole::small, reads) < right - lag.rect.right() - 8)
      c.texts.push_back(textEndingAt(f, FontRole::small, Tone::text_dim, reads, right, y, right - left, line));
    y += line;
  }
  ClientNotes notes(c.texts, c.indicators, f, {left, y}, right - left);
  notes.addConsumer(s, v);
  notes.addInjected(s, v.name);
  c.rect = QRectF(x, top, w, notes.bottom() + 7 - top);
  return c;
}

GroupHeading layoutGroup(const api::Snapshot& s, const api::GroupView& g, double x, double y, double w, const Fonts& f) {
  GroupHeading h;
  h.id = QString::fromStdString(g.id);
  const double line = f.height(FontRole::small) + 1, head = f.height(FontRole::body_bold) + 1;
  const bool calm = g.standing == api::GroupState::stable || g.standing == api::GroupState::empty;
  // Consumers that assign partitions themselves have no group, and need no coordinator.
  const QString title = g.id.empty() ? CanvasText::tr("No group") : CanvasText::tr("group %1").arg(h.id);
  h.texts.push_back(textAt(f, FontRole::body_bold, Tone::text, title, x + 2, y, w - 4, head));
  h.rect = QRectF(x, y, w, head);
  if (g.id.empty()) return h;
  const QString state = QString::fromStdString(g.state);
  const double after = h.texts.back().rect.right() + 8;
  QString second = g.share ? CanvasText::tr("share group") : QString::fromStdString(g.assignor);
  if (f.width(FontRole::small, state) < x + w - 2 - after)
    h.texts.push_back(textEndingAt(f, FontRole::small, calm ? Tone::good : Tone::notice, state, x + w - 2, y, w, head));
  else
    second = second.isEmpty() ? state : state + QStringLiteral(" · ") + second;
  y += head;
  if (g.coordinator.v < 0)
    h.texts.push_back(textAt(f, FontRole::small_bold, Tone::loss, CanvasText::tr("no coordinator"), x + 2, y, w - 4, line));
  else if (!second.isEmpty())
    h.texts.push_back(textAt(f, FontRole::small, Tone::text_dim, second, x + 2, y, w - 4, line));
  // Offsets are committed every few seconds, so this is the lag that kafka-consumer-groups reports.
  const bool knows_lag = g.coordinator.v >= 0;
  if (knows_lag) h.texts.push_back(textAt(f, FontRole::small, Tone::text_dim, CanvasText::tr("Group lag %1").arg(lagText(countText(g.lag), g.lag, g.lag_known)), x + 2, y + line, w - 4, line));
  h.rect = QRectF(x, y - head, w, head + (knows_lag ? 2 : 1) * line);
  ClientNotes notes(h.texts, h.indicators, f, {x + 2, h.rect.bottom()}, w - 4);
  notes.addProcessing(g);
  notes.addStoppedPartitions(s, g);
  h.rect.setBottom(notes.bottom());
  return h;
}

DiedCard layoutDied(const api::Snapshot& s, const Selection& selection, bool details, double x, double bottom, double w, const Fonts& f) {
  DiedCard c;
  c.broker = worstToLose(s);
  if ((selection.kind == Selection::Kind::broker || selection.kind == Selection::Kind::replica ||
       selection.kind == Selection::Kind::record)) {
    const api::BrokerView* b = findBroker(s, selection.broker);
    if (b && !brokerIsDown(*b)) c.broker = selection.broker;
  }
  const api::BrokerView* b = findBroker(s, c.broker);
  if (!b) return c;
  api::IfDiedNow d = b->if_died;
  // What is lost already, or will be without this death, is not its price.
  std::int64_t lost_anyway = 0;
  for (const api::Coming* coming : coming::ahead(s))
    if (coming->kind == EventKind::records_lost) lost_anyway += coming->records;
  d.acked_records_lost = std::max<std::int64_t>(0, d.acked_records_lost - lost_anyway);
  const bool more = lost_anyway > 0 || !s.lost.empty();
  const QStringList others = otherFailures(d);
  c.bad = d.partitions_offline > 0 || d.partitions_under_min_isr > 0 || d.acked_records_lost > 0 || !others.isEmpty();
  c.known = d.settled || c.bad;
  if (!c.known && !s.what_if) return {};  // nobody finds it out
  // "Nothing more would happen" is no news in a healthy cluster, and no comfort in a broken one.
  if (!c.bad && !details && selection.broker != c.broker) return {};
  for (const auto& topic : s.topics)
    for (const auto& partition : topic->partitions)
      c.already_bad = c.already_bad || (!topic->internal && rowTrouble(*partition) >= RowTrouble::under_min_isr);
  const double line = f.height(FontRole::small) + 2, head = f.height(FontRole::body_bold) + 3;
  const double left = x + kPad, room = w - 2 * kPad;
  const double height = 9 + head + static_cast<double>((s.source ? 2 : 3) + others.size()) * line + 8;
  double y = bottom - height;
  c.rect = QRectF(x, y, w, height);
  y += 9;
  c.glyph = QRectF(left, y + 1, head - 5, head - 5);
  QString title = CanvasText::tr("If broker %1 died now").arg(c.broker.v);
  if (f.width(FontRole::small_bold, title) > room - head + 4) title = CanvasText::tr("If %1 died now").arg(c.broker.v);
  const FontRole role = f.width(FontRole::body_bold, title) <= room - head - 1 ? FontRole::body_bold : FontRole::small_bold;
  c.texts.push_back(textAt(f, role, c.bad ? Tone::loss : Tone::text, title, c.glyph.right() + 6, y, room - head + 4, head));
  y += head;
  const auto put = [&](const QString& text, bool bad) {
    c.texts.push_back(textAt(f, bad ? FontRole::small_bold : FontRole::small, bad ? Tone::loss : Tone::text_dim, text, left, y,
        room, line));
    y += line;
  };
  if (!c.known) {
    put(CanvasText::tr("calculating…"), false);
    return c;
  }
  for (const QString& failure : others) put(failure, true);
  put(c.already_bad ? CanvasText::tr("%1 more offline").arg(d.partitions_offline) : CanvasText::tr("%n partition(s) offline", nullptr, d.partitions_offline), d.partitions_offline > 0);
  put((c.already_bad ? CanvasText::tr("%1 more under min ISR") : CanvasText::tr("%1 under min ISR")).arg(d.partitions_under_min_isr), d.partitions_under_min_isr > 0);
  if (s.source) return c;  // a real cluster does not tell who was told what
  const QString n = countText(d.acked_records_lost);
  QStringList lost{CanvasText::tr("%1 acknowledged record(s) lost", nullptr, pluralOf(d.acked_records_lost)).arg(n)};
  if (more) lost = {CanvasText::tr("%1 more acked but lost").arg(n)};
  lost << CanvasText::tr("%1 acked but lost").arg(n) << CanvasText::tr("%1 lost").arg(n);
  put(f.first(FontRole::small_bold, lost, room), d.acked_records_lost > 0);
  return c;
}

void layoutRight(SideLayout& out, const api::Snapshot& s, const Layout& l, const Fonts& f, const Selection& selection) {
  const double x = l.right.left(), w = l.right.width(), head = f.height(FontRole::heading) + 6;
  const double button = 22 * f.scale();
  if (mayStart(s)) out.add_consumer = QRectF(l.right.right() - button, l.right.top() + 1, button, button);
  out.titles.push_back(textAt(f, FontRole::heading, Tone::text_dim, CanvasText::tr("Consumers"), x + 2, l.right.top(),
      w - button - 8,
                              button));
  out.died = layoutDied(s, selection, l.view.details, x, l.right.bottom(), w, f);
  const double bottom = out.died.rect.isEmpty() ? l.right.bottom() : out.died.rect.top() - 12;
  out.right_clip = QRectF(x - 4, l.right.top() + head + 4, w + 8, std::max(20.0, bottom - l.right.top() - head - 4));
  const auto place = [&](double scroll) {
    out.consumers.clear();
    out.groups.clear();
    double y = out.right_clip.top() + 2 - scroll;
    std::vector<bool> placed(s.consumers.size());
    const auto put = [&](std::size_t i) {
      out.consumers.push_back(layoutConsumer(s, static_cast<int>(i), x, y, w, f));
      y = out.consumers.back().rect.bottom() + 8;
      placed[i] = true;
    };
    for (const api::GroupView& g : s.groups) {
      out.groups.push_back(layoutGroup(s, g, x, y, w, f));
      y = out.groups.back().rect.bottom() + 5;
      for (std::size_t i = 0; i < s.consumers.size(); ++i)
        if (s.consumers[i].group == g.id) put(i);
      y += 6;
    }
    // Without a heading of their own, these would seem to belong to the last group.
    const auto has_no_id = [](const api::GroupView& g) { return g.id.empty(); };
    if (!s.groups.empty() && std::none_of(s.groups.begin(), s.groups.end(), has_no_id) && std::count(placed.begin(), placed.end(), false) > 0) {
      out.groups.push_back(layoutGroup(s, {}, x, y, w, f));
      y = out.groups.back().rect.bottom() + 5;
    }
    for (std::size_t i = 0; i < s.consumers.size(); ++i)
      if (!placed[i]) put(i);
    return y - 8 + scroll - out.right_clip.top();
  };
  out.max_right_scroll = std::max(0.0, place(0) - out.right_clip.height() + 4);
  place(std::min(l.view.right_scroll, out.max_right_scroll));
  if (s.consumers.empty() && s.groups.empty())
    out.titles.push_back(textAt(f, FontRole::small, Tone::text_dim, CanvasText::tr("none yet"), x + 2, out.right_clip.top(), w));
}

}  // namespace

BrokerId worstToLose(const api::Snapshot& s) {
  BrokerId worst{-1};
  std::tuple<std::int64_t, std::int32_t, std::int32_t, std::int32_t> cost{-1, 0, 0, 0};
  for (const auto& b : s.brokers) {
    if (brokerIsDown(*b)) continue;
    const auto& d = b->if_died;
    const std::tuple c{d.acked_records_lost, static_cast<std::int32_t>(otherFailures(d).size()), d.partitions_offline, d.partitions_under_min_isr};
    if (c > cost) {
      cost = c;
      worst = b->id;
    }
  }
  return worst;
}

QString assignedText(const api::ConsumerView& c) {
  QString out;
  std::int32_t topic = -1;
  const bool several = std::any_of(c.assigned.begin(), c.assigned.end(), [&](const auto& a) {
    return a.partition.topic != c.assigned.front().partition.topic;
  });
  for (const api::AssignedPartition& a : c.assigned) {
    if (several && a.partition.topic.v != topic) {
      const QString name = QString::fromStdString(a.name);
      if (!out.isEmpty()) out += QStringLiteral(" · ");
      out += name.left(name.lastIndexOf(QLatin1Char('-'))) + QLatin1Char(' ');
      topic = a.partition.topic.v;
    } else if (!out.isEmpty()) {
      out += QStringLiteral(", ");
    }
    out += QString::number(a.partition.partition.v);
  }
  return out;
}

SideLayout layoutSides(const api::Snapshot& s, const Layout& l, const Fonts& f, const Selection& selection) {
  SideLayout out;
  layoutLeft(out, s, l, f);
  layoutRight(out, s, l, f, selection);
  return out;
}

}  // namespace hw::ui::canvas
