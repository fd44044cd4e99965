// A fix works: each fix of `why lost`, `why error` and `why leader` is carried out as a user would read it, in a rerun or on a
// copy.
#include <fmt/ranges.h>
#include <algorithm>
#include <regex>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "core/analysis/why.h"
#include "core/api/snapshot_lookup.h"
#include "core/cluster/top/client_waits.h"
#include "core/console/lines/parse_line.h"
#include "tests/sim/random_actions.h"

namespace hw::tests::experiment::fixes_test {
namespace {

using history::WhyRole;
using history::WhyStep;
using history::WhySteps;
using Plant = void (*)(WhySteps&);

std::string sentence_of(const WhyStep& step) { return render(step.text, step.args); }

std::vector<std::string> matches_in(const std::string& text, const char* pattern) {
  const std::regex expression(pattern);
  return {std::sregex_token_iterator(text.begin(), text.end(), expression, 1), std::sregex_token_iterator()};
}

// --- why lost ---

/// The sequence with the settings that the sentence names, in force from the start.
Sequence with_fix(Sequence sequence, const std::string& sentence) {
  const auto drop = [&sequence](const char* words) {
    for (Action& action : sequence.actions)
      if (action.command.contains(words)) action.command.clear();
  };
  if (sentence.starts_with("Use acks=all"))
    sequence.setup[3] = std::regex_replace(sequence.setup[3], std::regex("acks=1"), "acks=all");
  for (const std::string& setting : matches_in(sentence, "(min.insync.replicas=\\d)")) {
    sequence.setup[1] = std::regex_replace(sequence.setup[1], std::regex("min.insync.replicas=\\d"), setting);
    drop("min.insync.replicas");
  }
  if (sentence.starts_with("Set unclean.leader.election.enable=false")) drop("unclean");
  return sequence;
}

Run run_until_recovered(const Sequence& sequence) {
  Run run = run_of(sequence);
  run.session.cluster().advance_to(run.world().now() + secs(40));
  return run;
}

void try_fixes_of_losses(const Sequence& sequence, Plant plant, Verdicts& verdicts) {
  const Run run = run_until_recovered(sequence);
  for (const LostRun& lost : run.world().ledger.lost_runs()) {
    // A later loss of the same offset hides this one from `why lost`.
    WhySteps steps = history::why_lost(run.world(), {"t", lost.tp.partition.v}, lost.first).value();
    const auto told = std::ranges::find(steps, WhyRole::told, &WhyStep::role);
    if (told->at != lost.acked_first || told->client.producer != lost.producer) continue;
    if (plant != nullptr) plant(steps);
    verdicts.check("a loss has a fix", steps.back().role == WhyRole::remedy, sequence);
    for (const WhyStep& step : steps) {
      if (step.role != WhyRole::remedy) continue;
      const Run rerun = run_until_recovered(with_fix(sequence, sentence_of(step)));
      // A record that waits for its acknowledgement may be acknowledged later than it was, but not after the election.
      const Time until = std::max(lost.acked_last, run.world().event(lost.election)->time);
      const bool still_lost = std::ranges::any_of(rerun.world().ledger.lost_runs(), [&](const LostRun& other) {
        return other.tp == lost.tp && other.producer == lost.producer && other.acked_last >= lost.acked_first &&
               other.acked_first <= until && rerun.world().event(other.election)->time <= until + secs(1);
      });
      verdicts.check(std::string(step.text.name()), !still_lost, sequence,
                     fmt::format("t-{} {}: {}", lost.tp.partition.v, lost.first.v, sentence_of(step)));
    }
  }
}

// --- why error ---

/// Whether a new producer with the same acks gets a record acknowledged.
bool accepts_record(Cluster cluster, std::vector<std::string> commands, TopicPartition id, bool acks_all,
                    const std::string& asker) {
  execute(cluster, fmt::format("producer start probe topic=t partition={} rate=1/s acks={} enable.idempotence=false",
                               id.partition.v, acks_all ? "all" : "1"));
  // It may try a paused broker first, and wait for request.timeout.ms.
  for (int second = 0; second < 160; ++second) {
    type_due_commands(cluster, commands);
    cluster.advance_to(cluster.now() + secs(1));
    if (cluster.world().ledger.sums(cluster.world().producers.back().index).acked > 0) return true;
  }
  // A new client can keep asking a cut-off broker for the leader. It then says nothing of the fix, but the client that asked does.
  const World& world = cluster.world();
  if (client_waits::present(world, ClientIndex{world.producers.back().index}).value_or(api::ClientWait{}).obstacle.reason !=
      api::StallReason::stale_leader)
    return false;
  const ProducerIndex client = std::ranges::find(world.producers, asker, &Producer::name)->index;
  return client_records::of(world, client).progress_of(client_records::key_of(id.partition.v)) > world.now() - secs(10);
}

void try_delivery_timeout(const Sequence& sequence, const WhyStep& step, const std::string& producer, Verdicts& verdicts) {
  // The sentence asks for more than the 9 s or 18 s of a session, unless it adds that the whole outage must be covered.
  Sequence longer = sequence;
  std::string& start = longer.setup[producer == "p" ? 2 : 3];
  start = start.substr(0, start.find(" delivery.timeout.ms"));
  start +=
      !sentence_of(step).contains("outage") && step.because.empty() ? " delivery.timeout.ms=40000" : " delivery.timeout.ms=1000000";
  start += " request.timeout.ms=4000";
  const Run rerun = run_until_recovered(longer);
  const bool fails_again = std::ranges::any_of(rerun.world().events, [&step](const auto& event) {
    const bool is_failure = event->kind == EventKind::produce_error && render(event->title, event->args).ends_with(" failed");
    return is_failure && event->client == step.client && event->partition == step.partition && event->time <= step.at + secs(32);
  });
  verdicts.check(std::string(step.text.name()), !fails_again, sequence, producer);
}

void try_fixes_of_errors(const Sequence& sequence, Plant plant, Verdicts& verdicts) {
  Run run = run_of(sequence);
  for (const std::string producer : {"p", "q"}) {
    scenario::Answer answer = run.session.execute(scenario::parse_line("why error " + producer).value());
    if (plant != nullptr) plant(answer.why);
    for (auto step = answer.why.begin(); step != answer.why.end(); ++step) {
      if (sentence_of(*step).starts_with("Set delivery.timeout.ms")) try_delivery_timeout(sequence, *step, producer, verdicts);
      // A fix of a delay ends no error.
      if (step->finding != history::Finding::fix || std::ranges::count(answer.why, history::Finding::delay, &WhyStep::finding) > 0)
        continue;
      std::vector<std::string> commands{step->args.front().english()};
      for (auto next = step + 1; next != answer.why.end() && next->finding == history::Finding::fix_goes_on; ++next)
        commands.push_back(next->args.front().english());
      const bool acks_all = producer == "p" && !commands.back().starts_with("producer set");
      const std::string details = fmt::format("{} t-{}: {}", producer, step->partition.partition.v, commands);
      verdicts.check("a printed fix", accepts_record(run.session.cluster(), commands, step->partition, acks_all, producer),
                     sequence, details);
    }
  }
}

// --- why leader ---

/// A broker can lead exactly if a preferred election makes it the leader once it is first in the replica list.
void try_answers_about_leaders(const Sequence& sequence, Verdicts& verdicts) {
  const Run run = run_of(sequence);
  for (const BrokerId broker : {BrokerId{0}, BrokerId{1}, BrokerId{2}}) {
    const WhySteps steps = history::why_leader(run.world(), {"t", 0}, broker).value();
    const bool can = std::ranges::any_of(steps, [](const WhyStep& step) {
      return step.text == "why.leader.can_lead"_msg || step.text == "why.leader.can_succeed"_msg ||
             step.text == "why.leader.leads"_msg;
    });

    Cluster copy = run.session.cluster();
    if (!execute(copy, fmt::format("reassign t-0 replicas={},{},{}", broker.v, (broker.v + 1) % 3, (broker.v + 2) % 3))) continue;
    execute(copy, "elect preferred t-0");
    const bool leads = partitions_of(copy.world()).front()->now().leader == broker;
    verdicts.check("can lead", can == (leads && copy.world().broker(broker)->state == ProcessState::running), sequence,
                   std::to_string(broker.v));
  }
}

Verdicts try_fixes(std::uint64_t seeds, Plant plant = nullptr) {
  return try_seeds(seeds, [plant](Sequence sequence, Verdicts& verdicts) {
    // With the default of two minutes, few records would expire.
    if (sequence.seed % 4 == 0) sequence.setup[2] += " delivery.timeout.ms=8000 request.timeout.ms=4000";
    try_fixes_of_losses(sequence, plant, verdicts);
    try_fixes_of_errors(sequence, plant, verdicts);
    try_answers_about_leaders(sequence, verdicts);
  });
}

TEST(Fixes, EachFixRemovesTheLossOrTheError) {
  try_fixes(seed_count())
      .expect_all_hold({"why.lost.fix.acks_all", "why.lost.fix.no_unclean_election", "a printed fix",
                        "why.producer.fix.raise_delivery_timeout", "can lead"});
}

TEST(Fixes, TheExperimentRejectsAFixThatIgnoresOtherFaults) {
  const Verdicts verdicts = try_fixes(200, [](WhySteps& steps) {
    std::erase_if(steps, [](const WhyStep& step) { return step.finding == history::Finding::fix_goes_on; });
    for (WhyStep& step : steps)
      if (step.text == "why.lost.fix.acks_all"_msg) step.text = "why.lost.fix.no_unclean_election"_msg;
  });
  EXPECT_TRUE(verdicts.has_failure_of("a printed fix"));
  EXPECT_TRUE(verdicts.has_failure_of("why.lost.fix.no_unclean_election"));
}

}  // namespace
}  // namespace hw::tests::experiment::fixes_test
