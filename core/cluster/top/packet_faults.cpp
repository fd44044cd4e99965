#include "core/cluster/top/packet_faults.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "core/cluster/clients/client_network.h"
#include "core/cluster/replica/idle.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/top/named.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/hold.h"
#include "core/cluster/world/producer_requests.h"

namespace hw {
namespace {

/// Null if the message is not on its way.
msg::Message* find_message(World& world, MessageId id) {
  std::vector<bool> free(world.messages.size());
  for (const MessagePlace place : world.free_places) free[static_cast<std::size_t>(place.v)] = true;
  for (std::size_t i = 0; i < world.messages.size(); ++i) {
    if (!free[i] && world.messages[i].id == id) return &world.messages[i];
  }
  return nullptr;
}

bool has_ended_since(const World& world, NodeId id, Time since) {
  const Broker* broker = id.kind == NodeKind::broker ? world.broker(BrokerId{id.id}) : nullptr;
  const Event* start = broker == nullptr ? nullptr : world.event(broker->start_event);
  return broker != nullptr && (!broker->process_alive() || (start != nullptr && start->time > since));
}

/// Whether a request that a cut has held has no connection any more.
bool has_lost_connection(const World& world, const msg::Message& request) {
  // Linux retransmits the data of a closed socket for about this long (tcp_orphan_retries).
  constexpr Duration kOrphanLifetime = secs(100);
  if (request.is_answer || world.preset.has(FormerRule::immortal_connections)) return false;
  if (request.from.kind != NodeKind::producer && request.from.kind != NodeKind::consumer)
    return has_ended_since(world, request.from, request.sent);
  const auto index = static_cast<std::size_t>(request.from.id);
  const ClientNetwork& net = request.from.kind == NodeKind::producer ? world.producers[index].net : world.consumers[index].net;
  const auto& unread = client::connection(net, BrokerId{request.to.id})->socket.unread;
  const bool is_open = std::ranges::count(net.pending, request.corr, &ClientRequest::corr) > 0 ||
                       (!unread.empty() && unread.front().corr <= request.corr);
  return !is_open && (world.now() - request.sent > kOrphanLifetime || has_ended_since(world, request.to, request.sent));
}

Error no_such_packet(MessageId id) { return {ErrorCode::INVALID_REQUEST, Text::of("packet.error.not_in_flight"_msg, id.v)}; }

}  // namespace

void wake_between(World& world, NodeId a, NodeId b) {
  if (a.kind != NodeKind::broker || b.kind != NodeKind::broker) return;
  idle::wake(world, *world.broker(BrokerId{a.id}), BrokerId{b.id});
  idle::wake(world, *world.broker(BrokerId{b.id}), BrokerId{a.id});
}

void release_held(World& world) {
  std::vector<MessagePlace> held;
  held.swap(world.held);
  for (const MessagePlace place : held) {
    msg::Message& m = world.message(place);
    std::optional<Time> arrives = arrival(world, m.from, m.to);
    if (!arrives) {
      world.held.push_back(place);
      continue;
    }
    if (has_lost_connection(world, m)) {
      producer_requests::discard(world, place);
      continue;
    }
    m.held = false;
    m.arrives = *arrives;
    deliver_at(world, m, place, *arrives);
  }
}

void report_link_change(World& world, NodeId from, NodeId to, TextId title, Texts args, EventReason reason) {
  Event event;
  event.reason = reason;
  event.kind = EventKind::network_fault;
  event.tone = EventTone::notice;
  event.title = title;
  event.args = std::move(args);
  event.facts = fact::Link{from, to};
  world.link_events[{from, to}] = report(world, std::move(event));
  causes::note_link(world, from, to);
}

Status hold_packet(World& world, const cmd::HoldPacket& command) {
  idle::wake_sender(world, command.message);
  if (const msg::Message* named = find_message(world, command.message)) wake_between(world, named->from, named->to);
  const msg::Message* found = find_message(world, command.message);
  // A message that has arrived may still wait for a disk or for a paused broker.
  if (found == nullptr || (!found->held && found->arrives <= world.now())) return no_such_packet(command.message);
  if (found->held) return Error{ErrorCode::INVALID_REQUEST, Text::of("packet.error.blocked_by_cut_link"_msg, command.message.v)};
  hold_link(world, *found, found->arrives + command.delay);
  report_link_change(
      world, found->from, found->to, "packet.delayed"_msg,
      {std::to_string(command.message.v), node_name(world, found->from), node_name(world, found->to), shown(command.delay)});
  return Done{};
}

Status drop_packet(World& world, const cmd::DropPacket& command) {
  idle::wake_sender(world, command.message);
  msg::Message* found = find_message(world, command.message);
  if (found == nullptr) return no_such_packet(command.message);
  // The message becomes the end of its connection, so the node that waits for a response learns that none comes.
  const NodeId sender = found->from;
  const NodeId receiver = found->to;
  const std::int64_t corr = found->corr;
  const bool was_answer = found->is_answer;
  found->body = msg::Disconnected{};
  if (!was_answer) {
    // It returns as a late sign of the broken connection, which nobody waits for.
    found->to = sender;
    found->corr = -1;
    found->is_answer = true;
  }
  report_link_change(world, sender, receiver, "packet.dropped"_msg,
                     {std::to_string(command.message.v), node_name(world, sender), node_name(world, receiver)});
  // Sending may move the table of messages, so it comes last.
  if (!was_answer && (sender.kind != NodeKind::controller || world.zookeeper.exists))
    answer(world, receiver, sender, corr, msg::Disconnected{});
  return Done{};
}

}  // namespace hw
