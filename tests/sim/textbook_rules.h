// Judges the default cluster by the rules that a textbook gives for acks and min ISR. It knows what was clicked, and reads only
// what `describe`, the logs and the ledger show, which processes run, and the consumer's position.
#pragma once

#include <array>
#include <string>

#include "core/cluster/top/cluster.h"

namespace hw::tests {

enum class Lag : std::uint8_t { none, short_lag, long_lag };

/// What the controls of the first screen are set to.
struct Controls {
  std::array<bool, 3> started{true, true, true};
  std::array<Lag, 3> lag{};
  int acks = -1;
  int min_isr = 1;
  int replication = 3;
  bool unclean = false;
  /// Only these two settings may lose acknowledged records.
  bool was_ever_unsafe = false;
  /// This clears the ELR, so the partition needs an unclean election (recorded-rules/min-isr-changed-without-a-leader.txt).
  bool changed_min_isr_while_offline = false;
};

/// Runs the cluster until it obeys every rule. Returns the first rule that it does not obey in time, or an empty string.
std::string run_until_rules_hold(Cluster& cluster, const Controls& controls);

}  // namespace hw::tests
