#include "core/picture/wire_picture.h"

#include <algorithm>

#include "core/cluster/clients/consumer_parts.h"
#include "core/cluster/clients/producer_parts.h"
#include "core/cluster/world/client_records.h"

namespace hw::api {
namespace {

std::vector<WireView> wires_of_real_client(const World& world, ClientIndex client) {
  std::vector<WireView> wires;
  const auto& requested = client_records::of(world, client).requested;
  if (requested.size() > kWiresMax) return wires;
  for (const auto& [partition, request] : requested)
    if (world.meta.live_slot_of(partition).v >= 0) wires.push_back({partition, request.first});
  return wires;
}

void add_waiting_records(WireView& wire, const ProducerPartition& queue) {
  if (queue.records == 0) return;
  wire.waiting = queue.records;
  wire.since = kNever;
  queue.for_each_oldest([&wire](const ProducerBatch& batch) { wire.since = std::min(wire.since, batch.first_send); });
}

TopicPartition earlier_partition(const World& world, const Producer& producer, const WireView& wire) {
  const ClientConnection* connection = wire.waiting == 0 ? nullptr : client::connection(producer.net, wire.broker);
  TopicPartition earlier;
  if (connection == nullptr || world.broker(wire.broker) == nullptr) return earlier;
  for (const auto& [id, request] : world.broker(wire.broker)->purgatory) {
    if (request.from != producer.net.self || request.corr != connection->requests.corr) continue;
    for (const PendingProduce::Part& part : request.parts) {
      if (part.done) continue;
      if (part.answer.tp == wire.partition) return {};
      earlier = part.answer.tp;
    }
  }
  return earlier;
}

std::vector<WireView> wires_of_producer(const World& world, const Producer& producer) {
  std::vector<WireView> wires;
  if (producer.real) return producer.running ? wires_of_real_client(world, producer.index) : wires;
  const msg::TopicMetadata* topic = client::topic(producer.net, producer.topic);
  if (topic == nullptr || topic->parts.size() > kWiresMax) return wires;
  for (std::int32_t partition = 0; partition < std::ssize(topic->parts); ++partition) {
    WireView wire{producer::tp_of(producer, partition), producer::known_leader(producer, partition)};
    const auto queue = producer.partitions.find(partition);
    if (queue != producer.partitions.end()) add_waiting_records(wire, queue->second);
    wire.behind = earlier_partition(world, producer, wire);
    const bool may_write = producer.running && producer.settings->partition.value_or(partition) == partition;
    if (may_write || wire.waiting > 0) wires.push_back(wire);
  }
  return wires;
}

std::vector<WireView> wires_of_consumer(const World& world, const Consumer& consumer) {
  std::vector<WireView> wires;
  if (!consumer.running || consumer.assigned.size() > kWiresMax) return wires;
  if (consumer.real) {
    wires = wires_of_real_client(world, consumer.index);
    std::erase_if(wires, [&consumer](const WireView& wire) {
      return !std::ranges::binary_search(consumer.assigned, wire.partition, {}, &ConsumedPartition::tp);
    });
    return wires;
  }
  for (const ConsumedPartition& partition : consumer.assigned)
    wires.push_back({partition.tp, consumer::read_from(world, consumer, partition)});
  return wires;
}

}  // namespace

std::vector<WireView> wire_pictures(const World& world, ClientIndex client) {
  if (client.producer.v >= 0) return wires_of_producer(world, world.producers[static_cast<std::size_t>(client.producer.v)]);
  return wires_of_consumer(world, world.consumers[static_cast<std::size_t>(client.consumer.v)]);
}

}  // namespace hw::api
