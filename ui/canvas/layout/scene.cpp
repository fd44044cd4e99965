#include "ui/canvas/layout/scene.h"

#include <algorithm>
#include <cmath>

#include "core/api/source.h"
#include "core/base/search.h"
#include "core/explain/replication_factor.h"
#include "ui/canvas/layout/broker_notes.h"
#include "ui/canvas/layout/cell_layout.h"
#include "ui/canvas/layout/offset_motion.h"
#include "ui/canvas/layout/records_layout.h"
#include "ui/canvas/layout/replica_list.h"

namespace hw::ui::canvas {

namespace {

void addHeaderControls(Scene& s, int column) {
  const api::BrokerView& b = s.layout.brokerAt(column);
  const HeaderLayout& h = s.headers[static_cast<std::size_t>(column)];
  const QString base = QStringLiteral("broker/%1").arg(b.id.v);
  const Selection target = Selection::ofBroker(b.id);
  s.controls.push_back({base, ControlKind::broker, h.rect, target});
  if (h.buttons.power.isEmpty()) return;
  for (Control& button : brokerButtonControls(b, h.buttons)) s.controls.push_back(std::move(button));
  if (!h.lag.isEmpty()) s.controls.push_back({base + "/lag", ControlKind::lag, h.lag, target});
}

void addProducerControls(Scene& s, const ProducerCard& c) {
  const api::ProducerView& p = s.snapshot->producers[static_cast<std::size_t>(c.index)];
  const QString base = QStringLiteral("producer/") + QString::fromStdString(p.name);
  const Selection target = Selection::ofProducer(p.index);
  s.controls.push_back({base, ControlKind::producer, c.rect, target});
  static constexpr int values[] = {0, 1, -1};
  static const QString names[] = {"/acks/0", "/acks/1", "/acks/all"};
  for (std::size_t i = 0; i < 3; ++i)
    s.controls.push_back({base + names[i], ControlKind::acks, c.acks[i], target, values[i], static_cast<int>(p.acks) == values[i],
                          p.real ? api::WhyNot::real_client : api::WhyNot::possible});
  s.controls.insert(s.controls.end(), c.buttons.begin(), c.buttons.end());
}

void addPartitionRow(Scene& s, int row, const Fonts& f) {
  const Layout& l = s.layout;
  const Row& r = l.rows[static_cast<std::size_t>(row)];
  const api::TopicView& topic = *s.snapshot->topics[static_cast<std::size_t>(r.topic)];
  const api::PartitionView* p = partitionOf(*s.snapshot, r);
  if (!p) return;
  const QString name = QString::fromStdString(topic.name) + QLatin1Char('-') + QString::number(p->id.partition.v);
  const RowLabel& label = s.labels.emplace_back(layoutRowLabel(*s.snapshot, l, row, f));
  s.scales.push_back(offsetScale(*p, l.cellRect(row, 0), l.level, f, api::group_offsets_of(*s.snapshot, p->id), l.view.details));
  s.controls.push_back({QStringLiteral("partition/") + name, ControlKind::partition, label.rect, Selection::ofPartition(p->id)});
  if (const QRectF button = label.open_records; !button.isEmpty())
    s.controls.push_back({QStringLiteral("partition/%1/records").arg(name), ControlKind::open_records, button, Selection::ofPartition(p->id)});
  const auto [a, b] = l.visibleColumns();
  for (int c = a; c < b; ++c) {
    const BrokerId id = s.layout.brokerAt(c).id;
    if (!findReplica(*p, id)) continue;
    s.controls.push_back({QStringLiteral("cell/%1/%2").arg(name).arg(id.v), ControlKind::cell, l.cellRect(row, c),
                          Selection::ofReplica(p->id, id)});
  }
}

QStringList troubleSummary(const api::TopicView& t, Tone& tone) {
  int offline = 0, no_answer = 0, under_min = 0, under = 0, at_min = 0, unknown = 0;
  for (const auto& p : t.partitions) {
    using Status = explain::PartitionStatus;
    const Status status = explain::status_of(*p);
    offline += status == Status::offline;
    no_answer += status == Status::unreachable_leader;
    under_min += status == Status::under_min_isr;
    under += status == Status::under_replicated || (status == Status::unclean && p->under_replicated);
    at_min += status == Status::at_min_isr;
    unknown += status == Status::unknown;
  }
  QStringList parts;  // the worst first
  if (offline) parts << CanvasText::tr("%1 offline").arg(offline);
  if (no_answer) parts << CanvasText::tr("%n leader(s) unreachable", nullptr, no_answer);
  if (under_min) parts << CanvasText::tr("%1 under min ISR").arg(under_min);
  if (under) parts << (!parts.isEmpty() ? CanvasText::tr("%1 more under-replicated") : CanvasText::tr("%1 under-replicated")).arg(under);
  if (at_min) parts << (under ? CanvasText::tr("%1 more at min ISR") : CanvasText::tr("%1 at min ISR")).arg(at_min);
  if (unknown) parts << CanvasText::tr("%1 unknown").arg(unknown);
  tone = offline || no_answer || under_min ? Tone::loss : under ? Tone::trouble : Tone::notice;
  return parts;
}

void addTopicHeading(Scene& s, int row, const Fonts& f) {
  const TopicHeading& h = s.topics.emplace_back(layoutTopicHeading(*s.snapshot, s.layout, row, f));
  const api::TopicView& t = *s.snapshot->topics[static_cast<std::size_t>(s.layout.rows[static_cast<std::size_t>(row)].topic)];
  s.controls.push_back({QStringLiteral("topic/") + QString::fromStdString(t.name), ControlKind::topic, h.rect, Selection::ofTopic(t.index)});
  s.controls.insert(s.controls.end(), h.settings.controls.begin(), h.settings.controls.end());
}

/// The + for topics, and the name of the replica lists.
void addCorner(Scene& s, const Fonts& f) {
  const Layout& l = s.layout;
  if (l.header_mode == HeaderMode::tiny) return;
  const double side = 22 * f.controlScale(), line = f.height(FontRole::small);
  if (l.view.buttons && api::has(*s.snapshot, api::Capability::simulation_commands)) {
    s.corner.push_back(textAt(f, FontRole::control, Tone::text_dim, CanvasText::tr("Topic"), l.gutter.left() + side + 1, l.headers.top() + 8, l.gutter.width() - side, side));
    s.add_topic = QRectF(l.gutter.left() + 2, l.headers.top() + 8, side + s.corner.back().rect.width() + 7, side);
    s.controls.push_back({QStringLiteral("add/topic"), ControlKind::add_topic, s.add_topic, {}});
  }
  const LabelColumns& columns = l.label_columns;
  if (columns.isr == 0 || s.labels.empty() || s.labels.front().texts.empty()) return;
  const double replicas = l.gutter.left() + columns.replicasLeft(), y = l.gutter.top() - line + 1;
  s.corner.push_back(
      textAt(f, FontRole::small, Tone::text_dim, brokerListTitle(BrokerList::replicas), replicas, y, columns.replicas));
  s.corner.push_back(
      textAt(f, FontRole::small, Tone::text_dim, brokerListTitle(BrokerList::isr), replicas + columns.replicas, y, columns.isr));
}

}  // namespace

TopicHeading layoutTopicHeading(const api::Snapshot& s, const Layout& l, int row, const Fonts& f) {
  TopicHeading h;
  h.row = row;
  const Row& r = l.rows[static_cast<std::size_t>(row)];
  const api::TopicView& t = *s.topics[static_cast<std::size_t>(r.topic)];
  const double inset = r.h > 24 ? 3 : 1;
  h.rect = QRectF(l.gutter.left(), l.rowY(row) + inset, l.rows_area.right() - l.gutter.left(), r.h - 2 * inset);
  h.above_brokers = row == l.heading_row;
  if (h.above_brokers) h.rect = l.heading;
  const FontRole strong = h.rect.height() > 22 ? FontRole::heading : FontRole::small_bold;
  double x = h.rect.left() + 10;
  double right = h.rect.right() - 10;
  h.texts.push_back(textAt(f, strong, Tone::text, QString::fromStdString(t.name), x, h.rect.top(), (right - x) * 0.6,
      h.rect.height()));
  x = h.texts.back().rect.right() + 14;
  h.settings.left = right;
  if (l.view.buttons) h.settings = layoutTopicControls(s, t, QRectF(x, h.rect.top(), right - x, h.rect.height()), f);
  right = h.settings.left;
  Tone tone{};
  QStringList troubles = troubleSummary(t, tone);
  // The caption counts the troubles of a topic that can be seen whole.
  if (!l.view.details && h.above_brokers && l.max_scroll_y == 0 && l.header_mode == HeaderMode::full) troubles.clear();
  if (const std::optional<int> capped = explain::capped_min_isr(s, t)) troubles << CanvasText::tr("min ISR capped at %1").arg(*capped);
  // With many brokers, the rows do not show that at a glance.
  const auto is_led = [](const auto& p) { return explain::status_of(*p) < explain::PartitionStatus::unreachable_leader && explain::status_of(*p) != explain::PartitionStatus::unknown; };
  if (!troubles.isEmpty() && l.header_mode != HeaderMode::full && all_of(t.partitions, is_led)) troubles << CanvasText::tr("none offline");
  const auto together = [&] { return troubles.join(QStringLiteral(" · ")); };
  while (troubles.size() > 1 && f.width(FontRole::small_bold, together()) > right - x) troubles.removeLast();
  const QString trouble = together();
  double room_end = right;
  if (!trouble.isEmpty() && right - x >= f.width(FontRole::small_bold, trouble)) {
    h.texts.push_back(textEndingAt(f, FontRole::small_bold, tone, trouble, right, h.rect.top(), right - x, h.rect.height()));
    room_end = h.texts.back().rect.left() - 14;
  }
  QStringList facts;
  if (l.view.details || l.max_scroll_y > 0 || l.view.fold || l.level == Level::overview)
    facts << CanvasText::tr("%n partition(s)", nullptr, static_cast<int>(t.partitions.size()));
  const explain::ReplicationFactors factors = explain::replication_factors_of(t);
  if (factors.lowest != factors.highest) facts << CanvasText::tr("replication factor %1 to %2").arg(factors.lowest).arg(factors.highest);
  else if (factors.lowest >= 0 && h.settings.segment_groups.size() < 2) facts << CanvasText::tr("replication factor %1").arg(factors.lowest);
  if (factors.reassigning > 0) facts << CanvasText::tr("%1 being reassigned").arg(factors.reassigning);
  const int min_isr = t.partitions.empty() ? 1 : t.partitions.front()->min_isr;
  if (h.settings.controls.empty())
    facts << (min_isr < 0 ? CanvasText::tr("min ISR unknown") : CanvasText::tr("min ISR %1").arg(min_isr));
  if (h.settings.controls.empty() && t.unclean_known)
    facts << (t.unclean_enabled ? CanvasText::tr("unclean election on") : CanvasText::tr("unclean election off"));
  while (!facts.isEmpty()) {
    const QString text = facts.join(QStringLiteral("  ·  "));
    if (f.width(FontRole::small, text) <= room_end - x) {
      h.texts.push_back(textAt(f, FontRole::small, Tone::text_dim, text, x, h.rect.top(), room_end - x, h.rect.height()));
      break;
    }
    facts.removeFirst();  // the settings that decide about loss stay longest
  }
  return h;
}

Scene makeScene(std::shared_ptr<const api::Snapshot> snapshot, const ViewState& view, const Fonts& f, const Selection& selection,
                const Held& held) {
  Scene s;
  s.snapshot = std::move(snapshot);
  const api::Snapshot& snap = *s.snapshot;
  s.layout = makeLayout(snap, view, f);
  s.layout.view.consumer = selection.client.consumer;
  const Layout& l = s.layout;
  for (int c = 0; c < l.columns(); ++c) {
    const api::BrokerView& b = l.brokerAt(c);
    const Duration lag = held.broker == b.id ? held.lag : b.lag;
    std::optional<Duration> session_left = view.details ? explain::time_until_fenced(snap, b.id) : std::nullopt;
    if (b.previous_session_ends) session_left = std::max(*b.previous_session_ends - snap.now, Duration{});
    s.headers.push_back(layoutHeader(b, l.headerRect(c), l.header_mode, f, lag, c, l.column_w + l.column_gap, session_left,
                                     crownOf(snap, b), view.buttons, view.details));
    HeaderLayout& header = s.headers.back();
    // The band above names the rack.
    if (!l.racks->all.empty()) std::erase_if(header.texts, [rack = CanvasText::tr("rack %1").arg(QString::fromStdString(b.rack))](const TextBox& t) { return t.text == rack; });
    layoutBrokerNotes(header, b, l.notes_h, f);
    if (view.details)
      addLagScale(header.texts, header.lag, header.rect.right() - 3, b, snap.lag_time_max, f,
                  s.layout.header_mode == HeaderMode::compact);
    addHeaderControls(s, c);
  }
  const double add_side = 22 * f.controlScale(), add_left = l.columnX(l.columns()) - l.column_gap + 6;
  if (view.buttons && api::has(snap, api::Capability::simulation_commands) && l.columns() > 0 && l.header_mode != HeaderMode::tiny && add_left + add_side < l.right.left()) {
    s.add_broker = QRectF(add_left, l.headers.top() + 8, add_side, add_side);
    s.controls.push_back({QStringLiteral("add/broker"), ControlKind::add_broker, s.add_broker, {}});
  }
  s.controllers = layoutControllers(snap, l, f);
  s.controls.insert(s.controls.end(), s.controllers.racks.controls.begin(), s.controllers.racks.controls.end());
  for (const HeartbeatMark& mark : s.controllers.heartbeats)
    s.controls.push_back({QStringLiteral("heartbeat/%1").arg(mark.broker.v), ControlKind::heartbeat, mark.rect, Selection::ofBroker(mark.broker)});
  for (const ControllerBox& box : s.controllers.boxes)
    if (snap.controller_processes.empty()) s.controls.push_back({QStringLiteral("controller/%1").arg(box.id), ControlKind::controller, box.rect, snap.zookeeper ? Selection::ofZookeeper() : Selection::ofController(box.id)});
  s.sides = layoutSides(snap, l, f, selection);
  s.layout.view.left_scroll = std::min(s.layout.view.left_scroll, s.sides.max_left_scroll);
  s.layout.view.right_scroll = std::min(s.layout.view.right_scroll, s.sides.max_right_scroll);
  const api::PartitionView* close = closePartition(snap, view);
  if (!close && !l.heading.isEmpty()) addTopicHeading(s, 0, f);
  const auto [a, b] = l.visibleRows();
  for (int row = a; row < b && !close; ++row) {
    const bool heading = l.rows[static_cast<std::size_t>(row)].partition < 0;
    if (heading && row != l.heading_row) addTopicHeading(s, row, f);
    if (!heading && l.level != Level::overview) addPartitionRow(s, row, f);
  }
  addCorner(s, f);
  s.countdowns = layoutCountdowns(s, f);
  for (const ProducerCard& c : s.sides.producers) addProducerControls(s, c);
  s.controls.push_back({QStringLiteral("add/producer"), ControlKind::add_producer, s.sides.add_producer, {}});
  for (const GroupHeading& g : s.sides.groups)
    s.controls.push_back({QStringLiteral("group/") + g.id, ControlKind::group, g.rect, Selection::ofGroup(g.id)});
  for (const ConsumerCard& c : s.sides.consumers) {
    const api::ConsumerView& v = snap.consumers[static_cast<std::size_t>(c.index)];
    s.controls.push_back({QStringLiteral("consumer/") + QString::fromStdString(v.name), ControlKind::consumer, c.rect,
                          Selection::ofConsumer(v.index)});
  }
  s.controls.push_back({QStringLiteral("add/consumer"), ControlKind::add_consumer, s.sides.add_consumer, {}});
  if (!s.sides.died.rect.isEmpty())
    s.controls.push_back({QStringLiteral("died"), ControlKind::died, s.sides.died.rect, Selection::ofBroker(s.sides.died.broker)});
  // Of a real cluster some have no place.
  if (!api::has(snap, api::Capability::simulation_commands))
    std::erase_if(s.controls, [](const Control& c) { return c.rect.isEmpty() && (c.kind == ControlKind::add_producer || c.kind == ControlKind::add_consumer); });
  if (close) showRecords(s, *close, f, held);
  else s.legend = tableLegend(s, f);
  s.wires = wiresOf(s, selection);
  return s;
}

void setCompared(Scene& s, Compared compared, const Fonts& f) {
  const bool same_legend = (s.compared.all == nullptr) == (compared.all == nullptr);
  s.compared = std::move(compared);
  if (!s.records && !same_legend) s.legend = tableLegend(s, f);
}

const OffsetScale* Scene::scaleOf(int row) const {
  const auto it = std::partition_point(labels.begin(), labels.end(), [row](const RowLabel& label) { return label.row < row; });
  return it == labels.end() || it->row != row ? nullptr : &scales[static_cast<std::size_t>(it - labels.begin())];
}

const api::OffsetAxis& shownAxis(const Scene& s, int row) {
  const api::OffsetAxis& rest = s.scaleOf(row)->axis;
  OffsetMotion* motion = s.layout.view.motion;
  return motion ? motion->shown(partitionOf(*s.snapshot, s.layout.rows[static_cast<std::size_t>(row)])->id, rest) : rest;
}

OffsetScale shownScale(const Scene& s, int row) {
  const OffsetScale* rest = s.scaleOf(row);
  return rest ? OffsetScale{rest->landmarks, shownAxis(s, row), rest->numbered, rest->details} : OffsetScale{};
}

std::optional<QRectF> recordRect(const Scene& s, const Fonts& f, TopicPartition partition, BrokerId broker, Offset offset) {
  const auto on = [offset](const api::OffsetAxis& axis, const QRectF& lane) {
    return QRectF(lane.left() + axis.x(offset.v), lane.top(), std::max(1.0, axis.x(offset.v + 1) - axis.x(offset.v)), lane.height());
  };
  if (s.records) {
    const RecordsRow* row = s.records->wanted.partition == partition ? s.records->row(broker) : nullptr;
    return row ? std::optional(on(s.records->scale.axis, row->log.lane)) : std::nullopt;
  }
  const int row = s.layout.rowOf(partition), column = s.layout.columnOf(broker);
  if (!s.scaleOf(row) || column < 0) return std::nullopt;
  return on(shownAxis(s, row), cellFrame(s.layout.cellRect(row, column), s.layout.level, s.layout.view.details, f).lane);
}

QRectF Scene::cardOf(NodeId client) const {
  for (const ProducerCard& card : sides.producers)
    if (node(snapshot->producers[static_cast<std::size_t>(card.index)].index) == client) return card.rect;
  for (const ConsumerCard& card : sides.consumers)
    if (node(snapshot->consumers[static_cast<std::size_t>(card.index)].index) == client) return card.rect;
  return {};
}

Selection Scene::placeAt(QPointF point) const {
  const int row = layout.rowAt(point.y()), column = layout.columnAt(point.x());
  const api::PartitionView* p = row >= 0 ? partitionOf(*snapshot, layout.rows[static_cast<std::size_t>(row)]) : nullptr;
  if (!p) return {};
  const api::ReplicaView* r = column >= 0 ? findReplica(*p, layout.brokerAt(column).id) : nullptr;
  return r ? Selection::ofReplica(p->id, r->broker) : Selection::ofPartition(p->id);
}

const Control* Scene::find(const QString& id) const {
  return first_where(controls, [&](const Control& c) { return c.id == id; });
}

QRectF Scene::visibleRect(const Control& c) const {
  if (c.isOnProducerCard()) return c.rect.intersected(sides.left_clip);
  switch (c.kind) {
    case ControlKind::broker:
    case ControlKind::power:
    case ControlKind::kill:
    case ControlKind::pause:
    case ControlKind::lag: return c.rect.intersected(layout.headers);
    case ControlKind::cell: return c.rect.intersected(layout.rows_area);
    case ControlKind::topic:
    case ControlKind::replication:
    case ControlKind::min_isr:
    case ControlKind::unclean:
      if (records || (layout.heading_row >= 0 && layout.topic_of.at(c.target.partition.topic.v) == layout.rows.front().topic))
        return c.rect;
      [[fallthrough]];
    case ControlKind::open_records:
    case ControlKind::partition: return c.rect.intersected(layout.rows_area.united(layout.gutter));
    case ControlKind::consumer:
    case ControlKind::group: return c.rect.intersected(sides.right_clip);
    default: return c.rect;
  }
}

const Control* Scene::at(QPointF point) const {
  // Later controls of a header or card lie on top of the header or card itself.
  for (auto it = controls.rbegin(); it != controls.rend(); ++it)
    if (it->rect.contains(point) && visibleRect(*it).contains(point)) return &*it;
  return nullptr;
}

}  // namespace hw::ui::canvas
