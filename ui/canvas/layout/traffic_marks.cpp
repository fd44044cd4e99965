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

double dotRadius(const api::PacketView& p, bool retry) {
  if (isIdlePacket(p)) return 2.6;
  if (p.error != 0 || p.kind == PacketKind::disconnect || retry) return 5;
  if (p.kind == PacketKind::produce_answer) return 4.2;
  return 3.4 + std::min(2.0, std::log10(static_cast<double>(std::max<std::int64_t>(1, p.records))));
}

QString tokenText(const Track& track, const Journey& journey) {
  if (track.packet.error != 0 || track.packet.kind == PacketKind::disconnect) return CanvasText::tr("error");
  if (track.packet.kind == PacketKind::produce_answer) return CanvasText::tr("ack");
  if (track.retry) return CanvasText::tr("retry");
  if (track.packet.records > 1 || track.packet.kind == PacketKind::produce || journey.part.first.v < 0)
    return CanvasText::tr("%n record(s)", nullptr, pluralOf(track.packet.records));
  return CanvasText::tr("offset %1").arg(journey.part.first.v);
}

class TrafficPlacer {
 public:
  TrafficPlacer(const Scene& scene, const Fonts& fonts, Router& router, const Traffic& traffic, bool reduced_motion)
      : scene_(scene),
        fonts_(fonts),
        router_(router),
        traffic_(traffic),
        reduced_motion_(reduced_motion),
        area_(trafficArea(scene)) {}

  std::vector<TrafficMark> place() {
    for (const Track& track : traffic_.tracks())
      if (track.started) placeTrack(track);
    for (const Journey& journey : traffic_.journeys()) {
      if (!isFollowed(journey)) continue;
      placeError(journey);
      placeRecord(journey);
    }
    std::ranges::stable_sort(marks_, {}, &TrafficMark::kind);
    return std::move(marks_);
  }

 private:
  /// The user follows a record by stepping through its path, or by sending it alone. In a paused picture, its label would stay on
  /// top of the logs.
  bool isFollowed(const Journey& journey) const {
    const api::Snapshot& snapshot = *scene_.snapshot;
    if (snapshot.caption && snapshot.caption->steps > 0) return true;
    const api::ProducerView* producer =
        journey.producer.kind == NodeKind::producer ? findProducer(snapshot, ProducerIndex{journey.producer.id}) : nullptr;
    return !snapshot.paused && producer != nullptr && producer->sends_one_record;
  }

  const Route* routeOf(NodeId from, NodeId to, TopicPartition partition) {
    // The records of a hidden topic have no row. Under the headers they would mean nothing.
    const Layout& layout = scene_.layout;
    const bool has_rows = !scene_.records && layout.level != Level::overview;
    if (has_rows && partition.partition.v >= 0 && layout.rowOf(partition) < 0 && !layout.view.show_control) return nullptr;
    const Route* route = router_.route(from, to, partition);
    return route != nullptr && route->visible ? route : nullptr;
  }

  std::optional<QRectF> slotOf(const Journey& journey, NodeId node) const {
    if (node.kind != NodeKind::broker || journey.part.first.v < 0) return std::nullopt;
    const auto at = [&](std::int64_t offset) {
      return recordRect(scene_, fonts_, journey.part.partition, BrokerId{node.id}, Offset{offset});
    };
    std::optional<QRectF> slot = at(journey.part.first.v);
    if (slot && journey.part.records > 1) *slot |= at(journey.part.first.v + journey.part.records - 1).value_or(*slot);
    return slot;
  }

  QRectF label(const QString& text, QPointF center, bool with_icon) const {
    const double height = std::ceil(fonts_.height(FontRole::small)) + 1;
    QRectF rect(0, 0, std::ceil(fonts_.width(FontRole::small, text) + 10 + (with_icon ? height - 4 : 0)), height);
    rect.moveCenter(center);
    rect.moveLeft(std::max(area_.left() + 1, std::min(rect.left(), area_.right() - rect.width() - 1)));
    // Text is sharp only on whole pixels.
    rect.moveTopLeft(rect.topLeft().toPoint());
    return rect;
  }

  /// A token goes on from the end of its route to the record's place in the log.
  QPointF tokenCenter(const Track& track, const Journey& journey, const Route& route) const {
    if (reduced_motion_ || track.packet.held) return route.at(reduced_motion_ ? 0.5 : track.place);
    const auto end = [&](NodeId node, double place) {
      const std::optional<QRectF> slot = slotOf(journey, node);
      return slot ? slot->center() : route.at(place);
    };
    const QLineF leave(end(track.packet.from, 0), route.at(0));
    const QLineF enter(route.at(1), end(track.packet.to, 1));
    double way = track.place * (leave.length() + route.total() + enter.length());
    if (way < leave.length()) return leave.pointAt(way / leave.length());
    way -= leave.length();
    if (way < route.total()) return route.at(way / route.total());
    return enter.length() > 0 ? enter.pointAt((way - route.total()) / enter.length()) : enter.p2();
  }

  void placeTrack(const Track& track) {
    const api::PacketView& packet = track.packet;
    // A request that has arrived can wait long for its turn, or for a paused broker.
    if (track.place >= 1 && !track.gone && !packet.held && packet.arrives < scene_.snapshot->now) return;
    const bool is_fetch = packet.kind == PacketKind::fetch || packet.kind == PacketKind::fetch_answer ||
                          packet.kind == PacketKind::consume || packet.kind == PacketKind::consume_answer;
    const bool is_routine = track.journey < 0 && packet.error == 0 && !packet.held;
    if (is_fetch && is_routine && !scene_.records && !scene_.layout.view.details) return;
    const Route* route = routeOf(packet.from, packet.to, packet.partition);
    if (route == nullptr) return;
    TrafficMark mark;
    mark.track = &track;
    mark.route = route;
    mark.failed = packet.error != 0 || packet.kind == PacketKind::disconnect;
    const std::vector<Journey>& journeys = traffic_.journeys();
    const auto journey = std::ranges::find_if(journeys, [&](const Journey& j) { return j.part.batch == track.journey; });
    if (journey == journeys.end() || !isFollowed(*journey) || (scene_.layout.level == Level::overview && !scene_.records)) {
      const double radius = dotRadius(packet, track.retry);
      // On whole pixels, all dots of a kind share one sprite.
      const QPointF center = route->at(reduced_motion_ ? 0.5 : track.place).toPoint();
      mark.rect = QRectF(center - QPointF(radius, radius), center + QPointF(radius, radius));
      mark.acks = packet.acks;
    } else {
      mark.kind = MarkKind::token;
      mark.text = tokenText(track, *journey);
      mark.acks = journey->acks;
      const bool with_icon = mark.failed || track.retry || packet.kind == PacketKind::produce_answer;
      mark.rect = label(mark.text, tokenCenter(track, *journey, *route), with_icon);
    }
    marks_.push_back(std::move(mark));
  }

  void addMark(MarkKind kind, const QRectF& rect, const Journey& journey) {
    TrafficMark& mark = marks_.emplace_back();
    mark.kind = kind;
    mark.rect = rect;
    mark.acks = journey.acks;
  }

  void addNote(const QString& text, QPointF above, const Journey& journey, bool failed) {
    const double lift = fonts_.height(FontRole::small) / 2 + 4;
    const QRectF rect = label(text, above - QPointF(0, lift), false);
    // When the high watermark passes many records at once, one word is enough.
    const auto covers = [&](const TrafficMark& mark) { return mark.kind == MarkKind::note && mark.rect.intersects(rect); };
    if (any_of(marks_, covers)) return;
    addMark(MarkKind::note, rect, journey);
    marks_.back().text = text;
    marks_.back().failed = failed;
  }

  void placeRecord(const Journey& journey) {
    const double now = traffic_.now();
    if (now < journey.arrival_ms || now >= journey.end_ms) return;
    const std::optional<QRectF> slot = slotOf(journey, node(journey.leader));
    if (!slot || !area_.contains(slot->center())) return;
    const double widen = std::max(1.0, (6 - slot->width()) / 2);
    const QRectF outline = slot->adjusted(-widen, -1, widen, 1);
    addMark(MarkKind::slot, outline, journey);
    if (!journey.crossing_ms || now < *journey.crossing_ms) return;
    const double crossed = (now - *journey.crossing_ms) / Traffic::kCrossMs;
    if (crossed < 1) {
      addMark(MarkKind::crossing, outline.adjusted(0, -3, 0, 3), journey);
      marks_.back().crossed = reduced_motion_ ? 1 : crossed;
    }
    if (crossed <= 0.4 || crossed >= 2) return;
    const QString text = CanvasText::tr("committed");
    // A cell has its high watermark above the log, so the word lies on the committed records there.
    const QPointF on_log(outline.left() - fonts_.width(FontRole::small, text) / 2 - 9,
                         outline.center().y() + fonts_.height(FontRole::small) / 2 + 4);
    addNote(text, scene_.records ? QPointF(outline.center().x(), outline.top()) : on_log, journey, false);
  }

  void placeError(const Journey& journey) {
    if (!journey.bounce_ms || traffic_.now() < *journey.bounce_ms || traffic_.now() >= journey.error_until_ms) return;
    const Route* route = routeOf(journey.producer, node(journey.leader), journey.part.partition);
    if (route == nullptr) return;
    const std::string name(error_name(static_cast<ErrorCode>(journey.error)));
    const QString text = journey.error == 0 ? CanvasText::tr("Connection lost") : QString::fromStdString(name);
    // It stands beside the turning point, so that the response does not start under it.
    const QPointF beside(fonts_.width(FontRole::small, text) / 2 + 40, 6);
    addNote(text, route->at(1) + beside, journey, true);
  }

  const Scene& scene_;
  const Fonts& fonts_;
  Router& router_;
  const Traffic& traffic_;
  bool reduced_motion_;
  QRectF area_;
  std::vector<TrafficMark> marks_;
};

}  // namespace

std::vector<TrafficMark> layoutTraffic(const Scene& scene, const Fonts& fonts, Router& router, const Traffic& traffic,
                                       bool reduced_motion) {
  return TrafficPlacer(scene, fonts, router, traffic, reduced_motion).place();
}

QRectF trafficArea(const Scene& scene) {
  const Layout& layout = scene.layout;
  if (!scene.records) return {layout.left.right() - 2, 0, layout.right.left() - layout.left.right() + 4, layout.rows_area.bottom()};
  const QRectF area = scene.records->area;
  return {QPointF(layout.view.sides ? layout.left.right() - 2 : area.left(), area.top()), area.bottomRight()};
}

}  // namespace hw::ui::canvas
