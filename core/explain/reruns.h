// The user's run with each acks value and each min ISR, as a short table.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/api/compare.h"
#include "core/api/snapshot.h"

namespace hw::explain {

struct RerunSettings {
  std::string acks;
  int min_isr = 1;
  int replicas = 1;
  bool has_consumers = false;
  /// A rerun changes and counts all producers.
  bool has_several_producers = false;
  /// No row has the current settings then.
  bool has_mixed_acks = false;
};

/// The first simulated producer that keeps writing, or null.
const api::ProducerView* producer_to_rerun(const api::Snapshot& snapshot);
/// The settings of that producer and its topic.
std::optional<RerunSettings> rerun_settings_of(const api::Snapshot& snapshot);
api::CompareWanted reruns_wanted(const RerunSettings& current);

struct RerunRow {
  /// It is empty for the user's own run, if a change of settings makes it differ from every rerun.
  std::string acks;
  /// The range of min ISRs that have this result.
  int first_min_isr = 0;
  int last_min_isr = 0;
  api::Fared result;
  /// One of the user's actions failed with these settings, so the result is not comparable.
  Text refused;
  bool has_current_settings = false;
  bool is_own_run = false;
};

/// Records that failed or still wait have no latency, so too many of them make a percentile misleading.
inline bool has_median(const api::Fared& result) { return (result.waiting + result.refused) * 10 < result.acked; }
inline bool has_p99(const api::Fared& result) { return !result.ends_stalled && result.refused * 100 < result.acked; }

std::vector<RerunRow> rerun_rows_of(const api::CompareTable& table, const RerunSettings& current);
/// Whether acks=1 lost nothing, although acks=all protects against a failure that it does not.
bool was_lucky(const std::vector<RerunRow>& rows, const RerunSettings& current);
/// The broker to kill, and the followers that must lag before, for acks=1 to lose records.
struct LosingFailure {
  BrokerId leader;
  std::vector<BrokerId> followers;
};
/// Returns nothing if no partition of the producer has a running follower in its ISR.
std::optional<LosingFailure> losing_failure_of(const api::Snapshot& snapshot);
/// Whether that failure would be the only one of the topic.
bool is_topic_to_rerun_in_sync(const api::Snapshot& snapshot);

}  // namespace hw::explain
