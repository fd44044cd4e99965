// Joins what log lines say about brokers and settings with what the metadata log says.
#include <algorithm>

#include "core/base/sort.h"
#include "core/replay/joining.h"

namespace hw::replay {
namespace {

// A log line and the record for the same change are at most this far apart, once the clocks are aligned.
constexpr std::int64_t kSameChangeMs = 3000;
// A broker takes at most this long from its unclean start to its registration.
constexpr std::int64_t kRecoveryMs = std::int64_t{6} * 3600 * 1000;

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

/// Within the metadata log, a line can only add the cause of a change.
void add_cause(std::vector<BrokerChange*>& recorded, const BrokerChange& line) {
  const auto from = std::partition_point(recorded.begin(), recorded.end(),
                                         [&](const BrokerChange* change) { return change->ms < line.ms - kSameChangeMs; });
  const auto same = std::find_if(from, recorded.end(), [&](const BrokerChange* change) { return change->status == line.status; });
  const std::int64_t within = line.happening == BrokerHappening::unclean_restart ? kRecoveryMs : kSameChangeMs;
  if (same == recorded.end() || (*same)->ms > line.ms + within || (*same)->happening != BrokerHappening::status_change) return;
  (*same)->happening = line.happening;
  (*same)->source = line.source;
}

/// Each broker whose log has a line about a partition was running then.
void add_first_signs(Collected& collected) {
  std::map<std::int32_t, const Observation*> first;
  for (const auto& lines : collected.observations)
    for (const Observation& line : lines) {
      const bool of_controller = line.kind == Observation::Kind::registration || line.kind == Observation::Kind::unclean_election;
      if (line.writer < 0 || of_controller) continue;
      const Observation*& earliest = first.try_emplace(line.writer, &line).first->second;
      if (line.state.ms < earliest->state.ms) earliest = &line;
    }
  for (const auto& [broker, line] : first) {
    collected.incident.brokers.try_emplace(broker);
    collected.broker_observations.push_back(
        {{line->state.ms, line->state.source, broker, BrokerHappening::initial, BrokerStatus::running}, broker});
  }
}

class BrokerJoiner {
 public:
  BrokerJoiner(Incident& incident, const MetadataCoverage& metadata) : incident_(incident), metadata_(metadata) {
    for (BrokerChange& change : incident.broker_changes)
      if (change.sets_status()) recorded_[change.node].push_back(&change);
  }

  void take(BrokerChange line) {
    const bool is_recorded = metadata_.covers(line.ms);
    if (line.happening == BrokerHappening::became_controller) {
      if (!is_recorded) added_.push_back(line);
      return;
    }
    // A dedicated controller logs its start too.
    if (!incident_.brokers.contains(line.node)) return;
    if (!line.sets_status()) return added_.push_back(line);
    // The first start of a broker finds no clean shutdown file either.
    const bool ran_before = has_run_.contains(line.node) || first_run_in_metadata(line.node) < line.ms;
    if (line.status != BrokerStatus::starting) has_run_.insert(line.node);
    if (line.happening == BrokerHappening::unclean_restart && !ran_before) return;
    if (!is_recorded) return change_status(line);
    if (line.happening > BrokerHappening::status_change) add_cause(recorded_[line.node], line);
  }

  /// Only a broker that was seen before can be missed.
  void take_absences(const BrokerObservation& line) {
    for (const std::int32_t broker : std::set(has_run_)) {
      if (incident_.lists.has(line.all_except, broker)) continue;
      BrokerChange change = line.change;
      change.node = broker;
      take(change);
    }
  }

  void finish() {
    std::vector<BrokerChange>& all = incident_.broker_changes;
    all.insert(all.end(), added_.begin(), added_.end());
    stable_sort(all, [](const auto& a, const auto& b) { return a.ms < b.ms; });
  }

 private:
  UnixMs first_run_in_metadata(std::int32_t broker) {
    const std::vector<BrokerChange*>& changes = recorded_[broker];
    const auto run =
        std::find_if(changes.begin(), changes.end(), [](const auto* c) { return c->status != BrokerStatus::starting; });
    return run == changes.end() ? kLatestTime : (*run)->ms;
  }

  void change_status(BrokerChange line) {
    const std::vector<BrokerChange*>& recorded = recorded_[line.node];
    const bool after_metadata = !recorded.empty() && recorded.back()->ms < line.ms;
    const auto latest = latest_.find(line.node);
    BrokerChange* previous = latest == latest_.end() ? nullptr : &added_[latest->second];
    const bool metadata_is_newer = after_metadata && (previous == nullptr || previous->ms < recorded.back()->ms);
    if (metadata_is_newer) previous = nullptr;
    const BrokerStatus now = metadata_is_newer     ? recorded.back()->status
                             : previous != nullptr ? previous->status
                                                   : BrokerStatus::unknown;
    if (line.happening == BrokerHappening::unclean_restart && previous != nullptr && now == BrokerStatus::starting) {
      previous->happening = line.happening;
      previous->source = line.source;
    }
    const std::optional<BrokerStatus> next = next_status(now, line);
    if (!next) return;
    if (*next != line.status) line.happening = BrokerHappening::status_change;
    line.status = *next;
    latest_[line.node] = added_.size();
    added_.push_back(line);
  }

  Incident& incident_;
  const MetadataCoverage& metadata_;
  std::map<std::int32_t, std::vector<BrokerChange*>> recorded_;
  std::vector<BrokerChange> added_;
  /// Each broker's last status change in `added_`.
  std::map<std::int32_t, std::size_t> latest_;
  std::set<std::int32_t> has_run_;
};

/// The end of a log says little if a controller saw the broker later, or fenced it.
void drop_explained_silences(std::vector<BrokerChange>& changes) {
  std::map<std::int32_t, BrokerChange*> silent;
  for (BrokerChange& change : changes) {
    if (!change.sets_status()) continue;
    BrokerChange* earlier = std::exchange(silent[change.node], nullptr);
    const bool still_ran = change.happening == BrokerHappening::initial;
    if (earlier != nullptr && (change.status == BrokerStatus::fenced || still_ran)) earlier->node = -1;
    if (change.status == BrokerStatus::unknown && change.happening == BrokerHappening::status_change) silent[change.node] = &change;
  }
  std::erase_if(changes, [](const BrokerChange& change) { return change.node < 0; });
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

/// Brokers decide with some settings and controllers with others. A setting on which those nodes disagree stays unknown.
void join_static_settings(Collected& collected) {
  Incident& incident = collected.incident;
  std::map<std::pair<Setting, std::int32_t>, std::int32_t> by_node;
  for (const SettingObservation& line : collected.setting_observations)
    if (line.scope == SettingObservation::Scope::node && line.writer >= 0)
      by_node[{line.change.setting, line.writer}] = line.change.value;
  std::map<std::pair<Setting, bool>, std::set<std::int32_t>> values;
  for (const auto& [key, value] : by_node) values[{key.first, incident.brokers.contains(key.second)}].insert(value);
  for (const auto& [key, set] : values) {
    const auto [setting, of_brokers] = key;
    const bool controller_decides = setting == Setting::session_timeout_ms || setting == Setting::unclean_election;
    const bool applies = of_brokers ? !controller_decides || !values.contains({setting, false}) : controller_decides;
    if (applies && set.size() == 1 && *set.begin() >= 0) incident.static_settings[setting] = *set.begin();
  }
}

void add_setting(std::vector<SettingChange>& changes, const SettingChange& change) {
  const auto last = std::find_if(changes.rbegin(), changes.rend(), [&](const auto& c) { return c.setting == change.setting; });
  if (last == changes.rend() ? change.value >= 0 : last->value != change.value) changes.push_back(change);
}

}  // namespace

void join_broker_lines(Collected& collected, const MetadataCoverage& metadata) {
  add_first_signs(collected);
  std::vector<BrokerObservation>& lines = collected.broker_observations;
  stable_sort(lines, [](const auto& a, const auto& b) { return a.change.ms < b.change.ms; });
  for (const BrokerObservation& line : lines) {
    const BrokerStatus status = line.change.status;
    if (line.change.node >= 0 && status != BrokerStatus::unknown && status != BrokerStatus::starting)
      collected.incident.brokers.try_emplace(line.change.node);
  }
  std::set<std::int32_t> with_logs;
  for (const FileFacts& file : collected.files)
    if (!file.rejected) with_logs.insert(file.server_log_nodes.begin(), file.server_log_nodes.end());
  collected.incident.brokers_with_logs.assign(with_logs.begin(), with_logs.end());

  BrokerJoiner joiner(collected.incident, metadata);
  for (const BrokerObservation& line : lines) {
    if (line.all_except != kUnknownList) {
      joiner.take_absences(line);
    } else if (!line.only_for_clocks && line.change.node >= 0) {
      joiner.take(line.change);
    }
  }
  joiner.finish();
  drop_explained_silences(collected.incident.broker_changes);
  drop_repeats(collected.incident.broker_changes);
}

void join_setting_lines(Collected& collected) {
  Incident& incident = collected.incident;
  std::vector<SettingObservation>& lines = collected.setting_observations;
  stable_sort(lines, [](const auto& a, const auto& b) { return a.change.ms < b.change.ms; });
  join_static_settings(collected);
  // The metadata log has exact times, so lines count only where it has nothing.
  const bool has_cluster_settings = !incident.cluster_settings.empty();
  std::map<std::string, TopicHistory*> without_settings;
  for (TopicHistory& topic : incident.topics)
    if (!topic.settings_known_from) without_settings[topic.name] = &topic;
  for (SettingObservation& line : lines) {
    if (line.scope == SettingObservation::Scope::cluster && !has_cluster_settings)
      add_setting(incident.cluster_settings, line.change);
    const auto found = line.scope == SettingObservation::Scope::topic ? without_settings.find(collected.names[line.topic])
                                                                      : without_settings.end();
    if (found == without_settings.end()) continue;
    TopicHistory& topic = *found->second;
    if (topic.created && line.change.ms - *topic.created < kSameChangeMs) line.change.ms = *topic.created;
    if (!topic.settings_known_from) topic.settings_known_from = line.change.ms;
    add_setting(topic.settings, line.change);
  }
}

}  // namespace hw::replay
