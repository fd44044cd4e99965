// Consumer: one partition after the other's news, as long as it is the consumer's.
#include <algorithm>

#include <fmt/format.h>

#include "core/lab/consumer.h"
#include "core/lab/shared.h"
#include "core/protocol/batch.h"
#include "core/protocol/generated/logs.h"
#include "core/remote/reading.h"

namespace hw::lab {
namespace {

using boost::asio::awaitable;

constexpr std::int8_t kReadCommitted = 1;

}  // namespace

awaitable<void> Consumer::read(PartRef part) {
  const std::shared_ptr<Consumer> alive = shared_from_this();
  std::unique_ptr<remote::Connection> leader;
  BrokerId of = kNoBroker;
  while (running_ && part->owned) {
    const remote::SeenPartition* place = partition_in(seen_, part->topic, part->partition);
    const auto broker = place == nullptr ? seen_.brokers.end() : seen_.brokers.find(place->leader);
    if (broker == seen_.brokers.end()) {
      co_await pause(options_.settings.retry_backoff);
      continue;
    }
    if (!leader || of != broker->first) {
      of = broker->first;
      const boost::asio::any_io_executor loop = co_await boost::asio::this_coro::executor;
      leader = std::make_unique<remote::Connection>(loop, broker->second.told, connection_options(options_.settings.request_timeout));
    }
    const std::string topic_id = seen_.topics.at(part->topic)->id;
    Error error = kWell;
    if (part->position < 0) error = co_await begin_at(*leader, part);
    else error = co_await read_once(*leader, part, topic_id);
    if (error.code == ErrorCode::NONE) continue;
    note(error);
    if (error.code == ErrorCode::OFFSET_OUT_OF_RANGE) part->position = -1;
    else leader.reset();
    co_await pause(options_.settings.retry_backoff);
  }
}

/// Nothing was committed, or what was is gone: auto.offset.reset says where to go on.
awaitable<Error> Consumer::begin_at(remote::Connection& leader, PartRef part) {
  if (options_.settings.offset_reset == "none") {
    running_ = false;
    co_return Error{ErrorCode::OFFSET_OUT_OF_RANGE, fmt::format("Undefined offset with no reset policy for partitions: [{}-{}]", part->topic, part->partition)};
  }
  const std::int64_t timestamp = options_.settings.offset_reset == "earliest" ? remote::kEarliestTimestamp : remote::kLatestTimestamp;
  protocol::ListOffsetsRequest request = remote::offsets_request({{part->topic, {part->partition}}}, timestamp);
  const Result<protocol::ListOffsetsResponse> answer = co_await leader.ask<protocol::ListOffsetsResponse>(std::move(request));
  if (!answer.ok()) co_return answer.error();
  for (const auto& t : answer.value().topics)
    for (const auto& p : t.partitions) {
      if (p.error_code != 0) co_return remote::told(p.error_code);
      part->position = p.offset;
    }
  co_return kWell;
}

awaitable<Error> Consumer::read_once(remote::Connection& leader, PartRef part, std::string topic_id) {
  const ConsumerSettings& s = options_.settings;
  const remote::PartitionId where{part->topic, topic_id, part->partition};
  protocol::FetchRequest request = remote::read_from(where, part->position, static_cast<std::int32_t>(s.partition_fetch_bytes));
  request.max_wait_ms = static_cast<std::int32_t>(s.fetch_max_wait.ms());
  request.min_bytes = static_cast<std::int32_t>(s.fetch_min_bytes);
  request.rack_id = s.rack;
  if (s.read_committed) request.isolation_level = kReadCommitted;
  const Result<protocol::FetchResponse> answer = co_await leader.ask<protocol::FetchResponse>(std::move(request));
  if (!answer.ok()) co_return answer.error();
  if (answer.value().error_code != 0) co_return remote::told(answer.value().error_code);
  for (const auto& t : answer.value().responses)
    for (const auto& p : t.partitions) {
      if (p.error_code != 0) co_return remote::told(p.error_code);
      part->high_watermark = p.high_watermark;
      if (p.records) go_through(*p.records, *part);
    }
  co_return kWell;
}

void Consumer::go_through(const protocol::Records& records, Part& part) {
  const std::string flat = records.flat();
  const Result<std::vector<protocol::BatchView>> batches = protocol::split_batches(flat, true);
  if (!batches.ok()) return note(batches.error());
  for (const protocol::BatchView& batch : batches.value()) {
    const std::int64_t next = batch.header.last_offset() + 1;
    if (!batch.header.is_control() && next > part.position) records_read_ += next - std::max(part.position, batch.header.base_offset);
    part.position = std::max(part.position, next);
  }
}

api::ConsumerView Consumer::view() const {
  api::ConsumerView out;
  out.name = options_.name;
  out.group = options_.group;
  out.topics = options_.topics;
  out.running = running_;
  using S = api::ConsumerState;
  out.standing = !running_ ? S::stopped : !coordinator_ ? S::no_coordinator : !joined_ ? S::joining : parts_.empty() ? S::idle : S::stable;
  out.state = !running_ ? "stopped" : !coordinator_ ? "no coordinator" : !joined_ ? "joining" : parts_.empty() ? "idle" : "stable";
  out.records_read = records_read_;
  out.last_error = last_error_;
  for (const PartRef& p : parts_) {
    api::AssignedPartition one;
    one.partition.partition = PartitionIndex{p->partition};
    one.name = fmt::format("{}-{}", p->topic, p->partition);
    one.position = Offset{p->position};
    one.committed = Offset{p->committed};
    one.high_watermark = Offset{p->high_watermark};
    one.lag = p->position < 0 ? 0 : std::max<std::int64_t>(0, p->high_watermark - p->position);
    out.lag += one.lag;
    out.assigned.push_back(std::move(one));
  }
  return out;
}

}  // namespace hw::lab
