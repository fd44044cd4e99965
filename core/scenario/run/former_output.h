// What earlier releases printed for a scenario. Users keep scenario files as tests, so output that was recorded then must still
// match. The catalogs in resources/messages say what each release printed.
#pragma once

#include <cstddef>
#include <string>

#include "core/scenario/run/play.h"
#include "core/scenario/run/session.h"

namespace hw::scenario {

/// Runs the scenario again, in the current and the former wordings of its messages. It runs only as far as it is asked, so a file
/// in the current wording costs nothing.
class FormerOutput {
 public:
  explicit FormerOutput(const Scenario& scenario) : scenario_(scenario) {}

  /// Whether `answer`, which step `index` gives today, or a former one is the expected one. Ask for steps in ascending order.
  bool matches(std::size_t index, const Answer& answer);

 private:
  /// Runs the next step in both sessions, and returns whether release 0.1.0 printed `expected` for it.
  bool run_next_step(const std::string& expected, std::string& current_output);

  const Scenario& scenario_;
  Session current_;
  /// Release 0.1.0 worded even the texts that the cluster stores differently, so it needs a run of its own.
  Session oldest_;
  std::size_t next_ = 0;
};

}  // namespace hw::scenario
