// The engine's parts, each by itself: time against the clock, moments and branches, what somebody waits for, what the window is told. The
// test turns the clock.
#include <gmock/gmock.h>

#include "core/console/lines/parse_line.h"
#include "core/engine/jobs.h"
#include "core/engine/pace.h"
#include "core/engine/publisher.h"
#include "core/engine/travel.h"
#include "core/history/state_hash.h"
#include "lines.h"

namespace hw::engine {
namespace engine_parts_test {

using namespace std::chrono_literals;
using ::testing::HasSubstr;

constexpr Clock::time_point kBegin{1h};

TEST(EngineParts, PaceSaysWhereTimeShouldBe) {
  Pace pace(false, 5000);
  EXPECT_EQ(pace.speed(), Pace::kSpeedMax);
  pace.set_speed(2);
  pace.anchor(kBegin, Time{10});
  EXPECT_EQ(pace.due(kBegin + 1s), Time{2000010});
  EXPECT_EQ(pace.real_time_of(Time{2000010}, kBegin), kBegin + 1s + 1us);
  pace.slip(kBegin + 1s, Time{500});
  EXPECT_TRUE(pace.behind());
  EXPECT_EQ(pace.due(kBegin + 1s), Time{500}) << "what could not be run is not owed";
  pace.set_speed(-3);
  EXPECT_TRUE(pace.back());
  pace.anchor(kBegin, Time{9000000});
  EXPECT_EQ(pace.due(kBegin + 1s), Time{6000000});
  pace.turn_forward();
  EXPECT_EQ(pace.speed(), 3);
}

TEST(EngineParts, PaceTellsWhatWasAchieved) {
  Pace pace(false, 100);
  pace.anchor(kBegin, Time{0});
  EXPECT_EQ(pace.achieved(), 100);
  pace.measure(kBegin + 100ms, Time{1000000});
  EXPECT_EQ(pace.achieved(), 100) << "too soon to tell";
  pace.measure(kBegin + 500ms, Time{1000000});
  EXPECT_EQ(pace.achieved(), 2);
  pace.pause();
  pace.measure(kBegin + 600ms, Time{1000000});
  EXPECT_EQ(pace.achieved(), 0);
}

/// A cluster at 1 s, with what moves and shows it.
struct Parts {
  Clock::time_point now = kBegin;
  scenario::Session session = tests::session({"cluster brokers=3", "topic create t assignment=0:1:2,1:2:0", "advance 1s"});
  Pace pace{true, 1};
  Travel travel{session, pace, {.clock = [this] { return now; }}};
  Jobs jobs;
  Mailbox mailbox;
  Aside aside{{}};
  Guide guide;
  Publisher publisher{mailbox, aside, guide, 0ms};
  Parts() {
    travel.begin();
    publisher.begin(travel);
  }
  void advance(Duration span) { travel.run_until(travel.shown().now() + span, Clock::time_point::max()); }
  scenario::Answer act(const std::string& line) {
    return travel.act([&] { return session.execute(scenario::parse_line(line).value()); });
  }
  std::vector<Event> events() {
    publisher.collect_events(session.cluster().world());
    return mailbox.take_events(10000, nullptr);
  }
};

TEST(EngineParts, TravelShowsAMomentAndComesBack) {
  Parts p;
  p.advance(secs(4));
  const std::uint64_t end = history::state_hash(p.session.cluster().world());
  p.travel.seek(Time{2000000});
  p.travel.arrive();
  EXPECT_TRUE(p.travel.in_past());
  EXPECT_EQ(p.travel.shown().now(), Time{2000000});
  const auto turn = p.travel.take_turn();
  ASSERT_TRUE(turn.has_value());
  EXPECT_THAT(turn->because.english(), HasSubstr("another time was selected"));
  EXPECT_FALSE(p.travel.take_turn().has_value()) << "told once";
  EXPECT_EQ(history::state_hash(p.travel.live().world()), end) << "nobody touched it";
  p.advance(secs(3));
  EXPECT_FALSE(p.travel.in_past()) << "the past ends where the cluster stands";
  EXPECT_EQ(history::state_hash(p.travel.shown().world()), end);
}

TEST(EngineParts, ActingInThePastTurnsTheCourse) {
  Parts p;
  p.advance(secs(4));
  p.travel.seek(Time{2000000});
  p.travel.arrive();
  p.travel.take_turn();
  const std::uint64_t course = p.travel.course_number();
  EXPECT_FALSE(p.act("stop broker 9").ok);
  EXPECT_EQ(p.travel.course_number(), course) << "what is refused changes nothing";
  EXPECT_TRUE(p.act("kill broker 1").ok);
  EXPECT_EQ(p.travel.course_number(), course + 1);
  EXPECT_EQ(p.travel.branch(), BranchId{1});
  EXPECT_THAT(p.travel.take_turn()->because.english(), HasSubstr("a command at an earlier time started a new branch"));
}

TEST(EngineParts, OnlyAnActionIsShownBeforeTheNextFrame) {
  Parts p;
  Publisher publisher{p.mailbox, p.aside, p.guide, 50ms};
  publisher.publish(p.travel, p.pace, p.now);
  bool poke = false;
  const auto first = p.mailbox.latest(&poke);
  publisher.touch();
  EXPECT_EQ(publisher.publish_when_due(p.travel, p.pace, p.now + 1ms), p.now + 50ms);
  EXPECT_EQ(p.mailbox.latest(&poke), first);
  ASSERT_TRUE(p.act("kill broker 1").ok);
  p.travel.count_act();
  publisher.publish_when_due(p.travel, p.pace, p.now + 2ms);
  EXPECT_EQ(p.mailbox.latest(&poke)->brokers[1]->state, api::BrokerState::killed);
}

std::shared_ptr<const api::Snapshot> published(Parts& p) {
  p.publisher.publish(p.travel, p.pace, p.now);
  bool poke = false;
  return p.mailbox.latest(&poke);
}

std::shared_ptr<const api::Snapshot> published_at(Parts& p, Time moment) {
  p.travel.seek(moment);
  p.travel.arrive();
  return published(p);
}

TEST(EngineParts, AReturnFromThePastRebuildsOnlyWhatChangedMeanwhile) {
  Parts p;
  ASSERT_TRUE(p.act("produce t partition=0 count=3").ok);
  const auto live = published(p);
  EXPECT_EQ(published_at(p, Time{500000})->topics[0]->partitions[0]->replicas[0].leo, Offset{0});
  const auto past = published_at(p, Time{200000});
  // Real clients change the live cluster while the past is shown.
  ASSERT_TRUE(p.session.execute(scenario::parse_line("produce t partition=1 count=2").value()).ok);
  p.travel.record_new();
  p.travel.go_live();
  const auto again = published(p);
  EXPECT_GT(again->number, past->number);
  EXPECT_EQ(again->topics[0]->partitions[0], live->topics[0]->partitions[0]);
  EXPECT_EQ(again->topics[0]->partitions[1]->replicas[0].leo, Offset{2});
}

TEST(EngineParts, ANewBranchShowsNothingOfTheFormerLiveCluster) {
  Parts p;
  ASSERT_TRUE(p.act("produce t partition=0 count=3").ok);
  EXPECT_EQ(published(p)->topics[0]->partitions[0]->replicas[0].leo, Offset{3});
  published_at(p, Time{500000});
  ASSERT_TRUE(p.act("produce t partition=1 count=2").ok);
  EXPECT_EQ(published(p)->topics[0]->partitions[0]->replicas[0].leo, Offset{0});
  published_at(p, Time{200000});
  p.travel.go_live();
  const auto again = published(p);
  EXPECT_EQ(again->topics[0]->partitions[0]->replicas[0].leo, Offset{0});
  EXPECT_EQ(again->topics[0]->partitions[1]->replicas[0].leo, Offset{2});
}

TEST(EngineParts, JobsAnswerInTheirOrder) {
  Parts p;
  p.jobs.add(1, "advance 2s", cmd::Advance{secs(2)});
  p.jobs.add(2, "step 3", cmd::Step{3});
  p.jobs.add(3, "advance 1h", cmd::Advance{secs(3600)});
  EXPECT_EQ(p.jobs.run(p.travel, Clock::time_point::max())->id, 1u);
  EXPECT_EQ(p.session.cluster().now(), Time{3000000});
  EXPECT_FALSE(p.jobs.may_keep_pace()) << "steps are not a span of time";
  EXPECT_EQ(p.jobs.run(p.travel, Clock::time_point::max())->id, 2u);
  EXPECT_TRUE(p.jobs.may_keep_pace());
  EXPECT_FALSE(p.jobs.run(p.travel, p.now).has_value()) << "others have their turn";
  const auto ended = p.jobs.end("for a reason");
  ASSERT_EQ(ended.size(), 1u);
  EXPECT_EQ(ended[0].answer.error.text, "for a reason");
  EXPECT_FALSE(p.jobs.any());
}

TEST(EngineParts, GaugesTellEachBranchByItself) {
  using api::Metric;
  Parts p;
  const auto own = [&](BranchId id) { return *p.travel.gauges().of(id); };
  p.advance(secs(2));
  p.act("kill broker 0");
  p.advance(secs(20));
  const auto first = own(BranchId{0});
  ASSERT_GT(first.size(), 20u);
  EXPECT_TRUE(std::is_sorted(first.begin(), first.end(), [](const auto& a, const auto& b) { return a.at < b.at; }));
  std::int64_t elections = 0;
  for (const api::Sample& s : first) {
    const bool dead = s.at > Time{3000000} + secs(9) + secs(1);
    if (s.at < Time{3000000} || dead) {
      EXPECT_EQ(s[Metric::under_replicated], dead ? 2 : 0) << s.at.us;
    }
    elections += s[Metric::elections];
  }
  EXPECT_EQ(elections, 1) << "broker 0 led one of two";
  // Another course from an earlier moment: the first branch keeps its own.
  p.travel.seek(Time{2000000});
  p.travel.arrive();
  p.act("stop broker 1");
  p.advance(secs(5));
  ASSERT_EQ(p.travel.branch(), BranchId{1});
  EXPECT_EQ(own(BranchId{0}).size(), first.size());
  const auto second = own(BranchId{1});
  ASSERT_FALSE(second.empty());
  EXPECT_GE(second.front().at, Time{2000000});
  EXPECT_EQ(second.back()[Metric::under_replicated], 2);
  EXPECT_EQ(second.back()[Metric::offline], 0);
  // A run that nobody looked at is gone through once more.
  Surveyor surveyor([] {});
  Background background({&surveyor}, Background::On::callers_thread);
  Gauges fresh;
  fresh.begin(7);
  for (int branch = 0; branch < 2; ++branch) {
    auto job = fresh.unseen(*p.travel.timeline());
    ASSERT_TRUE(job.has_value());
    EXPECT_FALSE(fresh.unseen(*p.travel.timeline()).has_value()) << "one at a time";
    surveyor.begin(std::move(*job));
    while (background.work_here([] { return true; })) {}
    EXPECT_TRUE(fresh.put(surveyor.take()));
  }
  EXPECT_FALSE(fresh.unseen(*p.travel.timeline()).has_value());
  const std::vector<api::Sample> late = *fresh.of(BranchId{0});
  EXPECT_EQ(late.front().at, Time{0});
  EXPECT_GT(late.size(), first.size() / 2);
  std::int64_t again = 0;
  for (const api::Sample& s : late) again += s[Metric::elections];
  EXPECT_EQ(again, elections);
  EXPECT_EQ(late.back()[Metric::under_replicated], 2);
  EXPECT_EQ(fresh.of(BranchId{1})->back()[Metric::under_replicated], 2);
}

TEST(EngineParts, GaugesCountEachWriteThatFails) {
  Parts p;
  p.act("set topic t min.insync.replicas=2");
  p.act("producer start w topic=t rate=10/s");
  p.act("kill broker 1");
  p.act("kill broker 2");
  p.advance(secs(30));
  std::int64_t failed = 0;
  for (const api::Sample& s : *p.travel.gauges().of(BranchId{0})) failed += s[api::Metric::failed_produce];
  const auto& counted = p.session.cluster().world().failed_produce;
  ASSERT_EQ(counted.size(), 1u) << "broker 0 is the only one that lives";
  EXPECT_EQ(failed, counted.begin()->second);
  EXPECT_GT(failed, 10) << "each try, though the event log tells of the same refusal once";
}

TEST(EngineParts, AVeryLongRunKeepsItsWorst) {
  Parts p;
  p.advance(secs(10));
  p.act("kill broker 0");
  p.advance(secs(10));
  p.act("start broker 0");
  p.advance(secs(1200));
  const auto all = *p.travel.gauges().of(BranchId{0});
  EXPECT_LE(all.size(), Meter::kMost);
  EXPECT_GT(all.size(), Meter::kMost / 3);
  const auto worst = std::max_element(all.begin(), all.end(), [](const auto& a, const auto& b) { return a[api::Metric::under_replicated] < b[api::Metric::under_replicated]; });
  EXPECT_EQ((*worst)[api::Metric::under_replicated], 2);
  EXPECT_EQ(all.back()[api::Metric::under_replicated], 0);
}

TEST(EngineParts, WhatWasForgottenIsToldAnew) {
  Parts p;
  p.advance(secs(1));
  p.events();
  const api::Moment early = p.travel.moment();
  p.act("kill broker 0");
  p.advance(secs(20));
  const std::vector<Event> first = p.events();
  ASSERT_FALSE(first.empty());
  p.travel.seek_to(early);
  p.travel.arrive();
  p.travel.go_on_here();
  const auto turn = p.travel.take_turn();
  ASSERT_TRUE(turn.has_value());
  p.publisher.follow(*turn, p.travel.branch());
  p.act("kill broker 0");
  const std::vector<Event> again = p.events();
  ASSERT_FALSE(again.empty());
  EXPECT_EQ(again.front().seq, first.front().seq);
}

}  // namespace engine_parts_test
}  // namespace hw::engine
