#include "core/cluster/world/producer_requests.h"

#include <algorithm>
#include <utility>

#include "core/base/sort.h"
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

void free_socket_buffer(World& world, const msg::Message& request) {
  Producer& producer = world.producers.at(static_cast<std::size_t>(request.from.id));
  if (!producer.net.uses_socket_buffers) return;
  SocketBuffer& socket = producer.net.connections.at(static_cast<std::size_t>(world.place_of(BrokerId{request.to.id}))).socket;
  const auto unread = std::ranges::upper_bound(socket.unread, request.corr, {}, &SocketBuffer::Request::corr);
  if (unread == socket.unread.begin()) return;
  socket.unread.erase(socket.unread.begin(), unread);
  if (std::exchange(socket.deadline, kNever) != kNever && std::exchange(producer.wake, world.now()) != world.now())
    schedule(world, Duration{}, timer::producer_turn(producer.index));
}

}  // namespace

bool must_wait(World& world, const msg::Message& request, MessagePlace place) {
  if (request.from.kind != NodeKind::producer) return false;
  free_socket_buffer(world, request);
  if (world.preset.has(FormerRule::concurrent_requests)) return false;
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
  std::erase_if(network_of(world, producer).closed, [&](const ClientConnection& closed) {
    if (closed.requests.corr != corr) return false;
    schedule(world, Duration{}, timer::late_delivery(closed.requests.waiting.front(), world.place_of(closed.broker)));
    return true;
  });
  RequestQueue<MessagePlace>* queue =
      queue_of(world, producer, broker, [corr](const ClientConnection& old) { return old.requests.corr == corr; });
  if (queue == nullptr || queue->corr != corr) return;
  queue->corr = 0;
  if (const std::optional<MessagePlace> next = queue->take_next()) {
    queue->corr = world.message(*next).corr;
    schedule(world, Duration{}, timer::late_delivery(*next, world.place_of(BrokerId{broker.id})));
  }
}

void on_closed(World& world, ClientNetwork& net, ClientConnection& connection) {
  // The producer has given these records up. They count as lost unless the broker still appends them as the leader.
  if (connection.socket.deadline <= world.now())
    for (const BatchRef& batch : unread_batches(world, net.self, connection.broker, kNever))
      world.ledger.at_large(batch->id, false);
  connection.socket = {};
  RequestQueue<MessagePlace> requests = std::exchange(connection.requests, {});
  if (!requests.waiting.empty() && world.broker(connection.broker)->process_alive() &&
      !world.preset.has(FormerRule::close_discards_requests)) {
    net.closed.push_back({.broker = connection.broker, .requests = {requests.corr, {requests.waiting.front()}}});
    requests.waiting.pop_front();
  }
  for (const MessagePlace place : requests.waiting) discard(world, place);
}

void on_process_end(World& world, BrokerId broker) {
  for (Producer& producer : world.producers) {
    std::erase_if(producer.net.closed, [&](const ClientConnection& closed) {
      if (closed.broker == broker) discard(world, closed.requests.waiting.front());
      return closed.broker == broker;
    });
  }
}

std::vector<BatchRef> unread_batches(const World& world, NodeId producer, BrokerId broker, Time before) {
  std::vector<BatchRef> batches;
  for (const msg::Message& message : world.messages) {
    const auto* produce = message.from == producer && message.sent < before ? get_if<msg::Produce>(&message.body) : nullptr;
    if (produce == nullptr || produce->acks != 0 || (broker != kNoBroker && message.to != node(broker))) continue;
    for (const msg::ProducePart& part : produce->parts) batches.push_back(part.batch);
  }
  // The order of the message table depends on which places were free.
  stable_sort(batches, [](const BatchRef& a, const BatchRef& b) { return a->id < b->id; });
  return batches;
}

void discard(World& world, MessagePlace place) {
  const msg::Message unread = release_message(world, place);
  if (const auto* produce = get_if<msg::Produce>(&unread.body)) {
    for (const msg::ProducePart& part : produce->parts) world.ledger.at_large(part.batch->id, false);
  }
}

}  // namespace hw::producer_requests
