#include "core/verify/own_requests.h"

#include <algorithm>
#include <memory>

#include "core/base/search.h"
#include "core/cluster/world/views.h"
#include "core/picture/lag_picture.h"
#include "core/protocol/batch_build.h"
#include "core/protocol/generated/data.h"
#include "core/protocol/generated/groups.h"
#include "core/verify/traffic.h"

namespace hw::verify {
namespace {

/// Both are far above the numbers that real connections and producers get.
constexpr std::int32_t kFirstOwnConnection = 1'000'000'000;
constexpr std::int64_t kFeedProducerId = std::int64_t{1} << 40;
constexpr Duration kOwnRetryInterval = millis(300);
constexpr std::size_t kFeedBatchBytes = 16384;

template <class Body>
wire::Request own_request(Body body, std::int16_t version) {
  return {.api = static_cast<protocol::ApiKey>(Body::kMessage.api_key),
          .version = version,
          .client_id = std::string(kOwnClientId),
          .body = wire::shared_body(std::move(body))};
}

/// The application's furthest fetch position, or -1.
Offset fetch_position(const World& world, TopicPartition tp) {
  Offset position{-1};
  for (const Consumer* consumer : Subject{}.consumers(world)) {
    for (const ConsumedPartition& partition : consumer->assigned) {
      if (partition.tp == tp) position = std::max(position, partition.position);
    }
  }
  return position;
}

}  // namespace

Offset committed_offset(const World& world, TopicPartition tp) {
  Offset committed{-1};
  for (const auto& [name, traffic] : world.group_traffic) {
    const coordinator::Group* group = coordinated_group(world, name, nullptr);
    if (group != nullptr && group->offsets.contains(tp)) committed = std::max(committed, group->offsets.at(tp).offset);
  }
  return committed;
}

void OwnConnection::send(engine::Engine& engine, BrokerId broker, wire::Request request) {
  const World& world = engine.live_cluster()->world();
  const auto open = world.external.connections.find(id_);
  if (open == world.external.connections.end() || open->second.broker != broker || open->second.requests.corr != 0) {
    if (id_ != 0) engine.outside(external::Closed{id_, {}});
    id_ = kFirstOwnConnection + static_cast<std::int32_t>(world.inputs);
    engine.outside(external::Opened{id_, broker, "127.0.0.1:0"});
  }
  request.connection = id_;
  engine.outside(external::Received{std::make_shared<const wire::Request>(std::move(request))});
}

Feed::Feed(const World& world, const std::string& topic, std::vector<StoredRecord> records)
    : topic_(topic), records_(std::move(records)) {
  for (const Slot slot : world.meta.find(topic)->slots) lanes_.push_back({.tp = world.meta.partition(slot).tp});
  for (std::size_t i = 0; i < records_.size(); ++i) {
    Lane& lane = lanes_[i % lanes_.size()];
    lane.records.push_back(i);
    records_[i].tp = lane.tp;
    records_[i].offset = kNoOffset;
  }
}

void Feed::find_committed(const PartitionLog& log, Lane& lane) {
  log.visit_from(lane.searched, [&](const LogEntry& entry) {
    if (entry.end() > log.high_watermark()) return false;
    lane.searched = entry.end();
    if (entry.batch->producer_id != kFeedProducerId || std::cmp_not_equal(entry.batch->base_sequence, lane.committed)) return true;
    for (std::int32_t i = 0; i < entry.batch->count; ++i) records_[lane.records.at(lane.committed++)].offset = entry.base + i;
    lane.in_flight = 0;
    return true;
  });
}

void Feed::send_batch(engine::Engine& engine, Lane& lane) {
  const World& world = engine.live_cluster()->world();
  const bool is_retry = lane.in_flight > 0;
  for (std::size_t bytes = 0; !is_retry && bytes < kFeedBatchBytes; ++lane.in_flight) {
    const std::size_t next = lane.committed + lane.in_flight;
    if (next == lane.records.size() || lane.records[next] >= released_) break;
    bytes += records_[lane.records[next]].value.size();
  }
  if (lane.in_flight == 0) return;
  // A retry keeps its timestamp, as a client library's does, so the feed's own delivery report stays exact.
  if (!is_retry) lane.created_ms = wall_ms(world);
  std::vector<protocol::NewRecord> batch;
  for (std::size_t i = 0; i < lane.in_flight; ++i) {
    const StoredRecord& record = records_[lane.records[lane.committed + i]];
    batch.push_back({.timestamp_ms = lane.created_ms, .value = record.value});
    if (!record.key.empty()) batch.back().key = record.key;
  }
  const std::string bytes = protocol::build_batch(
      {.producer_id = kFeedProducerId, .producer_epoch = 0, .base_sequence = static_cast<std::int32_t>(lane.committed)}, batch);
  protocol::ProduceRequest request;
  request.acks = -1;
  request.timeout_ms = 30000;
  request.topic_data.emplace_back().name = topic_;
  request.topic_data.back().partition_data.push_back({lane.tp.partition.v, protocol::Records{protocol::Slice::copy(bytes)}, {}});
  wire::Request produce = own_request(std::move(request), 7);
  produce.size_bytes = std::ssize(bytes);
  lane.sent_at = world.now();
  lane.connection.send(engine, world.meta.state(lane.tp).leader, std::move(produce));
}

void Feed::step(engine::Engine& engine) {
  const World& world = engine.live_cluster()->world();
  for (Lane& lane : lanes_) {
    const PartitionLog* log = api::log_of_leader(world, lane.tp);
    if (log == nullptr || !world.broker(world.meta.state(lane.tp).leader)->working()) continue;
    find_committed(*log, lane);
    if (lane.in_flight == 0 || world.now() - lane.sent_at >= kOwnRetryInterval) send_batch(engine, lane);
  }
}

bool Feed::is_complete() const {
  return all_of(lanes_, [](const Lane& lane) { return lane.committed == lane.records.size(); });
}

bool Feed::has_written_released() const {
  return all_of(lanes_, [this](const Lane& lane) {
    return lane.committed == lane.records.size() || lane.records[lane.committed] >= released_;
  });
}

std::size_t Feed::partitions_fetched(const World& world) const {
  return static_cast<std::size_t>(count_if(lanes_, [&](const Lane& lane) { return fetch_position(world, lane.tp).v >= 0; }));
}

std::int64_t Feed::records_from(const Lane& lane, Offset offset) const {
  const auto end = lane.records.begin() + static_cast<std::ptrdiff_t>(lane.committed);
  return end - std::partition_point(lane.records.begin(), end, [&](std::size_t i) { return records_[i].offset < offset; });
}

std::int64_t Feed::unfetched(const World& world) const {
  std::int64_t count = 0;
  for (const Lane& lane : lanes_) count += records_from(lane, fetch_position(world, lane.tp));
  return count;
}

std::int64_t Feed::uncommitted(const World& world) const {
  std::int64_t count = 0;
  for (const Lane& lane : lanes_) count += records_from(lane, committed_offset(world, lane.tp));
  return count;
}

bool DeadMembers::step(engine::Engine& engine) {
  const World& world = engine.live_cluster()->world();
  bool remains = false;
  protocol::LeaveGroupRequest request;
  BrokerId request_to;
  for (const auto& [name, traffic] : world.group_traffic) {
    BrokerId coordinator;
    const coordinator::Group* group = coordinated_group(world, name, &coordinator);
    if (group == nullptr) continue;
    for (const coordinator::Member& member : group->members) {
      seen_.emplace(name, member.id);
      if (!dead_.contains({name, member.id})) continue;
      remains = true;
      // The restarted process takes a static member's place.
      if (member.instance || (!request.members.empty() && request.group_id != name)) continue;
      request.group_id = name;
      request.members.push_back({member.id, std::nullopt, "highwater verify removed the member after its process had ended", {}});
      request_to = coordinator;
    }
  }
  if (!request.members.empty() && world.now() >= next_attempt_) {
    next_attempt_ = world.now() + kOwnRetryInterval;
    connection_.send(engine, request_to, own_request(std::move(request), 5));
  }
  return remains;
}

}  // namespace hw::verify
