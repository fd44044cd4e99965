// Pace, steps, jobs, moments and branches of the engine, by a clock that the test turns: no thread, and nothing waited for.
#include <gmock/gmock.h>

#include "core/engine/engine.h"
#include "core_by_hand.h"
#include "lines.h"

namespace hw::engine {
namespace engine_test {

using namespace std::chrono_literals;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using tests::CoreByHand;

scenario::Session small() { return tests::session({"cluster brokers=3", "topic create t assignment=0:1:2,1:2:0", "advance 1s"}); }

/// The answers that have come, by number.
std::map<api::CommandId, api::CommandResult> answers(CoreByHand& core) {
  std::map<api::CommandId, api::CommandResult> out;
  for (api::CommandResult& r : core.take_results()) out[r.id] = std::move(r);
  return out;
}

TEST(Engine, VirtualTimeIsTheClocksTimesTheSpeed) {
  CoreByHand core(small());
  EXPECT_EQ(core.latest()->now, Time{1000000});
  core.pass(1s);
  EXPECT_EQ(core.latest()->now, Time{2000000});
  core.set_speed(100);
  core.pass(250ms);
  EXPECT_EQ(core.latest()->now, Time{27000000});
  EXPECT_EQ(core.latest()->achieved_speed, 100);
  core.set_speed(0.01);
  core.pass(10s);
  EXPECT_EQ(core.latest()->now, Time{27100000});
  core.pause();
  core.pass(60s);
  EXPECT_EQ(core.latest()->now, Time{27100000});
  EXPECT_EQ(core.latest()->achieved_speed, 0);
  core.set_speed(1);
  core.resume();
  core.pass(1s);
  EXPECT_EQ(core.latest()->now, Time{28100000}) << "what passed while it was paused is not made up for";
}

/// An engine whose clock goes on by so much each time that it is looked at, as where the machine is slow.
struct Slow {
  std::chrono::microseconds look;
  Clock::time_point now{1h};
  Mailbox mailbox;
  Engine engine;
  Slow(scenario::Session session, std::chrono::microseconds each, double speed, bool paused = false)
      : look(each), engine(std::move(session), mailbox, {.paused = paused, .speed = speed, .clock = [this] { return now += look; }}) {}
  std::shared_ptr<const api::Snapshot> latest() {
    bool poke = false;
    return mailbox.latest(&poke);
  }
};

TEST(Engine, WhereTheMachineCannotFollowVirtualTimeSlips) {
  scenario::Session session = small();
  tests::run(session, "producer start p topic=t rate=1000/s");
  Slow slow(std::move(session), 1ms, 1000);
  std::shared_ptr<const api::Snapshot> shown = slow.latest();
  const Clock::time_point begun = slow.now;
  while (slow.now - begun < 2s) {
    const Clock::time_point before = slow.now;
    const auto next = slow.engine.work();
    ASSERT_TRUE(next.has_value());
    EXPECT_LT(slow.now - before, Engine::kSlice + 10ms) << "a slice, and whoever clicked meanwhile has their turn";
    if (*next > slow.now) slow.now = *next;
    shown = slow.latest();
  }
  EXPECT_EQ(shown->speed, 1000);
  EXPECT_GT(shown->achieved_speed, 0);
  EXPECT_LT(shown->achieved_speed, 900);
  // And what is owed is not run when there is time again.
  slow.look = {};
  const Time reached = slow.engine.cluster_world()->now();
  slow.engine.work();
  EXPECT_LE(slow.engine.cluster_world()->now() - reached, secs(10)) << "a slice and a look, at 1000x";
}

TEST(Engine, APictureIsMadeOnceAFrameAndWhenTheLastWasTaken) {
  Slow slow(small(), 0us, 1);
  const auto first = slow.latest();
  constexpr auto kSpan = engine::Engine::kFrame * 9 / 2;
  int made = 0;
  for (int ms = 1; ms <= kSpan.count(); ++ms) {
    slow.now += 1ms;
    slow.engine.work();
    made += slow.latest()->number != first->number + static_cast<std::uint64_t>(made) ? 1 : 0;
  }
  EXPECT_EQ(made, 4) << "four frames and a half";
  slow.latest();
  for (int ms = 1; ms <= kSpan.count(); ++ms) {
    slow.now += 1ms;
    slow.engine.work();
  }
  EXPECT_EQ(slow.latest()->number, first->number + 5) << "nobody took it, so none was made after it";
}

TEST(Engine, AStepRunsWhatAPersonWouldNoticeAndPauses) {
  CoreByHand core(small());
  core.pass(500ms);
  core.step();
  auto before = core.latest();
  EXPECT_TRUE(before->paused);
  core.pass(10s);
  EXPECT_EQ(core.latest()->now, before->now);
  core.submit_line("kill broker 0");
  const Time killed = core.latest()->now;
  std::int64_t steps = 0;
  while (core.latest()->topics[0]->partitions[0]->leader == BrokerId{0}) {
    core.step();
    ASSERT_GT(core.latest()->steps, before->steps);
    before = core.latest();
    ASSERT_LT(++steps, 200);
  }
  EXPECT_LT(core.latest()->now, killed + secs(10)) << "the session timeout, and no more";
}

TEST(Engine, JobsRunInOrderAndPauseEndsThem) {
  Slow slow(small(), 100us, 1, true);
  slow.engine.execute(1, cmd::Advance{secs(500)});
  slow.engine.execute(2, cmd::Advance{secs(5)});
  slow.engine.execute_line(3, "offsets t");
  slow.engine.work();
  std::vector<api::CommandResult> given = slow.mailbox.take_results();
  ASSERT_EQ(given.size(), 1u) << "a question is answered while time runs ahead";
  EXPECT_EQ(given[0].id, 3u);
  const Time now = slow.engine.cluster_world()->now();
  EXPECT_GT(now, Time{1000000});
  EXPECT_LT(now, Time{501000000}) << "one slice is not enough for it";
  slow.engine.pause();
  given = slow.mailbox.take_results();
  ASSERT_EQ(given.size(), 2u);
  for (const api::CommandResult& r : given) EXPECT_THAT(r.error.english(), HasSubstr("paused before the command finished"));
  slow.engine.execute(4, cmd::Advance{secs(2)});
  slow.engine.execute(5, cmd::Step{3});
  while (slow.mailbox.take_results().size() < 1) slow.engine.work();
  EXPECT_GE(slow.engine.cluster_world()->now(), now + secs(2));
}

TEST(Engine, SettleAndProduceAnswerWhenTheyAreDone) {
  CoreByHand core(small(), {.paused = true});
  core.submit_line("kill broker 2");
  const auto settled = core.submit(cmd::Settle{});
  EXPECT_TRUE(answers(core).at(settled).ok);
  EXPECT_EQ(core.latest()->brokers[2]->registration, api::Registration::fenced);
  const auto produced = core.submit_line("produce t-0 count=3 acks=all");
  EXPECT_THAT(answers(core), IsEmpty()) << "time stands still";
  core.resume();
  core.pass(1s);
  EXPECT_THAT(answers(core).at(produced).output, HasSubstr("acknowledged 3"));
  const auto lost = core.submit_line("produce t-0 count=3 acks=all");
  core.submit_line("cluster brokers=1");
  EXPECT_THAT(answers(core).at(lost).error.english(), HasSubstr("the cluster was replaced"));
}

TEST(Engine, WithPortsOpenJobsKeepPaceWithTheClock) {
  CoreByHand core(small());
  core.engine().set_paced(true);
  const auto id = core.submit(cmd::Advance{secs(2)});
  core.pass(1990ms);
  EXPECT_THAT(answers(core), IsEmpty());
  core.pass(20ms);
  EXPECT_TRUE(answers(core).at(id).ok);
  const auto settles = core.submit(cmd::Settle{});
  core.pass(4ms);
  EXPECT_TRUE(answers(core).at(settles).ok);
}

TEST(Engine, WithClientsConnectedItAsksToBeCalledWhenSomethingIsDue) {
  Slow slow(small(), 0us, 1);
  slow.engine.set_precise(true);
  slow.engine.work();
  for (int i = 0; i < 50; ++i) {
    const auto next = slow.engine.work();
    ASSERT_TRUE(next.has_value());
    const Time due = slow.engine.cluster_world()->timers.next_time();
    EXPECT_LE(*next, slow.now + Engine::kTick);
    slow.now = *next;
    slow.engine.work();
    if (slow.engine.cluster_world()->now() >= due) {
      EXPECT_GT(slow.engine.cluster_world()->timers.next_time(), due);
      EXPECT_LE(slow.engine.cluster_world()->now() - due, micros(1));
    }
  }
}

TEST(Engine, AWatchedWaitEndsToTheMicrosecondAndOnce) {
  CoreByHand core(small(), {.paused = true, .speed = 1000});
  core.run({cmd::Advance{Duration{2123457}}}, true);
  core.pass(1s);
  EXPECT_EQ(core.latest()->now, Time{3123457});
  EXPECT_TRUE(core.latest()->paused);
  core.resume();
  core.pass(10ms);
  EXPECT_EQ(core.latest()->now, Time{13123457});
  EXPECT_FALSE(core.latest()->paused);
}

TEST(Engine, AMomentIsTheSameHoweverItIsComeTo) {
  CoreByHand core(small(), {.paused = true});
  core.submit_line("producer start p topic=t rate=20/s");
  core.submit(cmd::Advance{secs(4)});
  const auto four = core.latest();
  core.submit_line("kill broker 0");
  core.submit(cmd::Advance{secs(15)});
  const auto end = core.latest();
  core.seek_to(four->time.moment);
  auto now = core.latest();
  EXPECT_FALSE(now->time.live);
  EXPECT_EQ(now->steps, four->steps);
  EXPECT_EQ(now->producers[0].ledger.acked, four->producers[0].ledger.acked);
  EXPECT_TRUE(now->time.actions_follow);
  core.seek(four->now);
  EXPECT_EQ(core.latest()->brokers[0]->state, api::BrokerState::killed);
  core.seek(Time{2000000});
  core.set_speed(-1);
  core.resume();
  core.pass(500ms);
  EXPECT_NEAR(core.latest()->now.seconds(), 1.5, 0.02) << "backwards, as fast as it was asked";
  core.pass(10s);
  EXPECT_EQ(core.latest()->now, core.latest()->time.begin);
  EXPECT_TRUE(core.latest()->paused);
  core.go_live();
  EXPECT_EQ(core.latest()->steps, end->steps);
}

// A seek that takes longer than a moment shows where it is, and answers come when it is there.
TEST(Engine, AFarMomentIsShownOnTheWay) {
  scenario::Session session = small();
  tests::run(session, "producer start p topic=t rate=200/s");
  Slow slow(std::move(session), 0us, 1, true);
  slow.engine.execute(1, cmd::Advance{secs(100)});
  slow.engine.work();
  ASSERT_EQ(slow.engine.cluster_world()->now(), Time{101000000});
  slow.look = 5ms;
  slow.engine.seek(Time{99990000});
  int on_the_way = 0;
  for (int i = 0; i < 100000; ++i) {
    slow.engine.work();
    const auto s = slow.latest();
    if (!s->time.seeking && !s->time.live) break;
    on_the_way += s->time.seeking ? 1 : 0;
  }
  EXPECT_EQ(slow.latest()->now, Time{99990000});
  EXPECT_GT(on_the_way, 0);
}

TEST(Engine, ActingInThePastMakesABranchAndTheOldOneStays) {
  CoreByHand core(small(), {.paused = true});
  core.submit(cmd::Advance{secs(4)});
  core.submit_line("kill broker 0");
  core.submit(cmd::Advance{secs(15)});
  core.seek(Time{3000000});
  answers(core);
  const auto refused = core.submit_line("stop broker 9");
  EXPECT_FALSE(answers(core).at(refused).ok);
  EXPECT_EQ(core.latest()->time.branches.size(), 1u) << "what is refused makes none";
  core.submit_line("kill broker 1");
  auto s = core.latest();
  EXPECT_EQ(s->time.branch, BranchId{1});
  EXPECT_TRUE(s->time.live);
  EXPECT_EQ(s->brokers[0]->state, api::BrokerState::running);
  core.compare_with(BranchId{0});
  core.submit(cmd::Advance{secs(10)});
  s = core.latest();
  ASSERT_NE(s->beside, nullptr);
  EXPECT_EQ(s->beside->now, s->now);
  EXPECT_EQ(s->beside->brokers[0]->state, api::BrokerState::killed);
  core.switch_branch(BranchId{0});
  EXPECT_EQ(core.latest()->now, Time{20000000});
  EXPECT_EQ(core.latest()->brokers[1]->state, api::BrokerState::running);
}

// Their cluster is not taken from them: it goes on while its past is looked at, which nobody may change.
TEST(Engine, RealClientsGoOnWhileThePastIsShown) {
  CoreByHand core(small());
  core.pass(4s);
  core.engine().set_precise(true);
  core.seek(Time{2000000});
  core.pass(3s);
  EXPECT_EQ(core.latest()->now, Time{2000000});
  EXPECT_EQ(core.engine().cluster_world()->now(), Time{8000000});
  const auto id = core.submit_line("kill broker 1");
  EXPECT_THAT(answers(core).at(id).error.english(), HasSubstr("real clients are connected"));
  core.go_live();
  core.pass(1s);
  EXPECT_EQ(core.latest()->now, Time{9000000});
  EXPECT_FALSE(core.latest()->paused);
}

}  // namespace engine_test
}  // namespace hw::engine
