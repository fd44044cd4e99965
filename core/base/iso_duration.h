// "PT1H30M", "P2DT0.5S": a span as java.time.Duration reads it. Any thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "core/base/types.h"

namespace hw {

/// Nothing where it is none, one below 0, or too long to be counted in microseconds.
constexpr std::optional<Duration> read_iso_duration(std::string_view text) {
  if (text.size() < 3 || text.front() != 'P') return std::nullopt;
  std::int64_t us = 0, number = 0, part = 0, scale = 1, unit_before = INT64_MAX;
  bool in_day = true, digits = false, fraction = false, any = false;
  constexpr std::int64_t kMost = 1'000'000'000;
  for (const char c : text.substr(1)) {
    if (c >= '0' && c <= '9') {
      digits = true;
      if (!fraction && (number = number * 10 + (c - '0')) > kMost) return std::nullopt;
      if (fraction && scale < 1'000'000) part = part * 10 + (c - '0'), scale *= 10;
      continue;
    }
    if (c == 'T' && in_day && !digits) {
      in_day = false;
      continue;
    }
    if (c == '.' && digits && !fraction && !in_day) {
      fraction = true;
      continue;
    }
    const std::int64_t unit = in_day ? (c == 'D' ? 86400 : 0) : c == 'H' ? 3600 : c == 'M' ? 60 : c == 'S' ? 1 : 0;
    if (unit == 0 || unit >= unit_before || number * unit > 1000 * kMost || !digits || (fraction && c != 'S')) return std::nullopt;
    us += number * unit * 1'000'000 + part * (1'000'000 / scale);
    unit_before = unit;
    number = part = 0;
    scale = 1;
    digits = fraction = false;
    any = true;
  }
  return digits || !any || text.back() == 'T' ? std::nullopt : std::optional(Duration{us});
}

}  // namespace hw
