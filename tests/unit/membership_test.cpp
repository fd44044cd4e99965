// Brokers that come into a cluster and leave it: `broker add`, `broker remove`.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <thread>

#include <fmt/format.h>

#include "core/analysis/what_if.h"
#include "core/console/lines/parse_line.h"
#include "core/server/core_thread.h"
#include "lines.h"

namespace hw {
namespace membership_test {

using testing::HasSubstr;
using testing::Not;
using tests::run;

scenario::Session three(const std::string& settings = "") {
  return tests::session({"cluster brokers=3 racks=a,b,c " + settings, "topic create t partitions=6 replication=3 min.insync.replicas=2", "advance 1s"});
}

std::string refusal(scenario::Session& session, const std::string& line) {
  const scenario::Answer answer = tests::attempt(session, line);
  EXPECT_FALSE(answer.ok) << line;
  return answer.error.text;
}

TEST(Membership, ABrokerJoinsTakesReplicasAndServes) {
  scenario::Session session = three();
  session.cluster().check_after_every_event(true);
  run(session, "producer start p topic=t rate=50/s acks=all");
  run(session, "consumer start c group=g topic=t");
  run(session, "advance 5s");
  run(session, "broker add 7 rack=d");
  run(session, "advance 20s");
  EXPECT_THAT(run(session, "brokers"), HasSubstr("7       d     running"));
  EXPECT_THAT(run(session, "describe t"), Not(HasSubstr("7"))) << "nothing moves by itself";
  for (int p = 0; p < 6; ++p) run(session, "reassign t-" + std::to_string(p) + " replicas=7,1,2");
  run(session, "advance 20s");
  run(session, "elect preferred all");
  run(session, "advance 10s");
  const World& world = session.cluster().world();
  for (const Partition& p : world.meta.partitions())
    if (world.meta.topic(p.tp.topic).name == "t") {
      EXPECT_EQ(p.now().leader, BrokerId{7});
      EXPECT_EQ(p.now().isr.size(), 3u);
    }
  const LedgerSums before = world.ledger.sums(ProducerIndex{0});
  run(session, "advance 5s");
  const LedgerSums after = world.ledger.sums(ProducerIndex{0});
  EXPECT_GT(after.acked, before.acked + 200) << "clients that ran before write to it";
  EXPECT_EQ(after.failed, 0);
  EXPECT_GT(world.consumers.front().records_read, 0);
  // New topics are placed on it, too.
  run(session, "topic create wide partitions=1 replication=4");
  // It can fail as the others can.
  run(session, "kill broker 7");
  run(session, "advance 15s");
  EXPECT_THAT(run(session, "describe t"), Not(HasSubstr("Leader: 7")));
  run(session, "start broker 7");
  run(session, "advance 20s");
  EXPECT_THAT(run(session, "describe t unavailable"), Not(HasSubstr("Partition:")));
}

TEST(Membership, OneLeavesWhenItHasStoppedAndHoldsNothing) {
  scenario::Session session = three();
  session.cluster().check_after_every_event(true);
  run(session, "broker add 3 rack=c");
  run(session, "settle");
  EXPECT_THAT(refusal(session, "broker remove 3"), HasSubstr("broker 3 is running: stop it first"));
  EXPECT_THAT(refusal(session, "broker remove 9"), HasSubstr("there is no broker 9 (valid ids: 0,1,2,3)"));
  run(session, "reassign t-0 replicas=3,1,2");
  run(session, "settle");
  run(session, "stop broker 3");
  run(session, "settle");
  EXPECT_THAT(refusal(session, "broker remove 3"), HasSubstr("broker 3 still hosts 1 replica, including t-0"));
  run(session, "reassign t-0 replicas=0,1,2");
  run(session, "settle");
  EXPECT_THAT(run(session, "broker remove 3"), HasSubstr("Broker 3 is no longer registered."));
  EXPECT_THAT(run(session, "brokers"), Not(HasSubstr("\n3 ")));
  EXPECT_THAT(refusal(session, "start broker 3"), HasSubstr("there is no broker 3 (valid ids: 0,1,2)"));
  EXPECT_THAT(refusal(session, "topic create four replication=4"), HasSubstr("only 3 broker(s) are registered"));
  run(session, "start all");
  run(session, "bring-back");
  run(session, "advance 10s");
  EXPECT_FALSE(session.cluster().world().broker(BrokerId{3})->process_alive()) << "nobody starts what is gone";
  // The number may be used again.
  run(session, "broker add 3 rack=z");
  run(session, "settle");
  EXPECT_THAT(run(session, "brokers"), HasSubstr("3       z     running"));
}

TEST(Membership, OddOnesAreRefused) {
  scenario::Session session = three();
  EXPECT_THAT(refusal(session, "broker add 1"), HasSubstr("broker 1 already exists"));
  run(session, "kill broker 1");
  EXPECT_THAT(refusal(session, "broker add 1"), HasSubstr("broker 1 already exists")) << "a killed one is still a part of it";
  EXPECT_FALSE(scenario::parse_line("broker add").ok());
  EXPECT_FALSE(scenario::parse_line("broker add x").ok());
  EXPECT_FALSE(scenario::parse_line("broker add 4 host=a").ok());
  EXPECT_FALSE(scenario::parse_line("broker remove 4 rack=a").ok());
  EXPECT_FALSE(session.execute(cmd::BrokerAdd{BrokerId{-1}, ""}).ok);
  scenario::Session full = tests::session({"cluster brokers=1000"});
  EXPECT_THAT(refusal(full, "broker add 1000"), HasSubstr("at most 1000 brokers"));
}

TEST(Membership, TheAgeOfZooKeeperKnowsItToo) {
  scenario::Session session = three("preset=0.8");
  session.cluster().check_after_every_event(true);
  run(session, "broker add 5");
  run(session, "settle");
  run(session, "reassign t-0 replicas=5,1,2");
  run(session, "settle");
  EXPECT_THAT(run(session, "describe t"), HasSubstr("5,1,2"));
}

TEST(Membership, BrokersComeAndGoAmongFaults) {
  int joined = 0, left = 0;
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    Random random{seed};
    scenario::Session session = three(seed % 4 == 0 ? "preset=0.11" : "");
    session.cluster().check_after_every_event(true);
    run(session, "producer start p topic=t rate=20/s acks=all");
    run(session, "consumer start c group=g topic=t");
    const auto id = [&] { return std::to_string(random.below(7)); };
    const auto choose = [&]() -> std::string {
      switch (random.below(13)) {
        case 0: return "broker add " + id() + " rack=r" + id();
        case 1:
        case 2: {
          const std::string one = id();
          if (tests::attempt(session, "stop broker " + one).ok) run(session, "advance 10s");
          return "broker remove " + one;
        }
        case 3: return "kill broker " + id();
        case 4: return "stop broker " + id();
        case 5: return "pause broker " + id();
        case 6: return "bring-back";
        case 7: return "cut " + id() + "->controller";
        case 8: return "topic create x" + id() + " partitions=1 replication=2";
        case 10: return "topic delete x" + id();
        case 9: return "broker add " + id();
        default: {
          const std::uint64_t first = random.below(7);
          return fmt::format("reassign t-{} replicas={},{},{}", random.below(6), first, (first + 1) % 7, (first + 3) % 7);
        }
      }
    };
    for (int i = 0; i < 120; ++i) {
      const std::string line = choose();
      const bool ok = tests::attempt(session, line).ok;
      joined += ok && line.starts_with("broker add") ? 1 : 0;
      left += ok && line.starts_with("broker remove") ? 1 : 0;
      run(session, "advance " + std::to_string(random.below(4000)) + "ms");
    }
    run(session, "bring-back");
    run(session, "advance 120s");
    const Metadata& meta = session.cluster().world().meta;
    for (const Partition& p : meta.partitions()) EXPECT_TRUE(p.deleted || p.now().leader.v >= 0) << "seed " << seed << ": " << meta.name_of(p.tp);
  }
  EXPECT_GT(joined, 30);
  EXPECT_GT(left, 3);
}

TEST(Membership, WhatIfAsksForEachBrokerThereIs) {
  scenario::Session session = three();
  history::WhatIf what_if;
  const auto rows = [&] {
    while (!what_if.up_to_date(session.cluster())) (void)what_if.work(session.cluster(), 100000);
    std::size_t brokers = 0;
    for (const api::IfDiedRow& row : what_if.table()->rows) brokers += row.broker.v >= 0 ? 1 : 0;
    return brokers;
  };
  EXPECT_EQ(rows(), 3u);
  run(session, "broker add 3");
  run(session, "settle");
  EXPECT_EQ(rows(), 4u);
  run(session, "stop broker 3");
  run(session, "settle");
  run(session, "broker remove 3");
  EXPECT_EQ(rows(), 3u);
}

TEST(Membership, ItGetsAPortAndAPictureAndTimeGoesBackOverIt) {
  using namespace std::chrono_literals;
  server::CoreThread core(three());
  ASSERT_TRUE(core.listen({}).ok());
  const auto eventually = [&](auto so) {
    const auto until = std::chrono::steady_clock::now() + 20s;
    while (!so(*core.latest()) && std::chrono::steady_clock::now() < until) std::this_thread::sleep_for(2ms);
    return so(*core.latest());
  };
  core.submit(cmd::BrokerAdd{BrokerId{8}, "d"});
  core.resume();
  EXPECT_TRUE(eventually([](const api::Snapshot& s) {
    return s.brokers.size() == 4 && s.brokers.back()->state == api::BrokerState::running && s.listeners.size() == 4 && s.listeners.back().listening;
  }));
  EXPECT_EQ(core.latest()->listeners.back().broker, BrokerId{8});
  core.pause();
  const Time end = core.latest()->now;
  core.seek(Time{} + millis(500));
  EXPECT_TRUE(eventually([](const api::Snapshot& s) { return s.now <= Time{} + millis(500) && s.brokers.size() == 3; }));
  core.seek(end);
  EXPECT_TRUE(eventually([&](const api::Snapshot& s) { return s.now >= end && s.brokers.size() == 4; }));
}

}  // namespace membership_test
}  // namespace hw
