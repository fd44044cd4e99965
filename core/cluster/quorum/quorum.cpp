// Controllers as processes, and what brokers ask them.
#include "core/cluster/quorum/quorum.h"

#include <algorithm>
#include <bit>

#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/quorum/quorum_parts.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/controllers.h"

namespace hw::quorum {
namespace {

std::int32_t place_of(const World& world, const ControllerNode& c) { return static_cast<std::int32_t>(&c - world.quorum.controllers.data()); }

/// Those who would have a record at once, and the leader itself.
std::vector<std::int32_t> reached(const World& world, const ControllerNode& leader) {
  std::vector<std::int32_t> out{leader.id};
  for (const ControllerNode& c : world.quorum.controllers)
    if (c.id != leader.id && runs(c) && c.role == QuorumRole::follower && c.leader == leader.id && are_linked(world, node(c), node(leader)))
      out.push_back(c.id);
  return out;
}
/// Of those, who votes.
std::size_t reached_voters(const World& world, const ControllerNode& leader) {
  return static_cast<std::size_t>(count_if(reached(world, leader), [&](std::int32_t id) { return votes(leader.log, id); }));
}

void lead_on(World& world, ControllerNode& c) {
  const Time limit = world.now() - world.config.quorum.fetch_timeout * 3 / 2;
  const auto heard = count_if(c.followers, [&](const QuorumFollower& f) { return f.heard > limit && votes(c.log, f.id); });
  if (static_cast<std::size_t>(heard) + (votes(c) ? 1 : 0) < majority(c.log)) return resign(world, c);
  write_due(world, c);
  if (world.now() >= c.next_record && c.writing.empty()) append(world, c, {});
  if (c.role != QuorumRole::leader) return;
  if (c.writing.empty()) answer_patient(world, c);  // while it writes it answers nobody
  wake_at(world, c, std::min(c.writing.empty() ? c.next_record : c.writing.front().first, world.now() + kFetchWait));
}

void turn(World& world, ControllerNode& c) {
  if (c.role == QuorumRole::leader) return lead_on(world, c);
  if (world.now() < c.disk_free) return wake_at(world, c, c.disk_free);
  if (world.now() >= c.patience) return on_patience_over(world, c);
  if (c.fetch != 0 && world.now() - c.fetched >= world.config.quorum.request_timeout) c.fetch = 0;
  if (c.role == QuorumRole::follower && c.fetch == 0) fetch(world, c, c.leader);
  if (c.role == QuorumRole::unattached && world.quorum.controllers.size() > 1) {
    // Somebody may know who leads.
    const std::size_t next = static_cast<std::size_t>(place_of(world, c)) + 1 + world.quorum.random.below(world.quorum.controllers.size() - 1);
    fetch(world, c, world.quorum.controllers[next % world.quorum.controllers.size()].id);
    return wake_at(world, c, std::min(c.patience, world.now() + kRetry));
  }
  wake_at(world, c, std::min(c.patience, c.fetch == 0 ? world.now() + kRetry : c.fetched + world.config.quorum.request_timeout));
}

/// What the controllers settle among themselves, and not by a decision of the one that leads.
bool is_about_voters(const msg::Message& m) {
  const auto* real = get_if<msg::WireRequest>(&m.body);
  return real != nullptr && (real->request->api == protocol::ApiKey::add_raft_voter || real->request->api == protocol::ApiKey::remove_raft_voter);
}

void on_request(World& world, ControllerNode& c, const msg::Message& m) {
  if (c.role != QuorumRole::leader || world.quorum.active != c.id) return answer(world, m, msg::NotController{c.epoch, c.role == QuorumRole::leader ? -1 : c.leader});
  if (is_about_voters(m) || !controller::decides(world, m)) return controller::on_message(world, m);
  append(world, c, msg::Decision{msg::Decision::What::request, std::make_shared<const msg::Message>(m), {}});
}

void begin_process(World& world, ControllerNode& c) {
  c.state = ProcessState::running;
  c.role = QuorumRole::unattached;
  c.leader = -1;
  c.patience = world.now() + world.config.quorum.election_timeout;
  turn(world, c);
}

void end_process(World& world, ControllerNode& c, ProcessState state) {
  const bool led = c.role == QuorumRole::leader;
  for (const QuorumFollower& f : c.followers)
    if (f.waits != 0) answer(world, node(c), controller_node(f.id), f.waits, msg::Disconnected{});
  if (led && state == ProcessState::stopped) name_successors(world, c);
  for (const MessagePlace at : std::exchange(c.inbox, {})) {
    const msg::Message m = release_message(world, at);
    if (!m.is_answer) answer(world, m, msg::Disconnected{});
  }
  leads_no_more(world, c);
  c.disk_free = Time{};
  c.loads = 0;
  c.role = QuorumRole::unattached;
  c.leader = -1;
  c.fetch = 0;
  c.wake = kNever;
  c.state = state;
}

void go_on(World& world, ControllerNode& c) {
  c.state = ProcessState::running;
  // What it should have done meanwhile comes first: it finds out by itself that nobody follows it any more.
  c.wake = kNever;
  turn(world, c);
  for (const MessagePlace at : std::exchange(c.inbox, {})) {
    msg::Message& m = world.message(at);
    m.arrives = world.now();
    deliver_at(world, m, at, world.now());
  }
}

void change_process(World& world, ControllerNode& c, cmd::BrokerVerb verb) {
  const Texts args{std::to_string(c.id)};
  const auto note_state = [&](EventSeq event, bool down) {
    c.state_event = event;
    c.outages.note(event, down, world.now());
  };
  switch (verb) {
    case cmd::BrokerVerb::stop:
      note_state(tell(world, EventTone::notice, "quorum.controller.stopped"_msg, "quorum.controller.stopped.sigterm"_msg, args), true);
      return end_process(world, c, ProcessState::stopped);
    case cmd::BrokerVerb::kill:
      note_state(tell(world, EventTone::loss, "quorum.controller.killed"_msg, "broker.killed.sigkill"_msg, args), true);
      return end_process(world, c, ProcessState::killed);
    case cmd::BrokerVerb::pause:
      note_state(tell(world, EventTone::trouble, "quorum.controller.paused"_msg, "broker.paused.sigstop"_msg, args), true);
      c.state = ProcessState::paused;
      return;
    case cmd::BrokerVerb::resume:
      note_state(tell(world, EventTone::good, "quorum.controller.resumed"_msg, "broker.resumed.sigcont"_msg, args), false);
      return go_on(world, c);
    case cmd::BrokerVerb::start:
      note_state(tell(world, EventTone::notice, "quorum.controller.starting"_msg, "broker.starting.log_intact"_msg, args), false);
      return begin_start(world, c);
  }
}

Error refused(TextId text, std::int32_t id) { return {ErrorCode::INVALID_REQUEST, Text::of(text, id)}; }

Status can_be(const ControllerNode& c, cmd::BrokerVerb verb) {
  using enum cmd::BrokerVerb;
  const bool gone = c.state == ProcessState::stopped || c.state == ProcessState::killed, paused = c.state == ProcessState::paused;
  if (verb == start) return gone ? Status(Done{}) : refused("quorum.error.already_running"_msg, c.id);
  if (gone) return refused("quorum.error.not_running"_msg, c.id);
  if (verb == resume && !paused) return refused("quorum.error.not_paused"_msg, c.id);
  if (verb == pause && paused) return refused("quorum.error.already_paused"_msg, c.id);
  if (verb == stop && paused) return refused("quorum.error.stop_while_paused"_msg, c.id);
  return Done{};
}

/// One thread writes the log and hears the other controllers: what comes while it writes waits until that is done (KafkaRaftClientDriver).
std::optional<Time> writes_until(const World& world, const ControllerNode& c, const msg::Message& m) {
  const Time end = c.role != QuorumRole::leader ? c.disk_free : c.writing.empty() ? Time{} : c.writing.front().first;
  const bool waits = m.from.kind == NodeKind::controller && world.now() < end && m.arrives > end - c.disk_delay;
  return waits ? std::optional(end) : std::nullopt;
}

void on_disconnected(World& world, ControllerNode& c, const msg::Message& m) {
  if (m.corr != c.fetch) return;
  c.fetch = 0;
  wake_at(world, c, world.now() + kRetry);
}

}  // namespace

ControllerNode* find(World& world, std::int32_t id) {
  return first_where(world.quorum.controllers, [id](const ControllerNode& c) { return c.id == id; });
}

Result<ControllerNode*> find_member(World& world, std::int32_t id) {
  if (world.quorum.controllers.empty()) return only_one();
  if (ControllerNode* c = find(world, id); c != nullptr && !c->left) return c;
  std::string all;
  for (const ControllerNode& c : world.quorum.controllers)
    if (!c.left) all += (all.empty() ? "" : ",") + std::to_string(c.id);
  return Error{ErrorCode::INVALID_REQUEST, Text::of("quorum.error.unknown_controller_with_ids"_msg, id, all)};
}

ControllerNode* leading(World& world) {
  ControllerNode* c = find(world, world.quorum.active);
  return c != nullptr && runs(*c) && c->role == QuorumRole::leader ? c : nullptr;
}

void begin_start(World& world, ControllerNode& c) {
  c.state = ProcessState::starting;
  c.patience = world.now() + world.config.startup;
  wake_at(world, c, c.patience);
}

void wake_at(World& world, ControllerNode& c, Time when) {
  if (when >= c.wake) return;
  c.wake = when;
  schedule_at(world, when, timer::controller_turn(place_of(world, c)));
}

EventSeq tell(World& world, EventTone tone, TextId title, Because because, Texts args) {
  const causes::Causes cause = !world.outside && world.cause.v == 0 ? causes::quorum_change(world) : causes::Causes();
  return report(world, EventKind::controller, tone, {}, title, because, std::move(args), cause);
}

void begin(World& world, const std::vector<std::int32_t>& ids, const std::vector<std::string>& racks, const std::vector<BrokerId>& down) {
  Quorum& q = world.quorum;
  q.random = Random{world.seed * 0xd1342543de82ef95ULL + 0x71756f72ULL};
  const auto is_up = [&](std::int32_t id) { return !contains(down, BrokerId{id}); };
  const auto first_up = std::find_if(ids.begin(), ids.end(), is_up);
  HW_CHECK(first_up != ids.end(), "every voter is down");
  q.active = *first_up;
  q.in_force = 1;
  std::size_t dedicated = 0;
  for (const std::int32_t id : ids) {
    ControllerNode c;
    c.id = id;
    c.combined = world.broker(BrokerId{id}) != nullptr;
    if (!c.combined && !racks.empty()) c.rack = racks[dedicated++ % racks.size()];
    c.leader = q.active;
    c.high_watermark = c.log.end = 1;
    c.log.epochs = {{1, 0}};
    c.log.voters = c.log.voters_before = ids;
    c.hears = true;
    c.patience = world.now() + world.config.quorum.fetch_timeout;
    c.next_record = world.now() + kFetchWait;
    q.controllers.push_back(std::move(c));
  }
  ControllerNode& first = *find(world, q.active);
  first.role = QuorumRole::leader;
  for (const std::int32_t id : ids)
    if (id != first.id) first.followers.push_back({id, 1, 1, world.now(), world.now(), 0});
  wake_at(world, first, first.next_record);
  for (ControllerNode& c : q.controllers) {
    if (!is_up(c.id)) {
      end_process(world, c, ProcessState::stopped);
    } else if (c.id != first.id) {
      fetch(world, c, first.id);
      wake_at(world, c, c.patience);
    }
  }
  for (Broker& b : world.brokers) {
    b.controller = first.id;
    b.controller_epoch = 1;
  }
}

bool on_message(World& world, const msg::Message& m, MessagePlace place) {
  ControllerNode* c = find(world, controller_id_of(m.to));
  if (c == nullptr) return true;
  if (c->state == ProcessState::paused) {
    c->inbox.push_back(place);
    return false;
  }
  if (!runs(*c)) {
    if (!m.is_answer) answer(world, m, msg::Disconnected{});
    return true;
  }
  if (const std::optional<Time> end = writes_until(world, *c, m)) {
    deliver_at(world, m, place, *end);
    return false;
  }
  if (const auto* f = get_if<msg::QuorumFetch>(&m.body)) on_fetch(world, *c, m, *f);
  else if (const auto* a = get_if<msg::QuorumFetchAnswer>(&m.body)) on_fetch_answer(world, *c, m, *a);
  else if (const auto* s = get_if<msg::FetchSnapshot>(&m.body)) on_fetch_snapshot(world, *c, m, *s);
  else if (const auto* all = get_if<msg::FetchSnapshotAnswer>(&m.body)) {
    if (on_snapshot(world, *c, m, *all)) turn(world, *c);
  } else if (const auto* j = get_if<msg::JoinVoters>(&m.body)) {
    if (c->role == QuorumRole::leader && j->epoch == c->epoch) on_join(world, *c, controller_id_of(m.from));
  } else if (const auto* v = get_if<msg::Vote>(&m.body)) on_vote(world, *c, m, *v);
  else if (const auto* vote = get_if<msg::VoteAnswer>(&m.body)) on_vote_answer(world, *c, m, *vote);
  else if (const auto* b = get_if<msg::BeginQuorumEpoch>(&m.body)) {
    if (b->epoch >= c->epoch) follow(world, *c, b->epoch, controller_id_of(m.from));
  } else if (const auto* e = get_if<msg::EndQuorumEpoch>(&m.body)) {
    on_end_of_epoch(world, *c, *e);
  } else if (holds_alternative<msg::Disconnected>(m.body)) on_disconnected(world, *c, m);
  else if (!m.is_answer) on_request(world, *c, m);
  return true;
}

void on_timer(World& world, timer::ControllerTurn t) {
  ControllerNode& c = world.quorum.controllers[static_cast<std::size_t>(t.place)];
  if (c.wake <= world.now()) c.wake = kNever;
  if (c.state == ProcessState::starting && world.now() >= c.patience) begin_process(world, c);
  else if (runs(c)) turn(world, c);
}

void propose(World& world, msg::Decision::What task) {
  if (ControllerNode* c = leading(world)) append(world, *c, msg::Decision{task, nullptr, {}});
}

Status can_decide(const World& world) {
  if (world.quorum.controllers.empty()) return Done{};
  if (const ControllerNode* c = controllers::deciding(world); c != nullptr && runs(*c) && reached_voters(world, *c) >= majority(c->log)) return Done{};
  const msg::QuorumLog& log = controllers::newest_log(world);
  const auto alive = static_cast<std::size_t>(
      count_if(world.quorum.controllers, [&](const ControllerNode& c) { return runs(c) && votes(log, c.id); }));
  return Error{ErrorCode::REQUEST_TIMED_OUT, alive < majority(log)
                   ? Text::of("quorum.error.no_majority"_msg, alive, log.voters.size(), majority(log))
                   : "quorum.error.no_active_controller_retry"_msg};
}

namespace {

/// Sets of controllers, as bits by their position in the quorum.
struct Reach {
  unsigned voters = 0;
  /// For each controller, the running voters that it can exchange messages with, including itself.
  std::vector<unsigned> of;
  int majority = 0;

  bool elects(unsigned failed) const {
    for (std::size_t i = 0; i < of.size(); ++i)
      if (((voters & ~failed) >> i & 1U) != 0 && std::popcount(of[i] & ~failed) >= majority) return true;
    return false;
  }
};

Reach reach_in(const World& world, const std::vector<std::int32_t>& without) {
  const msg::QuorumLog& log = controllers::newest_log(world);
  std::vector<const ControllerNode*> voters;
  for (const ControllerNode& c : world.quorum.controllers)
    if (runs(c) && votes(log, c.id) && !is_among(without, c.id)) voters.push_back(&c);
  Reach reach{(1U << voters.size()) - 1, std::vector<unsigned>(voters.size()), static_cast<int>(majority(log))};
  for (std::size_t i = 0; i < voters.size(); ++i)
    for (std::size_t k = 0; k < voters.size(); ++k)
      if (i == k || are_linked(world, node(*voters[i]), node(*voters[k]))) reach.of[i] |= 1U << k;
  return reach;
}

}  // namespace

bool can_elect(const World& world, const std::vector<std::int32_t>& without) {
  return world.quorum.controllers.empty() || reach_in(world, without).elects(0);
}

bool reaches_majority(const World& world, const ControllerNode& controller) {
  const msg::QuorumLog& log = controllers::newest_log(world);
  const auto is_reached = [&](const ControllerNode& other) {
    return runs(other) && votes(log, other.id) && (&other == &controller || are_linked(world, node(controller), node(other)));
  };
  return runs(controller) && std::cmp_greater_equal(count_if(world.quorum.controllers, is_reached), majority(log));
}

std::int32_t failures_tolerated(const World& world) {
  if (world.quorum.controllers.empty()) return 0;
  const Reach reach = reach_in(world, {});
  // There are at most nine voters.
  int fewest = std::popcount(reach.voters);
  for (unsigned failed = 0; failed < reach.voters; ++failed)
    if (std::popcount(failed) < fewest && !reach.elects(failed)) fewest = std::popcount(failed);
  return fewest - 1;
}

void decided(World& world) {
  ControllerNode* leader = leading(world);
  if (leader == nullptr) return;
  write(world, *leader, {});
  for (const std::int32_t id : reached(world, *leader)) {
    if (id == leader->id || find(world, id)->log.end < leader->start) continue;
    find(world, id)->log = leader->log;
    for (QuorumFollower& f : leader->followers)
      if (f.id == id) f.end = leader->log.end;
  }
  commit(world, *leader);
}

Status act(World& world, std::optional<std::int32_t> id, cmd::BrokerVerb verb) {
  if (world.quorum.controllers.empty()) return only_one();
  if (!id && world.quorum.active < 0) return Error{ErrorCode::INVALID_REQUEST, "quorum.error.no_active_controller_specify_id"_msg};
  const Result<ControllerNode*> c = find_member(world, id.value_or(world.quorum.active));
  if (!c) return c.error();
  if (const Status fine = can_be(*c.value(), verb); !fine) return fine;
  change_process(world, *c.value(), verb);
  return Done{};
}

void follow_brokers(World& world) {
  for (ControllerNode& c : world.quorum.controllers) {
    if (!c.combined) continue;
    const Broker& b = *world.broker(BrokerId{c.id});
    const bool gone = c.state == ProcessState::stopped || c.state == ProcessState::killed;
    if (!gone && (!b.process_alive() || b.generation != c.generation)) end_process(world, c, b.clean_shutdown || b.state == ProcessState::stopped ? ProcessState::stopped : ProcessState::killed);
    if (b.process_alive() && b.generation != c.generation) {
      c.generation = b.generation;
      begin_start(world, c);
    }
    if (runs(c) && b.state == ProcessState::paused) c.state = ProcessState::paused;
    if (c.state == ProcessState::paused && b.process_alive() && b.state != ProcessState::paused) go_on(world, c);
  }
}

}  // namespace hw::quorum
