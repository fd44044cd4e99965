// `find` on a real cluster. It has one request in flight at a time, and keeps only the current response and the newest matches.
#include <algorithm>
#include <chrono>
#include <map>
#include <memory>
#include <queue>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "core/analysis/find.h"
#include "core/attach/list_offsets.h"
#include "core/attach/log_scan.h"
#include "core/attach/records.h"
#include "core/cluster/world/batch_bytes.h"
#include "core/console/describe/describe.h"
#include "core/remote/coroutines.h"
#include "core/remote/survey.h"

namespace hw::attach {
// The namespace has a name because coroutine frames of functions with external linkage hold these types.
namespace searching {

using boost::asio::awaitable;
using ConnectionRef = std::shared_ptr<remote::Connection>;

constexpr std::int64_t kSearchRequestTimeoutMs = 30000;
constexpr std::int64_t kSearchBytesPerSecond = 20 << 20;
constexpr int kSearchAttempts = 3;
constexpr Duration kSearchRetryDelay = millis(500);
constexpr Duration kCancelCheckInterval = millis(50);

struct ScannedPartition {
  remote::PartitionId id;
  remote::SeenPartition state;
  LogScan scan;
};

class Search {
 public:
  Search(Watcher& watcher, const Course& course, std::string text, SearchState& state)
      : watcher_(watcher), course_(course), text_(std::move(text)), state_(state), number_(++state.searches) {
    state_.cancelled = false;
    state_.progress = progress_;
  }

  awaitable<scenario::Answer> run();
  /// Closes the connections once the search is cancelled, so that it does not wait for a slow broker.
  static awaitable<void> abort_when_cancelled(std::shared_ptr<Search> search);

 private:
  bool is_superseded() const { return state_.searches != number_; }
  bool is_cancelled() const { return is_superseded() || state_.cancelled; }
  void publish_progress();
  void omit(const std::string& topic, std::int32_t partition, const Text& reason);
  awaitable<Result<ConnectionRef>> connect(BrokerId id);
  awaitable<Status> load_metadata();
  std::map<BrokerId, Wanted> partitions_by_leader();
  awaitable<Status> add_partitions(BrokerId leader, Wanted partitions);
  awaitable<void> scan_partitions();
  awaitable<Status> scan_window(ScannedPartition& partition);
  awaitable<Status> fetch_page(ScannedPartition& partition);
  awaitable<Status> skip_deleted(remote::Connection& leader, ScannedPartition& partition, Error out_of_range);
  bool follow_leader(ScannedPartition& partition) const;
  void examine(const ScannedPartition& partition, const protocol::RecordView& record);
  scenario::Answer answer() const;

  struct Link {
    ConnectionRef connection;
    int attempts = 0;  // Connection attempts since the broker last returned records.
    Error error;       // Why the last one failed.
  };

  Watcher& watcher_;
  const Course& course_;
  const std::string text_;
  SearchState& state_;
  const std::uint64_t number_;
  remote::Seen metadata_;
  std::map<BrokerId, Link> links_;
  std::vector<ScannedPartition> partitions_;
  api::SearchProgress progress_;  // It counts offsets, and records_read_ counts records.
  std::int64_t records_read_ = 0;
  std::vector<api::FoundRecord> found_;
  Omissions omitted_;
  bool has_internal_topics_ = false;
  bool has_enough_matches_ = false;
  bool has_dropped_matches_ = false;
  bool finished_ = false;
};

awaitable<void> Search::abort_when_cancelled(std::shared_ptr<Search> search) {
  while (!search->finished_) {
    for (const auto& [id, link] : search->links_)
      if (link.connection && search->is_cancelled()) link.connection->close();
    co_await remote::pause(kCancelCheckInterval);
  }
}

void Search::publish_progress() {
  if (!is_superseded()) state_.progress = progress_;
}

void Search::omit(const std::string& topic, std::int32_t partition, const Text& reason) {
  // After a cancellation, requests fail because the search closed its own connections.
  if (!is_cancelled()) omitted_.add(fmt::format("{}-{}", topic, partition), reason);
}

/// An unreachable broker costs a few connection attempts in all, not a few for each of its partitions.
awaitable<Result<ConnectionRef>> Search::connect(BrokerId id) {
  Link& link = links_[id];
  while (!link.connection || !link.connection->is_open()) {
    if (link.attempts == kSearchAttempts || is_cancelled()) co_return link.error;
    if (link.attempts++ > 0) co_await remote::pause(kSearchRetryDelay);
    const Result<ConnectionRef> opened = co_await watcher_.connection(id);
    if (opened.ok()) {
      link.connection = opened.value();
      link.connection->set_timeout(kSearchRequestTimeoutMs);
    }
    link.error = opened.ok() ? Error{ErrorCode::NETWORK_EXCEPTION, "attach.error.closed_by_broker"_msg} : opened.error();
  }
  co_return link.connection;
}

awaitable<Status> Search::load_metadata() {
  const Result<ConnectionRef> any = co_await watcher_.connection(kNoBroker);
  if (!any.ok()) co_return any.error();
  const Status loaded = co_await remote::see_cluster(*any.value(), std::nullopt, metadata_);
  if (!loaded.ok())
    co_return Error{loaded.error().code, Text::of("{0}: {1}"_msg, shown(any.value()->address()), loaded.error().text)};
  // The watcher supplies the brokers' addresses, and may not have finished its first poll.
  if (!watcher_.source().answered) co_await watcher_.look_anew();
  co_return loaded;
}

std::map<BrokerId, Wanted> Search::partitions_by_leader() {
  std::map<BrokerId, Wanted> out;
  for (const auto& [name, topic] : metadata_.topics) {
    has_internal_topics_ |= topic->internal;
    for (std::size_t i = 0; i < topic->partitions.size() && !topic->internal; ++i) {
      const BrokerId leader = topic->partitions[i].leader;
      const auto partition = static_cast<std::int32_t>(i);
      ++progress_.partitions;
      if (leader.v >= 0) out[leader][name].push_back(partition);
      if (leader.v < 0) omit(name, partition, "attach.omitted.no_leader"_msg);
    }
  }
  return out;
}

awaitable<Status> Search::add_partitions(BrokerId leader, Wanted partitions) {
  const Result<ConnectionRef> connection = co_await connect(leader);
  if (!connection.ok()) co_return connection.error();
  const Result<ListedOffsets> starts = co_await list_log_bounds(*connection.value(), partitions, remote::kEarliestTimestamp);
  if (!starts.ok()) co_return starts.error();
  const Result<ListedOffsets> ends = co_await list_log_bounds(*connection.value(), partitions, remote::kLatestTimestamp);
  if (!ends.ok()) co_return ends.error();
  for (const auto& [name, numbers] : partitions)
    for (const std::int32_t number : numbers) {
      const Result<Offset>& start = starts.value().at(name).at(number);
      const Result<Offset>& end = ends.value().at(name).at(number);
      if (!start.ok() || !end.ok()) {
        omit(name, number, (start.ok() ? end : start).error().text);
        continue;
      }
      const LogScan scan(start.value().v, end.value().v);
      progress_.records += scan.offsets_left();
      progress_.partitions_searched += scan.is_finished() ? 1 : 0;
      if (!scan.is_finished())
        partitions_.push_back({{name, metadata_.topics.at(name)->id, number}, *partition_in(metadata_, name, number), scan});
    }
  co_return Done{};
}

/// Always continues with the partition whose unread records can be the newest. The search can therefore stop as soon as it has
/// enough matches that are at least as new.
awaitable<void> Search::scan_partitions() {
  std::priority_queue<std::pair<std::int64_t, std::size_t>> queue;
  for (std::size_t i = 0; i < partitions_.size(); ++i) queue.emplace(partitions_[i].scan.oldest_timestamp_ms(), i);
  while (!queue.empty() && !is_cancelled()) {
    const std::size_t index = queue.top().second;
    queue.pop();
    ScannedPartition& partition = partitions_[index];
    has_enough_matches_ = found_.size() == history::kFoundMax &&
                          course_.time_of_record(partition.scan.oldest_timestamp_ms()) <= found_.back().written;
    if (has_enough_matches_) break;
    const bool had_skipped = !partition.scan.skipped().empty();
    const Status scanned = co_await scan_window(partition);
    const Text problem = scanned.ok() ? partition.scan.skipped() : scanned.error().text;
    if (!problem.empty() && !had_skipped) omit(partition.id.topic, partition.id.partition, problem);
    if (scanned.ok() && !partition.scan.is_finished()) queue.emplace(partition.scan.oldest_timestamp_ms(), index);
    if (problem.empty() && partition.scan.is_finished()) ++progress_.partitions_searched;
    publish_progress();
  }
}

awaitable<Status> Search::scan_window(ScannedPartition& partition) {
  for (int failures = 0; !is_cancelled();) {
    const std::int64_t left = partition.scan.offsets_left();
    const Status fetched = co_await fetch_page(partition);
    progress_.records_searched += left - partition.scan.offsets_left();
    publish_progress();
    if (partition.scan.is_finished()) co_return Done{};
    const bool advanced = partition.scan.offsets_left() < left;
    if (fetched.ok() && advanced && partition.scan.is_between_windows()) co_return Done{};
    if (fetched.ok()) continue;
    const bool can_retry = follow_leader(partition) || fetched.error().code == ErrorCode::NETWORK_EXCEPTION;
    if (!can_retry || ++failures == kSearchAttempts) co_return fetched;
  }
  co_return Error{};
}

/// Returns whether the watcher has seen a newer leader, which the partition then uses.
bool Search::follow_leader(ScannedPartition& partition) const {
  const remote::SeenPartition* now = partition_in(course_.seen(), partition.id.topic, partition.id.partition);
  if (now == nullptr || now->leader.v < 0 || now->leader == partition.state.leader || now->epoch < partition.state.epoch)
    return false;
  partition.state = *now;
  return true;
}

awaitable<Status> Search::fetch_page(ScannedPartition& partition) {
  const Result<ConnectionRef> leader = co_await connect(partition.state.leader);
  if (!leader.ok()) co_return leader.error();
  const auto began = std::chrono::steady_clock::now();
  LogScan& scan = partition.scan;
  const Result<FetchedPage> page = co_await fetch_records(*leader.value(), partition.id, scan.fetch_offset(), scan.fetch_bytes());
  if (!page.ok() && page.error().code == ErrorCode::OFFSET_OUT_OF_RANGE)
    co_return co_await skip_deleted(*leader.value(), partition, page.error());
  if (!page.ok()) co_return page.error();
  links_[partition.state.leader].attempts = 0;
  const std::string& bytes = page.value().bytes;
  // A broker responds without records while the client exceeds its quota.
  if (bytes.empty() && page.value().throttled) {
    co_await remote::pause(kSearchRetryDelay);
    co_return Done{};
  }
  const Status consumed = scan.consume(bytes, [&](const protocol::RecordView& record) { examine(partition, record); });
  has_dropped_matches_ |= found_.size() > history::kFoundMax;
  history::keep_newest(found_);
  if (consumed.ok())
    scan.decide_transactions({course_.index_of(partition.id.topic), PartitionIndex{partition.id.partition}}, found_);
  const std::int64_t budget_us = static_cast<std::int64_t>(bytes.size()) * 1000000 / kSearchBytesPerSecond;
  const auto spent = std::chrono::duration_cast<std::chrono::microseconds>(std::chrono::steady_clock::now() - began);
  if (budget_us > spent.count()) co_await remote::pause(micros(budget_us - spent.count()));
  co_return consumed;
}

/// Retention can delete the oldest records during a search. Any other cause of OFFSET_OUT_OF_RANGE remains an error.
awaitable<Status> Search::skip_deleted(remote::Connection& leader, ScannedPartition& partition, Error out_of_range) {
  Wanted one;
  one[partition.id.topic].push_back(partition.id.partition);
  const Result<ListedOffsets> listed = co_await list_log_bounds(leader, std::move(one), remote::kEarliestTimestamp);
  if (!listed.ok()) co_return listed.error();
  const Result<Offset>& start = listed.value().at(partition.id.topic).at(partition.id.partition);
  if (!start.ok() || start.value().v <= partition.scan.fetch_offset()) co_return out_of_range;
  partition.scan.advance_log_start(start.value().v);
  co_return Done{};
}

void Search::examine(const ScannedPartition& partition, const protocol::RecordView& record) {
  ++records_read_;
  if (!record_matches(record, text_)) return;
  const remote::PartitionId& id = partition.id;
  const std::int64_t producer_id = partition.scan.transactional_producer();
  found_.push_back({{course_.index_of(id.topic), PartitionIndex{id.partition}},
                    fmt::format("{}-{}", id.topic, id.partition),
                    partition.state.leader,
                    Offset{record.offset},
                    course_.time_of_record(record.timestamp_ms),
                    wire::shown_text(record.key),
                    wire::shown_text(record.value),
                    producer_id < 0 ? api::TransactionOutcome::none : api::TransactionOutcome::unknown,
                    producer_id});
  // One compressed batch can hold millions of matches.
  if (found_.size() < 20 * history::kFoundMax) return;
  has_dropped_matches_ = true;
  history::keep_newest(found_);
}

scenario::Answer Search::answer() const {
  const bool complete = progress_.partitions_searched == progress_.partitions && !is_cancelled();
  Text summary = complete
                     ? Text::of("attach.search.complete"_msg, records_read_, progress_.partitions)
                     : Text::of("attach.search.partial"_msg, records_read_, progress_.partitions_searched, progress_.partitions);
  const auto append = [&summary](const Text& sentence) { summary = Text::of("attach.search.sentences"_msg, summary, sentence); };
  if (is_superseded()) append("attach.search.superseded"_msg);
  if (is_cancelled() && !is_superseded()) append("attach.search.cancelled"_msg);
  if (has_enough_matches_) append(Text::of("attach.search.stopped_at_limit"_msg, history::kFoundMax));
  if (has_dropped_matches_ && !has_enough_matches_) append(Text::of("attach.search.more_matches"_msg, history::kFoundMax));
  if (has_internal_topics_) append("attach.search.internal_topics"_msg);
  if (!omitted_.empty()) append(Text::of("attach.search.omitted"_msg, omitted_.text()));

  scenario::Answer out;
  out.found = found_;
  out.remark = summary;
  // show_found() prints "none" for no matches, which is true only if everything was read.
  if (complete || !found_.empty()) out.output = scenario::show_found(found_);
  // Without a match, an incomplete search must not pass for a successful one.
  out.ok = omitted_.empty() || !found_.empty();
  if (out.ok) out.output += (out.output.empty() ? "" : "\n") + summary.english();
  if (!out.ok) out.error = {ErrorCode::UNKNOWN_SERVER_ERROR, summary};
  return out;
}

awaitable<scenario::Answer> Search::run() {
  const Status loaded = co_await load_metadata();
  const std::map<BrokerId, Wanted> by_leader = partitions_by_leader();
  for (const auto& entry : by_leader) {
    publish_progress();
    const Status added = co_await add_partitions(entry.first, entry.second);
    if (added.ok()) continue;
    for (const auto& [topic, partitions] : entry.second)
      for (const std::int32_t partition : partitions) omit(topic, partition, added.error().text);
  }
  publish_progress();
  co_await scan_partitions();
  finished_ = true;
  if (!is_superseded()) state_.progress.reset();
  if (loaded.ok()) co_return answer();
  scenario::Answer failed;
  failed.ok = false;
  failed.error = {loaded.error().code, Text::of("attach.search.failed"_msg, loaded.error().text)};
  co_return failed;
}

}  // namespace searching

boost::asio::awaitable<scenario::Answer> find_records(Watcher& watcher, const Course& course, cmd::Find what, SearchState& state) {
  const auto search = std::make_shared<searching::Search>(watcher, course, std::move(what.text), state);
  const auto executor = co_await boost::asio::this_coro::executor;
  remote::spawn(executor, searching::Search::abort_when_cancelled(search));
  co_return co_await search->run();
}

}  // namespace hw::attach
