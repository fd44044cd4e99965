// Puts the log lines about partitions into the history, beside what the metadata log says.
#include <algorithm>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/replay/joining.h"
#include "core/replay/text_scan.h"

namespace hw::replay {
namespace {

// A leader logs its proposal to shrink the ISR at most this long after the change.
constexpr std::int64_t kProposalLateMs = 3000;
// The controller accepts or rejects that proposal within this time.
constexpr std::int64_t kProposalMs = 30000;
// A ZooKeeper controller takes a partition offline at most this long before its brokers delete their logs.
constexpr std::int64_t kLogDeletionMs = 5000;

/// Splits the lines, which are ordered by time, where a partition is created again without a line about its topic's deletion.
std::vector<std::vector<Observation>> split_incarnations(const std::vector<Observation>& lines) {
  std::vector<std::vector<Observation>> parts(1);
  bool was_deleted = false;
  const Observation* last_state = nullptr;
  for (const Observation& line : lines) {
    // A ZooKeeper controller that creates a partition again took the old one offline to delete it.
    const bool of_controller = line.kind == Observation::Kind::assignment || line.kind == Observation::Kind::zookeeper_state;
    if (of_controller && line.is_creation() && !was_deleted && last_state != nullptr && last_state->state.leader == kNoLeader) {
      parts.back().push_back(
          {.state = {.ms = last_state->state.ms, .source = last_state->state.source}, .kind = Observation::Kind::log_deleted});
      was_deleted = true;
    }
    if (line.is_state()) last_state = &line;
    // A line with a topic id is in the right topic already, and a controller that starts repeats it.
    if (was_deleted && line.is_creation() && line.topic_id < 0 && line.kind != Observation::Kind::follower_start) {
      parts.emplace_back();
      was_deleted = false;
      last_state = line.is_state() ? &line : nullptr;
    }
    was_deleted = was_deleted || line.kind == Observation::Kind::log_deleted;
    parts.back().push_back(line);
  }
  return parts;
}

/// Lines add offsets to the states of the metadata log, and the states from before and after it.
std::vector<LoggedState> extend_recorded(const std::vector<PartitionState>& recorded, std::vector<LoggedState> logged) {
  std::map<std::int32_t, const LoggedState*> by_epoch;
  for (const LoggedState& each : logged)
    if (each.state.partition_epoch >= 0) by_epoch.emplace(each.state.partition_epoch, &each);
  std::vector<LoggedState> all;
  all.reserve(recorded.size());
  std::int32_t last = -1;
  for (const PartitionState& state : recorded) {
    LoggedState& each = all.emplace_back(LoggedState{.state = state, .last_ms = state.ms, .is_recorded = true});
    last = std::max(last, state.partition_epoch);
    const auto same = by_epoch.find(state.partition_epoch);
    if (same == by_epoch.end()) continue;
    each.state.start_offset = same->second->state.start_offset;
    each.state.under_min_isr = same->second->state.under_min_isr && same->second->state.ms - state.ms <= kCoverageSlackMs;
    each.last_ms = std::max(each.last_ms, same->second->last_ms);
  }
  std::vector<LoggedState> before;
  // After a gap in the metadata log, its changes have no epochs, and lines cannot be placed among them.
  const bool can_append = recorded.back().partition_epoch >= 0 || recorded.back().after_gap;
  for (LoggedState& each : logged) {
    PartitionState& state = each.state;
    if (state.partition_epoch >= 0 && state.partition_epoch < recorded.front().partition_epoch) {
      state.ms = std::min(state.ms, recorded.front().ms);
      before.push_back(std::move(each));
    } else if (can_append && last >= 0 && state.partition_epoch > last) {
      state.ms = std::max(state.ms, all.back().state.ms);
      state.after_gap = state.partition_epoch > all.back().state.partition_epoch + 1;
      all.push_back(std::move(each));
    }
  }
  if (!before.empty()) all.front().state.after_gap = before.back().state.partition_epoch < recorded.front().partition_epoch;
  all.insert(all.begin(), before.begin(), before.end());
  return all;
}

void mark_lagging(std::vector<LoggedState>& states, const Observation& proposal, const BrokerLists& lists) {
  const UnixMs ms = proposal.state.ms;
  auto each = std::ranges::partition_point(states, [&](const LoggedState& s) { return s.state.ms < ms - kProposalLateMs; });
  for (; each != states.end() && each->state.ms < ms + kProposalMs; ++each) {
    if (each->state.leader != proposal.writer || !lists.same_members(each->state.isr, proposal.state.isr)) continue;
    each->state.lagging = true;
    return;
  }
}

/// A proposal to shrink the ISR has the ISR before it, which the history may lack. Returns whether the history shows its result.
bool place_proposal(std::vector<PartitionState>& states, const Observation& proposal, const Coverage& coverage,
                    BrokerLists& lists) {
  const UnixMs ms = proposal.state.ms;
  auto shrunk = std::ranges::partition_point(states, [ms](const PartitionState& s) { return s.ms < ms - kProposalLateMs; });
  for (; shrunk != states.end() && shrunk->ms < ms + kProposalMs; ++shrunk) {
    if (!shrunk->lagging || !lists.same_members(shrunk->isr, proposal.state.isr)) continue;
    const PartitionState earlier = shrunk == states.begin() ? PartitionState() : *(shrunk - 1);
    if (earlier.isr != kUnknownList && (!shrunk->after_gap || lists.same_members(earlier.isr, proposal.state.replicas)))
      return true;
    PartitionState before{.ms = std::max(earlier.ms, std::min(ms, shrunk->ms)),
                          .source = proposal.state.source,
                          .leader = shrunk->leader,
                          .leader_epoch = shrunk->leader_epoch,
                          .replicas = shrunk->replicas,
                          .isr = proposal.state.replicas,
                          .partial_replicas = shrunk->partial_replicas,
                          .seen_late = true,
                          .inferred = true};
    if (before.partial_replicas) add_seen_replicas(before, lists);
    shrunk->replicas = before.replicas;
    states.insert(shrunk, before);
    return true;
  }
  // The controller has rejected it if the state went on as it was.
  const PartitionState* known = state_at(states, ms + kProposalLateMs);
  return known != nullptr && known->isr != kUnknownList &&
         (known != &states.back() || known->ms > ms || coverage.covers(LogKind::metadata_log, -1, ms + kProposalLateMs));
}

/// If the last thing known of a partition is that its leader deleted its log, it may have been deleted or moved.
void end_at_deleted_log(std::vector<LoggedState>& states, const std::vector<Observation>& lines) {
  const auto deletion =
      std::find_if(lines.rbegin(), lines.rend(), [](const auto& line) { return line.kind == Observation::Kind::log_deleted; });
  if (deletion == lines.rend() || states.empty() || states.back().state.ms > deletion->state.ms + kLogDeletionMs) return;
  const PartitionState last = states.back().state;
  if (states.back().is_recorded || (last.leader >= 0 && last.leader != deletion->writer && deletion->writer >= 0)) return;
  UnixMs ms = std::max(deletion->state.ms, last.ms);
  while (states.size() > 1 && states.back().state.leader == kNoLeader &&
         states.back().state.ms > deletion->state.ms - kLogDeletionMs) {
    ms = states.back().state.ms;
    states.pop_back();
  }
  states.push_back(
      {{.ms = ms, .source = deletion->state.source, .replicas = last.replicas, .partial_replicas = last.partial_replicas}, ms});
}

class PartitionJoiner {
 public:
  explicit PartitionJoiner(Collected& collected)
      : collected_(collected),
        incident_(collected.incident),
        coverage_(incident_),
        recorded_topics_(std::ssize(incident_.topics)) {}

  void join(std::int32_t index, std::int32_t number, const std::vector<Observation>& all_lines) {
    TopicHistory& topic = topic_at(index);
    if (!collected_.reserve_partition(topic, number)) return;
    std::vector<PartitionState>& history = topic.partitions[static_cast<std::size_t>(number)];
    const bool is_recorded = !history.empty();
    std::vector<LoggedState> states;
    for (const std::vector<Observation>& lines : is_recorded ? std::vector(1, all_lines) : split_incarnations(all_lines)) {
      std::vector<LoggedState> part = states_from_lines(lines, coverage_, incident_, has_contradiction_);
      if (is_recorded) part = extend_recorded(history, std::move(part));
      if (!topic.deleted) end_at_deleted_log(part, lines);
      for (LoggedState& each : part) {
        each.state.ms = std::max(each.state.ms, states.empty() ? 0 : states.back().state.ms);
        // A ZooKeeper controller takes the partitions of a topic offline to delete them.
        if (each.is_recorded || each.state.ms < topic.deleted.value_or(INT64_MAX)) states.push_back(std::move(each));
      }
    }
    for (const Observation& line : all_lines)
      if (line.kind == Observation::Kind::isr_shrink_proposal) mark_lagging(states, line, incident_.lists);
    history = with_inferred_states(std::move(states), topic.deleted.value_or(coverage_.end()), coverage_, incident_);
    joined_.emplace(index, number);
    note_trouble(index, number, all_lines, history);
  }

  /// Whether records had been committed depends on settings, which depend on when each topic was created.
  void finish(const MetadataCoverage& metadata) {
    for (std::int32_t index = 0; index < std::ssize(incident_.topics); ++index)
      index < recorded_topics_ ? infer_recorded_states(index) : set_creation(topic_at(index));
    join_setting_lines(collected_, metadata);
    for (const Troubled& partition : troubled_) {
      add_truncations(partition.lines, partition.topic, partition.number, coverage_, incident_);
      add_symptoms(partition.lines, partition.topic, partition.number, incident_);
    }
    stable_sort(incident_.truncations, [](const auto& a, const auto& b) { return a.ms < b.ms; });
    stable_sort(incident_.symptoms, [](const auto& a, const auto& b) { return a.ms < b.ms; });
    if (has_contradiction_) collected_.add_clock_doubt("replay.clock.contradicts_epochs"_msg);
  }

 private:
  struct Troubled {
    std::int32_t topic;
    std::int32_t number;
    std::vector<Observation> lines;
  };

  TopicHistory& topic_at(std::int32_t index) { return incident_.topics[static_cast<std::size_t>(index)]; }

  /// Keeps the lines that finish() needs, and completes the history with those about a shrinking ISR.
  void note_trouble(std::int32_t index, std::int32_t number, const std::vector<Observation>& all_lines,
                    std::vector<PartitionState>& history) {
    std::vector<Observation> about_replicas;
    for (const Observation& line : all_lines) {
      const bool is_proposal = line.kind == Observation::Kind::isr_shrink_proposal;
      if (is_proposal || line.log_end >= 0 || line.kind == Observation::Kind::log_loaded ||
          line.kind > Observation::Kind::log_deleted)
        about_replicas.push_back(line);
      if (is_proposal && place_proposal(history, line, coverage_, incident_.lists))
        about_replicas.back().kind = Observation::Kind::settled_proposal;
    }
    const auto is_trouble = [](const Observation& line) {
      return line.kind == Observation::Kind::isr_shrink_proposal ||
             (line.kind >= Observation::Kind::truncation && line.kind != Observation::Kind::fetcher_truncation);
    };
    if (any_of(about_replicas, is_trouble)) troubled_.push_back({index, number, std::move(about_replicas)});
  }

  void infer_recorded_states(std::int32_t index) {
    TopicHistory& topic = topic_at(index);
    for (std::int32_t number = 0; std::vector<PartitionState> & history : topic.partitions) {
      if (joined_.contains({index, number++}) || history.empty()) continue;
      history = with_inferred_states(extend_recorded(history, {}), topic.deleted.value_or(coverage_.end()), coverage_, incident_);
    }
  }

  static void set_creation(TopicHistory& topic) {
    if (topic.partitions.empty() || topic.partitions.front().empty() || !topic.partitions.front().front().initial) return;
    topic.created = kLatestTime;
    for (const std::vector<PartitionState>& states : topic.partitions)
      if (!states.empty()) topic.created = std::min(*topic.created, states.front().ms);
  }

  Collected& collected_;
  Incident& incident_;
  const Coverage coverage_;
  /// The topics of the metadata log come first.
  std::int64_t recorded_topics_;
  std::set<std::pair<std::int32_t, std::int32_t>> joined_;
  std::vector<Troubled> troubled_;
  bool has_contradiction_ = false;
};

}  // namespace

void join_partition_lines(Collected& collected, const MetadataCoverage& metadata) {
  PartitionJoiner joiner(collected);
  for (std::deque<Observation>& lines : collected.observations) sort_by_time(lines);
  const LoggedTopics topics(collected);
  for (std::size_t key = 0; key < collected.observations.size(); ++key) {
    std::map<std::int32_t, std::vector<Observation>> by_topic;
    for (const Observation& line : std::exchange(collected.observations[key], {}))
      by_topic[topics.topic_of(key, line)].push_back(line);
    const std::string_view name = collected.partition_names[static_cast<std::int32_t>(key)];
    for (const auto& [topic, own] : by_topic) joiner.join(topic, leading_int(name.substr(name.rfind('-') + 1)).value_or(-1), own);
  }
  joiner.finish(metadata);
}

}  // namespace hw::replay
