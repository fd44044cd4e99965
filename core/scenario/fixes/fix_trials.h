// Runs the commands of a suggested fix on copies of the cluster.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "core/analysis/why.h"
#include "core/base/types.h"
#include "core/cluster/top/cluster.h"

namespace hw::scenario {

/// It covers a restart, a session timeout and several request timeouts.
inline constexpr Duration kTrialTime = secs(130);

/// The question runs on the thread of the cluster, so all its trials share a limit of events.
class FixTrials {
 public:
  explicit FixTrials(const Cluster& start) : start_(start) {}

  bool gave_up() const { return events_ <= 0; }
  /// Runs the commands on a copy, and asks `is_done` a few times per second. It returns false if that never held.
  bool run(const std::string& commands, const std::function<bool(Cluster&)>& is_done);

 private:
  const Cluster& start_;
  std::int64_t events_ = 300'000;
};

/// Commands are separated by "; ".
std::vector<std::string> lines_in(const std::string& commands);
/// The commands of `first`, followed by those that only `second` has.
std::string both_commands(const std::string& first, const std::string& second);
std::string commands_except(const std::string& commands, const std::string& known);
/// Returns false if the cluster rejects the command.
bool execute_line(Cluster& cluster, const std::string& command);
/// Each command has its own step, so that it can be pasted into the console.
void add_commands(history::WhyStep step, const std::string& commands, history::WhySteps& steps);

/// Completes the fixes of `why leader` to commands that make the broker the leader on a copy.
void try_leader_fixes(const Cluster& cluster, history::WhySteps& steps);
/// Adds the commands that give the offline partition of the answer a leader on a copy.
void try_offline_fixes(const Cluster& cluster, history::WhySteps& steps);

}  // namespace hw::scenario
