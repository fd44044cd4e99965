#include "core/verify/stored_records.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <string_view>
#include <tuple>

#include "core/base/json.h"
#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/picture/lag_picture.h"
#include "core/protocol/batch.h"
#include "core/verify/traffic.h"

namespace hw::verify {
namespace {

constexpr std::size_t kStoredRecordsMax = 2'000'000;
constexpr std::size_t kRecordsSampled = 2000;
constexpr int kJsonDepthSearched = 8;
constexpr std::size_t kInputIdsTried = 8;

Error unreadable(std::string why) { return {ErrorCode::INVALID_REQUEST, std::move(why)}; }

void add_records(TopicPartition tp, const LogEntry& entry, std::vector<StoredRecord>& out) {
  const Result<protocol::BatchHeader> header = protocol::read_batch_header(entry.batch->stored());
  if (!header) return;
  const auto add = [&](const protocol::RecordView& view) {
    StoredRecord& record = out.emplace_back(StoredRecord{tp, entry.base + view.offset_delta, std::string(view.key.value_or("")),
                                                         std::string(view.value.value_or("").substr(0, kValueBytesSearched))});
    for (const protocol::RecordHeader& each : view.headers()) record.headers.emplace_back(each.key, each.value.value_or(""));
  };
  // The leader has validated the batch.
  (void)protocol::each_record({header.value(), entry.batch->stored()}, protocol::kUnpackedMax, add);
}

/// The batches of the application that are not part of an open or aborted transaction, by offset.
std::map<Offset, LogEntry> committed_batches(const World& world, const PartitionLog& log) {
  std::map<Offset, LogEntry> committed;
  std::map<std::int64_t, std::map<Offset, LogEntry>> open_transactions;
  log.for_each_from(log.start(), [&](const LogEntry& entry) {
    const RecordBatch& batch = *entry.batch;
    if (batch.control) {
      if (batch.commit) committed.merge(open_transactions[batch.producer_id]);
      open_transactions.erase(batch.producer_id);
    } else if (batch.origin.v >= 0) {
      const Producer& producer = world.producers[static_cast<std::size_t>(batch.origin.v)];
      if (producer.real && Subject{}.includes(producer.name))
        (batch.transactional ? open_transactions[batch.producer_id] : committed)[entry.base] = entry;
    }
  });
  return committed;
}

bool is_word_character(char c) {
  return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '-' || c == '_' || c == '.' ||
         static_cast<unsigned char>(c) >= 0x80;
}

std::string_view last_number(std::string_view text) {
  const std::size_t end = text.find_last_of("0123456789") + 1;
  const std::size_t begin = end == 0 ? 0 : text.find_last_not_of("0123456789", end - 1) + 1;
  return text.substr(begin, end - begin);
}

bool is_column_character(char c) { return !std::string_view(" \t,;|\"'=").contains(c); }

/// Each place that may hold an id, with its text. The names sort by preference.
using IdPlaces = std::map<std::string, std::string>;

void add_json_fields(const nlohmann::json& document, IdPlaces& places) {
  std::vector<std::tuple<const nlohmann::json*, std::string, int>> open{{&document, "3 field ", 0}};
  while (!open.empty()) {
    const auto [value, path, depth] = std::move(open.back());
    open.pop_back();
    if (value->is_string()) places.try_emplace(path, value->get<std::string>());
    if (value->is_number()) places.try_emplace(path, json_text(*value));
    if (!value->is_structured() || depth == kJsonDepthSearched) continue;
    for (const auto& member : value->items()) open.emplace_back(&member.value(), path + '/' + member.key(), depth + 1);
  }
}

/// Each run of such characters is a place twice: by the run before it, which may be its name, and by its position.
void add_words(std::string_view text, bool (*belongs)(char), std::string_view kind, IdPlaces& places) {
  std::string_view previous;
  std::size_t index = 0;
  for (std::string_view::iterator at = text.begin(); (at = std::find_if(at, text.end(), belongs)) != text.end();) {
    const std::string_view::iterator end = std::find_if_not(at, text.end(), belongs);
    const std::string_view word(at, end);
    places.try_emplace(fmt::format("3 text {} after {}", kind, previous), word);
    places.try_emplace(fmt::format("5 {} {}", kind, index++), word);
    previous = word;
    at = end;
  }
}

IdPlaces places_in(const StoredRecord& record) {
  // The ids that an application prints are trimmed too.
  IdPlaces places{{"1 key", std::string(trim(record.key))},
                  {"2 value", std::string(trim(record.value))},
                  {"6 number", std::string(last_number(record.key))},
                  {"7 number", std::string(last_number(record.value))}};
  for (const auto& [name, value] : record.headers) places.try_emplace("4 header " + name, value);
  if (const nlohmann::json document = parse_json(record.value); document.is_structured()) {
    add_json_fields(document, places);
  } else {
    add_words(record.value, is_column_character, "column", places);
  }
  add_words(record.value, is_word_character, "word", places);
  return places;
}

/// Kafka Streams names its own topics after the application id, which is also its group.
bool belongs_to_streams(const World& world, const std::string& topic) {
  return (topic.ends_with("-changelog") || topic.ends_with("-repartition")) &&
         any_of(world.group_traffic, [&](const auto& group) { return topic.starts_with(group.first + "-"); });
}

}  // namespace

Result<std::vector<StoredRecord>> application_records(const World& world) {
  std::vector<StoredRecord> records;
  for (const Partition& partition : world.meta.partitions()) {
    const Topic& topic = world.meta.topic(partition.tp.topic);
    if (topic.internal || belongs_to_streams(world, topic.name)) continue;
    const std::string name = world.meta.name_of(partition.tp);
    const PartitionLog* log = api::log_of_leader(world, partition.tp);
    if (log == nullptr) return unreadable(fmt::format("{} has no leader or was deleted", name));
    if (log->start().v > 0 || log->compacted() > 0) return unreadable(fmt::format("records of {} were deleted or compacted", name));
    for (const auto& [offset, entry] : committed_batches(world, *log)) {
      add_records(partition.tp, entry, records);
      if (records.size() > kStoredRecordsMax) return unreadable(fmt::format("there are more than {} records", kStoredRecordsMax));
    }
  }
  return records;
}

std::optional<std::vector<std::string>> ids_of(const std::vector<StoredRecord>& records, const IdCounts& ids) {
  if (records.empty()) return std::vector<std::string>();
  const std::size_t stride = records.size() / kRecordsSampled + 1;
  std::map<std::string, std::set<std::string>> matches;
  for (std::size_t i = 0; i < records.size(); i += stride) {
    for (const auto& [place, text] : places_in(records[i])) {
      if (ids.contains(text)) matches[place].insert(text);
    }
  }
  const auto best = std::ranges::max_element(matches, {}, [](const auto& entry) { return entry.second.size(); });
  if (best == matches.end() || 2 * best->second.size() * stride < std::min(records.size(), ids.size())) return std::nullopt;
  std::vector<std::string> out;
  out.reserve(records.size());
  for (const StoredRecord& record : records) out.emplace_back(places_in(record)[best->first]);
  return out;
}

std::vector<std::string> ids_missing(const IdCounts& wanted, const std::vector<std::string>& present) {
  const std::set<std::string> found(present.begin(), present.end());
  std::vector<std::string> missing;
  for (const auto& [id, count] : wanted) {
    if (!found.contains(id)) missing.push_back(id);
  }
  return missing;
}

std::vector<std::vector<std::string>> possible_ids(const std::vector<StoredRecord>& records) {
  std::vector<std::vector<std::string>> ways(1);
  std::map<std::string, std::vector<std::string>> by_place;
  for (std::size_t i = 0; i < records.size(); ++i) {
    ways.front().emplace_back(trim(records[i].key.empty() ? records[i].value : records[i].key));
    for (auto& [place, text] : places_in(records[i])) {
      const bool is_whole = place.starts_with("3 field") || place.starts_with("5 column");
      if (is_whole && (i == 0 || by_place.contains(place))) by_place[place].push_back(std::move(text));
    }
  }
  for (auto& [place, ids] : by_place) {
    if (ways.size() < kInputIdsTried && std::set(ids.begin(), ids.end()).size() == records.size()) ways.push_back(std::move(ids));
  }
  return ways;
}

std::vector<std::string> blocking_transactions(const World& world) {
  std::vector<std::string> places;
  for (const Partition& partition : world.meta.partitions()) {
    const PartitionLog* log = api::log_of_leader(world, partition.tp);
    if (log == nullptr || world.meta.topic(partition.tp.topic).internal) continue;
    const Offset stable = log->last_stable_offset();
    const std::map<Offset, LogEntry> committed = committed_batches(world, *log);
    // The transaction that the final signal interrupts is the last one, and hides nothing.
    if (stable >= log->high_watermark() || committed.lower_bound(stable) == committed.end()) continue;
    places.push_back(fmt::format("{} at offset {}", world.meta.name_of(partition.tp), stable.v));
  }
  return places;
}

}  // namespace hw::verify
