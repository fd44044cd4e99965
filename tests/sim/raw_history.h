// What the clients of a run have really had acknowledged and read, from the ledger's batches and the consumers' positions. It does
// not use the clients' records, which the claims are made from.
#pragma once

#include <map>
#include <utility>
#include <vector>

#include "core/cluster/world/world.h"

namespace hw::tests::experiment {

/// One client on one partition.
struct RawFlow {
  /// An acknowledgement with its latency, or a read with the least and the greatest age that its records can have had.
  struct Progress {
    Time at;
    Duration least;
    Duration most;
  };
  std::vector<Progress> progress;
  /// When each failure was seen, and its records.
  std::vector<std::pair<Time, std::int64_t>> failures;
  /// When a producer made its oldest record that has no outcome, or since when a consumer has had a record to read.
  Time waiting_since = kNever;
  /// The same for a record that was sent with acks=0, and has reached no broker.
  Time undelivered_since = kNever;
  Duration longest_undelivered;
  /// The waits without progress of more than a second, each with a time at which it was seen.
  std::vector<std::pair<Time, Duration>> silences;
  Offset position{-1};
  /// When a consumer had last had nothing to read for a second, from a leader that it could reach. A shorter break ends no stall.
  Time idle_at;
  Time busy_at;

  Time last_progress() const { return progress.empty() ? Time{} : progress.back().at; }
  Duration silence(Time now) const { return waiting_since == kNever ? Duration{} : now - std::max(waiting_since, last_progress()); }
};

class RawHistory {
 public:
  static constexpr Duration kStep = millis(250);
  using Flows = std::map<std::pair<ClientIndex, TopicPartition>, RawFlow>;

  /// Call it at least every kStep.
  void look(const World& world);
  const Flows& flows() const { return flows_; }
  const RawFlow& flow(ClientIndex client, TopicPartition partition) const;

 private:
  void look_at_batches(const World& world);
  void look_at_queues(const World& world);
  void look_at_membership(const Consumer& consumer);
  void look_at_consumer(const World& world, const Consumer& consumer);

  Flows flows_;
  std::vector<std::int64_t> open_batches_;
  std::int64_t next_batch_ = 0;
  std::map<ConsumerIndex, std::int64_t> records_read_;
};

}  // namespace hw::tests::experiment
