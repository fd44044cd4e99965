// A fix works: each fix of `why lost`, `why error` and `why leader` is carried out as a user would read it, in a rerun or on a
// copy.
#include <algorithm>
#include <regex>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "core/analysis/why.h"
#include "core/api/snapshot_lookup.h"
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
      if (action.command.find(words) != std::string::npos) action.command.clear();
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

void remove_slowdowns(Cluster& cluster, BrokerId broker, TopicPartition id) {
  execute(cluster, fmt::format("lag broker {} 0s", broker.v));
  execute(cluster, fmt::format("thaw replica t-{} {}", id.partition.v, broker.v));
  for (const std::string other : {"0", "1", "2", "controller"})
    if (other != std::to_string(broker.v)) execute(cluster, fmt::format("heal {}<->{}", broker.v, other));
}

/// Does what the sentence says about brokers. It returns false if it says nothing about them.
bool repair_brokers(Cluster& cluster, const WhyStep& step, bool has_further_repairs) {
  const std::string sentence = sentence_of(step);
  const PartitionState state = cluster.world().meta.state(step.partition);
  if (sentence.starts_with("Restore a broker in the partition's ISR or ELR")) {
    // The further repairs say which one, unless any will do.
    const std::vector<BrokerId>& members = state.isr.empty() ? state.elr : state.isr;
    if (!members.empty()) restore(cluster, has_further_repairs ? members.front() : members.back());
    return true;
  }
  const std::vector<std::string> named = matches_in(sentence, "^(?:Restore|Bring) brokers? ([\\d,]+)");
  for (const BrokerId id : state.replicas) {
    const bool is_named = !named.empty() && named.front().find(std::to_string(id.v)) != std::string::npos;
    const bool stalls = sentence.starts_with("Restore the follower that stopped") && contains(state.isr, id) && id != state.leader;
    const bool catches_up = sentence.starts_with("Let the running followers") && !contains(state.isr, id);
    if (is_named || stalls) restore(cluster, id);
    if (stalls || catches_up || (is_named && sentence.find("back in sync") != std::string::npos))
      remove_slowdowns(cluster, id, step.partition);
  }
  return !named.empty() || sentence.starts_with("Restore the follower") || sentence.starts_with("Let the running");
}

/// Does what the sentence says. It returns false if the test does not know how.
bool carry_out(Cluster& cluster, const WhyStep& step, const std::string& producer, bool has_further_repairs) {
  const std::string sentence = sentence_of(step);
  if (sentence.starts_with("Heal the link")) return execute(cluster, "heal");
  if (sentence.starts_with("Use acks=1"))
    return execute(cluster, fmt::format("producer set {} acks=1 enable.idempotence=false", producer));
  if (sentence.starts_with("Set unclean.leader")) return execute(cluster, "set topic t unclean.leader.election.enable=true");
  for (const std::string& limit : matches_in(sentence, "^Set min.insync.replicas below (\\d)"))
    return execute(cluster, fmt::format("set topic t min.insync.replicas={}", std::max(1, std::stoi(limit) - 1)));
  return repair_brokers(cluster, step, has_further_repairs);
}

/// Whether a new producer with the same acks gets a record acknowledged.
bool accepts_record(Cluster& cluster, TopicPartition id, bool acks_all) {
  execute(cluster,
          fmt::format("producer start probe topic=t partition={} rate=1/s acks={}", id.partition.v, acks_all ? "all" : "1"));
  // It may try a paused broker first, and wait for request.timeout.ms.
  for (int tries = 0; tries < 20; ++tries) {
    cluster.advance_to(cluster.now() + secs(5));
    if (snapshot_of(cluster)->producers.back().ledger.acked > 0) return true;
  }
  return false;
}

void try_delivery_timeout(const Sequence& sequence, const WhyStep& step, const std::string& producer, Verdicts& verdicts) {
  // The sentence asks for more than the 9 s or 18 s of a session, unless it adds that the whole outage must be covered.
  Sequence longer = sequence;
  std::string& start = longer.setup[producer == "p" ? 2 : 3];
  start = start.substr(0, start.find(" delivery.timeout.ms"));
  start += sentence_of(step).find("outage") == std::string::npos && step.because.empty() ? " delivery.timeout.ms=40000"
                                                                                         : " delivery.timeout.ms=1000000";
  start += " request.timeout.ms=4000";
  const Run rerun = run_until_recovered(longer);
  const bool fails_again = std::ranges::any_of(rerun.world().events, [&step](const auto& event) {
    const bool is_failure = event->kind == EventKind::produce_error && render(event->title, event->args).ends_with(" failed");
    return is_failure && event->client == step.client && event->partition == step.partition && event->time <= step.at + secs(32);
  });
  verdicts.check(std::string(step.text.name()), !fails_again, sequence, producer);
}

void try_fix_of_error(const Sequence& sequence, Cluster cluster, const WhySteps& steps, std::size_t index, Verdicts& verdicts) {
  const WhyStep& step = steps[index];
  const std::string producer = step.client.producer.v == 0 ? "p" : "q";
  const std::string sentence = sentence_of(step);
  // These concern duplicates and retries, not the error. tests/unit/history_why_test.cpp tries them.
  if (sentence.starts_with("No action needed") || sentence.starts_with("Set enable.idempotence") ||
      sentence.starts_with("Use acks=all"))
    return;
  if (sentence.starts_with("Set delivery.timeout.ms")) return try_delivery_timeout(sequence, step, producer, verdicts);
  const bool has_further = index + 1 < steps.size() && steps[index + 1].text == "why.fix.further_repairs"_msg;
  const std::string further = has_further ? steps[index + 1].args.front().english() : "";
  bool understood = carry_out(cluster, step, producer, has_further);
  // Kafka rejects a setting or an election until the brokers and controllers are back, so those commands are tried again.
  for (int attempt = 0; attempt < 2; ++attempt) {
    if (sentence.starts_with("Set ")) understood = carry_out(cluster, step, producer, has_further);
    for (const std::string& command : matches_in(further, " ?([^;]+)")) execute(cluster, command);
    cluster.advance_to(cluster.now() + secs(30));
  }
  // KRaft looks for unclean elections every five minutes.
  const bool elects = sentence.starts_with("Set unclean") || sentence.starts_with("Restore a broker in");
  if (sentence.starts_with("Set unclean")) cluster.advance_to(cluster.now() + secs(300));
  const bool acks_all = producer == "p" && !elects && !sentence.starts_with("Use acks=1");
  verdicts.check(std::string(step.text.name()), understood && accepts_record(cluster, step.partition, acks_all), sequence,
                 fmt::format("{} t-{}: {} + {}", producer, step.partition.partition.v, sentence, further));
}

void try_fixes_of_errors(const Sequence& sequence, Plant plant, Verdicts& verdicts) {
  const Run run = run_of(sequence);
  for (const char* producer : {"p", "q"}) {
    Result<WhySteps> steps = history::why_error(run.world(), producer);
    if (!steps) continue;
    if (plant != nullptr) plant(steps.value());
    for (std::size_t i = 0; i < steps.value().size(); ++i)
      if (steps.value()[i].role == WhyRole::remedy && steps.value()[i].text != "why.fix.further_repairs"_msg)
        try_fix_of_error(sequence, run.session.cluster(), steps.value(), i, verdicts);
  }
}

// --- why leader ---

/// After the suggested commands, a follower of a running leader is in the ISR.
void try_repairs_of_replica(const Sequence& sequence, Cluster copy, const WhySteps& steps, Verdicts& verdicts) {
  if (steps.back().text != "why.leader.fix.catch_up"_msg) return;
  const BrokerId leader = partitions_of(copy.world()).front()->now().leader;
  for (const WhyStep& step : steps)
    for (const std::string& line : matches_in(sentence_of(step), "^Run: (.*)"))
      for (const std::string& command : matches_in(line, " ?([^;]+)")) execute(copy, command);
  bool joined = false;
  for (int second = 0; second < 60 && !joined; ++second) {
    copy.advance_to(copy.now() + secs(1));
    const PartitionState& state = partitions_of(copy.world()).front()->now();
    // A leader that is about to be replaced raises a new question.
    if (state.leader != leader) return;
    joined = contains(state.isr, steps.back().broker);
  }
  verdicts.check("catches up", joined, sequence, std::to_string(steps.back().broker.v));
}

/// A broker can lead exactly if a preferred election makes it the leader once it is first in the replica list.
void try_answers_about_leaders(const Sequence& sequence, Verdicts& verdicts) {
  const Run run = run_of(sequence);
  for (const BrokerId broker : {BrokerId{0}, BrokerId{1}, BrokerId{2}}) {
    const WhySteps steps = history::why_leader(run.world(), {"t", 0}, broker).value();
    const bool can = std::ranges::any_of(steps, [](const WhyStep& step) {
      return step.text == "why.leader.can_lead"_msg || step.text == "why.leader.can_succeed"_msg ||
             step.text == "why.leader.leads"_msg;
    });
    try_repairs_of_replica(sequence, run.session.cluster(), steps, verdicts);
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
      .expect_all_hold({"why.lost.fix.acks_all", "why.lost.fix.no_unclean_election", "why.producer.fix.restore_brokers_for_min_isr",
                        "why.producer.fix.let_followers_catch_up", "why.producer.fix.lower_min_isr", "why.producer.fix.use_acks_1",
                        "why.producer.fix.restore_isr_or_elr_broker", "why.producer.fix.restore_stalled_follower",
                        "why.producer.fix.raise_delivery_timeout", "why.wait.fix.restore_broker", "can lead", "catches up"});
}

TEST(Fixes, TheExperimentRejectsAFixThatIgnoresOtherFaults) {
  const Verdicts verdicts = try_fixes(200, [](WhySteps& steps) {
    std::erase_if(steps, [](const WhyStep& step) { return step.text == "why.fix.further_repairs"_msg; });
    for (WhyStep& step : steps)
      if (step.text == "why.lost.fix.acks_all"_msg) step.text = "why.lost.fix.no_unclean_election"_msg;
  });
  EXPECT_TRUE(verdicts.has_failure_of("why.producer.fix.lower_min_isr"));
  EXPECT_TRUE(verdicts.has_failure_of("why.lost.fix.no_unclean_election"));
}

}  // namespace
}  // namespace hw::tests::experiment::fixes_test
