// The causes of a client's requests and of its silence.
#include <algorithm>

#include "core/base/search.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/coordinator_topics.h"

namespace hw::causes {
namespace {

const Consumer* consumer_named(const World& world, const std::string& name) {
  return first_where(world.consumers, [&](const Consumer& c) { return c.name == name; });
}

EventSeq connection(const World& world, std::int32_t id) {
  auto it = world.external.connections.find(id);
  if (it != world.external.connections.end()) return it->second.event;
  auto gone = world.external.gone.find(id);
  return gone == world.external.gone.end() ? EventSeq{0} : gone->second;
}

/// A real member can lack a card. Its newest connection or join then stands for it, if that event is still kept.
EventSeq last_sign_of(const World& world, const std::string& client, EventSeq otherwise) {
  const auto newest = std::find_if(world.events.rbegin(), world.events.rend(), [&client](const auto& event) {
    // A member's event begins with its group.
    const std::size_t name = event->kind == EventKind::group_member ? 1 : 0;
    return (event->kind == EventKind::connection || event->kind == EventKind::group_member) && event->tone < EventTone::trouble &&
           name < event->args.size() && event->args[name].english() == client;
  });
  return newest == world.events.rend() ? otherwise : (*newest)->seq;
}

/// What has happened to the member since its last assignment, or else the last command to it.
EventSeq reason_to_join(const World& world, const Consumer& consumer) {
  constexpr std::ptrdiff_t kEventsToSearch = 1000;
  if (consumer.assignor.empty()) return consumer.event;
  const Partition* home = offsets_partition_of(world, consumer.group);
  EventSeq moved = consumer.event;
  for (auto at = world.events.rbegin(); at != world.events.rend() && at - world.events.rbegin() < kEventsToSearch; ++at) {
    const Event& event = **at;
    if (event.seq <= consumer.event || (event.kind == EventKind::group_member && event.client.consumer == consumer.index)) break;
    if (event.title == "group.member.evicted"_msg && event.args[1].english() == consumer.name) return event.seq;
    const bool adds_partitions =
        event.kind == EventKind::topic_changed && event.partition.topic.v >= 0 && event.partition.partition.v < 0;
    if (adds_partitions && is_among(consumer.topics, world.meta.topic(event.partition.topic).name)) return event.seq;
    if (home != nullptr && event.seq == home->leader_event) moved = event.seq;
  }
  return moved;
}

}  // namespace

EventSeq client(const World& world, const std::string& name) {
  if (const Consumer* c = consumer_named(world, name)) return c->event;
  return EventSeq{0};
}

Causes silence_of_member(const World& world, const Broker& coordinator, const std::string& client) {
  const Consumer* c = consumer_named(world, client);
  if (c == nullptr) return last_sign_of(world, client, coordinator.state_event);
  if (c->real || c->loop.overran) return c->event;
  const Time since = world.now() - c->settings.session_timeout;
  Causes out = c->running ? Causes() : c->event;
  out.add(link_faults_since(world, c->net.self, node(coordinator.id), since));
  // It may wait for a former coordinator, or for the broker that it asked for the new one.
  for (const ClientConnection& connection : c->net.connections) {
    const bool is_awaited =
        connection.failures > 0 || std::ranges::count(c->net.pending, connection.broker, &ClientRequest::to) > 0;
    if (!is_awaited && connection.broker != coordinator.id) continue;
    out.add(held_since(world.broker(connection.broker)->outages, since));
    out.add(link_faults_since(world, c->net.self, node(connection.broker), since));
  }
  if (const Partition* home = offsets_partition_of(world, c->group); home != nullptr &&
                                                                     (c->running || c->coordinator != coordinator.id) &&
                                                                     home->leader_event > world.meta.topic(home->tp.topic).event)
    out.add(home->leader_event);
  return out.first().v > 0 ? out : c->event;
}

EventSeq request(const World& world, const msg::Message& m) {
  if (const auto* wire = get_if<msg::WireRequest>(&m.body)) return connection(world, wire->request->connection);
  if (const auto* add = get_if<msg::AddToTransaction>(&m.body)) return add->cause;
  if (m.from.kind == NodeKind::external) return connection(world, m.from.id);
  const auto i = static_cast<std::size_t>(m.from.id);
  if (m.from.kind == NodeKind::producer && i < world.producers.size()) return world.producers[i].event;
  if (m.from.kind == NodeKind::consumer && i < world.consumers.size())
    return holds_alternative<msg::JoinGroup>(m.body) ? reason_to_join(world, world.consumers[i]) : world.consumers[i].event;
  return EventSeq{0};
}

}  // namespace hw::causes
