// Separates the lines of a process that failed at its start from those of the broker, which may have run beside it all along.
#include <algorithm>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/replay/joining.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

using MarkKind = LogMark::Kind;

// Each line of a failure comes within this time of the one before it, except for the end of its shutdown.
constexpr std::int64_t kNextLineMs = 2000;
// After its last error, a process still stops its controller, unless a fatal fault halts it.
constexpr std::int64_t kShutdownHookMs = kMinuteMs;

struct FailedStart {
  /// From its first line to its last.
  Period period;
  const LogMark* error = nullptr;
  bool has_ended = false;
  /// Another process of the same broker ran before and after it.
  bool is_second = false;

  bool has(UnixMs ms) const { return Period{period.from, period.to + kNextLineMs}.has(ms); }
};

/// The lines of one node. Each list is ordered by time.
struct ProcessLines {
  std::vector<const LogMark*> marks;
  std::vector<const BrokerChange*> shutdowns;
  /// When it logged its settings, and when its spans of lines with its id ended.
  std::vector<UnixMs> settings;
  std::vector<UnixMs> span_ends;
  /// The first lines of the processes that did not fail.
  std::vector<UnixMs> starts;
  std::vector<FailedStart> failures;

  const FailedStart* failure_at(UnixMs ms) const {
    const auto after = std::ranges::partition_point(failures, [ms](const FailedStart& each) { return each.period.from <= ms; });
    return after != failures.begin() && (after - 1)->has(ms) ? &*(after - 1) : nullptr;
  }
};

UnixMs first_after(const std::vector<UnixMs>& times, UnixMs ms) {
  const auto found = std::upper_bound(times.begin(), times.end(), ms);
  return found == times.end() ? kLatestTime : *found;
}

class FailedStarts {
 public:
  explicit FailedStarts(Collected& collected) : collected_(collected) {
    sort_by_time(collected.marks);
    for (const LogMark& mark : collected.marks) {
      nodes_[mark.writer].marks.push_back(&mark);
      if (mark.writer < 0 && mark.kind == MarkKind::process_start) anonymous_starts_.push_back(mark.ms);
    }
    for (const BrokerObservation& line : collected.broker_observations)
      if (is_own_shutdown(line)) nodes_[line.writer].shutdowns.push_back(&line.change);
    for (const SettingObservation& line : collected.setting_observations)
      if (line.scope == SettingObservation::Scope::node) nodes_[line.writer].settings.push_back(line.change.ms);
    for (const LineSpan& span : collected.spans)
      if (span.has_node_id && span.log == LogKind::server_log) nodes_[span.writer].span_ends.push_back(span.period.to);
  }

  void separate() {
    for (auto& [node, lines] : nodes_) {
      if (node < 0) continue;
      stable_sort(lines.shutdowns, [](const BrokerChange* a, const BrokerChange* b) { return a->ms < b->ms; });
      std::sort(lines.settings.begin(), lines.settings.end());
      std::sort(lines.span_ends.begin(), lines.span_ends.end());
      find_failures(lines);
      find_second_processes(node, lines);
      for (const FailedStart& failure : lines.failures)
        if (!failure.is_second) add_change(*failure.error, BrokerHappening::failed_start, cause_of(lines, failure));
    }
    report_anonymous_failures();
    drop_lines();
  }

 private:
  static bool is_own_shutdown(const BrokerObservation& line) {
    const BrokerChange& change = line.change;
    return change.node == line.writer && change.happening == BrokerHappening::status_change &&
           (change.status == BrokerStatus::shutting_down || change.status == BrokerStatus::stopped);
  }

  /// With ZooKeeper, the first line of a process in a shared log has no node id, but the settings that follow it have one.
  std::optional<UnixMs> adopt_start(const ProcessLines& lines, UnixMs after, const LogMark& outcome) {
    for (UnixMs ms = first_after(lines.settings, after); ms <= outcome.ms; ms = first_after(lines.settings, ms)) {
      if (first_after(anonymous_starts_, std::max(after, ms - kMinuteMs)) > ms) continue;
      adopted_.push_back({ms, outcome.source, outcome.writer, MarkKind::process_start});
      return ms;
    }
    return std::nullopt;
  }

  static void extend_by_shutdown(const ProcessLines& lines, FailedStart& failure) {
    auto line = std::ranges::partition_point(lines.shutdowns, [&](const auto* each) { return each->ms < failure.error->ms; });
    if (line == lines.shutdowns.end() || !failure.has((*line)->ms)) return;
    line = std::find_if(line, lines.shutdowns.end(), [](const auto* each) { return each->status == BrokerStatus::stopped; });
    if (line == lines.shutdowns.end() || (*line)->ms - failure.error->ms > kShutdownMs) return;
    failure.period.to = (*line)->ms;
    failure.has_ended = true;
  }

  /// Whether the error is one more line of the last failure. A process has one error with its id, unless a file repeats it.
  static bool continues(const ProcessLines& lines, const LogMark& error) {
    if (lines.failures.empty() || (!lines.starts.empty() && lines.starts.back() > lines.failures.back().error->ms)) return false;
    const FailedStart& last = lines.failures.back();
    return error.ms - last.period.to < (error.kind == MarkKind::start_error ? kNextLineMs : kShutdownMs);
  }

  /// `from` is the first line of the process, if no other outcome lies between.
  void take_error(ProcessLines& lines, const LogMark& error, std::optional<UnixMs> from) {
    const bool ends_process = error.kind != MarkKind::start_error;
    // A dedicated controller can write the other two errors.
    if (!ends_process) collected_.incident.brokers.try_emplace(error.writer);
    if (!from && continues(lines, error)) {
      FailedStart& last = lines.failures.back();
      last.period.to = std::max(last.period.to, error.ms);
      last.has_ended = last.has_ended || ends_process;
      collected_.incident.share_cause(error.source, last.error->source);
    } else if (!from && error.kind == MarkKind::fatal_fault) {
      add_change(error, BrokerHappening::halted, ExitCause::fatal_fault);
    } else {
      lines.failures.push_back({{from.value_or(error.ms), error.ms}, &error, ends_process});
      extend_by_shutdown(lines, lines.failures.back());
    }
  }

  void find_failures(ProcessLines& lines) {
    // The first start line of a process that has neither started nor failed yet, and its latest one.
    const LogMark* first = nullptr;
    const LogMark* latest = nullptr;
    UnixMs settled_ms = -1;
    for (const LogMark* mark : lines.marks) {
      if (mark->is_start()) {
        const bool is_new = first == nullptr || (mark->kind <= latest->kind && mark->ms > latest->ms);
        if (is_new && first != nullptr) lines.starts.push_back(first->ms);
        if (is_new) first = mark;
        latest = mark;
      }
      if (!mark->is_error() && mark->kind != MarkKind::started) continue;
      const std::optional<UnixMs> from = first != nullptr ? first->ms : adopt_start(lines, settled_ms, *mark);
      // Without its first line, a process may have begun right after the one before it.
      mark->is_error() ? take_error(lines, *mark, from) : lines.starts.push_back(from.value_or(settled_ms + 1));
      settled_ms = mark->ms;
      first = nullptr;
    }
    if (first != nullptr) lines.starts.push_back(first->ms);
    std::sort(lines.starts.begin(), lines.starts.end());
  }

  /// The time of the first line after the failure that no failed process can have written.
  static UnixMs first_sign_of_life(const ProcessLines& lines, const FailedStart& failure) {
    const auto shutdown = std::ranges::partition_point(
        lines.shutdowns, [&](const auto* each) { return each->ms <= failure.period.to + kNextLineMs; });
    const std::int64_t last_lines_ms = failure.error->kind == MarkKind::fatal_fault ? kNextLineMs : kShutdownHookMs;
    return std::min(first_after(lines.span_ends, failure.period.to + last_lines_ms),
                    shutdown == lines.shutdowns.end() ? kLatestTime : (*shutdown)->ms);
  }

  /// Whether a process had started by then, and had not begun to shut down.
  static bool was_running(const ProcessLines& lines, UnixMs ms) {
    const auto after = std::upper_bound(lines.starts.begin(), lines.starts.end(), ms);
    const auto ends_it = [&](const BrokerChange* line) {
      return Period{*(after - 1), ms}.has(line->ms) && lines.failure_at(line->ms) == nullptr;
    };
    return after != lines.starts.begin() && none_of(lines.shutdowns, ends_it);
  }

  /// Lines with the node's id before any other start are from an earlier process, and so is the lock of its log directory. `next`
  /// is the next failure, or null.
  bool runs_on_after(const ProcessLines& lines, const FailedStart& failure, const FailedStart* next) const {
    const UnixMs next_start =
        std::min(first_after(lines.starts, failure.period.from), first_after(anonymous_starts_, failure.error->ms));
    const UnixMs alive_ms = first_sign_of_life(lines, failure);
    // These causes would stop the earlier process too, so it is more likely that the logs lack a later start.
    const ExitCause cause = cause_of(lines, failure);
    const bool is_cut_off = cause == ExitCause::no_controller || cause == ExitCause::no_zookeeper;
    if (cause == ExitCause::log_dir_locked && was_running(lines, failure.period.from)) return true;
    if (!failure.has_ended || is_cut_off || alive_ms >= next_start) return false;
    return next == nullptr || alive_ms < next->period.from || next->is_second;
  }

  void find_second_processes(std::int32_t node, ProcessLines& lines) {
    const FailedStart* first = nullptr;
    std::size_t count = 0;
    for (auto failure = lines.failures.rbegin(); failure != lines.failures.rend(); ++failure) {
      failure->is_second = runs_on_after(lines, *failure, failure == lines.failures.rbegin() ? nullptr : &*(failure - 1));
      if (failure->is_second) first = &*failure;
      count += failure->is_second ? 1 : 0;
    }
    if (first == nullptr) return;
    const Incident& incident = collected_.incident;
    const Text text = Text::of("replay.input.second_process"_msg, count, node, incident.place_of(first->error->source));
    collected_.add_note(incident.with_cause(text, first->error->source));
  }

  static ExitCause cause_of(const ProcessLines& lines, const FailedStart& failure) {
    auto mark = std::ranges::partition_point(lines.marks, [&](const LogMark* each) { return each->ms < failure.error->ms; });
    for (; mark != lines.marks.end() && (*mark)->ms <= failure.period.to; ++mark)
      if ((*mark)->kind == MarkKind::exception) return (*mark)->cause;
    return ExitCause::unknown;
  }

  void add_change(const LogMark& error, BrokerHappening happening, ExitCause cause) {
    changes_.push_back({{error.ms, error.source, error.writer, happening, BrokerStatus::stopped, cause}, error.writer});
  }

  void report_anonymous_failures() {
    const auto is_unexplained = [this](const LogMark* mark) {
      const auto has_it = [mark](const auto& node) { return node.second.failure_at(mark->ms) != nullptr; };
      return mark->is_error() && none_of(nodes_, has_it);
    };
    for (const LogMark* mark : nodes_[-1].marks)
      if (is_unexplained(mark)) collected_.add_unplaced_failure("replay.input.anonymous_failure"_msg, mark->ms, mark->source, -1);
  }

  void drop_lines() {
    const auto is_second = [this](Writer writer, UnixMs ms) {
      const FailedStart* failure = nodes_[writer].failure_at(ms);
      return failure != nullptr && failure->is_second;
    };
    std::erase_if(collected_.broker_observations, [&](const BrokerObservation& line) {
      const BrokerChange& change = line.change;
      const FailedStart* failure = change.node == line.writer ? nodes_[line.writer].failure_at(change.ms) : nullptr;
      if (failure == nullptr || change.happening == BrokerHappening::became_controller) return false;
      if (change.happening == BrokerHappening::unclean_restart) return failure->is_second;
      return is_own_shutdown(line) ? change.ms >= failure->error->ms : change.status == BrokerStatus::running;
    });
    std::erase_if(collected_.setting_observations, [&](const SettingObservation& line) {
      return line.scope == SettingObservation::Scope::node && is_second(line.writer, line.change.ms);
    });
    collected_.broker_observations.insert(collected_.broker_observations.end(), changes_.begin(), changes_.end());
    std::vector<LogMark> marks = std::move(adopted_);
    marks.insert(marks.end(), collected_.marks.begin(), collected_.marks.end());
    for (LogMark& mark : marks) {
      const FailedStart* failure = mark.is_start() ? nodes_[mark.writer].failure_at(mark.ms) : nullptr;
      mark.start_fails = failure != nullptr && mark.ms <= failure->error->ms;
    }
    std::erase_if(marks, [&](const LogMark& mark) { return mark.start_fails && is_second(mark.writer, mark.ms); });
    collected_.marks = std::move(marks);
  }

  Collected& collected_;
  std::map<Writer, ProcessLines> nodes_;
  std::vector<UnixMs> anonymous_starts_;
  /// These wait until the end, because `nodes_` points into the collected lists.
  std::vector<LogMark> adopted_;
  std::vector<BrokerObservation> changes_;
};

}  // namespace

void separate_failed_starts(Collected& collected) { FailedStarts(collected).separate(); }

}  // namespace hw::replay
