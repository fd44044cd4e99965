#include "core/scenario/run/former_output.h"

#include "core/base/catalog.h"
#include "core/scenario/run/expected_output.h"

namespace hw::scenario {

bool FormerOutput::printed(std::size_t index, const std::string& expected) {
  const FormerWording former;
  std::string output;
  for (; next_ <= index; ++next_) output = session_.execute(scenario_.steps[next_].commands).output;
  return output_matches(expected, output);
}

}  // namespace hw::scenario
