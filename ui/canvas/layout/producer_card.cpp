#include "ui/canvas/layout/producer_card.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/api/client_views.h"
#include "core/api/source.h"
#include "core/base/search.h"
#include "core/explain/grid_outcome.h"
#include "core/explain/replica_status.h"
#include "ui/canvas/layout/buttons.h"
#include "ui/canvas/layout/verdict.h"
#include "ui/shared/client_words.h"
#include "ui/shared/coming.h"
#include "ui/shared/cost_words.h"
#include "ui/shared/incident_words.h"
#include "ui/shared/lag_text.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

namespace {

constexpr int kCounterLines = 3;
constexpr int kCountersMax = 2 * kCounterLines;

struct Counter {
  /// The longest form is first.
  QStringList labels;
  QString value;
  Tone tone = Tone::text;
};

QString latencyText(const api::Snapshot& snapshot, const api::ProducerView& producer) {
  if (producer.acks == api::Acks::none) return CanvasText::tr("no acks");
  if (waitsTooLong(snapshot, producer))
    return QStringLiteral("> ") + CostWords::seconds(secs(explain::time_overdue(producer, snapshot.now).ms() / 1000));
  if (producer.wait && producer.wait->is_stall) return CanvasText::tr("no acks");
  const bool is_exact = !producer.record || !producer.record->real.latency_is_lower_bound;
  return producer.ack_latency.us > 0 ? lagText(CostWords::latency(producer.ack_latency), 1, is_exact) : CanvasText::tr("unknown");
}

bool lacksLeader(const api::Snapshot& snapshot, const std::string& topic) {
  const auto is_down = [](const auto& each) { return explain::status_of(*each) >= explain::PartitionStatus::unreachable_leader; };
  return any_of(snapshot.topics, [&](const auto& each) { return each->name == topic && any_of(each->partitions, is_down); });
}

std::vector<Counter> countersOf(const api::Snapshot& snapshot, const api::ProducerView& producer) {
  const api::LedgerView& ledger = producer.ledger;
  const bool is_overdue = waitsTooLong(snapshot, producer);
  std::vector<Counter> counters{
      {{CanvasText::tr("Latency")}, latencyText(snapshot, producer), is_overdue ? Tone::trouble : Tone::text},
      {{CanvasText::tr("Sent")}, countText(ledger.sent)}};
  if (producer.acks != api::Acks::none || ledger.acked > 0)
    counters.push_back({{CanvasText::tr("Acked")}, countText(ledger.acked)});
  const auto add = [&counters](const QStringList& labels, std::int64_t count) {
    if (count > 0) counters.push_back({labels, countText(count), Tone::trouble});
  };
  // A healthy producer has a record under way for a few milliseconds, and the count would only flicker.
  if (is_overdue || producer.wait || producer.draining + producer.undelivered > 0 || producer.ack_latency > millis(100))
    add({CanvasText::tr("Waiting")}, producer.unanswered);
  const api::PendingRecordsView pending = producer.pending ? *producer.pending : api::PendingRecordsView{};
  add({CanvasText::tr("On one broker only"), CanvasText::tr("One replica")}, pending.acked_on_one_broker);
  // A partition without a running leader has no high watermark to count from.
  if (pending.acked_uncommitted > 0)
    counters.push_back({{CanvasText::tr("Above the HW")},
                        lagText(countText(pending.acked_uncommitted), 1, !lacksLeader(snapshot, producer.topic)),
                        Tone::trouble});
  add({CanvasText::tr("Sent, not acked")}, producer.record ? producer.record->real.unacknowledged : 0);
  add({producer.real ? CanvasText::tr("Written, not acked") : CanvasText::tr("Failed but written")}, ledger.kept_unacked);
  add({CanvasText::tr("Out of order")}, ledger.out_of_order);
  // What a stall has cost stays on the card when it is over.
  if (producer.longest_ack_wait > api::kUsualWait + millis(producer.linger_ms))
    counters.push_back({{CanvasText::tr("Slowest record"), CanvasText::tr("Slowest")},
                        lagText(durationText(millis(producer.longest_ack_wait.ms() / 100 * 100)), 1, !producer.real),
                        Tone::trouble});
  // Sent and Acked give way to the counts of a fault.
  while (std::ssize(counters) > kCountersMax && counters[1].tone == Tone::text) counters.erase(counters.begin() + 1);
  if (producer.retried > 0) counters.push_back({{CostWords::tr("%1 retried").arg(countText(producer.retried))}});
  if (!producer.rack.empty()) counters.push_back({{CanvasText::tr("Rack")}, QString::fromStdString(producer.rack)});
  if (producer.running && !producer.real && !producer.one_shot && !producer.takes_input)
    counters.push_back(
        {{coming::begun(CanvasText::tr("offers %1").arg(rateText(producer.has_offered_all ? 0 : producer.rate_per_s)))}});
  return counters;
}

void addCounters(Picture& picture, const std::vector<Counter>& counters, const QRectF& room) {
  const double height = room.height() / kCounterLines;
  for (int i = 0; i < std::min(kCountersMax, static_cast<int>(counters.size())); ++i) {
    const Counter& counter = counters[static_cast<std::size_t>(i)];
    QRectF line(i < kCounterLines ? room.left() : room.left() + room.width() * 0.42 + 10, room.top() + i % kCounterLines * height,
                i < kCounterLines ? room.width() * 0.42 : room.width() * 0.58 - 10, height);
    const double value = picture.fonts().width(FontRole::control_bold, counter.value) + 4;
    if (!picture.words(counter.labels, {FontRole::control}, Tone::text_dim, line.adjusted(0, 0, -value, 0)).isEmpty())
      picture.words({counter.value}, {FontRole::control_bold}, counter.tone, line, Qt::AlignRight);
  }
}

/// Acknowledged records are on one broker only, or a power loss has erased them. A wait must not hide that.
bool hasSoleCopies(const api::ProducerView& producer) {
  const api::PendingRecordsView* pending = producer.pending.get();
  return pending != nullptr && pending->acked_at_risk > (pending->acked_on_one_broker > 0 ? 0 : pending->acked_uncommitted);
}

/// Harm comes first, because a line that has no room is left out.
std::vector<StatusLine> producerStatus(const api::Snapshot& snapshot, const api::ProducerView& producer, bool details) {
  const api::LedgerView& ledger = producer.ledger;
  const std::int64_t lost = ledger.acked_then_lost + ledger.unconfirmed_lost;
  std::vector<StatusLine> lines;
  if (lost + ledger.failed + ledger.duplicated + producer.undelivered > 0) {
    const QString whole = CostWords::outcome(producer, true);
    const QString worst = lost > 0            ? CanvasText::tr("%1 lost").arg(countText(lost))
                          : ledger.failed > 0 ? CostWords::tr("%1 failed").arg(countText(ledger.failed))
                                              : whole;
    const bool is_harm = lost + ledger.failed > 0;
    lines.push_back({{whole, worst}, is_harm ? Tone::loss : Tone::trouble, is_harm ? Icon::cross : Icon::warning});
  }
  Verdict verdict = verdictOf(snapshot, producer);
  if (!verdict.brief.isEmpty()) verdict.words.insert(details ? verdict.words.size() : 0, verdict.brief);
  // A rejected write that will be retried waits. It is not lost.
  if (verdict.icon == Icon::cross && verdict.tone == Tone::loss && (producer.unanswered > 0 || producer.real)) {
    verdict = {verdict.words, Icon::hourglass, Tone::trouble};
    if (producer.unanswered > 0)
      verdict.words.prepend(
          CanvasText::tr("%1: %2").arg(CanvasText::tr("%1 waiting").arg(countText(producer.unanswered)), verdict.words.front()));
  }
  if (verdict.tone == Tone::notice && !verdict.brief.isEmpty() && producer.unanswered > 0 && !details)
    verdict.words.prepend(CanvasText::tr("%n record(s) wait", nullptr, pluralOf(producer.unanswered)));
  if (lines.empty() && verdict.icon == Icon::hourglass && hasSoleCopies(producer)) {
    const Verdict risk = atRiskVerdict(producer);
    lines.push_back({risk.words, risk.tone, risk.icon});
  }
  if (!verdict.words.isEmpty() && (lines.empty() || verdict.icon != Icon::warning || verdict.tone != Tone::loss))
    lines.push_back({verdict.words, verdict.tone, verdict.icon});
  return lines;
}

/// The card usually has room for one line only, so a note goes at its end.
void appendNote(std::vector<StatusLine>& lines, const QString& note) {
  if (lines.empty()) return lines.push_back({{note}});
  QStringList forms;
  for (const QString& form : std::as_const(lines.front().forms)) forms << form + QStringLiteral(" \u00b7 ") + note;
  lines.front().forms = forms + lines.front().forms;
}

void appendNotes(std::vector<StatusLine>& lines, const api::Snapshot& snapshot, const api::ProducerView& producer) {
  if (hasActiveInjection(snapshot, producer.name)) appendNote(lines, CanvasText::tr("injected"));
  if (producer.single && producer.single->partition.v >= 0)
    appendNote(lines, CanvasText::tr("To partition %1").arg(producer.single->partition.v));
  else if (!producer.running && !producer.real)
    appendNote(lines, CanvasText::tr("stopped"));
}

Control producerControl(const api::ProducerView& producer, const QRectF& rect) {
  return {QStringLiteral("producer/") + QString::fromStdString(producer.name), ControlKind::producer, rect,
          Selection::ofProducer(producer.index)};
}

void addProducerTitle(Scene& scene, QRectF line) {
  const api::Snapshot& snapshot = *scene.snapshot;
  Picture& picture = scene.picture;
  if (snapshot.producers.size() > 1) {
    std::vector<Tab> tabs;
    for (const api::ProducerView& each : snapshot.producers) {
      const std::vector<StatusLine> status = producerStatus(snapshot, each, false);
      const Tone tone = status.empty() || status.front().tone == Tone::good ? Tone::text_dim : status.front().tone;
      tabs.push_back({producerControl(each, {}), QString::fromStdString(each.name), tone});
    }
    return addTabs(scene, tabs, static_cast<std::size_t>(scene.producer - snapshot.producers.data()), line);
  }
  if (scene.producer == nullptr) {
    picture.words({CanvasText::tr("No producer")}, {FontRole::label, FontRole::control}, Tone::text_dim, line);
    return;
  }
  const QString name = QString::fromStdString(scene.producer->name);
  const QRectF spare = line.adjusted(0, 0, -scene.fonts().width(FontRole::control_bold, name) - 8, 0);
  if (const QRectF word = picture.words({CanvasText::tr("Producer")}, {FontRole::label, FontRole::control}, Tone::text_dim, spare);
      !word.isEmpty())
    line.setLeft(word.right() + 6);
  picture.name(name, {FontRole::title, FontRole::control_bold}, Tone::text, line);
}

/// The buttons go on in a second line if the first is full. Compare, which no menu offers, takes the room of a title without tabs.
void addProducerControls(Scene& scene, const api::ProducerView& producer, QRectF& title, QRectF& room) {
  const Fonts& fonts = scene.fonts();
  const ViewState& view = scene.layout.view;
  const Control card = producerControl(producer, {});
  QRectF line = takeTop(room, controlLine(fonts));
  const auto place = [&](double width) {
    if (width > line.width()) line = takeTop(room, controlLine(fonts));
    const QRectF rect = centered(takeLeft(line, width).center(), width, buttonHeight(fonts));
    takeLeft(line, 5);
    return rect;
  };
  {
    const Picture::Scope scope(scene.picture, {Term::acks});
    line.setLeft(scene.picture.words({CanvasText::tr("acks")}, {FontRole::control}, Tone::text_dim, line).right() + 5);
    std::vector<std::pair<Control, QString>> segments;
    for (const api::Acks acks : {api::Acks::none, api::Acks::leader, api::Acks::all})
      segments.emplace_back(Control{card.id + QStringLiteral("/acks/") + acksWord(acks),
                                    ControlKind::acks,
                                    {},
                                    card.target,
                                    static_cast<int>(acks),
                                    producer.acks == acks,
                                    producer.real ? api::WhyNot::real_client : api::WhyNot::possible},
                            acksWord(acks));
    addSegments(scene, segments, place(3 * (buttonHeight(fonts) + 2)));
  }
  if (producer.real) {
    scene.picture.name(realClientText(producer), {FontRole::control}, Tone::text_dim, line.adjusted(3, 0, 0, 0));
    return;
  }
  if (!view.buttons) return;
  if (api::has(*scene.snapshot, api::Capability::simulation_commands) && !producer.one_shot)
    addButton(scene,
              {card.id + QStringLiteral("/send"), ControlKind::send_record, place(buttonWidth(CanvasText::tr("Send one"), fonts)),
               card.target},
              CanvasText::tr("Send one"));
  if (!view.offers_comparison || explain::producer_to_rerun(*scene.snapshot) == nullptr) return;
  const QString word =
      fonts.first(FontRole::control_bold, {CanvasText::tr("Compare settings"), CanvasText::tr("Compare")}, line.width() - 17);
  const double width = buttonWidth(word, fonts);
  const bool has_tabs = scene.snapshot->producers.size() > 1 && room.height() >= controlLine(fonts);
  const QRectF rect = width <= line.width() || has_tabs ? place(width) : takeButton(title, width, fonts);
  addButton(scene, {QStringLiteral("reruns"), ControlKind::rerun, rect, card.target}, word);
}

/// What the core knows to be behind the first line, or nothing.
QStringList bannerReason(const api::Snapshot& snapshot, const api::ProducerView& producer, const std::vector<StatusLine>& lines) {
  if (lines.empty()) return {};
  if (lines.front().tone == Tone::loss) {
    const bool lacked_acks_all = !producer.lost.empty() && std::ranges::all_of(producer.lost, &api::LostView::lacked_acks_all);
    return lacked_acks_all ? QStringList{CanvasText::tr("Written without acks=all")} : QStringList();
  }
  if (lines.front().icon == Icon::hourglass && producer.wait && producer.wait->obstacle.is_known() && producer.unanswered > 0) {
    api::Obstacle obstacle = producer.wait->obstacle;
    obstacle.brokers = producer.wait->brokers;
    return {waitReason(obstacle)};
  }
  const bool is_at_risk =
      producer.pending && producer.pending->acked_at_risk > 0 && verdictOf(snapshot, producer).words == lines.front().forms;
  return is_at_risk && producer.acks != api::Acks::all
             ? QStringList{CanvasText::tr("acks=%1: not committed yet").arg(acksWord(producer.acks))}
             : QStringList();
}

/// A loss or a wait is the main message of the canvas, so it is solid. Returns whether the first line was drawn so.
bool addStatusBanner(Picture& picture, const std::vector<StatusLine>& lines, const QStringList& reason, QRectF& room) {
  if (lines.empty() ||
      (lines.front().tone != Tone::loss && lines.front().tone != Tone::trouble && lines.front().tone != Tone::notice))
    return false;
  const Fonts& fonts = picture.fonts();
  const double below = lines.size() > 1 && room.height() >= 2 * fonts.height(FontRole::body) + 3 ? fonts.height(FontRole::body) : 3;
  const bool has_reason = !fonts.fitting(FontRole::control_bold, reason, room.width() - 18).isEmpty() &&
                          room.height() - below >= 46 * fonts.controlScale();
  const double height = std::min(room.height() - below, (has_reason ? 58 : 36) * fonts.unit());
  if (height < fonts.height(FontRole::control) ||
      fonts.fitting(FontRole::control_bold, lines.front().forms, room.width() - 16).isEmpty())
    return false;
  const bool is_loss = lines.front().tone == Tone::loss;
  const QRectF banner = takeTop(room, height + 1).adjusted(-2, 2, -2, 0);
  // Records at risk have the outline of a loss.
  const bool is_risk = !is_loss && lines.front().icon == Icon::warning;
  picture.box(banner, 8,
              is_loss   ? Tone::lost
              : is_risk ? Tone::panel
                        : Tone::waiting)
      .edged(is_loss || is_risk ? Tone::lost : Tone::waiting, 3);
  QRectF text = banner.adjusted(9, has_reason ? 5 : 0, -9, has_reason ? -5 : 0);
  const FontRoles roles{FontRole::caption, FontRole::title, FontRole::label_bold, FontRole::control_bold};
  const Tone ink = is_loss ? Tone::on_solid : is_risk ? Tone::loss : Tone::on_waiting;
  const QRectF first = stackedLine(has_reason ? takeTop(text, text.height() * 0.55) : text);
  picture.words(lines.front().forms, roles, ink, first, Qt::AlignHCenter);
  if (has_reason)
    picture.words(reason, {FontRole::title, FontRole::label_bold, FontRole::control_bold}, ink, stackedLine(text),
                  Qt::AlignHCenter);

  return true;
}

}  // namespace

double producerCountersHeight(const Fonts& fonts) { return std::ceil(kCounterLines * (fonts.height(FontRole::control) - 1)); }

void addProducerCard(Scene& scene, const QRectF& rect) {
  const api::Snapshot& snapshot = *scene.snapshot;
  const ViewState& view = scene.layout.view;
  const Fonts& fonts = scene.fonts();
  Picture& picture = scene.picture;
  const Picture::Scope scope(picture, {Term::producer});
  picture.box(rect, 12, Tone::panel);
  if (scene.producer != nullptr) scene.add(producerControl(*scene.producer, rect));
  QRectF room = rect.adjusted(10, 2, -6, -1);
  QRectF title = takeTop(room, controlLine(fonts));
  // The first screen has one producer and no need for a second.
  const bool offers_another = view.buttons && (view.details || snapshot.producers.size() != 1);
  QRectF plus = takeRight(title, offers_another ? buttonHeight(fonts) : 0);
  if (scene.producer != nullptr) addProducerControls(scene, *scene.producer, title, room);
  addProducerTitle(scene, title);
  if (offers_another) addLinkButton(scene, {QStringLiteral("add/producer"), ControlKind::add_producer}, Icon::plus, {}, plus);
  if (scene.producer == nullptr) return;
  if (const double counters = producerCountersHeight(fonts);
      view.details && room.height() >= counters + fonts.height(FontRole::body)) {
    const QRectF upper = takeTop(room, room.height() - counters - 3);
    addCounters(picture, countersOf(snapshot, *scene.producer), room.adjusted(0, 0, -4, -3));
    room = upper;
  }
  std::vector<StatusLine> lines = producerStatus(snapshot, *scene.producer, view.details);
  appendNotes(lines, snapshot, *scene.producer);
  // The close-up has a banner of its own, with the figure of its partition.
  const bool is_close = scene.records != nullptr;
  if (const api::TopicView* topic = findTopic(snapshot, view.records.topic); is_close && topic->partitions.size() > 1 &&
                                                                             !lines.empty() && lines.front().tone != Tone::good &&
                                                                             lines.front().tone != Tone::text_dim)
    lines.front().forms.prepend(CanvasText::tr("All partitions: %1").arg(lines.front().forms.front()));
  if (!is_close && addStatusBanner(picture, lines, bannerReason(snapshot, *scene.producer, lines), room))
    return addStatusLines(picture, {lines.begin() + 1, lines.end()}, room);
  // One short line is in the middle of its room.
  const double spare = room.height() - fonts.height(FontRole::body);
  if (lines.size() == 1 && fonts.width(FontRole::body_bold, lines.front().forms.back()) + 30 < room.width())
    takeTop(room, std::max(0.0, spare / 2 - 1));
  addStatusLines(picture, lines, room);
}

}  // namespace hw::ui::canvas
