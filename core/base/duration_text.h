// The one formatter of durations in sentences. The command language has its own syntax, which must be read back exactly.
#pragma once

#include <cstdint>

#include "core/base/text.h"
#include "core/base/types.h"

namespace hw {

enum class Precision : std::uint8_t {
  /// "90 s", "2500 ms": it can be compared with a setting.
  exact,
  /// "9.0 s", "2.5 min": the decimal stays, so that a countdown keeps its width.
  measured,
  /// "9 s", "1.25 s", "2 min": at most three significant digits.
  rounded
};

Text duration_text(Duration span, Precision precision);

}  // namespace hw
