// The parts of `verify` that need no application: fault files, printed ids, and the verdict.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/system/command_line.h"
#include "core/verify/application_reports.h"
#include "core/verify/client_fault.h"
#include "core/verify/fault_script.h"
#include "core/verify/feed_pace.h"
#include "core/verify/fixes.h"
#include "core/verify/output_summary.h"
#include "core/verify/outputs.h"
#include "core/verify/plan.h"

namespace hw::verify::verify_test {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Optional;

std::string error_of(std::string_view text) {
  const Result<FaultScript> script = parse_fault("f.hw", text);
  return script ? "no error" : script.error().text.english();
}

TEST(VerifyFaults, EveryBuiltInFaultHasADescriptionAndWaitsForTraffic) {
  ASSERT_EQ(built_in_faults().size(), 16U);
  EXPECT_EQ(built_in_faults().front().name, kBaseline);
  for (const FaultScript& fault : built_in_faults()) {
    EXPECT_FALSE(fault.description.empty()) << fault.name;
    EXPECT_TRUE(fault.name == kBaseline || fault.steps.front().kind == FaultStep::Kind::await) << fault.name;
  }
}

TEST(VerifyFaults, AnErrorNamesItsLine) {
  EXPECT_THAT(error_of("# a\nkill broker $boss\n"), HasSubstr("f.hw:2: unknown variable $boss"));
  EXPECT_THAT(error_of("@await lunch\n"), HasSubstr("f.hw:1: expected one of traffic,"));
  EXPECT_THAT(error_of("@await produce count=0\n"), HasSubstr("at least 1"));
  EXPECT_THAT(error_of("@await join hold\n"), HasSubstr("hold applies to"));
  EXPECT_THAT(error_of("@await commit writes\n"), HasSubstr("writes applies to"));
  EXPECT_THAT(error_of("@outage 5s\n"), HasSubstr("takes no arguments"));
  EXPECT_THAT(error_of("@restart drop it\n"), HasSubstr("only the word drop"));
  EXPECT_THAT(error_of("@pause\n"), HasSubstr("unknown directive"));
  EXPECT_THAT(error_of("cluster brokers=3\n"), HasSubstr("Remove this line"));
  EXPECT_THAT(error_of("kill brokre 1\n"), HasSubstr("f.hw:1: "));
  EXPECT_EQ(error_of("\xef\xbb\xbf@AWAIT Produce count=2 optional # why\r\n  kill broker $leader\r\n"), "no error");
}

TEST(VerifyFaults, HaveContinuedLinesAndComments) {
  const Result<FaultScript> script = parse_fault("f.hw",
                                                 "# Ends with \\\nkafka-configs.sh --alter --topic $topic \\\n  --add-config "
                                                 "min.insync.replicas=3\nkill broker 1 # costs $5\n");
  ASSERT_TRUE(script.ok()) << script.error().text.english();
  ASSERT_EQ(script.value().steps.size(), 2U);
  EXPECT_THAT(script.value().steps[0].command, HasSubstr("--add-config"));
  EXPECT_EQ(script.value().steps[1].line, 4U);
  EXPECT_THAT(error_of("kill broker \\\n"), HasSubstr("f.hw:1: "));
}

TEST(VerifyFaults, TheWindowIsOfferedOnlyFaultsThatFitTheClient) {
  server::CoreThread core{scenario::Session()};
  const ClientFaults faults(core);
  EXPECT_THAT(faults.names(false), ElementsAre("controlled-shutdown", "leader-killed", "under-min-isr", "group-coordinator-killed",
                                               "rolling-restart", "rebalance", "long-outage"));
  EXPECT_THAT(faults.names(true), testing::Contains("lost-response"));
}

TEST(VerifyIds, AreTakenFromThePlaceThatHasMostOfThem) {
  const IdCounts ids{{"1", 1}, {"2", 1}, {"3", 1}};
  EXPECT_THAT(ids_of({{.key = "customer-1", .value = R"({"note":"a b","qty":2,"id":1})"},
                      {.key = "customer-1", .value = R"({"note":"c","qty":2,"id":3})"}},
                     ids),
              Optional(ElementsAre("1", "3")));
  EXPECT_THAT(ids_of({{.value = "order-2"}, {.value = "order-3"}}, ids), Optional(ElementsAre("2", "3")));
  EXPECT_THAT(ids_of({{.headers = {{"id", "2"}}}, {.headers = {{"id", "9"}}}}, ids), Optional(ElementsAre("2", "9")));
}

TEST(VerifyIds, AreWholeFieldsAndColumns) {
  const IdCounts addresses{{"a@example.com", 1}, {"b@example.com", 1}};
  EXPECT_THAT(ids_of({{.value = R"({"id":"a@example.com"})"}, {.value = R"({"id":"b@example.com"})"}}, addresses),
              Optional(ElementsAre("a@example.com", "b@example.com")));
  EXPECT_THAT(ids_of({{.value = "a@example.com,1"}, {.value = "b@example.com,2"}}, addresses),
              Optional(ElementsAre("a@example.com", "b@example.com")));
}

TEST(VerifyIds, OfANestedObjectAreNotTheRecords) {
  EXPECT_THAT(ids_of({{.value = R"({"id":"o1"})"}, {.value = R"({"id":"o2"})"}, {.value = R"({"buyer":{"id":"o1"},"id":"o3"})"}},
                     {{"o1", 1}, {"o2", 1}, {"o3", 1}}),
              Optional(ElementsAre("o1", "o2", "o3")));
}

TEST(VerifyIds, ThatTheRecordsDoNotCarryAreNotCalledMissing) {
  EXPECT_EQ(ids_of({{.value = "x 1"}, {.value = "y"}, {.value = "z"}}, {{"1", 1}, {"2", 1}, {"3", 1}}), std::nullopt);
}

TEST(VerifyReports, ReadsPlainLinesAndTheEventsOfTheVerifiableClients) {
  ApplicationReports reports;
  for (const char* line : {"confirmed 7\r", "\x1b[32mprocessed a b\x1b[0m", "unconfirmed 8", "confirmed ",
                           R"({"name":"producer_send_success","value":"9"})", R"({"name":"producer_send_success","value":null})",
                           R"({"name":"producer_send_error","value":"10"})", "{records_consumed",
                           R"({"name":"records_consumed","partitions":[{"topic":"t","partition":1,"minOffset":4,"maxOffset":5}]})"})
    reports.read_line(line);
  EXPECT_EQ(reports.confirmed, (IdCounts{{"7", 1}, {"9", 1}}));
  EXPECT_EQ(reports.processed, (IdCounts{{"a b", 1}}));
  EXPECT_EQ(reports.processed_offsets.size(), 2U);
}

TEST(VerifyCommand, AHiddenPasswordLeavesTheQuotesOfItsScript) {
  EXPECT_EQ(shell_line_of({"sh", "-c", R"(kcat -X "ssl.key.password=two words" -X "acks=1" -t a)"}),
            os::kShellIsCmd ? R"(sh -c "kcat -X \"ssl.key.password=[hidden]\" -X \"acks=1\" -t a")"
                            : R"(sh -c 'kcat -X "ssl.key.password=[hidden]" -X "acks=1" -t a')");
}

TEST(VerifyFixes, TheTextSaysOnceThatALibraryIsUnknown) {
  Report report;
  report.warnings.assign(2, fix_for(Cause::weak_acks, "", "shop"));
  report.runs.emplace_back().findings.emplace_back().fix = report.warnings.front();
  const std::string text = run_text(report.runs.front(), report.guarantee) + summary_text(report);
  EXPECT_THAT(text, HasSubstr("not recognized"));
  EXPECT_EQ(text.find("not recognized"), text.rfind("not recognized")) << text;
}

TEST(VerifyFixes, NameTheSettingOfTheClientLibrary) {
  EXPECT_EQ(fix_for(Cause::retries_without_idempotence, "librdkafka 2.0.2", "kafkajs-bridge"), "Set enable.idempotence=true.");
  EXPECT_THAT(fix_for(Cause::retries_without_idempotence, "", "kafkajs"), HasSubstr("idempotent: true"));
  EXPECT_THAT(fix_for(Cause::weak_acks, "sarama v1.45", "shop"), HasSubstr("sarama.WaitForAll"));
  EXPECT_EQ(fix_for(Cause::weak_acks, "", "shop"), "Set acks=all. The client library was not recognized, so the name is Kafka's.");
  EXPECT_THAT(fix_for(Cause::no_transactions, "apache-kafka-java 4.4.0", "words-1-StreamThread-1-producer"),
              HasSubstr("processing.guarantee"));
}

TEST(VerifyIds, OfAFileAreTheFieldsThatDifferInEachLine) {
  EXPECT_THAT(possible_ids({{.value = R"({"id":"a","n":1})"}, {.value = R"({"id":"b","n":1})"}}),
              ElementsAre(testing::_, ElementsAre("a", "b")));
}

TEST(VerifyOutput, ALossDoesNotHideBehindADuplicate) {
  const OutputSummary reference{.records = 3, .contents = {{1, 1}, {2, 1}, {3, 1}}};
  const OutputSummary shifted{.records = 3, .contents = {{1, 2}, {3, 1}}};
  const OutputDifference difference = difference_of(reference, shifted, Likeness::contents);
  EXPECT_EQ(std::tuple(difference.missing, difference.surplus, difference.replaced), std::tuple(1, 1, false));
  EXPECT_EQ(likeness_of(reference, shifted), Likeness::number);
  // Other values, such as sums in another order, are no evidence of a loss.
  const OutputDifference other = difference_of(reference, {.records = 3, .contents = {{1, 1}, {4, 1}, {3, 1}}}, Likeness::contents);
  EXPECT_EQ(std::tuple(other.missing, other.surplus, other.replaced), std::tuple(0, 0, true));
}

TEST(VerifyFeed, BurstsJustBeforeATimersNextCommit) {
  FeedPace pace;
  pace.update(Time{}, false);
  pace.aim_at_commit(Time{});
  pace.update(Time{} + secs(4), true);
  pace.update(Time{} + secs(9), true);
  pace.update(Time{} + secs(13), false);
  const double before = pace.share();
  EXPECT_EQ(pace.share_before_commit(), std::nullopt);
  pace.update(Time{} + millis(13600), false);
  pace.update(Time{} + secs(14), false);
  EXPECT_THAT(pace.share_before_commit(), Optional(before));
  EXPECT_GE(pace.share() - before, 0.35);
  EXPECT_LT(pace.share(), 1);
}

TEST(VerifyVerdict, AGapCountsOnlyIfItConcernsTheGuarantee) {
  RunResult run{.gaps = {{.hides_duplicates = false, .reason = "why"}}};
  run.pass_if_checked(Guarantee::at_most_once);
  EXPECT_EQ(run.verdict, RunResult::Verdict::passed);
  run.pass_if_checked(Guarantee::at_least_once);
  EXPECT_EQ(std::pair(run.verdict, run.reason), std::pair(RunResult::Verdict::not_judged, std::string("why")));
}

TEST(VerifyVerdict, ABaselineAloneDoesNotPassWhenNoFaultWasExercised) {
  using Verdict = RunResult::Verdict;
  Report report{.runs = {{.verdict = Verdict::passed}}};
  EXPECT_EQ(report.verdict(), Verdict::passed);
  report.runs.push_back({.verdict = Verdict::not_exercised});
  EXPECT_EQ(report.verdict(), Verdict::not_judged);
  report.runs.push_back({.verdict = Verdict::passed});
  EXPECT_EQ(report.verdict(), Verdict::passed);
  report.runs.push_back({.verdict = Verdict::not_judged});
  EXPECT_EQ(report.verdict(), Verdict::not_judged);
  report.allows_unjudged = true;
  EXPECT_EQ(report.verdict(), Verdict::passed);
  report.runs.push_back({.verdict = Verdict::failed});
  EXPECT_EQ(report.verdict(), Verdict::failed);
}

}  // namespace hw::verify::verify_test
