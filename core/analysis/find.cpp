#include "core/analysis/find.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <string>
#include <utility>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/cluster/world/batch_bytes.h"

namespace hw::history {
namespace {

char small(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }

/// Whose log is looked at.
const Replica* teller(const World& world, const Partition& partition, Slot slot, BrokerId& id) {
  const Replica* longest = nullptr;
  for (const BrokerId broker : partition.now().replicas) {
    const Replica* r = world.replica(broker, slot);
    if (r == nullptr) continue;
    const bool leads = broker == partition.now().leader;
    if (!leads && longest != nullptr && longest->log.end() >= r->log.end()) continue;
    longest = r;
    id = broker;
    if (leads) break;
  }
  return longest;
}

std::vector<std::pair<std::string, std::string>> shown(const RecordBatch& batch) {
  if (batch.hollow || batch.control) return {};
  if (batch.recipe == nullptr) return wire::shown_records(batch);
  std::vector<std::pair<std::string, std::string>> out;
  out.reserve(batch.numbers.size());
  for (const std::int64_t n : batch.numbers) out.emplace_back(batch.recipe->key_shown(n), batch.recipe->value_shown(n));
  return out;
}

api::TransactionOutcome outcome_of(const PartitionLog& log, const LogEntry& entry) {
  using enum api::TransactionOutcome;
  if (!entry.batch->transactional) return none;
  const std::int64_t producer_id = entry.batch->producer_id;
  const ProducerState* producer = log.producers().find(producer_id);
  if (producer != nullptr && producer->transaction_start.v >= 0 && producer->transaction_start <= entry.base) return open;
  const auto is_its_own = [&](const AbortedTransaction& t) { return t.producer_id == producer_id; };
  return any_of(log.aborted(entry.base, entry.end()), is_its_own) ? aborted : committed;
}

}  // namespace

bool has_text(const std::string& where, std::string_view text) {
  return std::search(where.begin(), where.end(), text.begin(), text.end(), [](char a, char b) { return small(a) == small(b); }) != where.end();
}

bool is_of_time(std::string_view text, std::int64_t unix_ms) {
  constexpr std::size_t kShortest = 5;  // "14:05"
  return text.size() >= kShortest && text.find_first_not_of("0123456789-:. ") == std::string_view::npos && wire::shown_time(unix_ms).find(text) != std::string::npos;
}

void keep_newest(std::vector<api::FoundRecord>& found) {
  stable_sort(found, [](const api::FoundRecord& a, const api::FoundRecord& b) {
    if (a.written != b.written) return a.written > b.written;
    return a.partition != b.partition ? a.partition < b.partition : a.offset > b.offset;
  });
  if (found.size() > kFoundMax) found.resize(kFoundMax);
}

std::vector<api::FoundRecord> find_records(const World& world, std::string_view text) {
  constexpr std::size_t kHeldMax = 20 * kFoundMax;  // a letter may stand in every record
  std::vector<api::FoundRecord> found;
  if (text.empty()) return found;
  std::int64_t left = kLookedAtInAll;
  for (const Partition& partition : world.meta.partitions()) {
    if (partition.deleted || world.meta.topic(partition.tp.topic).internal) continue;
    BrokerId broker{-1};
    const Replica* replica = teller(world, partition, world.meta.slot_of(partition.tp), broker);
    if (replica == nullptr || left <= 0) continue;
    const PartitionLog& log = replica->log;
    const Offset from{std::max(log.start().v, log.end().v - std::min(left, kLookedAtMax))};
    left -= log.end() - from;
    log.for_each_from(from, [&](const LogEntry& entry) {
      const auto records = shown(*entry.batch);
      const std::vector<std::string> headers = entry.batch->recipe == nullptr && !records.empty() ? wire::shown_headers(*entry.batch) : std::vector<std::string>();
      const bool then = !records.empty() && is_of_time(text, wire::max_timestamp_ms(world, *entry.batch));
      std::optional<api::TransactionOutcome> outcome;
      for (std::size_t i = 0; i < records.size(); ++i) {
        if (!entry.batch->has(static_cast<std::int32_t>(i))) continue;
        const Offset offset = entry.base + static_cast<std::int64_t>(i);
        if (offset < log.start() || !(then || has_text(records[i].first, text) || has_text(records[i].second, text) || (i < headers.size() && has_text(headers[i], text)))) continue;
        if (!outcome) outcome = outcome_of(log, entry);
        found.push_back({partition.tp, world.meta.name_of(partition.tp), broker, offset, entry.appended, records[i].first, records[i].second, *outcome});
        if (found.size() == kHeldMax) keep_newest(found);
      }
    });
  }
  keep_newest(found);
  return found;
}

}  // namespace hw::history
