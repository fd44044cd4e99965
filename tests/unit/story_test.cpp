// The lanes of the timeline say what the snapshots said, in a simulation, a replay and an attached cluster.
#include <gmock/gmock.h>

#include "core/attach/course.h"
#include "core/base/random.h"
#include "core/engine/aside.h"
#include "core/engine/travel.h"
#include "core/explain/story_lanes.h"
#include "core/picture/snapshot_builder.h"
#include "core/replay/moments.h"
#include "core/replay/read_incident.h"
#include "core/replay/story.h"
#include "lines.h"
#include "seeds.h"

namespace hw::history {
namespace story_test {

using ::testing::ElementsAre;
using enum SpanKind;

constexpr TopicPartition kFirst{TopicIndex{0}, PartitionIndex{0}};

Time second(std::int64_t n) { return Time{} + secs(n); }

std::vector<SpanKind> kinds_of(const StoryLane& lane) {
  std::vector<SpanKind> kinds;
  for (const Span& span : lane.spans)
    if (kinds.empty() || kinds.back() != span.state.kind) kinds.push_back(span.state.kind);
  return kinds;
}

Time start_of(const StoryLane& lane, SpanKind kind) {
  const auto span = std::find_if(lane.spans.begin(), lane.spans.end(), [kind](const Span& s) { return s.state.kind == kind; });
  return span == lane.spans.end() ? kNever : span->from;
}

SpanState state_of(const std::vector<StoryLane>& lanes, BrokerId broker, Time at) {
  const auto lane = std::find_if(lanes.begin(), lanes.end(), [broker](const StoryLane& l) { return l.broker == broker; });
  return lane == lanes.end() ? SpanState{absent} : lane->at(at);
}

/// A run as the engine drives it. `before` ran while nobody looked.
struct Driven {
  explicit Driven(const std::vector<std::string>& before) : session(tests::session(before)) { travel.begin(); }

  void advance(Duration span) { travel.run_until(travel.shown().now() + span, engine::Clock::time_point::max()); }
  bool act(const std::string& line) {
    return travel.act([&] { return tests::attempt(session, line); }).ok;
  }
  void seek(Time at) {
    travel.seek(at);
    travel.arrive();
  }
  Time end() { return travel.timeline()->branch(travel.branch()).end.at; }
  std::shared_ptr<const Story> story() { return travel.gauges().chronicle().story(*travel.timeline()); }
  void survey() {
    engine::Surveyor surveyor([] {});
    engine::Background background({&surveyor}, engine::Background::On::callers_thread);
    while (auto job = travel.gauges().unseen(*travel.timeline())) {
      surveyor.begin(std::move(*job));
      while (background.work_here([] { return true; })) {
      }
      travel.gauges().put(surveyor.take());
    }
  }

  scenario::Session session;
  engine::Pace pace{true, 1};
  engine::Travel travel{session, pace, {.packets = false, .clock = [] { return engine::Clock::time_point{}; }}};
};

void expect_brokers_match(const Story& story, const api::Snapshot& snapshot, Time at) {
  const std::vector<StoryLane> lanes = broker_lanes(story);
  for (const auto& broker : snapshot.brokers) {
    SCOPED_TRACE(fmt::format("broker {}", broker->id.v));
    const SpanState state = state_of(lanes, broker->id, at);
    EXPECT_EQ(state.process, broker->state);
    if (broker->state == api::BrokerState::killed) {
      EXPECT_EQ(state.kind, broker->registration == api::Registration::fenced ? fenced : killed);
    }
    if (broker->state != api::BrokerState::running) continue;
    EXPECT_EQ(state.kind == fenced, broker->registration == api::Registration::fenced);
    EXPECT_EQ(state.leads, broker->leads);
    EXPECT_EQ(state.out_of_isr, state.kind == fenced ? 0 : broker->out_of_sync);
  }
}

ReplicaRole role_of(const api::ReplicaView& replica) {
  if (replica.leader) return ReplicaRole::leader;
  if (!replica.role_known) return ReplicaRole::unknown;
  return replica.in_isr ? ReplicaRole::in_sync : ReplicaRole::out_of_isr;
}

bool lags_clearly(const api::ReplicaView& replica, const SpanState& state, Time at) {
  if (state.kind != in_sync && state.kind != lagging) return false;
  return replica.behind_since && replica.divergent_from.v < 0 && at - *replica.behind_since >= secs(2);
}

/// Returns the number of replicas that clearly lag.
int expect_replicas_match(const Story& story, const api::Snapshot& snapshot, Time at) {
  int lag_seen = 0;
  for (const auto& topic : snapshot.topics) {
    for (const auto& partition : topic->partitions) {
      if (topic->internal && partition->id.partition.v > 1) break;
      const std::vector<StoryLane> lanes = replica_lanes(story, partition->id);
      const auto is_present = [at](const StoryLane& lane) { return lane.at(at).kind != absent; };
      EXPECT_EQ(std::count_if(lanes.begin(), lanes.end(), is_present), std::ssize(partition->replicas)) << partition->name;
      const bool leader_runs =
          std::any_of(partition->replicas.begin(), partition->replicas.end(), [](const auto& r) { return r.leader && r.online; });
      for (const api::ReplicaView& replica : partition->replicas) {
        SCOPED_TRACE(fmt::format("{} on broker {}", partition->name, replica.broker.v));
        const SpanState state = state_of(lanes, replica.broker, at);
        EXPECT_EQ(state.role == ReplicaRole::lagging ? ReplicaRole::in_sync : state.role, role_of(replica));
        if (!leader_runs || !lags_clearly(replica, state, at)) continue;
        EXPECT_EQ(state.kind, lagging);
        ++lag_seen;
      }
    }
  }
  return lag_seen;
}

/// Returns the number of partitions that have an owner.
int expect_owners_match(const Story& story, const api::Snapshot& snapshot, Time at) {
  std::map<TopicPartition, std::string> expected;
  for (const api::ConsumerView& consumer : snapshot.consumers) {
    for (const api::AssignedPartition& assigned : consumer.assigned) {
      std::string& names = expected[assigned.partition];
      names += (names.empty() ? "" : ", ") + consumer.name;
    }
  }
  std::map<TopicPartition, std::string> told;
  for (const StoryLane& lane : group_lanes(story, "g")) {
    if (lane.at(at).kind != owned) continue;
    for (const TopicPartition partition : lane.partitions) told[partition] = lane.at(at).owner;
  }
  EXPECT_EQ(told, expected);
  return static_cast<int>(told.size());
}

void take_random_step(Driven& run, Random& random) {
  const auto below = [&random](std::int64_t n) { return static_cast<std::int64_t>(random.below(n)); };
  const std::int64_t broker = below(4);
  const std::int64_t consumer = below(3);
  const std::vector<std::string> lines{fmt::format("kill broker {}", broker),
                                       fmt::format("stop broker {}", broker),
                                       fmt::format("pause broker {}", broker),
                                       fmt::format("lag broker {} 20s", broker),
                                       fmt::format("lag broker {} 60s", broker),
                                       fmt::format("start broker {}", broker),
                                       "bring-back",
                                       "bring-back",
                                       fmt::format("reassign t-0 replicas={},{}", broker, (broker + 1) % 4),
                                       "topic create u partitions=2 replication=2",
                                       "topic delete u",
                                       fmt::format("consumer start c{} group=g topic=t", consumer),
                                       fmt::format("consumer stop c{}", consumer),
                                       fmt::format("consumer kill c{}", consumer)};
  const auto any_branch = [&] { return BranchId{static_cast<std::int32_t>(below(std::ssize(run.travel.timeline()->branches())))}; };
  switch (below(14)) {
    case 0:
      run.seek(Time{run.end().us - below(run.end().us / 3 + 1)});
      break;
    case 1:
      run.seek(Time{run.end().us - below(secs(3).us)});
      run.travel.go_on_here();
      break;
    case 2:
      run.travel.switch_branch(any_branch());
      break;
    case 3:
      run.travel.undo();
      run.travel.arrive();
      break;
    case 4:
      run.travel.compare_with(any_branch());
      break;
    case 5:
      run.survey();
      break;
    default:
      break;
  }
  run.act(lines[static_cast<std::size_t>(below(std::ssize(lines)))]);
  run.advance(micros(below(secs(8).us)));
  // The branch beside runs on without a recorder.
  run.travel.follow_beside();
}

TEST(Story, LanesMatchSnapshotsAtRandomMomentsOfARandomRun) {
  int lag_seen = 0;
  int owners_seen = 0;
  std::size_t branches = 0;
  for (std::uint64_t seed = 1; seed <= tests::seeds<std::uint64_t>(6, 60); ++seed) {
    Random random{seed};
    Driven run({"cluster brokers=4", "topic create t partitions=3 replication=3", "producer start p topic=t acks=1 rate=6/s",
                "consumer start c0 group=g topic=t", "advance 4s"});
    for (int step = 0; step < 30; ++step) take_random_step(run, random);
    run.survey();
    const std::size_t count = run.travel.timeline()->branches().size();
    branches += count;
    for (std::int32_t branch = 0; branch < static_cast<std::int32_t>(count); ++branch) {
      run.travel.switch_branch(BranchId{branch});
      run.survey();
      const std::shared_ptr<const Story> story = run.story();
      ASSERT_FALSE(story->incomplete);
      std::set<Time> moments;
      while (moments.size() < 12) moments.insert(Time{static_cast<std::int64_t>(random.below(run.end().us))});
      for (const Time at : moments) {
        SCOPED_TRACE(fmt::format("seed {}, branch {}, at {} us", seed, branch, at.us));
        run.seek(at);
        const auto snapshot = api::SnapshotBuilder().build(run.travel.shown().world(), {}, {});
        expect_brokers_match(*story, *snapshot, at);
        lag_seen += expect_replicas_match(*story, *snapshot, at);
        owners_seen += expect_owners_match(*story, *snapshot, at);
        ASSERT_FALSE(HasFailure());
      }
    }
  }
  EXPECT_GT(lag_seen, 10);
  EXPECT_GT(owners_seen, 10);
  EXPECT_GT(branches, 8U);
}

TEST(Story, AKilledBrokerIsFencedAndALaggingOneLeavesTheIsr) {
  Driven run(
      {"cluster brokers=3", "topic create t assignment=0:1:2,1:2:0", "producer start p topic=t acks=1 rate=12/s key=sequence"});
  run.advance(secs(30));
  run.act("kill broker 0");
  run.advance(secs(15));
  run.act("lag broker 2 60s");
  run.advance(secs(12));
  Foresight ahead(run.session.cluster());
  while (ahead.wants_more()) ahead.work(100000);
  const Story expected = with_forecast(*run.story(), *ahead.known().story, run.end());
  run.advance(secs(25));

  const std::vector<StoryLane> lanes = broker_lanes(*run.story());
  EXPECT_THAT(kinds_of(lanes[0]), ElementsAre(running, killed, fenced));
  EXPECT_THAT(kinds_of(lanes[1]), ElementsAre(running));
  EXPECT_THAT(kinds_of(lanes[2]), ElementsAre(running, lagging, out_of_isr));
  EXPECT_EQ(start_of(lanes[0], killed), second(30));
  EXPECT_GE(start_of(lanes[2], lagging), second(45));
  EXPECT_LT(start_of(lanes[2], lagging), second(46));
  EXPECT_EQ(start_of(broker_lanes(expected)[2], out_of_isr), start_of(lanes[2], out_of_isr));
  EXPECT_THAT(kinds_of(replica_lanes(*run.story(), kFirst)[1]), ElementsAre(in_sync, leader));
  EXPECT_THAT(kinds_of(summary_lane(lanes)), ElementsAre(running, killed, fenced, lagging, out_of_isr));

  std::vector<std::string> actions;
  for (const Note& note : *run.story()->notes)
    if (note.is_action) actions.push_back(note.label);
  EXPECT_THAT(actions, ElementsAre("Topic t created", "Producer p started", "Broker 0 killed", "Lag of 60 s on broker 2"));
}

TEST(Story, AKilledConsumerOwnsItsPartitionsUntilItsSessionEnds) {
  Driven run({"cluster brokers=3", "topic create t partitions=4 replication=3",
              "consumer start a group=g topic=t session.timeout.ms=10000", "consumer start b group=g topic=t"});
  run.advance(secs(15));
  run.act("consumer kill a");
  run.advance(secs(20));
  const std::vector<StoryLane> lanes = group_lanes(*run.story(), "g");
  ASSERT_EQ(lanes.size(), 2U);
  EXPECT_EQ(lanes[0].partitions.size(), 2U);
  EXPECT_EQ(lanes[0].at(second(14)), (SpanState{.kind = owned, .owner = "a"}));
  EXPECT_EQ(lanes[0].at(second(20)), (SpanState{.kind = owner_gone, .owner = "a"}));
  EXPECT_EQ(lanes[0].at(second(34)), (SpanState{.kind = owned, .owner = "b"}));
}

TEST(Story, AConsumerThatIsClosingStillOwnsItsPartitions) {
  Driven run({"cluster brokers=3", "topic create t partitions=1 replication=3", "consumer start a group=g topic=t"});
  run.advance(secs(10));
  run.act("pause all");
  run.act("consumer stop a");
  run.advance(secs(1));
  EXPECT_EQ(group_lanes(*run.story(), "g").at(0).at(second(11)), (SpanState{.kind = owned, .owner = "a"}));
}

TEST(Story, TheElectionsAfterEachFailureAreCountedApart) {
  NoteTaker taker;
  for (const EventKind kind : {EventKind::broker_fenced, EventKind::leader_changed, EventKind::leader_changed,
                               EventKind::broker_fenced, EventKind::leader_changed})
    taker.take({.kind = kind,
                .partition = kind == EventKind::leader_changed ? kFirst : TopicPartition{},
                .title = "broker.list.none"_msg});
  std::vector<std::size_t> counts;
  for (const Note& note : *taker.notes()) counts.push_back(note.affected.size());
  EXPECT_THAT(counts, ElementsAre(0, 2, 0, 1));
}

TEST(Story, ALagBeginsWhenTheCellShowsIt) {
  const auto changes = std::make_shared<const std::vector<BrokerStanding>>(std::vector<BrokerStanding>{
      {.state = api::BrokerState::running}, {.at = second(5), .state = api::BrokerState::running, .lagging = 1, .out_of_isr = 1}});
  const StoryLane lane = broker_lanes({.chapters = {{.brokers = changes}}}).at(0);
  EXPECT_EQ(start_of(lane, lagging), second(5));
  EXPECT_EQ(lane.at(second(4)).out_of_isr, 0);
  EXPECT_EQ(lane.at(second(5)).out_of_isr, 1);
}

TEST(Story, WhatRanUnseenIsUnknownUntilItIsSurveyed) {
  Driven run({"cluster brokers=3", "topic create t partitions=1 replication=3", "advance 5s", "kill broker 1", "advance 20s"});
  EXPECT_TRUE(run.story()->incomplete);
  EXPECT_THAT(kinds_of(broker_lanes(*run.story())[1]), ElementsAre(unknown, fenced));
  run.survey();
  EXPECT_FALSE(run.story()->incomplete);
  EXPECT_THAT(kinds_of(broker_lanes(*run.story())[1]), ElementsAre(running, killed, fenced));
  const std::shared_ptr<const Story> before = run.story();
  run.advance(secs(20));
  EXPECT_EQ(run.story(), before) << "a story is not rebuilt while nothing happens";
}

TEST(Story, ALargeClusterKeepsTheBrokersThatChanged) {
  Driven run({"cluster brokers=30", "topic create t partitions=60 replication=3"});
  run.advance(secs(2));
  run.act("kill broker 17");
  run.act("pause broker 4");
  run.advance(secs(12));
  std::vector<StoryLane> lanes = broker_lanes(*run.story());
  EXPECT_EQ(leave_out_lanes(lanes, 6, Time{}, BrokerId{9}).size(), 27U);
  std::vector<std::int32_t> kept;
  kept.reserve(lanes.size());
  for (const StoryLane& lane : lanes) kept.push_back(lane.broker.v);
  EXPECT_THAT(kept, ElementsAre(4, 9, 17));
}

TEST(Story, AVeryLongRunForgetsItsOldestChanges) {
  StoryWriter writer(true);
  NoteTaker notes;
  constexpr std::int64_t kSteps = 80000;
  for (std::int64_t step = 0; step < kSteps; ++step) {
    writer.move_to(second(step));
    writer.set_broker(BrokerId{0}, api::BrokerState::running, false);
    const std::array roles{BrokerRole{BrokerId{0}, step % 2 == 0 ? ReplicaRole::leader : ReplicaRole::out_of_isr}};
    writer.set_partition(kFirst, false, roles);
    if (step % 10 == 0)
      notes.take({.time = second(step), .kind = EventKind::isr_shrunk, .outside = step == 0, .title = "broker.list.none"_msg});
  }
  const Story story{writer.chapters(), notes.notes()};
  EXPECT_LE(story.chapters.size(), StoryWriter::kChaptersMax);
  EXPECT_LE(story.notes->size(), NoteTaker::kNotesMax);
  EXPECT_TRUE(story.notes->front().is_action) << "actions are kept longest";
  const StoryLane lane = replica_lanes(story, kFirst).at(0);
  EXPECT_EQ(lane.at(second(10)).kind, unknown);
  for (std::int64_t step = kSteps - 10000; step < kSteps; ++step)
    ASSERT_EQ(lane.at(second(step)).kind, step % 2 == 0 ? leader : out_of_isr);
}

TEST(Story, TheLanesOfAReplayMatchItsSnapshots) {
  const replay::Timeline timeline(replay::example_incident());
  const Story story = replay::story_of(timeline);
  ASSERT_FALSE(story.notes->empty());
  std::set<replay::UnixMs> moments;
  for (const replay::Step& step : timeline.steps()) moments.insert({std::max(timeline.begin(), step.ms - 1), step.ms});
  for (const replay::UnixMs ms : moments) {
    SCOPED_TRACE(ms);
    const auto snapshot = replay::SnapshotPainter().paint(timeline, ms);
    expect_brokers_match(story, *snapshot, timeline.time_of(ms));
    expect_replicas_match(story, *snapshot, timeline.time_of(ms));
    ASSERT_FALSE(HasFailure());
  }
}

TEST(Story, AnAttachedClusterIsUnknownWhileItDoesNotAnswer) {
  const auto seen_with = [](bool both_run) {
    const std::vector<BrokerId> both{BrokerId{1}, BrokerId{2}};
    remote::Seen seen;
    for (const BrokerId id : both) seen.brokers[id] = {id, {"b", 9092}, "", both_run || id.v == 2};
    const remote::SeenPartition partition{both[both_run ? 0 : 1], LeaderEpoch{0}, both, both_run ? both : std::vector{both[1]}};
    seen.topics["t"] = std::make_shared<const remote::SeenTopic>(remote::SeenTopic{"t", "a", false, {}, {partition}});
    return seen;
  };
  attach::Course course(0);
  course.look(second(1), {}, seen_with(true));
  course.story().take_groups(second(3), {{.id = "g"}}, {{.name = "c", .group = "g", .assigned = {{.partition = kFirst}}}});
  course.look(second(5), millis(250), seen_with(false));
  course.note(second(10), attach::Reach{"timed out"});
  course.look(second(20), secs(10), seen_with(false));
  const std::shared_ptr<const Story> story = course.story().story();
  EXPECT_THAT(kinds_of(broker_lanes(*story)[0]), ElementsAre(unknown, running, gone, unknown, gone));
  EXPECT_THAT(kinds_of(replica_lanes(*story, kFirst)[1]), ElementsAre(unknown, in_sync, leader, unknown, leader));
  const StoryLane owners = group_lanes(*story, "g").at(0);
  EXPECT_EQ(owners.at(second(2)).kind, unknown);
  EXPECT_EQ(owners.at(second(4)).owner, "c");
  EXPECT_EQ(owners.at(second(15)).kind, unknown);
}

}  // namespace story_test
}  // namespace hw::history
