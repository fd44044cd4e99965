#include "core/attach/records.h"

#include <algorithm>

#include "core/base/words.h"
#include "core/cluster/world/batch_bytes.h"
#include "core/remote/coroutines.h"
#include "core/remote/reading.h"
#include "core/console/describe/describe.h"

namespace hw::attach {
// Not without a name: what lives across a wait is a part of functions that others know.
namespace reading {

using boost::asio::awaitable;
using namespace protocol;

constexpr std::int32_t kFetchBytes = 1 << 20;
constexpr Duration kAgain = millis(500);
// Compaction can remove records that are in view, so all of them are fetched again after this many polls.
constexpr int kPollsPerReload = 20;

/// Each record that somebody produced; of batches that are no older than format v2. Returns the offset after the last batch, or -1 without one.
template <class Show>
Result<std::int64_t> each_of(const std::string& bytes, Show show) {
  const Result<std::vector<BatchView>> batches = split_batches(bytes, true);
  if (!batches.ok()) return batches.error();
  for (const BatchView& batch : batches.value()) {
    if (batch.header.is_control()) continue;
    const Status read = each_record(batch, kUnpackedMax, [&](const RecordView& r) { show(batch, r); });
    if (!read.ok()) return read.error();
  }
  return batches.value().empty() ? -1 : batches.value().back().header.last_offset() + 1;
}

/// The records of the offsets [first, next), kept between polls so that large records are not fetched every time.
struct Loaded {
  std::int64_t first = 0, next = 0;
  std::vector<api::RecordView> records;
};

/// Makes `loaded` cover [first, end), or as much of it as the log has.
awaitable<Status> load_range(remote::Connection& leader, remote::PartitionId name, std::int64_t first, std::int64_t end, const Course& course, Loaded& loaded) {
  if (first < loaded.first || first > loaded.next) loaded = Loaded{first, first, {}};
  loaded.first = first;
  std::erase_if(loaded.records, [&](const api::RecordView& r) { return r.cell.offset.v < first; });
  while (loaded.next < end) {
    const std::int64_t from = loaded.next;
    const Result<FetchedPage> page = co_await fetch_records(leader, name, from, kFetchBytes);
    if (!page.ok()) co_return page.error();
    const Result<std::int64_t> after = each_of(page.value().bytes, [&](const BatchView& batch, const RecordView& r) {
      if (r.offset < loaded.next || r.offset >= end) return;
      api::RecordView& view = loaded.records.emplace_back();
      view.cell.offset = Offset{r.offset};
      view.cell.epoch = LeaderEpoch{batch.header.leader_epoch};
      view.cell.key = wire::shown_text(r.key);
      view.cell.value = wire::shown_text(r.value);
      view.written = course.time_of_record(r.timestamp_ms);
      view.headers = wire::shown_headers(r);
      loaded.next = r.offset + 1;
    });
    if (!after.ok()) co_return after.error();
    if (after.value() <= from) break;
    loaded.next = std::clamp(after.value(), loaded.next, end);
  }
  co_return Done{};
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

std::shared_ptr<const api::RecordsView> view_of(const api::RecordsWanted& wanted, const Place& place, std::int64_t first, const std::vector<api::RecordView>& records) {
  auto out = std::make_shared<api::RecordsView>();
  out->partition = wanted.partition;
  out->from = Offset{first};
  out->places = wanted.places;
  out->follows = wanted.from.v < 0;
  std::map<std::int64_t, std::int32_t> at;
  for (const api::RecordView& r : records) {
    if (r.cell.offset.v >= first + wanted.places) break;
    at[r.cell.offset.v] = static_cast<std::int32_t>(out->records.size());
    out->records.push_back(r);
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

awaitable<Result<FetchedPage>> fetch_records(remote::Connection& leader, remote::PartitionId name, std::int64_t from, std::int32_t max_bytes) {
  FetchRequest request = remote::read_from(name, from, max_bytes);
  const Result<FetchResponse> answer = co_await leader.ask<FetchResponse>(std::move(request));
  if (!answer.ok()) co_return answer.error();
  std::int16_t code = answer.value().error_code;
  FetchedPage out;
  out.throttled = answer.value().throttle_time_ms > 0;
  for (const auto& t : answer.value().responses)
    for (const auto& p : t.partitions) {
      if (p.error_code != 0) code = p.error_code;
      if (p.records) out.bytes = p.records->flat();
    }
  if (code != 0) co_return remote::told(code);
  co_return out;
}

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
  remote::SeenPartition of;
  Backoff backoff;
  Loaded loaded;
  Text what;
  for (int polls = 0; looks_ == mine; ++polls) {
    const std::optional<Place> place = place_of(watcher, course, wanted_.partition);
    if (!place) break;
    what = Text::of("attach.unavailable.records"_msg, place->name.topic, place->name.partition);
    if (place->state.leader != of.leader) {
      leader.reset();
      backoff.reset();
    }
    if (!leader || place->state.epoch != of.epoch || polls % kPollsPerReload == 0) loaded = Loaded();
    of = place->state;
    if (of.leader.v >= 0 && wanted_.places > 0 && !backoff.is_waiting()) {
      Status fine = Done{};
      if (!leader || !leader->is_open()) {
        const Result<std::shared_ptr<remote::Connection>> found = co_await watcher.connection(of.leader);
        leader = found.ok() ? found.value() : nullptr;
        if (!found.ok()) fine = found.error();
      }
      const api::RecordsWanted wanted = wanted_;
      const std::int64_t start = std::max<std::int64_t>(place->numbers.start.v, 0), end = std::max(place->numbers.high_watermark.v, start);
      const std::int64_t first = std::max(start, wanted.from.v >= 0 ? wanted.from.v : end - wanted.places);
      if (fine.ok()) fine = co_await load_range(*leader, place->name, first, first + wanted.places, course, loaded);
      if (looks_ == mine && fine.ok()) view_ = view_of(wanted, *place, first, loaded.records);
      // The view can be outside the log until the next poll of offsets, which is no failure of the broker.
      if (!fine.ok() && fine.error().code == ErrorCode::OFFSET_OUT_OF_RANGE) fine = Done{};
      if (fine.ok()) backoff.reset();
      else backoff.fail();
      watcher.untold(what, fine);
    }
    co_await remote::pause(kAgain);
  }
  watcher.untold(what, Done{});
}

awaitable<Result<std::string>> show_record(Watcher& watcher, const Course& course, cmd::Record what) {
  const TopicPartition tp{course.index_of(what.partition.topic), PartitionIndex{what.partition.partition}};
  const std::optional<Place> place = place_of(watcher, course, tp);
  if (!place) co_return Error{ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, Text::of("partition.error.not_found"_msg, what.partition.topic, what.partition.partition)};
  if (place->state.leader.v < 0) co_return Error{ErrorCode::LEADER_NOT_AVAILABLE, Text::of("partition.error.no_leader"_msg, what.partition.topic, what.partition.partition)};
  const Result<std::shared_ptr<remote::Connection>> leader = co_await watcher.connection(place->state.leader);
  if (!leader.ok()) co_return leader.error();
  const Result<FetchedPage> page = co_await fetch_records(*leader.value(), place->name, what.offset, kFetchBytes);
  if (!page.ok()) co_return page.error();
  std::string out;
  const Result<std::int64_t> read = each_of(page.value().bytes, [&](const BatchView& batch, const RecordView& r) {
    if (r.offset == what.offset) out = scenario::show_record(r, LeaderEpoch{batch.header.leader_epoch});
  });
  if (out.empty() && !read.ok()) co_return read.error();
  if (page.value().bytes.empty() && page.value().throttled) co_return remote::told(static_cast<std::int16_t>(ErrorCode::THROTTLING_QUOTA_EXCEEDED));
  if (out.empty()) co_return scenario::no_record(what);
  co_return out;
}

}  // namespace hw::attach
