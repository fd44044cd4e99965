#include "core/scenario/run/former_output.h"

#include <array>
#include <string_view>
#include <utility>

#include "core/base/catalog.h"
#include "core/base/text.h"
#include "core/scenario/run/expected_output.h"

namespace hw::scenario {
namespace {

/// Releases 0.2.0 and 0.3.0 explained two kinds of loss inaccurately. A file that recorded this still tests the loss itself.
std::string with_former_explanations(std::string out) {
  constexpr auto kCorrected = std::to_array<std::pair<std::string_view, std::string_view>>({
      {"did not have the records when they were lost", "had not replicated the records"},
      {"a requested unclean election allows", "unclean.leader.election.enable allows"},
  });
  for (const auto& [today, former] : kCorrected) {
    for (std::size_t at = out.find(today); at != std::string::npos; at = out.find(today, at)) out.replace(at, today.size(), former);
  }
  return out;
}

}  // namespace

bool FormerOutput::matches(std::size_t index, const std::string& output) {
  const std::string expected = scenario_.steps[index].expected.value_or("");
  if (output_matches(expected, output) || output_matches(expected, without_later_additions(output))) return true;
  if (output_matches(expected, with_former_explanations(output))) return true;
  const FormerWording former;
  std::string former_output;
  for (; next_ <= index; ++next_) former_output = session_.execute(scenario_.steps[next_].commands).output;
  return output_matches(expected, without_later_additions(former_output));
}

std::string without_later_additions(const std::string& output) {
  std::string out = output.substr(0, output.find(wording_of("console.whatif.at_risk"_msg)));
  for (const TextId cost :
       {"why.cost.acks_1"_msg, "why.cost.lower_min_isr"_msg, "why.cost.offset_reset"_msg, "why.cost.retries"_msg}) {
    const std::string added = std::string("; ") + wording_of(cost);
    for (std::size_t at = out.find(added); at != std::string::npos; at = out.find(added, at)) out.erase(at, added.size());
  }
  return out;
}

}  // namespace hw::scenario
