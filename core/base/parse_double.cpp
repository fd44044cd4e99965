#include "core/base/parse_double.h"

#include <fast_float/fast_float.h>

#include <cmath>

namespace hw {

std::optional<double> parse_double(std::string_view text) {
  double value = 0;
  const auto [end, error] = fast_float::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
  // fast_float 3 turns a number that is too large into infinity without an error.
  if (std::isinf(value) && text.find_first_of("0123456789") != std::string_view::npos) return std::nullopt;
  return value;
}

}  // namespace hw
