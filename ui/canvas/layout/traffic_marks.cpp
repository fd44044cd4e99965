#include "ui/canvas/layout/traffic_marks.h"

#include <QLineF>
#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/error_code.h"
#include "core/base/search.h"
#include "core/explain/partition_flow.h"
#include "ui/canvas/layout/cell_layout.h"
#include "ui/canvas/layout/record_marks.h"
#include "ui/canvas/layout/records_layout.h"
#include "ui/canvas/layout/records_words.h"
#include "ui/canvas/layout/routes.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

namespace {

using api::PacketKind;

constexpr double kDotSize = 10;

bool hasFailed(const api::PacketView& packet) { return packet.error != 0 || packet.kind == PacketKind::disconnect; }

Term messageTerm(const api::PacketView& packet) {
  return hasFailed(packet) ? Term::error : packet.kind == PacketKind::produce_answer ? Term::ack : Term::request;
}

Tone messageTone(const api::PacketView& packet) {
  if (hasFailed(packet)) return Tone::lost;
  if (packet.kind == PacketKind::produce_answer || packet.to.kind == NodeKind::consumer) return Tone::healthy;
  return packet.records > 0 ? Tone::waiting : Tone::text_dim;
}

Tone messageInk(const api::PacketView& packet) {
  if (packet.records == 0) return hasFailed(packet) ? Tone::loss : Tone::text;
  return messageTone(packet) == Tone::waiting ? Tone::on_waiting : Tone::on_solid;
}

/// Only the close-up has offsets, and a record has none until a leader has appended it.
QString tokenText(const Track& track, bool has_offsets) {
  const api::PacketView& packet = track.packet;
  if (packet.kind == PacketKind::disconnect) return CanvasText::tr("Connection lost");
  if (packet.error != 0) return QString::fromStdString(std::string(error_name(static_cast<ErrorCode>(packet.error))));
  if (packet.kind == PacketKind::produce_answer) return CanvasText::tr("ack");
  if (packet.kind == PacketKind::fetch) return CanvasText::tr("fetch");
  if (track.retry) return CanvasText::tr("retry");
  if (track.first.v < 0 || !has_offsets) return packet.records > 1 ? QChar(0xD7) + countText(packet.records) : QString();
  const QString first = offsetEndText(track.first.v);
  return packet.records > 1 ? first + QChar(0x2013) + offsetEndText(track.first.v + packet.records - 1) : first;
}

/// Only the paths of the clients that are shown flash. They show that a client talks to one replica.
bool isOfShownClient(const Scene& scene, const Light& light) {
  if (light.partition.partition.v < 0) return scene.layout.view.show_control;
  if (light.from.kind == NodeKind::producer) return scene.producer != nullptr && light.from == node(scene.producer->index);
  const api::ConsumerView* consumer =
      light.to.kind == NodeKind::consumer ? findConsumer(*scene.snapshot, ConsumerIndex{light.to.id}) : nullptr;
  return consumer != nullptr && consumer->group == scene.group;
}

class TrafficPlacer {
 public:
  TrafficPlacer(Picture& picture, const Scene& scene, bool reduced_motion)
      : picture_(picture), scene_(scene), reduced_motion_(reduced_motion), followed_(explain::followed_record(*scene.snapshot)) {}

  std::vector<TrafficMark> add(const Traffic& traffic) {
    const Picture::Scope scope(picture_);
    for (const Light& light : traffic.lights()) addLight(light);
    std::vector<std::pair<const Track*, QPolygonF>> moving;
    for (const Track& track : traffic.tracks()) {
      if (followed_ != nullptr && followed_->what.partition != track.packet.partition) continue;
      // An empty fetch response that is on its way belongs to the details.
      const bool is_empty_fetch = isIdlePacket(track.packet) && track.packet.partition.partition.v >= 0;
      if (is_empty_fetch && followed_ == nullptr && !scene_.layout.view.details) continue;
      QPolygonF route = routeOf(scene_, track.packet.from, track.packet.to, track.packet.partition);
      if (route.isEmpty()) continue;
      picture_.subject = {Term::none, track.packet.partition};
      if (track.packet.partition.partition.v >= 0 && !track.packet.held) addPath(picture_, pathUnder(track, route), Tone::quiet);
      moving.emplace_back(&track, std::move(route));
    }
    const bool is_in_a_log = markFollowedTiles();
    for (const auto& [track, route] : moving)
      if (!track->is_followed) addMessage(*track, route);
    for (const auto& [track, route] : moving)
      if (track->is_followed) addFollowedToken(*track, route);
    if (!is_in_a_log && none_of(moving, [](const auto& each) { return each.first->is_followed; })) addFollowedAtProducer();
    return std::move(marks_);
  }

 private:
  void addLight(const Light& light) {
    picture_.subject = {Term::none, light.partition};
    // In the close-up, a path would cross the logs.
    if (!reduced_motion_ && !scene_.records && isOfShownClient(scene_, light))
      addPath(picture_, routeOf(scene_, light.from, light.to, light.partition), light.failed ? Tone::waiting : Tone::healthy_mark);
  }

  /// A slow fetch takes many seconds, and its whole path would be a standing wire.
  QPolygonF pathUnder(const Track& track, const QPolygonF& route) const {
    if (followed_ != nullptr || scene_.records || track.packet.from.kind != NodeKind::broker ||
        track.packet.to.kind != NodeKind::broker)
      return route;
    const QLineF place = placeOnRoute(route, reduced_motion_ ? 0.5 : track.place);
    return place.dx() == 0 ? QPolygonF() : QPolygonF{place.p1(), place.pointAt(14)};
  }

  /// Returns whether a log has the record, in sight or not.
  bool markFollowedTiles() {
    if (followed_ == nullptr || !scene_.records || scene_.records->wanted.partition != followed_->what.partition) return true;
    const api::RecordsView* seen = recordsOf(*scene_.snapshot, *findPartition(*scene_.snapshot, followed_->what.partition));
    bool is_found = followed_->offset.v >= 0 || seen == nullptr;
    for (const RecordsRow& row : scene_.records->rows)
      for (const RecordBox& box : row.boxes) {
        const api::RecordView* record =
            box.index >= 0 && seen != nullptr ? &seen->records[static_cast<std::size_t>(box.index)] : nullptr;
        if (record == nullptr || record->batch != followed_->batch || record->place_in_batch != followed_->place_in_batch) continue;
        picture_.subject = {Term::followed, followed_->what.partition, row.broker, 1, box.offset};
        addFollowedMark(picture_, box.rect);
        is_found = true;
      }
    return is_found;
  }

  /// It is a tile like those in the logs, so that it is one thing all the way.
  QRectF addFollowedTile(QPointF center, Term look, Offset offset) {
    const double side = scene_.records ? std::clamp(scene_.records->scale.axis.record_width() - 8, 28.0, 48.0) : 22;
    const QRectF rect = rectAt(center, side, side);
    picture_.subject = {look, followed_->what.partition, kNoBroker, 1, offset.v};
    picture_.hideTextsUnder(rect);
    const Tone ink = addRecordMark(picture_, rect);
    if (offset.v >= 0 && scene_.records)
      picture_.words({offsetEndText(offset.v)}, {FontRole::title, FontRole::control_bold}, ink, rect, Qt::AlignHCenter);
    addFollowedMark(picture_, rect);
    return rect;
  }

  void addFollowedToken(const Track& track, const QPolygonF& route) {
    // A copy that has not moved yet would cover the record in the leader's log.
    if (scene_.records && track.packet.from.kind == NodeKind::broker && track.packet.sent == scene_.snapshot->now) return;
    const bool is_read = track.packet.to.kind == NodeKind::consumer;
    const QPointF center = placeOnRoute(route, reduced_motion_ ? 0.5 : track.place).p1();
    const Offset offset = track.packet.kind == PacketKind::produce ? Offset{-1} : followed_->offset;
    marks_.push_back({addFollowedTile(center, is_read ? Term::committed : Term::uncommitted, offset), track});
  }

  void addFollowedAtProducer() {
    const LogScale& scale = scene_.records->scale;
    const double x = std::min(scale.x(scale.landmarks.leader_end) + scale.axis.record_width() / 2, scale.right - 20);
    addFollowedTile({x, scene_.records->acks.center().y()},
                    followed_->what.tone == EventTone::loss ? Term::lost : Term::uncommitted, Offset{-1});
  }

  QRectF rectAt(QPointF center, double width, double height) const {
    QRectF rect = centered(center, width, height);
    rect.moveLeft(std::max(1.0, std::min(rect.left(), scene_.layout.view.size.width() - width - 1)));
    return rect;
  }

  /// A message stays in front of a link's chip, whose words say what holds it.
  void keepOffLinkChips(QRectF& rect, double direction) const {
    for (const Control& chip : scene_.controls) {
      if (chip.kind != ControlKind::link && chip.kind != ControlKind::rack_link) continue;
      if (!chip.seen.adjusted(-8, 0, 8, 0).intersects(rect)) continue;
      rect.moveLeft(direction < 0 ? chip.seen.right() + 8 : chip.seen.left() - 8 - rect.width());
    }
  }

  void addMessage(const Track& track, const QPolygonF& route) {
    const api::PacketView& packet = track.packet;
    const Fonts& fonts = picture_.fonts();
    const bool is_ack = packet.kind == PacketKind::produce_answer;
    const Tone tone = messageTone(packet);
    const QLineF place = placeOnRoute(route, reduced_motion_ ? 0.5 : track.place);
    const bool is_named = packet.partition.partition.v >= 0 && (hasFailed(packet) || is_ack || packet.kind == PacketKind::fetch);
    const QString text = packet.records > 0 || is_named ? tokenText(track, scene_.records != nullptr) : QString();
    const double height = std::ceil(fonts.height(FontRole::body_bold)) + (scene_.records ? 10 : 0);
    QRectF rect =
        rectAt(place.p1(), std::max(scene_.records ? height : 12, std::ceil(fonts.width(FontRole::body_bold, text)) + 10), height);
    // Between low rows, or on another message, a token would hide too much.
    const bool has_room =
        (scene_.records || followed_ != nullptr || !isLowRow(scene_.layout.row_h - 12, fonts)) &&
        none_of(marks_, [&rect](const TrafficMark& mark) { return mark.rect.height() > kDotSize && mark.rect.intersects(rect); });
    // A record that is copied slowly is no news. In the close-up, its offset would be there twice.
    const bool is_copy =
        packet.kind == PacketKind::fetch_answer && packet.error == 0 && followed_ == nullptr && !scene_.layout.view.details;
    const bool is_token = (packet.records > 0 || is_named) && has_room && !is_copy;
    if (!is_token) rect = rectAt(place.p1(), kDotSize, kDotSize);
    keepOffLinkChips(rect, place.dx());
    picture_.subject = {messageTerm(packet), packet.partition, kNoBroker, packet.records, track.first.v};
    if (is_token) picture_.hideTextsUnder(rect);
    // Only records are filled.
    if (packet.records > 0)
      picture_.box(rect, is_token ? 4 : kDotSize / 2, tone).edged(Tone::panel, 1);
    else
      picture_.pill(rect, Tone::panel).edged(tone, 2);

    if (is_token) picture_.words({text}, {FontRole::body_bold}, messageInk(packet), rect, Qt::AlignHCenter);
    addDirection(packet, rect, place.p2() - place.p1(), tone);
    marks_.push_back({rect, track});
  }

  /// The cut that holds a message, or the arrow of one that stands still.
  void addDirection(const api::PacketView& packet, const QRectF& rect, QPointF direction, Tone tone) {
    const QPointF edge = rect.center() + QPointF(direction.x() * rect.width(), direction.y() * rect.height()) / 2;
    const QPointF across(-direction.y() * 7, direction.x() * 7);
    if (packet.held)
      picture_.line(edge + direction * 4 + across, edge + direction * 4 - across, Tone::lost, 3);
    else if (scene_.snapshot->paused && (packet.partition.partition.v < 0 || packet.records == 0))
      picture_.arrowHead(edge + direction * 8, direction, tone, 6);
  }

  Picture& picture_;
  const Scene& scene_;
  const bool reduced_motion_;
  const api::Caption* followed_;
  std::vector<TrafficMark> marks_;
};

}  // namespace

std::vector<TrafficMark> addTraffic(Picture& picture, const Scene& scene, const Traffic& traffic, bool reduced_motion) {
  return TrafficPlacer(picture, scene, reduced_motion).add(traffic);
}

}  // namespace hw::ui::canvas
