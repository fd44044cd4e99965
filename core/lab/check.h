// `highwater check --on`: random acts on real brokers and on a simulation at once, whose answers must be the same.
#pragma once

#include <cstdint>
#include <iosfwd>
#include <string>

#include "core/scenario/check/check.h"

namespace hw::lab {

struct CheckOptions {
  std::string kafka;       // an unpacked release, or the folder of its jars
  std::int64_t acts = 10;  // in each run, with all questions after each
};

/// Returns 0 when all answers were the same, 1 when some differed (each was printed, with the run's commands as a scenario), 2 where Kafka does not start.
/// Of `options` it takes runs, seed, controllers, verbose and verdicts.
int run_check(const scenario::CheckOptions& options, const CheckOptions& real, std::ostream& out);

}  // namespace hw::lab
