// Follows the records of real producers across retries. To the ledger, each attempt of a real client is a batch of its own. This
// part of the ledger joins the attempts of one record by their content, and corrects the sums. A value.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

#include "core/cluster/model/ledger.h"

namespace hw {

struct RecordFingerprint {
  /// A hash of the key and the value, which every retry keeps.
  std::uint64_t payload = 0;
  /// A hash of the timestamp and the headers. Some client libraries and most applications renew them for a retry.
  std::uint64_t envelope = 0;
  /// The producer also sends this payload on purpose, so only an equal envelope identifies a retry.
  bool repeated = false;
};

/// Why an attempt was not acknowledged.
struct AttemptFailure {
  /// NETWORK_EXCEPTION if there was no response.
  ErrorCode error = ErrorCode::NONE;
  EventSeq event{0};
  std::int32_t connection = 0;
  Time at;
};

/// Records whose last attempt failed, and that no leader has.
struct DroppedRecords {
  TopicPartition tp;
  ErrorCode error = ErrorCode::NONE;
  std::int64_t count = 0;
};

class Resends {
 public:
  /// Whether the producer has failed records that it may still send again.
  bool awaits(ProducerIndex producer) const;
  bool follows(std::int64_t batch) const;
  /// An id for an attempt that never became a batch, such as one for an unknown topic.
  std::int64_t new_unread_id() { return --last_unread_id_; }

  /// A batch has arrived. Its records that equal failed ones continue them.
  void sent(std::int64_t batch, const BatchFate& fate, std::span<const RecordFingerprint> records);
  /// The client has no acknowledgement for the batch.
  void failed(std::int64_t batch, const BatchFate& fate, std::span<const RecordFingerprint> records, const AttemptFailure& why);
  /// The batch of `count` records is in the log.
  void written(std::int64_t batch, const BatchFate& fate, std::int32_t count, std::int32_t connection, const BatchFates& fates);
  void follow(std::int64_t batch, const BatchFate& fate);
  /// The producer's process has ended, so an equal payload alone no longer identifies a retry.
  void require_equal_envelope(ProducerIndex producer);
  /// Stops waiting for retries that are overdue, and limits the memory. The sums stay.
  void expire(Time now);

  /// What to add to the sums of the producer's attempts to get those of its records.
  LedgerSums correction(ProducerIndex producer) const { return totals_of(producer).correction; }
  std::int64_t failed_attempts(ProducerIndex producer) const { return totals_of(producer).failed_attempts; }
  /// Whether some of its records may be retries that could not be told from new records.
  bool is_uncertain(ProducerIndex producer) const { return totals_of(producer).uncertain > 0; }
  /// Its second copies, and its records that are stored after later ones.
  std::vector<OddRun> odd_runs(ProducerIndex producer) const;
  std::vector<DroppedRecords> dropped(ProducerIndex producer) const;

 private:
  /// A batch, and the index of a record in it. Batch ids rise, so the places of first attempts give the producer's order.
  using Place = std::pair<std::int64_t, std::int32_t>;
  using RunId = std::int64_t;
  using WaitingKey = std::tuple<ProducerIndex, TopicIndex, std::uint64_t, std::uint64_t>;

  struct Attempt {
    Place place;
    BatchFate fate;
  };
  /// Consecutive records that have had the same attempts.
  struct Run {
    std::int32_t count = 0;
    Place first_sent;
    TopicPartition first_partition;
    std::int32_t first_connection = 0;
    /// Oldest first. Attempts that were rejected without a trace are removed.
    std::vector<Attempt> attempts;
    AttemptFailure failure;
    bool last_attempt_failed = false;
    /// The attempt that was stored after a later record, or -1, and the offset of that record.
    std::int64_t late_batch = -1;
    Offset overtaken_at;
    /// Its share of the producer's correction.
    LedgerSums correction;
  };
  struct Waiting {
    Place place;
    Time since;
    bool repeated = false;
    /// A later record had the same payload and another envelope.
    bool doubted = false;
  };
  /// The stored record of a connection that was first sent last.
  struct Newest {
    Place first_sent{-1, 0};
    std::int64_t batch = -1;
    Offset offset;
  };
  struct Totals {
    LedgerSums correction;
    std::int64_t failed_attempts = 0;
    /// Failed records that are doubted, or for which there was no room.
    std::int64_t uncertain = 0;
  };

  Totals totals_of(ProducerIndex producer) const;
  static BatchFate record_fate(const Run& run);
  std::optional<Place> take_waiting(ProducerIndex producer, TopicIndex topic, const RecordFingerprint& record);
  /// The run that has this place, and the place's index in it.
  std::optional<std::pair<RunId, std::int32_t>> run_at(Place place) const;
  RunId add_run(Run run);
  /// Returns the second part.
  RunId split(RunId id, std::int32_t at);
  void continue_run(RunId id, Attempt attempt);
  void recount(Run& run);

  std::map<RunId, Run> runs_;
  /// The place of each run's first record, in each of its attempts.
  std::map<Place, RunId> places_;
  std::multimap<WaitingKey, Waiting> waiting_;
  std::map<std::pair<std::int32_t, TopicPartition>, Newest> newest_;
  std::map<ProducerIndex, Totals> totals_;
  RunId last_run_id_ = 0;
  std::int64_t last_unread_id_ = -1;
  Time next_expiry_;
};

}  // namespace hw
