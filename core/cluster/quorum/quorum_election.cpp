// Who leads the controllers (KafkaRaftClient, ProspectiveState, CandidateState; KIP-595, KIP-996).
#include <algorithm>
#include <tuple>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/cluster/quorum/quorum_parts.h"
#include "core/cluster/settings/former_rules.h"

namespace hw::quorum {
namespace {

/// To connect, and to write down what it votes: why two that begin almost together take each other's votes away, as in half of the recorded elections.
constexpr Duration kToVote = millis(5);

Duration drawn(World& world) {
  const Duration least = world.config.quorum.election_timeout;
  return least + millis(static_cast<std::int64_t>(world.quorum.random.below(static_cast<std::uint64_t>(least.ms()))));
}

void wait(World& world, ControllerNode& c, Duration span) {
  c.patience = world.now() + span;
  wake_at(world, c, c.patience);
}

void ask_for_votes(World& world, ControllerNode& c, bool pre) {
  c.votes = {c.id};
  c.refusals = 0;
  wait(world, c, drawn(world));
  for (const ControllerNode& other : world.quorum.controllers)
    if (other.id != c.id && votes(c.log, other.id)) send(world, node(c), node(other), 1, false, msg::Vote{c.epoch, last_epoch(c.log), c.log.end, pre}, kToVote);
}

void lead(World& world, ControllerNode& c) {
  c.role = QuorumRole::leader;
  c.leader = c.id;
  c.fetch = 0;
  c.lost = 0;
  c.followers.clear();
  for (const ControllerNode& other : world.quorum.controllers)
    if (other.id != c.id && !other.left) c.followers.push_back({other.id, -1, 0, world.now(), Time{-1}, 0});
  world.quorum.event = tell(world, EventTone::notice, "quorum.leader_elected"_msg, Because("quorum.leader_elected.majority_voted"_msg, EventReason::controller_elected),
                            {std::to_string(c.id), std::to_string(c.epoch)});
  for (const QuorumFollower& f : c.followers) send(world, node(c), controller_node(f.id), 0, false, msg::BeginQuorumEpoch{c.epoch});
  append(world, c, {});
  wake_at(world, c, c.next_record);
}

void run_for_it(World& world, ControllerNode& c) {
  c.role = QuorumRole::candidate;
  ++c.epoch;
  ++c.lost;
  c.leader = -1;
  c.voted = c.id;
  ask_for_votes(world, c, false);
  if (c.votes.size() >= majority(c.log)) lead(world, c);
}

void let_go(World& world, ControllerNode& c) {
  c.role = QuorumRole::unattached;
  c.leader = -1;
  c.fetch = 0;
  wait(world, c, drawn(world));
  if (!votes(c)) wake_at(world, c, world.now() + kRetry);  // it waits for no election, but looks for who leads
}

/// Asks the others whether they would vote for it, or at once for their votes.
void stand(World& world, ControllerNode& c) {
  c.fetch = 0;
  if (!world.preset.has(Rule::asks_before_it_stands)) return run_for_it(world, c);
  c.role = QuorumRole::prospective;
  ask_for_votes(world, c, true);
  if (c.votes.size() >= majority(c.log)) run_for_it(world, c);
}

/// Before KIP-996: who cannot win any more leaves the others some time, longer each time (binaryExponentialElectionBackoffMs).
void back_off(World& world, ControllerNode& c) {
  const std::uint64_t most = std::uint64_t{2} << std::min(20, c.lost - 1);
  Duration span = std::min(world.config.quorum.backoff_max, millis(100) * static_cast<std::int64_t>(world.quorum.random.below(most)));
  // By now every candidate waits for the maximum. Real timers drift apart, and exact ones would split the vote for ever.
  if (c.lost > 10 && !world.preset.has(FormerRule::refused_vote_resets_timer))
    span = span + millis(static_cast<std::int64_t>(world.quorum.random.below(20)));
  wait(world, c, span);
}

}  // namespace

void leads_no_more(World& world, ControllerNode& c) {
  if (world.quorum.active == c.id) world.quorum.active = -1;
  c.followers.clear();
  c.writing.clear();
}

void enter(World& world, ControllerNode& c, std::int32_t epoch) {
  leads_no_more(world, c);
  c.epoch = epoch;
  c.voted = -1;
  let_go(world, c);
}

void follow(World& world, ControllerNode& c, std::int32_t epoch, std::int32_t leader) {
  if (c.role == QuorumRole::follower && c.epoch == epoch && c.leader == leader && c.fetch != 0) return;
  leads_no_more(world, c);
  c.hears = false;
  if (epoch > c.epoch) c.voted = -1;
  c.role = QuorumRole::follower;
  c.epoch = epoch;
  c.leader = leader;
  c.lost = 0;
  c.next_join = c.joins ? world.now() : world.now() + world.config.quorum.fetch_timeout;
  wait(world, c, world.config.quorum.fetch_timeout);
  fetch(world, c, leader);
}

// The first one named stands at once, the others leave it some time (strictExponentialElectionBackoffMs).
void on_end_of_epoch(World& world, ControllerNode& c, const msg::EndQuorumEpoch& end) {
  if (end.epoch != c.epoch) return;
  let_go(world, c);
  const auto place = std::find(end.next.begin(), end.next.end(), c.id) - end.next.begin(), all = std::ssize(end.next);
  if (place == all || !votes(c)) return;
  if (place == 0) return stand(world, c);
  const std::int64_t most = world.config.quorum.backoff_max.ms();
  wait(world, c, millis(std::min(most, (most >> (all - 1)) << (place - 1))));
}

void resign(World& world, ControllerNode& c) {
  world.quorum.event = tell(world, EventTone::trouble, "quorum.leader_resigned"_msg, "quorum.leader_resigned.fetch_timeout"_msg,
                            {std::to_string(c.id), shown(world.config.quorum.fetch_timeout * 3 / 2)});
  leads_no_more(world, c);
  c.role = QuorumRole::resigned;
  c.leader = -1;
  wait(world, c, drawn(world));
}

void name_successors(World& world, const ControllerNode& c) {
  std::vector<QuorumFollower> next;
  for (const QuorumFollower& f : c.followers)
    if (votes(c.log, f.id)) next.push_back(f);
  stable_sort(next, [](const QuorumFollower& a, const QuorumFollower& b) { return a.end > b.end; });
  msg::EndQuorumEpoch end{c.epoch, {}};
  for (const QuorumFollower& f : next) end.next.push_back(f.id);
  for (const QuorumFollower& f : c.followers) send(world, node(c), controller_node(f.id), 0, false, end);
}

void step_down(World& world, ControllerNode& c) {
  world.quorum.event = tell(world, EventTone::notice, "quorum.leader_resigned"_msg, "quorum.leader_resigned.not_a_voter"_msg, {std::to_string(c.id)});
  name_successors(world, c);
  leads_no_more(world, c);
  let_go(world, c);
}

void on_patience_over(World& world, ControllerNode& c) {
  if (!votes(c)) return let_go(world, c);
  if (c.role == QuorumRole::resigned) enter(world, c, c.epoch + 1);
  stand(world, c);
}

void on_vote(World& world, ControllerNode& c, const msg::Message& m, const msg::Vote& vote) {
  const std::int32_t from = controller_id_of(m.from);
  const bool has_all = std::tuple(vote.last_epoch, vote.end) >= std::tuple(last_epoch(c.log), c.log.end);
  if (vote.epoch > c.epoch && !vote.pre) {
    // A voter without a leader keeps its election timer (QuorumState.transitionToUnattached), so that its own turn comes.
    const bool keeps_timer = !has_all && c.role != QuorumRole::follower && c.role != QuorumRole::leader && !world.preset.has(FormerRule::refused_vote_resets_timer);
    const Duration left = c.patience - world.now();
    enter(world, c, vote.epoch);
    if (keeps_timer) wait(world, c, left);
  }
  const bool hears_leader = c.role == QuorumRole::follower && c.hears && world.now() < c.patience;
  bool granted = has_all && vote.epoch >= c.epoch;
  if (vote.pre) {
    // Who hears a leader does not want another, and says which.
    granted = granted && c.role != QuorumRole::leader && !hears_leader;
  } else {
    granted = granted && c.leader < 0 && (c.voted < 0 || c.voted == from);
    if (granted) {
      c.voted = from;
      wait(world, c, drawn(world));
    }
  }
  answer(world, m, msg::VoteAnswer{c.epoch, hears_leader || c.role == QuorumRole::leader ? c.leader : -1, vote.pre, granted}, kToVote);
}

void on_vote_answer(World& world, ControllerNode& c, const msg::Message& m, const msg::VoteAnswer& answer) {
  const bool knows_better = answer.leader >= 0 && answer.leader != c.id && answer.epoch >= c.epoch && c.role != QuorumRole::leader;
  if (knows_better) return follow(world, c, answer.epoch, answer.leader);
  if (answer.epoch > c.epoch) return enter(world, c, answer.epoch);
  const bool asked = answer.pre ? c.role == QuorumRole::prospective : c.role == QuorumRole::candidate;
  const std::int32_t from = controller_id_of(m.from);
  if (asked && !answer.granted && !answer.pre && answer.epoch == c.epoch && !world.preset.has(Rule::asks_before_it_stands) &&
      static_cast<std::size_t>(++c.refusals) == c.log.voters.size() - majority(c.log) + 1)
    back_off(world, c);
  if (!asked || !answer.granted || is_among(c.votes, from)) return;
  c.votes.push_back(from);
  if (c.votes.size() < majority(c.log)) return;
  if (answer.pre) run_for_it(world, c);
  else if (answer.epoch == c.epoch) lead(world, c);
}

}  // namespace hw::quorum
