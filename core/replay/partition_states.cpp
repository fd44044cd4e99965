// Rebuilds the states of one partition from the lines of several logs. Epochs decide the order, because clocks differ.
#include <algorithm>
#include <tuple>

#include "core/base/search.h"
#include "core/replay/joining.h"

namespace hw::replay {
namespace {

using SeenKind = Observation::Kind;

struct OrderedLine {
  /// The line's leader epoch, or else that of the line before it.
  std::int32_t leader_epoch = -1;
  /// The line's partition epoch, or else that of its writer's last ISR update in this leader epoch, or -1.
  std::int32_t partition_epoch = -1;
  const Observation* line = nullptr;

  auto key() const { return std::tuple(leader_epoch, partition_epoch, line->state.ms); }
};

/// A leader that restarts in the same epoch logs the ISR that it has by then. The lines are ordered by time.
void place_restarted_leaders(std::vector<OrderedLine>& order) {
  std::map<std::int32_t, OrderedLine> last_update;
  for (OrderedLine& each : order) {
    if (each.line->kind == SeenKind::isr_update) last_update[each.line->writer] = each;
    if (each.line->kind != SeenKind::leader_start || each.partition_epoch >= 0) continue;
    if (const OrderedLine& update = last_update[each.line->writer]; update.leader_epoch == each.leader_epoch)
      each.partition_epoch = update.partition_epoch;
  }
}

/// "ISR updated" has only a partition epoch, and with ZooKeeper, "Leader starts" has only a leader epoch.
std::vector<OrderedLine> lines_in_order(const std::vector<Observation>& lines) {
  std::map<std::int32_t, std::int32_t> leader_epoch_from;
  for (const Observation& line : lines)
    if (line.is_state() && line.state.leader_epoch >= 0 && line.state.partition_epoch >= 0)
      leader_epoch_from.emplace(line.state.partition_epoch, line.state.leader_epoch);
  std::vector<OrderedLine> order;
  std::map<std::int32_t, std::int32_t> epoch_of_writer;
  std::int32_t latest_epoch = -1;
  for (const Observation& line : lines) {
    if (!line.is_state()) continue;
    std::int32_t epoch = line.state.leader_epoch;
    if (epoch >= 0) {
      latest_epoch = std::max(latest_epoch, epoch);
      if (line.kind == SeenKind::leader_start) epoch_of_writer[line.writer] = epoch;
    } else {
      // The writer leads the epoch that it last started, unless a later one began before this partition epoch.
      const auto after = leader_epoch_from.upper_bound(line.state.partition_epoch);
      const auto own = epoch_of_writer.find(line.writer);
      epoch = own != epoch_of_writer.end() ? own->second : latest_epoch;
      if (after != leader_epoch_from.begin()) epoch = std::max(epoch, std::prev(after)->second);
      if (after != leader_epoch_from.end()) epoch = std::min(epoch, after->second);
    }
    order.push_back({epoch, line.state.partition_epoch, &line});
  }
  place_restarted_leaders(order);
  std::stable_sort(order.begin(), order.end(), [](const OrderedLine& a, const OrderedLine& b) { return a.key() < b.key(); });
  return order;
}

PartitionState state_of(const Observation& line) {
  PartitionState state = line.state;
  if ((line.kind == SeenKind::leader_start || line.kind == SeenKind::isr_update) && line.writer >= 0) state.leader = line.writer;
  return state;
}

/// Adds what another line says about the same state. A line is never early, so the earliest time is the best.
void merge_into(PartitionState& state, const Observation& line) {
  const PartitionState more = state_of(line);
  // A ZooKeeper controller's line is the decision itself, and the brokers' lines repeat it.
  const bool says_more = line.kind == SeenKind::zookeeper_state || (state.isr == kUnknownList && more.isr != kUnknownList);
  if (!state.unclean && (more.unclean || says_more)) state.source = more.source;
  state.ms = std::min(state.ms, more.ms);
  state.unclean = state.unclean || more.unclean;
  // A leader that restarts in the same epoch can have another min ISR.
  if (more.under_min_isr && more.ms - state.ms <= kCoverageSlackMs) state.under_min_isr = true;
  if (more.leader != kUnknownLeader) state.leader = more.leader;
  state.leader_epoch = std::max(state.leader_epoch, more.leader_epoch);
  state.partition_epoch = std::max(state.partition_epoch, more.partition_epoch);
  // A leader that restarts in the same epoch logs its new log end.
  if (state.start_offset < 0 && more.partition_epoch == state.partition_epoch) state.start_offset = more.start_offset;
  // Brokers print the ISR as a set, and controllers in its real order.
  const bool has_order = line.kind == SeenKind::registration || line.kind == SeenKind::zookeeper_state;
  if (more.isr != kUnknownList && (state.isr == kUnknownList || has_order)) state.isr = more.isr;
  if (more.replicas != kUnknownList) state.replicas = more.replicas;
  for (const auto list :
       {&PartitionState::elr, &PartitionState::last_known_elr, &PartitionState::adding, &PartitionState::removing})
    if (more.*list != kEmptyList) state.*list = more.*list;
}

bool is_same_state(const PartitionState& state, const Observation& line, const BrokerLists& lists) {
  if (state.partition_epoch >= 0 && line.state.partition_epoch >= 0) return state.partition_epoch == line.state.partition_epoch;
  // The line or the state has only a leader epoch.
  if (line.kind == SeenKind::isr_update) return false;
  return state.isr == kUnknownList || line.state.isr == kUnknownList || lists.same_members(state.isr, line.state.isr);
}

/// Fills in what the state before it implies.
void continue_from(const PartitionState& before, PartitionState& state, bool same_leader_epoch, const BrokerLists& lists) {
  const bool has_versions = before.partition_epoch >= 0 && state.partition_epoch >= 0;
  const bool skips_epoch = before.leader_epoch >= 0 && state.leader_epoch > before.leader_epoch + 1;
  state.after_gap = has_versions ? state.partition_epoch > before.partition_epoch + 1 : skips_epoch;
  if (same_leader_epoch && state.leader == kUnknownLeader) state.leader = before.leader;
  if (state.leader_epoch < 0 && state.leader == before.leader && !state.after_gap) state.leader_epoch = before.leader_epoch;
  // Before Kafka 3.2, no line names an unclean election. It shows in a new leader that was not in the ISR just before.
  const bool is_new_leader = state.leader >= 0 && state.leader != before.leader;
  const bool was_eligible = lists.has(before.isr, state.leader) || lists.has(before.elr, state.leader);
  state.unclean = state.unclean && is_new_leader;
  if (is_new_leader && has_versions && !state.after_gap && before.isr != kUnknownList && !was_eligible) state.unclean = true;
}

/// Whether the leader led before too, and has not crashed since.
bool leads_again(const std::vector<PartitionState>& states, std::size_t index, const Coverage& coverage) {
  const PartitionState& state = states[index];
  while (index > 0 && states[index - 1].leader < 0) --index;
  const auto is_crash = [](const BrokerChange& change) { return change.happening == BrokerHappening::unclean_restart; };
  return index > 0 && states[index - 1].leader == state.leader &&
         none_of(coverage.changes(state.leader, {states[index - 1].ms, state.ms}), is_crash);
}

/// Marks the unclean election that a new leader's "marked as RECOVERING" line is about. A partition with one replica stays
/// RECOVERING after it, so its leader repeats the line in every later epoch.
void mark_recovering(std::vector<PartitionState>& states, const Observation& line, const Coverage& coverage) {
  constexpr std::int64_t kLateMs = 2000;
  for (std::size_t i = states.size(); i-- > 0;) {
    PartitionState& state = states[i];
    if (state.ms > line.state.ms + kLateMs || state.start_offset < 0 || state.leader != line.writer) continue;
    if (!leads_again(states, i, coverage) && !std::exchange(state.unclean, true)) state.source = line.state.source;
    return;
  }
}

/// The assignment of a state whose lines have none. A leader's start names the replicas that are being added and removed, so it
/// shows that a reassignment has ended, and its ISR shows whether it was completed or cancelled.
ListId replicas_after(const PartitionState& before, const PartitionState& state, BrokerLists& lists) {
  const auto is_reassigning = [](const PartitionState& each) { return each.adding != kEmptyList || each.removing != kEmptyList; };
  if (!is_reassigning(before) || is_reassigning(state) || state.start_offset < 0 || state.after_gap) return before.replicas;
  const auto is_in_sync = [&](BrokerId id) { return lists.has(state.isr, id.v); };
  const bool is_completed = all_of(lists[before.adding], is_in_sync) && none_of(lists[before.removing], is_in_sync);
  BrokerList replicas = lists[before.replicas];
  std::erase_if(replicas, [&](BrokerId id) { return lists.has(is_completed ? before.removing : before.adding, id.v); });
  return lists.add(replicas);
}

/// An assignment that a line states holds until the next one. Before the first, only the brokers that were seen are known.
void fill_replicas(std::vector<PartitionState>& states, const std::vector<Observation>& lines, BrokerLists& lists) {
  PartitionState known;
  for (const Observation& line : lines) {
    if (line.kind == SeenKind::assignment && !states.empty() && states.front().replicas == kUnknownList)
      states.front().replicas = line.state.replicas;
    if (line.kind == SeenKind::follower_start && !lists.has(known.replicas, line.writer))
      add_seen_replicas(known, lists, line.writer);
  }
  known.partial_replicas = true;
  auto next_line = lines.begin();
  for (PartitionState& state : states) {
    for (; next_line != lines.end() && next_line->state.ms <= state.ms; ++next_line) {
      if (next_line->kind != SeenKind::isr_shrink_proposal || !known.partial_replicas) continue;
      known.isr = next_line->state.replicas;
      add_seen_replicas(known, lists);
    }
    if (state.replicas == kUnknownList) {
      state.replicas = replicas_after(known, state, lists);
      state.partial_replicas = known.partial_replicas;
    }
    const BrokerList& isr = lists[state.isr];
    // A member that the assignment lacks shows a reassignment.
    const bool has_all = all_of(isr, [&](BrokerId id) { return lists.has(state.replicas, id.v); });
    if (!has_all || (state.leader >= 0 && !lists.has(state.replicas, state.leader))) add_seen_replicas(state, lists);
    known = state;
  }
}

/// A broker deletes its log when a reassignment takes the replica away. Few other lines have the new assignment.
void remove_replica(std::vector<PartitionState>& states, const Observation& deletion, BrokerLists& lists) {
  constexpr std::int64_t kDeletionMs = 5000;
  for (PartitionState& state : states) {
    if (state.ms < deletion.state.ms - kDeletionMs || state.leader < 0 || state.isr == kUnknownList) continue;
    const bool is_replica = lists.has(state.isr, deletion.writer) || lists.has(state.adding, deletion.writer);
    if (is_replica && state.ms > deletion.state.ms) return;
    BrokerList replicas = lists[state.replicas];
    if (!is_replica && std::erase(replicas, BrokerId{deletion.writer}) > 0) state.replicas = lists.add(replicas);
  }
}

void note_time(LoggedState& logged, const PartitionState& state, const Observation& line) {
  if (line.kind == SeenKind::leader_start) logged.leader_starts.emplace_back(line.state.ms, line.state.source);
  // A controller that starts repeats the first state of each partition, and a leader epoch can have several ISRs.
  const bool is_replayed = line.kind == SeenKind::registration && (line.is_creation() || line.state.seen_late);
  if (!is_replayed && (line.state.partition_epoch >= 0 || state.leader == kNoLeader))
    logged.last_ms = std::max(logged.last_ms, line.state.ms);
}

/// No state is later than the one after it. Returns whether a clock must have been wrong for that.
bool order_times(std::vector<PartitionState>& states, const std::vector<LoggedState>& logged, const Coverage& coverage) {
  bool is_contradicted = false;
  for (std::size_t i = states.size(); i > 1; --i) {
    PartitionState& earlier = states[i - 2];
    // A node that starts goes through old states.
    const bool is_replayed = logged[i - 2].last_ms == 0 || coverage.status_at(earlier.leader, earlier.ms) != BrokerStatus::running;
    is_contradicted = is_contradicted || (!earlier.seen_late && !is_replayed && earlier.ms > states[i - 1].ms + kCoverageSlackMs);
    earlier.seen_late = earlier.seen_late || earlier.ms > states[i - 1].ms + kCoverageSlackMs;
    earlier.ms = std::min(earlier.ms, states[i - 1].ms);
  }
  return is_contradicted;
}

}  // namespace

std::vector<LoggedState> states_from_lines(const std::vector<Observation>& lines, const Coverage& coverage, Incident& incident,
                                           bool& is_contradicted) {
  std::vector<LoggedState> logged;
  std::vector<PartitionState> states;
  std::vector<std::int32_t> order_epochs;
  std::vector<bool> from_zookeeper;
  for (const auto& [leader_epoch, partition_epoch, line] : lines_in_order(lines)) {
    if (states.empty() || leader_epoch != order_epochs.back() || !is_same_state(states.back(), *line, incident.lists)) {
      states.push_back(state_of(*line));
      states.back().seen_late = true;
      logged.emplace_back();
      order_epochs.push_back(leader_epoch);
      from_zookeeper.push_back(false);
    }
    merge_into(states.back(), *line);
    if (line->is_prompt(incident.lists)) states.back().seen_late = false;
    if (line->kind == SeenKind::zookeeper_state) from_zookeeper.back() = true;
    note_time(logged.back(), states.back(), *line);
  }
  for (std::size_t i = 1; i < states.size(); ++i) {
    const bool named_unclean = states[i].unclean;
    continue_from(states[i - 1], states[i], order_epochs[i] == order_epochs[i - 1], incident.lists);
    // With KRaft, an eligible leader replica also comes from outside the ISR.
    if (!from_zookeeper[i]) states[i].unclean = named_unclean;
  }
  if (order_times(states, logged, coverage)) is_contradicted = true;
  for (const Observation& line : lines)
    if (line.kind == SeenKind::recovering) mark_recovering(states, line, coverage);
  if (!states.empty())
    states.front().initial =
        states.front().leader_epoch == 0 && states.front().partition_epoch <= 0 && states.front().start_offset <= 0;
  fill_replicas(states, lines, incident.lists);
  for (const Observation& line : lines)
    if (line.kind == SeenKind::log_deleted) remove_replica(states, line, incident.lists);
  for (std::size_t i = 0; i < states.size(); ++i) {
    logged[i].state = states[i];
    logged[i].last_ms = std::max(logged[i].last_ms, states[i].ms);
  }
  return logged;
}

}  // namespace hw::replay
