// The steps that turn what was collected into one history. read_incident.cpp calls them in this order. One thread.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "core/replay/collected.h"

namespace hw::replay {

/// Marks the files that belong to another cluster than the first one.
void reject_other_clusters(Collected& collected);

/// What the metadata log covers.
struct MetadataCoverage {
  /// The times of its first and last record. Both are absent without a metadata log.
  std::optional<UnixMs> first_ms;
  std::optional<UnixMs> last_ms;
  /// When each broker registered, by broker and broker epoch.
  std::map<std::pair<std::int32_t, std::int64_t>, UnixMs> registrations;

  bool covers(UnixMs ms) const { return first_ms && ms >= *first_ms && ms <= *last_ms; }
};

/// Applies the records in the order of their offsets.
MetadataCoverage apply_metadata(Collected& collected);

/// A partition that log lines mention, in the history.
struct LoggedPartition {
  /// Indexes into Incident::topics, oldest first. A topic that was deleted and created again has several.
  std::vector<std::int32_t> topics;
  std::int32_t number = 0;
};

/// Resolves the writer of each line, drops the lines of rejected files, and adds the topics that only logs mention. The result is
/// in the order of Collected::observations.
std::vector<LoggedPartition> place_log_lines(Collected& collected);

/// Moves the times of each node's lines to one clock, and reports the offsets.
void align_clocks(Collected& collected, const MetadataCoverage& metadata, const std::vector<LoggedPartition>& partitions);

/// Adds what the logs say about brokers.
void join_broker_lines(Collected& collected, const MetadataCoverage& metadata);

/// Adds what the logs say about partitions and settings, and frees the lines. It uses the three functions below.
void join_partition_lines(Collected& collected, const std::vector<LoggedPartition>& partitions);

void join_setting_lines(Collected& collected);

/// The states of one partition, from its lines, which are ordered by time.
std::vector<PartitionState> states_from_lines(const std::vector<Observation>& lines, Incident& incident);

/// Adds the truncations among the lines of one partition, whose states are complete by now.
void add_truncations(const std::vector<Observation>& lines, std::int32_t topic, std::int32_t partition, Incident& incident);

}  // namespace hw::replay
