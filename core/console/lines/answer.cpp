#include "core/console/lines/answer.h"

#include <utility>

#include "core/console/describe/describe.h"

namespace hw::scenario {

Answer refusal(const Command& command, Error error) {
  return {.ok = false, .output = error_line(command, error), .error = std::move(error)};
}

}  // namespace hw::scenario
