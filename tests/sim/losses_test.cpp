// The lists of lost records agree with the counts and the logs, also after elections have recovered some of them.
#include <algorithm>
#include <regex>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/console/lines/parse_line.h"
#include "tests/sim/random_actions.h"

namespace hw::tests::experiment::losses_test {
namespace {

using testing::HasSubstr;

std::string output_of(Run& run, const std::string& line) { return run.session.execute(scenario::parse_line(line).value()).output; }

std::int64_t sum_in(const std::string& text, const std::regex& number) {
  std::int64_t sum = 0;
  for (std::sregex_token_iterator each(text.begin(), text.end(), number, 1); each != std::sregex_token_iterator(); ++each)
    sum += std::stoll(*each);
  return sum;
}

void compare_lists_with_counts(Run& run, const Sequence& sequence, Verdicts& verdicts) {
  static const std::regex kListed(R"(  lost \S+ offsets \S+ \((\d+) records)");
  const auto snapshot = snapshot_of(run.session.cluster());
  for (const api::ProducerView& producer : snapshot->producers) {
    const std::int64_t lost = producer.ledger.acked_then_lost;
    verdicts.check("ledger", sum_in(output_of(run, "ledger " + producer.name), kListed) == lost, sequence);
    std::int64_t shown = 0;
    for (const api::LostView& records : producer.lost) shown += records.count;
    // The window has only the newest twenty runs.
    verdicts.check("window", producer.lost.size() < 20 ? shown == lost : shown <= lost, sequence);
  }
}

void try_lists(const Sequence& sequence, Verdicts& verdicts) {
  run_of(sequence, {.wait = [&](Run& run, Time until) {
           run.session.cluster().advance_to(until);
           compare_lists_with_counts(run, sequence, verdicts);
         }});
}

/// Broker 1 has none of the records, broker 2 has the first half, and broker 0 has all. Each of them leads in turn.
Sequence loss_and_recoveries(std::uint64_t /*seed*/) {
  Sequence sequence{
      .setup = {"cluster brokers=3", "topic create t assignment=0:1:2", "advance 2s", "freeze replica t-0 1"},
      .actions = {{"producer start q topic=t acks=1", 1}, {"kill broker 2", 1}, {"producer stop q", 1}, {"kill broker 0", 12}}};
  std::string leader = "1";
  for (const std::string next : {"2", "1", "0"}) {
    sequence.actions.insert(sequence.actions.end(),
                            {{"stop broker " + leader, 2}, {"start broker " + next, 5}, {"elect unclean t-0", 1}});
    leader = next;
  }
  return sequence;
}

TEST(LostRecords, TheListsAddUpToTheCounts) { try_seeds(seed_count(), try_lists).expect_all_hold({"ledger", "window"}); }

TEST(LostRecords, TheListsFollowAPartialRecoveryASecondLossAndAFullRecovery) {
  const auto run = run_of(loss_and_recoveries(1));
  EXPECT_EQ(std::ranges::count(run.world().events, EventKind::records_back, &Event::kind), 2);
  try_seeds(1, try_lists, loss_and_recoveries).expect_all_hold({"ledger", "window"});
}

TEST(LostRecords, WhyNamesTheNewLeadersLogEndAndNotTheStartOfALaterRun) {
  auto run = run_of({.setup = {"cluster brokers=2", "topic create t assignment=0:1", "produce t count=2", "advance 2s",
                               "freeze replica t-0 1", "produce t count=3 acks=1", "advance 1s", "produce t count=4 acks=1",
                               "advance 1s", "kill broker 0", "advance 12s"}});
  EXPECT_THAT(output_of(run, "why lost t-0"), testing::AllOf(HasSubstr("offsets 5–8"), HasSubstr("its log ended at offset 2,")));
}

TEST(LostRecords, WhySaysWhichRecordsAnElectionRecovered) {
  Sequence sequence = loss_and_recoveries(1);
  auto full = run_of(sequence);
  EXPECT_THAT(output_of(full, "why lost t-0 15"),
              testing::AllOf(HasSubstr("so they are recovered"), Not(HasSubstr("will truncate"))));
  sequence.actions.resize(7);
  auto partial = run_of(sequence);
  EXPECT_THAT(output_of(partial, "why lost t-0"), testing::AllOf(HasSubstr("recovered only 10 of the records: offsets 0–9"),
                                                                 HasSubstr("Broker 0 will truncate 11 of the records")));
  execute(partial.session.cluster(), "start broker 0");
  partial.session.cluster().advance_to(partial.world().now() + secs(10));
  EXPECT_THAT(output_of(partial, "why lost t-0"), HasSubstr("Broker 0 truncated 11 records"));
}

TEST(LostRecords, WhyDoesNotCreditAFormerIsrMemberWithLaterRecords) {
  auto run = run_of({.setup = {"cluster brokers=3", "topic create t assignment=0:1:2 unclean.leader.election.enable=true",
                               "producer start p topic=t acks=all", "advance 2s", "stop broker 2", "advance 2s", "stop broker 1",
                               "advance 2s", "kill broker 0", "start broker 2", "advance 15s"}});
  EXPECT_THAT(output_of(run, "why lost t-0"),
              testing::AllOf(HasSubstr("acknowledged 40 records"), HasSubstr("the ISR, which changed from 0,1 to 0,"),
                             HasSubstr("Broker 1 will truncate 20 of the records"), HasSubstr("until broker 0 returned")));
}

TEST(WhyAfterAFix, NamesTheMinIsrOfTheLossOrTheError) {
  for (const std::string set : {"set topic t min.insync.replicas=", "set broker default min.insync.replicas="}) {
    auto run = run_of({.setup = {"cluster brokers=2", "topic create t assignment=0:1", "stop broker 1", "advance 2s", set + "2",
                                 "advance 1s", "producer start p topic=t acks=all retries=0 enable.idempotence=false",
                                 "advance 1050ms", set + "1", "advance 2s"}});
    EXPECT_THAT(output_of(run, "why error p"), HasSubstr("[0], has fewer replicas than min.insync.replicas = 2"));
    for (const char* line : {"kill broker 0", "start broker 1", "advance 12s", "elect unclean t-0", "advance 1s"})
      output_of(run, line);
    output_of(run, set + "2");
    EXPECT_THAT(output_of(run, "why lost t-0"),
                testing::AllOf(HasSubstr("min.insync.replicas was 1"), HasSubstr("Use min.insync.replicas=2 instead of 1")));
  }
}

TEST(WhyAfterAFix, NamesTheReplicasOfTheLossAfterAReassignment) {
  auto run = run_of({.setup = {"cluster brokers=3", "topic create t assignment=0:1", "advance 2s", "freeze replica t-0 1",
                               "produce t count=3 acks=1", "advance 1s", "kill broker 0", "advance 12s", "reassign t-0 replicas=2",
                               "advance 5s"}});
  EXPECT_THAT(output_of(run, "why lost t-0"), testing::AllOf(HasSubstr("Broker 1 had not replicated"), HasSubstr("Use acks=all")));
}

TEST(WhyAfterAFix, DoesNotAdviseADeliveryTimeoutThatIsAlreadySet) {
  auto run = run_of({.setup = {"cluster brokers=2", "topic create t assignment=0", "producer start p topic=t rate=1/s",
                               "advance 2s", "kill broker 0", "advance 125s", "start broker 0", "advance 20s"}});
  EXPECT_THAT(output_of(run, "why error p"), testing::AllOf(HasSubstr("higher than the duration of the outage"),
                                                            testing::Not(HasSubstr("higher than the time needed to fence"))));
}

TEST(WhyAfterAFix, NamesTheEffectiveMinIsrAtWhichWritesResumed) {
  auto run = run_of({.setup = {"cluster brokers=2", "topic create t assignment=0:1 min.insync.replicas=3", "stop broker 1",
                               "advance 2s", "producer start p topic=t acks=all", "advance 2s", "start broker 1", "advance 20s"}});
  EXPECT_GT(snapshot_of(run.session.cluster())->producers.front().ledger.acked, 0);
  EXPECT_THAT(output_of(run, "why error p"), HasSubstr("limited to the replication factor, which is 2"));
}

}  // namespace
}  // namespace hw::tests::experiment::losses_test
