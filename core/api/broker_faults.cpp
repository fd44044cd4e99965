#include "core/api/broker_faults.h"

#include <fmt/format.h>

namespace hw {

std::string shown(ByteCount bytes) {
  constexpr std::array<std::string_view, 6> kUnits = {"B", "KB", "MB", "GB", "TB", "PB"};
  auto amount = static_cast<double>(bytes.v);
  std::size_t unit = 0;
  for (; amount >= 1024 && unit + 1 < kUnits.size(); ++unit) amount /= 1024;
  return amount < 100 ? fmt::format("{:.3g} {}", amount, kUnits[unit]) : fmt::format("{:.0f} {}", amount, kUnits[unit]);
}

}  // namespace hw
