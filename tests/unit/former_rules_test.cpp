// A saved run keeps its history when a rule is corrected. The sessions were saved by builds of the releases.
#include "core/cluster/settings/former_rules.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <regex>

#include "core/base/catalog.h"
#include "core/scenario/play/link.h"
#include "core/scenario/play/play.h"
#include "core/scenario/saved/session_file.h"
#include "core/scenario/saved/session_outcome.h"
#include "lines.h"
#include "read_session.h"
#include "where.h"

namespace hw::scenario::former_rules_test {
namespace {

using testing::HasSubstr;

std::string session_of(std::string_view release, std::string_view rule) {
  return fmt::format("{}/released/{}.0/rules/{}.hwsession", tests::folder(), release, rule);
}

std::string warning_of(const Result<OpenedSession>& opened) {
  if (!opened) return opened.error().text;
  return opened.value().warning ? opened.value().warning->text.english() : "";
}

std::string plain_text_of(const std::string& session) { return read_file_or_link(api::make_session_link(session).value()).value(); }

std::uint32_t digest_of(const Result<OpenedSession>& opened) { return outcome_of({}, opened.value().session.cluster()).digest; }

TEST(FormerRules, EachHasASessionThatDependsOnIt) {
  for (const FormerRuleRow& row : kFormerRules) {
    const auto* const ended = std::ranges::find(kReleases, row.ended);
    ASSERT_TRUE(ended != kReleases.begin() && ended != kReleases.end()) << row.name;
    for (const auto* release = kReleases.begin(); release != ended; ++release) {
      const std::string path = session_of(*release, row.name);
      // An earlier release may lack the feature that the rule is about.
      if (release + 1 != ended && !std::filesystem::exists(path)) continue;
      SCOPED_TRACE(path);
      const Result<OpenedSession> opened = open_session(path);
      ASSERT_EQ(warning_of(opened), "");
      EXPECT_EQ(opened.value().session.cluster().world().preset.release, *release);
      const Result<OpenedSession> corrected = open_session(path, {}, {.corrected = {std::string(row.name)}});
      EXPECT_TRUE(!warning_of(corrected).empty() || digest_of(corrected) != digest_of(opened)) << "the rule makes no difference";
    }
  }
}

// Version 1 stores no outcome, and a session with a real client has no scenario. Release 0.1.0 printed these offsets.
TEST(FormerRules, Version1SessionsWithRealClientsEndAsTheyDid) {
  for (const char* rule : {"negative-share-epochs", "share-start-moves-back", "whole-subscription"}) {
    const std::string path = session_of("0.1", rule);
    const std::string expected = read_text_file(path + ".expected").value();
    Session session = open_session(path).value().session;
    EXPECT_EQ(tests::run(session, "offsets " + expected.substr(0, expected.find(':'))) + "\n", expected) << rule;
  }
}

// Snappy 1.1.9 and 1.2.2 pack the two records that remain into 14.2 and 14.0 KB. tests/platforms opens this session with both.
TEST(FormerRules, TodayACompactedBatchHasTheSameSizeWithEveryCodecLibrary) {
  Session session = open_session(tests::folder() + "/data/sessions/compacted-snappy.hwsession").value().session;
  EXPECT_THAT(tests::run(session, "log-dirs"), HasSubstr("2.93 KB"));
}

TEST(FormerRules, ALinkToASessionKeepsThem) {
  const Result<OpenedSession> opened = read_session("link", plain_text_of(session_of("0.2", "early-retention-check")));
  EXPECT_EQ(warning_of(opened), "");
  EXPECT_EQ(opened.value().session.made_by().rules, "0.2");
}

TEST(FormerRules, SavingAndExportingKeepThem) {
  OpenedSession old = std::move(open_session(session_of("0.1", "concurrent-requests")).value());
  ASSERT_TRUE(old.timeline.has_value());
  const history::Timeline timeline = old.timeline.value_or(history::Timeline(old.session.cluster()));
  const std::string path = testing::TempDir() + "saved-again.hwsession";
  ASSERT_TRUE(save_session(path, {timeline, old.session.made_by(), old.session.cluster()}).ok());
  const Result<OpenedSession> again = open_session(path);
  EXPECT_EQ(warning_of(again), "");
  EXPECT_EQ(again.value().session.made_by().rules, "0.1");
  EXPECT_THAT(warning_of(open_session(path, {}, {.todays = true})),
              HasSubstr("differs from the run under the rules of Highwater 0.1"));
  EXPECT_THAT(scenario_of(timeline, old.session.made_by(), timeline.current(), history::place_of(old.session.cluster().world())),
              HasSubstr(" rules=0.1"));
  std::filesystem::remove(path);
}

TEST(FormerRules, WordingAndCausesAreNotHistory) {
  const std::string version_2 = plain_text_of(session_of("0.3", "shutdown-without-leaders"));
  const std::string reworded = std::regex_replace(version_2, std::regex(R"re("(title|cause)":"[^"]*")re"), R"("$1":"other")");
  ASSERT_NE(reworded, version_2);
  EXPECT_EQ(warning_of(read_session("reworded", reworded)), "");

  // The hash in version 1 covers both.
  const std::string version_1 = plain_text_of(session_of("0.1", "shutdown-without-leaders"));
  const std::string rehashed = std::regex_replace(version_1, std::regex(R"("end_state":"[0-9a-f]+")"), R"("end_state":"0")");
  ASSERT_NE(rehashed, version_1);
  EXPECT_EQ(warning_of(read_session("rehashed", rehashed)), "");
}

}  // namespace
}  // namespace hw::scenario::former_rules_test
