// What release 0.1.0 printed for a scenario. Users keep scenario files as tests, so output that was recorded then must still match.
#pragma once

#include <cstddef>
#include <string>

#include "core/scenario/run/play.h"
#include "core/scenario/run/session.h"

namespace hw::scenario {

/// Runs the scenario again, in the current and the former wording of its messages. It runs only as far as it is asked, so a file
/// in the current wording costs nothing.
class FormerOutput {
 public:
  explicit FormerOutput(const Scenario& scenario) : scenario_(scenario) {}

  /// Whether `output`, which step `index` prints today, or its former output is the expected one. Ask for steps in ascending order.
  bool matches(std::size_t index, const std::string& output);

 private:
  const Scenario& scenario_;
  Session current_;
  Session former_;
  std::size_t next_ = 0;
};

/// The output without what releases 0.1.0 and 0.2.0 did not print: the section of `what-if` on records at risk, and the costs of
/// the fixes that `why` suggests.
std::string without_later_additions(const std::string& output);

}  // namespace hw::scenario
