// Works out from the spans of lines when each node's processes ran, and which periods its logs cover.
#include <algorithm>
#include <tuple>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/replay/joining.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

// A process has logged all its marks of a start by then.
constexpr std::int64_t kStartMarksMs = 10 * kMinuteMs;

struct NodeLines {
  /// Each is ordered by time.
  std::vector<const LogMark*> marks;
  std::vector<const LineSpan*> spans;
  /// The first line of each process.
  std::vector<const LogMark*> starts;
};

class CoverageBuilder {
 public:
  explicit CoverageBuilder(Collected& collected) : collected_(collected) {
    sort_by_time(collected.marks);
    stable_sort(collected.spans, [](const LineSpan& a, const LineSpan& b) { return a.period.to < b.period.to; });
    for (const LogMark& mark : collected.marks) nodes_[mark.writer].marks.push_back(&mark);
    for (const LineSpan& span : collected.spans) nodes_[span.writer].spans.push_back(&span);
    for (const LogMark* mark : nodes_[-1].marks)
      if (mark->kind == LogMark::Kind::process_start) anonymous_starts_.insert(mark->ms);
    nodes_.erase(-1);
    for (const BrokerObservation& line : collected.broker_observations) note_start_elsewhere(line.change, line.only_for_clocks);
    for (const BrokerChange& change : collected.incident.broker_changes) note_start_elsewhere(change, false);
  }

  void build() {
    for (auto& [node, lines] : nodes_) {
      find_starts(lines);
      add_starts(node, lines);
      add_signs_of_life(node, lines);
      add_periods(node, lines, LogKind::any_level);
      add_periods(node, lines, LogKind::server_log);
      add_periods(node, lines, LogKind::state_change_log);
    }
    add_controllers();
  }

 private:
  void note_start_elsewhere(const BrokerChange& change, bool may_be_repeated) {
    if (change.status == BrokerStatus::starting && !may_be_repeated && change.happening == BrokerHappening::status_change)
      seen_starts_[change.node].push_back(change.ms);
  }

  static void find_starts(NodeLines& lines) {
    const LogMark* last = nullptr;
    for (const LogMark* mark : lines.marks) {
      if (!mark->is_start() || (last != nullptr && last->ms == mark->ms && last->kind == mark->kind)) continue;
      if (last == nullptr || mark->kind <= last->kind || mark->ms - last->ms > kStartMarksMs) lines.starts.push_back(mark);
      last = mark;
    }
  }

  /// In a shared log, the first lines of a process have no node id.
  UnixMs earliest_time_of(const LogMark& start) const {
    const auto anonymous = anonymous_starts_.lower_bound(start.ms - kMinuteMs);
    return start.kind == LogMark::Kind::process_start || anonymous == anonymous_starts_.end() ? start.ms
                                                                                              : std::min(*anonymous, start.ms);
  }

  static const LineSpan* last_span_before(const NodeLines& lines, UnixMs ms) {
    const auto after = std::ranges::partition_point(lines.spans, [ms](const LineSpan* span) { return span->period.to < ms; });
    return after == lines.spans.begin() ? nullptr : *std::prev(after);
  }

  void add_starts(std::int32_t node, const NodeLines& lines) {
    std::vector<BrokerObservation>& out = collected_.broker_observations;
    for (const LogMark* start : lines.starts) {
      // Unless a line says that it stopped, the earlier process ended at some time after its last line.
      if (const LineSpan* last = last_span_before(lines, earliest_time_of(*start)))
        out.push_back({{last->period.to, last->source, node}, node});
      out.push_back({{start->ms, start->source, node, BrokerHappening::status_change, BrokerStatus::starting}, node});
      out.back().start_fails = start->start_fails;
    }
  }

  void add_signs_of_life(std::int32_t node, const NodeLines& lines) {
    for (const LineSpan* span : lines.spans) {
      if (span->log != LogKind::server_log && span->log != LogKind::state_change_log) continue;
      const auto next =
          std::ranges::partition_point(lines.starts, [&](const LogMark* start) { return start->ms < span->period.from; });
      const bool precedes_start = next != lines.starts.end() && earliest_time_of(**next) - kMinuteMs <= span->period.from;
      if (precedes_start && next != lines.starts.begin()) continue;
      if (precedes_start && earliest_time_of(**next) - kCoverageSlackMs <= span->period.from) continue;
      collected_.broker_observations.push_back(
          {{span->period.from, {}, node, BrokerHappening::initial, BrokerStatus::running}, node});
      collected_.broker_observations.back().is_sign_of_life = true;
    }
  }

  /// Kafka rotates its logs every hour, so a longer silence between two files can be a missing file. If it ends with a start, the
  /// epochs that follow show whether anything is missing.
  bool may_lack_file(const NodeLines& lines, const std::map<std::int32_t, Period>& files, Period silence) const {
    const auto has_it = [silence](const auto& file) { return file.second.has(silence.from) && file.second.has(silence.to); };
    const auto ends_it = [&](const LogMark* start) {
      return Period{silence.from, silence.to + kMinuteMs}.has(earliest_time_of(*start));
    };
    return silence.length() > kHourMs && none_of(files, has_it) && none_of(lines.starts, ends_it);
  }

  /// An idle node writes little, so a log covers the time between its lines, unless it lacks a start that another input has, or may
  /// lack a file.
  void add_periods(std::int32_t node, const NodeLines& lines, LogKind log) {
    std::vector<Period> periods;
    std::map<std::int32_t, Period> files;
    for (const LineSpan* span : lines.spans) {
      if (log != LogKind::any_level && span->log != log) continue;
      periods.push_back(span->period);
      Period& file = files.try_emplace(span->source.file, span->period).first->second;
      file = {std::min(file.from, span->period.from), std::max(file.to, span->period.to)};
    }
    std::vector<CoveredPeriod>& out = collected_.incident.coverage;
    const std::size_t first = out.size();
    for (const Period& period : merged(std::move(periods))) {
      const auto is_missed = [&](UnixMs start) {
        return Period{out.back().period.to + kCoverageSlackMs, period.from - kMinuteMs}.has(start);
      };
      if (out.size() == first || (log == LogKind::server_log && any_of(seen_starts_[node], is_missed)) ||
          (log != LogKind::any_level && may_lack_file(lines, files, {out.back().period.to, period.from})))
        out.push_back({log, node, period});
      out.back().period.to = period.to;
    }
  }

  /// A controller's log counts from its first decision until its last line before it resigns, restarts or is replaced.
  void add_controllers() {
    std::optional<CoveredPeriod> active;
    const auto close = [&](UnixMs end) {
      if (!active) return;
      for (const LineSpan* span : nodes_[active->node].spans)
        if (span->log == LogKind::active_controller && span->period.from < end)
          active->period.to = std::max(active->period.to, std::min(span->period.to, end));
      const LineSpan* last = last_span_before(nodes_[active->node], end);
      if (last != nullptr && is_restart(active->node, end))
        active->period.to = std::clamp(last->period.to, active->period.from, active->period.to);
      collected_.incident.coverage.push_back(*std::exchange(active, std::nullopt));
    };
    for (const LogMark& mark : collected_.marks) {
      if (mark.writer < 0) continue;
      const bool is_own = active && active->node == mark.writer;
      if (is_own ? mark.is_start() || mark.kind == LogMark::Kind::resigned : mark.kind == LogMark::Kind::became_active)
        close(mark.ms);
      if (mark.kind != LogMark::Kind::became_active) continue;
      if (!active) active = {LogKind::active_controller, mark.writer, {mark.ms, mark.ms}};
      active->period.to = mark.ms;
    }
    close(kLatestTime);
  }

  bool is_restart(std::int32_t node, UnixMs ms) {
    return any_of(nodes_[node].starts, [ms](const LogMark* start) { return start->ms == ms; });
  }

  Collected& collected_;
  std::map<std::int32_t, NodeLines> nodes_;
  std::set<UnixMs> anonymous_starts_;
  std::map<std::int32_t, std::vector<UnixMs>> seen_starts_;
};

}  // namespace

void add_coverage(Collected& collected, const MetadataCoverage& metadata) {
  std::vector<CoveredPeriod>& coverage = collected.incident.coverage;
  for (const Period& period : metadata.periods) coverage.push_back({LogKind::metadata_log, -1, period});
  CoverageBuilder(collected).build();
  stable_sort(coverage,
              [](const CoveredPeriod& a, const CoveredPeriod& b) { return std::tie(a.log, a.node) < std::tie(b.log, b.node); });
}

}  // namespace hw::replay
