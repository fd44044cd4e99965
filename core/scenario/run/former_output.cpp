#include "core/scenario/run/former_output.h"

#include <fmt/format.h>

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "core/api/why_step.h"
#include "core/base/catalog.h"
#include "core/base/search.h"
#include "core/scenario/describe/describe.h"
#include "core/scenario/run/expected_output.h"

namespace hw::scenario {
namespace {

/// Renders the steps of `why` in the wording that applies now. A later release may find more causes than the file has recorded.
bool recorded_steps_match(const std::string& expected, std::vector<history::WhyStep> steps) {
  std::erase_if(steps, [&expected](const history::WhyStep& step) {
    return step.event.v > 0 && expected.find(fmt::format("  event {} ", step.event.v)) == std::string::npos;
  });
  return !steps.empty() && output_matches(expected, show_why(steps));
}

bool answer_matches(const std::string& expected, const Answer& answer) {
  return output_matches(expected, answer.output) || recorded_steps_match(expected, answer.why);
}

template <class Matches>
bool matches_in_some_release(const Matches& matches) {
  return any_of(FormerWording::releases(), [&matches](std::string_view release) {
    const FormerWording former(release);
    return matches();
  });
}

}  // namespace

bool FormerOutput::run_next_step(const std::string& expected, std::string& current_output) {
  const ScenarioStep& step = scenario_.steps[next_++];
  current_output = current_.execute(step.commands).output;
  const FormerWording former;
  return answer_matches(expected, oldest_.execute(step.commands));
}

bool FormerOutput::matches(std::size_t index, const Answer& answer) {
  const ScenarioStep& step = scenario_.steps[index];
  const std::string expected = step.expected.value_or("");
  if (output_matches(expected, answer.output)) return true;
  if (expected.empty()) return false;
  // This uses only today's answer, so it also holds with real clients.
  if (matches_in_some_release([&] { return recorded_steps_match(expected, answer.why); })) return true;
  std::string current_output;
  while (next_ < index) run_next_step("", current_output);
  const bool matches_later =
      matches_in_some_release([&] { return answer_matches(expected, Session(current_).execute(step.commands)); });
  const bool matches_oldest = run_next_step(expected, current_output);
  // The output may be that of Apache Kafka or of real clients, and the simulation's wording says nothing about another result.
  return (matches_later || matches_oldest) && output_matches(current_output, answer.output);
}

}  // namespace hw::scenario
