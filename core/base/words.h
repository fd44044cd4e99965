// Counts in console output.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/text.h"

namespace hw {

/// "1 record", "3 records": English that is not translated.
inline std::string counted(std::uint64_t n, std::string_view noun) { return std::to_string(n) + ' ' + std::string(noun) + (n == 1 ? "" : "s"); }

}  // namespace hw
