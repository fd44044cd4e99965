#include "core/language/offset_target.h"

#include <array>
#include <charconv>
#include <optional>

#include <fmt/format.h>

namespace hw::scenario {
namespace {

/// Reads the fields of a time from left to right. After a mismatch, complete() stays false.
class TimeFields {
 public:
  explicit TimeFields(std::string_view text) : rest_(text) {}

  bool take(char c) {
    if (!rest_.starts_with(c)) return false;
    rest_.remove_prefix(1);
    return true;
  }
  void expect(char c) { valid_ = take(c) && valid_; }
  bool at_digit() const { return !rest_.empty() && rest_.front() >= '0' && rest_.front() <= '9'; }
  int number(int digits, int least, int most) {
    int out = 0;
    for (; digits > 0 && at_digit(); --digits, rest_.remove_prefix(1)) out = out * 10 + (rest_.front() - '0');
    if (digits == 0 && out >= least && out <= most) return out;
    valid_ = false;
    return least;
  }
  /// The digits after the decimal point. Those beyond milliseconds are dropped.
  int milliseconds() {
    int out = number(1, 0, 9) * 100;
    for (int weight = 10; at_digit(); weight /= 10) out += number(1, 0, 9) * weight;
    return out;
  }
  bool complete() const { return valid_ && rest_.empty(); }

 private:
  std::string_view rest_;
  bool valid_ = true;
};

int days_in_month(int year, int month) {
  static constexpr std::array<int, 12> kDaysInMonth = {31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
  const bool is_leap_year = year % 4 == 0 && (year % 100 != 0 || year % 400 == 0);
  return month == 2 && is_leap_year ? 29 : kDaysInMonth.at(static_cast<std::size_t>(month - 1));
}

std::int64_t days_since_1970(int year, int month, int day) {
  std::int64_t days = day - 1;
  for (int y = 1970; y < year; ++y) days += days_in_month(y, 2) == 29 ? 366 : 365;
  for (int m = 1; m < month; ++m) days += days_in_month(year, m);
  return days;
}

std::optional<OffsetTarget> parse_datetime_target(std::string_view text) {
  TimeFields fields(text);
  const int year = fields.number(4, 1970, 9999);
  fields.expect('-');
  const int month = fields.number(2, 1, 12);
  fields.expect('-');
  const int day = fields.number(2, 1, days_in_month(year, month));
  fields.expect('T');
  const int hour = fields.number(2, 0, 23);
  fields.expect(':');
  const int minute = fields.number(2, 0, 59);
  const bool has_seconds = fields.take(':');
  const int second = has_seconds ? fields.number(2, 0, 59) : 0;
  const int millisecond = has_seconds && fields.take('.') ? fields.milliseconds() : 0;

  std::string zone = "Z";
  int zone_minutes = 0;
  if (const bool east = fields.take('+'); east || fields.take('-')) {
    const int hours = fields.number(2, 0, 23);
    const int minutes = fields.take(':') || fields.at_digit() ? fields.number(2, 0, 59) : 0;
    zone = fmt::format("{}{:02}:{:02}", east ? '+' : '-', hours, minutes);
    zone_minutes = (east ? 1 : -1) * (hours * 60 + minutes);
  } else {
    fields.take('Z');
  }
  const std::int64_t utc_minutes = (days_since_1970(year, month, day) * 24 + hour) * 60 + minute - zone_minutes;
  // ListOffsets gives negative timestamps other meanings.
  if (!fields.complete() || utc_minutes < 0) return std::nullopt;
  // Kafka's tool requires the seconds and the milliseconds.
  return OffsetTarget{OffsetTarget::Kind::datetime, (utc_minutes * 60 + second) * 1000 + millisecond,
                      fmt::format("--to-datetime {}-{:02}-{:02}T{:02}:{:02}:{:02}.{:03}{}", year, month, day, hour, minute, second,
                                  millisecond, zone)};
}

}  // namespace

Result<OffsetTarget> parse_offset_target(std::string_view text) {
  if (text == "earliest") return OffsetTarget{OffsetTarget::Kind::earliest, 0, "--to-earliest"};
  if (text == "latest") return OffsetTarget{OffsetTarget::Kind::latest, 0, "--to-latest"};
  std::int64_t offset = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), offset);
  if (error == std::errc() && end == text.data() + text.size() && offset >= 0) {
    return OffsetTarget{OffsetTarget::Kind::offset, offset, fmt::format("--to-offset {}", offset)};
  }
  if (std::optional<OffsetTarget> time = parse_datetime_target(text)) return std::move(*time);
  return Error{ErrorCode::INVALID_REQUEST, english("console.error.invalid_offset_target"_msg, std::string(text))};
}

}  // namespace hw::scenario
