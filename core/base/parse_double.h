// Reads floating-point numbers. libc++ lacks std::from_chars for them before version 20. Any thread.
#pragma once

#include <optional>
#include <string_view>

namespace hw {

/// Returns nothing unless the whole text is a number that fits a double. The locale has no effect.
std::optional<double> parse_double(std::string_view text);

}  // namespace hw
