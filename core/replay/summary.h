// Answers the first questions about an incident. Any thread.
#pragma once

#include <cstdint>
#include <optional>
#include <tuple>
#include <vector>

#include "core/api/replay.h"
#include "core/replay/timeline.h"

namespace hw::replay {

/// A time in which a partition was in one condition.
struct Episode {
  /// Each partition is in the worst one that applies. `unknown` is a time after its first known state.
  enum class Condition : std::uint8_t { under_replicated, under_min_isr, offline, unknown };

  Condition condition = Condition::offline;
  std::int32_t topic = 0;
  std::int32_t partition = 0;
  UnixMs from = 0;
  UnixMs to = 0;
  /// It had not ended when the inputs did, or when the state became unknown.
  bool is_open = false;
  /// The inputs do not show when it began, so that may have been before `from`.
  bool begins_earlier = false;
  Source begin;
  Source end;

  TopicPartition tp() const { return {TopicIndex{topic}, PartitionIndex{partition}}; }
  Period period() const { return {from, to}; }
};

/// By topic, partition and time.
std::vector<Episode> episodes_of(const Timeline& timeline);

/// The first failure within the period, or null.
const Step* first_failure(const Timeline& timeline, Period period);

/// Logs of days or weeks hold several incidents. This is one of them, from its first failure to its recovery.
struct IncidentPeriod {
  Period period;
  bool has_loss = false;
  bool has_unclean_election = false;
  /// A replica truncated records that may have been committed.
  bool may_have_loss = false;
  /// A broker went down without being asked to.
  bool has_crash = false;
  /// A replica truncated records that only a producer with acks=1 can have seen acknowledged.
  bool has_uncommitted_loss = false;
  /// The longest time in which a partition was offline, or the cluster had no controller.
  std::int64_t longest_outage_ms = 0;
  std::int64_t longest_under_min_isr_ms = 0;
  std::size_t offline_partitions = 0;

  auto seriousness() const {
    return std::tuple(has_loss, has_unclean_election, may_have_loss, longest_outage_ms, offline_partitions > 0,
                      has_uncommitted_loss, longest_under_min_isr_ms, has_crash);
  }
};

/// Oldest first.
std::vector<IncidentPeriod> incident_periods_of(const Timeline& timeline, const std::vector<Episode>& episodes);

/// An incident with everything that is derived from it.
struct Replay {
  explicit Replay(Incident incident);

  /// The summary of all inputs, or of the incident with that number, which begins at 1. Each list in it is cut to its most
  /// important entries, and says how many it leaves out.
  std::vector<api::Statement> summary_of(std::size_t number) const;
  /// The numbers of the incidents that the summary lists.
  std::vector<std::size_t> listed_incidents() const;
  /// The number of the chosen incident, or else of the most serious one. It is 0 if there is none.
  std::size_t told_incident(std::size_t number) const;
  Period period_of(std::size_t number) const;
  Period told_period() const { return period_of(told_incident(chosen)); }
  /// Limits the summary, the report and the text to one incident.
  void choose(std::size_t number);

  Timeline timeline;
  std::vector<Episode> episodes;
  std::vector<IncidentPeriod> incidents;
  std::size_t chosen = 0;
  std::vector<api::Statement> summary;
};

}  // namespace hw::replay
