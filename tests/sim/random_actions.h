// Random sequences of the window's actions, for the four tests that try explanations by experiment.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "core/api/snapshot.h"
#include "core/scenario/session/session.h"

namespace hw::tests::experiment {

struct Action {
  /// If it is empty, only the time passes.
  std::string command;
  int seconds_after = 0;
};

/// The topic is "t". Producer "p" has acks=all, and producer "q" has acks=1.
struct Sequence {
  std::uint64_t seed = 0;
  std::vector<std::string> setup;
  std::vector<Action> actions;

  /// The sequence as lines of a scenario, separated by semicolons.
  std::string script() const;
};

/// Two to six actions on brokers, racks, controllers, links and settings, with gaps both shorter and longer than the timeouts.
Sequence sequence_of(std::uint64_t seed);

/// Positions in Sequence::actions.
using Actions = std::set<std::size_t>;

struct Run {
  scenario::Session session;
  /// The action that emitted an event while it was executed.
  std::map<EventSeq, std::size_t> action_of;
  /// Those that were rejected, such as the second of two kills.
  Actions rejected;
  /// Each action as commands for single nodes, without those that did not apply.
  std::vector<std::vector<std::string>> done;
  Time first_action;

  const World& world() const { return session.cluster().world(); }
};

struct RunOptions {
  Actions left_out;
  /// What that run rejected did not happen, so it must not take the place of an action that is left out.
  const Run* original = nullptr;
  /// It replaces the waits, and must advance the cluster to that time.
  std::function<void(Run&, Time)> wait;
};

/// It ends after the gap that follows the last action.
Run run_of(const Sequence& sequence, const RunOptions& options = {});
/// Returns false if the cluster rejects the line.
bool execute(Cluster& cluster, const std::string& line);
/// The commands of each fix in the output of `why`.
std::vector<std::vector<std::string>> printed_fixes(const std::string& output);
/// Types them as a user would, and keeps those that were rejected. An election is kept too, because it may have come too early.
void type_due_commands(Cluster& cluster, std::vector<std::string>& commands);
/// Resumes and starts the broker, as far as each applies.
void restore(Cluster& cluster, BrokerId broker);
std::shared_ptr<api::Snapshot> snapshot_of(const Cluster& cluster);
/// The partitions of the topic.
std::vector<const Partition*> partitions_of(const World& world);

struct Verdicts {
  /// How often each kind of claim was tried.
  std::map<std::string, int> tried;
  /// Claims that the experiment could not judge. More than one in a thousand fail the test.
  int undecided = 0;
  /// Each has its seed.
  std::vector<std::pair<std::uint64_t, std::string>> failures;
  std::set<std::uint64_t> seeds;

  void check(const std::string& claim, bool holds, const Sequence& sequence, const std::string& details = {});
  /// Fails the current test if a claim was false, or one of `claims` was never tried. A seed of `known_failures` must fail
  /// if it was tried, so that the list and the figures stay true.
  void expect_all_hold(const std::vector<std::string>& claims, const std::set<std::uint64_t>& known_failures = {}) const;
  bool has_failure_of(const std::string& claim) const;
};

/// Calls `experiment` for the seeds from 1 to `seeds`, or for those that HIGHWATER_SEEDS lists.
Verdicts try_seeds(std::uint64_t seeds, const std::function<void(const Sequence&, Verdicts&)>& experiment,
                   Sequence (*generate)(std::uint64_t) = sequence_of);
/// It is 5,000 in the nightly run.
std::uint64_t seed_count();

}  // namespace hw::tests::experiment
