#include "core/replay/input_limits.h"

#include <algorithm>
#include <set>

#include "core/base/search.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

struct PartitionCounts {
  std::size_t with_states = 0;
  std::size_t begun_late = 0;
  std::size_t with_gaps = 0;
};

PartitionCounts count_partitions(const Incident& incident, Period period) {
  PartitionCounts counts;
  for (const TopicHistory& topic : incident.topics) {
    if (topic.deleted.value_or(kLatestTime) < period.from || topic.created.value_or(0) > period.to) continue;
    for (const std::vector<PartitionState>& states : topic.partitions) {
      counts.with_states += states.empty() ? 0 : 1;
      const bool is_new = !states.empty() && states.front().initial &&
                          (states.front().partition_epoch <= 0 || states.front().ms <= period.from + kCoverageSlackMs);
      counts.begun_late += !is_new && (states.empty() || states.front().ms >= period.from) ? 1 : 0;
      const auto first = std::ranges::partition_point(states, [&](const PartitionState& state) { return state.ms < period.from; });
      const auto last = std::ranges::partition_point(states, [&](const PartitionState& state) { return state.ms <= period.to; });
      counts.with_gaps += std::any_of(first, last, [](const PartitionState& state) { return state.after_gap; }) ? 1 : 0;
    }
  }
  return counts;
}

}  // namespace

InputLimits::InputLimits(const Timeline& timeline, const std::vector<Episode>& episodes)
    : timeline_(timeline), incident_(timeline.incident()), coverage_(timeline.coverage()), episodes_(episodes) {
  for (const TopicHistory& topic : incident_.topics)
    for (const std::vector<PartitionState>& states : topic.partitions)
      for (std::size_t i = 0; i < states.size(); ++i) {
        if (i > 0 && states[i].replicas == states[i - 1].replicas) continue;
        // A partition that is older than the inputs had its replicas all along.
        const UnixMs ms = i == 0 && !states[i].initial ? 0 : states[i].ms;
        for (const BrokerId broker : incident_.lists[states[i].replicas]) {
          UnixMs& first = first_replica_ms_.try_emplace(broker.v, ms).first->second;
          first = std::min(first, ms);
        }
      }
}

std::vector<Period> InputLimits::without_server_log(std::int32_t broker, Period period) const {
  const auto replica = first_replica_ms_.find(broker);
  UnixMs first_ms = replica == first_replica_ms_.end() ? kLatestTime : replica->second;
  for (const BrokerChange& change : coverage_.changes(broker, {-1, first_ms}))
    if (!is_down(change.status)) first_ms = std::min(first_ms, change.ms);
  period.from = std::max(period.from, first_ms);
  if (period.length() < 0) return {};
  const std::span<const Period> logged = coverage_.periods(LogKind::server_log, broker);
  std::vector<Period> holes = uncovered(period, logged);
  std::erase_if(holes, [&](const Period& hole) {
    if (!logged.empty() && (hole.length() <= kCoverageSlackMs || is_calm(hole) || is_idle(broker, hole))) return true;
    return coverage_.is_known_down_throughout(broker, {std::min(hole.from + kCoverageSlackMs, hole.to), hole.to});
  });
  // If a broker stops and later runs without a start, the lines between are missing.
  const std::span<const BrokerChange> changes = coverage_.changes(broker, {-1, kLatestTime});
  for (std::size_t i = 1; i + 1 < changes.size(); ++i) {
    const Period hole{changes[i - 1].ms, changes[i + 1].ms};
    if (changes[i].happening == BrokerHappening::initial && changes[i].ms == hole.from + 1 && hole.overlaps(period))
      holes.push_back(hole);
  }
  return holes;
}

bool InputLimits::has_episode(Period period) const {
  const Period settled{std::min(period.from + kCoverageSlackMs, period.to), period.to};
  return any_of(episodes_, [&settled](const Episode& episode) { return episode.period().overlaps(settled); });
}

bool InputLimits::is_calm(Period period) const {
  const auto is_election = [](const Step& step) { return step.kind == Step::Kind::leader; };
  const auto is_long = [](const Period& part) { return part.length() > kCoverageSlackMs; };
  return none_of(uncovered(period, coverage_.periods(LogKind::metadata_log, -1)), is_long) &&
         coverage_.covers(LogKind::metadata_log, -1, period.from) &&
         none_of(timeline_.steps_in({period.from - kCoverageSlackMs, period.to}), is_election) && !has_episode(period);
}

bool InputLimits::is_idle(std::int32_t broker, Period period) const {
  const auto is_news = [this](const Step& step) { return step.kind == Step::Kind::leader || timeline_.is_failure(step); };
  // A partition that no other log vouches for has an episode in which it is unknown.
  return period.from >= coverage_.periods(LogKind::server_log, broker).back().to && incident_.brokers.size() > 1 &&
         coverage_.status_at(broker, period.from) == BrokerStatus::running && coverage_.changes(broker, period).empty() &&
         none_of(timeline_.steps_in({period.from + 1, period.to}), is_news) && !has_episode(period);
}

void InputLimits::add_server_logs(const std::vector<Period>& periods, Texts& limits) const {
  constexpr std::size_t kHolesNamed = 3;
  BrokerList missing;
  BrokerList without_info;
  Texts partial;
  for (const auto& [broker, rack] : incident_.brokers) {
    std::vector<Period> holes;
    for (auto period = periods.begin(); period != periods.end() && holes.empty(); ++period)
      holes = without_server_log(broker, *period);
    if (holes.empty()) continue;
    const auto has = [&, node = broker](LogKind log) { return !coverage_.periods(log, node).empty(); };
    if (!has(LogKind::server_log)) {
      (has(LogKind::any_level) && !has(LogKind::state_change_log) && !has(LogKind::active_controller) ? without_info : missing)
          .emplace_back(broker);
    } else if (partial.size() < kHolesNamed) {
      partial.push_back(Text::of("replay.limit.server_log_partial"_msg, broker, timeline_.clock_text(holes.front().from),
                                 timeline_.clock_text(holes.front().to)));
    }
  }
  if (!without_info.empty()) limits.push_back(Text::of("replay.limit.no_info_lines"_msg, list_text(without_info)));
  if (!missing.empty()) limits.push_back(Text::of("replay.limit.server_log_missing"_msg, list_text(missing)));
  limits.insert(limits.end(), partial.begin(), partial.end());
}

void InputLimits::add_state_change_logs(Texts& limits) const {
  BrokerList missing;
  for (const auto& [broker, ms] : first_replica_ms_)
    if (coverage_.periods(LogKind::state_change_log, broker).empty() && !coverage_.periods(LogKind::server_log, broker).empty())
      missing.emplace_back(broker);
  if (!missing.empty()) limits.push_back(Text::of("replay.limit.state_change_log_missing"_msg, list_text(missing)));
}

void InputLimits::add_partitions(Period period, Texts& limits) const {
  std::set<std::pair<std::int32_t, std::int32_t>> unknown;
  const Episode* longest = nullptr;
  for (const Episode& episode : episodes_) {
    if (episode.condition != Episode::Condition::unknown || episode.to < period.from ||
        episode.from >= std::max(period.to, period.from + 1))
      continue;
    unknown.emplace(episode.topic, episode.partition);
    if (longest == nullptr || episode.period().length() > longest->period().length()) longest = &episode;
  }
  const auto [partitions, begun_late, with_gaps] = count_partitions(incident_, period);
  if (longest != nullptr) {
    limits.push_back(Text::of("replay.limit.unknown_states"_msg, unknown.size(), span_text(longest->period().length()),
                              timeline_.clock_text(longest->from)));
  } else if (with_gaps > 0) {
    limits.push_back(Text::of("replay.limit.skipped_epochs"_msg, with_gaps));
  }
  if (partitions == 0 && (begun_late > 0 || coverage_.periods(LogKind::metadata_log, -1).empty())) {
    if (incident_.topics.empty() || begun_late > 0) limits.emplace_back("replay.limit.no_partitions"_msg);
  } else if (begun_late > 0) {
    limits.push_back(Text::of("replay.limit.begun_late"_msg, begun_late));
  }
}

/// Only a whole metadata log, a listing or the start of every broker names all partitions.
void InputLimits::add_unseen_partitions(Texts& limits) const {
  const auto logs_its_start = [this](const auto& broker) {
    const auto is_start = [](const BrokerChange& change) { return change.status == BrokerStatus::starting; };
    return !coverage_.periods(LogKind::server_log, broker.first).empty() &&
           any_of(coverage_.changes(broker.first, {-1, kLatestTime}), is_start);
  };
  const bool is_recorded = !coverage_.periods(LogKind::metadata_log, -1).empty() && !incident_.lacks_snapshot;
  const bool is_listed = std::ranges::count(incident_.files, InputKind::describe, &InputFile::kind) > 0;
  if (!is_recorded && !is_listed && (incident_.brokers.empty() || !all_of(incident_.brokers, logs_its_start)))
    limits.emplace_back("replay.limit.unseen_partitions"_msg);
}

/// A broker logs all its settings at each start, so a log that has a start without them lacks other lines too.
void InputLimits::add_filtered_logs(Texts& limits) const {
  if (std::ranges::count(incident_.static_settings, Setting::min_isr, &SettingChange::setting) > 0) return;
  BrokerList filtered;
  for (const auto& [broker, rack] : incident_.brokers) {
    const std::span<const BrokerChange> changes = coverage_.changes(broker, {-1, kLatestTime});
    const auto is_logged_start = [&](const BrokerChange& change, const BrokerChange& next) {
      return change.status == BrokerStatus::starting && next.status == BrokerStatus::running &&
             coverage_.covers(LogKind::server_log, change.node, change.ms);
    };
    if (std::ranges::adjacent_find(changes, is_logged_start) != changes.end()) filtered.emplace_back(broker);
  }
  if (!filtered.empty()) limits.push_back(Text::of("replay.limit.filtered"_msg, list_text(filtered)));
}

/// A replica that no line names truncates on a broker whose log may be missing. The first ISR of a partition has all replicas.
void InputLimits::add_unseen_replicas(Period period, Texts& limits) const {
  std::size_t count = 0;
  for (const TopicHistory& topic : incident_.topics) {
    if (topic.deleted.value_or(kLatestTime) < period.from || topic.created.value_or(0) > period.to) continue;
    count += static_cast<std::size_t>(count_if(topic.partitions, [](const std::vector<PartitionState>& states) {
      return states.empty() || (states.back().partial_replicas && (!states.front().initial || states.front().isr == kUnknownList));
    }));
  }
  if (count > 0) limits.push_back(Text::of("replay.limit.unseen_replicas"_msg, count));
}

/// A broker that runs on without one of its log directories does not log who leads those partitions then.
void InputLimits::add_failed_log_dirs(Period period, Texts& limits) const {
  const auto is_unrecorded = [this](const Step& step) {
    const bool is_symptom = step.kind == Step::Kind::symptom && timeline_.symptom(step).kind == Symptom::Kind::replica_offline;
    if (!is_symptom && step.event_kind != EventKind::log_dir) return false;
    const std::int32_t broker = is_symptom ? timeline_.symptom(step).broker : timeline_.broker_change(step).node;
    const UnixMs later = step.ms + kCoverageSlackMs;
    return !coverage_.covers(LogKind::metadata_log, -1, later) && !is_down(coverage_.status_at(broker, later));
  };
  if (any_of(timeline_.steps_in(period), is_unrecorded)) limits.emplace_back("replay.limit.failed_log_dir"_msg);
}

void InputLimits::add_min_isr(Period period, Texts& limits) const {
  std::size_t without_setting = 0;
  std::size_t without_version = 0;
  for (const TopicHistory& topic : incident_.topics) {
    const auto first = std::ranges::find_if(topic.partitions, [](const auto& states) { return !states.empty(); });
    if (first == topic.partitions.end()) continue;
    const Period life{std::max(period.from, first->front().ms), std::min(period.to, topic.deleted.value_or(kLatestTime))};
    if (life.length() < 0) continue;
    std::vector<UnixMs> times{life.from, life.to};
    for (const SettingChange& change : incident_.static_settings)
      if (change.value < 0 && life.has(change.ms)) times.push_back(change.ms);
    const auto min_isr_at = [&](UnixMs ms) { return incident_.setting_at(topic, Setting::min_isr, ms); };
    const auto depends_on_version = [&](UnixMs ms) {
      const PartitionState* state = state_at(*first, ms);
      return state != nullptr && !state->partial_replicas && min_isr_at(ms) > std::ssize(incident_.lists[state->replicas]) &&
             incident_.static_setting_at(Setting::caps_min_isr, ms) < 0;
    };
    without_setting += any_of(times, [&](UnixMs ms) { return min_isr_at(ms) < 0; }) ? 1 : 0;
    without_version += any_of(times, depends_on_version) ? 1 : 0;
  }
  if (without_setting > 0) limits.push_back(Text::of("replay.limit.min_isr"_msg, without_setting));
  if (without_version > 0) limits.push_back(Text::of("replay.limit.version"_msg, without_version));
}

/// A replica truncates when it follows again.
void InputLimits::add_brokers_still_down(Period period, Texts& limits) const {
  BrokerList down;
  for (const auto& [broker, ms] : first_replica_ms_) {
    const BrokerChange* change = coverage_.change_at(broker, period.to);
    if (change != nullptr && is_down(change->status) && change->status != BrokerStatus::removed) down.emplace_back(broker);
  }
  if (!down.empty() && first_replica_ms_.size() > 1) limits.push_back(Text::of("replay.limit.still_down"_msg, list_text(down)));
}

Texts InputLimits::of(Knowledge knowledge, Period period) const {
  Texts limits;
  if (knowledge == Knowledge::min_isr) add_min_isr(period, limits);
  if (knowledge == Knowledge::truncations) {
    add_server_logs({period}, limits);
    add_brokers_still_down(period, limits);
    if (first_replica_ms_.empty()) {
      add_partitions(period, limits);
      std::reverse(limits.begin(), limits.end());
    }
  } else {
    add_partitions(period, limits);
    const std::span<const Period> recorded = coverage_.periods(LogKind::metadata_log, -1);
    std::vector<Period> unrecorded = uncovered(period, recorded);
    if (!recorded.empty()) std::erase_if(unrecorded, [](const Period& part) { return part.length() <= kCoverageSlackMs; });
    const std::size_t before = limits.size();
    add_server_logs(unrecorded, limits);
    if (recorded.empty()) add_state_change_logs(limits);
    const auto is_gap = [this](const Period& part) { return coverage_.lacks_controller(part.from + part.length() / 2); };
    if (!recorded.empty() && limits.size() > before && !all_of(unrecorded, is_gap)) {
      const Period silence = *std::ranges::max_element(unrecorded, {}, &Period::length);
      limits.insert(
          limits.begin() + static_cast<std::ptrdiff_t>(before),
          Text::of("replay.limit.metadata_silent"_msg, timeline_.clock_text(silence.from), timeline_.clock_text(silence.to)));
    }
  }
  if (knowledge == Knowledge::order && incident_.has_uncertain_times()) limits.emplace_back("replay.limit.clocks"_msg);
  if (limits.empty() && knowledge == Knowledge::truncations) add_unseen_replicas(period, limits);
  if (limits.empty() && (knowledge == Knowledge::states || knowledge == Knowledge::min_isr)) add_failed_log_dirs(period, limits);
  if (limits.empty()) add_unseen_partitions(limits);
  if (limits.empty() && (knowledge == Knowledge::truncations || coverage_.periods(LogKind::metadata_log, -1).empty()))
    add_filtered_logs(limits);
  if (incident_.is_damaged()) limits.emplace_back("replay.limit.damaged"_msg);
  return limits;
}

}  // namespace hw::replay
