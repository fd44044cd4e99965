#include "core/replay/line_tracker.h"

#include <algorithm>
#include <cstdlib>

#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

constexpr std::size_t kLogsPerFileMax = 2000;
constexpr std::size_t kClockStepsMax = 10000;
constexpr int kDirectionMax = 8;
// Threads write their lines out of order by less than this.
constexpr std::int64_t kDisorderMs = 2000;

Writer writer_of_part(std::size_t part) { return -2 - static_cast<Writer>(part); }

}  // namespace

std::size_t LineTracker::select(std::string_view container) {
  const auto found = numbers_.find(container);
  if (found != numbers_.end()) return selected_ = found->second;
  if (logs_.size() >= kLogsPerFileMax) return selected_ = 0;
  numbers_.emplace(container, logs_.size());
  logs_.push_back({.has_prefix = !container.empty()});
  return selected_ = logs_.size() - 1;
}

bool LineTracker::follow_time(Log& log, const TrackedLine& line) {
  const UnixMs last_ms = std::exchange(log.last_ms, line.ms);
  const std::int64_t last_line = std::exchange(log.last_line, line.number);
  if (last_ms < 0 || last_ms == line.ms) return false;
  const int sign = line.ms > last_ms ? 1 : -1;
  const int direction = std::exchange(log.direction, std::clamp(log.direction + sign, -kDirectionMax, kDirectionMax));
  const std::int64_t size = std::abs(line.ms - last_ms);
  const bool is_contrary = direction == 0 ? sign < 0 : sign * direction < 0;
  if (!is_contrary || size <= kDisorderMs) return false;
  if (size <= kHourMs + kDisorderMs && size > kMinuteMs && collected_.clock_steps.size() < kClockStepsMax)
    collected_.clock_steps.push_back(
        {file_, sign > 0 ? last_line + 1 : line.number, std::max(last_ms, line.ms), std::min(last_ms, line.ms), sign > 0});
  return std::abs(direction) >= 2 || size > kHourMs / 2;
}

void LineTracker::extend_span(Log& log, Writer writer, const TrackedLine& line) {
  const auto [open, is_new] = log.open_spans.try_emplace({writer, line.log, line.is_warning}, collected_.spans.size());
  const auto is_near = [&line](const Period& period) {
    return line.ms > period.from - kMinuteMs && line.ms < period.to + kMinuteMs;
  };
  if (is_new || !is_near(collected_.spans[open->second].period)) {
    open->second = collected_.spans.size();
    collected_.spans.push_back({{line.ms, line.ms}, {file_, -1, line.number}, writer, line.log, line.node >= 0});
  }
  LineSpan& span = collected_.spans[open->second];
  span.period = {std::min(span.period.from, line.ms), std::max(span.period.to, line.ms)};
  if (line.ms == span.period.to) span.source.position = line.number;
}

Writer LineTracker::take(const TrackedLine& line) {
  Log& log = logs_[selected_];
  const std::size_t steps = collected_.clock_steps.size();
  const bool jumps = follow_time(log, line);
  const bool is_newest_first = log.direction < 0;
  const bool starts_part = line.starts_process && line.node < 0;
  if (jumps || (line.starts_process && !is_newest_first)) log.open_spans.clear();
  if (!log.is_shared && (log.part_has_ended || jumps || (starts_part && !is_newest_first))) {
    log.parts.push_back(collected_.log_parts.size());
    collected_.log_parts.push_back({.has_prefix = log.has_prefix});
  }
  log.part_has_ended = starts_part && is_newest_first;

  LogPart& part = collected_.log_parts[log.parts.back()];
  if (line.node >= 0 && line.node != part.node) {
    log.is_shared = log.is_shared || part.node >= 0;
    part.node = line.node;
    collected_.file(file_).nodes.insert(line.node);
  }
  if (!line.is_warning && (line.node >= 0 || line.starts_process)) {
    info_logs_.emplace(writer_of_part(log.parts.back()), line.log);
    info_logs_.emplace(line.node, line.log);
  }
  const Writer writer = line.node >= 0 ? line.node : writer_of_part(log.parts.back());
  if (collected_.clock_steps.size() > steps) collected_.clock_steps.back().writer = writer;
  extend_span(log, writer, line);
  if (line.starts_process && is_newest_first) log.open_spans.clear();
  return writer;
}

void LineTracker::finish() {
  for (const Log& log : logs_) {
    std::set<std::int32_t> nodes;
    for (const std::size_t part : log.parts) nodes.insert(collected_.log_parts[part].node);
    nodes.erase(-1);
    for (const std::size_t index : log.parts) {
      LogPart& part = collected_.log_parts[index];
      part.is_shared = log.is_shared;
      if (part.node < 0 && nodes.size() == 1) part.node = *nodes.begin();
    }
    if (log.is_shared && !log.has_prefix) collected_.file(file_).is_shared = true;
  }
  // A log with only warnings says nothing about replicas, and neither does the request log, whose lines have no tag.
  for (std::size_t i = first_span_; i < collected_.spans.size(); ++i) {
    LineSpan& span = collected_.spans[i];
    if (!info_logs_.contains({span.writer, span.log})) span.log = LogKind::any_level;
  }
}

}  // namespace hw::replay
