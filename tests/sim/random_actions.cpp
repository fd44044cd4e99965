#include "tests/sim/random_actions.h"

#include <algorithm>
#include <iterator>
#include <random>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>
#include <regex>
#include <sstream>

#include "core/console/lines/parse_line.h"
#include "core/picture/snapshot_builder.h"
#include "tests/seeds.h"

namespace hw::tests::experiment {
namespace {

using Lines = std::vector<std::string>;

/// {0} and {1} are two brokers, {2} is a number from 1 to 3, and {3} and {4} are two controllers. Brokers 0 and 1 share a rack.
Lines action_patterns(bool has_quorum) {
  Lines patterns{"kill broker {0}",
                 "kill broker {0}",
                 "stop broker {0}",
                 "start broker {0}",
                 "start broker {0}",
                 "pause broker {0}",
                 "resume broker {0}",
                 "kill rack a",
                 "start rack a",
                 "lag broker {0} 20s",
                 "lag broker {0} 0s",
                 "cut {0}<->{1}",
                 "jitter {0}->{1} 3s",
                 "cut {0}<->controller",
                 "heal",
                 "isolate rack a",
                 "isolate rack b",
                 "isolate broker {0}",
                 "heal rack a",
                 "heal rack b",
                 "cut rack:a<->rack:b",
                 "delay rack:a<->rack:b 40ms",
                 "freeze replica t-0 {0}",
                 "elect preferred t",
                 "elect unclean t",
                 "set topic t unclean.leader.election.enable=true",
                 "set topic t min.insync.replicas={2}"};
  if (has_quorum)
    patterns.insert(patterns.end(), {"kill controller {3}", "kill controller {3}", "pause controller {3}", "start controller {3}",
                                     "cut controller-{3}<->controller-{4}"});
  return patterns;
}

/// Offline partitions and unclean elections need several failures in a row, which the full list rarely gives.
Lines outage_patterns() {
  return {"kill rack a",      "stop rack a",  "kill broker 2",   "stop broker 2",
          "start broker {0}", "start rack a", "elect unclean t", "set topic t unclean.leader.election.enable=true"};
}

/// What an action on rack a or on all brokers does to each of its nodes. It passes over one that is already in that state.
Lines parts_of(const std::string& command, const Cluster& cluster) {
  const bool on_all = command.ends_with(" all");
  const std::string verb = command.substr(0, command.find(on_all ? " all" : " rack a"));
  if (verb != "stop" && verb != "kill" && verb != "start" && verb != "pause") return {command};
  Lines parts;
  for (const Broker& broker : cluster.world().brokers)
    if (on_all || broker.rack == "a") parts.push_back(fmt::format("{} broker {}", verb, broker.id.v));
  for (const ControllerNode& controller : cluster.world().quorum.controllers)
    if (!on_all && controller.rack == "a" && !controller.combined)
      parts.push_back(fmt::format("{} controller {}", verb, controller.id));
  Cluster copy = cluster;
  std::erase_if(parts, [&copy](const std::string& part) { return !execute(copy, part); });
  return parts;
}

}  // namespace

std::string Sequence::script() const {
  std::string text = fmt::format("{}", fmt::join(setup, "; "));
  for (const Action& action : actions) text += fmt::format("; {}; advance {}s", action.command, action.seconds_after);
  return text;
}

Sequence sequence_of(std::uint64_t seed) {
  std::mt19937_64 random(seed);
  const auto pick = [&]<class T>(const std::vector<T>& from) { return from[random() % from.size()]; };
  const std::string preset = pick(Lines{"4.4", "4.4", "3.9", "2.8"});
  const bool has_quorum = preset != "2.8" && random() % 2 == 0;
  Sequence out{seed};
  out.setup = {fmt::format("cluster brokers=3 racks=a,a,b preset={} seed={}{} replica.lag.time.max.ms=10000 "
                           "leader.imbalance.check.interval.seconds=60",
                           preset, seed, has_quorum ? " controllers=3 controller-racks=a,b,witness" : ""),
               fmt::format("topic create t assignment=0:1:2,1:2:0 min.insync.replicas={}", 1 + random() % 2),
               "producer start p topic=t rate=2/s key=sequence acks=all", "producer start q topic=t rate=2/s key=sequence acks=1",
               "advance 5s"};
  const bool has_outage = seed % 5 == 0;
  const Lines patterns = has_outage ? outage_patterns() : action_patterns(has_quorum);
  for (std::uint64_t left = has_outage ? 6 : 2 + random() % 5; left > 0; --left) {
    const std::uint64_t first = random() % 3;
    const std::uint64_t second = (first + 1 + random() % 2) % 3;
    Action action{pick(patterns), pick(std::vector{1, 3, 12, 25})};
    action.command = fmt::format(fmt::runtime(action.command), first, second, first + 1, 101 + first, 101 + second);
    out.actions.push_back(std::move(action));
  }
  return out;
}

bool execute(Cluster& cluster, const std::string& line) {
  const auto commands = scenario::parse_line(line);
  EXPECT_TRUE(commands.ok()) << line;
  return commands.ok() &&
         std::ranges::all_of(commands.value(), [&](const Command& command) { return cluster.execute(command).ok(); });
}

std::vector<Lines> printed_fixes(const std::string& output) {
  static const std::regex kCommand("fix +(Run|Or run|Then run|When [^\n]*, run): ([^;\n]*)");
  std::vector<Lines> fixes;
  for (auto found = std::sregex_iterator(output.begin(), output.end(), kCommand); found != std::sregex_iterator(); ++found) {
    if (found->str(1) == "Run" || found->str(1) == "Or run") fixes.emplace_back();
    fixes.back().push_back(found->str(2));
  }
  return fixes;
}

void type_due_commands(Cluster& cluster, Lines& commands) {
  std::erase_if(commands,
                [&cluster](const std::string& command) { return execute(cluster, command) && !command.starts_with("elect"); });
}

void restore(Cluster& cluster, BrokerId broker) {
  // A broker that was paused during its shutdown needs both.
  execute(cluster, fmt::format("resume broker {}", broker.v));
  execute(cluster, fmt::format("start broker {}", broker.v));
}

Run run_of(const Sequence& sequence, const RunOptions& options) {
  Run run;
  for (const std::string& line : sequence.setup) EXPECT_TRUE(run.session.execute(scenario::parse_line(line).value()).ok) << line;
  Cluster& cluster = run.session.cluster();
  cluster.check_after_every_event(false);
  run.first_action = cluster.now();
  for (std::size_t i = 0; i < sequence.actions.size(); ++i) {
    const std::size_t before = run.world().events.size();
    const std::string& command = sequence.actions[i].command;
    run.done.push_back(command.empty() || options.left_out.contains(i) ? Lines() : parts_of(command, cluster));
    if (options.original == nullptr) {
      if (!command.empty() && !options.left_out.contains(i) && !execute(cluster, command)) run.rejected.insert(i);
    } else if (!options.left_out.contains(i) && !command.empty() && !options.original->rejected.contains(i)) {
      const Lines& parts = options.original->done[i];
      for (const std::string& part : parts == run.done.back() ? Lines{command} : parts) execute(cluster, part);
    }
    for (std::size_t at = before; at < run.world().events.size(); ++at) run.action_of[run.world().events[at]->seq] = i;
    const Time until = cluster.now() + secs(sequence.actions[i].seconds_after);
    if (options.wait) options.wait(run, until);
    cluster.advance_to(until);
  }
  return run;
}

std::shared_ptr<api::Snapshot> snapshot_of(const Cluster& cluster) {
  Cluster copy = cluster;
  return api::SnapshotBuilder().build(copy.world(), {}, {});
}

std::vector<const Partition*> partitions_of(const World& world) {
  std::vector<const Partition*> partitions;
  for (const Slot slot : world.meta.find("t")->slots) partitions.push_back(&world.meta.partition(slot));
  return partitions;
}

void Verdicts::check(const std::string& claim, bool holds, const Sequence& sequence, const std::string& details) {
  ++tried[claim];
  if (!holds) failures.emplace_back(sequence.seed, fmt::format("[{}] {}\n{}", claim, sequence.script(), details));
}

void Verdicts::expect_all_hold(const std::vector<std::string>& claims, const std::set<std::uint64_t>& known_failures) const {
  int total = 0;
  for (const auto& entry : tried) total += entry.second;
  testing::Test::RecordProperty("claims", total);
  fmt::print("{} claims: {}, and {} undecided\n", total, tried, undecided);
  EXPECT_LE(undecided * 1000, total);
  for (const std::string& claim : claims) EXPECT_TRUE(tried.contains(claim)) << "never tried: " << claim;
  std::set<std::uint64_t> failed;
  std::string news;
  for (const auto& [seed, failure] : failures) {
    failed.insert(seed);
    if (!known_failures.contains(seed)) news += fmt::format("seed {}: {}\n\n", seed, failure);
  }
  if (!failed.empty()) fmt::print("{} seeds fail: {}\n", failed.size(), failed);
  EXPECT_TRUE(news.empty()) << news;
  for (const std::uint64_t seed : known_failures)
    EXPECT_EQ(failed.contains(seed), seeds.contains(seed)) << "seed " << seed << " no longer fails";
}

bool Verdicts::has_failure_of(const std::string& claim) const {
  return std::ranges::any_of(failures, [&claim](const auto& failure) { return failure.second.starts_with('[' + claim + ']'); });
}

Verdicts try_seeds(std::uint64_t seeds, const std::function<void(const Sequence&, Verdicts&)>& experiment,
                   Sequence (*generate)(std::uint64_t)) {
  Verdicts verdicts;
  const char* wanted = std::getenv("HIGHWATER_SEEDS");
  std::istringstream words(wanted == nullptr ? "" : wanted);
  const std::vector<std::uint64_t> listed{std::istream_iterator<std::uint64_t>(words), {}};
  verdicts.seeds.insert(listed.begin(), listed.end());
  for (std::uint64_t seed = 1; listed.empty() && seed <= seeds; ++seed) verdicts.seeds.insert(seed);
  for (const std::uint64_t seed : std::set(verdicts.seeds)) experiment(generate(seed), verdicts);
  return verdicts;
}

std::uint64_t seed_count() { return seeds<std::uint64_t>(200, 5000); }

}  // namespace hw::tests::experiment
