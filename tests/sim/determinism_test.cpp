// The same inputs give the same run, moment for moment: every scenario and 200 random runs, gone through again twice and with seeks
// back and forth between. And what happens in one corner of a cluster does not change what chance brings in another.
#include <gtest/gtest.h>

#include <filesystem>

#include "core/history/state_hash.h"
#include "core/history/timeline.h"
#include "core/scenario/play/play.h"
#include "core/scenario/session/session.h"
#include "lines.h"
#include "where.h"
#include "tests/seeds.h"

namespace hw {
namespace determinism_test {

using history::Place;
using history::Replay;
using history::Timeline;
using Hashes = std::vector<std::pair<Place, std::uint64_t>>;

constexpr BranchId kRoot{0};
// Hashing a state is a walk over everything in it: long runs and large clusters are looked at less often.
const std::int64_t kLooks = tests::seeds(1000, 4000);
const std::int64_t kReplicasHashed = tests::seeds(2'500'000, 10'000'000);

/// `marks`: leaves checkpoints, as they would have been made on the way.
Hashes go_through(Timeline& timeline, const World& end, bool marks) {
  const std::int64_t every = 1 + end.steps / std::min(kLooks, 1 + kReplicasHashed / (1 + end.meta.replicas()));
  Hashes out;
  Replay replay = timeline.replay(kRoot, Time{});
  for (std::int64_t n = 0; replay.next_moment(); ++n) {
    if (n % every == 0) out.emplace_back(replay.place(), history::state_hash(replay.cluster().world()));
    if (marks && n % 97 == 0) timeline.leave_mark(kRoot, replay.cluster());
  }
  replay.move_clock(kNever);
  out.emplace_back(replay.place(), history::state_hash(replay.cluster().world()));
  return out;
}

/// Somebody who draws each packet of a small cluster has those played that bring nothing; else they are known without.
void expect_the_same_played(const Timeline& timeline, const Hashes& known, const std::string& name) {
  const std::size_t every = 1 + known.size() / 150;
  Replay played = timeline.replay(kRoot, Time{});
  played.cluster_to_draw().draw_packets(true);
  for (std::size_t i = 0; i < known.size(); i += every) {
    const auto& [place, hash] = known[i];
    played.run_to(place, INT64_MAX);
    ASSERT_EQ(history::state_hash(played.cluster().world()), hash) << name << ": what is quiet was not as it would have been at " << place.at.us;
  }
}

/// `session` was run; now its inputs are.
void expect_repeatable(scenario::Session& session, const std::string& name, Random random) {
  const Cluster& end = session.cluster();
  const auto limits = [&](std::size_t checkpoints) {
    return Timeline::Limits{.checkpoints = checkpoints, .steps_between = std::max<std::int64_t>(50, end.world().steps / 40)};
  };
  Timeline plain(*session.start(), limits(4)), dense(*session.start(), limits(24));
  for (const history::Entry& e : session.take_journal()) {
    plain.record(e.before, e.input);
    dense.record(e.before, e.input);
  }
  plain.moved(end);
  dense.moved(end);
  const Hashes first = go_through(plain, end.world(), false);
  ASSERT_EQ(first.back().first, history::place_of(end.world())) << name;
  ASSERT_EQ(first.back().second, history::state_hash(end.world())) << name << ": gone through again it ends in another state";
  ASSERT_TRUE(first == go_through(dense, end.world(), true)) << name << ": twice gone through, and not twice the same";
  expect_the_same_played(plain, first, name);
  if (testing::Test::HasFatalFailure()) return;
  for (int i = 0; i < tests::seeds(10, 25); ++i) {
    const auto& [place, hash] = first[random.below(first.size())];
    Replay there = dense.replay(kRoot, place);
    there.run_to(place, INT64_MAX);
    ASSERT_EQ(there.place(), place) << name;
    ASSERT_EQ(history::state_hash(there.cluster().world()), hash) << name << ": another state at " << place.at.us;
    dense.leave_mark(kRoot, there.cluster());
  }
}

std::vector<std::string> scenario_files() {
  std::vector<std::string> out;
  const std::filesystem::path tests = hw::tests::folder();
  for (const auto& folder : {tests / "scenarios", tests.parent_path() / "resources"})
    for (const auto& file : std::filesystem::recursive_directory_iterator(folder))
      // The faults of `verify` need a real client, and tests/verify runs them. The failure scenarios need a running cluster.
      if (file.path().extension() == ".hw" && file.path().parent_path().filename() != "faults" && file.path().parent_path().filename() != "failures") out.push_back(file.path().string());
  std::sort(out.begin(), out.end());
  return out;
}

class EveryScenario : public testing::TestWithParam<std::string> {};

TEST_P(EveryScenario, GivesTheSameRunAgain) {
  const Result<scenario::Scenario> file = scenario::load_scenario(GetParam());
  ASSERT_TRUE(file.ok()) << file.error().text;
  scenario::Session session;
  for (const scenario::ScenarioStep& step : file.value().steps) {
    const bool fresh = holds_alternative<cmd::CreateCluster>(step.commands.front());
    if (fresh && session.has_cluster()) expect_repeatable(session, GetParam(), Random{1});
    session.execute(step.commands);
  }
  if (session.has_cluster()) expect_repeatable(session, GetParam(), Random{2});
}

INSTANTIATE_TEST_SUITE_P(Determinism, EveryScenario, testing::ValuesIn(scenario_files()), [](const auto& given) {
  std::string name = std::filesystem::path(given.param).stem().string();
  for (char& c : name)
    if (!std::isalnum(static_cast<unsigned char>(c))) c = '_';
  return name;
});

std::string random_command(Random& random) {
  const std::uint64_t id = random.below(3);
  const std::string broker = std::to_string(id), other = std::to_string((id + 1 + random.below(2)) % 3);
  const std::string partition = "test_repli-" + std::to_string(random.below(6));
  switch (random.below(18)) {
    case 0: return "kill broker " + broker;
    case 1: return "stop broker " + broker;
    case 2:
    case 3: return "start broker " + broker;
    case 4: return "pause broker " + broker;
    case 5: return "resume broker " + broker;
    case 6: return "lag broker " + broker + " " + std::to_string(random.below(900)) + "ms";
    case 7: return "cut " + broker + "->" + other;
    case 8: return "heal";
    case 9: return std::string("producer set orders acks=") + (random.chance(0.5) ? "1" : "all");
    case 10: return "loss " + broker + "->" + other + " 20%";
    case 11: return "jitter " + broker + "->" + other + " 40ms";
    case 12: return "elect unclean " + partition;
    case 13: return "set topic test_repli min.insync.replicas=" + std::to_string(1 + random.below(3));
    case 14: return "reassign " + partition + " replicas=" + broker + "," + other;
    case 15: return "consumer start c" + std::to_string(random.below(90)) + " group=g" + std::to_string(random.below(2)) + " topic=test_repli";
    case 16: return "freeze replica " + partition + " " + broker;
    default: return "bring-back";
  }
}

void random_runs(std::uint64_t from, std::uint64_t upto) {
  std::uint64_t asked = 0, carried_out = 0;
  for (std::uint64_t seed = from; seed < upto; ++seed) {
    Random random{seed};
    scenario::Session session = scenario::Session::article(seed);
    const std::uint64_t commands = 3 + random.below(10);
    asked += commands;
    for (std::uint64_t i = 0; i < commands; ++i) {
      session.execute(cmd::Advance{millis(static_cast<std::int64_t>(random.below(2500)))});
      // One that is refused changes nothing, and does not come again.
      carried_out += tests::attempt(session, random_command(random)).ok ? 1 : 0;
    }
    session.execute(cmd::Advance{secs(3)});
    expect_repeatable(session, "seed " + std::to_string(seed), random);
    if (testing::Test::HasFatalFailure()) return;
  }
  EXPECT_GT(carried_out, asked / 2) << "runs in which nothing happens show nothing";
}

/// When the replicas of `topic` got which records.
std::string logs_of(const World& world, const std::string& topic) {
  std::string out;
  for (const Broker& b : world.brokers)
    for (const Replica& r : b.replicas) {
      if (world.meta.topic(r.tp.topic).name != topic) continue;
      out += "\n" + std::to_string(b.id.v) + " " + std::to_string(r.log.high_watermark().v) + ":";
      r.log.for_each_from(r.log.start(), [&](const LogEntry& e) {
        out += " " + std::to_string(e.base.v) + "@" + std::to_string(e.appended.us) + "/" + std::to_string(e.epoch.v);
      });
    }
  return out;
}

TEST(Determinism, WhatHappensElsewhereChangesNothingHere) {
  const auto run = [](const std::vector<std::string>& elsewhere, const std::string& seed) {
    scenario::Session session = hw::tests::session({"cluster brokers=6 seed=" + seed, "topic create here assignment=0:1:2,1:2:0",
                                                    "producer start p topic=here rate=50/s acks=all", "jitter 0<->1 30ms", "loss 1->2 20%"});
    for (const std::string& line : elsewhere) hw::tests::run(session, line);
    hw::tests::run(session, "advance 5s");
    hw::tests::run(session, "kill broker 0");
    hw::tests::run(session, "advance 15s");
    return logs_of(session.cluster().world(), "here");
  };
  const std::string alone = run({}, "1");
  EXPECT_GT(alone.size(), 5000u);
  EXPECT_EQ(run({"topic create there assignment=3:4:5,4:5:3", "producer start q topic=there rate=100/s", "jitter 3<->4 20ms", "loss 4->5 30%"}, "1"),
            alone);
  EXPECT_NE(run({}, "2"), alone) << "chance has a say";
}

TEST(Determinism, RandomRunsTo100) { random_runs(1, hw::tests::seeds(16, 101)); }
TEST(Determinism, RandomRunsTo200) { random_runs(101, hw::tests::seeds(116, 201)); }

}  // namespace determinism_test
}  // namespace hw
