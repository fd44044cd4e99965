// Reads and prints wall-clock times, always in UTC. Any thread.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/replay/incident.h"

namespace hw::replay {

inline constexpr std::int64_t kMinuteMs = 60000;
inline constexpr std::int64_t kHourMs = 60 * kMinuteMs;
inline constexpr std::int64_t kDayMs = 24 * kHourMs;

/// Reads "2026-12-26 14:03:07,123" from the front of `text` and removes it. It also accepts slashes, a T, a full stop, no fraction,
/// and a zone such as Z or +02:00.
std::optional<UnixMs> take_wall_time(std::string_view& text);

/// "2026-12-26 14:03:07.123".
std::string wall_time_text(UnixMs ms);
/// "14:03:07.123".
std::string time_of_day_text(UnixMs ms);
/// "350 ms", "18.4 s", "12 min", "2.5 h" or "4.2 d".
std::string span_text(std::int64_t ms);
/// The same, but rounded down, for a lower bound.
std::string least_span_text(std::int64_t ms);

}  // namespace hw::replay
