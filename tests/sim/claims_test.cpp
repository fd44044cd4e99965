// Every claim behind the caption is true, and no stalled client is left out. The suite ui.captions checks the
// words that are made of the claims.
#include <algorithm>
#include <cstring>
#include <random>
#include <regex>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include "core/base/search.h"
#include "core/explain/client_claims.h"
#include "core/explain/situation.h"
#include "core/picture/snapshot_builder.h"
#include "tests/sim/claim_checks.h"
#include "tests/sim/table_actions.h"

namespace hw::tests::experiment::claims_test {
namespace {

using explain::Claim;
using explain::ClaimKind;
using Lines = std::vector<std::string>;

constexpr int kStepsPerCheck = 5;
constexpr Duration kAfterLastAction = secs(10);

/// The first seeds reach the claims that random actions seldom give.
const std::vector<Sequence>& scripted_sequences() {
  const Lines cluster{"cluster brokers=3 replica.lag.time.max.ms=10000", "topic create t assignment=0:1:2,1:2:0"};
  const auto with = [&cluster](const Lines& clients, std::vector<Action> actions) {
    Sequence sequence{0, cluster, std::move(actions)};
    sequence.setup.insert(sequence.setup.end(), clients.begin(), clients.end());
    sequence.setup.emplace_back("advance 8s");
    return sequence;
  };
  const std::string all = "producer start p topic=t rate=10/s key=sequence";
  const std::string reader = "consumer start c group=g topic=t";
  static const std::vector<Sequence> kSequences{
      with({all, reader + " work.ms=500"}, {{"lag broker 2 200ms", 30}}),
      with({all, reader + " work.ms=500 max.poll.interval.ms=3000 max.poll.records=20"},
           {{"consumer start d group=g topic=t", 60}}),
      with({all, reader, "consumer start d group=g topic=t"}, {{"consumer kill d", 50}}),
      with({all + " acks=1", reader},
           {{"lag broker 1 3s", 1}, {"lag broker 2 3s", 12}, {"kill broker 0", 12}, {"start broker 0", 12}}),
      with({all}, {{"kill all", 12},
                   {"start all", 12},
                   {"kill all", 12},
                   {"set topic t min.insync.replicas=2", 1},
                   {"start all", 12},
                   {"elect unclean t", 3}}),
      with({all}, {{"stop broker 1,2", 5},
                   {"kill broker 0", 12},
                   {"start broker 1", 12},
                   {"set topic t unclean.leader.election.enable=true", 5}}),
      with({all}, {{"set topic t segment.ms=1000 retention.ms=1000", 310}}),
      with({all}, {{"pause broker 0", 2}, {"producer set p acks=1", 32}}),
      with({"producer start p topic=t rate=5/s keys=4 metadata.max.age.ms=12000"}, {{"topic alter t partitions=3", 10}}),
      with({all}, {{"kill broker 1", 12}, {"reassign t-0 replicas=1", 5}}),
      with({all}, {{"delay 0->1 7s", 0}, {"delay 0->2 7s", 100}}),
      with({}, {{"lag broker 2 60s", 20}, {"broker add 3", 5}, {"balance", 5}}),
      with({all + " request.timeout.ms=2000 delivery.timeout.ms=5000"},
           {{"set topic t min.insync.replicas=3", 1}, {"stop broker 2", 12}}),
      {0,
       {"cluster brokers=3 racks=a,b,c combined=3", "topic create t assignment=0:1:2,1:2:0", all, "advance 8s"},
       {{"isolate rack a", 25}, {"heal", 12}}}};
  return kSequences;
}

/// The actions of the tables, on several topics with clients of every kind. Every fifth seed has the splits of `sequence_of`.
Sequence claim_sequence_of(std::uint64_t seed) {
  if (seed <= scripted_sequences().size()) return scripted_sequences()[seed - 1];
  Sequence sequence = seed % 5 == 0 ? sequence_of(seed / 5) : table_sequence_of(seed);
  std::mt19937_64 random(~seed);
  const std::string wait = std::move(sequence.setup.back());
  sequence.setup.pop_back();
  std::erase_if(sequence.setup, [&random](const std::string& line) { return line.contains(" start ") && random() % 4 == 0; });
  const bool has_one_broker = sequence.setup.front().starts_with("cluster brokers=1");
  sequence.setup.push_back(fmt::format("topic create u partitions=3 replication={}", has_one_broker ? 1 : 2));
  sequence.setup.emplace_back("topic create idle partitions=2 replication=1");
  const bool has_delivery_timeout = !sequence.setup.front().contains("preset=0.");
  const std::string timeouts = has_delivery_timeout ? " request.timeout.ms=3000 delivery.timeout.ms=8000" : "";
  for (const std::string& client :
       Lines{"producer start zero topic=u acks=0 rate=3/s key=sequence",
             "producer start fixed topic=u partition=1 rate=2/s" + timeouts, "consumer start d group=h topic=u"})
    if (random() % 2 == 0) sequence.setup.push_back(client);
  sequence.setup.push_back(wait);
  return sequence;
}

explain::RecentEvents recent_of(const World& world, const api::Snapshot& snapshot) {
  return explain::recent_events_of({world.events.size(), [&world](std::size_t at) -> const Event& { return *world.events[at]; }},
                                   snapshot);
}

std::string text_of(const Claim& claim, Time now) {
  const auto numbers = [](const auto& items, auto number) {
    Lines all;
    for (const auto& item : items) all.push_back(number(item));
    return fmt::format("{}", fmt::join(all, ","));
  };
  return fmt::format("at {} s: clients {}; partitions {}; brokers {}; causes {}", now.seconds(),
                     numbers(claim.clients, [](ClientIndex c) { return fmt::format("{}/{}", c.producer.v, c.consumer.v); }),
                     numbers(claim.partitions, [](TopicPartition p) { return fmt::format("{}-{}", p.topic.v, p.partition.v); }),
                     numbers(claim.brokers, [](BrokerId b) { return std::to_string(b.v); }),
                     numbers(claim.causes, [](EventSeq e) { return std::to_string(e.v); }));
}

template <class Facts>
void falsify_numbers(Facts& facts) {
  if constexpr (requires { facts.part; }) facts.part += 1000;
  if constexpr (requires { facts.longest; }) facts.longest = facts.longest + secs(1000);
  if constexpr (requires { facts.duration; }) facts.duration = facts.duration + secs(1000);
  if constexpr (requires { facts.records; }) facts.records += 1000;
  if constexpr (requires { facts.most_records; }) facts.most_records += 1000;
  if constexpr (requires { facts.count; }) facts.count += 1000;
  if constexpr (requires { facts.total; }) facts.total += 1000;
  if constexpr (requires { facts.partitions; }) facts.partitions += 1000;
  if constexpr (requires { facts.lost; }) facts.lost += 1;
}

/// The claim with wrong numbers, or for a kind without numbers with another event.
Claim falsified(Claim claim) {
  const auto falsify = []<class Facts>(Facts& facts) {
    falsify_numbers(facts);
    if constexpr (requires { facts.awaits_check; }) facts.awaits_check = !facts.awaits_check;
    if constexpr (requires { facts.name; }) facts.name = "other";
    if constexpr (requires { facts.id; }) facts.id = "other";
    if constexpr (requires { facts.names; }) facts.names = {"other"};
  };
  std::visit(falsify, claim.facts);
  claim.event = EventSeq{1};
  return claim;
}

/// Follows one run, and checks its claims as time passes.
class Observer {
 public:
  Observer(const Sequence& sequence, bool plants, Verdicts& verdicts) : sequence_(sequence), plants_(plants), verdicts_(verdicts) {
    static const std::regex kDelays("; (lag|slow|bandwidth|delay|jitter|loss)|work.ms");
    has_delays_ = std::regex_search(sequence.script(), kDelays);
  }

  void watch(Cluster& cluster, Time until) {
    history_.look(cluster.world());
    for (int step = 0; cluster.now() < until; ++step) {
      cluster.advance_to(cluster.now() + RawHistory::kStep);
      history_.look(cluster.world());
      if (step % kStepsPerCheck == 0) check_moment(cluster);
    }
  }

 private:
  void check_moment(Cluster& cluster) {
    const auto snapshot = builder_.build(cluster.world(), {}, {});
    const explain::RecentEvents recent = recent_of(cluster.world(), *snapshot);
    const explain::Situation situation = explain::situation_of(*snapshot, recent);
    const RawEvidence evidence{cluster, history_, has_delays_};
    if (plants_) return plant(situation.claims, evidence);
    for (const Claim& claim : situation.claims) {
      check(std::string(row_of(claim.kind).name), claim, evidence);
      if (claim.kind != ClaimKind::stalled || claim.clients.size() == 1) continue;
      // Each card words the stall of its own client.
      for (const ClientIndex client : claim.clients) check("card", explain::stall_of(*snapshot, client).value(), evidence);
    }
    check_caption(situation, evidence);
  }

  void check(const std::string& name, const Claim& claim, const RawEvidence& evidence) {
    // One false claim stays false for many moments.
    if (failed_.contains(name)) return;
    const bool holds = is_true(claim, evidence);
    if (!holds) failed_.insert(name);
    verdicts_.check(name, holds, sequence_, holds ? "" : text_of(claim, evidence.cluster.now()));
  }

  void check_rule(const std::string& name, bool holds, Time now) {
    if (holds || failed_.insert(name).second)
      verdicts_.check(name, holds, sequence_, holds ? "" : fmt::format("at {} s", now.seconds()));
  }

  void check_caption(const explain::Situation& situation, const RawEvidence& evidence) {
    const Time now = evidence.cluster.now();
    const Claim* stall =
        !situation.line.empty() && situation.line.front().kind == ClaimKind::stalled ? &situation.line.front() : nullptr;
    for (const ClientIndex client : silent_clients(evidence, secs(12)))
      check_rule("a stalled client is mentioned", stall != nullptr && is_among(stall->clients, client), now);
    // Before that, a client can also count as slow.
    if (!silent_clients(evidence, secs(4)).empty())
      check_rule("a waiting client is claimed", any_of(situation.claims, [](const Claim& claim) { return !claim.clients.empty(); }),
                 now);
    explain::Claims shown = situation.line;
    if (situation.headline) shown.push_back(*situation.headline);
    for (const Claim& claim : shown) {
      const std::vector<EventSeq>& first = situation.claims.front().causes;
      const bool shares = any_of(claim.causes, [&first](EventSeq cause) { return is_among(first, cause); });
      if (claim.kind != situation.claims.front().kind) check_rule("joined claims share a cause", shares, now);
      if (claim.kind == ClaimKind::new_leaders)
        check_rule("cells mark the new leaders", situation.changes.leaders.size() == claim.partitions.size(), now);
    }
  }

  /// Tries each claim with wrong numbers, and each earlier claim that the cluster no longer makes.
  void plant(const explain::Claims& claims, const RawEvidence& evidence) {
    for (const auto& [kind, earlier] : earlier_)
      if (std::ranges::count(claims, kind, &Claim::kind) == 0) check(std::string(row_of(kind).name), earlier, evidence);
    for (const Claim& claim : claims) {
      check(std::string(row_of(claim.kind).name), falsified(claim), evidence);
      earlier_[claim.kind] = claim;
    }
    // These claims stay true once they were made, or only a replay makes them.
    check("unknown_state", {ClaimKind::unknown_state}, evidence);
    for (const Claim& claim : claims)
      if (claim.kind == ClaimKind::new_leaders)
        check("lost_without_acks_all", {.kind = ClaimKind::lost_without_acks_all, .partitions = claim.partitions}, evidence);
    if (!claims.empty() && !claims.front().causes.empty())
      check("uninterrupted", {.kind = ClaimKind::uninterrupted, .causes = claims.front().causes}, evidence);
  }

  const Sequence& sequence_;
  bool plants_;
  bool has_delays_ = false;
  Verdicts& verdicts_;
  api::SnapshotBuilder builder_;
  RawHistory history_;
  std::set<std::string> failed_;
  std::map<ClaimKind, Claim> earlier_;
};

/// The last line of the setup becomes a wait without an action, so that the history is complete.
Sequence observed_from_start(Sequence sequence) {
  sequence.actions.insert(sequence.actions.begin(), {"", std::stoi(sequence.setup.back().substr(std::strlen("advance ")))});
  sequence.setup.pop_back();
  return sequence;
}

Verdicts try_claims(std::uint64_t seeds, bool plants) {
  const auto experiment = [plants](const Sequence& sequence, Verdicts& verdicts) {
    Observer observer(sequence, plants, verdicts);
    Run run = run_of(observed_from_start(sequence),
                     {.wait = [&](Run& so_far, Time until) { observer.watch(so_far.session.cluster(), until); }});
    observer.watch(run.session.cluster(), run.world().now() + kAfterLastAction);
    execute(run.session.cluster(), "bring-back");
    observer.watch(run.session.cluster(), run.world().now() + kAfterLastAction * 2);
  };
  return try_seeds(seeds, experiment, claim_sequence_of);
}

Lines names_of_kinds() {
  Lines names;
  for (const explain::ClaimRow& row : explain::kClaimRows) names.emplace_back(row.name);
  return names;
}

TEST(Claims, EveryClaimIsTrueAndNoStalledClientIsLeftOut) {
  Lines expected = names_of_kinds();
  std::erase(expected, "unknown_state");
  expected.insert(expected.end(), {"card", "a stalled client is mentioned", "a waiting client is claimed",
                                   "joined claims share a cause", "cells mark the new leaders"});
  try_claims(seed_count(), false).expect_all_hold(expected);
}

TEST(Claims, TheExperimentRejectsAFalseClaimOfEachKind) {
  const Verdicts verdicts = try_claims(120, true);
  for (const std::string& name : names_of_kinds()) EXPECT_TRUE(verdicts.has_failure_of(name)) << name;
}

explain::Claims claims_of(const Cluster& cluster) {
  const auto snapshot = snapshot_of(cluster);
  return explain::situation_of(*snapshot, recent_of(cluster.world(), *snapshot)).claims;
}

TEST(Claims, AStallAtAFormerLeaderNamesWhatSilencedIt) {
  const Lines setup{"cluster brokers=3 racks=a,a,b", "topic create t assignment=2:0:1", "consumer start c group=g topic=t",
                    "advance 5s"};
  const std::vector<std::pair<std::vector<Action>, std::size_t>> cases{
      {{{"isolate rack b", 3}, {"kill broker 2", 15}}, 0},
      {{{"cut 2<->controller", 25}, {"pause broker 2", 12}}, 1},
  };
  for (const auto& [actions, needed] : cases) {
    const auto run = run_of({0, setup, actions});
    const explain::Claims claims = claims_of(run.session.cluster());
    const Claim* stall = first_where(claims, [](const Claim& claim) { return claim.kind == ClaimKind::stalled; });
    ASSERT_NE(stall, nullptr) << actions.front().command;
    Actions named;
    for (const auto& [event, action] : run.action_of)
      if (is_among(stall->causes, event)) named.insert(action);
    EXPECT_TRUE(named.contains(needed)) << actions.front().command;
  }
}

}  // namespace
}  // namespace hw::tests::experiment::claims_test
