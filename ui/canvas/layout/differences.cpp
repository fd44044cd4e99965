#include "ui/canvas/layout/differences.h"

#include "ui/canvas/layout/layout.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

Selection onOtherSide(const Selection& of, const api::Snapshot& side, const api::Snapshot& other) {
  using K = Selection::Kind;
  Selection out = of;
  switch (of.kind) {
    case K::none:
    case K::group: return out;
    case K::link: return of.from.kind == NodeKind::broker && of.to.kind == NodeKind::broker ? out : Selection{};
    case K::packet: return {};
    case K::controller:
      if (other.zookeeper) return of.from == kZookeeperNode ? out : Selection{};
      for (const api::ControllerView& c : other.controllers)
        if (controller_node(c.id) == of.from) return out;
      return {};
    case K::broker: return findBroker(other, of.broker) ? out : Selection{};
    case K::producer:
      if (const auto* p = findProducer(side, of.client.producer))
        for (const auto& x : other.producers)
          if (x.name == p->name) return Selection::ofProducer(x.index);
      return {};
    case K::consumer:
      if (const auto* c = findConsumer(side, of.client.consumer))
        for (const auto& x : other.consumers)
          if (x.name == c->name) return Selection::ofConsumer(x.index);
      return {};
    case K::topic:
    case K::partition:
    case K::replica:
    case K::record: break;
  }
  const api::TopicView* topic = findTopic(side, of.partition.topic);
  if (!topic) return {};
  for (const auto& t : other.topics) {
    if (t->name != topic->name) continue;
    out.partition.topic = t->index;
    if (of.kind == K::topic) return out;
    const api::PartitionView* p = findPartition(other, out.partition);
    if (!p) return Selection::ofTopic(t->index);
    if (of.kind == K::partition) return out;
    const api::ReplicaView* r = findReplica(*p, of.broker);
    if (!r) return Selection::ofPartition(p->id);
    const bool there = of.offset >= r->log_start && of.offset < r->leo;
    return of.kind == K::replica || there ? out : Selection::ofReplica(p->id, r->broker);
  }
  return {};
}

}  // namespace hw::ui::canvas
