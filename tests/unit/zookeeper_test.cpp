// The controller as one of the brokers, and ZooKeeper. Key: what Apache Kafka 2.8.2 and 0.11.0.3 did, tests/data/recorded-zookeeper/facts.txt.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fmt/format.h>

#include "core/base/random.h"
#include "core/cluster/world/controllers.h"
#include "core/history/state_hash.h"
#include "lines.h"
#include "tests/seeds.h"

namespace hw {
namespace zookeeper_test {

using testing::HasSubstr;
using testing::Not;
using tests::run;

scenario::Session three(const std::string& how = "preset=2.8") {
  scenario::Session out = tests::session({"cluster ids=1,2,3 " + how, "topic create t assignment=1:2:3,2:3:1,3:1:2", "producer start p topic=t rate=50/s acks=all", "advance 2s"});
  out.cluster().check_after_every_event(true);
  return out;
}
const World& world(scenario::Session& session) { return session.cluster().world(); }
const PartitionState& partition(scenario::Session& session, int n) { return world(session).meta.partition(Slot{n}).now(); }

/// Runs until it is so; gives how long that took, in seconds.
template <class So>
double until(scenario::Session& session, So so) {
  const Time from = world(session).now();
  while (!so(world(session)) && (world(session).now() - from) < secs(120)) session.cluster().next_moment();
  return (world(session).now() - from).seconds();
}
bool decides(const World& w) { return controllers::hosting(w) != nullptr && w.broker(w.zookeeper.controller)->working(); }
bool is_led_by(const World& w, int n, int broker) { return w.meta.partition(Slot{n}).now().leader.v == broker; }

struct Age {
  const char* preset;
  double session, tick = 3;  // ZooKeeper ends sessions at its ticks, ours at once
};

TEST(Zookeeper, TheControllersDeathCostsItsSessionAndThenAnElection) {
  for (const Age& age : {Age{"2.8", 18}, Age{"0.11", 6}, Age{"0.8", 6}}) {
    scenario::Session session = three(fmt::format("preset={}", age.preset));
    ASSERT_EQ(world(session).zookeeper.controller, BrokerId{1});
    run(session, "kill controller");
    EXPECT_EQ(world(session).broker(BrokerId{1})->state, ProcessState::killed);
    const double ended = until(session, [](const World& w) { return w.zookeeper.controller != BrokerId{1}; });
    EXPECT_GE(ended, age.session * 2 / 3) << age.preset;  // it gave its last sign up to a third before its death
    EXPECT_LE(ended, age.session) << age.preset;          // 19.3 s on 2.8.2, 6.8 s on 0.11.0.3: within a tick
    EXPECT_TRUE(is_led_by(world(session), 0, 1)) << "nobody elects meanwhile";
    EXPECT_LE(until(session, [](const World& w) { return w.zookeeper.controller.v >= 0; }), 0.02);
    EXPECT_LE(until(session, [](const World& w) { return !is_led_by(w, 0, 1); }), 0.5);
    EXPECT_EQ(world(session).zookeeper.epoch, 2);
    EXPECT_EQ(partition(session, 0).isr, (std::vector<BrokerId>{BrokerId{2}, BrokerId{3}}));
  }
}

TEST(Zookeeper, AnotherBrokersDeathIsDecidedAtOnceWhenItsSessionEnds) {
  scenario::Session session = three();
  run(session, "kill broker 2");
  const double took = until(session, [](const World& w) { return !is_led_by(w, 1, 2); });
  EXPECT_GE(took, 12);
  EXPECT_LE(took, 18.1);  // 14.9 s on 2.8.2
  EXPECT_EQ(world(session).zookeeper.controller, BrokerId{1});
  EXPECT_EQ(world(session).zookeeper.epoch, 1);
  EXPECT_EQ(partition(session, 1).leader_epoch, LeaderEpoch{1}) << "leader and ISR in one step";
}

TEST(Zookeeper, WhoDiesWithTheControllerWaitsForTheNextOne) {
  scenario::Session session = three();
  run(session, "kill broker 2");
  run(session, "advance 3s");
  run(session, "kill controller");
  until(session, [](const World& w) { return decides(w); });
  run(session, "advance 1s");
  EXPECT_TRUE(is_led_by(world(session), 1, 3));
  std::int64_t election = 0;
  for (const auto& e : world(session).events)
    if (e->kind == EventKind::leader_changed && e->partition == world(session).meta.partition(Slot{1}).tp) election = e->seq.v;
  const std::string why = run(session, fmt::format("why event {}", election));
  EXPECT_THAT(why, ::testing::ContainsRegex("leader election was delayed by [^\n]+ because the controller was also down"));
  EXPECT_THAT(why, HasSubstr("elected controller, epoch 2"));
}

TEST(Zookeeper, AControllerThatIsStoppedHandsOverAndClosesItsSession) {
  scenario::Session session = three();
  run(session, "stop controller");
  EXPECT_LE(until(session, [](const World& w) { return w.zookeeper.epoch == 2 && decides(w); }), 1.0);
  EXPECT_EQ(world(session).broker(BrokerId{1})->state, ProcessState::stopped);
  EXPECT_FALSE(is_led_by(world(session), 0, 1));
  run(session, "start broker 1");
  run(session, "advance 20s");
  EXPECT_EQ(world(session).zookeeper.epoch, 2);
  EXPECT_EQ(partition(session, 0).isr.size(), 3u);
}

TEST(Zookeeper, AControllerThatHungIsFencedByItsEpoch) {
  scenario::Session session = three();
  run(session, "cut controller-1->3");
  run(session, "topic create u assignment=3:2");  // broker 3 does not hear of it
  run(session, "advance 1s");
  EXPECT_LT(world(session).broker(BrokerId{3})->applied, world(session).meta.offset());
  EXPECT_EQ(world(session).broker(BrokerId{2})->applied, world(session).meta.offset());
  run(session, "pause controller");
  until(session, [](const World& w) { return w.zookeeper.epoch == 2 && decides(w); });
  run(session, "advance 1s");
  run(session, "heal");
  run(session, "advance 1s");
  EXPECT_THAT(run(session, "events kind=controller"), HasSubstr("Broker 3 rejected a stale controller request from broker 1; the request has controller epoch 1, but broker 3 has seen epoch 2"));
  run(session, "resume broker 1");
  run(session, "advance 1s");
  EXPECT_THAT(run(session, "events kind=controller"), HasSubstr("Broker 1 is no longer the controller, epoch 1"));
  run(session, "advance 20s");
  EXPECT_EQ(partition(session, 0).isr.size(), 3u);
}

TEST(Zookeeper, WithoutItWhatIsThereGoesOnAndNothingIsDecided) {
  scenario::Session session = three();
  run(session, "stop zookeeper");
  const std::int64_t changes = world(session).meta.offset().v;
  run(session, "advance 60s");
  EXPECT_GT(world(session).ledger.sums(ProducerIndex{0}).acked, 2900);
  EXPECT_THAT(tests::attempt(session, "topic create u").error.text.english(), HasSubstr("ZooKeeper is stopped"));
  run(session, "kill broker 3");
  run(session, "advance 60s");
  EXPECT_EQ(world(session).meta.offset().v, changes) << "its session cannot end";
  run(session, "start zookeeper");
  const double took = until(session, [](const World& w) { return !is_led_by(w, 2, 3); });
  EXPECT_NEAR(took, 18, 0.2) << "31 s on 2.8.2 from the start of its process, with a busy machine: a whole session from now on";
  EXPECT_EQ(world(session).zookeeper.epoch, 1);
}

TEST(Zookeeper, ABrokerThatIsCutFromItLosesItsSessionAndLeadsOnUntilItHears) {
  scenario::Session session = three();
  run(session, "cut 2<->zookeeper");
  ASSERT_LT(until(session, [](const World& w) { return !is_led_by(w, 1, 2); }), 20) << "its session ends";
  EXPECT_EQ(world(session).broker(BrokerId{2})->replica(Slot{1})->role, Replica::Role::leader) << "it has not heard yet";
  run(session, "heal");
  run(session, "advance 20s");
  EXPECT_EQ(partition(session, 1).isr.size(), 3u);
  EXPECT_EQ(world(session).broker(BrokerId{2})->state, ProcessState::running) << "its process went on";
}

/// Faults of all kinds, each event followed by the invariants; and the same again, which ends alike.
TEST(Zookeeper, FaultsOfAllKindsBreakNoInvariantAndAreRepeated) {
  for (std::uint64_t seed = 1; seed <= hw::tests::seeds(10U, 30U); ++seed) {
    std::uint64_t hashes[2];
    for (std::uint64_t& hash : hashes) {
      Random random{seed};
      scenario::Session session = three(fmt::format("unclean.leader.election.enable=false preset={} seed={}", std::array{"2.8", "0.11", "0.8"}[seed % 3], seed));
      for (int act = 0; act < 40; ++act) {
        const int a = 1 + static_cast<int>(random.below(3)), b = 1 + a % 3;
        const std::vector<std::string> acts{"kill controller", "stop controller", "pause controller", "resume all", "start all", "start all", "stop zookeeper", "start zookeeper", "start zookeeper",
                                            fmt::format("cut controller->{}", a), fmt::format("cut {}->zookeeper", a), fmt::format("cut zookeeper->{}", a), "heal", "heal",
                                            fmt::format("kill broker {}", a), fmt::format("start broker {}", a), fmt::format("topic create x{}", act),
                                            "elect preferred all", "bring-back", fmt::format("delay controller-{}->{} 1s", a, b)};
        (void)tests::attempt(session, acts[random.below(acts.size())]);
        run(session, fmt::format("advance {}ms", random.below(6000)));
      }
      run(session, "bring-back");
      run(session, "advance 90s");
      EXPECT_TRUE(decides(world(session))) << "seed " << seed << '\n' << run(session, "quorum");
      EXPECT_EQ(run(session, "describe under-replicated"), "") << "seed " << seed;
      hash = history::state_hash(world(session));
    }
    EXPECT_EQ(hashes[0], hashes[1]) << "seed " << seed;
  }
}

TEST(Zookeeper, ItsWords) {
  scenario::Session session = three();
  EXPECT_THAT(run(session, "quorum"), HasSubstr("1       alive    yes         1"));
  EXPECT_THAT(tests::attempt(session, "kill controller 2").error.text.english(), HasSubstr("broker 2 is not the controller"));
  EXPECT_THAT(tests::attempt(session, "start zookeeper").error.text.english(), HasSubstr("is already running"));
  scenario::Session newer = tests::session({"cluster brokers=3"});
  EXPECT_THAT(tests::attempt(newer, "stop zookeeper").error.text.english(), HasSubstr("this cluster does not use ZooKeeper"));
  EXPECT_THAT(tests::attempt(newer, "cut 0->zookeeper").error.text.english(), HasSubstr("this cluster does not use ZooKeeper"));
}

}  // namespace zookeeper_test
}  // namespace hw
