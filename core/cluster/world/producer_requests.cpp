#include "core/cluster/world/producer_requests.h"

#include <algorithm>
#include <utility>

#include "core/cluster/settings/former_rules.h"

namespace hw::producer_requests {
namespace {

ClientNetwork& network_of(World& world, NodeId producer) { return world.producers.at(static_cast<std::size_t>(producer.id)).net; }

/// The queue of the draining connection that `matches`, or else of the connection in use.
template <class Matches>
RequestQueue<MessagePlace>* queue_of(World& world, NodeId producer, NodeId broker, Matches matches) {
  for (ClientConnection& old : network_of(world, producer).draining)
    if (old.broker.v == broker.id && matches(old)) return &old.requests;
  std::vector<ClientConnection>& connections = network_of(world, producer).connections;
  const auto place = static_cast<std::size_t>(world.place_of(BrokerId{broker.id}));
  return place < connections.size() ? &connections[place].requests : nullptr;
}

}  // namespace

bool must_wait(World& world, const msg::Message& request, MessagePlace place) {
  if (request.from.kind != NodeKind::producer || world.preset.has(FormerRule::concurrent_requests)) return false;
  // Any other request has acks=0 and gets no response, or was sent on a connection that is closed by now.
  const std::vector<ClientRequest>& pending = network_of(world, request.from).pending;
  const auto sent = std::ranges::find(pending, request.corr, &ClientRequest::corr);
  if (sent == pending.end()) return false;
  RequestQueue<MessagePlace>& queue =
      *queue_of(world, request.from, request.to, [&sent](const ClientConnection& old) { return old.instance == sent->instance; });
  if (queue.corr == 0) queue.corr = request.corr;
  if (queue.corr == request.corr) return false;
  queue.waiting.push_back(place);
  return true;
}

void on_response(World& world, NodeId broker, NodeId producer, std::int64_t corr) {
  RequestQueue<MessagePlace>* queue =
      queue_of(world, producer, broker, [corr](const ClientConnection& old) { return old.requests.corr == corr; });
  if (queue == nullptr || queue->corr != corr) return;
  queue->corr = 0;
  if (const std::optional<MessagePlace> next = queue->take_next()) {
    queue->corr = world.message(*next).corr;
    schedule(world, Duration{}, timer::late_delivery(*next, world.place_of(BrokerId{broker.id})));
  }
}

void on_closed(World& world, ClientConnection& connection) {
  for (const MessagePlace place : std::exchange(connection.requests, {}).waiting) {
    const msg::Message unread = release_message(world, place);
    if (const auto* produce = get_if<msg::Produce>(&unread.body)) {
      for (const msg::ProducePart& part : produce->parts) world.ledger.at_large(part.batch->id, false);
    }
  }
}

}  // namespace hw::producer_requests
