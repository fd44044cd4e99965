// Puts the log lines about partitions into the history, beside what the metadata log says.
#include <algorithm>

#include "core/base/sort.h"
#include "core/replay/joining.h"
#include "core/replay/text_scan.h"

namespace hw::replay {
namespace {

// Brokers log an election within this time after the controller fenced the old leader.
constexpr std::int64_t kElectionMs = 3000;
// The controller accepts or rejects a leader's proposal to shrink the ISR within this time.
constexpr std::int64_t kProposalMs = 30000;

using StatusChanges = std::map<std::int32_t, std::vector<const BrokerChange*>>;

/// A rotated file can consist of lines without a node id. It then belongs to the only node of its folder.
void resolve_writers(Collected& collected) {
  std::map<std::string, std::set<std::int32_t>> nodes_of_folder;
  for (const FileFacts& file : collected.files)
    nodes_of_folder[file.folder].insert(file.server_log_nodes.begin(), file.server_log_nodes.end());
  const auto resolve = [&](Writer& writer, std::int32_t file) {
    writer = collected.node_of(writer);
    if (writer >= 0) return;
    const std::set<std::int32_t>& nodes = nodes_of_folder[collected.file(file).folder];
    if (nodes.size() == 1) writer = *nodes.begin();
  };
  for (auto& lines : collected.observations) {
    std::erase_if(lines, [&](const Observation& line) { return collected.is_rejected(line.state.source.file); });
    for (Observation& line : lines) resolve(line.writer, line.state.source.file);
  }
  std::erase_if(collected.broker_observations, [&](const auto& line) { return collected.is_rejected(line.change.source.file); });
  for (BrokerObservation& line : collected.broker_observations) {
    resolve(line.writer, line.change.source.file);
    resolve(line.change.node, line.change.source.file);
  }
  std::erase_if(collected.setting_observations, [&](const auto& line) { return collected.is_rejected(line.file); });
  for (SettingObservation& line : collected.setting_observations) resolve(line.writer, line.file);
}

bool is_creation(const Observation& line) {
  return line.is_state() && line.state.leader_epoch == 0 && line.state.partition_epoch <= 0 && line.log_end <= 0;
}

/// Splits the lines, which are ordered by time, where a deleted partition is created again and its epochs begin again.
std::vector<std::vector<Observation>> split_incarnations(const std::deque<Observation>& lines) {
  std::vector<std::vector<Observation>> parts(1);
  bool was_deleted = false;
  for (const Observation& line : lines) {
    if (was_deleted && (is_creation(line) || line.kind == Observation::Kind::assignment)) {
      parts.emplace_back();
      was_deleted = false;
    }
    was_deleted = was_deleted || line.kind == Observation::Kind::log_deleted;
    parts.back().push_back(line);
  }
  return parts;
}

/// The topic of that name that existed at the time.
std::int32_t topic_at(const Incident& incident, const LoggedPartition& partition, UnixMs ms) {
  const auto alive = std::find_if(partition.topics.begin(), partition.topics.end(), [&](std::int32_t index) {
    return incident.topics[static_cast<std::size_t>(index)].deleted.value_or(kLatestTime) >= ms;
  });
  return alive == partition.topics.end() ? partition.topics.back() : *alive;
}

BrokerStatus status_at(const StatusChanges& statuses, std::int32_t broker, UnixMs ms) {
  const auto found = statuses.find(broker);
  if (found == statuses.end()) return BrokerStatus::unknown;
  const auto after = std::partition_point(found->second.begin(), found->second.end(), [ms](const auto* c) { return c->ms <= ms; });
  return after == found->second.begin() ? BrokerStatus::unknown : (*std::prev(after))->status;
}

/// When the leader of `state` next went down, if it did before `until`.
const BrokerChange* fall_of_leader(const StatusChanges& statuses, const PartitionState& state, UnixMs until) {
  const auto found = statuses.find(state.leader);
  if (found == statuses.end()) return nullptr;
  auto change = std::partition_point(found->second.begin(), found->second.end(), [&](const auto* c) { return c->ms <= state.ms; });
  for (; change != found->second.end() && (*change)->ms < until; ++change)
    if ((*change)->status == BrokerStatus::fenced || (*change)->status == BrokerStatus::stopped) return *change;
  return nullptr;
}

/// KRaft's controller does not log elections, so nobody logs that a partition went offline if all its replicas are down. The state
/// after the leader's fall is offline if a later line or the rules prove it, and unknown otherwise.
void add_states_after_falls(std::vector<PartitionState>& states, const StatusChanges& statuses, const BrokerLists& lists) {
  std::vector<PartitionState> all;
  for (std::size_t i = 0; i < states.size(); ++i) {
    const PartitionState state = all.emplace_back(states[i]);
    PartitionState* next = i + 1 < states.size() ? &states[i + 1] : nullptr;
    const BrokerChange* fall = fall_of_leader(statuses, state, next == nullptr ? kLatestTime : next->ms);
    if (fall == nullptr) continue;
    if (next != nullptr && next->leader == kNoLeader && !next->after_gap) {
      next->ms = fall->ms;
      continue;
    }
    if (next != nullptr && next->ms - fall->ms < kElectionMs && !next->after_gap) continue;
    const BrokerList& replicas = lists[state.replicas];
    const bool all_down = !state.partial_replicas && std::all_of(replicas.begin(), replicas.end(), [&](BrokerId id) {
      return is_down(status_at(statuses, id.v, fall->ms));
    });
    all.push_back({.ms = fall->ms,
                   .source = fall->source,
                   .leader = all_down ? kNoLeader : kUnknownLeader,
                   .replicas = state.replicas,
                   .partial_replicas = state.partial_replicas});
  }
  states = std::move(all);
}

/// Lines add offsets to the states of the metadata log, and the states from before and after it.
void extend_recorded(std::vector<PartitionState>& recorded, const std::vector<PartitionState>& logged) {
  std::map<std::int32_t, std::int64_t> start_offsets;
  for (const PartitionState& state : logged)
    if (state.start_offset >= 0) start_offsets.emplace(state.partition_epoch, state.start_offset);
  std::set<std::int32_t> recorded_epochs;
  for (PartitionState& state : recorded) {
    recorded_epochs.insert(state.partition_epoch);
    const auto start = start_offsets.find(state.partition_epoch);
    if (start != start_offsets.end() && state.partition_epoch >= 0) state.start_offset = start->second;
  }
  const std::int32_t first = recorded.front().partition_epoch;
  const std::int32_t last = *recorded_epochs.rbegin();
  std::vector<PartitionState> before;
  // After a gap in the metadata log, its changes have no epochs, and lines cannot be placed among them.
  const bool can_append = recorded.back().partition_epoch >= 0 || recorded.back().after_gap;
  for (PartitionState state : logged) {
    if (state.partition_epoch >= 0 && state.partition_epoch < first) {
      state.ms = std::min(state.ms, recorded.front().ms);
      before.push_back(state);
    } else if (can_append && last >= 0 && state.partition_epoch > last) {
      state.ms = std::max(state.ms, recorded.back().ms);
      recorded.push_back(state);
    }
  }
  recorded.insert(recorded.begin(), before.begin(), before.end());
}

void mark_lagging(std::vector<PartitionState>& states, const Observation& proposal, const BrokerLists& lists) {
  const UnixMs ms = proposal.state.ms;
  auto state = std::partition_point(states.begin(), states.end(), [&](const auto& s) { return s.ms < ms - kElectionMs; });
  for (; state != states.end() && state->ms < ms + kProposalMs; ++state) {
    if (state->leader != proposal.writer || !lists.same_members(state->isr, proposal.state.isr)) continue;
    state->lagging = true;
    return;
  }
}

class PartitionJoiner {
 public:
  explicit PartitionJoiner(Incident& incident) : incident_(incident) {
    for (const BrokerChange& change : incident.broker_changes)
      if (change.sets_status()) statuses_[change.node].push_back(&change);
  }

  void join(const LoggedPartition& partition, const std::vector<std::vector<Observation>>& incarnations) {
    std::set<std::int32_t> recorded_topics;
    for (const std::int32_t index : partition.topics)
      if (!states_of(index, partition.number).empty()) recorded_topics.insert(index);
    for (const std::vector<Observation>& lines : incarnations) {
      if (lines.empty()) continue;
      const std::int32_t index = topic_at(incident_, partition, lines.front().state.ms);
      std::vector<PartitionState>& states = states_of(index, partition.number);
      std::vector<PartitionState> logged = states_from_lines(lines, incident_);
      if (recorded_topics.contains(index)) {
        extend_recorded(states, logged);
      } else {
        add_states_after_falls(logged, statuses_, incident_.lists);
        for (PartitionState& state : logged) state.ms = std::max(state.ms, states.empty() ? 0 : states.back().ms);
        states.insert(states.end(), logged.begin(), logged.end());
      }
      for (const Observation& line : lines)
        if (line.kind == Observation::Kind::isr_shrink_proposal) mark_lagging(states, line, incident_.lists);
      truncations_.emplace_back(index, partition.number);
      std::copy_if(lines.begin(), lines.end(), std::back_inserter(truncations_.back().lines), is_about_offsets);
      if (std::none_of(lines.begin(), lines.end(), [](const auto& line) { return line.kind == Observation::Kind::truncation; }))
        truncations_.pop_back();
    }
  }

  /// Whether records had been committed depends on settings, which depend on when each topic was created.
  void finish(Collected& collected) {
    for (TopicHistory& topic : incident_.topics) {
      if (topic.created || !topic.id.empty() || topic.partitions.empty() || topic.partitions.front().empty()) continue;
      if (!topic.partitions.front().front().initial) continue;
      topic.created = kLatestTime;
      for (const std::vector<PartitionState>& states : topic.partitions)
        if (!states.empty()) topic.created = std::min(*topic.created, states.front().ms);
    }
    join_setting_lines(collected);
    for (const Truncated& partition : truncations_) add_truncations(partition.lines, partition.topic, partition.number, incident_);
    stable_sort(incident_.truncations, [](const auto& a, const auto& b) { return a.ms < b.ms; });
  }

 private:
  struct Truncated {
    Truncated(std::int32_t topic_index, std::int32_t partition) : topic(topic_index), number(partition) {}
    std::int32_t topic;
    std::int32_t number;
    std::vector<Observation> lines;
  };

  static bool is_about_offsets(const Observation& line) { return line.log_end >= 0 || line.high_watermark >= 0; }

  std::vector<PartitionState>& states_of(std::int32_t topic, std::int32_t number) {
    return incident_.topics[static_cast<std::size_t>(topic)].partitions[static_cast<std::size_t>(number)];
  }

  Incident& incident_;
  StatusChanges statuses_;
  std::vector<Truncated> truncations_;
};

}  // namespace

std::vector<LoggedPartition> place_log_lines(Collected& collected) {
  resolve_writers(collected);
  std::vector<TopicHistory>& topics = collected.incident.topics;
  std::map<std::string, std::vector<std::int32_t>> by_name;
  for (std::size_t i = 0; i < topics.size(); ++i) by_name[topics[i].name].push_back(static_cast<std::int32_t>(i));

  std::vector<LoggedPartition> partitions(collected.observations.size());
  for (std::size_t key = 0; key < partitions.size(); ++key) {
    const std::deque<Observation>& lines = collected.observations[key];
    if (lines.empty()) continue;
    const std::string_view name = collected.partition_names[static_cast<std::int32_t>(key)];
    const std::size_t dash = name.rfind('-');
    std::vector<std::int32_t>& indexes = by_name[std::string(name.substr(0, dash))];
    if (indexes.empty()) {
      indexes.push_back(static_cast<std::int32_t>(topics.size()));
      topics.push_back({.name = std::string(name.substr(0, dash)), .source = lines.front().state.source});
    }
    partitions[key].number = leading_int(name.substr(dash + 1)).value_or(-1);
    for (const std::int32_t index : indexes)
      if (collected.reserve_partition(topics[static_cast<std::size_t>(index)], partitions[key].number))
        partitions[key].topics.push_back(index);
  }
  return partitions;
}

void join_partition_lines(Collected& collected, const std::vector<LoggedPartition>& partitions) {
  PartitionJoiner joiner(collected.incident);
  for (std::size_t key = 0; key < partitions.size(); ++key) {
    std::deque<Observation> lines = std::move(collected.observations[key]);
    if (partitions[key].topics.empty()) continue;
    std::stable_sort(lines.begin(), lines.end(), [](const auto& a, const auto& b) { return a.state.ms < b.state.ms; });
    joiner.join(partitions[key], split_incarnations(lines));
  }
  joiner.finish(collected);
}

}  // namespace hw::replay
