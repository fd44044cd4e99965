// Controllers that fail. Key: what three controllers of Apache Kafka 4.1.2 did, tests/data/recorded-quorum/facts.txt.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fmt/format.h>

#include "core/base/random.h"
#include "core/history/state_hash.h"
#include "lines.h"

namespace hw {
namespace quorum_test {

using testing::HasSubstr;
using testing::Not;
using tests::run;

scenario::Session three(const std::string& how = "controllers=3", const std::string& more = "") {
  scenario::Session out = tests::session({"cluster ids=1,2,3 " + how + ' ' + more, "topic create t assignment=1:2:3,2:3:1,3:1:2", "producer start p topic=t rate=50/s acks=all", "advance 2s"});
  out.cluster().check_after_every_event(true);
  return out;
}

const World& world(scenario::Session& session) { return session.cluster().world(); }

/// Runs until it is so; gives how long that took, in seconds.
template <class So>
double until(scenario::Session& session, So so) {
  const Time from = world(session).now();
  while (!so(world(session)) && (world(session).now() - from) < secs(120)) session.cluster().next_moment();
  return (world(session).now() - from).seconds();
}
bool decides(const World& w) { return w.quorum.active >= 0; }
bool fenced(const World& w, int broker) { return w.meta.broker(BrokerId{broker})->fenced; }

TEST(Quorum, AnotherLeadsTwoToFourSecondsAfterTheLeadersDeathAndNobodyNotices) {
  int split = 0;
  for (int seed = 1; seed <= 20; ++seed) {
    scenario::Session session = three("controllers=3", fmt::format("seed={}", seed));
    const std::int64_t changes = world(session).meta.offset().v;
    run(session, "kill controller");
    const double took = until(session, decides);
    EXPECT_GE(took, 1.9) << "seed " << seed;
    EXPECT_LE(took, 6.5) << "seed " << seed;
    split += took > 2.5;
    run(session, "advance 10s");
    EXPECT_EQ(world(session).meta.offset().v, changes) << "no election, no ISR, no fencing";
    EXPECT_EQ(world(session).ledger.sums(ProducerIndex{0}).failed, 0);
  }
  EXPECT_GE(split, 4) << "both followers lose patience together, and take each other's votes away";
  EXPECT_LE(split, 16);
}

TEST(Quorum, OneThatIsStoppedNamesTheNext) {
  scenario::Session session = three();
  run(session, "stop controller");
  EXPECT_LE(until(session, decides), 0.5);
  EXPECT_NE(world(session).quorum.active, 101);
}

TEST(Quorum, APausedLeaderWakesUpAndFindsThatNobodyFollows) {
  scenario::Session session = three();
  run(session, "pause controller");
  run(session, "advance 15s");
  const std::int32_t next = world(session).quorum.active;
  EXPECT_NE(next, 101);
  const std::int64_t changes = world(session).meta.offset().v;
  run(session, "resume controller 101");
  EXPECT_THAT(run(session, "events kind=controller"), HasSubstr("Controller 101 resigned as quorum leader; it received no fetch requests from a majority of voters for 3 s"));
  run(session, "advance 5s");
  EXPECT_EQ(world(session).quorum.active, next);
  EXPECT_EQ(world(session).meta.offset().v, changes);
  EXPECT_THAT(run(session, "quorum"), HasSubstr(fmt::format("101   running  follower  {}", world(session).quorum.controllers[1].epoch)));
}

TEST(Quorum, WithoutAMajorityWhatIsThereGoesOnAndNothingIsDecided) {
  scenario::Session session = three();
  run(session, "kill controller 102");
  run(session, "kill controller 103");
  EXPECT_NEAR(until(session, [](const World& w) { return !decides(w); }), 3.3, 0.4);
  const std::int64_t acked = world(session).ledger.sums(ProducerIndex{0}).acked;
  run(session, "advance 20s");
  EXPECT_GT(world(session).ledger.sums(ProducerIndex{0}).acked, acked + 900) << "brokers and clients do not need it";
  EXPECT_EQ(world(session).quorum.controllers[0].epoch, 2) << "raised once, then it only asks whether others would vote";

  const scenario::Answer refused = tests::attempt(session, "topic create u");
  EXPECT_FALSE(refused.ok);
  EXPECT_THAT(refused.error.text.english(), HasSubstr("1 of 3 controllers is running, and a majority needs 2"));
  EXPECT_EQ(refused.error.code, ErrorCode::REQUEST_TIMED_OUT);

  run(session, "kill broker 3");
  run(session, "advance 30s");
  EXPECT_FALSE(fenced(world(session), 3)) << "whatever dies";
  EXPECT_THAT(run(session, "describe t"), HasSubstr("Leader: 3"));

  run(session, "start controller 103");
  until(session, decides);
  EXPECT_NEAR(until(session, [](const World& w) { return fenced(w, 3); }), 9.0, 0.2) << "the new one gives every broker a whole session first";
  run(session, "advance 1s");
  EXPECT_THAT(run(session, "describe t"), Not(HasSubstr("Leader: 3")));
}

TEST(Quorum, ABrokerThatStartsWithoutOneWaitsForIt) {
  scenario::Session session = three();
  run(session, "stop broker 2");
  run(session, "advance 5s");
  run(session, "kill controller 101");
  run(session, "kill controller 102");
  run(session, "start broker 2");
  run(session, "advance 20s");
  EXPECT_EQ(world(session).broker(BrokerId{2})->state, ProcessState::starting);
  run(session, "start controller 101");
  run(session, "advance 15s");
  EXPECT_EQ(world(session).broker(BrokerId{2})->state, ProcessState::running);
}

TEST(Quorum, InsideBrokersItsDeathCostsTheirPartitionsTwoSecondsMore) {
  scenario::Session session = three("combined=3");
  run(session, "kill controller");
  EXPECT_EQ(world(session).broker(BrokerId{1})->state, ProcessState::killed);
  const double took = until(session, [](const World& w) { return fenced(w, 1); });
  EXPECT_GE(took, 10.8);
  EXPECT_LE(took, 14.0);
  run(session, "start broker 1");
  run(session, "advance 20s");
  EXPECT_EQ(world(session).broker(BrokerId{1})->state, ProcessState::running);
  EXPECT_EQ(world(session).quorum.controllers[0].role, QuorumRole::follower);
  run(session, "stop broker " + std::to_string(world(session).quorum.active));
  until(session, [](const World& w) { return !decides(w); });
  EXPECT_LE(until(session, decides), 0.5);
}

TEST(Quorum, CutOffFromTheOthersItLeadsNobody) {
  scenario::Session session = three();
  run(session, "cut controller-101<->controller-102");
  run(session, "cut controller-101<->controller-103");
  EXPECT_NEAR(until(session, [](const World& w) { return w.quorum.active != 101; }), 2.5, 1.2);
  until(session, decides);
  run(session, "topic create u partitions=1 replication=3");
  run(session, "heal");
  run(session, "advance 5s");
  EXPECT_NE(world(session).quorum.active, 101);
  EXPECT_EQ(world(session).quorum.controllers[0].log.epochs, world(session).quorum.controllers[1].log.epochs) << "its log is theirs";
}

/// Two quorums side by side that end alike, through faults of all kinds: every event is followed by the invariants.
TEST(Quorum, FaultsOfAllKindsBreakNoInvariantAndAreRepeated) {
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    std::uint64_t hashes[2];
    for (std::uint64_t& hash : hashes) {
      Random random{seed};
      scenario::Session session = three(seed % 3 == 0 ? "combined=3" : seed % 3 == 1 ? "controllers=3" : "controllers=5", fmt::format("seed={}", seed));
      const auto controller = [&] { return seed % 3 == 0 ? 1 + static_cast<int>(random.below(3)) : 101 + static_cast<int>(random.below(seed % 3 == 1 ? 3 : 5)); };
      for (int act = 0; act < 40; ++act) {
        const int a = controller(), broker = 1 + static_cast<int>(random.below(3));
        int b = controller();
        while (b == a) b = controller();
        const std::vector<std::string> acts{fmt::format("kill controller {}", a), fmt::format("stop controller {}", a), fmt::format("pause controller {}", a),
                                            fmt::format("resume controller {}", a), fmt::format("start controller {}", a), fmt::format("start controller {}", b),
                                            fmt::format("cut controller-{}->controller-{}", a, b), fmt::format("cut {}->controller", broker), "heal", "heal",
                                            fmt::format("kill broker {}", broker), fmt::format("start broker {}", broker), fmt::format("topic create x{}", act),
                                            "elect preferred all", "bring-back", fmt::format("delay controller-{}->controller-{} 1s", a, b)};
        (void)tests::attempt(session, acts[random.below(acts.size())]);
        run(session, fmt::format("advance {}ms", random.below(4000)));
      }
      run(session, "bring-back");
      run(session, "advance 60s");
      EXPECT_TRUE(decides(world(session))) << "seed " << seed << '\n' << run(session, "quorum");
      EXPECT_EQ(run(session, "describe under-replicated"), "") << "seed " << seed;
      EXPECT_EQ(session.cluster().find_violation().value_or(""), "") << "seed " << seed;
      hash = history::state_hash(world(session));
    }
    EXPECT_EQ(hashes[0], hashes[1]) << "seed " << seed;
  }
}

TEST(Quorum, WhatItCannotBeIsRefusedWithTheReason) {
  EXPECT_THROW(tests::session({"cluster brokers=3 preset=0.11 controllers=3"}), std::runtime_error);
  EXPECT_THROW(tests::session({"cluster brokers=2 combined=3"}), std::runtime_error);
  scenario::Session one = tests::session({"cluster brokers=3"});
  EXPECT_THAT(tests::attempt(one, "kill controller").error.text.english(), HasSubstr("create a cluster with controllers=3"));
  scenario::Session session = three();
  EXPECT_THAT(tests::attempt(session, "kill controller 7").error.text.english(), HasSubstr("controller ids: 101,102,103"));
  EXPECT_THAT(tests::attempt(session, "start controller 101").error.text.english(), HasSubstr("is already running"));
  EXPECT_THAT(tests::attempt(session, "cut controller-9->controller-101").error.text.english(), HasSubstr("there is no controller 9"));
}

}  // namespace quorum_test
}  // namespace hw
