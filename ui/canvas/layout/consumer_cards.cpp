#include "ui/canvas/layout/consumer_cards.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "core/api/client_views.h"
#include "core/api/source.h"
#include "core/base/search.h"
#include "core/explain/partition_flow.h"
#include "ui/canvas/layout/broker_buttons.h"
#include "ui/canvas/layout/consumer_status.h"
#include "ui/canvas/layout/header_layout.h"
#include "ui/canvas/layout/record_marks.h"
#include "ui/canvas/layout/routes.h"
#include "ui/canvas/layout/spotlight.h"
#include "ui/canvas/layout/verdict.h"

#include "ui/shared/client_words.h"
#include "ui/shared/cost_words.h"

#include "ui/shared/incident_words.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

namespace {

Control groupControl(const std::string& id, const QRectF& rect) {
  return {QStringLiteral("group/") + QString::fromStdString(id), ControlKind::group, rect,
          Selection::ofGroup(QString::fromStdString(id))};
}

void addGroupTitle(Scene& scene, QRectF line) {
  const api::Snapshot& snapshot = *scene.snapshot;
  Picture& picture = scene.picture;
  std::vector<std::string> ids;
  ids.reserve(snapshot.groups.size());
  for (const api::GroupView& group : snapshot.groups) ids.push_back(group.id);
  for (const api::ConsumerView& consumer : snapshot.consumers)
    if (!is_among(ids, consumer.group)) ids.push_back(consumer.group);
  if (ids.size() > 1) {
    std::vector<Tab> tabs;
    tabs.reserve(ids.size());
    for (const std::string& id : ids)
      tabs.push_back(
          {groupControl(id, {}), id.empty() ? CanvasText::tr("No group") : QString::fromStdString(id), groupTone(snapshot, id)});
    return addTabs(scene, tabs, static_cast<std::size_t>(std::ranges::find(ids, *scene.group) - ids.begin()), line);
  }
  if (!scene.group || scene.group->empty()) {
    picture.words({scene.group ? CanvasText::tr("No group") : CanvasText::tr("No consumers")}, {FontRole::label, FontRole::control},
                  Tone::text_dim, line);
    return;
  }
  const double name = std::min(scene.fonts().width(FontRole::title, QString::fromStdString(*scene.group)) + 8, line.width() * 0.6);
  line.setLeft(picture
                   .words({CanvasText::tr("Consumer group"), CanvasText::tr("Group")}, {FontRole::label, FontRole::control},
                          Tone::text_dim, line.adjusted(0, 0, -name, 0))
                   .right() +
               6);
  picture.name(QString::fromStdString(*scene.group), {FontRole::title, FontRole::control_bold}, Tone::text, line);
}

/// Neighbouring rows with one owner.
struct OwnedRun {
  ConsumerIndex owner;
  QRectF rect;
};

/// The mark of a rebalance stays until the next action, as that of a new leader does.
void addFormerOwner(Scene& scene, TopicPartition partition, ConsumerIndex owner, const QRectF& room) {
  const explain::RecentChanges* changes = scene.layout.view.changes.get();
  const auto is_here = [&](const explain::OwnerChange& each) { return each.partition == partition && each.to == owner; };
  const explain::OwnerChange* change = changes != nullptr ? first_where(changes->owners, is_here) : nullptr;
  const api::ConsumerView* former = change != nullptr ? findConsumer(*scene.snapshot, change->from) : nullptr;
  const double height = std::ceil(scene.fonts().height(FontRole::control_bold)) + 4;
  if (former == nullptr || room.height() < height - 4) return;
  const QRectF chip = centered(room.center(), room.width() + 4, std::min(height, room.height()));
  const QString name = QString::fromStdString(former->name);
  scene.picture.box(chip, 5, Tone::healthy);
  scene.picture.words({CanvasText::tr("from %1").arg(name), name + QChar(0x2192), QChar(0x2192)}, {FontRole::control_bold},
                      Tone::on_solid, chip, Qt::AlignHCenter);
}

void addReading(Scene& scene, TopicPartition partition, const explain::Reading& reading, const QRectF& room) {
  Picture& picture = scene.picture;
  const Fonts& fonts = scene.fonts();
  const Picture::Scope scope(picture, {Term::consumer, partition});
  const double y = std::round(room.center().y());
  if (reading.wrong_leader.v >= 0) {
    const Picture::Scope wide(picture, {Term::error, partition, reading.wrong_leader});
    picture.clip |= scene.layout.rows_area;
    addPath(picture, routeOf(scene, node(reading.wrong_leader), node(reading.owner), partition), Tone::waiting, Qt::DashLine);
  }
  if (reading.unread > 0) {
    const double height = std::floor(std::min(room.height() - 2, 20 * fonts.unit()));
    const QRectF bar = centered(room.center(), room.width(), height);
    addAmount(picture, {Term::unread, partition, kNoBroker, reading.unread}, bar, Qt::AlignRight);
    picture.subject.term = Term::unread;
    picture.words({reading.is_from_commit ? CanvasText::tr("lag") : CanvasText::tr("unread")}, {FontRole::control}, Tone::trouble,
                  QRectF(room.topLeft() - QPointF(0, 2), bar.topRight()), Qt::AlignRight);
    scene.terms.insert(Term::unread);
  } else if (reading.flows) {
    picture.box(QRectF(room.left(), y - 1, room.width() - 6, 2), 0, Tone::healthy_mark);
    picture.arrowHead({room.right(), y}, {1, 0}, Tone::healthy_mark, std::min(9.0, room.height() * 0.45));
    addFormerOwner(scene, partition, reading.owner, room);
  } else {
    picture.line({room.left(), y}, {room.right(), y}, Tone::quiet, 2, Qt::DotLine);
  }
}

using Readings = std::map<TopicPartition, explain::Reading>;

/// Records that pile up unread are the main message of the canvas, so their sum is solid.
void addUnreadBanner(Picture& picture, const Readings& readings, const QRectF& room) {
  constexpr std::int64_t kPileOfUnread = 10;
  std::int64_t unread = 0;
  for (const auto& [partition, reading] : readings) unread += reading.piled_up();
  const double height = std::min(room.height() - 8, 34 * picture.fonts().unit());
  if (unread < kPileOfUnread || height < picture.fonts().height(FontRole::control) + 4) return;
  const QRectF banner(room.left(), room.bottom() - height - 4, room.width(), height);
  const Picture::Scope scope(picture, {Term::group});
  picture.box(banner, 7, Tone::waiting);
  picture.words(
      {CanvasText::tr("%n record(s) unread", nullptr, pluralOf(unread)), CanvasText::tr("%1 unread").arg(countText(unread))},
      {FontRole::caption, FontRole::title, FontRole::control_bold}, Tone::on_waiting, banner.adjusted(6, 0, -6, 0),
      Qt::AlignHCenter);
}

std::vector<OwnedRun> addReadings(Scene& scene, const Readings& readings) {
  const Layout& layout = scene.layout;
  std::vector<OwnedRun> runs;
  const auto [first, end] = layout.visibleRows();
  for (int row = first; row < end; ++row) {
    const api::PartitionView* partition = partitionOf(*scene.snapshot, layout.rows[static_cast<std::size_t>(row)]);
    const auto reading = partition != nullptr ? readings.find(partition->id) : readings.end();
    if (reading == readings.end()) continue;
    const QRectF cell = layout.cellRect(row, 0);
    addReading(scene, partition->id, reading->second,
               QRectF(layout.unread.left(), cell.top(), layout.unread.width(), cell.height()));
    const QRectF card = QRectF(layout.consumers.left(), cell.top(), layout.consumers.width(), cell.height()) & layout.consumers;
    if (findConsumer(*scene.snapshot, reading->second.owner) == nullptr || card.isEmpty()) continue;
    if (!runs.empty() && runs.back().owner == reading->second.owner && card.top() - runs.back().rect.bottom() <= layout.row_gap + 1)
      runs.back().rect |= card;
    else
      runs.push_back({reading->second.owner, card});
  }
  return runs;
}

/// The line of a card's name and buttons. It is the whole card if there is no room for a status below it.
QRectF titleLineOf(const QRectF& card, bool is_main, const Fonts& fonts) {
  const double lines = controlLine(fonts) + fonts.height(FontRole::body);
  QRectF room = card.adjusted(9, std::clamp((card.height() - lines - 5) / 2, 0.0, 5.0), -6, -1);
  return takeTop(room, is_main && room.height() >= lines ? controlLine(fonts) : card.height());
}

/// A panel moves the cards along the brokers' headers. Their buttons keep between or below the lines of Stop and Kill there.
bool isInLineWithBrokerButtons(const Scene& scene, const QRectF& card) {
  const double line = controlLine(scene.fonts());
  const double y = titleLineOf(card, true, scene.fonts()).center().y() - scene.layout.headers.top() - 4;
  return std::abs(y - line) > 1 && y < 2 * line;
}

/// Members that own no row in sight have small cards in `room`. The last line counts those that do not fit.
void addOtherMembers(Scene& scene, std::vector<const api::ConsumerView*> members, QRectF room, double tallest) {
  const double least = controlLine(scene.fonts()) + 2;
  const double more = scene.fonts().height(FontRole::control);
  const bool all_fit = static_cast<double>(members.size()) * least <= room.height() + 3;
  // During a rebalance, the cards keep their order, so that none seems to own another's rows.
  if (!all_fit)
    std::ranges::stable_partition(members, [](const api::ConsumerView* each) { return each->running || each->lingering; });
  const auto shown = all_fit ? members.size() : static_cast<std::size_t>(std::max(0.0, (room.height() + 3 - more) / least));
  const double height =
      std::floor(std::min(tallest, all_fit ? (room.height() + 3) / static_cast<double>(std::max<std::size_t>(1, shown)) : least));
  if (shown > 0 && isInLineWithBrokerButtons(scene, QRectF(room.topLeft(), QSizeF(room.width(), height - 3))))
    return addOtherMembers(scene, std::move(members), room.adjusted(0, 1, 0, 0), tallest);
  for (std::size_t i = 0; i < shown; ++i) addConsumerCard(scene, *members[i], takeTop(room, height).adjusted(0, 0, 0, -3));
  if (all_fit) return;
  Tone tone = Tone::text_dim;
  for (std::size_t i = shown; i < members.size(); ++i) tone = worse(tone, memberTone(*scene.snapshot, *members[i]));
  scene.picture.words({CanvasText::tr("%n more consumer(s)", nullptr, static_cast<int>(members.size() - shown))},
                      {tone == Tone::text_dim ? FontRole::control : FontRole::control_bold}, tone, takeTop(room, more));
}

/// A dead member carries its countdown, as a dead broker does. Returns false if there is no room for it.
bool addSessionRing(Scene& scene, const api::ConsumerView& consumer, const std::vector<StatusLine>& status, QRectF room) {
  const Fonts& fonts = scene.fonts();
  const double side = 48 * fonts.controlScale();
  const double line = fonts.height(FontRole::control);
  const api::LingeringMemberView& member = *consumer.lingering;
  const QString keeps = CanvasText::tr("until its session ends");
  const bool fits = room.height() >= side + line && fonts.width(FontRole::control, keeps) <= room.width();
  if (!fits || member.partitions.empty() || member.session_timeout.us <= 0 ||
      fonts.width(FontRole::control_bold, status.front().forms.back()) > room.width() - side - 8)
    return false;
  const Duration left = std::max(*member.session_ends - scene.snapshot->now, Duration{});
  QRectF upper = takeTop(room, side + 2);
  const QRectF ring = takeRight(upper, side + 4).adjusted(0, 1, -4, -1);
  scene.picture.words(status.front().forms, {FontRole::caption, FontRole::control_bold}, Tone::loss, upper.adjusted(0, 0, -4, 0));
  scene.picture.ring(ring, left.seconds() / member.session_timeout.seconds(), Tone::trouble);
  scene.picture.words({CostWords::tr("%1 s").arg((left.ms() + 500) / 1000)}, {FontRole::label_bold, FontRole::control_bold},
                      Tone::text, shrunk(ring, 6), Qt::AlignHCenter);

  scene.picture.words({keeps}, {FontRole::control}, Tone::text, takeTop(room, line).adjusted(0, 0, -4, 0), Qt::AlignRight);
  return true;
}

/// The only member of a group offers its speed under the pointer, so that the first screen stays calm.
void addSpeed(Scene& scene, const api::ConsumerView& consumer, const Control& card, QRectF& room) {
  const ViewState& view = scene.layout.view;
  const Fonts& fonts = scene.fonts();
  if (!consumer.running || !consumer.poll_loop || consumer.assigned.empty()) return;
  const std::int64_t work_ms = consumer.poll_loop->work.ms();
  const bool is_pointed = view.hovered == card.id || view.hovered.startsWith(card.id + QLatin1Char('/'));
  const bool is_waiting = consumer.wait && consumer.wait->is_stall;
  const bool has_others = std::ranges::count(scene.snapshot->consumers, consumer.group, &api::ConsumerView::group) > 1;
  std::vector<std::pair<Control, QString>> segments;
  for (const int ms : {0, 200, 1000})
    segments.emplace_back(
        Control{card.id + QStringLiteral("/speed/%1").arg(ms), ControlKind::consumer_speed, {}, card.target, ms, work_ms == ms},
        ms == 0 ? CanvasText::tr("Fast") : QStringLiteral("%1/s").arg(1000 / ms));
  const bool is_wanted = view.spotlight ? hidesControls(view) && !isHidden(scene, segments.front().first)
                                        : is_pointed || (!is_waiting && (work_ms > 0 || has_others));
  const double height = buttonHeight(fonts) - 2;
  if (!is_wanted || room.height() < height + fonts.height(FontRole::body) + 4 || room.width() < 105 * fonts.controlScale()) return;
  room.setBottom(room.bottom() - height - 5);
  addSegments(scene, segments,
              QRectF(room.left() - 2, room.bottom() + 1, std::min(room.width(), 180 * fonts.controlScale()), height));
}

void addConsumerButtons(Scene& scene, const api::ConsumerView& consumer, const Control& card, QRectF& line) {
  const Fonts& fonts = scene.fonts();
  const bool has_words = powerButtonWidth(fonts) + buttonWidth(CanvasText::tr("Kill"), fonts) + 4 + 24 <= line.width();
  const double icon = std::min(buttonHeight(fonts), line.height());
  const QRectF kill = takeButton(line, has_words ? buttonWidth(CanvasText::tr("Kill"), fonts) : icon, fonts);
  const Control power{card.id + QStringLiteral("/power"),
                      ControlKind::consumer_power,
                      takeButton(line, has_words ? powerButtonWidth(fonts) : icon, fonts),
                      card.target,
                      0,
                      consumer.running};
  addButton(scene, power, brokerButtonWord(power));
  if (consumer.running)
    addButton(scene, {card.id + QStringLiteral("/kill"), ControlKind::consumer_kill, kill, card.target}, CanvasText::tr("Kill"));
}

}  // namespace

void addConsumerCard(Scene& scene, const api::ConsumerView& consumer, const QRectF& rect, bool is_main) {
  Picture& picture = scene.picture;
  const Fonts& fonts = scene.fonts();
  const Picture::Scope scope(picture, {.term = Term::consumer, .offset = consumer.index.v});
  std::vector<StatusLine> status = consumerStatus(*scene.snapshot, consumer, scene.layout.view.details);
  // The counts of several members rise side by side.
  if (scene.layout.view.spotlight && !scene.records && consumer.running && consumer.records_read > 0 && !consumer.assigned.empty())
    status.push_back({{CanvasText::tr("%n record(s) read", nullptr, pluralOf(consumer.records_read))}, Tone::text});
  if (!consumer.running && consumer.lingering) {
    addBrokerGround(picture, rect, picture.ground = Ground::slab);
  } else if (!status.empty() && status.front().icon == Icon::hourglass) {
    picture.box(rect, 12, Tone::panel).edged(Tone::waiting, 2);
  } else {
    picture.box(rect, 12, Tone::panel)
        .edged(Tone::panel_border, 1, consumer.running && !consumer.assigned.empty() ? Qt::SolidLine : Qt::DashLine);
  }
  const Control card{QStringLiteral("consumer/") + QString::fromStdString(consumer.name) +
                         (is_main ? QString() : QStringLiteral("/%1").arg(scene.controls.size())),
                     ControlKind::consumer, rect, Selection::ofConsumer(consumer.index)};
  scene.add(card);
  QRectF line = titleLineOf(rect, is_main, fonts);
  QRectF room(line.bottomLeft(), QPointF(line.right(), rect.bottom() - 1));
  const bool has_status = line.height() < rect.height();
  const bool can_stop =
      scene.layout.view.buttons && !consumer.real && api::has(*scene.snapshot, api::Capability::simulation_commands);
  QRectF beside = line;
  // A long name has its line to itself if another one is free.
  const double buttons = powerButtonWidth(fonts) + buttonWidth(CanvasText::tr("Kill"), fonts) + 10;
  const bool is_below = fonts.width(FontRole::control_bold, QString::fromStdString(consumer.name)) + buttons > line.width() &&
                        room.height() >= 2 * controlLine(fonts);
  if (is_below) beside = takeTop(room, controlLine(fonts));
  if (is_main && can_stop && line.height() >= 18) addConsumerButtons(scene, consumer, card, is_below ? beside : line);
  line.setLeft(picture
                   .name(QString::fromStdString(consumer.name), {FontRole::title, FontRole::label_bold, FontRole::control_bold},
                         Tone::text, line)
                   .right() +
               6);
  if (is_main && !consumer.running && consumer.lingering && consumer.lingering->session_ends && !scene.layout.view.details &&
      addSessionRing(scene, consumer, status, room))
    return;
  if (has_status && can_stop) addSpeed(scene, consumer, card, room);
  if (has_status) return addStatusLines(picture, status, room);
  if (is_main && !status.empty()) picture.words(status.front().forms, {FontRole::control}, status.front().tone, line);
}

void addConsumers(Scene& scene) {
  const api::Snapshot& snapshot = *scene.snapshot;
  const Layout& layout = scene.layout;
  const Fonts& fonts = scene.fonts();
  Picture& picture = scene.picture;
  const Picture::Scope scope(picture, {Term::group});
  QRectF room = layout.group;
  QRectF title = takeTop(room, controlLine(fonts));
  if (scene.group) scene.add(groupControl(*scene.group, layout.group));
  QRectF plus = takeRight(title, layout.view.buttons && api::has(snapshot, api::Capability::processes) ? buttonHeight(fonts) : 0);
  addGroupTitle(scene, title);
  addLinkButton(scene, {QStringLiteral("add/consumer"), ControlKind::add_consumer}, Icon::plus, {}, plus);
  if (!scene.group) return;
  if (const api::GroupView* group = findGroup(snapshot, *scene.group))
    addStatusLines(picture, groupStatus(snapshot, *group, layout.view.details), room);

  picture.clip = layout.unread.united(layout.consumers);
  const Readings readings = explain::readings_of(snapshot, *scene.group);
  const std::vector<OwnedRun> runs = addReadings(scene, readings);
  std::vector<const api::ConsumerView*> others;
  for (const api::ConsumerView& member : snapshot.consumers) {
    if (member.group != *scene.group) continue;
    const auto main = std::ranges::max_element(
        runs, {}, [&member](const OwnedRun& run) { return run.owner == member.index ? run.rect.height() : 0; });
    if (main == runs.end() || main->owner != member.index) others.push_back(&member);
    for (const OwnedRun& run : runs)
      if (run.owner == member.index) addConsumerCard(scene, member, run.rect, &run == &*main);
  }
  picture.clip = {};
  if (others.empty() || runs.empty()) addUnreadBanner(picture, readings, room);
  addOtherMembers(scene, others, runs.empty() ? layout.consumers.adjusted(0, layout.row_gap / 2, 0, 0) : room,
                  4 * controlLine(fonts));
}

}  // namespace hw::ui::canvas
