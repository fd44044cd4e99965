// Decides for each moment whether a partition's last logged state still held. If the inputs cannot show that, it is unknown.
#include <algorithm>

#include "core/base/search.h"
#include "core/replay/joining.h"

namespace hw::replay {
namespace {

// Brokers log an election within this time after the controller fenced the old leader.
constexpr std::int64_t kElectionMs = 3000;
// A controller fences a dead broker, and a broker that has started leads again, within this time.
constexpr std::int64_t kSessionMs = 30000;
// Lines of different nodes about one change are less than this apart.
constexpr std::int64_t kSameMomentMs = 1000;

enum class Inference : std::uint8_t { as_logged, offline, isr_unknown, unknown };

/// Looks at one state, which lasts until the next one or the end of the inputs.
class StateInference {
 public:
  StateInference(const LoggedState& logged, const PartitionState* next, UnixMs end, const Coverage& coverage,
                 const Incident& incident)
      : logged_(logged),
        state_(logged.state),
        next_(next),
        period_{state_.ms, next == nullptr ? end : next->ms},
        coverage_(coverage),
        incident_(incident) {}

  /// The first time that the leader went down without coming back well before the end of the state, or null.
  const BrokerChange* last_fall() const {
    const BrokerChange* fall = nullptr;
    for (const BrokerChange& change : coverage_.changes(state_.leader, {led_since(period_.to), period_.to})) {
      if (fall == nullptr && is_down(change.status)) fall = &change;
      if (change.status == BrokerStatus::running && period_.to - change.ms > kSessionMs) fall = nullptr;
    }
    return fall;
  }

  void add_states(std::vector<PartitionState>& out) const {
    if (state_.leader == kUnknownLeader || period_.length() <= 1) return;
    Inference now = Inference::as_logged;
    for (const UnixMs ms : moments()) {
      const Inference next = state_.leader == kNoLeader ? while_offline(ms, now) : while_led(ms, now);
      // The lines about the next change come a moment before its state.
      const bool is_brief =
          next_ != nullptr && period_.to - ms < kSameMomentMs && next != Inference::as_logged && ms > period_.from + 1;
      if (next == now || is_brief) continue;
      now = next;
      out.push_back(inferred_state(now, ms));
    }
  }

 private:
  /// No state is missing between this one and the next, and the next one was logged when it began.
  bool leader_is_closed() const {
    if (next_ == nullptr || next_->seen_late) return false;
    const bool has_epochs = state_.leader_epoch >= 0 && next_->leader_epoch >= 0;
    return !next_->after_gap || (has_epochs && next_->leader_epoch == state_.leader_epoch) ||
           (logged_.is_recorded && next_->leader == kUnknownLeader);
  }

  /// Without partition epochs, nothing shows that a change of the ISR is missing.
  bool isr_is_closed() const {
    const bool has_versions =
        logged_.is_recorded || (state_.partition_epoch >= 0 && next_ != nullptr && next_->partition_epoch >= 0);
    return leader_is_closed() && has_versions && (!next_->after_gap || next_->leader == kUnknownLeader);
  }

  const BrokerList& replicas() const { return incident_.lists[state_.replicas]; }
  bool is_healthy() const { return !state_.partial_replicas && incident_.lists[state_.isr].size() == replicas().size(); }

  /// The times at which the answer can change.
  std::vector<UnixMs> moments() const {
    std::vector<UnixMs> times{period_.from + 1, logged_.last_ms + 1};
    const auto add_edges = [&](std::span<const Period> periods, std::int64_t slack) {
      auto it = std::ranges::partition_point(periods, [&](const Period& period) { return period.to + slack < period_.from; });
      for (; it != periods.end() && it->from < period_.to; ++it)
        times.insert(times.end(), {it->from, it->to + 1, it->to + slack + 1});
    };
    add_edges(coverage_.watched(), kCoverageSlackMs);
    const bool is_plain = isr_is_closed() && state_.leader >= 0;
    for (const BrokerId broker : replicas()) {
      if (is_plain && broker.v != state_.leader && coverage_.changes(state_.leader, period_).empty()) continue;
      for (const BrokerChange& change : coverage_.changes(broker.v, period_)) times.push_back(change.ms);
      for (const LogKind log : {LogKind::any_level, LogKind::server_log, LogKind::state_change_log})
        add_edges(coverage_.periods(log, broker.v), kCoverageSlackMs);
    }
    for (const auto& [ms, source] : logged_.leader_starts) times.insert(times.end(), {ms, ms + 1});
    std::erase_if(times,
                  [this](UnixMs ms) { return ms <= period_.from || ms > period_.to || (ms == period_.to && next_ != nullptr); });
    std::sort(times.begin(), times.end());
    times.erase(std::unique(times.begin(), times.end()), times.end());
    return times;
  }

  bool covers(LogKind log, std::int32_t node, UnixMs ms) const {
    return coverage_.covers(log, node, ms) || coverage_.covers(log, node, ms - kCoverageSlackMs) ||
           coverage_.covers(log, node, std::max(period_.from, ms - kCoverageSlackMs));
  }

  bool is_in_metadata(UnixMs ms) const { return logged_.is_recorded && covers(LogKind::metadata_log, -1, ms); }

  /// When the leader last began to lead, at or before `ms`.
  UnixMs led_since(UnixMs ms) const {
    UnixMs since = period_.from;
    for (const auto& [start_ms, source] : logged_.leader_starts)
      if (start_ms <= ms) since = std::max(since, start_ms);
    return since;
  }

  const BrokerChange* fall_before(UnixMs ms) const {
    for (const BrokerChange& change : coverage_.changes(state_.leader, {led_since(ms), ms}))
      if (is_down(change.status)) return &change;
    return nullptr;
  }

  bool all_replicas_are_down(UnixMs ms) const {
    if (replicas().empty() || (state_.partial_replicas && incident_.brokers.size() > 1)) return false;
    return all_of(replicas(), [&](BrokerId broker) { return coverage_.is_known_down(broker.v, ms); });
  }

  /// Whether the next line about the partition comes as soon as that of a broker that has just started would.
  bool leads_soon(UnixMs ms) const {
    const auto is_soon = [ms](const auto& start) { return start.first >= ms && start.first - ms < kSessionMs; };
    return any_of(logged_.leader_starts, is_soon) ||
           (next_ != nullptr && next_->ms - ms < kSessionMs && (!next_->seen_late || next_->leader == kNoLeader));
  }

  Inference while_offline(UnixMs ms, Inference before) const {
    if (before == Inference::unknown) return before;
    const bool is_recorded = logged_.is_recorded && !coverage_.periods(LogKind::metadata_log, -1).empty() &&
                             ms <= coverage_.periods(LogKind::metadata_log, -1).back().to;
    return leader_is_closed() || is_recorded || ms <= logged_.last_ms || all_replicas_are_down(ms) ? Inference::as_logged
                                                                                                   : Inference::unknown;
  }

  Inference after_fall(const BrokerChange& fall, UnixMs ms, Inference before) const {
    const bool controller_has_noticed = fall.status == BrokerStatus::fenced ||
                                        (fall.status == BrokerStatus::stopped && fall.happening == BrokerHappening::status_change);
    const std::int64_t patience = !controller_has_noticed && coverage_.is_watched(fall.ms) ? kSessionMs : kElectionMs;
    if (next_ != nullptr && !next_->after_gap && !next_->seen_late && next_->ms - fall.ms < patience) return before;
    // The fall may be older than the state, if they are from different clocks.
    const bool is_in_order = !logged_.leader_starts.empty() ||
                             (coverage_.change_at(state_.leader, fall.ms - 1) != nullptr && !incident_.has_uncertain_times());
    if (!is_in_order || (replicas().size() > 1 && incident_.has_uncertain_times())) return Inference::unknown;
    if (coverage_.is_known_down(state_.leader, ms))
      return leader_is_closed() || all_replicas_are_down(ms) ? Inference::offline : Inference::unknown;
    const bool is_back = coverage_.status_at(state_.leader, ms) == BrokerStatus::running;
    return before == Inference::offline && is_back && leads_soon(coverage_.change_at(state_.leader, ms)->ms) ? before
                                                                                                             : Inference::unknown;
  }

  /// Without a controller, only the leader's own lines show that it still ran.
  bool leader_may_be_dead(UnixMs ms) const {
    if (coverage_.is_watched(ms) || is_in_metadata(ms)) return false;
    const BrokerChange* change = coverage_.change_at(state_.leader, ms);
    if (change != nullptr && change->status == BrokerStatus::unknown && change->ms >= led_since(ms)) return true;
    const bool has_log = !coverage_.periods(LogKind::any_level, state_.leader).empty();
    return (logged_.is_recorded || (has_log && !leader_is_closed())) && !covers(LogKind::any_level, state_.leader, ms);
  }

  /// Whether a follower has gone down or come back, although the ISR stays the same.
  bool misses_isr_change(UnixMs ms) const {
    return any_of(replicas(), [&](BrokerId broker) {
      const bool is_member = incident_.lists.has(state_.isr, broker.v);
      return broker.v != state_.leader && is_member &&
             any_of(coverage_.changes(broker.v, {std::max(led_since(ms), logged_.last_ms), ms}), [&](const BrokerChange& change) {
               const bool is_noticed = change.status == BrokerStatus::fenced ||
                                       (change.status == BrokerStatus::stopped && coverage_.is_watched(change.ms));
               return is_noticed && (next_ == nullptr || next_->after_gap || next_->ms - change.ms > kSessionMs);
             });
    });
  }

  /// Whether the leader would have logged any change of the state.
  bool leader_logs_changes(UnixMs ms) const {
    const std::int32_t leader = state_.leader;
    const bool has_state_changes = !coverage_.periods(LogKind::state_change_log, leader).empty() || !logged_.leader_starts.empty();
    if (has_state_changes && covers(LogKind::server_log, leader, ms)) return true;
    // With KRaft, state-change.log has the changes of the ISR too.
    return state_.partition_epoch >= 0 && covers(LogKind::state_change_log, leader, ms) && incident_.is_kraft();
  }

  /// An idle leader logs nothing. With KRaft, each follower logs any change of the partition, and one of them logs none.
  bool is_idle(UnixMs ms) const {
    if (next_ != nullptr || !is_healthy() || !incident_.is_kraft() || coverage_.lacks_controller(ms) || logged_.is_recorded)
      return false;
    const auto has_changed = [&](BrokerId broker) { return !coverage_.changes(broker.v, {logged_.last_ms, kLatestTime}).empty(); };
    return none_of(replicas(), has_changed) && any_of(replicas(), [&](BrokerId broker) {
             return covers(LogKind::server_log, broker.v, ms) && covers(LogKind::state_change_log, broker.v, logged_.last_ms);
           });
  }

  Inference while_led(UnixMs ms, Inference before) const {
    // A KRaft broker takes up its old roles while it starts, but serves nothing until it is unfenced.
    const bool is_starting = coverage_.status_at(state_.leader, ms) == BrokerStatus::starting;
    if (before == Inference::offline && is_starting && coverage_.is_known_down(state_.leader, ms)) return before;
    if (logged_.is_recorded && coverage_.covers(LogKind::metadata_log, -1, ms)) return Inference::as_logged;
    if (const BrokerChange* fall = fall_before(ms)) return after_fall(*fall, ms, before);
    if (is_idle(ms)) return Inference::as_logged;
    if (leader_may_be_dead(ms)) return Inference::unknown;
    if (isr_is_closed() || is_in_metadata(ms) || (ms <= logged_.last_ms && state_.partition_epoch >= 0) || ms == led_since(ms))
      return Inference::as_logged;
    const Inference doubted = leader_is_closed() ? Inference::isr_unknown : Inference::unknown;
    if (state_.isr == kUnknownList && leader_is_closed()) return Inference::as_logged;
    if (misses_isr_change(ms)) return doubted;
    // A missing state can be at any time, unless the end of the leader's process explains why it was not logged.
    const bool gap_is_explained = next_ == nullptr || !next_->after_gap || ms <= logged_.last_ms ||
                                  any_of(coverage_.changes(state_.leader, {ms - 1, period_.to}),
                                         [](const BrokerChange& change) { return change.status != BrokerStatus::running; });
    if (gap_is_explained && leader_logs_changes(ms)) return Inference::as_logged;
    return next_ == nullptr && is_healthy() && coverage_.is_watched(ms) ? Inference::as_logged : doubted;
  }

  PartitionState inferred_state(Inference inference, UnixMs ms) const {
    PartitionState state{.ms = ms, .replicas = state_.replicas, .partial_replicas = state_.partial_replicas};
    if (const BrokerChange* change = coverage_.change_at(state_.leader, ms); change != nullptr && change->ms == ms)
      state.source = change->source;
    if (inference == Inference::offline) state.leader = kNoLeader;
    // A process that starts has ended at some earlier time.
    state.seen_late = inference == Inference::offline && coverage_.status_at(state_.leader, ms) == BrokerStatus::starting;
    if (inference == Inference::isr_unknown)
      std::tie(state.leader, state.leader_epoch) = std::pair(state_.leader, state_.leader_epoch);
    if (inference == Inference::as_logged) {
      state = state_;
      state.ms = ms;
      state.unclean = state.lagging = state.under_min_isr = state.after_gap = state.initial = state.seen_late = false;
      for (const auto& [start_ms, source] : logged_.leader_starts)
        if (start_ms == ms) state.source = source;
    }
    state.inferred = true;
    return state;
  }

  const LoggedState& logged_;
  const PartitionState& state_;
  const PartitionState* next_;
  Period period_;
  const Coverage& coverage_;
  const Incident& incident_;
};

/// Clocks that differ by less than the slack are not corrected, so a broker can seem to leave an ISR just before it is fenced.
void move_after_cause(const PartitionState& before, LoggedState& logged, const Coverage& coverage, const BrokerLists& lists) {
  PartitionState& state = logged.state;
  state.ms = std::max(state.ms, before.ms);
  if (logged.is_recorded || state.lagging || state.isr == kUnknownList) return;
  for (const BrokerId broker : lists[before.isr]) {
    if (lists.has(state.isr, broker.v) || coverage.status_at(broker.v, state.ms) != BrokerStatus::running) continue;

    const std::span<const BrokerChange> later = coverage.changes(broker.v, {state.ms, state.ms + kCoverageSlackMs});
    if (!later.empty() && (later.front().status == BrokerStatus::fenced || later.front().status == BrokerStatus::shutting_down))
      state.ms = later.front().ms;
  }
}

/// A ZooKeeper controller that has missed the end of a leader still names it when it changes the ISR.
void drop_stopped_leader(const PartitionState& before, LoggedState& logged, const Coverage& coverage, const Incident& incident) {
  PartitionState& state = logged.state;
  const bool is_stale = !logged.is_recorded && state.leader >= 0 && state.leader == before.leader && !state.seen_late &&
                        logged.leader_starts.empty() && !incident.has_uncertain_times();
  const BrokerChange* change = is_stale ? coverage.change_at(state.leader, state.ms) : nullptr;
  if (change == nullptr || change->status != BrokerStatus::stopped || state.ms - change->ms < kSessionMs) return;
  state.leader = coverage.is_known_down(state.leader, state.ms) ? kNoLeader : kUnknownLeader;
  state.inferred = true;
}

}  // namespace

std::vector<PartitionState> with_inferred_states(std::vector<LoggedState> states, UnixMs end, const Coverage& coverage,
                                                 const Incident& incident) {
  std::vector<PartitionState> all;
  all.reserve(states.size());
  for (std::size_t i = 1; i < states.size(); ++i) move_after_cause(states[i - 1].state, states[i], coverage, incident.lists);
  for (std::size_t i = states.size(); i > 1; --i) drop_stopped_leader(states[i - 2].state, states[i - 1], coverage, incident);
  for (std::size_t i = 0; i < states.size(); ++i) {
    PartitionState* next = i + 1 < states.size() ? &states[i + 1].state : nullptr;
    // KRaft's controller does not log that a partition goes offline. Its brokers do so later, but the cause has a time.
    if (next != nullptr && next->leader == kNoLeader && !next->after_gap && !next->inferred && !states[i + 1].is_recorded &&
        states[i].state.leader >= 0) {
      const BrokerChange* fall = StateInference(states[i], next, end, coverage, incident).last_fall();
      if (fall != nullptr) next->ms = fall->ms;
      // A crash is older than the start that follows it.
      if (fall != nullptr) next->seen_late = fall->status == BrokerStatus::starting;
    }
    all.push_back(states[i].state);
    StateInference(states[i], next, end, coverage, incident).add_states(all);
  }
  return all;
}

}  // namespace hw::replay
