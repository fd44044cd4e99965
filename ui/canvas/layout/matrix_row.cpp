#include "ui/canvas/layout/matrix_row.h"

#include <algorithm>
#include <cmath>

#include "core/explain/replication_factor.h"
#include "ui/canvas/layout/cell_layout.h"
#include "ui/canvas/layout/header_layout.h"
#include "ui/canvas/layout/legend.h"
#include "ui/canvas/layout/record_marks.h"
#include "ui/canvas/layout/routes.h"
#include "ui/canvas/layout/spotlight.h"
#include "ui/canvas/layout/topic_heading.h"
#include "ui/shared/broker_words.h"
#include "ui/shared/coming.h"
#include "ui/shared/cost_words.h"

namespace hw::ui::canvas {

namespace {

using RowStatus = explain::PartitionStatus;

QString isrListOf(const api::PartitionView& partition) {
  return partition.isr_known ? brokerList(partition.isr) : QStringLiteral("?");
}

/// The ELR matters once the partition has no leader.
bool showsElr(const ViewState& view, const api::PartitionView& partition) {
  return !partition.elr.empty() && (view.details || partition.leader == kNoBroker) && isIntroduced(view, "ELR");
}

/// The list has the colour of the shape, which ties the two together.
QRectF addIsrList(Picture& picture, const api::PartitionView& partition, const QRectF& room) {
  const Picture::Scope scope(picture, {Term::isr, partition.id});
  const Tone fill = isrFill(partition);
  const Tone tone = fill == Tone::healthy_fill ? Tone::leader : fill == Tone::waiting_fill ? Tone::trouble : Tone::loss;
  return picture.name(isrListOf(partition), {FontRole::body_bold, FontRole::control_bold},
                      partition.isr_known ? tone : Tone::text_dim, room);
}

/// What a row says while its gate is open.
QStringList openGateTexts(const api::Snapshot& snapshot, const api::PartitionView& partition, bool details) {
  // In a real cluster, a broker can be cut off from the newest metadata.
  if (!partition.told_otherwise.empty())
    return {CanvasText::tr("broker %1 disagrees").arg(partition.told_otherwise.front().by.v), CanvasText::tr("disputed")};
  const RowStatus status = explain::status_of(partition);
  // With fewer replicas than min ISR, an open gate would seem to contradict the setting.
  if (const int needed = explain::min_isr_in_force(snapshot, partition); needed < partition.min_isr && status != RowStatus::unclean)
    return {CanvasText::tr("ISR has %1, needs %2").arg(partition.isr.size()).arg(needed)};
  if (status == RowStatus::unknown || status == RowStatus::unclean || (details && status != RowStatus::none))
    return {rowTroubleWord(status)};
  return {};
}

class RowBuilder {
 public:
  RowBuilder(Scene& scene, int row, const api::PartitionView& partition)
      : scene_(scene),
        picture_(scene.picture),
        fonts_(scene.fonts()),
        layout_(scene.layout),
        row_(row),
        partition_(partition),
        band_(layout_.rowRect(row).adjusted(0, layout_.row_gap / 2, 0, -layout_.row_gap / 2)) {}

  void add() {
    const Picture::Scope scope(picture_, {Term::partition, partition_.id});
    picture_.clip = layout_.gutter.united(layout_.rows_area);
    const QRectF left(layout_.gutter.left(), band_.top(), layout_.gutter.width(), band_.height());
    scene_.add({QStringLiteral("partition/") + QString::fromStdString(partition_.name), ControlKind::partition, left,
                Selection::ofPartition(partition_.id)});
    const explain::Gate gate = explain::gate_of(*scene_.snapshot, partition_, scene_.producer);
    addGate(gate, addLabel(left));
    picture_.clip = layout_.rows_area;
    addReplicas();
    picture_.clip = layout_.gutter.united(layout_.rows_area);
    picture_.subject = {Term::error, partition_.id, gate.wrong_leader};
    if (gate.wrong_leader.v >= 0)
      addPath(picture_, routeOf(scene_, node(scene_.producer->index), node(gate.wrong_leader), partition_.id), Tone::waiting,
              Qt::DashLine);
  }

 private:
  /// Returns the room that is left for the gate.
  QRectF addLabel(QRectF room) {
    const LabelColumns& columns = layout_.label_columns;
    const RowStatus status = explain::status_of(partition_);
    const Tone tone = status >= RowStatus::unreachable_leader ? Tone::loss
                      : status == RowStatus::under_min_isr    ? Tone::trouble
                                                              : Tone::text;
    const QString name = partitionLabel(partition_.id.partition);
    const int similar = layout_.rows[static_cast<std::size_t>(row_)].count;
    const FontRoles roles{FontRole::title, FontRole::body_bold, FontRole::control_bold};
    picture_.words({similar > 1 ? QStringLiteral("%1 \u00d7%2").arg(name).arg(similar) : name, name}, roles, tone,
                   takeLeft(room, columns.name).adjusted(0, 0, -4, 0));
    QRectF lists = takeLeft(room, columns.replicas + columns.isr);
    const double line = fonts_.height(FontRole::body);
    if (showsElr(layout_.view, partition_) && lists.height() >= 2 * line - 4) {
      lists = centered(lists.center(), lists.width(), 2 * line);
      const QRectF upper = takeTop(lists, line);
      picture_.subject.term = Term::elr;
      picture_.words({QStringLiteral("ELR ") + brokerList(partition_.elr)}, {FontRole::body, FontRole::control}, Tone::text_dim,
                     lists);
      lists = upper;
    }
    picture_.subject.term = Term::replicas;
    picture_.name(brokerList(replicaBrokers(partition_)), {FontRole::body, FontRole::control}, Tone::text_dim,
                  takeLeft(lists, columns.replicas).adjusted(0, 0, -4, 0));
    addIsrList(picture_, partition_, lists.adjusted(0, 0, -2, 0));
    return room;
  }

  /// The crown says where the records go.
  void addOpenGate(const QRectF& room) {
    const double y = std::round(room.center().y());
    const double side = std::min(room.height() - 3, 16 * fonts_.unit());
    const double tip = room.right() - side - 4;
    if (tip - room.left() < 24) return;
    picture_.box(QRectF(room.left() + 4, y - 1, tip - room.left() - 10, 2), 0, Tone::healthy_mark);
    picture_.arrowHead({tip, y}, {1, 0}, Tone::healthy_mark, std::min(9.0, side * 0.6));
    picture_.icon(Icon::crown, centered({room.right() - side / 2, y - 1}, side, side), Tone::healthy_mark);
  }

  /// Lost records stay at the gate once the replica that had them has truncated its log.
  std::int64_t lostAt(const explain::Gate& gate) const {
    const bool is_in_a_log =
        std::ranges::any_of(partition_.replicas, [](const api::ReplicaView& each) { return each.divergent_from.v >= 0; });
    const bool has_cells = !isLowRow(band_.height(), fonts_) && layout_.column_w >= 180 * fonts_.controlScale();
    if (gate.is_closed || gate.waiting > 0 || (is_in_a_log && has_cells)) return 0;
    return explain::lost_records(*scene_.snapshot, partition_.id);
  }

  void addGate(const explain::Gate& gate, QRectF room) {
    picture_.subject = {Term::gate, partition_.id, kNoBroker, gate.is_closed ? 1 : 0};
    room = centered(room.center(), room.width(), std::min(room.height(), 64 * fonts_.unit()));
    const std::int64_t lost = lostAt(gate);
    const bool is_dead = explain::status_of(partition_) >= RowStatus::unreachable_leader;
    QStringList forms = gateTexts(*scene_.snapshot, partition_, gate);
    // The rows that wait for the same follower name it once.
    const auto says_it = [&forms](const Shape& shape) { return shape.subject.term == Term::gate && shape.text == forms.front(); };
    const bool is_said = gate.obstacle.detail == api::StallReason::follower && gate.behind.partition.v < 0 &&
                         !layout_.view.details && !layout_.view.spotlight && std::ranges::any_of(picture_.shapes, says_it);
    if (is_said) forms = {forms.back()};
    Tone tone = is_dead ? Tone::loss : Tone::trouble;
    if (forms.isEmpty() && lost > 0) {
      forms = {CanvasText::tr("%1 record(s) lost", nullptr, pluralOf(lost)).arg(countText(lost)),
               CanvasText::tr("%1 lost").arg(countText(lost))};
      tone = Tone::loss;
    } else if (forms.isEmpty() && !gate.is_used && scene_.producer != nullptr && scene_.producer->learns_partitions_at &&
               scene_.producer->topic == findTopic(*scene_.snapshot, partition_.id.topic)->name) {
      forms = {CanvasText::tr("Unknown to the producer"), CanvasText::tr("Not known yet")};
    } else if (forms.isEmpty()) {
      forms = openGateTexts(*scene_.snapshot, partition_, layout_.view.details);
      tone = rowTroubleTone(explain::status_of(partition_));
    }
    if (gate.is_closed) {
      picture_.box(room, std::min(8.0, room.height() / 2), is_dead ? Tone::loss_fill : Tone::waiting_fill);
      picture_.box(takeRight(room, 7), 3, is_dead ? Tone::lost : Tone::waiting);
      room.adjust(5, 0, -5, 0);
    }
    const QRectF queue = forms.isEmpty() ? room : addReason(forms, tone, gate.waiting + lost > 0, room);
    const Subject records{lost > 0 ? Term::lost : Term::waiting, partition_.id, kNoBroker, lost > 0 ? lost : gate.waiting};
    const double height = std::floor(std::min(queue.height() - 2, 20 * fonts_.unit()));
    if (addAmount(picture_, records, centered(queue.center(), queue.width(), height), Qt::AlignRight, is_said) > 0 && lost > 0)
      scene_.terms.insert(records.term);
    if (!gate.is_closed && gate.is_used && records.count == 0) addOpenGate(queue);
  }

  /// The words are above the queue, or beside it in a low row. Returns the queue's room.
  QRectF addReason(const QStringList& forms, Tone tone, bool has_queue, QRectF room) {
    const FontRoles roles{FontRole::caption, FontRole::title, FontRole::label_bold, FontRole::body_bold, FontRole::control_bold};
    const double line = fonts_.height(FontRole::body);
    if (room.height() >= line + 15) {
      room = centered(room.center(), room.width(), std::min(room.height(), 2 * line + 10));
      picture_.words(forms, roles, tone, stackedLine(takeTop(room, std::min(line + 8, room.height() * 0.54))), Qt::AlignRight);
      return room.adjusted(0, 0, 0, -2);
    }
    const QRectF words = picture_.words(forms, {FontRole::body_bold, FontRole::control_bold}, tone,
                                        room.adjusted(has_queue ? 20 : 0, 0, 0, 0), Qt::AlignRight);
    return words.isEmpty() ? room : room.adjusted(0, 0, words.left() - 4 - room.right(), 0);
  }

  void addReplicas() {
    const bool is_low = isLowRow(band_.height(), fonts_);
    const auto [first, end] = layout_.visibleColumns();
    std::vector<IsrSlot> places;
    for (int column = 0; column < layout_.columns(); ++column) {
      const api::BrokerView& broker = layout_.brokerAt(column);
      const api::ReplicaView* replica = findReplica(partition_, broker.id);
      const bool is_member = replica != nullptr && replica->in_isr && replica->role_known;
      // Of the brokers out of sight, only the members matter, because links lead to them.
      if (!is_member && (column < first || column >= end)) continue;
      const Ground ground = groundOf(broker, *layout_.racks);
      QRectF rect = layout_.cellRect(row_, column);
      if (is_low && is_member && !partition_.under_min_isr && rect.width() < 160 * fonts_.controlScale())
        rect = centered(rect.center(), std::min(rect.width(), 46 * fonts_.unit()), rect.height());
      places.push_back({rect, broker.id, is_member, ground, replica != nullptr || ground != Ground::plain});
    }
    addIsr(picture_, partition_, places, Qt::Horizontal);
    const api::LogLandmarks landmarks = api::landmarks_of(partition_);
    for (const IsrSlot& place : places)
      if (const api::ReplicaView* replica = findReplica(partition_, place.broker)) addReplica(*replica, place, landmarks);
  }

  void addReplica(const api::ReplicaView& replica, const IsrSlot& place, const api::LogLandmarks& landmarks) {
    const QRectF cell = layout_.cellRect(row_, layout_.columnOf(replica.broker));
    if (!cell.intersects(layout_.rows_area)) return;
    picture_.ground = place.ground == Ground::slow ? Ground::plain : place.ground;
    const CellNote note = cellNoteOf(*scene_.snapshot, layout_.view, partition_, replica);
    scene_.terms.merge(addCell(picture_, *scene_.snapshot, partition_, replica, note, landmarks, cell));
    scene_.add({QStringLiteral("cell/%1/%2").arg(QString::fromStdString(partition_.name)).arg(replica.broker.v), ControlKind::cell,
                cell, Selection::ofReplica(partition_.id, replica.broker)});
    const PartitionDifference* difference = layout_.view.compared.of(partition_.id);
    if (difference == nullptr) return;
    picture_.subject = {Term::differs, partition_.id, replica.broker};
    for (const ReplicaDifference& each : difference->replicas)
      if (each.broker == replica.broker && each.what != 0)
        addDifferenceMark(picture_, grown(cell, 1), (each.what & ~differs::quiet) != 0);
  }

  Scene& scene_;
  Picture& picture_;
  const Fonts& fonts_;
  const Layout& layout_;
  const int row_;
  const api::PartitionView& partition_;
  const QRectF band_;
};

void addColumnTitles(Scene& scene) {
  const Layout& layout = scene.layout;
  Picture& picture = scene.picture;
  const double line = scene.fonts().height(FontRole::control);
  QRectF room(layout.gutter.left() + layout.label_columns.name, layout.gutter.top() - line,
              layout.gutter.width() - layout.label_columns.name, line);
  const Picture::Scope scope(picture, {Term::replicas});
  picture.words({CanvasText::tr("Replicas")}, {FontRole::control}, Tone::text_dim, takeLeft(room, layout.label_columns.replicas));
  picture.subject.term = Term::isr;
  // An ISR of one broker would read as a count.
  const auto has_one = [](const Shape& shape) {
    return shape.subject.term == Term::isr && shape.kind == Shape::Kind::text && !shape.text.contains(QLatin1Char(','));
  };
  picture.words(
      {std::ranges::any_of(picture.shapes, has_one) ? CanvasText::tr("ISR (broker ids)") : QString(), QStringLiteral("ISR")},
      {FontRole::control}, Tone::text_dim, room);
}

}  // namespace

QStringList gateTexts(const api::Snapshot& snapshot, const api::PartitionView& partition, const explain::Gate& gate) {
  using api::StallReason;
  const api::Obstacle& obstacle = gate.obstacle;
  const QString brokers = brokersPhrase(obstacle.brokers);
  if (gate.behind.partition.v >= 0) {
    const QString other = partitionLabel(gate.behind.partition);
    return {CanvasText::tr("Shares a connection with %1").arg(other), CanvasText::tr("Waits for %1").arg(other)};
  }
  switch (obstacle.detail) {
    case StallReason::unknown:
      return gate.is_closed ? QStringList{CanvasText::tr("Waiting")} : QStringList();
    case StallReason::no_leader:
      return {CanvasText::tr("No leader")};
    case StallReason::dead_leader:
      return {CanvasText::tr("Leader unreachable"), CanvasText::tr("Unreachable"), CanvasText::tr("Down")};
    case StallReason::stale_leader:
      return {CanvasText::tr("Uses the old leader"), CanvasText::tr("Old leader")};
    case StallReason::follower:
      return {CanvasText::tr("acks=all waits for %1").arg(brokers), CanvasText::tr("Waits for %1").arg(brokers),
              CanvasText::tr("Waiting")};
    case StallReason::high_watermark:
      return {CanvasText::tr("High watermark stopped"), CanvasText::tr("HW stopped"), CanvasText::tr("Waiting")};
    case StallReason::min_isr:
      if (!partition.under_min_isr || !partition.isr_known) break;
      return {CanvasText::tr("ISR has %1, needs %2").arg(partition.isr.size()).arg(explain::min_isr_in_force(snapshot, partition)),
              CanvasText::tr("min ISR")};
    default:
      break;
  }
  return {coming::begun(CostWords::reason(obstacle)), CanvasText::tr("Waiting")};
}

void addBrokerLists(Picture& picture, const api::PartitionView& partition, const ViewState& view, QRectF& line) {
  const Picture::Scope scope(picture, {Term::replicas, partition.id});
  const auto add = [&](Term term, const QString& title, const QString& list) {
    const Fonts& fonts = picture.fonts();
    if (fonts.width(FontRole::control, title) + fonts.width(FontRole::body_bold, list) + 8 > line.width()) return;
    picture.subject.term = term;
    line.setLeft(picture.words({title}, {FontRole::control}, Tone::text_dim, line).right() + 5);
    const QRectF ids = term == Term::isr ? addIsrList(picture, partition, line)
                                         : picture.words({list}, {FontRole::body, FontRole::control}, Tone::text, line);
    line.setLeft(ids.right() + 12);
  };
  add(Term::replicas, CanvasText::tr("Replicas"), brokerList(replicaBrokers(partition)));
  add(Term::isr, partition.isr.size() == 1 ? CanvasText::tr("ISR: broker") : QStringLiteral("ISR"), isrListOf(partition));
  if (showsElr(view, partition)) add(Term::elr, QStringLiteral("ELR"), brokerList(partition.elr));
}

void addRows(Scene& scene) {
  const Layout& layout = scene.layout;
  const auto [first, end] = layout.visibleRows();
  for (int row = first; row < end; ++row) {
    const Row& place = layout.rows[static_cast<std::size_t>(row)];
    if (const api::PartitionView* partition = partitionOf(*scene.snapshot, place)) {
      RowBuilder(scene, row, *partition).add();
    } else if (place.h > 0) {
      // A heading interrupts the brokers' columns, so that it does not seem to belong to them.
      const Picture::Scope scope(scene.picture);
      scene.picture.clip = layout.gutter.united(layout.rows_area);
      scene.picture.box(layout.rowRect(row).adjusted(0, 2, 0, -2), 0, Tone::canvas);
      addTopicHeading(scene, place.topic, layout.rowRect(row).adjusted(0, 3, 0, -3));
    }
  }
  if (first < end) addColumnTitles(scene);
  if (layout.view.compared.all) scene.terms.insert(Term::differs);
}

}  // namespace hw::ui::canvas
