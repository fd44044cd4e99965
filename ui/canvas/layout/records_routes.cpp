#include "ui/canvas/layout/records_routes.h"

#include <algorithm>

#include "ui/canvas/layout/records_layout.h"

namespace hw::ui::canvas {

namespace {

class Finder {
 public:
  Finder(const Scene& s, const api::PartitionView& p) : s_(s), l_(*s.records), p_(p) {}

  std::optional<Route> between(NodeId from, NodeId to, bool named) const {
    if (from.kind == NodeKind::broker && to.kind == NodeKind::broker) return betweenBrokers(BrokerId{from.id}, BrokerId{to.id});
    const bool back = from.kind == NodeKind::broker;
    const NodeId client = back ? to : from, broker = back ? from : to;
    const RecordsRow* row = broker.kind == NodeKind::broker ? l_.row(BrokerId{broker.id}) : nullptr;
    if (!row || (!named && !row->leader)) return std::nullopt;
    std::optional<Route> out;
    if (client.kind == NodeKind::producer) out = fromProducer(client.id, *row, named);
    if (client.kind == NodeKind::consumer) out = fromConsumer(client.id, *row);
    return out && back ? reversed(std::move(*out)) : out;
  }

 private:
  /// Where the next record of its log will stand.
  double endOf(BrokerId broker) const {
    const api::ReplicaView* r = findReplica(p_, broker);
    const double end = l_.scale.x(r ? r->leo.v : 0) + std::min(l_.scale.axis.record_width(), 26.0) / 2;
    return std::clamp(end, l_.scale.left, l_.scale.right);
  }

  /// Followers fetch from the leader: the way stands where the follower's log ends.
  std::optional<Route> betweenBrokers(BrokerId from, BrokerId to) const {
    const RecordsRow *a = l_.row(from), *b = l_.row(to);
    if (!a || !b || a == b || (!a->leader && !b->leader)) return std::nullopt;
    const double x = endOf(a->leader ? to : from);
    const bool down = a->log.lane.top() < b->log.lane.top();
    return roundedRoute({{x, down ? a->log.lane.bottom() : a->log.lane.top()}, {x, down ? b->log.lane.top() : b->log.lane.bottom()}}, 0);
  }

  std::optional<Route> fromProducer(std::int32_t index, const RecordsRow& row, bool named) const {
    const api::ProducerView* producer = findProducer(*s_.snapshot, ProducerIndex{index});
    const api::TopicView* topic = findTopic(*s_.snapshot, p_.id.topic);
    if (!producer || (!named && (!topic || producer->topic != topic->name))) return std::nullopt;
    const QRectF card = s_.cardOf(node(producer->index)), clip = s_.sides.left_clip;
    const double x = endOf(row.broker), between = row.rect.top() - 3, beside = l_.area.left() - 8;
    const double y = std::clamp(card.top() + 18, clip.top() + 4, clip.bottom() - 4);
    return roundedRoute({{card.right(), y}, {beside, y}, {beside, between}, {x, between}, {x, row.log.lane.top()}}, 7);
  }

  /// From where it reads on.
  std::optional<Route> fromConsumer(std::int32_t index, const RecordsRow& row) const {
    for (const RecordsGroupRow& group : l_.groups)
      for (const GroupTrack& t : group.tracks)
        if (t.consumer.v == index && t.position_x >= 0) return roundedRoute({{t.position_x, group.track_y}, {t.position_x, row.log.lane.bottom()}}, 0);
    return std::nullopt;
  }

  const Scene& s_;
  const RecordsLayout& l_;
  const api::PartitionView& p_;
};

}  // namespace

std::optional<Route> recordsRoute(const Scene& scene, NodeId from, NodeId to, bool named) {
  const api::PartitionView* p = scene.records ? findPartition(*scene.snapshot, scene.records->wanted.partition) : nullptr;
  return p ? Finder(scene, *p).between(from, to, named) : std::nullopt;
}

}  // namespace hw::ui::canvas
