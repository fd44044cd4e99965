#include "core/attach/log_scan.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "core/analysis/find.h"
#include "core/cluster/world/batch_bytes.h"

namespace hw::attach {
namespace {

// The first window is small because every partition gets one, and its records can be large.
constexpr std::int64_t kFirstWindowOffsets = 8;
constexpr std::int64_t kWindowGrowth = 16;
constexpr std::int64_t kWindowBytes = 4 << 20;
constexpr std::int64_t kMinScanFetchBytes = 64 << 10;
constexpr std::int64_t kMaxScanFetchBytes = 1 << 20;

bool field_matches(const std::optional<std::string_view>& field, std::string_view text) {
  if (!field) return false;
  if (history::has_text(std::string(*field), text)) return true;
  // Binary data is displayed with escapes, and users copy it from there.
  return text.contains('\\') && history::has_text(wire::shown_text(field), text);
}

}  // namespace

bool record_matches(const protocol::RecordView& record, std::string_view text) {
  if (field_matches(record.key, text) || field_matches(record.value, text)) return true;
  for (const protocol::RecordHeader& header : record.headers())
    if (field_matches(std::string(header.key).append("=").append(header.value.value_or("")), text)) return true;
  return history::is_of_time(text, record.timestamp_ms);
}

LogScan::LogScan(std::int64_t log_start, std::int64_t high_watermark) : log_start_(log_start) {
  begin_window(high_watermark, kFirstWindowOffsets);
}

void LogScan::begin_window(std::int64_t end, std::int64_t offsets) {
  window_end_ = end;
  position_ = window_begin_ = std::max(log_start_, end - offsets);
  oldest_timestamp_ms_ = window_timestamp_ms_;
}

std::int64_t LogScan::offsets_left() const { return is_finished() ? 0 : (window_begin_ - log_start_) + (window_end_ - position_); }

std::int32_t LogScan::fetch_bytes() const {
  if (bytes_per_offset_ == 0) return kMaxScanFetchBytes;
  // Whatever the broker returns after the window has already been searched.
  const std::int64_t offsets = std::min(window_end_ - position_, kMaxScanFetchBytes);
  return static_cast<std::int32_t>(std::clamp(offsets * bytes_per_offset_ * 2, kMinScanFetchBytes, kMaxScanFetchBytes));
}

Status LogScan::consume(std::string_view bytes, const Visit& visit) {
  const Result<std::vector<protocol::BatchView>> split = protocol::split_batches(bytes, true);
  if (!split.ok()) return split.error();
  const std::vector<protocol::BatchView>& batches = split.value();
  if (batches.empty() || batches.back().header.last_offset() < position_)
    return Error{ErrorCode::UNKNOWN_SERVER_ERROR, Text::of("attach.omitted.no_records"_msg, position_)};
  // A window that begins inside a batch takes the whole batch, so that the next window does not fetch it again.
  if (is_between_windows()) position_ = window_begin_ = std::clamp(batches.front().header.base_offset, log_start_, window_begin_);
  const std::int64_t from = position_;
  std::int64_t bytes_read = 0;
  markers_.clear();
  for (const protocol::BatchView& batch : batches) {
    if (batch.header.base_offset >= window_end_) position_ = window_end_;
    if (position_ == window_end_) break;
    bytes_read += static_cast<std::int64_t>(batch.bytes.size());
    read_batch(batch, visit);
    position_ = std::clamp(batch.header.last_offset(), position_ - 1, window_end_ - 1) + 1;
  }
  bytes_per_offset_ = 1 + bytes_read / std::max<std::int64_t>(1, position_ - from);
  if (position_ < window_end_) return Done{};
  // Compaction can leave a window empty. Only the growth limit applies then, so a long gap takes few requests.
  const std::int64_t grown = std::min(window_end_ - window_begin_, window_begin_ / kWindowGrowth + kWindowBytes) * kWindowGrowth;
  begin_window(window_begin_, bytes_read == 0 ? grown : std::clamp<std::int64_t>(kWindowBytes / bytes_per_offset_, 1, grown));
  return Done{};
}

void LogScan::read_batch(const protocol::BatchView& batch, const Visit& visit) {
  if (batch.header.is_control()) {
    if (batch.header.base_offset >= position_) note_marker(batch);
    return;
  }
  transactional_producer_ = batch.header.is_transactional() ? batch.header.producer_id : -1;
  const Status read = protocol::each_record(batch, protocol::kUnpackedMax, [&](const protocol::RecordView& record) {
    if (record.offset < position_ || record.offset >= window_end_) return;
    if (record.timestamp_ms >= 0) window_timestamp_ms_ = std::min(window_timestamp_ms_, record.timestamp_ms);
    visit(record);
  });
  if (!read.ok()) skipped_ = read.error().text;
}

void LogScan::note_marker(const protocol::BatchView& batch) {
  Marker marker{batch.header.producer_id, batch.header.base_offset};
  // The key is a version and a ControlRecordType, of 16 bits each. A marker that cannot be read leaves the outcome unknown.
  (void)protocol::each_record(batch, protocol::kUnpackedMax, [&](const protocol::RecordView& record) {
    if (!record.key || record.key->size() < 4 || (*record.key)[2] != 0) return;
    if ((*record.key)[3] == 0) marker.outcome = api::TransactionOutcome::aborted;
    if ((*record.key)[3] == 1) marker.outcome = api::TransactionOutcome::committed;
  });
  markers_.push_back(marker);
  window_outcomes_.try_emplace(marker.producer_id, marker.outcome);
}

void LogScan::decide_transactions(TopicPartition partition, std::vector<api::FoundRecord>& found) {
  const bool is_window_complete = is_between_windows() || is_finished();
  for (api::FoundRecord& record : found) {
    if (record.partition != partition || record.producer_id < 0) continue;
    const auto marker = std::ranges::find_if(
        markers_, [&](const Marker& m) { return m.producer_id == record.producer_id && m.offset > record.offset.v; });
    if (marker != markers_.end()) {
      record.transaction = marker->outcome;
    } else if (is_window_complete) {
      const auto later = later_outcomes_.find(record.producer_id);
      record.transaction = later == later_outcomes_.end() ? api::TransactionOutcome::open : later->second;
    } else {
      continue;
    }
    record.producer_id = -1;
  }
  if (!is_window_complete) return;
  for (const auto& [producer_id, outcome] : window_outcomes_) later_outcomes_[producer_id] = outcome;
  window_outcomes_.clear();
}

void LogScan::advance_log_start(std::int64_t log_start) {
  log_start_ = std::max(log_start_, log_start);
  window_begin_ = std::max(window_begin_, log_start_);
  position_ = std::max(position_, log_start_);
}

}  // namespace hw::attach
