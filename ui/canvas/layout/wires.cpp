#include "ui/canvas/layout/wires.h"

#include <algorithm>

#include "core/base/search.h"
#include "ui/canvas/layout/scene.h"

namespace hw::ui::canvas {
namespace {

using api::StallReason;
using WireState = Wire::State;

/// In a healthy cluster a record waits for a few milliseconds, and its queue would only flicker.
constexpr Duration kQueueShownAfter = millis(250);
constexpr int kWiredRowsMax = 60;

template <class Client, class Index>
const Client* wiredClient(const std::vector<Client>& clients, Index chosen) {
  const auto has_wires = [](const Client& client) { return client.record && !client.record->wires.empty(); };
  const Client* found = first_where(clients, [chosen](const Client& client) { return client.index == chosen; });
  if (found == nullptr) found = first_where(clients, has_wires);
  return found != nullptr && has_wires(*found) ? found : nullptr;
}

bool breaksWire(const api::Obstacle& obstacle) {
  return obstacle.blocks && (obstacle.reason == StallReason::no_leader || obstacle.reason == StallReason::dead_leader ||
                             obstacle.reason == StallReason::stale_leader || obstacle.reason == StallReason::link);
}

class WireList {
 public:
  WireList(const Scene& scene, const Selection& selection)
      : scene_(scene), snapshot_(*scene.snapshot), selection_(selection), rows_(scene.layout.visibleRows()) {}

  std::vector<Wire> make() {
    if (scene_.records || scene_.layout.level == Level::overview || rows_.second - rows_.first > kWiredRowsMax) return {};
    addReplication();
    if (!scene_.layout.view.sides) return std::move(wires_);
    const api::Caption* followed = followedRecord(snapshot_);
    const ProducerIndex chosen = followed != nullptr ? followed->what.client.producer : selection_.client.producer;
    if (const api::ProducerView* producer = wiredClient(snapshot_.producers, chosen))
      addClient(node(producer->index), *producer->record);
    if (const api::ConsumerView* consumer = wiredClient(snapshot_.consumers, readerOf(followed)))
      addClient(node(consumer->index), *consumer->record);
    return std::move(wires_);
  }

 private:
  ConsumerIndex readerOf(const api::Caption* followed) const {
    for (const api::ConsumerView& consumer : snapshot_.consumers)
      if (followed != nullptr &&
          std::ranges::count(consumer.assigned, followed->what.partition, &api::AssignedPartition::partition) > 0)
        return consumer.index;
    return selection_.client.consumer;
  }

  bool isCut(NodeId a, NodeId b) const {
    return any_of(snapshot_.links, [&](const api::LinkView& link) {
      return link.cut && ((link.from == a && link.to == b) || (link.from == b && link.to == a));
    });
  }

  bool isDown(BrokerId id) const {
    const api::BrokerView* broker = findBroker(snapshot_, id);
    return broker == nullptr || brokerIsDown(*broker);
  }

  void add(Wire wire) {
    const bool joins =
        (selection_.from == wire.from && selection_.to == wire.to) || (selection_.from == wire.to && selection_.to == wire.from);
    wire.selected = (selection_.kind == Selection::Kind::link && joins) ||
                    (selection_.kind == Selection::Kind::partition && selection_.partition == wire.partition);
    wires_.push_back(wire);
  }

  void addReplication() {
    for (int row = rows_.first; row < rows_.second; ++row) {
      const api::PartitionView* partition = partitionOf(snapshot_, scene_.layout.rows[static_cast<std::size_t>(row)]);
      if (partition == nullptr || partition->leader.v < 0 || isDown(partition->leader)) continue;
      for (const api::ReplicaView& replica : partition->replicas) {
        if (replica.leader || !replica.role_known || replica.stale_leader || replica.dir_offline || isDown(replica.broker))
          continue;
        Wire wire{node(partition->leader), node(replica.broker), partition->id};
        if (replica.status() != api::ReplicaStatus::in_sync) wire.state = WireState::waiting;
        if (isCut(wire.from, wire.to)) wire.state = WireState::broken;
        add(wire);
      }
    }
  }

  void addClient(NodeId client, const api::ClientRecordView& record) {
    const bool writes = client.kind == NodeKind::producer;
    for (const api::WireView& view : record.wires) {
      const int row = scene_.layout.rowOf(view.partition);
      if (row < rows_.first || row >= rows_.second) continue;
      // A folded row has the wires of its first partition.
      if (scene_.layout.rows[static_cast<std::size_t>(row)].partition != view.partition.partition.v) continue;
      Wire wire{writes ? client : node(view.broker), writes ? node(view.broker) : client, view.partition};
      const auto wait = std::ranges::find(record.waits, view.partition, &api::WaitView::partition);
      if (wait != record.waits.end() && (wait->is_stall || snapshot_.now - wait->since >= kQueueShownAfter)) {
        wire.state = breaksWire(wait->obstacle) ? WireState::broken : WireState::waiting;
        wire.behind = view.behind;
      }
      if (isDown(view.broker)) wire.state = WireState::broken;
      if (snapshot_.now - view.since >= kQueueShownAfter || followedRecord(snapshot_) != nullptr) wire.queued = view.waiting;
      add(wire);
    }
  }

  const Scene& scene_;
  const api::Snapshot& snapshot_;
  const Selection& selection_;
  const std::pair<int, int> rows_;
  std::vector<Wire> wires_;
};

}  // namespace

std::vector<Wire> wiresOf(const Scene& scene, const Selection& selection) { return WireList(scene, selection).make(); }

const api::Caption* followedRecord(const api::Snapshot& snapshot) {
  return snapshot.caption && snapshot.caption->steps > 0 ? snapshot.caption.get() : nullptr;
}

}  // namespace hw::ui::canvas
