// Messages as values: rendering, translation, and the wording of release 0.1.0.
#include "core/base/text.h"

#include <gtest/gtest.h>

#include "core/base/catalog.h"
#include "core/scenario/run/former_output.h"

namespace hw {
namespace {

TEST(MessageText, PluralFormsFollowTheirArguments) {
  EXPECT_EQ(fill_placeholders("{0} record(s) {0|is|are} lost", {"1"}), "1 record is lost");
  EXPECT_EQ(fill_placeholders("{0} record(s) {0|is|are} lost", {"12"}), "12 records are lost");
  EXPECT_EQ(fill_placeholders("{0} in broker(s) {1}", {"5", "2"}), "5 in broker 2");
  EXPECT_EQ(fill_placeholders("{0} in broker(s) {1}", {"1", "2,3"}), "1 in brokers 2,3");
}

TEST(MessageText, ArgumentsAndUnknownPlaceholdersStayAsTheyAre) {
  EXPECT_EQ(fill_placeholders("{0} {1} {2} {x} {0|", {"{1}", "a(s)"}), "{1} a(s) {2} {x} {0|");
}

TEST(MessageText, ACatalogReadsEscapesAndSkipsComments) {
  const Catalog catalog("# a = \"comment\"\nb = \"say \\\"x\\\"\\n\\t\\\\\"\r\nmalformed\nc = \"\"");
  EXPECT_EQ(catalog.find("# a"_msg), nullptr);
  ASSERT_NE(catalog.find("b"_msg), nullptr);
  EXPECT_EQ(*catalog.find("b"_msg), "say \"x\"\n\t\\");
  ASSERT_NE(catalog.find("c"_msg), nullptr);
  EXPECT_EQ(*catalog.find("c"_msg), "");
}

TEST(MessageText, NestedMessagesAreTranslatedAndVerbatimValuesAreNot) {
  const Catalog catalog("config.scope.all_brokers = \"Alle Broker\"\n");
  const Text text = Text::of("{0}: {1}"_msg, "config.scope.all_brokers"_msg, std::string("All brokers"));
  EXPECT_EQ(text.english(), "All brokers: All brokers");
  EXPECT_EQ(text.in(catalog), "Alle Broker: All brokers");
}

TEST(MessageText, AMissingTranslationFallsBackToEnglish) {
  const Catalog catalog("config.scope.all_brokers = \"Alle Broker\"\n");
  EXPECT_EQ(Text::of("sasl.over_tls"_msg, "config.scope.all_brokers"_msg).in(catalog), "Alle Broker over TLS");
}

TEST(MessageText, TheFormerWordingLastsForItsScope) {
  const auto limit = [] { return english("isr.shrunk.lag_time_limit"_msg, "30 s"); };
  {
    const FormerWording former;
    EXPECT_EQ(limit(), "replica.lag.time.max.ms = 30 s");
  }
  EXPECT_EQ(limit(), "30 s (replica.lag.time.max.ms)");
}

TEST(MessageText, AMessageKeepsItsWordingUntilTheReleaseThatChangedIt) {
  const auto in_release = [](std::string_view release) {
    const FormerWording former(release);
    return has_message("forecast.producer_resumes"_msg) ? english("forecast.producer_resumes"_msg, "p") : "absent";
  };
  EXPECT_EQ(in_release("0.1.0"), "absent");
  EXPECT_EQ(in_release("0.3.0"), "absent");
  EXPECT_EQ(in_release("0.4.0"), "producer p writes again");
  EXPECT_EQ(in_release("0.5.0"), "producer p is no longer stalled");
}

TEST(MessageText, AnAnswerOfWhyMatchesAnEarlierReleaseWithoutASecondRun) {
  // The scenario cannot repeat this answer, as with real clients.
  const scenario::Answer answer{.output = "today's",
                                .why = {{.role = history::WhyRole::remedy, .text = "why.older.restore_isr_broker"_msg},
                                        {.role = history::WhyRole::remedy, .text = "why.fix.commands"_msg, .args = {"heal"}}}};
  const auto matches = [&answer](const std::string& fix) {
    const auto file = scenario::parse_scenario("a.hw", "why error p\n----\n           fix        " + fix);
    return scenario::FormerOutput(file.value()).matches(0, answer);
  };
  EXPECT_TRUE(matches("Restore a broker in the partition's ISR or ELR"));
  EXPECT_FALSE(matches("Heal the link"));
}

TEST(MessageText, TheFormerOutputOfAScenarioMatchesOnlyTheSameFacts) {
  const auto matches = [](const std::string& expected) {
    const Result<scenario::Scenario> file =
        scenario::parse_scenario("a.hw", "cluster brokers=3\nadvance 1s\nstart broker 2\n----\n" + expected);
    return scenario::FormerOutput(file.value()).matches(2, {.output = "broker 2 is already running"});
  };
  EXPECT_TRUE(matches("broker 2 is running already"));
  EXPECT_FALSE(matches("broker 1 is running already"));
}

TEST(MessageText, AnOutputThatDiffersFromTheSimulationDoesNotPassThroughIt) {
  const Result<scenario::Scenario> file =
      scenario::parse_scenario("a.hw", "cluster brokers=3\ntopic create t\nproduce t-0\n----\nacknowledged 1, failed 0");
  EXPECT_FALSE(scenario::FormerOutput(file.value()).matches(2, {.output = "acknowledged 0, failed 1"}));
}

}  // namespace
}  // namespace hw
