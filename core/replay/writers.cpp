// Finds the node that wrote each line. Many lines have no node id, and their neighbours can be from another node.
#include <algorithm>
#include <cstdlib>
#include <tuple>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/replay/joining.h"

namespace hw::replay {
namespace {

// The lines of one truncation, or of one failure of a log directory, are written together.
constexpr std::int64_t kTogetherMs = 2000;
// A broker has opened a new ZooKeeper session by then.
constexpr std::int64_t kNewSessionMs = 10000;
// A new follower has compared its log with the leader's by then.
constexpr std::int64_t kFirstFetchMs = 10000;

/// "logs/server" for "logs/server.log.2026-12-26-19". Rotation splits one log into such files.
std::string log_name_of(const std::string& file) { return file.substr(0, file.find('.', file.find_last_of("/\\") + 1)); }

class WriterResolver {
 public:
  explicit WriterResolver(const Collected& collected) : collected_(collected) {
    std::set<std::string> shared_logs;
    std::map<std::string, std::set<std::int32_t>> nodes_of_folder;
    for (std::size_t i = 0; i < collected.files.size(); ++i) {
      const FileFacts& file = collected.files[i];
      if (file.is_shared) shared_logs.insert(log_name_of(collected.incident.files[i].name));
      nodes_of_folder[file.folder].insert(file.nodes.begin(), file.nodes.end());
    }
    for (std::size_t i = 0; i < collected.files.size(); ++i) {
      const std::set<std::int32_t>& nodes = nodes_of_folder[collected.files[i].folder];
      files_.push_back(
          {shared_logs.contains(log_name_of(collected.incident.files[i].name)), nodes.size() == 1 ? *nodes.begin() : -1});
    }
  }

  std::int32_t node_of(Writer writer, std::int32_t file_index) const {
    if (writer >= -1) return writer;
    const LogPart& part = collected_.log_parts[static_cast<std::size_t>(-2 - writer)];
    const File& file = files_[static_cast<std::size_t>(file_index)];
    if (part.is_shared || (file.is_shared && !part.has_prefix)) return -1;
    // A rotated file can consist of lines without a node id. Another container's lines can be from any program.
    return part.node >= 0 || part.has_prefix ? part.node : file.only_node_of_folder;
  }

 private:
  struct File {
    bool is_shared = false;
    std::int32_t only_node_of_folder = -1;
  };

  const Collected& collected_;
  std::vector<File> files_;
};

auto content_of(const Observation& line) {
  const PartitionState& state = line.state;
  return std::tuple(line.writer, Observation::Kind{line.kind}, line.log_end, line.high_watermark, state.leader_epoch,
                    state.partition_epoch, state.isr);
}

/// kafkaServer.out and a container's output repeat server.log. The lines are ordered by time.
void drop_repeated_lines(std::deque<Observation>& lines, bool of_unknown_writers) {
  std::size_t kept = 0;
  std::size_t same_time = 0;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const Observation& line = lines[i];
    if (kept > 0 && lines[same_time].state.ms != line.state.ms) same_time = kept;
    // Few lines of one partition share a millisecond, unless the input is faulty.
    same_time = std::max(same_time, kept - std::min(kept, 4 * kReplicasMax));
    bool is_repeat = false;
    for (std::size_t k = same_time; k < kept && (line.writer >= 0 || of_unknown_writers); ++k)
      is_repeat = is_repeat || content_of(lines[k]) == content_of(line);
    if (!is_repeat) lines[kept++] = line;
  }
  lines.resize(kept);
}

/// The only broker that has just begun to follow with a longer log, or -1.
std::int32_t only_longer_follower(const std::deque<Observation>& lines, const Observation& truncation) {
  std::set<std::int32_t> brokers;
  auto line =
      std::ranges::partition_point(lines, [&](const auto& each) { return each.state.ms < truncation.state.ms - kFirstFetchMs; });
  for (; line != lines.end() && line->state.ms <= truncation.state.ms; ++line) {
    const bool shows_own_log = line->kind == Observation::Kind::follower_start || line->kind == Observation::Kind::log_loaded;
    if (shows_own_log && std::max(line->log_end, line->high_watermark) > truncation.log_end) brokers.insert(line->writer);
    if (line->kind == Observation::Kind::truncation && line->log_end <= truncation.log_end && line->state.ms < truncation.state.ms)
      brokers.erase(line->writer);
  }
  return brokers.size() == 1 ? *brokers.begin() : -1;
}

/// The fetcher names the broker and the offset just before its log truncates.
void attribute_truncations(std::deque<Observation>& lines) {
  using Kind = Observation::Kind;
  std::set<std::pair<const Observation*, Kind>> used;
  for (Observation& line : lines) {
    const Kind kind = line.kind;
    if (line.writer >= 0 || (kind != Kind::truncation && kind != Kind::high_watermark_drop)) continue;
    const Observation* best = nullptr;
    const auto rank = [&](const Observation* each) {
      return std::pair(used.contains({each, kind}), std::abs(each->state.ms - line.state.ms));
    };
    auto nearby =
        std::ranges::partition_point(lines, [&](const auto& each) { return each.state.ms < line.state.ms - kTogetherMs; });
    for (; nearby != lines.end() && nearby->state.ms <= line.state.ms; ++nearby) {
      const bool names_broker = nearby->kind == Kind::fetcher_truncation || nearby->kind == Kind::below_high_watermark;
      if (names_broker && nearby->log_end == line.log_end && (best == nullptr || rank(&*nearby) < rank(best))) best = &*nearby;
    }
    if (best == nullptr && kind == Kind::truncation) line.writer = only_longer_follower(lines, line);
    if (best == nullptr) continue;
    used.emplace(best, kind);
    line.writer = best->writer;
  }
}

/// A broker names its failed log directory just after the error, and just before it halts.
void attribute_halts(std::vector<BrokerObservation>& lines) {
  std::multimap<UnixMs, std::int32_t> failures;
  for (const BrokerObservation& line : lines)
    if (line.change.happening == BrokerHappening::log_dir_failure && line.change.node >= 0)
      failures.emplace(line.change.ms, line.change.node);
  for (BrokerObservation& line : lines) {
    const bool is_halt = line.change.happening == BrokerHappening::halted;
    if ((!is_halt && line.change.happening != BrokerHappening::log_dir_failure) || line.writer >= 0) continue;
    std::set<std::int32_t> brokers;
    const UnixMs from = line.change.ms - (is_halt ? kTogetherMs : 0);
    for (auto it = failures.lower_bound(from); it != failures.upper_bound(from + kTogetherMs); ++it) brokers.insert(it->second);
    if (brokers.size() == 1) line.writer = line.change.node = *brokers.begin();
  }
}

/// A broker registers again just after it has noticed that its ZooKeeper session expired.
void attribute_expired_sessions(std::vector<BrokerObservation>& lines) {
  std::set<std::pair<UnixMs, std::int32_t>> registrations;
  for (const BrokerObservation& line : lines)
    if (line.is_own_registration) registrations.emplace(line.change.ms, line.change.node);
  for (BrokerObservation& line : lines) {
    if (line.change.happening != BrokerHappening::session_timeout || line.change.node >= 0) continue;
    const auto next = registrations.lower_bound({line.change.ms, 0});
    if (next == registrations.end() || next->first - line.change.ms > kNewSessionMs) continue;
    line.writer = line.change.node = next->second;
    registrations.erase(next);
  }
}

/// A fatal error is from the only node that had begun its start shortly before and never finished it.
void attribute_fatal_errors(std::vector<LogMark>& marks) {
  sort_by_time(marks);
  std::map<std::int32_t, UnixMs> starting;
  std::map<std::int32_t, std::vector<LogMark*>> suspected;
  const auto settle = [&suspected](std::int32_t node, bool has_failed) {
    for (LogMark* error : std::exchange(suspected[node], {})) error->writer = has_failed ? node : -1;
  };
  for (LogMark& mark : marks) {
    if (mark.writer >= 0 && (mark.is_start() || mark.kind == LogMark::Kind::started || mark.kind == LogMark::Kind::start_error)) {
      settle(mark.writer, mark.kind <= LogMark::Kind::server_start);
      starting.erase(mark.writer);
      if (mark.is_start()) starting[mark.writer] = mark.ms;
    }
    if (mark.writer >= 0 || (mark.kind != LogMark::Kind::fatal_fault && mark.kind != LogMark::Kind::exception)) continue;
    std::erase_if(starting, [&mark](const auto& start) { return mark.ms - start.second > kShutdownMs; });
    if (starting.size() == 1) suspected[starting.begin()->first].push_back(&mark);
  }
  for (const auto& [node, errors] : suspected) settle(node, true);
}

}  // namespace

void resolve_writers(Collected& collected) {
  const WriterResolver resolver(collected);
  collected.for_each_time(
      [&resolver](Writer& writer, const Source& source, UnixMs&) { writer = resolver.node_of(writer, source.file); });
  for (BrokerObservation& line : collected.broker_observations)
    line.change.node = resolver.node_of(line.change.node, line.change.source.file);
  for (ClockStep& step : collected.clock_steps) step.writer = resolver.node_of(step.writer, step.file);
  attribute_halts(collected.broker_observations);
  attribute_expired_sessions(collected.broker_observations);
  attribute_fatal_errors(collected.marks);
  for (std::deque<Observation>& lines : collected.observations) {
    sort_by_time(lines);
    drop_repeated_lines(lines, false);
    if (none_of(lines, [](const Observation& line) { return line.writer < 0; })) continue;
    attribute_truncations(lines);
    drop_repeated_lines(lines, true);
  }
}

void sort_by_time(std::deque<Observation>& lines) {
  // Within a millisecond, the kinds are in the order in which a broker writes them.
  const auto before = [](const Observation& a, const Observation& b) {
    return std::pair(a.state.ms, Observation::Kind{a.kind}) < std::pair(b.state.ms, Observation::Kind{b.kind});
  };
  if (!std::is_sorted(lines.begin(), lines.end(), before)) std::stable_sort(lines.begin(), lines.end(), before);
}

void sort_by_time(std::vector<LogMark>& marks) {
  stable_sort(marks, [](const LogMark& a, const LogMark& b) { return std::pair(a.ms, a.kind) < std::pair(b.ms, b.kind); });
}

}  // namespace hw::replay
