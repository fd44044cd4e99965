#include "core/scenario/run/former_output.h"

#include "core/base/catalog.h"
#include "core/base/text.h"
#include "core/scenario/run/expected_output.h"

namespace hw::scenario {

bool FormerOutput::matches(std::size_t index, const std::string& output) {
  const std::string expected = scenario_.steps[index].expected.value_or("");
  if (output_matches(expected, output) || output_matches(expected, without_later_additions(output))) return true;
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
