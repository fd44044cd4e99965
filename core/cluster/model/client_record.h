// What each client has experienced: its throughput, latency and stalls. These values only observe the run, and their size does not
// grow with its length. core/cluster/world/client_records.h keeps them.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "core/api/client_wait.h"

namespace hw {

/// A partition that makes no progress for longer than this is stalled, if something blocks it.
inline constexpr Duration kBlockedLimit = secs(1);
/// A client that is only delayed is slow, and not stalled, up to this limit.
inline constexpr Duration kDelayedLimit = secs(10);

/// Counts durations, rounded to three significant digits.
class DurationHistogram {
 public:
  void add(Duration value, std::int64_t count = 1);
  void add(const DurationHistogram& other);
  /// Returns nothing if the histogram is empty.
  std::optional<Duration> percentile(int parts, int whole = 100) const;
  Duration mean() const;
  Duration longest() const { return longest_; }

 private:
  /// It is sorted.
  std::vector<std::pair<Duration, std::int64_t>> counts_;
  std::int64_t total_ = 0;
  Duration longest_;
};

/// Records per interval. The interval doubles when there are too many.
struct RateSeries {
  static constexpr std::size_t kIntervalsMax = 600;
  Time start;
  Duration interval = secs(1);
  std::vector<std::int64_t> counts;
  std::int64_t total = 0;

  void add(Time at, std::int64_t records);
};

/// The mean latency over about a second.
struct RecentLatency {
  Duration mean;
  /// The mean covers the records from `mean_from` to `since`.
  Time mean_from;
  Time since;
  Duration sum;
  std::int64_t records = 0;

  void add(Duration latency, Time now);
};

/// A time in which at least one of a client's partitions was stalled.
struct ClientStall {
  Time start;
  Time end;
  /// They are sorted. The list is empty if the client as a whole waited.
  std::vector<TopicPartition> partitions;
  /// The first few that differ, in the order in which they appeared.
  std::vector<api::Obstacle> reasons;
  /// The longest wait of one partition.
  Duration longest_gap;
};

/// A present wait of one partition, which may become a stall.
struct ProgressGap {
  Time start = kNever;
  /// It has lasted at least until then.
  Time end;
  TopicPartition partition;
  /// The newest one that blocked, or else the newest that is known.
  api::Obstacle obstacle;
  /// Records have failed. The gap goes on if the next ones fail too.
  bool has_failures = false;
  /// Their number. The brokers do not know it for a real producer.
  std::int64_t failed = 0;
  /// A delay with which the gap began, before it became a stall.
  api::Obstacle first_obstacle;

  bool is_stall() const { return end - start > (obstacle.blocks || has_failures ? kBlockedLimit : kDelayedLimit); }
};

struct ClientRecord {
  static constexpr std::size_t kStallsKept = 64;
  /// Records that were acknowledged, written to a socket with acks=0, or read.
  RateSeries delivered;
  /// For a producer, from send() to the acknowledgement. For a consumer, the age of the records that it reads.
  DurationHistogram latency;
  RecentLatency recent_latency;
  /// The longest time from append to read that a consumer has had lately. Delayed records arrive in bursts, so a mean would jump.
  Duration peak_age;
  Time peak_age_at;
  /// The longest wait of a record that then failed.
  Duration longest_failed_wait;
  /// The longest wait of a record that was then sent with acks=0.
  Duration longest_unconfirmed_wait;
  /// Records that were queued for a retry at least once.
  std::int64_t retried = 0;
  /// From the first record or stall check to the last one in which the client was at work.
  Time first_active = kNever;
  Time last_active;

  /// The newest acknowledgement or read, of any partition and of each. A producer's keys have no topic.
  std::optional<Time> progressed_at;
  std::map<TopicPartition, Time> progress;
  /// A producer's keys of `progress`, which snapshots share.
  std::shared_ptr<std::vector<PartitionIndex>> written;
  /// The broker that got a real client's newest request for each partition, and when.
  std::map<TopicPartition, std::pair<BrokerId, Time>> requested;
  /// The default key stands for the client as a whole.
  std::map<TopicPartition, ProgressGap> gaps;

  /// The newest ones, oldest first. They do not overlap.
  std::vector<ClientStall> stalls;
  std::int64_t forgotten_stalls = 0;
  Time forgotten_until;
  /// It includes the forgotten stalls.
  Duration stalled_time;

  Time progress_of(TopicPartition key) const;
  void note_active(Time from, Time until);
  /// Ends the partition's gap.
  void note_progress(TopicPartition key, std::int64_t records, Time now);
  /// Adds the gap to the stalls, if it is long enough. It can be called again as the gap grows.
  void note_gap(const ProgressGap& gap);
};

struct RealTraffic;  // real_traffic.h

struct ClientRecords {
  /// By index. Copies of the cluster share a record until it changes.
  std::vector<std::shared_ptr<ClientRecord>> producers;
  std::vector<std::shared_ptr<ClientRecord>> consumers;
  /// The producers that can still wait, among the first `producers_seen`. A scenario can have thousands that have finished.
  std::vector<ProducerIndex> watched;
  std::size_t producers_seen = 0;
  /// The newest acknowledgements of all producers, with their latency.
  std::vector<std::pair<Time, Duration>> recent_acks;
  /// It is null until a real client sends a request.
  std::shared_ptr<RealTraffic> real;
};

}  // namespace hw
