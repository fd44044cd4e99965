// An incident as a sequence of events, and the snapshot of each moment. Events are made on demand, because there can be millions.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/api/event.h"
#include "core/explain/transitions.h"
#include "core/replay/coverage.h"
#include "core/replay/incident.h"
#include "core/replay/silences.h"

namespace hw::replay {

/// One event, as a reference into the incident.
struct Step {
  enum class Kind : std::uint8_t { broker, topic_created, topic_deleted, leader, isr, reassignment, truncation, loss, symptom };

  UnixMs ms = 0;
  /// An index into the broker changes, the truncations, the symptoms or the states of the partition.
  std::int32_t index = 0;
  std::int32_t topic = -1;
  std::int32_t partition = -1;
  /// The index of the step that led to it, or -1.
  std::int32_t cause = -1;
  Kind kind = Kind::broker;
  /// Those of its event. They are kept here, because each pass over the steps would otherwise read all states.
  EventKind event_kind = EventKind::warning;
  EventTone tone = EventTone::quiet;

  TopicPartition tp() const { return {TopicIndex{topic}, PartitionIndex{partition}}; }
};

/// It does not change, so any thread can read it.
class Timeline {
 public:
  explicit Timeline(Incident incident);

  const Incident& incident() const { return incident_; }
  /// Oldest first. The event of step `i` has the number `i + 1`.
  const std::vector<Step>& steps() const { return steps_; }
  /// Time{0} is at `begin()`.
  UnixMs begin() const { return begin_; }
  UnixMs end() const { return end_; }
  /// From the first change to the last line or record. The timeline shows a little more.
  Period covered() const;
  const Coverage& coverage() const { return coverage_; }
  const std::vector<Silence>& silences() const { return silences_; }
  /// The silence that belongs to a step of a broker, or null.
  const Silence* silence_of(const Step& step) const;
  /// A broker that is fenced has failed before its step.
  UnixMs onset_of(const Step& step) const {
    return silence_of(step) == nullptr ? step.ms : std::max(begin_, silence_of(step)->onset);
  }
  bool spans_days() const;
  /// The time of day, with the date if the timeline spans days.
  std::string clock_text(UnixMs ms) const;
  /// The date and time, with "UTC" if the time zone is known.
  std::string zoned_text(UnixMs ms) const;
  Time time_of(UnixMs ms) const { return Time{(std::clamp(ms, begin_, end_) - begin_) * 1000}; }
  UnixMs ms_of(Time time) const { return std::clamp(begin_ + time.us / 1000, begin_, end_); }
  std::size_t steps_until(UnixMs ms) const;
  std::span<const Step> steps_in(Period period) const;
  std::size_t index_of(const Step& step) const { return static_cast<std::size_t>(&step - steps_.data()); }

  const TopicHistory& topic(std::int32_t index) const { return incident_.topics[static_cast<std::size_t>(index)]; }
  std::string name_of(std::int32_t index, std::int32_t partition) const { return partition_name(topic(index), partition); }
  /// These apply to the steps of a partition. Nothing is known of the state before the first.
  const PartitionState& state_of(const Step& step) const;
  const PartitionState& state_before(const Step& step) const;
  /// Whether one of a partition's states began with an unclean election, if the inputs show that.
  std::optional<bool> begins_uncleanly(const std::vector<PartitionState>& states, std::size_t index) const;
  /// With eligible leader replicas, Kafka falls back to the last leader by itself.
  bool elects_last_known_leader(const Step& step) const;
  const BrokerChange& broker_change(const Step& step) const {
    return incident_.broker_changes[static_cast<std::size_t>(step.index)];
  }

  const Truncation& truncation(const Step& step) const { return incident_.truncations[static_cast<std::size_t>(step.index)]; }
  const Symptom& symptom(const Step& step) const { return incident_.symptoms[static_cast<std::size_t>(step.index)]; }
  /// The same broker's next change of status, or null.
  const BrokerChange* next_change(const BrokerChange& change) const;
  /// As next_change(), but without a fencing, which a controller that was down itself can add long after a crash.
  const BrokerChange* next_start(const BrokerChange& change) const;

  Source source_of(const Step& step) const;
  bool is_failure(const Step& step) const;
  explain::Transition transition_of(const Step& step) const;
  Event event(std::size_t index) const;

 private:
  void add_broker_step(const BrokerChange& change, std::int32_t index);
  /// Adds a step for each aspect in which a state differs from the one before it.
  void add_partition_steps(const std::vector<PartitionState>& states, std::int32_t topic, std::int32_t partition);
  void add_replica_steps();

  Incident incident_;
  Coverage coverage_;
  std::vector<Silence> silences_;
  std::vector<Step> steps_;
  UnixMs begin_ = 0;
  UnixMs end_ = 0;
};

TextId exit_cause_text(ExitCause cause);
/// "10 to 16", or "10" for a single offset.
Text offset_range_text(std::int64_t first, std::int64_t end);

}  // namespace hw::replay
