// The life of a real client's connection inside the cluster.
#include "core/cluster/apis/gate/external.h"

#include <algorithm>
#include <memory>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "core/base/sole.h"
#include "core/cluster/apis/gate/external_input.h"
#include "core/cluster/apis/records/data.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/world/views.h"
#include "core/cluster/apis/records/produce_attempts.h"
#include "core/cluster/apis/shared/clients.h"
#include "core/cluster/apis/shared/real_traffic.h"
#include "core/cluster/replica/replica.h"
#include "core/cluster/shares/shares.h"
#include "core/cluster/world/injected.h"
#include "core/cluster/world/world.h"
#include "core/protocol/first_error.h"
#include "core/protocol/generated/cluster.h"

namespace hw::external {
namespace {

std::string name_of(const ExternalConnection& c) { return c.client_id.empty() ? c.peer : c.client_id; }

/// "rdkafka (librdkafka 2.0.2)": of several programs with one client id the software tells which one it was.
std::string name_and_software(const ExternalConnection& c) { return name_of(c) + (c.software.empty() ? "" : " (" + c.software + ")"); }

EventSeq tell(World& world, const ExternalConnection& c, TextId title, TextId because, std::string who, const Text& why) {
  Event e;
  e.kind = EventKind::connection;
  e.tone = !because.empty() ? EventTone::trouble : EventTone::quiet;
  e.broker = c.broker;
  e.client = c.producer.v >= 0 ? ClientIndex{c.producer} : ClientIndex{c.consumer};
  e.title = title;
  e.because = because;
  e.args = {std::move(who), std::to_string(c.broker.v), why};
  return report(world, std::move(e));
}

// A port scanner or a probe says the same again and again.
bool told_lately(World& world, const std::string& why) {
  constexpr Duration kQuiet = secs(10);
  constexpr std::size_t kToldMax = 200;
  if (world.external.told.size() > kToldMax) world.external.told.clear();
  auto [at, fresh] = world.external.told.try_emplace(why, world.now());
  if (!fresh && world.now() - at->second < kQuiet) return true;
  at->second = world.now();
  return false;
}

// Something on the way from or to a connection that is no longer there. Whoever resets many connections is told of now and then.
void tell_dropped(World& world, std::int32_t connection, BrokerId broker, TextId title, TextId because, std::string what) {
  auto gone = world.external.gone.find(connection);
  const Event* connected = gone == world.external.gone.end() ? nullptr : world.event(gone->second);
  if (connected == nullptr || connected->args.empty()) return;
  if (told_lately(world, std::string(title.name()) + connected->args.front())) return;
  Event e;
  e.kind = EventKind::connection;
  e.tone = EventTone::notice;
  e.broker = broker;
  e.cause = connected->seq;
  e.title = title;
  e.because = because;
  e.args = {connected->args.front(), std::to_string(broker.v), std::move(what)};
  report(world, std::move(e));
}

std::string api_of(const wire::Request& request) { return protocol::api_name(static_cast<std::int16_t>(request.api)); }

// What was answered; empty where the broker had nothing to say.
std::string answered_api(const msg::Message& m) {
  if (const auto* a = get_if<msg::WireAnswer>(&m.body)) return a->answer->body == nullptr ? "" : api_of(*a->answer->request);
  if (holds_alternative<msg::ProduceAnswer>(m.body)) return "Produce";
  return holds_alternative<msg::FetchAnswer>(m.body) ? "Fetch" : "";
}

// --- what was asked and told ------------------------------------------------------------------------------------------------

/// Copies of the cluster share them until one writes on.
Transcript& own(std::shared_ptr<Transcript>& transcript) {
  if (!sole_owner(transcript)) transcript = std::make_shared<Transcript>(*transcript);
  return *transcript;
}

void note_asked(World& world, std::int32_t connection, const ExternalConnection& c, const wire::Request& request) {
  const std::string name = wire::clients::name_of(c);
  auto found = world.transcripts.find(name);
  if (found == world.transcripts.end()) {
    if (world.transcripts.size() >= Transcript::kClientsMax) return;
    found = world.transcripts.emplace(name, std::make_shared<Transcript>()).first;
  }
  Transcript& t = own(found->second);
  if (t.last.size() >= Transcript::kExchangesMax) {
    t.last.pop_front();
    ++t.forgotten;
  }
  t.last.push_back({world.now(), {}, connection, c.broker, static_cast<std::int16_t>(request.api), request.version, request.size_bytes});
}

void note_told(World& world, std::int32_t connection, const ExternalConnection& c, Exchange::End end, std::int16_t error = 0) {
  const auto t = world.transcripts.find(wire::clients::name_of(c));
  if (t == world.transcripts.end()) return;
  std::deque<Exchange>& all = own(t->second).last;
  const auto waits = std::find_if(all.rbegin(), all.rend(), [&](const Exchange& e) { return e.connection == connection && e.end == Exchange::End::waits; });
  if (waits == all.rend()) return;
  waits->told = world.now();
  waits->end = end;
  waits->error = error;
  waits->injected = injected::is_injection(world, world.cause);
}

void send_next(World& world, std::int32_t id, ExternalConnection& c) {
  std::shared_ptr<const wire::Request> request = c.requests.take_next().value_or(nullptr);
  if (request == nullptr) return;
  if (const wire::Row* row = wire::find_row(request->api); row != nullptr && row->note != nullptr) row->note(world, c, *request);
  note_asked(world, id, c, *request);
  c.requests.corr = ask(world, node_of(id), node(c.broker), msg::WireRequest{std::move(request)});
}

}  // namespace

void opened(World& world, std::int32_t connection, BrokerId broker, std::string peer) {
  ExternalConnection c;
  c.broker = broker;
  c.peer = std::move(peer);
  world.external.connections.insert_or_assign(connection, std::move(c));
}

void received(World& world, std::shared_ptr<const wire::Request> request) {
  const std::int32_t id = request->connection;
  ExternalConnection* there = find(world.external, id);
  // A connection that this cluster does not know, since it went on from another moment: its client is to make a new one.
  if (there == nullptr) return world.external.outbox.push_back({std::move(request), nullptr, true});
  real_traffic::note_request(world, request);
  ExternalConnection& c = *there;
  if (c.client_id.empty() && request->client_id) c.client_id = *request->client_id;
  OutsideScope outside(world);
  if (c.event.v == 0) c.event = tell(world, c, "connection.opened"_msg, "", name_of(c), "");
  c.requests.waiting.push_back(std::move(request));
  send_next(world, id, c);
}

void closed(World& world, std::int32_t connection, const Text& why) {
  auto it = world.external.connections.find(connection);
  if (it == world.external.connections.end()) return;
  ExternalConnection& c = it->second;
  OutsideScope outside(world);
  if (!why.empty() && !told_lately(world, why)) tell(world, c, "connection.closed"_msg, "{2}"_msg, name_and_software(c), why);
  note_told(world, connection, c, Exchange::End::closed);
  wire::clients::note_gone(world, c);
  if (c.requests.corr > 0) {
    if (auto wait = world.external.waits.find(c.requests.corr); wait != world.external.waits.end()) {
      wire::connection_lost(world, c, wait->second);
      world.external.waits.erase(wait);
    }
    if (Broker* broker = world.broker(c.broker)) {
      replica::forget_reader(world, *broker, node_of(connection));
      share::forget(world, *broker, node_of(connection));
    }
  }
  wire::attempts::connection_closed(world, c);
  real_traffic::note_closed(world, connection, c);
  // A hung process hears of it when it goes on, and a dead one has no sessions.
  if (Broker* broker = world.broker(c.broker); broker != nullptr && broker->working()) {
    CauseScope scope(world, c.event);
    wire::end_share_sessions(world, *broker, connection);
  }
  constexpr std::size_t kGoneMax = 256;
  world.external.gone[connection] = c.event;
  if (world.external.gone.size() > kGoneMax) world.external.gone.erase(world.external.gone.begin());
  world.external.connections.erase(it);
}

bool is_void(World& world, const msg::Message& m) {
  const auto* request = m.from.kind == NodeKind::external ? get_if<msg::WireRequest>(&m.body) : nullptr;
  if (request == nullptr) return false;
  // A request counts as long as its connection waits for the answer to it.
  if (const ExternalConnection* c = find(world.external, m.from.id); c != nullptr && c->requests.corr == m.corr) return false;
  tell_dropped(world, m.from.id, BrokerId{m.to.id}, "connection.request_dropped"_msg,
               "connection.request_dropped.closed_in_flight"_msg, api_of(*request->request));
  return true;
}

void on_message(World& world, const msg::Message& m) {
  ExternalConnection* there = find(world.external, m.to.id);
  if (there == nullptr) {
    if (std::string what = answered_api(m); !what.empty())
      tell_dropped(world, m.to.id, BrokerId{m.from.id}, "connection.response_dropped"_msg,
                   "connection.response_dropped.closed_first"_msg, std::move(what));
    return;
  }
  ExternalConnection& c = *there;
  if (c.requests.corr != m.corr) return;
  wire::Answer out;
  if (const auto* answer = get_if<msg::WireAnswer>(&m.body)) {
    out = *answer->answer;
  } else {
    auto wait = world.external.waits.find(m.corr);
    if (wait != world.external.waits.end()) {
      out = wire::translate(world, c, wait->second, m);
      world.external.waits.erase(wait);
    } else {
      out.close = true;
    }
  }
  if (!out.request) {
    auto nothing = std::make_shared<wire::Request>();
    nothing->connection = m.to.id;
    out.request = std::move(nothing);
  }
  c.requests.corr = out.close ? ExternalConnection::kEnded : 0;
  if (out.body != nullptr) note_told(world, m.to.id, c, Exchange::End::answered, protocol::first_error(static_cast<std::int16_t>(out.request->api), out.body.get()));
  else note_told(world, m.to.id, c, out.close ? Exchange::End::closed : Exchange::End::no_answer);
  real_traffic::note_response(world, *out.request);
  world.external.outbox.push_back(std::move(out));
  send_next(world, m.to.id, c);
}

namespace {

struct Apply {
  World& world;
  void operator()(const Ports& ports) const {
    world.external.endpoints = ports.endpoints;
    if (ports.epoch_ms > world.external.epoch_ms && !world.preset.has(FormerRule::date_expires_offsets))
      world.external.skipped_ms[wall_ms(world)] = ports.epoch_ms - world.external.epoch_ms;
    world.external.epoch_ms = ports.epoch_ms;
  }
  void operator()(const Opened& in) const { opened(world, in.connection, in.broker, in.peer); }
  void operator()(const Received& in) const { received(world, in.request); }
  void operator()(const Closed& in) const { closed(world, in.connection, in.why); }
  void operator()(const Warned& in) const {
    OutsideScope outside(world);
    Event e;
    e.kind = EventKind::warning;
    e.tone = EventTone::trouble;
    e.title = "connection.real_clients_unavailable"_msg;
    e.because = "{0}"_msg;
    e.args = {in.because};
    report(world, std::move(e));
  }
};

}  // namespace

void apply(World& world, const Input& input) { visit(Apply{world}, input); }

}  // namespace hw::external
