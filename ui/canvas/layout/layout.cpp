#include "ui/canvas/layout/layout.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <set>

#include "core/api/source.h"
#include "core/base/search.h"
#include "core/explain/client_cost.h"
#include "ui/canvas/layout/broker_notes.h"
#include "ui/canvas/layout/buttons.h"
#include "ui/canvas/layout/header_layout.h"
#include "ui/canvas/layout/link_faults.h"
#include "ui/canvas/layout/producer_card.h"
#include "ui/canvas/layout/rack_band.h"
#include "ui/canvas/layout/spotlight.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

namespace {

/// A low row has the height of its label.
constexpr double kRowLeast = 14;
constexpr double kRowMost = 130;

LabelColumns labelColumnsOf(const api::Snapshot& s, const Layout& l, const Fonts& f) {
  constexpr int kIdsMax = 5;
  int replicas = 3;
  int partitions = 1;
  for (const auto& topic : s.topics) {
    if (topic->internal && !l.view.show_internal) continue;
    replicas = std::max(replicas, topic->replication_factor);
    partitions = std::max(partitions, static_cast<int>(topic->partitions.size()));
  }
  // The replication factor decides, so that the columns do not move during a reassignment.
  const QString id(QString::number(s.brokers.empty() ? 0 : s.brokers.back()->id.v).size(), QLatin1Char('0'));
  const double list = std::ceil(f.width(FontRole::body_bold, QStringList(std::min(replicas, kIdsMax), id).join(QLatin1Char(','))));
  const QString name = partitionLabel(PartitionIndex{partitions - 1}) + (l.view.fold ? QStringLiteral(" \u00d700") : QString());
  return {std::ceil(f.width(partitions > 10 ? FontRole::body_bold : FontRole::title, name)) + 10,
          std::max(list, std::ceil(f.width(FontRole::control, CanvasText::tr("Replicas")))) + 9, list + 8};
}

void placeColumns(Layout& l, const Fonts& f, double x0, double x1) {
  const int n = std::max(1, l.columns());
  const double room = x1 - x0;
  l.column_gap = std::round(std::clamp(room / n * 0.04, 4.0, 14.0));
  const double fit = std::floor((room - l.column_gap * (n - 1)) / n);
  l.column_w = std::round(std::clamp(fit, 56 * f.controlScale(), 470 * f.unit()) * l.view.zoom);
  l.content_w = n * l.column_w + (n - 1) * l.column_gap;
  l.max_scroll_x = l.content_w - room > 0.5 ? l.content_w - room : 0;  // not for a rounding error
  l.view.scroll_x = std::round(std::clamp(l.view.scroll_x, 0.0, l.max_scroll_x));
  l.column_x0 = x0 - l.view.scroll_x + std::floor(std::max(0.0, (room - l.content_w) / 2));
}

void buildRows(Layout& l, const api::Snapshot& s) {
  l.row_of.resize(s.topics.size());
  const std::set<TopicPartition> blocking = explain::blocking_offsets_partitions(s);
  std::vector<int> order(s.topics.size());
  std::iota(order.begin(), order.end(), 0);
  std::stable_partition(order.begin(), order.end(), [&s](int t) { return !s.topics[static_cast<std::size_t>(t)]->internal; });
  for (const int t : order) {
    const api::TopicView& topic = *s.topics[static_cast<std::size_t>(t)];
    l.topic_of.emplace(topic.index.v, t);
    auto& map = l.row_of[static_cast<std::size_t>(t)];
    map.assign(topic.partitions.size(), -1);
    const bool is_hidden = topic.internal && !l.view.show_internal;
    if (is_hidden && std::ranges::count(blocking, topic.index, &TopicPartition::topic) == 0) continue;
    l.rows.push_back({t, -1, 1, 0, 0});
    std::unordered_map<std::uint64_t, int> folded;
    for (int i = 0; i < static_cast<int>(topic.partitions.size()); ++i) {
      if (is_hidden && !blocking.contains({topic.index, PartitionIndex{i}})) continue;
      int row = static_cast<int>(l.rows.size());
      if (l.view.fold) {
        const auto [it, fresh] = folded.emplace(foldKey(*topic.partitions[static_cast<std::size_t>(i)]), row);
        if (!fresh) {
          row = it->second;
          ++l.rows[static_cast<std::size_t>(row)].count;
        }
      }
      map[static_cast<std::size_t>(i)] = row;
      if (row == static_cast<int>(l.rows.size())) l.rows.push_back({t, i, 1, 0, 0});
    }
  }
}

void placeRows(Layout& l, const Fonts& f) {
  const auto cells = static_cast<double>(count_if(l.rows, [](const Row& r) { return r.partition >= 0; }));
  const double heading = controlLine(f) + 8;
  // The first topic's heading is above the brokers.
  const double headings = std::max(0.0, static_cast<double>(l.rows.size()) - cells - 1) * heading;
  const double fit = (l.rows_area.height() - headings - 2) / std::max(1.0, cells);
  const double least = std::round(kRowLeast * f.controlScale());
  // Rows that must scroll anyway are high enough for words, unless they are very many.
  const double height = fit >= least ? std::min(fit, kRowMost * f.unit()) : cells <= 20 ? 2 * least + 2 : least + 3;
  l.row_h = std::floor(std::clamp(height * l.view.zoom, least, 2 * kRowMost * f.unit()));
  l.row_gap = l.row_h >= 26 * f.controlScale() ? 2 * std::round(std::clamp(l.row_h * 0.08, 2.0, 8.0)) : l.row_h > least + 1 ? 2 : 1;
  // The offsets of Details need a second line in each cell.
  if (l.view.details && l.row_h < 50 * f.controlScale()) l.row_gap = std::min(l.row_gap, 4.0);
  double y = 0;
  for (Row& r : l.rows) {
    r.y = y;
    r.h = r.partition >= 0 ? l.row_h : &r == l.rows.data() ? 0 : heading;
    y += r.h;
  }
  l.content_h = y + 2;
  l.max_scroll_y = std::max(0.0, std::floor(l.content_h - l.rows_area.height()));
  l.view.scroll_y = std::floor(std::clamp(l.view.scroll_y, 0.0, l.max_scroll_y));
  // A heading that is still among the rows belongs to the next topic.
  const auto above = std::ranges::find_if(l.rows, [&l](const Row& r) { return r.y + r.h > l.view.scroll_y; });
  if (!l.rows.empty()) l.top_topic = above == l.rows.end() ? l.rows.front().topic : above->partition >= 0 ? above->topic : std::prev(above)->topic;
}

/// The heading, the controllers and the racks, and then the brokers' headers. Returns where the rows begin.
double placeTop(Layout& l, const api::Snapshot& s, const Fonts& f, double x0, double x1) {
  const double line = controlLine(f);
  const bool in_racks = racksHoldControllers(s, *l.racks);
  const bool has_outer_racks = any_of(l.racks->all, [](const explain::Rack& rack) { return rack.brokers.empty(); });
  const double right = has_outer_racks ? l.view.size.width() - kCanvasMargin : x1;
  const double left = l.producer.width() > 0 ? x0 : kCanvasMargin;
  l.heading = QRectF(left, 5, right - left, line);
  l.strip = QRectF(left, l.heading.bottom() + 2, right - left, s.zookeeper || (!s.controllers.empty() && !in_racks) ? line : 0);
  l.rack_band = QRectF(x0, l.strip.bottom(), right - x0, l.racks->all.empty() ? 0 : line - 2);
  l.notes_h = brokerNotesHeight(s, f);
  const bool has_counters = l.producer.width() > 0 && l.view.size.height() >= 420 * f.controlScale();
  const double details = !l.view.details ? 0 : has_counters ? producerCountersHeight(f) - 12 : std::ceil(f.height(FontRole::body));
  // Where the rows can spare it, the producer's banner has a second line for its reason.
  const bool is_roomy = !l.view.details && l.view.size.height() >= (230 + 42 * std::max(6.0, static_cast<double>(l.rows.size()) - 1)) * f.controlScale();
  const double reason = is_roomy && l.producer.width() > 0 ? std::round(22 * f.controlScale()) : 0;
  l.headers = QRectF(x0, l.rack_band.bottom(), x1 - x0, headerHeight(f) + details + reason + l.notes_h);
  l.bus = QRectF(x0, l.headers.bottom(), x1 - x0, l.view.show_control || hasLinkFaults(*l.racks) ? line - 6 : 0);
  l.group.setTop(has_outer_racks ? l.headers.top() : l.heading.top());
  return l.bus.bottom();
}

}  // namespace

std::uint64_t foldKey(const api::PartitionView& p) {
  std::uint64_t h = 1469598103934665603ULL;
  const auto mix = [&h](std::uint64_t v) { h = (h ^ v) * 1099511628211ULL + 0x9e3779b97f4a7c15ULL; };
  mix(static_cast<std::uint64_t>(p.leader.v + 7));
  mix(static_cast<std::uint64_t>(p.trouble) * 4 + (p.recovering ? 1 : 0) + (p.under_replicated ? 2 : 0));
  for (const api::ReplicaView& r : p.replicas) {
    mix(static_cast<std::uint64_t>(r.broker.v) + 11);
    mix((r.leader ? 1u : 0u) + (r.online ? 2u : 0u) + (r.in_isr ? 4u : 0u) + (r.in_elr ? 8u : 0u) + (r.adding ? 16u : 0u) +
        (r.removing ? 32u : 0u) + (r.frozen ? 64u : 0u) + (r.divergent_from.v >= 0 ? 128u : 0u) + (r.slow.us > 0 ? 256u : 0u) +
        (r.dir_offline ? 512u : 0u) + (r.throttled ? 1024u : 0u) + (r.replication.lagging ? 2048u : 0u) + (r.fenced ? 4096u : 0u) + (r.stale_leader ? 8192u : 0u));
  }
  return h;
}

Layout makeLayout(const api::Snapshot& s, const ViewState& view, const Fonts& f) {
  Layout l;
  l.view = view;
  // Logs do not show clients, so a replay gives their room to the brokers.
  if (!api::has(s, api::Capability::live)) l.view.sides = false;
  l.racks = std::make_shared<const explain::Racks>(explain::racks_of(s));
  const double w = view.size.width(), h = view.size.height(), unit = f.controlScale();
  const double foot = h >= 340 * unit ? controlLine(f) - 4 : 0;
  l.foot = QRectF(kCanvasMargin, h - foot - 1, w - 2 * kCanvasMargin, foot);
  // The sides have the same widths with any number of clients, so that a new one moves no broker.
  const bool is_close = findPartition(s, view.records) != nullptr;
  const bool is_crowded = !is_close && w < (560 + 180 * static_cast<double>(s.brokers.size())) * unit;
  const double producer = std::round(
      std::clamp(w * (is_crowded ? 0.225 : 0.255), (w >= 980 * unit && !is_crowded ? 326 : 226) * unit, 420 * f.unit()));
  if (l.view.sides && api::has(s, api::Capability::processes)) l.producer = QRectF(kCanvasMargin, 6, producer - 10, 0);
  if (is_close) return l;

  for (const explain::Rack& rack : l.racks->all) l.brokers.insert(l.brokers.end(), rack.brokers.begin(), rack.brokers.end());
  for (const auto& b : s.brokers)
    if (b->rack.empty() || l.racks->all.empty()) l.brokers.push_back(b.get());
  for (std::size_t i = 0; i < l.brokers.size(); ++i) l.column_of.emplace(l.brokers[i]->id.v, static_cast<int>(i));
  buildRows(l, s);
  l.label_columns = labelColumnsOf(s, l, f);
  const double gate = (l.producer.width() > 0 ? 64 : w > 900 * unit ? 140 : 84) * unit;
  const double x0 = kCanvasMargin + std::round(std::max(l.producer.width(), l.label_columns.width() + gate) + 10);
  const bool has_outer_racks = any_of(l.racks->all, [](const explain::Rack& rack) { return rack.brokers.empty(); });
  // A lesson hides the brokers' buttons, so it can give its consumers more room.
  const double share = hidesControls(view) && !s.consumers.empty() ? 0.215 : is_crowded ? 0.135 : 0.165;
  const double consumers = l.view.sides || has_outer_racks ? std::round(std::clamp(w * share, 130 * unit, 290 * f.unit())) : 0;
  const double x1 = std::max(x0 + 60, w - kCanvasMargin - std::max(consumers, 8.0));
  placeColumns(l, f, x0, x1);
  const double top = placeTop(l, s, f, x0, x1);
  const double bottom = std::floor((foot > 0 ? l.foot.top() - 1 : h - 4) - (l.max_scroll_x > 0 ? 8 : 0));
  l.rows_area = QRectF(x0, top, x1 - x0, std::max(30.0, bottom - top));
  l.gutter = QRectF(kCanvasMargin, top, x0 - 8 - kCanvasMargin, l.rows_area.height());
  if (l.producer.width() > 0) l.producer.setBottomRight({l.gutter.right(), std::floor(top - f.height(FontRole::control) - 2)});
  placeRows(l, f);
  if (l.max_scroll_x > 0) l.scroll_bar_x = QRectF(x0, l.rows_area.bottom() + 1, x1 - x0, 6);
  if (l.max_scroll_y > 0) l.scroll_bar = QRectF(w - 11, top, 10, l.rows_area.height());
  l.group = l.view.sides ? QRectF(QPointF(x1 + 12, l.group.top()), QPointF(w - kCanvasMargin, top)) : QRectF();
  if (!l.view.sides) return l;
  l.unread = QRectF(x1 + 5, top, std::round(consumers * 0.29) - 8, l.rows_area.height());
  l.consumers = QRectF(QPointF(l.unread.right() + 3, top), QPointF(w - kCanvasMargin, l.rows_area.bottom()));
  return l;
}

QRectF Layout::columnRect(int column) const {
  return {columnX(column), headers.top(), column_w, rows_area.bottom() - headers.top()};
}

QRectF Layout::rowRect(int row) const {
  const Row& r = rows[static_cast<std::size_t>(row)];
  return {gutter.left(), rowY(row), rows_area.right() - gutter.left(), r.h};
}

QRectF Layout::cellRect(int row, int column) const {
  const double pad = column_w >= 200 ? 6 : column_w >= 110 ? 4 : 2;
  return {std::round(columnX(column) + pad), rowY(row) + row_gap / 2, std::max(1.0, std::floor(column_w - 2 * pad)),
          row_h - row_gap};
}

std::pair<int, int> Layout::visibleRows() const {
  const auto cmp_top = [](const Row& r, double y) { return r.y + r.h <= y; };
  const auto cmp_end = [](const Row& r, double y) { return r.y < y; };
  const auto a = std::lower_bound(rows.begin(), rows.end(), view.scroll_y, cmp_top);
  const auto b = std::lower_bound(rows.begin(), rows.end(), view.scroll_y + rows_area.height(), cmp_end);
  return {static_cast<int>(a - rows.begin()), static_cast<int>(b - rows.begin())};
}

std::pair<int, int> Layout::visibleColumns() const {
  const double step = column_w + column_gap;
  const int a = std::max(0, static_cast<int>(std::floor((rows_area.left() - column_x0) / step)));
  const int b = std::min(columns(), static_cast<int>(std::ceil((rows_area.right() - column_x0) / step)));
  return {a, std::max(a, b)};
}

int Layout::rowAt(double y) const {
  if (y < rows_area.top() || y >= rows_area.bottom()) return -1;
  const double c = y - rows_area.top() + view.scroll_y;
  const auto it = std::lower_bound(rows.begin(), rows.end(), c, [](const Row& r, double v) { return r.y + r.h <= v; });
  return it == rows.end() ? -1 : static_cast<int>(it - rows.begin());
}

int Layout::columnAt(double x) const {
  if (x < rows_area.left() || x >= rows_area.right()) return -1;
  const double step = column_w + column_gap;
  const int c = static_cast<int>(std::floor((x - column_x0) / step));
  if (c < 0 || c >= columns()) return -1;
  return x - columnX(c) <= column_w ? c : -1;
}

int Layout::columnOf(BrokerId broker) const {
  const auto it = column_of.find(broker.v);
  return it == column_of.end() ? -1 : it->second;
}

int Layout::rowOf(TopicPartition tp) const {
  const auto it = topic_of.find(tp.topic.v);
  if (it == topic_of.end()) return -1;
  const auto& map = row_of[static_cast<std::size_t>(it->second)];
  return tp.partition.v >= 0 && tp.partition.v < static_cast<int>(map.size()) ? map[static_cast<std::size_t>(tp.partition.v)] : -1;
}

const api::PartitionView* partitionOf(const api::Snapshot& s, const Row& row) {
  if (row.topic < 0 || row.partition < 0 || row.topic >= static_cast<int>(s.topics.size())) return nullptr;
  const auto& ps = s.topics[static_cast<std::size_t>(row.topic)]->partitions;
  return row.partition < static_cast<int>(ps.size()) ? ps[static_cast<std::size_t>(row.partition)].get() : nullptr;
}

const api::PacketView* findPacket(const api::Snapshot& s, MessageId id) {
  return first_where(s.packets, [id](const api::PacketView& p) { return p.id == id; });
}

}  // namespace hw::ui::canvas
