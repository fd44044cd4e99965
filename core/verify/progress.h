// Waits, after the cluster has recovered, until the application has done what it can.
#pragma once

#include <optional>
#include <string>

#include "core/verify/test_bed.h"

namespace hw::verify {

/// Both texts are empty if the application made progress or ended.
struct ProgressOutcome {
  /// The evidence that it is stuck.
  std::string stall;
  /// Why it cannot be told whether it is stuck.
  std::string doubt;
  /// The doubt is whether a silent application has finished.
  bool may_be_stuck = false;
};

/// `baseline` is null for the baseline itself.
ProgressOutcome await_consumer(TestBed& bed, const RunPlan& plan, const Baseline* baseline);
/// `fault_began` is when the fault's first command ran.
ProgressOutcome await_producer(TestBed& bed, const RunPlan& plan, const Baseline& baseline, Time fault_began);
/// Gives a running application time to send the records that it has confirmed so far, and returns their ids.
IdCounts await_confirmed_records(TestBed& bed);

}  // namespace hw::verify
