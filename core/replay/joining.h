// The steps that turn what was collected into one history. read_incident.cpp calls them in this order. One thread.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "core/base/search.h"
#include "core/replay/collected.h"
#include "core/replay/coverage.h"

namespace hw::replay {

/// Gives each line its node, or -1 if that is not certain, and drops the lines that are there twice.
void resolve_writers(Collected& collected);
void sort_by_time(std::deque<Observation>& lines);
void sort_by_time(std::vector<LogMark>& marks);

/// Where the clusters of one folder follow each other, keeps the lines of one.
void choose_among_successive_clusters(Collected& collected);

/// Drops the files that belong to another cluster than the first one.
void reject_other_clusters(Collected& collected);

/// What the metadata log covers.
struct MetadataCoverage {
  /// In order of time. It is empty without a metadata log.
  std::vector<Period> periods;
  /// When each broker registered, by broker and broker epoch.
  std::map<std::pair<std::int32_t, std::int64_t>, UnixMs> registrations;
  std::optional<UnixMs> caps_min_isr_from;
  /// The times without a record that end with a new controller, in a log whose idle controller writes records.
  std::vector<Period> silences_before_elections;

  bool covers(UnixMs ms, std::int64_t length = 0) const {
    return any_of(periods, [=](const Period& period) { return period.has(ms) && period.has(ms + length); });
  }
};

/// Applies the records in the order of their offsets.
MetadataCoverage apply_metadata(Collected& collected);

/// Takes out the hour that daylight saving time adds to the times of log lines, as far as the lines alone show it.
void remove_clock_steps(Collected& collected);
/// The start of an hour within the period that clocks skip somewhere in spring.
std::optional<UnixMs> skipped_hour_in(Period period);

/// Moves the times of each node's lines to one clock, and reports the offsets.
void align_clocks(Collected& collected, const MetadataCoverage& metadata);

/// The other parts of a process can take this long to end after its broker has.
inline constexpr std::int64_t kShutdownMs = std::int64_t{6} * 60 * 1000;

/// Replaces the lines of each process that failed at its start with one change. It also finds each broker's starts in a shared log.
void separate_failed_starts(Collected& collected);

/// Adds the periods that each log covers. It also adds the starts of processes, and the ends that no line announces, to the lines
/// about brokers.
void add_coverage(Collected& collected, const MetadataCoverage& metadata);

/// Adds what the logs say about brokers.
void join_broker_lines(Collected& collected, const MetadataCoverage& metadata);

/// Adds the times without an active controller to the changes of the brokers.
void add_controller_gaps(Collected& collected, const MetadataCoverage& metadata);

/// Adds what the logs say about topics, partitions and settings, and frees the lines. It uses the declarations below.
void join_partition_lines(Collected& collected, const MetadataCoverage& metadata);

/// Finds the topic that a line is about. A name that was deleted and created again stands for several.
class LoggedTopics {
 public:
  /// Adds the topics that only logs mention, and their deletions.
  explicit LoggedTopics(Collected& collected);
  std::int32_t topic_of(std::size_t key, const Observation& line) const;

 private:
  void add_topics(const std::string& name, const std::vector<std::size_t>& keys, const std::vector<LogMark>& deletions);
  /// `newest` is the last topic of that name so far, or null. The new one replaces it at `ms`.
  void add_topic(TopicHistory topic, UnixMs ms, bool only_recorded, TopicHistory* newest);
  TopicHistory& topic_at(std::int32_t index) const { return collected_.incident.topics[static_cast<std::size_t>(index)]; }

  Collected& collected_;
  /// The topic's name for each key of Collected::observations.
  std::vector<std::string> names_;
  /// Indexes into Incident::topics, oldest first.
  std::map<std::string, std::vector<std::int32_t>> by_name_;
};

void join_setting_lines(Collected& collected, const MetadataCoverage& metadata);

/// A state, and how long it is seen to last.
struct LoggedState {
  PartitionState state;
  /// The time of the last line that has it.
  UnixMs last_ms = 0;
  /// The lines with which its leader began to lead. A leader that restarts can continue in the same epoch.
  std::vector<std::pair<UnixMs, Source>> leader_starts;
  /// The metadata log has it.
  bool is_recorded = false;
};

/// The states of one partition, from its lines, which are ordered by time. `is_contradicted` is set if the times contradict the
/// order of the epochs.
std::vector<LoggedState> states_from_lines(const std::vector<Observation>& lines, const Coverage& coverage, Incident& incident,
                                           bool& is_contradicted);

/// Adds the states that no input has: offline while no leader can have run, and unknown where the inputs could miss a change.
std::vector<PartitionState> with_inferred_states(std::vector<LoggedState> states, UnixMs end, const Coverage& coverage,
                                                 const Incident& incident);

/// Adds the truncations among the lines of one partition, whose states are complete by now.
void add_truncations(const std::vector<Observation>& lines, std::int32_t topic, std::int32_t partition, const Coverage& coverage,
                     Incident& incident);

/// Adds the symptoms among those lines, and what rejected writes say about the partition.
void add_symptoms(const std::vector<Observation>& lines, std::int32_t topic, std::int32_t partition, Incident& incident);

}  // namespace hw::replay
