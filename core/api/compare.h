// What a run comes to under each combination of some settings: values, for anyone who holds a copy.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/api/experience.h"
#include "core/base/words.h"

namespace hw::api {

/// A setting and the values to try: "acks" with 0, 1 and all. A prefix such as "brokers:" says whose it is. "replication" is that of each topic made.
struct Vary {
  std::string name;
  std::vector<std::string> values;
  bool operator==(const Vary&) const = default;
};

/// What became of the records of a run's simulated producers, and for how long they could not write.
struct Fared {
  double sent = 0, acked = 0;
  double lost = 0;              // after they were acknowledged
  double lost_unconfirmed = 0;  // sent with acks=0, which nobody acknowledges
  double refused = 0;           // given up by their producer, with an error
  double waiting = 0;           // neither yet, including those in the buffer
  double twice = 0, out_of_order = 0;
  double no_writes_s = 0;       // The time in which a producer was stalled.
  double p50_ms = 0, p99_ms = 0;  // from send() to the acknowledgement; 0 where none was acknowledged
  // Sums over the groups of simulated consumers. They are measured only if the run uses the poll loop or varies a consumer setting.
  double rebalances = 0;
  double stopped_s = 0;         // The time in which a partition had no owner, summed over the partitions.
  double processed_twice = 0, skipped = 0;
  double records_per_s = 0;     // Acknowledged, or sent with acks=0.
  double no_reads_s = 0;        // The time in which a consumer was stalled.
  bool ends_stalled = false;    // A producer is still stalled at the end.
  double undelivered = 0;       // Records of `waiting` that were sent with acks=0, and have reached no broker.
};

/// Fared's fields, a row each: for sums, tables and JSON. Loss and outage come first.
struct FaredColumn {
  double Fared::*field;
  const char* name;             // in JSON
  TextId title;            // for people
  bool always = false;          // shown also where it is 0 everywhere
  bool harm = false;            // more of it is worse
  bool of_groups = false;       // JSON omits it where groups were not measured.
};
inline constexpr std::array kFaredColumns = std::to_array<FaredColumn>({
    {&Fared::lost, "acknowledged_lost", "compare.column.acknowledged_lost"_msg, true, true},
    {&Fared::lost_unconfirmed, "never_acknowledged_lost", "compare.column.never_acknowledged_lost"_msg, false, true},
    {&Fared::skipped, "skipped", "compare.column.skipped"_msg, false, true, true},
    {&Fared::no_writes_s, "no_writes_s", "compare.column.no_writes_seconds"_msg, true, true},
    {&Fared::stopped_s, "partitions_stopped_s", "compare.column.partitions_stopped"_msg, false, true, true},
    {&Fared::refused, "refused", "compare.column.refused"_msg, true, true},
    {&Fared::waiting, "waiting", "compare.column.still_waiting"_msg, false, true},
    {&Fared::twice, "duplicated", "compare.column.duplicated"_msg, false, true},
    {&Fared::out_of_order, "out_of_order", "compare.column.out_of_order"_msg, false, true},
    {&Fared::p50_ms, "latency_p50_ms", "compare.column.latency_p50"_msg, true, true},
    {&Fared::p99_ms, "latency_p99_ms", "compare.column.latency_p99"_msg, true, true},
    {&Fared::rebalances, "rebalances", "compare.column.rebalances"_msg, false, true, true},
    {&Fared::processed_twice, "processed_twice", "compare.column.processed_twice"_msg, false, true, true},
    {&Fared::no_reads_s, "no_reads_s", "compare.column.no_reads_seconds"_msg, false, true},
    {&Fared::sent, "sent", "compare.column.sent"_msg, true},
    {&Fared::acked, "acknowledged", "compare.column.acknowledged"_msg, true},
    {&Fared::records_per_s, "records_per_s", "compare.column.records_per_second"_msg, true},
});

/// A run without acknowledgements has no latency.
inline bool is_measured(const FaredColumn& column, double value) { return value > 0 || (column.field != &Fared::p50_ms && column.field != &Fared::p99_ms); }

/// A time that is only a lower bound if the run ended while records were still waiting.
struct Waited {
  Duration time;
  bool is_lower_bound = false;
  bool operator==(const Waited&) const = default;
};

/// What the simulated clients of one run have experienced, as Compare settings draws it.
struct RunCost {
  RecordFlow writes;
  std::vector<LossMark> losses;
  /// The median time from send() to the acknowledgement. It is empty if no record has had one, or waits for one.
  std::optional<Waited> usual_latency;
  /// From send() until a record was acknowledged, failed, or left the producer with acks=0.
  Waited longest_wait;
  /// The longest time from send() until a consumer read the record. It is empty without consumers.
  std::optional<Waited> read_delay;
};

/// One combination.
struct Compared {
  std::vector<std::string> values;  // in the order of the settings
  bool present = false;             // as the run has it
  Text refused;                     // a line that was refused with these settings, and why
  Fared mean, worst;                // over the seeds

  /// Settings that keep every producer from starting have no result, not a harmless one.
  bool has_result() const { return refused.empty() || mean.sent > 0; }
};

struct CompareTable {
  std::string name;                 // of what was run: a file's, or empty
  std::vector<Vary> settings;
  std::int64_t seeds = 1;
  std::vector<Compared> rows;       // the last setting changes first
  Text warning;                     // Names the settings that have no effect.
};

}  // namespace hw::api
