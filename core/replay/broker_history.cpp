// Joins what log lines say about brokers with what the metadata log says.
#include <algorithm>
#include <tuple>

#include "core/base/sort.h"
#include "core/replay/joining.h"

namespace hw::replay {
namespace {

// A log line and the record for the same change are at most this far apart, once the clocks are aligned.
constexpr std::int64_t kSameChangeMs = 3000;
// A broker takes at most this long from its unclean start to its registration.
constexpr std::int64_t kRecoveryMs = std::int64_t{6} * 3600 * 1000;
// A broker that shuts down leaves ZooKeeper within this time after its controller has resigned.
constexpr std::int64_t kLeavingMs = 10000;

/// Returns the status that follows, or nothing if the line repeats what is known or comes too late to matter.
std::optional<BrokerStatus> next_status(BrokerStatus now, const BrokerChange& line) {
  using enum BrokerStatus;
  if (line.happening == BrokerHappening::initial) return now == unknown ? std::optional(line.status) : std::nullopt;
  if (line.status == fenced && now == shutting_down) return stopped;
  const bool was_down = now == stopped || now == fenced || now == starting;
  if (line.status == now || (was_down && (line.status == fenced || line.status == unknown))) return std::nullopt;
  if (now == stopped && line.status == shutting_down) return std::nullopt;
  return line.status;
}

/// Within the metadata log, a line can only add the cause of a change. Returns whether it has that change.
bool add_cause(std::vector<BrokerChange*>& recorded, const BrokerChange& line) {
  const auto from = std::partition_point(recorded.begin(), recorded.end(),
                                         [&](const BrokerChange* change) { return change->ms < line.ms - kSameChangeMs; });
  // The controller notices a halt when the session ends.
  const bool is_halt = line.happening == BrokerHappening::halted;
  const BrokerStatus status = is_halt ? BrokerStatus::fenced : line.status;
  const auto same = std::find_if(from, recorded.end(), [status](const BrokerChange* change) { return change->status == status; });
  const std::int64_t within = line.happening == BrokerHappening::unclean_restart ? kRecoveryMs
                              : is_halt                                          ? kShutdownMs
                                                                                 : kSameChangeMs;
  if (same == recorded.end() || (*same)->ms > line.ms + within) return false;
  // A halt says more than the session timeout that follows it.
  if ((*same)->happening != BrokerHappening::status_change && !is_halt) return true;
  (*same)->happening = line.happening;
  (*same)->source = line.source;
  (*same)->cause = line.cause;
  return true;
}

/// A broker's own lines about its replicas show that it is one. A dedicated controller logs its start too.
void add_brokers(Collected& collected) {
  std::map<std::int32_t, std::string>& brokers = collected.incident.brokers;
  for (const auto& lines : collected.observations)
    for (const Observation& line : lines) {
      const bool of_controller = line.kind == Observation::Kind::registration || line.kind == Observation::Kind::unclean_election;
      if (line.writer >= 0 && !of_controller) brokers.try_emplace(line.writer);
    }
  for (const BrokerObservation& line : collected.broker_observations) {
    const BrokerChange& change = line.change;
    const bool has_status = change.status != BrokerStatus::unknown && change.status != BrokerStatus::starting;
    const bool may_be_controller =
        line.is_sign_of_life || change.happening == BrokerHappening::failed_start || change.cause == ExitCause::fatal_fault;
    if (change.node >= 0 && ((has_status && !may_be_controller) || change.happening == BrokerHappening::log_dir_failure))
      brokers.try_emplace(change.node);
  }
  for (const CoveredPeriod& covered : collected.incident.coverage)
    if (covered.log == LogKind::state_change_log) brokers.try_emplace(covered.node);
}

/// Goes through the records and the lines in order of time. Lines set a status only where the metadata log says nothing.
class BrokerJoiner {
 public:
  BrokerJoiner(Collected& collected, const MetadataCoverage& metadata)
      : collected_(collected),
        incident_(collected.incident),
        metadata_(metadata),
        coverage_(incident_),
        records_(std::move(incident_.broker_changes)) {
    incident_.broker_changes.clear();
    for (BrokerChange& change : records_)
      if (change.sets_status()) recorded_[change.node].push_back(&change);
    for (const LogMark& mark : collected.marks) {
      if (mark.kind == LogMark::Kind::empty_log_dir) empty_log_dirs_.emplace(mark.ms, mark.writer);
      if (mark.kind == LogMark::Kind::resigned) resignations_.emplace(std::pair(mark.writer, mark.ms), mark.source);
    }
  }

  void take(const BrokerObservation& line) {
    take_records_until(line.change.ms);
    BrokerChange change = line.change;
    if (line.all_except != kUnknownList) return take_absences(line);
    if (change.happening == BrokerHappening::unclean_restart && change.node < 0) change.node = only_starting_broker();
    if (line.only_for_clocks) return;
    if (change.happening == BrokerHappening::became_controller) {
      if (change.node >= 0 && !metadata_.covers(change.ms)) add(change);
      return;
    }
    if (!incident_.brokers.contains(change.node)) return note_unplaced(change, line.has_logs);
    if (const Track& track = tracks_[change.node];
        change.happening == BrokerHappening::halted && change.ms - track.log_dir_failed_ms < kHaltMs)
      incident_.share_cause(incident_.broker_changes[track.log_dir_failure].source, change.source);
    if (line.is_sign_of_life) return take_sign_of_life(change);
    if (change.happening == BrokerHappening::unclean_restart && is_first_start(change, line.has_logs)) return;
    if (change.happening == BrokerHappening::failed_start) return take_failed_start(change);
    if (line.start_fails && may_still_run(change.node)) return;
    if (change.happening == BrokerHappening::initial) return take_live_broker(change, line.writer);
    if (change.happening == BrokerHappening::session_timeout && line.writer == change.node && was_just_fenced(change)) return;
    take_line(change);
  }

  void finish() {
    take_records_until(INT64_MAX);
    stable_sort(incident_.broker_changes, [](const auto& a, const auto& b) { return a.ms < b.ms; });
  }

 private:
  struct Track {
    /// The last change of status, as an index into Incident::broker_changes.
    std::optional<std::size_t> last;
    bool is_from_line = false;
    bool has_run = false;
    UnixMs log_dir_failed_ms = -kLatestTime;
    /// That failure, as an index into Incident::broker_changes.
    std::size_t log_dir_failure = 0;
    UnixMs fenced_ms = -kLatestTime;
  };

  /// The line has no node id, or its node may be a dedicated controller.
  void note_unplaced(const BrokerChange& change, bool has_logs) {
    const auto note = [&](TextId failure) { collected_.add_unplaced_failure(failure, change.ms, change.source, change.node); };
    const bool is_exit = change.happening == BrokerHappening::halted || change.happening == BrokerHappening::failed_start;
    if (is_exit) note(change.node < 0 ? "replay.input.anonymous_halt"_msg : "replay.input.node_failure"_msg);
    if (change.happening == BrokerHappening::log_dir_failure) note("replay.input.anonymous_log_dir"_msg);
    if (change.happening == BrokerHappening::session_timeout) note("replay.input.anonymous_expiry"_msg);
    if (change.happening == BrokerHappening::unclean_restart && has_logs) note("replay.input.anonymous_recovery"_msg);
  }

  BrokerChange* last_change(std::int32_t broker) {
    const std::optional<std::size_t> last = tracks_[broker].last;
    return last ? &incident_.broker_changes[*last] : nullptr;
  }

  BrokerStatus status_of(std::int32_t broker) {
    const BrokerChange* last = last_change(broker);
    return last == nullptr ? BrokerStatus::unknown : last->status;
  }

  /// Only recent lines without a status show that it runs. A broker also writes such lines before it registers.
  bool may_be_starting(std::int32_t broker, UnixMs ms) {
    const BrokerChange* last = last_change(broker);
    return last != nullptr && last->happening == BrokerHappening::initial && last->status == BrokerStatus::running &&
           last->source.file < 0 && ms - last->ms < kShutdownMs;
  }

  void add(const BrokerChange& change, bool is_from_line = true) {
    if (change.status == BrokerStatus::starting && may_be_starting(change.node, change.ms))
      last_change(change.node)->status = BrokerStatus::unknown;
    Track& track = tracks_[change.node];
    // Two lines and a record can tell of the same log directory.
    if (change.happening == BrokerHappening::log_dir_failure) {
      if (change.ms - std::exchange(track.log_dir_failed_ms, change.ms) < kSameChangeMs)
        return incident_.share_cause(change.source, incident_.broker_changes[track.log_dir_failure].source);
      track.log_dir_failure = incident_.broker_changes.size();
    }
    if (change.sets_status()) {
      track.last = incident_.broker_changes.size();
      track.is_from_line = is_from_line;
      if (change.status == BrokerStatus::fenced) track.fenced_ms = change.ms;
      track.has_run = track.has_run || change.status == BrokerStatus::running || change.status == BrokerStatus::shutting_down;
    }
    incident_.broker_changes.push_back(change);
  }

  void take_records_until(UnixMs ms) {
    for (; next_record_ < records_.size() && records_[next_record_].ms <= ms; ++next_record_) {
      const BrokerChange& record = records_[next_record_];
      // A controller that starts fences the brokers that were running when it ended, which their own logs have shown already.
      const bool is_late = record.sets_status() && tracks_[record.node].is_from_line &&
                           (record.status == BrokerStatus::fenced || record.status == BrokerStatus::starting);
      is_late ? change_status(record) : add(record, false);
    }
  }

  void take_line(const BrokerChange& line) {
    if (!line.sets_status()) return add(line);
    // If the controller ended with the broker, no record tells of it.
    if (!metadata_.covers(line.ms, line.status == BrokerStatus::unknown ? kSilenceMs : 0)) return change_status(line);
    if (line.happening == BrokerHappening::unclean_restart && status_of(line.node) == BrokerStatus::starting)
      return change_status(line);
    if (line.happening == BrokerHappening::status_change) return add_unrecorded_shutdown(line);
    if (line.happening == BrokerHappening::initial) return;
    BrokerChange* last = last_change(line.node);
    if (last == nullptr || last->status != line.status || line.ms - last->ms > kSameChangeMs) {
      // The metadata log can end before the controller has noticed a halt.
      if (!add_cause(recorded_[line.node], line) && line.happening == BrokerHappening::halted) change_status(line);
      return;
    }
    last->happening = line.happening;
    last->source = line.source;
    last->cause = line.cause;
  }

  /// A broker that leads nothing is fenced at once, so the metadata log has no record of its controlled shutdown.
  void add_unrecorded_shutdown(const BrokerChange& line) {
    if (line.status != BrokerStatus::shutting_down && line.status != BrokerStatus::stopped) return;
    const auto is_plain_fencing = [](const BrokerChange* change) {
      return change != nullptr && change->status == BrokerStatus::fenced && change->happening == BrokerHappening::status_change;
    };
    BrokerChange* last = last_change(line.node);
    if (is_plain_fencing(last) && line.ms - last->ms < kCoverageSlackMs) last->status = BrokerStatus::stopped;
    const std::vector<BrokerChange*>& recorded = recorded_[line.node];
    const auto next = std::ranges::partition_point(recorded, [&line](const BrokerChange* change) { return change->ms <= line.ms; });
    if (status_of(line.node) != BrokerStatus::running || next == recorded.end() || !is_plain_fencing(*next) ||
        (*next)->ms - line.ms > kShutdownMs)
      return;
    (*next)->status = BrokerStatus::stopped;
    if (line.status == BrokerStatus::shutting_down) add(line, false);
  }

  void change_status(BrokerChange line) {
    BrokerChange* previous = last_change(line.node);
    const BrokerStatus now = status_of(line.node);
    if (line.happening == BrokerHappening::unclean_restart && now == BrokerStatus::starting) {
      previous->happening = line.happening;
      previous->source = line.source;
    }
    const std::optional<BrokerStatus> next = next_status(now, line);
    if (!next) return;
    if (*next != line.status) line.happening = BrokerHappening::status_change;
    line.status = *next;
    add(line);
  }

  bool may_still_run(std::int32_t broker) { return tracks_[broker].has_run && !is_down(status_of(broker)); }

  void take_failed_start(BrokerChange line) {
    if (may_still_run(line.node)) {
      // The controller will fence the broker if it has ended.
      if (metadata_.covers(line.ms, kSilenceMs)) return;
      line.status = BrokerStatus::unknown;
    }
    add(line);
  }

  /// A broker notices the end of its ZooKeeper session later than the controller, whose clock can also be ahead.
  bool was_just_fenced(const BrokerChange& line) {
    const BrokerChange* last = last_change(line.node);
    return last != nullptr && last->ms > tracks_[line.node].fenced_ms && tracks_[line.node].fenced_ms > 0 &&
           line.ms - last->ms < kCoverageSlackMs;
  }

  /// A controller's list of live brokers can be the only sign that one has come back.
  void take_live_broker(BrokerChange listed, Writer controller) {
    const BrokerChange* last = last_change(listed.node);
    if (last == nullptr || metadata_.covers(listed.ms) || (incident_.has_uncertain_times() && controller != listed.node))
      return take_line(listed);
    const UnixMs latest_end = listed.ms - (controller == listed.node ? 0 : kLeavingMs);
    const auto end = resignations_.lower_bound({listed.node, last->ms});
    if (last->status == BrokerStatus::shutting_down && end != resignations_.end() &&
        end->first < std::pair(listed.node, latest_end))
      add({end->first.second, end->second, listed.node, BrokerHappening::status_change, BrokerStatus::stopped});
    last = last_change(listed.node);
    if ((last->status == BrokerStatus::stopped || last->status == BrokerStatus::fenced) && last->ms < latest_end) {
      // The only broker becomes the controller whenever it starts, so its own log would show an earlier start.
      if (controller != listed.node || incident_.brokers.size() > 1) add_missing_start(listed);
      listed.happening = BrokerHappening::status_change;
    }
    take_line(listed);
  }

  /// If a broker runs long after its stop, and no controller watched it meanwhile, the inputs lack its start.
  bool add_missing_start(const BrokerChange& sign) {
    const BrokerChange* last = last_change(sign.node);
    if (last == nullptr || last->status != BrokerStatus::stopped || sign.ms - last->ms < kShutdownMs ||
        coverage_.is_watched_throughout({last->ms, sign.ms}))
      return false;
    add({last->ms + 1, {}, sign.node, BrokerHappening::initial, BrokerStatus::unknown});
    return true;
  }

  void take_sign_of_life(const BrokerChange& sign) {
    if (last_change(sign.node) == nullptr ? !metadata_.covers(sign.ms) : add_missing_start(sign)) add(sign);
  }

  /// Only a broker that was seen before can be missed.
  void take_absences(const BrokerObservation& line) {
    for (const auto& [broker, rack] : incident_.brokers) {
      if (!tracks_[broker].has_run || may_be_starting(broker, line.change.ms) || incident_.lists.has(line.all_except, broker))
        continue;
      // The clocks are not exact enough to say that it had started before the list was made.
      if (const BrokerChange* last = last_change(broker); last != nullptr && line.change.ms - last->ms < kCoverageSlackMs) continue;
      BrokerChange change = line.change;
      change.node = broker;
      take_line(change);
    }
  }

  std::int32_t only_starting_broker() {
    std::vector<std::int32_t> starting;
    for (const auto& [broker, rack] : incident_.brokers)
      if (status_of(broker) == BrokerStatus::starting) starting.push_back(broker);
    return starting.size() == 1 ? starting.front() : -1;
  }

  /// A broker without logs finds no clean shutdown file either.
  bool is_first_start(const BrokerChange& line, bool has_logs) {
    if (has_logs) return false;
    const auto end = empty_log_dirs_.upper_bound(line.ms + kSameChangeMs);
    for (auto it = empty_log_dirs_.lower_bound(line.ms - kSameChangeMs); it != end; ++it)
      if (it->second == line.node || it->second < 0) return true;
    return !tracks_[line.node].has_run;
  }

  Collected& collected_;
  Incident& incident_;
  const MetadataCoverage& metadata_;
  const Coverage coverage_;
  std::vector<BrokerChange> records_;
  std::size_t next_record_ = 0;
  std::map<std::int32_t, std::vector<BrokerChange*>> recorded_;
  std::map<std::int32_t, Track> tracks_;
  std::multimap<UnixMs, std::int32_t> empty_log_dirs_;
  std::map<std::pair<std::int32_t, UnixMs>, Source> resignations_;
};

/// The end of a log says little if the broker was seen later, or was fenced as soon as a controller could.
void drop_explained_silences(std::vector<BrokerChange>& changes, const Coverage& coverage) {
  std::map<std::int32_t, BrokerChange*> silent;
  for (BrokerChange& change : changes) {
    if (!change.sets_status()) continue;
    BrokerChange* earlier = std::exchange(silent[change.node], nullptr);
    const bool still_ran = change.happening == BrokerHappening::initial || change.happening == BrokerHappening::halted ||
                           change.status == BrokerStatus::shutting_down;
    const bool was_noticed = earlier != nullptr && change.status == BrokerStatus::fenced &&
                             (change.ms - earlier->ms < kShutdownMs || coverage.is_watched(change.ms - kShutdownMs));
    if (earlier != nullptr && (was_noticed || still_ran)) earlier->node = -1;
    if (change.status == BrokerStatus::unknown && change.happening == BrokerHappening::status_change) silent[change.node] = &change;
  }
  std::erase_if(changes, [](const BrokerChange& change) { return change.node < 0; });
}

/// A process that is fenced and does not come back has failed after its last line.
void add_last_lines(Collected& collected) {
  const Coverage coverage(collected.incident);
  std::map<std::int32_t, std::vector<UnixMs>> log_ends;
  for (const BrokerObservation& line : collected.broker_observations)
    if (line.change.happening == BrokerHappening::status_change && line.change.status == BrokerStatus::unknown)
      log_ends[line.change.node].push_back(line.change.ms);
  for (BrokerChange& change : collected.incident.broker_changes) {
    if (change.status != BrokerStatus::fenced || collected.incident.has_uncertain_times()) continue;
    const BrokerChange* before = coverage.change_at(change.node, change.ms - 1);
    const std::vector<UnixMs>& ends = log_ends[change.node];
    const auto after = std::ranges::upper_bound(ends, change.ms);
    if (after != ends.begin() && before != nullptr && *(after - 1) >= before->ms) change.last_line_ms = *(after - 1);
  }
}

/// A line just before the metadata log begins and its first record can tell of the same start.
void drop_repeats(std::vector<BrokerChange>& changes) {
  std::map<std::int32_t, BrokerStatus> statuses;
  std::erase_if(changes, [&statuses](const BrokerChange& change) {
    if (!change.sets_status()) return false;
    return std::exchange(statuses[change.node], change.status) == change.status &&
           change.happening <= BrokerHappening::status_change;
  });
}

}  // namespace

void join_broker_lines(Collected& collected, const MetadataCoverage& metadata) {
  add_brokers(collected);
  std::vector<BrokerObservation>& lines = collected.broker_observations;
  // Within a millisecond, a sign of life comes first, the end of a log last, and a failure before the shutdown that it causes.
  const auto order = [](const BrokerObservation& line) {
    const BrokerChange& change = line.change;
    const bool ends_log = change.sets_status() && change.status == BrokerStatus::unknown;
    return std::tuple(change.ms, !line.is_sign_of_life, ends_log, change.happening <= BrokerHappening::unclean_restart,
                      change.status);
  };
  stable_sort(lines, [&order](const auto& a, const auto& b) { return order(a) < order(b); });
  BrokerJoiner joiner(collected, metadata);
  for (const BrokerObservation& line : lines) joiner.take(line);
  joiner.finish();
  drop_explained_silences(collected.incident.broker_changes, Coverage(collected.incident));
  drop_repeats(collected.incident.broker_changes);
  add_last_lines(collected);
}

}  // namespace hw::replay
