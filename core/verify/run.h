// One run of `verify`: a new cluster, the application, one fault, and the verdict. It blocks its thread, and runs share nothing.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/server/serve.h"
#include "core/verify/checks.h"

namespace hw::verify {

/// What all runs have in common.
struct RunPlan {
  std::vector<std::string> command;
  ReportPatterns patterns;
  /// The shell lines of `--before` and `--drive`, or empty.
  std::string before, drive;
  server::ServeOptions cluster;
  /// The topic is empty without `--feed`.
  std::string feed_topic;
  std::vector<StoredRecord> feed;
  bool feed_first = false;
  Guarantee guarantee = Guarantee::at_least_once;
  /// How long the application may take to start, and to make progress.
  Duration timeout;
  /// The length of `@outage`.
  Duration outage;
  std::string folder;
};

/// How the application behaves without a fault.
struct Baseline {
  Traffic traffic;
  RecordShape shape;
  bool reports_processed = false;
  bool buffers_output = false;
  std::int16_t weakest_acks = -1;
  std::vector<std::string> warnings;
  /// It ended by itself before it had read the feed.
  bool leaves_records = false;
  /// It exited with status 0 before it was stopped.
  bool ends_by_itself = false;
  /// It was still writing when it was stopped.
  bool writes_steadily = false;
};

struct RunOutcome {
  RunResult result;
  /// It describes this run, and is of use only if that was the baseline.
  Baseline behaviour;
  /// The application did not start in time, or the fault missed it. Other runs may have held its port or the processors.
  bool may_work_alone = false;
};

/// The baseline is repeated under this name, to show whether its output is the same each time.
inline constexpr std::string_view kSecondBaseline = "baseline.2";

/// `baseline` is null for a run without a fault.
RunOutcome run_fault(const RunPlan& plan, const FaultScript& script, const Baseline* baseline);

}  // namespace hw::verify
