#include "core/base/duration_text.h"

#include <array>
#include <cmath>

#include <fmt/format.h>

namespace hw {
namespace {

struct Unit {
  TextId message;
  Duration size;
  /// Longer durations use the next row.
  Duration limit;
  int decimals = 0;
};

constexpr std::array kUnits{
    Unit{"duration.milliseconds"_msg, millis(1), secs(1), 0}, Unit{"duration.seconds"_msg, secs(1), secs(120), 1},
    Unit{"duration.minutes"_msg, secs(60), secs(600), 1},     Unit{"duration.minutes"_msg, secs(60), secs(7200), 0},
    Unit{"duration.hours"_msg, secs(3600), secs(259'200), 1}, Unit{"duration.days"_msg, secs(86'400), {}, 1}};

Text exact_text(Duration span) {
  if (span.us % 1'000'000 == 0) return Text::of("duration.seconds"_msg, span.us / 1'000'000);
  if (span >= secs(10)) return Text::of("duration.seconds"_msg, fmt::format("{:.1f}", span.seconds()));
  return span >= millis(1) ? Text::of("duration.milliseconds"_msg, span.ms()) : Text::of("duration.microseconds"_msg, span.us);
}

}  // namespace

Text duration_text(Duration span, Precision precision) {
  if (precision == Precision::exact) return exact_text(span);
  const Unit* unit = kUnits.data();
  while (unit != &kUnits.back() && std::abs(span.us) >= unit->limit.us) ++unit;
  const double amount = static_cast<double>(span.us) / static_cast<double>(unit->size.us);
  // With 100 or more, three significant digits could turn into an exponent.
  if (precision == Precision::rounded && std::abs(amount) < 100) return Text::of(unit->message, fmt::format("{:.3g}", amount));
  if (precision == Precision::rounded || unit->decimals == 0) return Text::of(unit->message, std::llround(amount));
  return Text::of(unit->message, fmt::format("{:.1f}", amount));
}

}  // namespace hw
