#include "core/cluster/replica/cleaning.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/sort.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/world/batch_bytes.h"
#include "core/cluster/world/views.h"
#include "core/protocol/batch_build.h"

namespace hw::cleaner {
namespace {

/// show(place, key, has a value) for each record that is still there; null: it has no key. False where the batch cannot be read.
template <class Show>
bool each_key(const RecordBatch& batch, Show show) {
  if (batch.hollow) return true;
  if (batch.stored().empty()) {
    for (std::int32_t i = 0; i < batch.count; ++i) {
      if (!batch.has(i)) continue;
      const auto n = static_cast<std::size_t>(i);
      const bool known = batch.recipe != nullptr && n < batch.numbers.size() && batch.recipe->has_key(batch.numbers[n]);
      const std::string key = known ? batch.recipe->key_bytes(batch.numbers[n]) : std::string();
      show(i, known ? std::optional<std::string_view>(key) : std::nullopt, !known || !batch.recipe->is_tombstone(batch.numbers[n]));
    }
    return true;
  }
  const Result<std::vector<protocol::BatchView>> views = protocol::split_batches(batch.stored(), false);
  if (!views || views.value().empty()) return false;
  return protocol::each_record(views.value().front(), protocol::kUnpackedMax,
                               [&](const protocol::RecordView& r) { show(r.offset_delta, r.key, r.value.has_value()); })
      .ok();
}

bool is_compressed(const RecordBatch& batch) {
  return protocol::read_batch_header(batch.stored()).value().codec() != protocol::Codec::none;
}

/// Transactions as one reads a log from its beginning (CleanedTransactionMetadata).
class Transactions {
 public:
  Transactions(const PartitionLog& log, Offset until) : aborted_(log.aborted(log.start(), until)) {
    // Whose marker has gone since has no records either, and its producer may have gone on.
    std::erase_if(aborted_, [&log](const AbortedTransaction& a) { return !has_marker(log, a); });
    stable_sort(aborted_, [](const AbortedTransaction& a, const AbortedTransaction& b) { return a.first < b.first; });
  }
  /// Whether its records were aborted.
  bool aborts(const LogEntry& entry) {
    if (!entry.batch->transactional) return false;
    begin_until(entry.base);
    const auto open = ending_.find(entry.batch->producer_id);
    if (open == ending_.end()) return seen_.insert(entry.batch->producer_id), false;
    open->second = true;
    return true;
  }
  /// Whether nothing of the transaction that the marker ends has been seen.
  bool is_empty(const LogEntry& marker) {
    begin_until(marker.base);
    if (marker.batch->commit) return seen_.erase(marker.batch->producer_id) == 0;
    const auto open = ending_.find(marker.batch->producer_id);
    const bool any = open != ending_.end() && open->second;
    if (open != ending_.end()) ending_.erase(open);
    return !any;
  }

 private:
  void begin_until(Offset offset) {
    for (; next_ < aborted_.size() && aborted_[next_].first <= offset; ++next_) ending_.try_emplace(aborted_[next_].producer_id, false);
  }

  std::vector<AbortedTransaction> aborted_;
  std::size_t next_ = 0;
  std::map<std::int64_t, bool> ending_;  // aborted ones that are open here: whether a batch of theirs was seen
  std::set<std::int64_t> seen_;          // of committed ones
};

using Newest = std::map<std::string, Offset, std::less<>>;

// Cleaner.buildOffsetMap.
Newest newest_of_keys(const PartitionLog& log, Offset from, Offset until) {
  Newest newest;
  Transactions transactions(log, until);
  log.visit_from(log.start(), [&](const LogEntry& entry) {
    if (entry.base >= until) return false;
    if (entry.batch->control) return (void)transactions.is_empty(entry), true;
    if (transactions.aborts(entry) || entry.end() <= from) return true;
    (void)each_key(*entry.batch, [&](std::int32_t place, std::optional<std::string_view> key, bool) {
      if (key && entry.base + place >= from) newest.insert_or_assign(std::string(*key), entry.base + place);
    });
    return true;
  });
  return newest;
}

/// What stays of each batch (Cleaner.cleanInto, MemoryRecords.filterTo).
class Cleaning {
 public:
  Cleaning(const World& world, const PartitionLog& log, Newest newest, Offset until, const LogConfig& config)
      : world_(world), producers_(log.producers()), newest_(std::move(newest)), transactions_(log, until), config_(config) {}

  BatchRef left(const LogEntry& entry) {
    const BatchRef& batch = entry.batch;
    if (batch->is_gap()) return batch->numbers.empty() ? nullptr : batch;
    cleaned_.before += batch->records();
    const bool over = batch->control ? transactions_.is_empty(entry) : transactions_.aborts(entry);
    const bool goes = batch->control ? over && batch->delete_horizon <= world_.now() : over;
    bool deletes = false;
    std::vector<std::int32_t> places;
    if (!goes && batch->control && !batch->hollow) places.push_back(0);
    if (!goes && !batch->control && !keep(entry, places, deletes)) {
      cleaned_.after += batch->records();
      return batch;
    }
    cleaned_.after += static_cast<std::int64_t>(places.size());
    const bool marks = batch->delete_horizon == kNever && !places.empty() && (deletes || (batch->control && over));
    if (!marks && !batch->hollow && static_cast<std::int32_t>(places.size()) == batch->records()) return batch;
    return with(entry, std::move(places), marks);
  }
  Cleaned cleaned() const { return cleaned_; }

 private:
  // Cleaner.shouldRetainRecord. False where the batch cannot be read, and stays as it is.
  bool keep(const LogEntry& entry, std::vector<std::int32_t>& places, bool& deletes) const {
    return each_key(*entry.batch, [&](std::int32_t place, std::optional<std::string_view> key, bool has_value) {
      if (!key) return;
      const auto newer = newest_.find(*key);
      if (newer != newest_.end() && newer->second > entry.base + place) return;
      if (!has_value && entry.batch->delete_horizon <= world_.now()) return;
      deletes = deletes || !has_value;
      places.push_back(place);
    });
  }

  // What a producer wrote last stays as an empty batch, for its sequence and epoch.
  bool is_last_of_producer(const LogEntry& entry) const {
    const ProducerState* state = entry.batch->producer_id < 0 ? nullptr : producers_.find(entry.batch->producer_id);
    if (state == nullptr) return false;
    if (state->recent.empty()) return entry.batch->control && entry.batch->producer_epoch == state->epoch;
    return !entry.batch->control && state->recent.back().base == entry.base;
  }

  BatchRef with(const LogEntry& entry, std::vector<std::int32_t> places, bool marks) const {
    const RecordBatch& before = *entry.batch;
    auto out = std::make_shared<RecordBatch>(before);
    if (marks) out->delete_horizon = world_.now() + millis(std::min(config_.delete_retention_ms, kLongest));
    out->hollow = places.empty();
    if (out->hollow) return emptied(entry, std::move(out));
    const auto count = static_cast<std::int64_t>(places.size());
    if (!before.stored().empty()) {
      Result<std::string> bytes = protocol::keep_records(before.stored(), places, wire::horizon_ms(world_, *out));
      if (!bytes) return entry.batch;
      const protocol::BatchHeader header = protocol::read_batch_header(bytes.value()).value();
      out->newest = header.max_timestamp_ms < 0 ? kNoTime : virtual_time(world_, header.max_timestamp_ms);
      out->store(std::move(bytes.value()));
    }
    // The size of packed bytes depends on the version of the codec's library, so a run must not depend on it.
    if (before.stored().empty() || (is_compressed(before) && !world_.preset.has(FormerRule::repacked_size))) {
      constexpr auto kHeader = static_cast<std::int64_t>(protocol::kBatchHeaderBytes);
      out->size_bytes = static_cast<std::int32_t>(kHeader + (before.size_bytes - kHeader) * count / std::max(1, before.records()));
    }
    out->left = count == before.count ? nullptr : std::make_shared<const std::vector<std::int32_t>>(std::move(places));
    return out;
  }

  BatchRef emptied(const LogEntry& entry, std::shared_ptr<RecordBatch> out) const {
    out->left.reset();
    out->bytes.reset();
    out->view = {};
    out->size_bytes = static_cast<std::int32_t>(protocol::kBatchHeaderBytes);
    if (is_last_of_producer(entry)) return out;
    // Of drawn records it is remembered which they were.
    if (out->numbers.empty()) return nullptr;
    out->producer_id = -1;
    out->producer_epoch = -1;
    out->base_sequence = -1;
    out->transactional = false;
    return out;
  }

  static constexpr std::int64_t kLongest = INT64_MAX / 4000;  // ms, so that a time can hold it

  const World& world_;
  const ProducerStates& producers_;
  const Newest newest_;
  Transactions transactions_;
  const LogConfig& config_;
  Cleaned cleaned_;
};

}  // namespace

bool has_marker(const PartitionLog& log, const AbortedTransaction& transaction) {
  const std::optional<LogEntry> marker = log.find(transaction.last);
  return marker && marker->batch->control && !marker->batch->hollow;
}

Cleaned clean_log(const World& world, PartitionLog& log, Offset from, Offset until, const LogConfig& config) {
  Cleaning cleaning(world, log, newest_of_keys(log, from, until), until, config);
  log.merge_segments(until, config.segment_bytes);
  log.clean(until, [&](const LogEntry& entry) { return entry.end() <= until ? cleaning.left(entry) : entry.batch; });
  log.set_cleaned(until);
  return cleaning.cleaned();
}

}  // namespace hw::cleaner
