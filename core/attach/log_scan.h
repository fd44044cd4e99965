// Scans one partition for a text, from its newest records backwards. It interprets Fetch responses and sends nothing. One thread.
#pragma once

#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/api/found.h"
#include "core/base/result.h"
#include "core/protocol/batch.h"

namespace hw::attach {

/// Whether the whole key, the whole value, a header or the timestamp contains the text.
bool record_matches(const protocol::RecordView& record, std::string_view text);

/// Kafka fetches only forwards. The scan therefore reads a window of offsets from its beginning, and then the window before it.
/// The size of the records so far determines the size of the next window.
class LogScan {
 public:
  using Visit = std::function<void(const protocol::RecordView&)>;

  LogScan(std::int64_t log_start, std::int64_t high_watermark);

  bool is_finished() const { return window_end_ <= log_start_; }
  /// Whether the last response completed a window.
  bool is_between_windows() const { return position_ == window_begin_; }
  std::int64_t offsets_left() const;
  /// The timestamp of the oldest record in the completed windows. The records before it are assumed to be no newer.
  std::int64_t oldest_timestamp_ms() const { return oldest_timestamp_ms_; }
  /// Why a batch was skipped. Empty if none was.
  const Text& skipped() const { return skipped_; }

  /// The parameters of the next Fetch request.
  std::int64_t fetch_offset() const { return position_; }
  std::int32_t fetch_bytes() const;
  /// Visits the records of the response that belong to the window. Fails, and changes nothing, if the scan cannot advance.
  Status consume(std::string_view bytes, const Visit& visit);
  /// The producer of the record that is being visited, or -1 if the record is not transactional.
  std::int64_t transactional_producer() const { return transactional_producer_; }
  /// Gives the records of `partition` the outcome of their transactions, where it is known by now. Call it after each
  /// successful consume().
  void decide_transactions(TopicPartition partition, std::vector<api::FoundRecord>& found);
  /// Gives up the offsets that were deleted during the scan.
  void advance_log_start(std::int64_t log_start);

 private:
  struct Marker {
    std::int64_t producer_id = -1;
    std::int64_t offset = 0;
    api::TransactionOutcome outcome = api::TransactionOutcome::unknown;
  };

  void begin_window(std::int64_t end, std::int64_t offsets);
  void read_batch(const protocol::BatchView& batch, const Visit& visit);
  void note_marker(const protocol::BatchView& batch);

  // Offsets from window_end_ on are done, as are those in [window_begin_, position_).
  std::int64_t log_start_;
  std::int64_t window_begin_ = 0;
  std::int64_t window_end_ = 0;
  std::int64_t position_ = 0;
  std::int64_t bytes_per_offset_ = 0;  // In the last response, or 0 before the first.
  std::int64_t oldest_timestamp_ms_ = std::numeric_limits<std::int64_t>::max();
  std::int64_t window_timestamp_ms_ = std::numeric_limits<std::int64_t>::max();
  Text skipped_;
  std::int64_t transactional_producer_ = -1;
  std::vector<Marker> markers_;  // Those of the last response, by rising offset.
  // The outcome of each producer's first marker in the current window, and in the completed windows.
  std::map<std::int64_t, api::TransactionOutcome> window_outcomes_, later_outcomes_;
};

}  // namespace hw::attach
