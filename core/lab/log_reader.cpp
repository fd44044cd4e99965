#include "core/lab/log_reader.h"

#include <chrono>

#include "core/lab/shared.h"
#include "core/protocol/batch.h"
#include "core/protocol/generated/logs.h"
#include "core/remote/connection.h"
#include "core/remote/reading.h"

namespace hw::lab {
namespace {

using boost::asio::awaitable;
using Clock = std::chrono::steady_clock;
using Partition = protocol::FetchResponse::FetchableTopic::PartitionData;

constexpr std::int32_t kFetchBytes = 4 << 20;
constexpr std::int32_t kWaitMs = 500;         // a broker answers after so long without news
constexpr Duration kAgain = millis(100);
constexpr std::chrono::seconds kOnTheirWay{1};  // records without an answer are in the log after so long

protocol::FetchRequest request_for(const ReadLog& log) {
  protocol::FetchRequest out = remote::read_from({log.topic, log.topic_id, log.partition}, log.copy.end(), kFetchBytes);
  out.replica_id = out.replica_state.replica_id = remote::kAsDebugger;
  out.max_wait_ms = kWaitMs;
  out.min_bytes = 1;
  out.topics.front().partitions.front().last_fetched_epoch = log.copy.last_epoch();
  return out;
}

using Leadership = std::pair<BrokerId, LeaderEpoch>;
bool leads(const remote::SeenPartition* place, Leadership leader) { return place != nullptr && Leadership(place->leader, place->epoch) == leader; }

/// False: its leader has nothing to tell.
bool take(LogCopy& copy, const Partition& answer) {
  if (answer.diverging_epoch.end_offset >= 0) {
    copy.part(answer.diverging_epoch.epoch, answer.diverging_epoch.end_offset);
    return true;
  }
  // Retention, or somebody, has deleted them.
  if (answer.error_code == static_cast<std::int16_t>(ErrorCode::OFFSET_OUT_OF_RANGE) && answer.log_start_offset > copy.end()) {
    copy.skip_to(answer.log_start_offset);
    return true;
  }
  if (answer.error_code != 0) return false;
  const std::string flat = answer.records ? answer.records->flat() : std::string();
  const Result<std::vector<protocol::BatchView>> batches = protocol::split_batches(flat, true);
  if (!batches.ok()) return false;
  for (const protocol::BatchView& batch : batches.value()) {
    if (!batch.header.is_control())
      (void)protocol::each_record(batch, protocol::kUnpackedMax, [&](const protocol::RecordView& r) {
        if (r.offset >= copy.end()) copy.append(r.offset, batch.header.leader_epoch, r.value.value_or(std::string_view()));
      });
    copy.skip_to(batch.header.last_offset() + 1);
  }
  return true;
}

/// The log's end at its leader, also behind what followers have; -1: it does not tell.
awaitable<std::int64_t> end_of(remote::Connection& leader, const ReadLog& log) {
  protocol::ListOffsetsRequest request = remote::offsets_request({{log.topic, {log.partition}}}, remote::kLatestTimestamp, remote::kAsDebugger);
  const Result<protocol::ListOffsetsResponse> answer = co_await leader.ask<protocol::ListOffsetsResponse>(std::move(request));
  std::int64_t out = -1;
  if (answer.ok())
    for (const auto& t : answer.value().topics)
      for (const auto& p : t.partitions)
        if (p.error_code == 0) out = p.offset;
  co_return out;
}

/// False: there was no answer, or another one leads.
awaitable<bool> read(remote::Connection& leader, ReadLog& log) {
  protocol::FetchRequest request = request_for(log);
  const Result<protocol::FetchResponse> answer = co_await leader.ask<protocol::FetchResponse>(std::move(request));
  if (!answer.ok() || answer.value().error_code != 0) co_return false;
  bool fine = false;
  for (const auto& t : answer.value().responses)
    for (const auto& p : t.partitions) fine = take(log.copy, p);
  co_return fine;
}

}  // namespace

const remote::SeenPartition* place_of(const remote::Seen& seen, const ReadLog& log) {
  const auto topic = seen.topics.find(log.topic);
  return topic != seen.topics.end() && topic->second->id == log.topic_id ? partition_in(seen, log.topic, log.partition) : nullptr;
}

awaitable<void> follow(const remote::Seen& seen, std::shared_ptr<ReadLog> log) {
  std::pair<Clock::time_point, LogCopy::Marks> newer{Clock::now(), {}}, older = newer;
  std::unique_ptr<remote::Connection> leader;
  Leadership of{kNoBroker, LeaderEpoch{-1}};
  for (;; co_await pause(kAgain)) {
    const remote::SeenPartition* place = place_of(seen, *log);
    if (place == nullptr) co_return;
    const auto broker = seen.brokers.find(place->leader);
    if (broker == seen.brokers.end()) continue;
    if (!leader || !leads(place, of)) {
      of = {place->leader, place->epoch};
      const boost::asio::any_io_executor loop = co_await boost::asio::this_coro::executor;
      leader = std::make_unique<remote::Connection>(loop, broker->second.told, remote::Connection::Options{});
    }
    const bool is_new = leader->asked() == 0;
    const LogCopy::Marks before = log->copy.marks();
    if (Clock::now() - newer.first > kOnTheirWay) {
      older = std::move(newer);
      newer = {Clock::now(), before};
    }
    // Nobody is told what stands behind the high watermark. It is known once that has come so far.
    const std::int64_t end = co_await end_of(*leader, *log);
    bool fine = end >= 0;
    // A new leader's log may be another, however long it is.
    for (bool next = is_new || log->copy.end() != end; fine && next; next = log->copy.end() < end) fine = co_await read(*leader, *log) && leads(place_of(seen, *log), of);
    if (fine) log->copy.read_to_end(before, older.second);
    else leader.reset();
  }
}

}  // namespace hw::lab
