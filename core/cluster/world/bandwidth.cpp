#include "core/cluster/world/bandwidth.h"

#include <algorithm>
#include <utility>

#include "core/base/search.h"

namespace hw::bandwidth {
namespace {

using Transfer = TransferQueue::Transfer;

enum class Direction : std::uint8_t { sending, receiving };

/// The approximate size of a produce response. It has a size so that it waits behind the records that the broker sends.
constexpr std::int64_t kProduceResponseBytes = 64;

template <class Parts>
std::int64_t fetched_bytes(const Parts& parts) {
  std::int64_t bytes = 0;
  for (const auto& part : parts) {
    for (const LogEntry& entry : part.entries) bytes += entry.batch->size_bytes;
  }
  return bytes;
}

/// Zero for a message that does not wait.
std::int64_t transfer_bytes(const msg::Body& body) {
  if (const auto* fetched = get_if<msg::FetchAnswer>(&body)) return fetched_bytes(fetched->parts);
  if (const auto* fetched = get_if<msg::ShareFetchAnswer>(&body)) return fetched_bytes(fetched->parts);
  if (holds_alternative<msg::ProduceAnswer>(body)) return kProduceResponseBytes;
  if (const auto* real = get_if<msg::WireRequest>(&body)) {
    return real->request->api == protocol::ApiKey::produce ? real->request->size_bytes : 0;
  }
  std::int64_t bytes = 0;
  if (const auto* produce = get_if<msg::Produce>(&body)) {
    for (const msg::ProducePart& part : produce->parts) bytes += part.batch->size_bytes;
  }
  return bytes;
}

/// Null unless the node is a live broker with a limit.
Broker* limited_broker(World& world, NodeId id) {
  Broker* broker = id.kind == NodeKind::broker ? world.broker(BrokerId{id.id}) : nullptr;
  return broker != nullptr && broker->faults.bandwidth.v > 0 && broker->process_alive() ? broker : nullptr;
}

TransferQueue& queue_of(Broker& broker, Direction direction) {
  return direction == Direction::sending ? broker.sending : broker.receiving;
}

Duration transfer_time(const Broker& broker, std::int64_t bytes) {
  const std::int64_t limit = broker.faults.bandwidth.v;
  return limit == 0 ? Duration{} : micros(static_cast<std::int64_t>(static_cast<double>(bytes) * 1e6 / static_cast<double>(limit)));
}

Time first_start(const TransferQueue& queue) { return std::max(queue.free_since, queue.waiting.front().ready); }

Time first_end(const Broker& broker, const TransferQueue& queue) {
  return first_start(queue) + transfer_time(broker, queue.waiting.front().bytes);
}

void plan_transfer(World& world, const Broker& broker, const TransferQueue& queue) {
  if (queue.waiting.empty()) return;
  schedule_at(world, first_end(broker, queue),
              timer::of_process(world.place_of(broker.id), broker.generation, timer::Task::transfer));
}

void push_transfer(World& world, Broker& broker, Direction direction, const Transfer& transfer) {
  TransferQueue& queue = queue_of(broker, direction);
  queue.waiting.push_back(transfer);
  queue.bytes += transfer.bytes;
  // The canvas needs an estimate. The real time of arrival is set when the transfer ends.
  const Time estimate = first_start(queue) + transfer_time(broker, queue.bytes);
  world.message(transfer.message).arrives = std::max(estimate, world.now()) + world.links.base() + transfer.extra;
  if (queue.waiting.size() == 1) plan_transfer(world, broker, queue);
}

void pass_on(World& world, Direction direction, const Transfer& transfer) {
  Broker* receiver = direction == Direction::sending ? limited_broker(world, world.message(transfer.message).to) : nullptr;
  if (receiver != nullptr) {
    push_transfer(world, *receiver, Direction::receiving, transfer);
  } else {
    put_on_link(world, transfer.message, transfer.extra);
  }
}

/// A client that times out closes its connection, which frees the bandwidth. Otherwise retries would fill the queue without bound.
bool has_timed_out(World& world, const Broker& broker, const Transfer& transfer) {
  const msg::Message& message = world.message(transfer.message);
  const auto* produce = get_if<msg::Produce>(&message.body);
  return (produce == nullptr || produce->acks != 0) && world.now() - message.sent >= broker.config.request_timeout;
}

/// Returns whether any transfer ended.
bool end_transfers(World& world, Broker& broker, Direction direction) {
  TransferQueue& queue = queue_of(broker, direction);
  const std::size_t before = queue.waiting.size();
  while (!queue.waiting.empty()) {
    Transfer first = queue.waiting.front();
    if (first_end(broker, queue) > world.now() && !has_timed_out(world, broker, first)) break;
    // The receiver takes the bytes while they are sent, so two limits do not add up.
    first.ready = first_start(queue);
    queue.free_since = world.now();
    queue.bytes -= first.bytes;
    queue.waiting.erase(queue.waiting.begin());
    pass_on(world, direction, first);
  }
  return queue.waiting.size() < before;
}

}  // namespace

bool enqueue(World& world, MessagePlace message, Duration extra) {
  const msg::Message& sent = world.message(message);
  const Transfer transfer{message, transfer_bytes(sent.body), world.now(), extra};
  if (transfer.bytes == 0) return false;
  Broker* sender = limited_broker(world, sent.from);
  Broker* broker = sender != nullptr ? sender : limited_broker(world, sent.to);
  if (broker == nullptr) return false;
  push_transfer(world, *broker, sender != nullptr ? Direction::sending : Direction::receiving, transfer);
  return true;
}

void on_timer(World& world, Broker& broker) {
  for (const Direction direction : {Direction::sending, Direction::receiving}) {
    if (end_transfers(world, broker, direction)) plan_transfer(world, broker, queue_of(broker, direction));
  }
}

void on_limit_changed(World& world, Broker& broker) {
  world.bandwidth_limited = any_of(world.brokers, [](const Broker& b) { return b.faults.bandwidth.v > 0; });
  for (const Direction direction : {Direction::sending, Direction::receiving}) {
    end_transfers(world, broker, direction);
    plan_transfer(world, broker, queue_of(broker, direction));
  }
}

void on_process_end(World& world, Broker& broker) {
  for (const Transfer& transfer : std::exchange(broker.sending, {}).waiting) {
    msg::Message& message = world.message(transfer.message);
    if (message.is_answer) message.body = msg::Disconnected{};
    put_on_link(world, transfer.message, transfer.extra);
  }
  for (const Transfer& transfer : std::exchange(broker.receiving, {}).waiting) put_on_link(world, transfer.message, transfer.extra);
}

}  // namespace hw::bandwidth
