#include "core/attach/records.h"

#include <algorithm>

#include <fmt/format.h>

#include "core/base/words.h"
#include "core/cluster/world/batch_bytes.h"
#include "core/history/find.h"
#include "core/remote/coroutines.h"
#include "core/remote/reading.h"
#include "core/scenario/describe/describe.h"

namespace hw::attach {
// Not without a name: what lives across a wait is a part of functions that others know.
namespace reading {

using boost::asio::awaitable;
using namespace protocol;

constexpr std::int32_t kFetchBytes = 1 << 20;
constexpr Duration kAgain = millis(500);
constexpr std::int64_t kLookedBack = 1000;
constexpr std::size_t kSearchedMost = 200;

struct Read {
  std::int64_t offset = 0, at_ms = 0;
  std::int32_t epoch = -1;
  std::string key, value, headers;
};

/// Each record that somebody produced; of batches that are no older than format v2.
template <class Show>
void each_of(const std::string& bytes, Show show) {
  const Result<std::vector<BatchView>> batches = split_batches(bytes, true);
  if (!batches.ok()) return;
  for (const BatchView& batch : batches.value())
    if (!batch.header.is_control()) (void)each_record(batch, kUnpackedMax, [&](const RecordView& r) { show(batch, r); });
}

/// As a consumer reads: up to the high watermark.
awaitable<Result<std::string>> fetch_bytes(remote::Connection& leader, remote::PartitionId name, std::int64_t from) {
  FetchRequest request = remote::read_from(name, from, kFetchBytes);
  const Result<FetchResponse> answer = co_await leader.ask<FetchResponse>(std::move(request));
  if (!answer.ok()) co_return answer.error();
  std::int16_t code = answer.value().error_code;
  std::string out;
  for (const auto& t : answer.value().responses)
    for (const auto& p : t.partitions) {
      if (p.error_code != 0) code = p.error_code;
      if (p.records) out = p.records->flat();
    }
  if (code != 0) co_return remote::told(code);
  co_return out;
}

awaitable<Result<std::vector<Read>>> fetch(remote::Connection& leader, remote::PartitionId name, std::int64_t from) {
  const Result<std::string> bytes = co_await fetch_bytes(leader, std::move(name), from);
  if (!bytes.ok()) co_return bytes.error();
  std::vector<Read> out;
  each_of(bytes.value(), [&](const BatchView& batch, const RecordView& r) {
    if (r.offset >= from) out.push_back({r.offset, r.timestamp_ms, batch.header.leader_epoch, wire::shown_text(r.key), wire::shown_text(r.value), wire::shown_headers(r)});
  });
  co_return out;
}

/// Where a partition is and what is known of it; nothing where it is no more.
struct Place {
  remote::PartitionId name;
  remote::SeenPartition state;
  PartitionNumbers numbers;
};
std::optional<Place> place_of(const Watcher& watcher, const Course& course, TopicPartition id) {
  for (const auto& [name, t] : course.seen().topics) {
    if (course.index_of(name) != id.topic || id.partition.v < 0 || static_cast<std::size_t>(id.partition.v) >= t->partitions.size()) continue;
    Place out{{name, t->id, id.partition.v}, t->partitions[static_cast<std::size_t>(id.partition.v)], {}};
    if (const PartitionNumbers* known = numbers_of(watcher.numbers(), name, id.partition.v)) out.numbers = *known;
    return out;
  }
  return std::nullopt;
}

std::shared_ptr<const api::RecordsView> view_of(const api::RecordsWanted& wanted, const Place& place, std::int64_t first, const std::vector<Read>& records, const Course& course) {
  auto out = std::make_shared<api::RecordsView>();
  out->partition = wanted.partition;
  out->from = Offset{first};
  out->places = wanted.places;
  out->follows = wanted.from.v < 0;
  std::map<std::int64_t, std::int32_t> at;
  for (const Read& r : records) {
    if (r.offset >= first + wanted.places) break;
    at[r.offset] = static_cast<std::int32_t>(out->records.size());
    api::RecordView view;
    view.cell.offset = Offset{r.offset};
    view.cell.epoch = LeaderEpoch{r.epoch};
    view.cell.key = r.key;
    view.cell.value = r.value;
    view.written = course.time_of(r.at_ms);
    view.headers = r.headers;
    out->records.push_back(std::move(view));
  }
  for (const BrokerId b : place.state.replicas) {
    api::CloseReplica replica;
    replica.broker = b;
    const auto end = place.numbers.ends.find(b);
    // Whose end nobody told is not said to have any.
    for (std::int32_t i = 0; i < wanted.places; ++i) {
      const auto record = at.find(first + i);
      replica.places.push_back(record != at.end() && end != place.numbers.ends.end() && first + i < end->second.v ? record->second : -1);
    }
    out->replicas.push_back(std::move(replica));
  }
  return out;
}

}  // namespace reading

using namespace reading;

bool Records::want(const api::RecordsWanted& wanted) {
  const bool other = wanted.partition != wanted_.partition;
  wanted_ = wanted;
  if (other) {
    ++looks_;
    view_.reset();
  }
  return other && wanted.partition.topic.v >= 0;
}

awaitable<void> Records::follow(Watcher& watcher, const Course& course) {
  const std::uint64_t mine = looks_;
  std::shared_ptr<remote::Connection> leader;
  BrokerId of = kNoBroker;
  while (looks_ == mine) {
    const std::optional<Place> place = place_of(watcher, course, wanted_.partition);
    if (!place) co_return;
    if (place->state.leader != of || !leader || !leader->is_open()) {
      of = place->state.leader;
      Result<std::shared_ptr<remote::Connection>> found = Error{};
      if (of.v >= 0) found = co_await watcher.connection(of);
      leader = found.ok() ? found.value() : nullptr;
    }
    const api::RecordsWanted wanted = wanted_;
    if (leader && wanted.places > 0) {
      const std::int64_t start = std::max<std::int64_t>(place->numbers.start.v, 0), end = std::max(place->numbers.high_watermark.v, start);
      const std::int64_t first = std::max(start, wanted.from.v >= 0 ? wanted.from.v : end - wanted.places);
      const Result<std::vector<Read>> read = co_await fetch(*leader, place->name, first);
      if (looks_ == mine && read.ok()) view_ = view_of(wanted, *place, first, read.value(), course);
    }
    co_await remote::pause(kAgain);
  }
}

awaitable<Result<std::string>> show_record(Watcher& watcher, const Course& course, cmd::Record what) {
  const TopicPartition tp{course.index_of(what.partition.topic), PartitionIndex{what.partition.partition}};
  const std::optional<Place> place = place_of(watcher, course, tp);
  if (!place) co_return Error{ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, Text::of("partition.error.not_found"_msg, what.partition.topic, what.partition.partition)};
  if (place->state.leader.v < 0) co_return Error{ErrorCode::LEADER_NOT_AVAILABLE, Text::of("partition.error.no_leader"_msg, what.partition.topic, what.partition.partition)};
  const Result<std::shared_ptr<remote::Connection>> leader = co_await watcher.connection(place->state.leader);
  if (!leader.ok()) co_return leader.error();
  const Result<std::string> bytes = co_await fetch_bytes(*leader.value(), place->name, what.offset);
  if (!bytes.ok()) co_return bytes.error();
  std::string out;
  each_of(bytes.value(), [&](const BatchView& batch, const RecordView& r) {
    if (r.offset == what.offset) out = scenario::show_record(r, LeaderEpoch{batch.header.leader_epoch});
  });
  if (out.empty()) co_return scenario::no_record(what);
  co_return out;
}

awaitable<scenario::Answer> find_records(Watcher& watcher, const Course& course, cmd::Find what, SearchState& /*state*/) {
  scenario::Answer out;
  std::map<BrokerId, std::shared_ptr<remote::Connection>> leaders;
  std::vector<TopicPartition> all;
  for (const auto& [name, t] : course.seen().topics)
    for (std::size_t i = 0; i < t->partitions.size() && !t->internal && all.size() < kSearchedMost; ++i) all.push_back({course.index_of(name), PartitionIndex{static_cast<std::int32_t>(i)}});
  for (const TopicPartition tp : all) {
    const std::optional<Place> place = place_of(watcher, course, tp);
    if (!place || place->state.leader.v < 0) continue;
    std::shared_ptr<remote::Connection>& leader = leaders[place->state.leader];
    if (!leader) {
      Result<std::shared_ptr<remote::Connection>> found = co_await watcher.connection(place->state.leader);
      if (!found.ok()) continue;
      leader = found.value();
    }
    const std::int64_t from = std::max<std::int64_t>({place->numbers.start.v, place->numbers.high_watermark.v - kLookedBack, 0});
    const Result<std::vector<Read>> read = co_await fetch(*leader, place->name, from);
    if (!read.ok()) continue;
    for (const Read& r : read.value())
      if (history::has_text(r.key, what.text) || history::has_text(r.value, what.text) || history::has_text(r.headers, what.text) || history::is_of_time(what.text, r.at_ms))
        out.found.push_back({tp, fmt::format("{}-{}", place->name.topic, place->name.partition), place->state.leader, Offset{r.offset}, course.time_of(r.at_ms), r.key, r.value});
  }
  history::keep_newest(out.found);
  out.output = scenario::show_found(out.found);
  co_return out;
}

}  // namespace hw::attach
