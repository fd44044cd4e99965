// Random clusters under random faults, with the invariants checked after every event. A failure names the seed that repeats it.
#pragma once

#include <cstdint>
#include <functional>
#include <iosfwd>
#include <optional>
#include <string>

#include "core/cluster/top/cluster.h"
#include "core/scenario/play/junit.h"

namespace hw::scenario {

struct CheckOptions {
  std::int64_t runs = 100;
  std::uint64_t seed = 1;              // of the first run; run n has seed + n
  std::optional<std::string> preset;   // absent: each run draws one
  std::int64_t seconds = 60;           // virtual, of each run
  std::int32_t controllers = 0;        // several that fail as well, in half of the runs inside brokers; 0: one that never does
  bool compacted = false;              // all topics are, and all records have one of few keys
  bool flaws = false;                  // what an age is known to do wrong counts as well
  bool verbose = false;                // prints every command of every run
  /// Looks at what each run has come to after its last fault. A sentence is a violation.
  std::function<std::optional<std::string>(const Cluster&)> also = {};
  std::vector<Verdict>* verdicts = nullptr;  // gets one for each run
  /// Calls the function once for each number below the count, in any order and on any threads. Without it, the runs take turns.
  std::function<void(std::size_t, const std::function<void(std::size_t)>&)> in_parallel = {};
};

/// Runs them; returns 0, or 1 after the first violation (printed with its commands), 2 for options that make no sense.
int run_check(const CheckOptions& options, std::ostream& out);

}  // namespace hw::scenario
