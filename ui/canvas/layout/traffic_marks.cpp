#include "ui/canvas/layout/traffic_marks.h"

#include <algorithm>
#include <cmath>

#include "core/base/error_code.h"
#include "core/base/search.h"
#include "ui/canvas/layout/records_layout.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {
namespace {

using api::PacketKind;
using MarkKind = TrafficMark::Kind;

constexpr double kDotSize = 9;

bool hasFailed(const api::PacketView& packet) { return packet.error != 0 || packet.kind == PacketKind::disconnect; }

/// A record has no offset until a leader has appended it. The text is then empty for a single one.
QString tokenText(const Track& track) {
  const api::PacketView& packet = track.packet;
  if (packet.kind == PacketKind::disconnect) return CanvasText::tr("Connection lost");
  if (packet.error != 0) return QString::fromStdString(std::string(error_name(static_cast<ErrorCode>(packet.error))));
  if (packet.kind == PacketKind::produce_answer) return CanvasText::tr("ack");
  if (packet.kind == PacketKind::fetch) return CanvasText::tr("fetch");
  if (track.retry) return CanvasText::tr("retry");
  if (track.first.v < 0) return packet.records > 1 ? QChar(0xD7) + countText(packet.records) : QString();
  const QString first = offsetEndText(track.first.v);
  return packet.records > 1 ? first + QChar(0x2013) + offsetEndText(track.first.v + packet.records - 1) : first;
}

class TrafficPlacer {
 public:
  TrafficPlacer(const Scene& scene, const Fonts& fonts, Router& router, bool reduced_motion)
      : scene_(scene),
        fonts_(fonts),
        router_(router),
        reduced_motion_(reduced_motion),
        followed_(followedRecord(*scene.snapshot)),
        area_(trafficArea(scene)) {}

  std::vector<TrafficMark> place(const Traffic& traffic) {
    if (!reduced_motion_)
      for (const Light& light : traffic.lights()) placeLight(light);
    placeQueues();
    placeFollowedRecord();
    for (const Track& track : traffic.tracks())
      if (isInFocus(track.packet.partition)) placeTrack(track);
    hidePassedTexts();
    std::ranges::stable_sort(marks_, {}, &TrafficMark::kind);
    return std::move(marks_);
  }

 private:
  /// A note or a label of the records view gives way to a message that passes it, because half of a number would mislead.
  void hidePassedTexts() {
    std::vector<QRectF> messages;
    for (const TrafficMark& mark : marks_)
      if (mark.track != nullptr) messages.push_back(mark.rect);
    const auto is_passed = [&messages](const QRectF& text) {
      return any_of(messages, [&text](const QRectF& message) { return message.intersects(text); });
    };
    std::erase_if(marks_, [&](const TrafficMark& mark) { return mark.kind == MarkKind::note && is_passed(mark.rect); });
    if (!scene_.records) return;
    const auto hide = [&](const std::vector<TextBox>& texts, Tone ground) {
      for (const TextBox& text : texts)
        if (is_passed(text.rect.adjusted(0, 2, 0, -2))) marks_.push_back({MarkKind::blank, text.rect, {}, ground});
    };
    for (const RecordsRow& row : scene_.records->rows) hide(row.texts, row.offline ? Tone::offline_fill : Tone::panel);
    for (const RecordsGroupRow& row : scene_.records->groups) hide(row.texts, Tone::panel);
  }

  bool isInFocus(TopicPartition partition) const { return followed_ == nullptr || followed_->what.partition == partition; }

  const Route* routeOf(NodeId from, NodeId to, TopicPartition partition) {
    // The records of a hidden topic have no row. Under the headers they would mean nothing.
    const Layout& layout = scene_.layout;
    const bool has_rows = !scene_.records && layout.level != Level::overview;
    if (has_rows && partition.partition.v >= 0 && layout.rowOf(partition) < 0 && !layout.view.show_control) return nullptr;
    const Route* route = router_.route(from, to, partition);
    return route != nullptr && route->visible ? route : nullptr;
  }

  void placeLight(const Light& light) {
    const auto is_lit = [&light](const Wire& wire) {
      return wire.from == light.from && wire.to == light.to && wire.partition == light.partition;
    };
    const bool is_control = light.partition.partition.v < 0 && scene_.layout.view.show_control;
    // The records view has no wires, and there only a write can be shown without crossing a log.
    if (!is_control && (scene_.records ? light.from.kind != NodeKind::producer : none_of(scene_.wires, is_lit))) return;
    const Tone tone = light.failed ? Tone::packet_error : wireTone(*scene_.snapshot, light.from, light.to);
    if (const Route* route = routeOf(light.from, light.to, light.partition))
      marks_.push_back({.kind = MarkKind::light, .tone = tone, .route = route});
  }

  void placeQueues() {
    const Layout& layout = scene_.layout;
    const double left = layout.left.right() + 11;
    const double width = layout.gutter.left() - 9 - left;
    const std::size_t before = marks_.size();
    for (const Wire& wire : scene_.wires) {
      if (wire.queued == 0 || !isInFocus(wire.partition) || routeOf(wire.from, wire.to, wire.partition) == nullptr) continue;
      const double height = std::min(layout.row_h - 4, std::ceil(fonts_.height(FontRole::small)) + 26 * fonts_.scale());
      const double middle = std::round(layout.rowRect(layout.rowOf(wire.partition)).center().y());
      const Tone tone = wire.state == Wire::State::open ? wireTone(*scene_.snapshot, wire.from, wire.to) : Tone::trouble;
      marks_.push_back(
          {MarkKind::queue, QRectF(left, middle - std::floor(height / 2), width, height), countText(wire.queued), tone});
      marks_.back().records = wire.queued;
    }
    const QString title = CanvasText::tr("Waiting");
    const double line = fonts_.height(FontRole::small);
    if (marks_.size() > before && fonts_.width(FontRole::small, title) <= width + 8)
      marks_.push_back({MarkKind::queue, QRectF(left, layout.gutter.top() - line + 1, width + 8, line), title, Tone::text_dim});
  }

  void placeFollowedRecord() {
    const api::PartitionView* partition =
        followed_ != nullptr ? findPartition(*scene_.snapshot, followed_->what.partition) : nullptr;
    if (partition == nullptr || followed_->offset.v < 0) return;
    for (const api::ReplicaView& replica : partition->replicas) {
      const bool has_it =
          replica.leo > followed_->offset && (replica.divergent_from.v < 0 || replica.divergent_from > followed_->offset);
      const std::optional<QRectF> slot = recordRect(scene_, fonts_, partition->id, replica.broker, followed_->offset);
      if (has_it && slot && slot->width() >= 6)
        marks_.push_back({MarkKind::outline, slot->adjusted(0, -1, -1, 1), {}, Tone::accent});
    }
  }

  /// The empty place in a broker's log that the track's records will fill. A write goes to the end of the log.
  std::optional<QRectF> slotOf(const Track& track) const {
    const api::PartitionView* partition = findPartition(*scene_.snapshot, track.packet.partition);
    if (track.packet.to.kind != NodeKind::broker || partition == nullptr || track.packet.records == 0) return std::nullopt;
    const api::ReplicaView* replica = findReplica(*partition, BrokerId{track.packet.to.id});
    if (replica == nullptr || (track.first.v >= 0 && track.first != replica->leo)) return std::nullopt;
    return recordRect(scene_, fonts_, partition->id, replica->broker, replica->leo);
  }

  /// A mark keeps clear of the logs at the ends of its route, except that it goes on into a slot in which it fits.
  QPointF centerOf(const Track& track, const Route& route, QSizeF size) const {
    if (reduced_motion_ || track.packet.held) return route.at(reduced_motion_ ? 0.5 : track.place);
    const std::optional<QRectF> slot = slotOf(track);
    const bool enters = slot && size.width() <= slot->width() + 6;
    const double margin = std::min(size.width() / 2 + 2, route.total() / 3);
    const double along = route.total() - (enters ? 1 : 2) * margin;
    const QLineF enter(route.at(1), enters ? slot->center() : route.at(1));
    const double way = track.place * (along + enter.length());
    if (way < along || !enters || enter.length() == 0)
      return route.at((margin + std::min(way, along)) / std::max(1.0, route.total()));
    return enter.pointAt((way - along) / enter.length());
  }

  /// Text is sharp only on whole pixels, and all marks of a kind then share one sprite.
  QRectF boxAround(QPointF center, QSizeF size) const {
    QRectF rect(QPointF(), size);
    rect.moveCenter(center);
    rect.moveLeft(std::max(area_.left() + 1, std::min(rect.left(), area_.right() - rect.width() - 1)));
    rect.moveTopLeft(rect.topLeft().toPoint());
    return rect;
  }

  /// The follower has asked for the records, which would otherwise seem to be pushed.
  void placeFetchNote(const Route& route, Tone tone) {
    const bool is_said = followed_ == nullptr && std::ranges::count(marks_, MarkKind::note, &TrafficMark::kind) > 0;
    if (is_said || scene_.records || scene_.layout.row_gap < fonts_.height(FontRole::tiny) || route.total() < 150) return;
    const QString word = CanvasText::tr("fetch");
    const QSizeF size(std::ceil(fonts_.width(FontRole::tiny, word)) + 6, std::floor(fonts_.height(FontRole::tiny)) - 2);
    marks_.push_back({MarkKind::note, boxAround(route.at(1 - (size.width() / 2 + 22) / route.total()), size), word, tone});
  }

  /// The row of records that `rect` lies on, unless its broker sends or receives the packet.
  const QRectF* passedRow(const QRectF& rect, const api::PacketView& packet) const {
    if (!scene_.records) return nullptr;
    for (const RecordsRow& row : scene_.records->rows)
      if (node(row.broker) != packet.from && node(row.broker) != packet.to && row.rect.intersects(rect)) return &row.rect;
    for (const SharesRow& row : scene_.records->shares)
      if (row.rect.intersects(rect)) return &row.rect;
    return scene_.records->gone.intersects(rect) ? &scene_.records->gone : nullptr;
  }

  bool coversToken(const QRectF& rect) const {
    return any_of(marks_, [&rect](const TrafficMark& mark) { return mark.kind == MarkKind::token && mark.rect.intersects(rect); });
  }

  void placeTrack(const Track& track) {
    const api::PacketView& packet = track.packet;
    const Route* route = routeOf(packet.from, packet.to, packet.partition);
    if (route == nullptr) return;
    const bool is_ack = packet.kind == PacketKind::produce_answer;
    Tone tone = isControlPacket(packet) ? Tone::packet_control : wireTone(*scene_.snapshot, packet.from, packet.to);
    if (packet.partition.partition.v >= 0 && !packet.held)
      marks_.push_back({.kind = MarkKind::light, .tone = tone, .route = route});
    if (packet.kind == PacketKind::fetch_answer && packet.partition.partition.v >= 0) placeFetchNote(*route, tone);
    if (is_ack) tone = Tone::good;
    if (hasFailed(packet)) tone = Tone::packet_error;
    const bool is_named = packet.partition.partition.v >= 0 && (hasFailed(packet) || is_ack || packet.kind == PacketKind::fetch);
    // Between low rows, a token would cover the logs.
    const bool has_room =
        scene_.layout.level != Level::overview && (followed_ != nullptr || scene_.layout.row_h >= 30 * fonts_.scale());
    const bool is_token = (packet.records > 0 || is_named) && (scene_.records || has_room);
    const QString text = is_token ? tokenText(track) : QString();
    const double height = is_token ? std::ceil(fonts_.height(FontRole::small)) + 1 : kDotSize;
    const QSizeF size(std::max(height, std::ceil(fonts_.width(FontRole::small_bold, text)) + 9), height);
    QPointF center = centerOf(track, *route, size);
    const QRectF rect = boxAround(center, size);
    // A message passes behind another row, which would seem to hold it. One that stands still is shown above that row.
    const QRectF* passed = passedRow(rect, packet);
    if (passed != nullptr && !reduced_motion_ && !packet.held) return;
    if (passed != nullptr) center.setY(passed->top() - 3);
    if (is_token && passed == nullptr && !coversToken(rect)) {
      marks_.push_back({MarkKind::token, rect, text, tone, &track, route});
    } else {
      marks_.push_back({MarkKind::dot, boxAround(center, {kDotSize, kDotSize}), {}, tone, &track, route});
    }
  }

  const Scene& scene_;
  const Fonts& fonts_;
  Router& router_;
  bool reduced_motion_;
  const api::Caption* followed_;
  QRectF area_;
  std::vector<TrafficMark> marks_;
};

}  // namespace

std::vector<TrafficMark> layoutTraffic(const Scene& scene, const Fonts& fonts, Router& router, const Traffic& traffic,
                                       bool reduced_motion) {
  return TrafficPlacer(scene, fonts, router, reduced_motion).place(traffic);
}

Tone wireTone(const api::Snapshot& snapshot, NodeId from, NodeId to) {
  for (const NodeId end : {from, to}) {
    if (end.kind == NodeKind::consumer) return Tone::packet_consume;
    if (end.kind != NodeKind::producer) continue;
    if (const api::ProducerView* producer = findProducer(snapshot, ProducerIndex{end.id})) return acksTone(producer->acks);
  }
  return from.kind == NodeKind::broker && to.kind == NodeKind::broker ? Tone::packet_fetch : Tone::packet_control;
}

QRectF trafficArea(const Scene& scene) {
  const Layout& layout = scene.layout;
  if (!scene.records) return {layout.left.right() - 2, 0, layout.right.left() - layout.left.right() + 4, layout.rows_area.bottom()};
  const QRectF area = scene.records->area;
  return {QPointF(layout.view.sides ? layout.left.right() - 2 : area.left(), area.top()), area.bottomRight()};
}

}  // namespace hw::ui::canvas
