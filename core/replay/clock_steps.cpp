// Kafka logs local time without its zone, so daylight saving time repeats an hour in autumn and skips one in spring.
#include <algorithm>
#include <chrono>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/replay/joining.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

constexpr std::size_t kClockChangesMax = 20;
constexpr std::int64_t kNearChangeMs = 5 * kMinuteMs;
// Every country changes its clocks before this hour.
constexpr std::int64_t kLatestChangeMs = 4 * kHourMs;

bool is_typical_day_of_change(UnixMs ms) {
  using namespace std::chrono;
  const sys_days day{days(ms / kDayMs)};
  const month in = year_month_day(day).month();
  return weekday(day) == Sunday && (in == March || in == April || (in >= September && in <= November));
}

/// Two files that were concatenated go back in time too, but rarely by an hour.
bool is_clock_change(const ClockStep& step) {
  const std::int64_t size = step.before - step.after;
  return size >= kHourMs - kMinuteMs ||
         (size >= kHourMs - 11 * kMinuteMs && step.before % kDayMs < kLatestChangeMs && is_typical_day_of_change(step.before));
}

/// By file and node. The node -1 has the first step of the file.
using OwnSteps = std::map<std::pair<std::int32_t, std::int32_t>, ClockStep>;

Period moment_around(const Collected& collected, const ClockStep& change, OwnSteps& own_steps) {
  // A step in any log lies around the moment of the change.
  Period moment{change.before, change.after + kHourMs};
  for (const ClockStep& step : collected.clock_steps) {
    if (!moment.overlaps({step.before, step.after + kHourMs + kCoverageSlackMs})) continue;
    for (const std::int32_t node : {step.writer, -1}) {
      ClockStep& first = own_steps.try_emplace({step.file, node}, step).first->second;
      if (step.line < first.line) first = step;
    }
    moment.from = std::max(moment.from, step.before);
    moment.to = std::max(moment.from, std::min(moment.to, step.after + kHourMs));
  }
  return moment;
}

/// Moves every line that was written after the clocks went back.
void unfold_repeated_hour(Collected& collected, const ClockStep& change) {
  OwnSteps own_steps;
  const Period moment = moment_around(collected, change, own_steps);
  const Period repeated{moment.from - kHourMs, moment.to};
  // A file without a step has the hour only once. Its lines are taken to be near the change.
  std::map<std::int32_t, Period> lines_in_hour;
  bool has_whole_hour = false;
  collected.for_each_time([&](Writer&, const Source& source, UnixMs& ms) {
    has_whole_hour = has_whole_hour || (ms > repeated.from + kNearChangeMs && ms < repeated.to - kNearChangeMs);
    if (!repeated.has(ms) || own_steps.contains({source.file, -1})) return;
    Period& period = lines_in_hour.try_emplace(source.file, Period{ms, ms}).first->second;
    period = {std::min(period.from, ms), std::max(period.to, ms)};
  });
  const auto is_later = [&](Writer writer, const Source& source, UnixMs ms) {
    if (!repeated.has(ms)) return ms > repeated.to;
    // The order of the lines does not matter then, so this also works for logs that were concatenated.
    if (!has_whole_hour) return ms <= repeated.from + kNearChangeMs;
    for (const std::int32_t node : {writer, -1})
      if (const auto step = own_steps.find({source.file, node}); step != own_steps.end())
        return (source.position >= step->second.line) != step->second.is_newest_first;
    const Period& lines = lines_in_hour.at(source.file);
    return lines.from - repeated.from < repeated.to - lines.to;
  };
  collected.for_each_time(
      [&](Writer& writer, const Source& source, UnixMs& ms) { ms += is_later(writer, source, ms) ? kHourMs : 0; });
  std::erase_if(collected.clock_steps, [&](const ClockStep& step) { return step.after <= repeated.to; });
  for (ClockStep& step : collected.clock_steps) {
    step.before += kHourMs;
    step.after += kHourMs;
  }

  const Text text = Text::of("replay.clock.repeated_hour"_msg, wall_time_text(moment.from),
                             collected.incident.place_of({change.file, -1, change.line}));
  const bool is_certain = !has_whole_hour || all_of(lines_in_hour, [&](const auto& entry) {
    return std::min(entry.second.to - repeated.from, repeated.to - entry.second.from) < kNearChangeMs;
  });
  is_certain ? collected.add_note(text) : collected.add_clock_doubt(text);
}

/// All logs are silent for almost exactly the hour that clocks skip.
void close_skipped_hours(Collected& collected) {
  std::vector<Period> periods;
  periods.reserve(collected.spans.size());
  for (const LineSpan& span : collected.spans) periods.push_back(span.period);
  periods = merged(std::move(periods));
  for (std::size_t i = periods.size(); i > 1; --i) {
    const Period silence{periods[i - 2].to, periods[i - 1].from};
    if (silence.length() > kHourMs + 11 * kMinuteMs || !skipped_hour_in(silence)) continue;
    collected.for_each_time([&silence](Writer&, const Source&, UnixMs& ms) { ms -= ms >= silence.to ? kHourMs : 0; });
    collected.add_clock_doubt(Text::of("replay.clock.skipped_hour"_msg, wall_time_text(silence.from)));
  }
}

}  // namespace

std::optional<UnixMs> skipped_hour_in(Period period) {
  using namespace std::chrono;
  for (UnixMs hour = (period.from / kHourMs + 1) * kHourMs; hour + kHourMs <= period.to; hour += kHourMs) {
    const sys_days day{days(hour / kDayMs)};
    const month in = year_month_day(day).month();
    const bool is_spring = in == March || in == April || in == September || in == October;
    if (is_spring && weekday(day) == Sunday && hour % kDayMs > 0 && hour % kDayMs < kLatestChangeMs) return hour;
  }
  return std::nullopt;
}

void remove_clock_steps(Collected& collected) {
  std::erase_if(collected.clock_steps, [&](const ClockStep& step) { return collected.is_rejected(step.file); });
  stable_sort(collected.clock_steps, [](const ClockStep& a, const ClockStep& b) { return a.before < b.before; });
  for (std::size_t count = 0; count < kClockChangesMax; ++count) {
    const auto change = std::ranges::find_if(collected.clock_steps, is_clock_change);
    if (change == collected.clock_steps.end()) break;
    unfold_repeated_hour(collected, ClockStep(*change));
  }
  close_skipped_hours(collected);
}

}  // namespace hw::replay
