// Finds the times in which partitions were offline, under min ISR or under-replicated.
#include <algorithm>

#include "core/replay/summary.h"

namespace hw::replay {
namespace {

using Condition = Episode::Condition;

std::optional<Condition> condition_of(const PartitionState& state, std::int32_t min_isr, bool caps_min_isr, bool is_logged_under,
                                      const BrokerLists& lists) {
  if (state.leader == kNoLeader) return Condition::offline;
  if (state.leader == kUnknownLeader || state.isr == kUnknownList) return Condition::unknown;
  if (is_logged_under) return Condition::under_min_isr;
  const auto in_sync = static_cast<std::int32_t>(lists[state.isr].size());
  const auto replicas = static_cast<std::int32_t>(std::ssize(lists[state.replicas]) - std::ssize(lists[state.adding]));
  // Of a partial assignment, the replication factor is unknown.
  if (in_sync < (state.partial_replicas || !caps_min_isr ? min_isr : std::min(min_isr, replicas))) return Condition::under_min_isr;
  return in_sync < replicas ? std::optional(Condition::under_replicated) : std::nullopt;
}

/// A partition also falls under min ISR when the setting rises.
std::vector<UnixMs> min_isr_changes(const Incident& incident, const TopicHistory& topic) {
  std::vector<UnixMs> times{topic.settings_known_from.value_or(0)};
  for (const auto* changes : {&topic.settings, &incident.cluster_settings, &incident.static_settings})
    for (const SettingChange& change : *changes)
      if (change.setting == Setting::min_isr || change.setting == Setting::caps_min_isr) times.push_back(change.ms);
  std::sort(times.begin(), times.end());
  return times;
}

/// Above the default session timeouts of KRaft (9 s) and ZooKeeper (18 s).
constexpr std::int64_t kLongestSessionMs = 30'000;

class EpisodeFinder {
 public:
  explicit EpisodeFinder(const Timeline& timeline) : timeline_(timeline), incident_(timeline.incident()) {}

  void add_partition(std::int32_t topic_index, std::int32_t partition, const std::vector<UnixMs>& setting_times) {
    const TopicHistory& topic = timeline_.topic(topic_index);
    const std::vector<PartitionState>& states = topic.partitions[static_cast<std::size_t>(partition)];
    const UnixMs last_ms = topic.deleted.value_or(timeline_.covered().to);
    open_.reset();
    bool was_known = true;
    std::optional<UnixMs> known_since;
    bool had_min_isr = true;
    const auto look_at = [&](const PartitionState& state, UnixMs ms) {
      const std::int32_t min_isr = incident_.setting_at(topic, Setting::min_isr, ms);
      const std::optional<Condition> condition =
          condition_of(state, min_isr, incident_.static_setting_at(Setting::caps_min_isr, ms) != 0,
                       incident_.is_logged_under_min_isr(topic, state, ms), incident_.lists);
      const bool is_new_state = ms == state.ms;
      const bool has_exact_time =
          !is_new_state || (!state.seen_late && !state.after_gap && (&state != &states.front() || state.initial));
      const bool is_known = condition != Condition::unknown;
      ms = std::clamp(ms, timeline_.begin(), timeline_.end());
      if (open_ && open_->condition != condition)
        close(ms, state.source,
              !is_known || (open_->condition == Condition::under_min_isr && min_isr < 0 && condition != Condition::offline));
      if (!was_known) known_since = ms;
      // A controller that returns notices a dead leader only when the session that it restarted ends.
      const bool follows_unknown =
          !was_known || (condition == Condition::offline && known_since && ms - *known_since < kLongestSessionMs);
      const bool begins_earlier = !has_exact_time || follows_unknown || (condition == Condition::under_min_isr && !had_min_isr);
      if (!open_ && condition) open_ = Episode{*condition, topic_index, partition, ms, ms, false, begins_earlier, state.source};
      was_known = is_known;
      had_min_isr = min_isr >= 0;
    };
    for (std::size_t i = 0; i < states.size() && states[i].ms <= last_ms; ++i) {
      look_at(states[i], states[i].ms);
      const UnixMs until = i + 1 < states.size() ? states[i + 1].ms : last_ms;
      for (auto time = std::upper_bound(setting_times.begin(), setting_times.end(), states[i].ms);
           time != setting_times.end() && *time < until; ++time)
        look_at(states[i], *time);
    }
    if (open_) close(std::max(last_ms, open_->from), topic.deletion_source, !topic.deleted);
  }

  std::vector<Episode> episodes;

 private:
  void close(UnixMs ms, const Source& source, bool is_open) {
    open_->to = ms;
    open_->is_open = is_open;
    if (!is_open) open_->end = source;
    episodes.push_back(*open_);
    open_.reset();
  }

  const Timeline& timeline_;
  const Incident& incident_;
  std::optional<Episode> open_;
};

}  // namespace

std::vector<Episode> episodes_of(const Timeline& timeline) {
  EpisodeFinder finder(timeline);
  for (std::int32_t topic = 0; topic < std::ssize(timeline.incident().topics); ++topic) {
    const std::vector<UnixMs> setting_times = min_isr_changes(timeline.incident(), timeline.topic(topic));
    for (std::int32_t partition = 0; partition < std::ssize(timeline.topic(topic).partitions); ++partition)
      finder.add_partition(topic, partition, setting_times);
  }
  return std::move(finder.episodes);
}

}  // namespace hw::replay
