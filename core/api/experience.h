// What the clients of a simulation have experienced together. The timeline charts it, and the caption sums it up.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/api/client_wait.h"

namespace hw::api {

/// A time in which at least one client was stalled on at least one partition.
struct StallPeriod {
  Time start;
  Time end;
  bool continues = false;
  /// Other partitions or clients made progress never, for less than half of the time, or for longer.
  enum class Extent : std::uint8_t { total, most, partial };
  Extent extent = Extent::total;
  /// The number of stalled partitions. It is 0 if a client stalled on all that it uses, or if no one number holds.
  std::size_t partitions = 0;
  /// The main ones, in the order in which they appeared.
  std::vector<Obstacle> reasons;
  /// The client that stalled first.
  ClientIndex client;
  /// The longest wait of one partition.
  Duration longest_gap;
  /// The partitions on which a client stalled, and all partitions of their topics. Both are 0 if a client stalled as a whole.
  int stalled_partitions = 0;
  int topic_partitions = 0;
  /// The clients that stalled, and those that were at work. While a period continues, only what is still stalled counts.
  int stalled_clients = 0;
  int active_clients = 0;
  /// While a period continues, the partitions that stalled in it and have resumed.
  int resumed_partitions = 0;
  std::vector<EventSeq> causes;
};

/// The writes of all producers, or the reads of all consumers.
struct RecordFlow {
  Time start;
  Duration interval = secs(1);
  /// The rate in each complete interval from `start`.
  std::vector<double> per_second;
  /// The newest ones, oldest first. They do not overlap.
  std::vector<StallPeriod> stalls;
  /// It includes the stalls that are no longer listed.
  Duration stalled_time;
  bool has_clients = false;

  bool is_stalled() const { return !stalls.empty() && stalls.back().continues; }
};

/// Records that were acknowledged or sent with acks=0, and then lost at about one moment.
struct LossMark {
  Time at;
  std::int64_t records = 0;
  TopicPartition partition;
  /// One of them. It is -1 if none reached a log.
  Offset offset{-1};
};

struct Experience {
  RecordFlow writes;
  RecordFlow reads;
  /// Oldest first.
  std::vector<LossMark> losses;
  /// The ledger keeps only the newest losses, so the counts of the marks can be too low.
  bool omits_losses = false;
  /// A later election recovered some lost records, which the marks no longer count.
  bool has_recovered = false;
  /// The last time at which a real producer was connected.
  std::optional<Time> real_producer_seen;
};

}  // namespace hw::api
