// A consumer as a member of a share group (KafkaShareConsumer with implicit acknowledgement, ShareConsumeRequestManager,
// ShareHeartbeatRequestManager): it takes records, works on them one by one, and says what became of them when it asks for more. Left out: a
// session names only what changed, here each request names all.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/cluster/clients/client_network.h"
#include "core/cluster/clients/consumer_parts.h"
#include "core/cluster/world/client_records.h"

namespace hw::consumer {
namespace {

using share::Answer;

Answer answer_of(const Consumer& c) {
  return c.settings.answer == "release" ? Answer::release : c.settings.answer == "reject" ? Answer::reject : Answer::accept;
}

void say(Consumer& c, TopicPartition tp, Offset at, Answer answer) {
  ShareReading& r = c.reading;
  const auto type = static_cast<std::int8_t>(answer);
  std::vector<share::Answers>& all = r.answers[tp];
  if (!all.empty() && all.back().last + 1 == at && all.back().types.front() == type) all.back().last = at;
  else all.push_back({at, at, {type}});
  if (answer == Answer::gap) return;
  ++(answer == Answer::accept ? r.accepted : answer == Answer::release ? r.released : r.rejected);
}

bool at_gap(const Consumer& c) {
  const ShareReading::Held& held = c.reading.held.front();
  return std::binary_search(held.gaps.begin(), held.gaps.end(), held.next);
}

/// The record that it worked on is done, and gaps behind it.
void finish_one(World& world, Consumer& c) {
  ShareReading::Held& held = c.reading.held.front();
  if (!at_gap(c)) client_records::read(world, c, held.tp, {held.next, held.next + 1});
  say(c, held.tp, held.next, at_gap(c) ? Answer::gap : answer_of(c));
  if (held.next == held.last) c.reading.held.erase(c.reading.held.begin());
  else held.next = held.next + 1;
}

void work(World& world, Consumer& c) {
  ShareReading& r = c.reading;
  while (!r.held.empty()) {
    if (r.busy_until == kNever) {
      if (c.settings.work.us > 0 && !at_gap(c)) {
        r.busy_until = world.now() + c.settings.work;
        return;
      }
    } else if (r.busy_until > world.now()) {
      return;
    }
    r.busy_until = kNever;
    finish_one(world, c);
  }
}

void beat(World& world, Consumer& c, std::int32_t epoch) {
  msg::ShareHeartbeat request;
  request.group = c.group;
  request.member = request.client = c.name;
  request.epoch = epoch;
  if (epoch == 0) request.topics = c.topics;
  client::request(world, c.net, c.coordinator, ClientAsk::share_heartbeat, std::move(request));
}

/// Requests to the leaders of its partitions, and of those that it has answers for. `last`: its session ends with them.
std::map<BrokerId, msg::ShareFetch> requests_for(World& world, Consumer& c, bool last) {
  std::map<BrokerId, msg::ShareFetch> out;
  const auto add = [&](TopicPartition tp, bool reads) {
    const auto* part = client::part(c.net, tp);
    if (part == nullptr || part->leader.v < 0) {
      client::want_metadata(c.net);
      return;
    }
    if (is_asking(c, ClientAsk::share_fetch, part->leader)) return;
    const auto answers = c.reading.answers.find(tp);
    msg::ShareFetch& request = out[part->leader];
    request.parts.push_back({tp, answers == c.reading.answers.end() ? std::vector<share::Answers>{} : answers->second, reads});
  };
  for (const ConsumedPartition& p : c.assigned)
    if (last || world.now() >= p.not_before) add(p.tp, !last);
  for (const auto& [tp, answers] : c.reading.answers)
    if (assigned(c, tp) == nullptr) add(tp, false);
  return out;
}

/// Whether all are on their way.
bool send(World& world, Consumer& c, std::map<BrokerId, msg::ShareFetch> requests, bool last) {
  bool all = true;
  for (auto& [leader, request] : requests) {
    if (!client::ready(world, c.net, leader)) {
      all = false;
      continue;
    }
    request.group = c.group;
    request.member = c.name;
    request.reads = !last && any_of(request.parts, [](const auto& p) { return p.reads; });
    request.closes = last;
    request.max_wait = last ? Duration{} : c.settings.fetch_max_wait;
    request.min_bytes = c.settings.fetch_min_bytes;
    request.max_records = request.batch_size = c.settings.max_poll_records;
    request.record_limit = c.settings.record_limit;
    for (const auto& part : request.parts) c.reading.answers.erase(part.tp);
    // The next time another partition is read first.
    if (!c.assigned.empty()) std::rotate(request.parts.begin(), request.parts.begin() + static_cast<std::ptrdiff_t>(c.net.turn++ % request.parts.size()), request.parts.end());
    client::request(world, c.net, leader, ClientAsk::share_fetch, std::move(request), std::max(c.settings.request_timeout, c.settings.fetch_max_wait + secs(1)));
  }
  return all;
}

void leave_share_group(World& world, Consumer& c) {
  if (world.now() >= c.closing_until) return finish(world, c, "consumer.stopped.on_request"_msg);
  if (client::asking(c.net, ClientAsk::share_fetch) || client::asking(c.net, ClientAsk::share_heartbeat)) return;
  if (!c.leave_after_commit) {
    c.reading.held.clear();  // whoever is next gets them
    c.leave_after_commit = send(world, c, requests_for(world, c, true), true);
    return;
  }
  if (c.coordinator.v < 0 || c.reading.epoch == 0) return finish(world, c, "consumer.stopped.on_request"_msg);
  if (client::ready(world, c.net, c.coordinator)) beat(world, c, -1);
}

/// What stands in no record that a program would see: markers of transactions, and what compaction took.
std::vector<Offset> gaps_in(const msg::ShareFetchAnswer::Part& part, const share::Acquired& a) {
  std::vector<Offset> out;
  Offset at = a.first;
  const auto until = [&](Offset end) {
    for (; at < end && at <= a.last; at = at + 1) out.push_back(at);
  };
  for (const LogEntry& e : part.entries) {
    if (e.end() <= at) continue;
    until(e.base);
    if (e.batch->control || e.batch->hollow) until(e.end());
    at = std::max(at, e.end());
  }
  until(a.last + 1);
  return out;
}

}  // namespace

void share_step(World& world, Consumer& c) {
  work(world, c);
  if (c.coordinator.v < 0 && c.phase != ConsumerPhase::leaving) return find_coordinator(world, c);
  if (c.phase == ConsumerPhase::leaving) return leave_share_group(world, c);
  if (world.now() >= c.next_heartbeat && !client::asking(c.net, ClientAsk::share_heartbeat) && client::ready(world, c.net, c.coordinator)) {
    c.next_heartbeat = world.now() + secs(5);  // until the coordinator says how often
    beat(world, c, c.reading.epoch);
  }
  // A program polls when it is done with what it has; that says what became of it, too.
  if (c.reading.held.empty()) (void)send(world, c, requests_for(world, c, false), false);
}

void on_share_heartbeat(World& world, Consumer& c, const msg::ShareHeartbeatAnswer& answer) {
  if (c.phase == ConsumerPhase::leaving) {
    if (answer.epoch < 0 || answer.error != ErrorCode::NONE) finish(world, c, "consumer.stopped.left_group"_msg);
    return;
  }
  if (answer.error == ErrorCode::NONE) {
    c.phase = ConsumerPhase::stable;
    c.reading.epoch = c.generation = answer.epoch;
    c.member = c.name;
    c.next_heartbeat = world.now() + answer.interval;
    if (!answer.assignment) return;
    c.assigned.clear();
    take_share(c, *answer.assignment);
    return report_share(world, c);
  }
  remember_error(world, c, answer.error, answer.text);
  c.next_heartbeat = world.now() + backoff(c);
  if (answer.error == ErrorCode::NOT_COORDINATOR || answer.error == ErrorCode::COORDINATOR_NOT_AVAILABLE) return lose_coordinator(world, c);
  if (answer.error == ErrorCode::UNKNOWN_MEMBER_ID || answer.error == ErrorCode::FENCED_MEMBER_EPOCH) {
    c.reading.epoch = 0;
    c.assigned.clear();
  } else if (is_fatal(answer.error)) {
    die(world, c, answer.error, answer.text);
  }
}

void on_shared(World& world, Consumer& c, const msg::ShareFetchAnswer& answer) {
  for (const auto& part : answer.parts) {
    const ErrorCode error = part.error != ErrorCode::NONE ? part.error : part.answers_error;
    if (error != ErrorCode::NONE) {
      remember_error(world, c, error, part.error != ErrorCode::NONE || part.answers_text.empty() ? std::string(error_text(error)) : part.answers_text);
      if (ConsumedPartition* p = assigned(c, part.tp); p != nullptr && part.error != ErrorCode::NONE) p->not_before = world.now() + backoff(c);
      if (stale_metadata(error)) client::want_metadata(c.net);
    }
    if (c.phase == ConsumerPhase::leaving) continue;
    for (const share::Acquired& a : part.acquired) c.reading.held.push_back({part.tp, a.first, a.last, a.deliveries, gaps_in(part, a)});
  }
}

void break_connections(World& world, Consumer& c) {
  for (const ClientConnection& connection : c.net.connections) {
    const Broker* b = world.broker(connection.broker);
    if (connection.state == ClientConnection::State::up && b != nullptr && b->process_alive())
      hw::send(world, node(c.index), node(connection.broker), 0, true, msg::Disconnected{});
  }
}

Time next_share_step(const World& world, const Consumer& c) {
  Time when = kNever;
  const auto at = [&](Time t) {
    if (t > world.now()) when = std::min(when, t);
  };
  at(c.reading.busy_until);
  if (c.phase == ConsumerPhase::leaving) at(c.closing_until);
  if (c.coordinator.v < 0) {
    at(c.find_not_before);
  } else {
    at(client::connect_time(c.net, c.coordinator));
    at(c.next_heartbeat);
  }
  if (!c.reading.held.empty()) return when;
  for (const ConsumedPartition& p : c.assigned) {
    at(p.not_before);
    if (const auto* part = client::part(c.net, p.tp); part != nullptr && part->leader.v >= 0) at(client::connect_time(c.net, part->leader));
  }
  return when;
}

}  // namespace hw::consumer
