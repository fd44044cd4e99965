// A simulated producer: its batches, its sequences, and what it was told. Also how a real one is drawn. Values; changed by
// core/cluster/clients.
#pragma once

#include <list>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "core/api/command.h"
#include "core/base/random.h"
#include "core/base/types.h"
#include "core/cluster/model/network_state.h"
#include "core/cluster/model/tool_process.h"
#include "core/cluster/settings/client_settings.h"
#include "core/log/record_batch.h"

namespace hw {

/// A batch of the accumulator or on its way.
struct ProducerBatch {
  std::int64_t id = -1;                 // of its RecordBatch; -1: never sent
  std::vector<std::int64_t> numbers;
  std::int64_t size_bytes = 0;
  std::int64_t memory = 0;              // of buffer.memory
  Time created;
  Time first_send;                      // The call of send() for its first record, which may have blocked.
  std::vector<Time> later_sends;
  bool closed = false;                  // takes no more records
  std::shared_ptr<const ProducerSettings> settings;  // Its producer's, with the recipe of its records. A request in flight keeps them.
  BatchRef sealed;                      // what is sent; its sequence stands in there
  bool sequence_reset = false;          // it got another sequence since it was last sent
  std::int64_t attempts = 0;
  Time not_before{INT64_MIN / 2};       // retry.backoff.ms
  LeaderEpoch tried_epoch{-1};          // of the leader it was last sent to
  BrokerId tried{-1};
  ErrorCode last_error = ErrorCode::NONE;
  std::string last_text;
  bool draining = false;                // An earlier instance of the producer has it in flight (ClientNetwork::instance).
  std::int64_t records() const { return std::ssize(later_sends) + 1; }
  /// Such batches are at the front of their queue, so a search for them need not visit the backlog.
  bool was_sent() const { return sealed != nullptr; }
  bool has_sequence() const { return sealed && sealed->base_sequence >= 0; }
};

/// What a producer keeps of a partition.
struct ProducerPartition {
  std::list<ProducerBatch> waiting;     // oldest first
  std::list<ProducerBatch> flying;      // carried by a request that has not been answered
  std::int64_t records = 0;             // Those of both lists. Counting them for each snapshot would visit the whole backlog.
  // idempotence (TransactionManager.TxnPartitionEntry)
  std::int64_t producer_id = -1;
  std::int16_t producer_epoch = -1;
  std::int32_t next_sequence = 0;
  std::int32_t last_acked = -1;         // sequence
  std::int32_t unresolved = -1;         // a batch that was sent expired, its fate unknown: the sequence after it; -1: none
  // the run of equal errors that was last reported
  ErrorCode reported = ErrorCode::NONE;
  bool reported_failure = false;
  Time reported_at;
  std::optional<BrokerId> parked_at;    // Its key in Producer::parked.

  /// Visits the batches that have been sent, and the first other one. All that follow it are newer.
  template <class Visit>
  void for_each_oldest(const Visit& visit) const {
    for (const ProducerBatch& batch : flying) visit(batch);
    for (const ProducerBatch& batch : waiting) {
      visit(batch);
      if (!batch.was_sent()) return;
    }
  }
};

/// Of a producer with a transactional.id.
struct ProducerTransaction {
  enum class End : std::uint8_t { none, commit, abort } end = End::none;  // what is under way
  BrokerId coordinator{-1};
  bool open = false;              // something was written in it
  bool broken = false;            // a record of it failed: it can only be aborted
  Time since;                     // it is open
  std::int64_t commits = 0, aborts = 0;
};

/// Partitions that cannot send until something happens on the connection to their leader.
struct ParkedPartitions {
  std::vector<std::int32_t> partitions;
  Time expiry = kNever;  // Of their oldest batch.
  bool has_waiting = false;
};

struct Producer {
  /// Whether anybody can tell that its records stand in another order than they were made in: a log keeps the sequences of an idempotent
  /// producer in order, and the records of the simulated ones have numbers.
  bool order_known() const { return !real || settings == nullptr || settings->idempotence; }
  /// Whether its records are due at a rate, and not all at once.
  bool is_paced() const { return !one_shot || (tool && given.contains("rate")); }

  ProducerIndex index{-1};
  std::string name, topic;
  bool running = true;    // false: makes no more records; what it has is still sent
  bool one_shot = false;  // made by `produce` or by a tool
  bool real = false;      // a real client, known by its client id: its records come over a connection
  std::string software;   // of a real client, as it names itself; may be empty
  std::int32_t connections = 0;  // of a real client
  Time started;
  cmd::Settings given;                                // as a person gave them
  std::shared_ptr<const ProducerSettings> settings;   // read
  ClientNetwork net;
  std::map<std::int32_t, ProducerPartition> partitions;
  std::set<std::int32_t> active;        // partitions with batches waiting or flying
  /// Each active partition is in one of these two, so that a turn need not visit the backlog of an outage. `unparked` is sorted.
  std::vector<std::int32_t> unparked;
  std::map<BrokerId, ParkedPartitions> parked;
  Random random;
  // making records
  std::int64_t next_number = 0;         // the next record's
  std::int64_t made = 0;                // since it was started, for `count`
  Time pace_from;                       // records are due at pace_from + n / rate
  std::int64_t paced = 0;               // n of the next one
  Time blocked_since = kNever;          // The call of send() that waits for metadata or memory.
  std::vector<Time> extra_sends;        // The calls of `producer queue` that wait for metadata, oldest first.
  std::int32_t sticky = -1;             // partition of records without a key
  std::int64_t sticky_bytes = 0;
  std::int64_t buffered = 0;            // bytes of buffer.memory in use
  // idempotence
  std::int64_t producer_id = -1;
  std::int16_t producer_epoch = -1;
  Time init_not_before{INT64_MIN / 2};  // retry.backoff.ms of InitProducerId, and of what a transaction asks
  ProducerTransaction transaction;
  // what a person sees
  ErrorCode last_error = ErrorCode::NONE;
  std::string last_error_text;
  Time last_error_at;
  EventSeq event{0};                    // what a person (or a real client) did to it last: cause of what it does
  EventSeq error_event{0};              // newest event about an error of it
  std::int64_t told_acked = 0, told_failed = 0;          // records, since it was started
  std::map<std::string, std::int64_t> failures;          // "NAME text" -> records, since it was started
  Time wake = kNever;                   // the timer that counts
  ToolProcess tool;
};

/// Finds the first free name of produce1, produce2, ... without a search of all producers. No producer is ever removed or renamed.
struct ProduceNames {
  std::size_t producers_seen = 0;  // The names of the producers before this index are in `taken`, or are of no interest.
  std::int32_t next = 1;           // Every lower number is in use.
  std::set<std::string> taken;     // The names that begin with "produce", except those that `next` has passed.
};

}  // namespace hw
