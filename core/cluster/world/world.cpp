#include "core/cluster/world/world.h"

#include <algorithm>

#include <fmt/format.h>

#include "core/base/duration_text.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/world/bandwidth.h"
#include "core/cluster/world/controllers.h"
#include "core/cluster/world/injected.h"
#include "core/cluster/world/producer_requests.h"

namespace hw {

State::State() = default;
State::State(const State&) = default;
State::State(State&&) noexcept = default;
State& State::operator=(const State&) = default;
State& State::operator=(State&&) noexcept = default;
State::~State() = default;

World::World() = default;
World::World(const World&) = default;
World::World(World&&) noexcept = default;
World& World::operator=(const World&) = default;
World& World::operator=(World&&) noexcept = default;
World::~World() = default;

namespace {

// An event log that a person can still scroll; at about 200 bytes a line it stays below 30 MB.
constexpr std::size_t kEventsMax = 100000;

MessagePlace take_place(World& world, msg::Message message) {
  if (world.free_places.empty()) {
    world.messages.push_back(std::move(message));
    return MessagePlace{static_cast<std::int32_t>(world.messages.size()) - 1};
  }
  const MessagePlace place = world.free_places.back();
  world.free_places.pop_back();
  world.message(place) = std::move(message);
  return place;
}

/// Each counts its own requests. Real clients share a count: what waits for their answers is found by it alone (External::waits).
std::int64_t& next_corr(World& world, NodeId from) {
  switch (from.kind) {
    case NodeKind::broker:
      return world.broker(BrokerId{from.id})->next_corr;
    case NodeKind::producer:
      return world.producers[static_cast<std::size_t>(from.id)].net.next_corr;
    case NodeKind::consumer:
      return world.consumers[static_cast<std::size_t>(from.id)].net.next_corr;
    case NodeKind::controller:
    case NodeKind::external:
    case NodeKind::zookeeper:
      break;
  }
  return world.next_corr;
}

/// Of the connection on which a follower fetches: such requests count by themselves, below 0 (core/cluster/replica/fetcher.h).
bool is_fetchers(std::int64_t corr) { return corr < 0; }

timer::Lane lane_of(const msg::Message& m) {
  if (is_fetchers(m.corr)) return m.is_answer ? timer::Lane::fetched : timer::Lane::fetch;
  return m.is_answer ? timer::Lane::answer : timer::Lane::request;
}

/// A fetch has its number from who asks whom for the how-manieth time, and from nothing else: so it is the same whether those before it were
/// played or not. They come round, long after the last of that number has arrived.
constexpr std::int64_t kFetchNumbers = 1000;

MessageId number_of(World& world, const msg::Message& m) {
  if (!is_fetchers(m.corr) || m.from.kind != NodeKind::broker || m.to.kind != NodeKind::broker) {
    const MessageId id{world.next_message};
    world.next_message += 2;
    return id;
  }
  const std::int64_t count = -m.corr % (std::int64_t{1} << 32) % kFetchNumbers, all = static_cast<std::int64_t>(world.brokers.size());
  const std::int64_t follower = world.place_of(BrokerId{(m.is_answer ? m.to : m.from).id}), leader = world.place_of(BrokerId{(m.is_answer ? m.from : m.to).id});
  return MessageId{(((count * all + follower) * all + leader) * 2 + (m.is_answer ? 1 : 0)) * 2 + 2};
}

}  // namespace

std::optional<std::pair<std::size_t, std::size_t>> fetch_of(const World& world, MessageId id) {
  if (id.v <= 0 || id.v % 2 != 0) return std::nullopt;
  const std::size_t pair = static_cast<std::size_t>(id.v - 2) / 4, all = world.brokers.size();
  return std::pair(pair / all % all, pair % all);
}

std::int32_t World::place_of(BrokerId id) const { return place_by_id(brokers, id); }

Broker* World::broker(BrokerId id) {
  std::int32_t place = place_of(id);
  return place < 0 ? nullptr : &brokers[static_cast<std::size_t>(place)];
}

const Broker* World::broker(BrokerId id) const { return const_cast<World*>(this)->broker(id); }

const Event* World::event(EventSeq seq) const {
  std::int64_t i = seq.v - first_event;
  return i < 0 || i >= static_cast<std::int64_t>(events.size()) ? nullptr : events[static_cast<std::size_t>(i)].get();
}

namespace {

/// What a node is called in faults of links: controllers have two names, or three where they run in a broker.
std::vector<NodeId> names_of(const World& world, NodeId n) {
  std::vector<NodeId> out{n};
  if (n.kind != NodeKind::controller || n == kControllerNode) return out;
  out.push_back(kControllerNode);
  for (const ControllerNode& c : world.quorum.controllers)
    if (c.combined && controller_node(c.id) == n) out.push_back(node(BrokerId{c.id}));
  if (world.zookeeper.exists) out.push_back(node(BrokerId{controller_id_of(n)}));
  return out;
}

template <class Each>
void each_way(const World& world, NodeId from, NodeId to, Each each) {
  const auto host = [](NodeId n) { return n.kind == NodeKind::controller ? controller_id_of(n) : n.kind == NodeKind::broker ? n.id : -2; };
  if (world.zookeeper.exists && host(from) == host(to)) return each(from, to);  // a broker and the controller in it
  if (!controllers::may_change(world) || world.links.faults().empty() || (from.kind != NodeKind::controller && to.kind != NodeKind::controller)) return each(from, to);
  for (const NodeId a : names_of(world, from))
    for (const NodeId b : names_of(world, to))
      if (a != b) each(a, b);
}

}  // namespace

std::optional<Time> arrival(World& world, NodeId from, NodeId to) {
  if (!world.injections.linked_clients.empty()) {
    const sim::Links::Key own{from, to};
    injected::use_client_link(world, from, to);
    const bool has_both = own != sim::Links::Key{from, to} && !world.links.is_plain(own.first, own.second, world.now());
    if (has_both && !world.preset.has(FormerRule::client_fault_replaces_link)) {
      const std::optional<Time> first = world.links.arrival(own.first, own.second, world.now());
      return first ? world.links.arrival(from, to, *first) : first;
    }
  }
  if (world.links.faults().empty() || !controllers::may_change(world)) return world.links.arrival(from, to, world.now());
  std::optional<Time> out = world.now();
  each_way(world, from, to, [&](NodeId a, NodeId b) {
    const std::optional<Time> one = world.links.arrival(a, b, world.now());
    out = one && out ? std::optional(std::max(*one, *out)) : std::nullopt;
  });
  return out;
}

bool is_cut(const World& world, NodeId from, NodeId to) {
  if (world.links.faults().empty()) return false;
  if (!world.injections.linked_clients.empty() && !world.preset.has(FormerRule::client_fault_replaces_link) && world.links.is_cut(from, to)) return true;
  if (!world.injections.linked_clients.empty()) injected::use_client_link(world, from, to);
  bool out = false;
  each_way(world, from, to, [&](NodeId a, NodeId b) { out = out || world.links.is_cut(a, b); });
  return out;
}

MessageId send(World& world, NodeId from, NodeId to, std::int64_t corr, bool is_answer, msg::Body body, Duration extra) {
  if (to == kControllerNode && controllers::may_change(world)) to = controllers::way_in(world, from, corr, body);
  msg::Message message;
  message.from = from;
  message.to = to;
  message.sent = world.now();
  message.corr = corr;
  message.is_answer = is_answer;
  message.id = number_of(world, message);
  message.body = std::move(body);
  const MessageId id = message.id;
  const MessagePlace place = take_place(world, std::move(message));
  if (!world.bandwidth_limited || !bandwidth::enqueue(world, place, extra)) put_on_link(world, place, extra);
  if (is_answer && to.kind == NodeKind::producer) producer_requests::on_response(world, from, to, corr);
  return id;
}

void put_on_link(World& world, MessagePlace place, Duration extra) {
  msg::Message& sent = world.message(place);
  const std::optional<Time> arrives = arrival(world, sent.from, sent.to);
  sent.held = !arrives.has_value();
  sent.arrives = arrives ? *arrives + extra : kNever;
  if (sent.held)
    world.held.push_back(place);
  else
    deliver_at(world, sent, place, sent.arrives);
}

void put_on_way(World& world, msg::Message message) {
  message.id = number_of(world, message);
  const MessagePlace place = take_place(world, std::move(message));
  deliver_at(world, world.message(place), place, world.message(place).arrives);
}

msg::Message release_message(World& world, MessagePlace place) {
  world.free_places.push_back(place);
  return std::exchange(world.message(place), msg::Message{});
}

void deliver_at(World& world, const msg::Message& m, MessagePlace place, Time when) {
  schedule_at(world, when, timer::delivery(place, m.from, m.to, lane_of(m), when - m.sent));
}

std::int64_t ask(World& world, NodeId from, NodeId to, msg::Body body) {
  const std::int64_t corr = next_corr(world, from)++;
  send(world, from, to, corr, false, std::move(body));
  return corr;
}

void answer(World& world, const msg::Message& request, msg::Body body, Duration extra) {
  send(world, request.to, request.from, request.corr, true, std::move(body), extra);
}

void answer(World& world, NodeId from, NodeId to, std::int64_t corr, msg::Body body, Duration extra) {
  send(world, from, to, corr, true, std::move(body), extra);
}

void schedule(World& world, Duration after, Timer timer) { world.timers.after(after, timer); }

void schedule_at(World& world, Time when, Timer timer) { world.timers.at(std::max(when, world.now()), timer); }

EventSeq report(World& world, Event event) {
  event.seq = EventSeq{world.first_event + static_cast<std::int64_t>(world.events.size())};
  event.time = world.now();
  if (event.cause.v == 0) event.cause = world.cause;
  event.outside = event.cause.v == 0 && world.outside;
  EventSeq seq = event.seq;
  world.events.push_back(std::make_shared<const Event>(std::move(event)));
  if (world.events.size() > kEventsMax + kEventsMax / 4) {
    auto drop = static_cast<std::ptrdiff_t>(world.events.size() - kEventsMax);
    world.events.erase(world.events.begin(), world.events.begin() + drop);
    world.first_event += drop;
  }
  return seq;
}

std::string join(const std::vector<BrokerId>& ids) {
  std::string out;
  for (BrokerId id : ids) {
    if (!out.empty()) out += ',';
    out += std::to_string(id.v);
  }
  return out;
}

std::string shown(ErrorCode error) { return error == ErrorCode::NONE ? std::string() : std::string(error_name(error)); }

}  // namespace hw
