// The actions that the caption names are enough for its effect, and none of them is superfluous. The oracle only reruns the
// simulation with fewer actions.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>
#include <cmath>

#include <random>
#include <regex>

#include "core/base/search.h"
#include "core/explain/situation.h"
#include "tests/sim/random_actions.h"

namespace hw::tests::experiment::caption_causes {
namespace {

using explain::Claim;
using explain::ClaimKind;
using Lines = std::vector<std::string>;

/// It is empty for a command that repairs nothing.
std::string failures_repaired_by(const std::string& command) {
  std::smatch found;
  if (std::regex_match(command, found, std::regex("start broker (\\d)")))
    return fmt::format("(kill|stop) broker {}.*", found.str(1));
  if (std::regex_match(command, found, std::regex("resume broker (\\d)"))) return "pause broker " + found.str(1);
  if (std::regex_match(command, found, std::regex("(lag broker \\d) 0s"))) return found.str(1) + " [^0].*";
  if (std::regex_match(command, found, std::regex("consumer start (\\w) .*"))) return "consumer (kill|stop) " + found.str(1);
  return command == "heal" ? "(cut|isolate) .*" : "";
}

std::string repair_of(const std::string& failure) {
  for (const auto& [pattern, repair] :
       std::initializer_list<std::pair<const char*, const char*>>{{"(?:kill|stop) broker (\\d).*", "start broker $1"},
                                                                  {"pause broker (\\d)", "resume broker $1"},
                                                                  {"(lag broker \\d) [^0].*", "$1 0s"},
                                                                  {"(cut|isolate) .*", "heal"}})
    if (std::regex_match(failure, std::regex(pattern)))
      return std::regex_replace(failure, std::regex(pattern), repair, std::regex_constants::format_first_only);
  return {};
}

/// One to four clicks on a cluster like the default one. A third of the later ones repair an earlier failure.
Sequence clicks_of(std::uint64_t seed) {
  std::mt19937_64 random(seed);
  const auto pick = [&]<class T>(const std::vector<T>& from) { return from[random() % from.size()]; };
  Sequence out{seed,
               {fmt::format("cluster brokers=3 seed={} offsets.topic.num.partitions=1", seed),
                fmt::format("topic create t assignment=0:1:2,1:2:0,2:0:1 min.insync.replicas={}", 1 + random() % 2),
                "producer start p topic=t rate=6/s key=sequence acks=" + pick(Lines{"all", "all", "1"}),
                "consumer start c group=g topic=t", "consumer start d group=g topic=t", "advance 10s"}};
  const Lines patterns{"kill broker {0}",
                       "kill broker {0}",
                       "kill broker {0} lose=3",
                       "stop broker {0}",
                       "stop broker {0}",
                       "pause broker {0}",
                       "lag broker {0} 2s",
                       "lag broker {0} 50s",
                       "cut {0}<->{1}",
                       "isolate broker {0}",
                       "set topic t min.insync.replicas={2}",
                       "set topic t unclean.leader.election.enable=true",
                       "elect unclean t",
                       "elect preferred t",
                       "consumer kill {3}",
                       "consumer stop {3}",
                       "consumer start e group=g topic=t"};
  for (std::uint64_t left = 1 + random() % 4; left > 0; --left) {
    const std::uint64_t first = random() % 3;
    const std::uint64_t second = (first + 1 + random() % 2) % 3;
    const std::string repair = !out.actions.empty() && random() % 3 == 0 ? repair_of(pick(out.actions).command) : "";
    const std::string pattern = pick(patterns);
    const std::string consumer = pick(Lines{"c", "d"});
    out.actions.push_back({repair.empty() ? fmt::format(fmt::runtime(pattern), first, second, first + 1, consumer) : repair,
                           pick(std::vector{1, 3, 12, 25, 50})});
  }
  return out;
}

/// Its causes point into the cluster's events.
explain::Situation situation_in(const Cluster& cluster) {
  const World& world = cluster.world();
  const auto snapshot = snapshot_of(cluster);
  const explain::EventLog log{world.events.size(), [&world](std::size_t at) -> const Event& { return *world.events[at]; }};
  return explain::situation_of(*snapshot, explain::recent_events_of(log, *snapshot));
}

/// The claims of the caption that say what the actions have done. The others are about the whole run, or about what comes next.
std::vector<ClaimKind> effects_in(const explain::Situation& situation) {
  using enum ClaimKind;
  std::vector<ClaimKind> kinds;
  if (situation.headline) kinds.push_back(situation.headline->kind);
  for (const Claim& claim : situation.line) kinds.push_back(claim.kind);
  std::erase_if(kinds, [](ClaimKind kind) { return is_among(std::array{totals, uninterrupted, preferred_check, in_sync}, kind); });
  return kinds;
}

/// A failure and its repair are one sentence, as in "Broker 1 killed and restarted".
Actions with_partners(Actions actions, const Sequence& sequence, const Run& run) {
  // A preferred election undoes every earlier move of a leader.
  for (std::size_t at = sequence.actions.size(); at-- > 0;)
    if (actions.contains(at) && sequence.actions[at].command == "elect preferred t")
      for (std::size_t earlier = 0; earlier < at; ++earlier) actions.insert(earlier);
  const Actions given = actions;
  for (std::size_t repair = 0; repair < sequence.actions.size(); ++repair) {
    const std::string pattern = run.rejected.contains(repair) ? "" : failures_repaired_by(sequence.actions[repair].command);
    for (std::size_t failure = repair; failure-- > 0 && sequence.actions[failure].command != sequence.actions[repair].command;) {
      if (run.rejected.contains(failure) || !std::regex_match(sequence.actions[failure].command, std::regex(pattern))) continue;
      if (given.contains(failure) || given.contains(repair)) actions.insert({failure, repair});
    }
  }
  return actions;
}

struct Outcome {
  /// Whether each effect held within two seconds of the moment. Other actions move heartbeats and retries by that much.
  bool has_effects = false;
  /// Whom the effects concern at the moment itself.
  std::string extent;
  bool operator==(const Outcome&) const = default;
};

std::string extent_of(const Claim& claim) {
  std::string extent(row_of(claim.kind).name);
  for (const ClientIndex client : claim.clients) extent += fmt::format(" c{}/{}", client.producer.v, client.consumer.v);
  for (const TopicPartition partition : claim.partitions) extent += fmt::format(" p{}", partition.partition.v);
  for (const BrokerId broker : claim.brokers) extent += fmt::format(" b{}", broker.v);
  if (const auto* records = std::get_if<explain::claim::Records>(&claim.facts)) extent += fmt::format(" {}", records->records);
  if (const auto* latency = std::get_if<explain::claim::Latency>(&claim.facts))
    extent += fmt::format(" {}", latency->duration.ms() / 500);
  if (const auto* stall = std::get_if<explain::claim::Stall>(&claim.facts)) extent += fmt::format(" {}", stall->longest.ms() / 500);
  if (const auto* moves = std::get_if<explain::claim::Moves>(&claim.facts))
    for (const explain::OwnerChange& move : moves->changes) extent += fmt::format(" {}>{}", move.partition.partition.v, move.to.v);
  return extent + "; ";
}

Outcome outcome_with(const Actions& kept, const Sequence& sequence, const Run& original, const std::vector<ClaimKind>& effects) {
  Actions left_out;
  for (std::size_t i = 0; i < sequence.actions.size(); ++i)
    if (!kept.contains(i)) left_out.insert(i);
  const Time moment = original.world().now();
  Outcome outcome;
  std::set<ClaimKind> missing(effects.begin(), effects.end());
  const auto watch = [&](Run& run, Time until) {
    Cluster& cluster = run.session.cluster();
    for (Time next = std::max(cluster.now() + millis(500), moment - secs(2)); next <= until; next = next + millis(500)) {
      cluster.advance_to(next);
      for (const Claim& claim : situation_in(cluster).claims) {
        missing.erase(claim.kind);
        if (next == moment && is_among(effects, claim.kind)) outcome.extent += extent_of(claim);
      }
    }
  };
  Run run = run_of(sequence, {left_out, &original, watch});
  if (!missing.empty()) watch(run, moment + secs(2));
  outcome.has_effects = missing.empty();
  return outcome;
}

using Plant = void (*)(Actions& named, const Sequence& sequence);

void try_caption(const Sequence& sequence, Plant plant, Verdicts& verdicts) {
  const Run run = run_of(sequence);
  const explain::Situation situation = situation_in(run.session.cluster());
  const std::vector<ClaimKind> effects = effects_in(situation);
  if (effects.empty() || (situation.headline && row_of(situation.headline->kind).place == explain::Place::own_headline)) return;
  Actions named;
  for (const explain::NamedCause& cause : situation.causes)
    if (run.action_of.contains(cause.event->seq)) named.insert(run.action_of.at(cause.event->seq));
  ++verdicts.tried[named.empty() ? "without causes" : "with causes"];
  std::string details = fmt::format("seed {}: named {} for", sequence.seed, named);
  for (const ClaimKind kind : effects) details += fmt::format(" {}", row_of(kind).name);
  if (sequence.actions.size() == 1) verdicts.check("a single action is named", !named.empty(), sequence, details);

  if (named.empty()) return;
  if (plant != nullptr) plant(named, sequence);
  const Actions all = with_partners(named, sequence, run);
  const Outcome outcome = outcome_with(all, sequence, run, effects);
  verdicts.check("enough", outcome.has_effects, sequence, details);
  for (const std::size_t action : named) {
    if (!outcome.has_effects) break;
    Actions others = all;
    for (const std::size_t partner : with_partners({action}, sequence, run))
      if (partner == action || !named.contains(partner)) others.erase(partner);
    verdicts.check("needed", outcome_with(others, sequence, run, effects) != outcome, sequence,
                   fmt::format("{}, without {}", details, action));
  }
}

Verdicts try_captions(std::uint64_t seeds, Plant plant = nullptr) {
  return try_seeds(
      seeds, [plant](const Sequence& sequence, Verdicts& verdicts) { try_caption(sequence, plant, verdicts); }, clicks_of);
}

TEST(CaptionCauses, TheNamedActionsAreEnoughAndEachIsNeeded) {
  Verdicts verdicts = try_captions(seed_count());
  verdicts.expect_all_hold({"enough", "needed", "a single action is named"});
  // A small sample is allowed two standard deviations beyond the goal of a tenth.
  const double captions = verdicts.tried["without causes"] + verdicts.tried["with causes"];
  EXPECT_LT(verdicts.tried["without causes"], captions / 10 + (captions < 1000 ? 2 * std::sqrt(captions * 0.09) : 0));
}

// The seeds leave at least a second between two clicks.
TEST(CaptionCauses, ClicksInAPausedWindowAreJudgedOneByOne) {
  const std::vector<std::vector<Action>> clicks{
      {{"set topic t min.insync.replicas=3"}, {"lag broker 2 40s"}, {"kill broker 1", 60}},
      {{"set topic t min.insync.replicas=3"}, {"stop broker 0"}, {"stop broker 1", 10}, {"set topic t min.insync.replicas=2", 5}},
      {{"set topic t min.insync.replicas=3", 1}, {"kill broker 1", 12}, {"set topic t min.insync.replicas=2", 1}},
      {{"set topic t min.insync.replicas=3"},
       {"kill broker 1", 15},
       {"set topic t min.insync.replicas=2", 5},
       {"stop broker 2", 5},
       {"set topic t min.insync.replicas=1", 5}},
      {{"stop broker 0", 5}, {"stop broker 1", 5}, {"kill broker 2", 15}, {"start broker 0", 5}, {"elect unclean t", 15}},
      {{"kill broker 2", 20}, {"kill broker 1", 20}, {"kill broker 0", 20}, {"start broker 2", 25}, {"start broker 0", 25}},
      {{"set topic t min.insync.replicas=2"}, {"kill broker 0"}, {"kill broker 1", 20}}};
  Verdicts verdicts;
  for (const std::vector<Action>& actions : clicks) {
    Sequence sequence = clicks_of(1);
    sequence.setup.at(1) = "topic create t assignment=0:1:2,1:2:0,2:0:1";
    sequence.setup.at(2) = "producer start p topic=t rate=6/s key=sequence";
    sequence.actions = actions;
    try_caption(sequence, nullptr, verdicts);
  }
  verdicts.expect_all_hold({"enough", "needed"});
}

TEST(CaptionCauses, TheExperimentRejectsAMissingCause) {
  const Plant drop_first = [](Actions& named, const Sequence&) {
    if (named.size() > 1) named.erase(named.begin());
  };
  EXPECT_TRUE(try_captions(100, drop_first).has_failure_of("enough"));
}

TEST(CaptionCauses, TheExperimentRejectsANeedlessCause) {
  const Plant add_last = [](Actions& named, const Sequence& sequence) { named.insert(sequence.actions.size() - 1); };
  EXPECT_TRUE(try_captions(100, add_last).has_failure_of("needed"));
}

}  // namespace
}  // namespace hw::tests::experiment::caption_causes
