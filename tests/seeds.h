// Randomized tests that take long run a few seeds by default, and all of them in the nightly run.
#pragma once

#include <cstdlib>
#include <string_view>

namespace hw::tests {

/// Returns `all` if HIGHWATER_SEEDS is "all".
template <class Count>
Count seeds(Count few, Count all) {
  const char* wanted = std::getenv("HIGHWATER_SEEDS");
  return wanted != nullptr && std::string_view(wanted) == "all" ? all : few;
}

}  // namespace hw::tests
