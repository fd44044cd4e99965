#include "core/cluster/broker/membership.h"

#include <fmt/format.h>

#include "core/base/words.h"
#include "core/cluster/broker/broker.h"
#include "core/cluster/clients/client_network.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/replica/idle.h"
#include "core/cluster/world/members.h"

namespace hw::broker {
namespace {

Error refused(Text text) { return {ErrorCode::INVALID_REQUEST, std::move(text)}; }

Broker& place_for(World& world, BrokerId id) {
  if (Broker* old = world.broker(id)) return *old;  // it left once
  // The numbers of packets are made of the places of brokers: nothing may rest that was counted otherwise.
  idle::wake_all(world);
  world.brokers.emplace_back().id = id;
  world.meta.brokers.emplace_back().id = id;
  for (Producer& p : world.producers) client::know(p.net, id);
  for (Consumer& c : world.consumers) client::know(c.net, id);
  return world.brokers.back();
}

}  // namespace

Result<Broker*> find(World& world, BrokerId id) {
  if (Broker* b = world.broker(id); b != nullptr && belongs(world, *b)) return b;
  std::vector<BrokerId> ids;
  for (const Broker& b : world.brokers)
    if (belongs(world, b)) ids.push_back(b.id);
  return Error{ErrorCode::BROKER_ID_NOT_REGISTERED, Text::of("broker.error.not_found"_msg, id.v, hw::join(ids))};
}

Status join(World& world, BrokerId id, const std::string& rack) {
  if (id.v < 0) return refused(Text::of("broker.error.negative_id"_msg, id.v));
  const Broker* same = world.broker(id);
  if (same != nullptr && belongs(world, *same)) return refused(Text::of("broker.error.already_exists"_msg, id.v));
  if (same == nullptr && world.brokers.size() >= kBrokersMax) return refused(Text::of("broker.error.too_many"_msg, kBrokersMax));
  Broker& b = place_for(world, id);
  b.rack = world.meta.broker(id)->rack = rack;
  controller::refresh_defaults(world);
  start(world, b);
  return Done{};
}

Status leave(World& world, BrokerId id) {
  const Result<Broker*> found = find(world, id);
  if (!found) return found.error();
  const Broker& b = *found.value();
  if (b.process_alive()) return refused(Text::of("broker.error.remove_while_running"_msg, b.id.v));
  std::int64_t replicas = 0;
  std::string example;
  for (const Partition& p : world.meta.partitions()) {
    if (p.deleted || !contains(p.now().replicas, b.id)) continue;
    if (replicas++ == 0) example = world.meta.name_of(p.tp);
  }
  if (replicas > 0)
    return refused(Text::of("broker.error.remove_with_replicas"_msg,
                               b.id.v, replicas, example));
  return controller::unregister(world, b.id);
}

}  // namespace hw::broker
