// A line takes exactly its own time: at once, in slices, or by the clock, the cluster comes to the same state.
#include <gmock/gmock.h>

#include "core/history/state_hash.h"
#include "core/language/command_text.h"
#include "core_by_hand.h"
#include "lines.h"

namespace hw {
namespace scenario_wait_test {

const std::vector<std::string> kLines{"cluster brokers=3",
                                      "topic create t assignment=0:1:2,1:2:0",
                                      "advance 0s",
                                      "produce t count=30 acks=all",
                                      "describe t",
                                      "kill broker 0",
                                      "settle",
                                      "produce t count=5 acks=1",
                                      "cut 1<->2",
                                      "advance 11s",
                                      "step 7",
                                      "events"};

TEST(ScenarioWait, ALineTakesItsOwnTimeHoweverItIsRun) {
  scenario::Session plain;
  std::vector<std::string> wanted;
  for (const std::string& line : kLines) wanted.push_back(plain.execute(tests::commands(line)).output);
  const std::uint64_t end = history::state_hash(plain.cluster().world());
  for (const bool watched : {false, true}) {
    tests::CoreByHand core(scenario::Session{}, {.speed = 3});
    for (std::size_t i = 0; i < kLines.size(); ++i) {
      core.run(tests::commands(kLines[i]), watched);
      std::vector<api::CommandResult> given;
      ASSERT_TRUE(core.pass_until([&] { return !(given = core.take_results()).empty(); })) << kLines[i];
      EXPECT_EQ(given.front().output, wanted[i]) << kLines[i] << (watched ? ", watched" : ", at once");
      core.pass(std::chrono::milliseconds{70});
      EXPECT_TRUE(core.latest()->paused) << "between lines time stands still";
    }
    EXPECT_EQ(history::state_hash(*core.engine().cluster_world()), end) << (watched ? "watched" : "at once");
  }
}

TEST(ScenarioWait, AnotherLineEndsTheOneThatIsWatched) {
  tests::CoreByHand core(tests::session({"cluster brokers=3"}));
  core.run({cmd::Advance{secs(10)}}, true);
  core.pass(std::chrono::seconds{2});
  EXPECT_TRUE(core.take_results().empty());
  core.pause();
  core.pass(std::chrono::seconds{20});
  EXPECT_TRUE(core.take_results().empty()) << "a person's pause holds it";
  core.resume();
  core.pass(std::chrono::seconds{1});
  core.run({}, false);
  const std::vector<api::CommandResult> given = core.take_results();
  ASSERT_EQ(given.size(), 2u);
  EXPECT_FALSE(given[0].ok);
  EXPECT_EQ(given[1].moment.at, Time{3000000});
  EXPECT_TRUE(core.latest()->paused);
}

}  // namespace scenario_wait_test
}  // namespace hw
