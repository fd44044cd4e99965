#include "core/replay/wall_time.h"

#include <algorithm>
#include <chrono>

#include <fmt/format.h>

#include "core/base/duration_text.h"
#include "core/replay/text_scan.h"

namespace hw::replay {
namespace {

/// The value of `count` digits at `at`, or -1.
int digits_at(std::string_view text, std::size_t at, std::size_t count) {
  if (at + count > text.size()) return -1;
  int value = 0;
  for (const char c : text.substr(at, count)) {
    if (!is_digit(c)) return -1;
    value = value * 10 + (c - '0');
  }
  return value;
}

std::int64_t take_fraction_ms(std::string_view& text) {
  if (text.size() < 2 || (text[0] != ',' && text[0] != '.') || !is_digit(text[1])) return 0;
  text.remove_prefix(1);
  std::int64_t ms = 0;
  for (std::int64_t scale = 100; !text.empty() && is_digit(text.front()); scale /= 10) {
    ms += scale * (text.front() - '0');
    text.remove_prefix(1);
  }
  return ms;
}

std::int64_t take_zone_ms(std::string_view& text) {
  if (skip_prefix(text, "Z") || text.size() < 5 || (text[0] != '+' && text[0] != '-')) return 0;
  const std::size_t minutes_at = text[3] == ':' ? 4 : 3;
  const int hours = digits_at(text, 1, 2);
  const int minutes = digits_at(text, minutes_at, 2);
  if (hours < 0 || minutes < 0) return 0;
  const std::int64_t sign = text[0] == '-' ? -1 : 1;
  text.remove_prefix(minutes_at + 2);
  return sign * (hours * kHourMs + minutes * kMinuteMs);
}

}  // namespace

std::optional<UnixMs> take_wall_time(std::string_view& text) {
  constexpr std::size_t kLength = 19;
  if (text.size() < kLength || text[7] != text[4] || text[13] != ':' || text[16] != ':') return std::nullopt;
  if (text[4] != '-' && text[4] != '/') return std::nullopt;
  // A JVM with a Thai locale writes the year of the Buddhist era.
  constexpr int kBuddhistEra = 543;
  int year = digits_at(text, 0, 4);
  if (year >= 2000 + kBuddhistEra) year -= kBuddhistEra;
  const int month = digits_at(text, 5, 2);
  const int day = digits_at(text, 8, 2);
  const int hour = digits_at(text, 11, 2);
  const int minute = digits_at(text, 14, 2);
  const int second = digits_at(text, 17, 2);
  if (year < 1971 || year > 2198 || std::min({month, day, hour, minute, second}) < 0) return std::nullopt;
  const std::chrono::year_month_day date = std::chrono::year(year) / month / day;
  if (!date.ok() || hour > 23 || minute > 59 || second > 60) return std::nullopt;
  text.remove_prefix(kLength);
  const UnixMs local = std::chrono::sys_days(date).time_since_epoch().count() * kDayMs + hour * kHourMs + minute * kMinuteMs +
                       std::int64_t{second} * 1000 + take_fraction_ms(text);
  return local - take_zone_ms(text);
}

std::string wall_time_text(UnixMs ms) {
  const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(std::max<UnixMs>(ms, 0) / kDayMs))};
  return fmt::format("{}-{:02}-{:02} {}", static_cast<int>(date.year()), static_cast<unsigned>(date.month()),
                     static_cast<unsigned>(date.day()), time_of_day_text(ms));
}

std::string time_of_day_text(UnixMs ms) {
  ms = std::max<UnixMs>(ms, 0) % kDayMs;
  return fmt::format("{:02}:{:02}:{:02}.{:03}", ms / kHourMs, ms / kMinuteMs % 60, ms / 1000 % 60, ms % 1000);
}

std::string span_text(std::int64_t ms) { return duration_text(millis(ms), Precision::measured); }

std::string least_span_text(std::int64_t ms) {
  const std::int64_t last_digit = ms < 2 * kMinuteMs    ? 100
                                  : ms < 10 * kMinuteMs ? kMinuteMs / 10
                                  : ms < 2 * kHourMs    ? kMinuteMs
                                  : ms < 3 * kDayMs     ? kHourMs / 10
                                                        : kDayMs / 10;
  return span_text(ms - ms % last_digit);
}

}  // namespace hw::replay
