// The whole answers of `why`, as the console prints them, after several faults at once. The oracles only rerun or continue the
// simulation, and read its acknowledgements and leaders.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <regex>
#include <string>
#include <vector>

#include "core/analysis/why.h"
#include "core/base/words.h"
#include "core/cluster/settings/rules.h"
#include "core/console/lines/parse_line.h"
#include "tests/sim/random_actions.h"

namespace hw::tests::experiment::answers_test {
namespace {

using history::WhyStep;
using scenario::Answer;
using Plant = void (*)(Answer&);

Answer ask(Run& run, const std::string& line) { return run.session.execute(scenario::parse_line(line).value()); }

const Partition& partition_of(const World& world, PartitionIndex index) {
  return *partitions_of(world).at(static_cast<std::size_t>(index.v));
}

/// With a spare broker, so that a partition can go offline while others work.
Sequence with_two_replicas(Sequence sequence) {
  sequence.setup[1] = std::regex_replace(sequence.setup[1], std::regex("assignment=\\S+"), "assignment=0:1,1:2");
  return sequence;
}

/// Every session has timed out by then, so a stall is no longer a failover that is still under way.
Run settled_run(const Sequence& sequence, const RunOptions& options = {}) {
  Run run = run_of(sequence, options);
  run.session.cluster().advance_to(run.world().now() + secs(75));
  return run;
}

// --- Causes ---

bool has_recent_ack(const World& world, PartitionIndex partition) {
  bool found = false;
  world.ledger.fates().for_each([&](std::int64_t, const BatchFate& fate) {
    found = found || (fate.producer.v == 0 && fate.tp.partition == partition && fate.told == BatchFate::Told::acked &&
                      world.now() - fate.told_at < secs(40));
  });
  return found;
}

/// A repair can be needed too, because it decides which replica fails last. It is not a cause that an operator looks for.
bool is_failure(const Action& action) {
  return std::regex_search(action.command, std::regex("^(kill|stop|pause|cut|isolate|freeze|lag .* 20s)"));
}

/// `holds` is true of the run. A failure is needed if it is false without that one.
template <class Holds>
void check_needed(const char* claim, const Sequence& sequence, const Run& run, const Answer& answer, Verdicts& verdicts,
                  const Holds& holds) {
  Actions named;
  for (const WhyStep& step : answer.why)
    if (run.action_of.contains(step.event)) named.insert(run.action_of.at(step.event));
  for (std::size_t i = 0; i < sequence.actions.size(); ++i) {
    if (!is_failure(sequence.actions[i]) || run.rejected.contains(i)) continue;
    if (!holds(settled_run(sequence, {{i}, &run}).world()))
      verdicts.check(claim, named.contains(i), sequence, sequence.actions[i].command + "\n" + answer.output);
  }
}

void try_causes(const Sequence& sequence, Plant plant, Verdicts& verdicts) {
  Run run = settled_run(sequence);
  const auto answer_to = [&](const std::string& line) {
    Answer answer = ask(run, line);
    if (plant != nullptr) plant(answer);
    return answer;
  };
  if (const Partition& first = partition_of(run.world(), PartitionIndex{0}); first.now().leader.v < 0)
    check_needed("offline", sequence, run, answer_to(fmt::format("why event {}", first.leader_event.v)), verdicts,
                 [](const World& world) { return partition_of(world, PartitionIndex{0}).now().leader.v < 0; });
  const Answer answer = answer_to("why error p");
  const PartitionIndex partition = answer.ok ? answer.why.back().partition.partition : PartitionIndex{-1};
  if (partition.v >= 0 && !has_recent_ack(run.world(), partition))
    check_needed("stall", sequence, run, answer, verdicts, [&](const World& world) { return !has_recent_ack(world, partition); });
}

Verdicts try_causes(std::uint64_t seeds, Plant plant = nullptr) {
  return try_seeds(seeds, [plant](const Sequence& sequence, Verdicts& verdicts) {
    try_causes(sequence.seed % 2 == 0 ? sequence : with_two_replicas(sequence), plant, verdicts);
  });
}

TEST(Answers, NameEveryFailureThatWasNeeded) {
  // In these, the answer omits a failure that only decided where a leader, the controller or the client's metadata ended up.
  try_causes(seed_count()).expect_all_hold({"offline", "stall"}, {3099, 3304, 3396, 3614, 4318, 4618, 4679, 4892});
}

TEST(Answers, TheExperimentRejectsNamingOnlyTheLatestFailure) {
  const Verdicts verdicts = try_causes(60, [](Answer& answer) {
    const auto latest = std::find_if(answer.why.rbegin(), answer.why.rend(), [](const WhyStep& step) { return step.is_action; });
    for (auto step = latest; step != answer.why.rend(); ++step)
      if (step != latest) step->event = EventSeq{0};
  });
  EXPECT_TRUE(verdicts.has_failure_of("offline"));
  EXPECT_TRUE(verdicts.has_failure_of("stall"));
}

// --- Fixes ---

/// Each printed fix must work by itself. Without any, the answer must rightly say that waiting is enough.
template <class Done>
bool follow(const Cluster& start, const Answer& answer, const Done& is_done) {
  std::vector<std::vector<std::string>> fixes = printed_fixes(answer.output);
  if (std::ranges::count(answer.why, history::Finding::end_of_wait, &WhyStep::finding) > 0) fixes.emplace_back();
  if (fixes.empty()) return false;
  return std::ranges::all_of(fixes, [&](std::vector<std::string> commands) {
    Cluster cluster = start;
    for (int look = 0; look < 720 && !is_done(cluster.world()); ++look) {
      type_due_commands(cluster, commands);
      cluster.advance_to(cluster.now() + millis(250));
    }
    return is_done(cluster.world());
  });
}

void try_leader_fixes(const Sequence& sequence, Verdicts& verdicts) {
  Run run = run_of(sequence);
  for (const BrokerId broker : {BrokerId{0}, BrokerId{1}, BrokerId{2}}) {
    const Answer answer = ask(run, fmt::format("why leader t-0 {}", broker.v));
    if (answer.output.contains("is the leader of")) continue;
    const auto leads = [&](const World& world) {
      return partition_of(world, PartitionIndex{0}).now().leader == broker && world.broker(broker)->working();
    };
    verdicts.check("the broker leads", follow(run.session.cluster(), answer, leads), sequence, answer.output);
  }
}

void try_offline_fixes(const Sequence& sequence, Verdicts& verdicts) {
  Run run = settled_run(sequence);
  const Partition& partition = partition_of(run.world(), PartitionIndex{0});
  if (partition.now().leader.v >= 0) return;
  const Answer answer = ask(run, fmt::format("why event {}", partition.leader_event.v));
  const auto is_online = [](const World& world) { return partition_of(world, PartitionIndex{0}).now().leader.v >= 0; };
  verdicts.check("the partition returns", follow(run.session.cluster(), answer, is_online), sequence, answer.output);
}

void try_more_replicas(const Sequence& sequence, Verdicts& verdicts) {
  Run run = settled_run(sequence);
  const Answer answer = ask(run, "why error p");
  for (const WhyStep& step : answer.why) {
    if (!step.text.name().starts_with("why.lasting.replicas_")) continue;
    Sequence changed = sequence;
    changed.setup[1] = std::regex_replace(changed.setup[1], std::regex("assignment=\\S+"), "assignment=0:1:2,1:2:0");
    const Run rerun = settled_run(changed, {{}, &run});
    const PartitionState& state = partition_of(rerun.world(), step.partition.partition).now();
    const std::int32_t min_isr = *rerun.world().meta.find("t")->config.min_isr;
    const bool holds = step.text == "why.lasting.replicas_for_min_isr"_msg ? std::ssize(state.isr) >= min_isr : state.leader.v >= 0;
    verdicts.check(std::string(step.text.name()), holds, sequence, answer.output);
  }
}

TEST(Answers, TheCommandsOfAFixWorkAsPrinted) {
  try_seeds(seed_count(),
            [](const Sequence& three, Verdicts& verdicts) {
              const Sequence two = with_two_replicas(three);
              try_leader_fixes(three.seed % 2 == 0 ? three : two, verdicts);
              try_offline_fixes(two, verdicts);
              try_more_replicas(two, verdicts);
            })
      .expect_all_hold(
          {"the broker leads", "the partition returns", "why.lasting.replicas_for_min_isr", "why.lasting.replicas_to_stay_online"});
}

// --- Outcomes ---

Run lagging_run(const std::string& acks, const std::string& lag) {
  return run_of(
      {.setup = {"cluster brokers=3", "topic create t partitions=6 replication=3",
                 "producer start p topic=t key=sequence rate=10/s acks=" + acks, "consumer start c group=g topic=t", "advance 5s"},
       .actions = {{"lag broker 1 " + lag, 30}}});
}

TEST(Answers, ExplainTheQueueAtEveryMomentOfASteadyLag) {
  auto run = lagging_run("all", "950ms");
  for (int moment = 0; moment < 20; ++moment) {
    ask(run, "advance 370ms");
    const std::string output = ask(run, "why error p").output;
    for (const char* words :
         {"delayed by 950 ms", "add up in a queue", "Run: lag broker 1 0s", "max.in.flight.requests.per.connection=1"})
      EXPECT_THAT(output, testing::HasSubstr(words)) << moment;
  }
}

TEST(Answers, ExplainDelayedReadsAtEveryMomentOfASteadyLag) {
  auto run = lagging_run("1", "4600ms");
  for (int moment = 0; moment < 20; ++moment) {
    ask(run, "advance 370ms");
    EXPECT_THAT(ask(run, "why error c").output,
                testing::AllOf(testing::HasSubstr("only up to the high watermark"), testing::HasSubstr("Run: lag broker 1 0s")));
    EXPECT_FALSE(ask(run, "why error p").ok) << "acks=1 does not wait for the follower";
  }
}

// --- Kafka versions ---

struct Concept {
  const char* pattern;
  KafkaVersion since;
};

/// Events are left out, because they are the event log's own lines.
void try_terms(const Sequence& sequence, Verdicts& verdicts) {
  static const std::vector<Concept> kConcepts{{"ELR|last known leader", {4, 1}},
                                              {"only later|high watermark cannot advance", {3, 7}},
                                              {"fence[sd]? (an|that|it\\b)|but fenced|quorum|voter|broker\\.session", {3, 3}},
                                              {"KIP-360|cooperative|group\\.instance\\.id", {2, 5}},
                                              {"delivery\\.timeout", {2, 1}},
                                              {"[Ii]dempoten", {0, 11}}};
  Run run = run_of(sequence);
  std::vector<std::string> questions{"why error p",  "why error q",      "why error c",
                                     "why lost t-0", "why leader t-0 0", "why leader t-1 0"};
  for (const auto& event : run.world().events)
    if (event->kind == EventKind::produce_error) questions.push_back(fmt::format("why event {}", event->seq.v));
  questions.resize(std::min<std::size_t>(questions.size(), 12));
  for (const std::string& question : questions) {
    for (const WhyStep& step : ask(run, question).why) {
      const std::string sentence = render(step.text, step.args) + "; " + render(step.because, step.args);
      for (const Concept& concept_row : kConcepts)
        if (step.event.v == 0 && run.world().preset.version < concept_row.since)
          verdicts.check(run.world().preset.name, !std::regex_search(sentence, std::regex(concept_row.pattern)), sequence,
                         sentence);
    }
  }
}

TEST(Answers, UseOnlyTheConceptsOfThePreset) {
  for (const std::string& preset : preset_names()) {
    if (find_preset(preset)->has(Rule::elr)) continue;
    try_seeds(seed_count() / 5, [&preset](Sequence sequence, Verdicts& verdicts) {
      sequence.setup[0] =
          fmt::format("cluster brokers=3 racks=a,a,b preset={} seed={} offsets.topic.num.partitions=1", preset, sequence.seed);
      sequence.setup.emplace_back("consumer start c group=g topic=t");
      try_terms(sequence, verdicts);
    }).expect_all_hold({preset});
  }
}

}  // namespace
}  // namespace hw::tests::experiment::answers_test
