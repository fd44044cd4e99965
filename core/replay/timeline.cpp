#include "core/replay/timeline.h"

#include "core/base/search.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

// The timeline shows this much before the first change and after the last.
constexpr std::int64_t kMarginMs = 2000;

/// Finds the cause of each step while the steps go by in order.
class CauseLinker {
 public:
  explicit CauseLinker(const Timeline& timeline) : timeline_(timeline) {}

  std::int32_t cause_of(const Step& step, std::int32_t number) {
    switch (step.kind) {
      case Step::Kind::broker:
        if (timeline_.broker_change(step).sets_status()) note_broker(step, number);
        return -1;
      case Step::Kind::leader:
        if (timeline_.state_of(step).unclean) unclean_steps_[{step.topic, step.partition}] = number;
        return of_partition(step, explain::Aspect::leader);
      case Step::Kind::isr:
        return of_partition(step, explain::Aspect::isr);
      case Step::Kind::truncation: {
        const auto election = unclean_steps_.find({step.topic, step.partition});
        const Truncation& truncation = timeline_.truncation(step);
        last_truncation_ = number;
        return election == unclean_steps_.end() || truncation.committed_end == truncation.first ? -1 : election->second;
      }
      case Step::Kind::loss:
        return last_truncation_;
      default:
        return -1;
    }
  }

 private:
  void note_broker(const Step& step, std::int32_t number) {
    const BrokerChange& change = timeline_.broker_change(step);
    if (change.status == BrokerStatus::unknown) return causes_.forget(BrokerId{change.node});
    causes_.note(BrokerId{change.node}, change.status == BrokerStatus::running, EventSeq{std::int64_t{number} + 1},
                 Time{} + millis(step.ms));
  }

  std::int32_t of_partition(const Step& step, explain::Aspect aspect) const {
    const Time since = Time{} + millis(timeline_.state_before(step).ms);
    return static_cast<std::int32_t>(causes_.cause_of(timeline_.transition_of(step), aspect, since, Time{} + millis(step.ms)).v -
                                     1);
  }

  const Timeline& timeline_;
  explain::ObservedCauses causes_;
  std::map<std::pair<std::int32_t, std::int32_t>, std::int32_t> unclean_steps_;
  std::int32_t last_truncation_ = -1;
};

}  // namespace

Timeline::Timeline(Incident incident)
    : incident_(std::move(incident)), coverage_(incident_), silences_(silences_of(incident_, coverage_)), begin_(kLatestTime) {
  const auto include = [this](UnixMs ms) {
    // The states from kafka-topics --describe have no time.
    if (ms > 0) begin_ = std::min(begin_, ms);
    end_ = std::max(end_, ms);
  };
  for (std::int32_t i = 0; const BrokerChange& change : incident_.broker_changes) {
    include(change.ms);
    if (change.happening != BrokerHappening::initial) add_broker_step(change, i);
    ++i;
  }
  for (std::int32_t t = 0; t < std::ssize(incident_.topics); ++t) {
    const TopicHistory& history = topic(t);
    if (history.created)
      steps_.push_back({*history.created, 0, t, -1, -1, Step::Kind::topic_created, EventKind::topic_created, EventTone::notice});
    if (history.deleted)
      steps_.push_back({*history.deleted, 0, t, -1, -1, Step::Kind::topic_deleted, EventKind::topic_deleted, EventTone::notice});
    for (std::int32_t p = 0; const std::vector<PartitionState>& states : history.partitions) {
      if (!states.empty()) include(states.front().ms);
      add_partition_steps(states, t, p++);
    }
  }
  add_replica_steps();
  // A record about a broker comes last in its batch, but is the cause of the others, so it is added first and stays there.
  std::stable_sort(steps_.begin(), steps_.end(), [](const Step& a, const Step& b) { return a.ms < b.ms; });
  if (!steps_.empty()) include(steps_.front().ms);
  if (!steps_.empty()) include(steps_.back().ms);
  if (!incident_.is_empty()) end_ = std::max(end_, coverage_.end());
  begin_ = std::min(begin_, end_);
  end_ += kMarginMs;
  CauseLinker linker(*this);
  for (std::int32_t number = 0; Step & step : steps_) step.cause = linker.cause_of(step, number++);
}

void Timeline::add_replica_steps() {
  for (std::int32_t i = 0; const Truncation& each : incident_.truncations) {
    steps_.push_back(
        {each.ms, i, each.topic, each.partition, -1, Step::Kind::truncation, EventKind::truncated, EventTone::trouble});
    if (each.committed_end > each.first)
      steps_.push_back({each.ms, i, each.topic, each.partition, -1, Step::Kind::loss, EventKind::records_lost, EventTone::loss});
    ++i;
  }
  for (std::int32_t i = 0; const Symptom& each : incident_.symptoms) {
    // These two also happen in a healthy cluster, when a leader changes.
    const bool may_be_routine = each.kind == Symptom::Kind::fetcher_failed || each.kind == Symptom::Kind::high_watermark_drop;
    const EventTone tone = may_be_routine ? EventTone::notice : EventTone::trouble;
    steps_.push_back({each.ms, i++, each.topic, each.partition, -1, Step::Kind::symptom, EventKind::warning, tone});
  }
}

std::size_t Timeline::steps_until(UnixMs ms) const {
  return static_cast<std::size_t>(std::partition_point(steps_.begin(), steps_.end(), [ms](const Step& s) { return s.ms <= ms; }) -
                                  steps_.begin());
}

std::span<const Step> Timeline::steps_in(Period period) const {
  const std::size_t first = steps_until(period.from - 1);
  return std::span(steps_).subspan(first, std::max(steps_until(period.to), first) - first);
}

Period Timeline::covered() const { return {begin_, end_ - kMarginMs}; }

const Silence* Timeline::silence_of(const Step& step) const {
  const auto found = std::ranges::lower_bound(silences_, step.index, {}, &Silence::change);
  return step.kind == Step::Kind::broker && found != silences_.end() && found->change == step.index ? &*found : nullptr;
}

bool Timeline::spans_days() const { return begin_ / kDayMs != covered().to / kDayMs; }

std::string Timeline::clock_text(UnixMs ms) const { return spans_days() ? wall_time_text(ms) : time_of_day_text(ms); }

std::string Timeline::zoned_text(UnixMs ms) const { return wall_time_text(ms) + (incident_.has_utc_times() ? " UTC" : ""); }

const BrokerChange* Timeline::next_change(const BrokerChange& change) const {
  const std::span<const BrokerChange> later = coverage_.changes(change.node, {change.ms, INT64_MAX});
  return later.empty() ? nullptr : &later.front();
}

const BrokerChange* Timeline::next_start(const BrokerChange& change) const {
  const BrokerChange* next = next_change(change);
  return next != nullptr && next->status == BrokerStatus::fenced ? next_change(*next) : next;
}

bool Timeline::is_failure(const Step& step) const {
  if (step.kind == Step::Kind::broker) {
    const BrokerChange& change = broker_change(step);
    const BrokerChange* start = change.sets_status() && change.status == BrokerStatus::unknown ? next_start(change) : &change;
    if (start != nullptr && start->happening == BrokerHappening::unclean_restart) return true;
    if (change.status == BrokerStatus::starting && coverage_.status_at(change.node, change.ms - 1) == BrokerStatus::running)
      return true;
  }
  if (step.event_kind != EventKind::isr_shrunk) return step.tone >= EventTone::trouble && step.event_kind != EventKind::truncated;
  // A reassignment removes replicas from the ISR. It also begins a leader epoch, which a follower that lags does not.
  const PartitionState& before = state_before(step);
  const PartitionState& state = state_of(step);
  const auto was_reassigned = [&](BrokerId broker) {
    if (incident_.lists.has(state.isr, broker.v) || !incident_.lists.has(state.replicas, broker.v)) return true;
    return state.leader_epoch > before.leader_epoch && !state.lagging && !state.after_gap &&
           coverage_.covers(LogKind::server_log, broker.v, step.ms) &&
           coverage_.status_at(broker.v, step.ms) == BrokerStatus::running &&
           coverage_.changes(broker.v, {step.ms, step.ms + kCoverageSlackMs}).empty();
  };
  return before.removing == kEmptyList && !all_of(incident_.lists[before.isr], was_reassigned);
}

const PartitionState& Timeline::state_of(const Step& step) const {
  return topic(step.topic).partitions[static_cast<std::size_t>(step.partition)][static_cast<std::size_t>(step.index)];
}

const PartitionState& Timeline::state_before(const Step& step) const {
  static constexpr PartitionState kNothingKnown;
  if (step.index == 0) return kNothingKnown;
  return topic(step.topic).partitions[static_cast<std::size_t>(step.partition)][static_cast<std::size_t>(step.index) - 1];
}

std::optional<bool> Timeline::begins_uncleanly(const std::vector<PartitionState>& states, std::size_t index) const {
  const PartitionState& state = states[index];
  if (state.unclean) return true;
  if (state.leader == kNoLeader || (state.initial && state.leader_epoch == 0)) return false;
  if (state.leader == kUnknownLeader || state.after_gap) return std::nullopt;
  // An inferred state continues the one that was logged before it.
  if (state.inferred) return state.seen_late ? std::nullopt : std::optional(false);
  const auto before = std::find_if(states.rend() - static_cast<std::ptrdiff_t>(index), states.rend(),
                                   [](const PartitionState& each) { return !each.inferred || each.isr != kUnknownList; });
  if (before == states.rend()) return std::nullopt;
  const bool was_eligible = before->leader == state.leader || incident_.lists.has(before->isr, state.leader) ||
                            incident_.lists.has(before->elr, state.leader);
  const bool is_recorded = !state.initial && coverage_.covers(LogKind::metadata_log, -1, state.ms);
  return was_eligible || is_recorded ? std::optional(false) : std::nullopt;
}

bool Timeline::elects_last_known_leader(const Step& step) const {
  const std::int32_t leader = state_of(step).leader;
  const std::vector<PartitionState>& states = topic(step.topic).partitions[static_cast<std::size_t>(step.partition)];
  const auto led =
      std::find_if(states.rend() - step.index, states.rend(), [](const PartitionState& state) { return state.leader >= 0; });
  return (led == states.rend() || led->leader == leader) && incident_.lists.has(state_before(step).last_known_elr, leader);
}

Source Timeline::source_of(const Step& step) const {
  switch (step.kind) {
    case Step::Kind::broker:
      return broker_change(step).source;
    case Step::Kind::topic_created:
      return topic(step.topic).source;
    case Step::Kind::topic_deleted:
      return topic(step.topic).deletion_source;
    case Step::Kind::truncation:
      return truncation(step).source;
    case Step::Kind::symptom:
      return symptom(step).source;
    case Step::Kind::loss:
      return truncation(step).evidence_source;
    default:
      return state_of(step).source;
  }
}

}  // namespace hw::replay
