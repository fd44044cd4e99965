// Session files of version 2: whatever is saved opens as it was, and a file or a replay that is not the saved run says so.
#include "core/scenario/saved/session_file.h"
#include "core/console/lines/parse_line.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "core/base/random.h"
#include "core/history/state_hash.h"
#include "core/language/command_text.h"
#include "core/scenario/play/link.h"
#include "core/scenario/play/play.h"
#include "read_session.h"
#include "recorded_run.h"
#include "where.h"

namespace hw::scenario::session_file_test {

using testing::HasSubstr;
using tests::RecordedRun;

class SessionFiles : public testing::Test {
 protected:
  void TearDown() override { std::filesystem::remove(path_); }

  std::string save(const RecordedRun& run) {
    const Status saved = save_session(path_, run.contents());
    EXPECT_TRUE(saved.ok()) << saved.error().text;
    return read_text_file(path_).value();
  }

  const std::string path_ = fmt::format("{}session-file-{}.hwsession", testing::TempDir(), ::getpid());
};

RecordedRun run_with_a_failover() {
  RecordedRun run("cluster brokers=3 offsets.topic.num.partitions=1");
  run.command("topic create t assignment=0:1:2");
  run.command("producer start p topic=t rate=5/s acks=1");
  run.command("advance 2s");
  run.produce(0, "from a real client");
  run.command("kill broker 0");
  run.command("advance 12s");
  run.fork(Time{1'000'000});
  run.command("stop broker 2");
  run.command("advance 2s");
  return run;
}

RecordedRun random_run(std::uint64_t seed) {
  Random random{seed};
  const auto presets = std::to_array({"4.4", "4.1", "3.9", "2.8"});
  RecordedRun run(
      fmt::format("cluster brokers=3 seed={} preset={} offsets.topic.num.partitions=1", seed, presets.at(seed % presets.size())));
  run.command("topic create t partitions=2 replication=3");
  run.command("producer start p topic=t rate=10/s acks=1");
  for (int i = 0; i < 40; ++i) {
    const auto broker = static_cast<std::int32_t>(random.below(3));
    switch (random.below(9)) {
      case 0:
        run.attempt(fmt::format("kill broker {}", broker));
        break;
      case 1:
        run.attempt(fmt::format("start broker {}", broker));
        break;
      case 2:
        run.attempt(fmt::format("lag broker {} {}ms", broker, random.below(3000)));
        break;
      case 3:
        run.attempt(fmt::format("step {}", 1 + random.below(5)));
        break;
      case 4:
        run.fork(Time{static_cast<std::int64_t>(random.below(static_cast<std::uint64_t>(run.now().us) + 1))});
        break;
      case 5:
      case 6: {
        std::string value(random.below(3000), '\0');
        for (char& byte : value) byte = static_cast<char>(random.below(256));
        run.produce(broker, value);
        break;
      }
      default:
        run.command(fmt::format("advance {}ms", 1 + random.below(4000)));
        break;
    }
  }
  return run;
}

/// The name, parent and whole state of each branch.
std::vector<std::string> branch_states(history::Timeline timeline, Cluster state) {
  std::vector<std::string> out{fmt::format("current {}", timeline.current().v)};
  for (const auto& [id, branch] : timeline.branches()) {
    state = timeline.switch_to(id, state);
    Cluster end = state;
    end.advance_to(end.now());
    out.push_back(
        fmt::format("{} {} {} {:x}", branch.name, branch.parent.v, branch.journal.size(), history::state_hash(end.world())));
  }
  return out;
}

void expect_equal(const Result<OpenedSession>& opened, const RecordedRun& run) {
  ASSERT_TRUE(opened.ok()) << opened.error().text;
  ASSERT_EQ(opened.value().warning, nullptr) << opened.value().warning->text;
  const SessionContents saved = run.contents();
  EXPECT_EQ(branch_states(*opened.value().timeline, opened.value().session.cluster()), branch_states(saved.timeline, *saved.tip));
}

TEST_F(SessionFiles, RandomRunsWithBranchesAndRealClientsOpenAsTheyWereSaved) {
  const char* wanted = std::getenv("HIGHWATER_SESSION_SEEDS");
  const std::uint64_t seeds = wanted != nullptr ? std::stoull(wanted) : 20;
  std::size_t branches = 0;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    SCOPED_TRACE(fmt::format("seed {}", seed));
    const RecordedRun run = random_run(seed);
    branches += run.contents().timeline.branches().size();
    save(run);
    expect_equal(open_session(path_), run);
  }
  EXPECT_GT(branches, 2 * seeds);
}

TEST_F(SessionFiles, TheFirstLineNamesVersionPresetAndSeed) {
  const std::string bytes = save(RecordedRun("cluster brokers=1 seed=7"));
  EXPECT_THAT(bytes.substr(0, bytes.find('\n')), testing::AllOf(HasSubstr(R"("version":2)"), HasSubstr(R"("preset":"4.4")"),
                                                                HasSubstr(R"("seed":7)"), HasSubstr("preset=4.4")));
}

TEST_F(SessionFiles, NoCutAndNoChangedByteGoesUnnoticed) {
  const std::string bytes = save(run_with_a_failover());
  const auto is_noticed = [](const std::string& damaged) {
    const Result<OpenedSession> opened = read_session("a", damaged);
    return !opened || (opened.value().warning && opened.value().warning->damaged);
  };
  for (std::size_t size = 0; size < bytes.size(); ++size) ASSERT_TRUE(is_noticed(bytes.substr(0, size))) << "cut at " << size;
  for (std::size_t at = bytes.find('\n') + 1; at < bytes.size(); at += 7) {
    std::string changed = bytes;
    changed[at] = static_cast<char>(~changed[at]);
    ASSERT_TRUE(is_noticed(changed)) << "changed at " << at;
  }
}

TEST_F(SessionFiles, AFileThatIsCutInItsInputsStillHasItsOutcome) {
  const std::string bytes = save(run_with_a_failover());
  const Result<OpenedSession> opened = read_session("a", bytes.substr(0, bytes.size() - 20));
  ASSERT_TRUE(opened.ok() && opened.value().warning);
  const api::SessionWarning& warning = *opened.value().warning;
  EXPECT_THAT(warning.text.english(), HasSubstr("the file is truncated"));
  EXPECT_FALSE(warning.can_rerun);
  ASSERT_EQ(warning.saved->branches.size(), 2U);
  EXPECT_EQ(warning.saved->branches[0].partitions.at(0).leader, 1);
}

// A build that fences brokers after half of their session timeout saved run_with_a_failover() as this file.
TEST_F(SessionFiles, AFileOfOtherRulesKeepsItsRunAndSaysWhereTheReplayDeparts) {
  const Result<OpenedSession> opened = open_session(tests::folder() + "/data/sessions/other-rules.hwsession");
  ASSERT_TRUE(opened.ok() && opened.value().warning);
  const api::SessionWarning& warning = *opened.value().warning;
  EXPECT_THAT(warning.text.english(),
              HasSubstr(R"(first differs at 00:09.000 on branch 0. Saved: "Controller fenced broker 0" at 00:09.000)"));
  EXPECT_TRUE(warning.can_rerun && !warning.damaged);
  const std::vector<const api::SavedEvent*> events = warning.saved->events_of(0);
  const auto election =
      std::find_if(events.begin(), events.end(), [](const api::SavedEvent* event) { return event->is_election(); });
  ASSERT_NE(election, events.end());
  EXPECT_EQ((*election)->at.us, 9'000'000);
  EXPECT_THAT((*election)->to, testing::ElementsAre(1));
  const std::vector<const api::SavedEvent*> of_child = warning.saved->events_of(1);
  EXPECT_EQ(of_child.front(), events.front());
  EXPECT_THAT(of_child, testing::Not(testing::Contains(*election))) << "it forked before the failure";
}

TEST_F(SessionFiles, ACancelledSaveKeepsTheOldFile) {
  const std::string before = save(RecordedRun("cluster brokers=1"));
  double progress = 0;
  const Status saved = save_session(path_, run_with_a_failover().contents(),
                                    {[&] { return progress > 0.5; }, [&](double part) { progress = part; }});
  ASSERT_FALSE(saved.ok());
  EXPECT_THAT(saved.error().text.english(), HasSubstr("cancelled"));
  EXPECT_LT(progress, 1);
  EXPECT_EQ(read_text_file(path_).value(), before);
}

TEST_F(SessionFiles, ARunWithMoreBranchesThanAFileMayHaveIsNotSaved) {
  RecordedRun run("cluster brokers=1");
  for (int i = 0; i < 2000; ++i) run.fork(Time{});
  const Status saved = save_session(path_, run.contents());
  ASSERT_FALSE(saved.ok());
  EXPECT_THAT(saved.error().text.english(), HasSubstr("more than 2000 branches"));
}

TEST_F(SessionFiles, ALinkHoldsTheRun) {
  const RecordedRun run = run_with_a_failover();
  save(run);
  const std::string text = api::read_link(api::make_session_link(path_).value()).value();
  EXPECT_THAT(text, HasSubstr(R"("type":"event")"));
  expect_equal(read_session("link", text), run);
}

TEST_F(SessionFiles, ALinkWithoutRoomForTheEventsStillNoticesAnotherRun) {
  RecordedRun run("cluster brokers=3");
  run.command("topic create t partitions=3000 replication=3");
  run.command("kill broker 0");
  run.command("advance 12s");
  save(run);
  std::string text = api::read_link(api::make_session_link(path_).value()).value();
  EXPECT_THAT(text, testing::Not(HasSubstr(R"("type":"event")")));
  expect_equal(read_session("link", text), run);
  text.replace(text.find("kill broker 0"), 13, "kill broker 1");
  const Result<OpenedSession> other = read_session("link", text);
  ASSERT_TRUE(other.ok() && other.value().warning);
  EXPECT_THAT(other.value().warning->text.english(), HasSubstr("The events or partitions of branch 0 differ"));
}

TEST_F(SessionFiles, TheFrozenFileOfVersion2Opens) {
  const Result<OpenedSession> opened = open_session(tests::folder() + "/released/0.2.0/data/version-2.hwsession");
  ASSERT_TRUE(opened.ok()) << opened.error().text;
  // A release with other rules may replay it differently, but must still have the saved outcome.
  const auto& warning = opened.value().warning;
  ASSERT_TRUE(!warning || (warning->saved && warning->can_rerun && !warning->damaged)) << warning->text;
  EXPECT_EQ(opened.value().timeline->branches().size(), 2U);
}

TEST_F(SessionFiles, Version1IsMigratedWithThePresetOfItsRelease) {
  for (const auto& [name, preset] :
       {std::pair("fad878c", "4.1"), std::pair("449c6cc", "4.4"), std::pair("branches", "4.4"), std::pair("clients", "4.4")}) {
    SCOPED_TRACE(name);
    const Result<OpenedSession> old = open_session(fmt::format("{}/released/0.1.0/data/{}.hwsession", tests::folder(), name));
    ASSERT_TRUE(old.ok());
    const auto& [session, timeline, warning, open_at, caption] = old.value();
    EXPECT_THAT(warning ? warning->text.english() : "", testing::Not(HasSubstr("differs")));
    EXPECT_EQ(session.made_by().preset, preset);
    ASSERT_TRUE(save_session(path_, {*timeline, session.made_by(), session.cluster()}).ok());
    const Result<OpenedSession> again = open_session(path_);
    ASSERT_TRUE(again.ok() && !again.value().warning);
    EXPECT_EQ(branch_states(*again.value().timeline, again.value().session.cluster()), branch_states(*timeline, session.cluster()));
  }
}

TEST_F(SessionFiles, Version1OpensAboveTheSizeLimitOfOtherFiles) {
  const std::string text = read_text_file(tests::folder() + "/data/sessions/version-1.hwsession").value();
  // Brokers ignore bytes after the last field of a request.
  const std::size_t frame_end = text.find(R"(","sent")");
  std::ofstream(path_, std::ios::binary) << text.substr(0, frame_end) << std::string(std::size_t{66} << 20, '0')
                                         << text.substr(frame_end);
  const Result<OpenedSession> opened = open_session(path_);
  ASSERT_TRUE(opened.ok()) << opened.error().text;
  EXPECT_GT(opened.value().timeline->journal_bytes(), 33 << 20);
}

TEST_F(SessionFiles, Version1OpensAfterPowerShellHasWrittenItAsUtf16) {
  std::string utf16 = "\xFF\xFE";
  const std::string text = read_text_file(tests::folder() + "/data/sessions/version-1.hwsession").value();
  for (const char c : text) utf16 += {c, '\0'};
  std::ofstream(path_, std::ios::binary) << utf16;
  EXPECT_TRUE(is_session_file(path_));
  const Result<OpenedSession> opened = open_session(path_);
  EXPECT_TRUE(opened.ok() && !opened.value().warning);
}

TEST_F(SessionFiles, TheCommandOfTheLargestImportedTopicReadsBack) {
  cmd::TopicCreate create;
  create.name = "t";
  create.assignment.assign(200'000, {BrokerId{1001}, BrokerId{1002}, BrokerId{1003}});
  const Result<Command> read = parse_command(format_command(create));
  ASSERT_TRUE(read.ok()) << read.error().text;
  EXPECT_TRUE(get<cmd::TopicCreate>(read.value()).assignment == create.assignment);
}

TEST_F(SessionFiles, AnExportedScenarioNamesItsPreset) {
  const SessionContents run = RecordedRun("cluster brokers=3").contents();
  EXPECT_EQ(scenario_of(run.timeline, run.made_by, BranchId{0}, {}), "cluster brokers=3 rules=0.7 preset=4.4\n");
}

TEST_F(SessionFiles, ARunBeyondTheLimitOfTheHistoryIsSavedUpToItAndExportedWithAllItsCommands) {
  RecordedRun run("cluster brokers=1", {.journal_bytes = 100'000});
  run.command("topic create t");
  run.command("advance 2s");
  run.fork(Time{} + secs(1));
  std::optional<SessionContents> last_whole;
  while (run.contents().timeline.at_limit() == nullptr) {
    run.command("advance 100ms");
    last_whole = run.contents();
    run.produce(0, std::string(10'000, 'x'));
  }
  EXPECT_TRUE(cut_at_history_limit(*last_whole).empty());
  const auto at_limit = history::state_hash(run.contents().tip->world());
  run.command("topic create later");
  for (int i = 0; i < 30; ++i) run.produce(0, std::string(10'000, 'x'));

  SessionContents contents = run.contents();
  EXPECT_THAT(scenario_of(contents.timeline, contents.made_by, BranchId{1}, history::end_of_moment(run.now())),
              testing::AllOf(HasSubstr("topic create t"), HasSubstr("topic create later")));
  EXPECT_THAT(cut_at_history_limit(contents).english(), HasSubstr("holds only the first 2.0 s"));
  ASSERT_TRUE(save_session(path_, std::move(contents)).ok());
  const Result<OpenedSession> opened = open_session(path_);
  ASSERT_TRUE(opened.ok() && opened.value().warning == nullptr);
  EXPECT_EQ(history::state_hash(opened.value().session.cluster().world()), at_limit);
  EXPECT_EQ(opened.value().timeline->branches().size(), 2U);
  EXPECT_THAT(opened.value().caption.value().explanation, HasSubstr("The rest of the run is not in this file"));
}

TEST_F(SessionFiles, OpenPortsAloneAreNoRealClientInAnExportedScenario) {
  RecordedRun run("cluster brokers=1");
  const auto exported = [&run] {
    const SessionContents contents = run.contents();
    return scenario_of(contents.timeline, contents.made_by, BranchId{0}, history::end_of_moment(run.now()));
  };
  run.command("topic create t");
  run.open_ports();
  EXPECT_THAT(exported(), testing::Not(HasSubstr("Real clients")));
  run.produce(0, "a");
  EXPECT_THAT(exported(), HasSubstr("Real clients were connected"));
}

}  // namespace hw::scenario::session_file_test
