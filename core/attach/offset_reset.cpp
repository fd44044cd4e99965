#include "core/attach/offset_reset.h"

#include <algorithm>

#include <fmt/format.h>

#include "core/attach/watcher.h"
#include "core/base/search.h"
#include "core/language/offset_target.h"
#include "core/protocol/generated/consumer_groups.h"
#include "core/protocol/generated/groups.h"
#include "core/protocol/generated/inspect.h"
#include "core/protocol/generated/offsets.h"
#include "core/remote/connection.h"

namespace hw::attach {
namespace {

using boost::asio::awaitable;
using scenario::OffsetTarget;

constexpr const char* kDeadGroupState = "Dead";

/// The state in a DescribeGroups or ConsumerGroupDescribe response for one group.
template <class Response>
Result<std::string> described_group_state(const Result<Response>& response) {
  if (!response.ok()) return response.error();
  for (const auto& group : response.value().groups) {
    const auto code = static_cast<ErrorCode>(group.error_code);
    // A broker with the old group coordinator lists ConsumerGroupDescribe, and then answers UNSUPPORTED_VERSION.
    if (code == ErrorCode::GROUP_ID_NOT_FOUND || code == ErrorCode::UNSUPPORTED_VERSION) break;
    if (code != ErrorCode::NONE) return remote::told(group.error_code, group.error_message);
    if constexpr (requires { group.protocol_type; }) {
      if (!group.protocol_type.empty() && group.protocol_type != "consumer") break;
    }
    return group.group_state;
  }
  return std::string(kDeadGroupState);
}

awaitable<Result<std::string>> read_group_state(remote::Connection& broker, const std::string& group) {
  protocol::DescribeGroupsRequest classic;
  classic.groups.push_back(group);
  const auto classic_response = co_await broker.ask<protocol::DescribeGroupsResponse>(std::move(classic));
  Result<std::string> state = described_group_state(classic_response);
  if (!state.ok() || state.value() != kDeadGroupState) co_return state;
  // DescribeGroups does not know the groups that use the consumer protocol of KIP-848.
  if (broker.version_of(protocol::ConsumerGroupDescribeRequest::kMessage.api_key) < 0) co_return state;
  protocol::ConsumerGroupDescribeRequest modern;
  modern.group_ids.push_back(group);
  const auto modern_response = co_await broker.ask<protocol::ConsumerGroupDescribeResponse>(std::move(modern));
  co_return described_group_state(modern_response);
}

/// The live brokers, beginning with the group's last known coordinator.
std::vector<BrokerId> coordinator_candidates(const Watcher& watcher, const remote::Seen& metadata, const std::string& group) {
  std::vector<BrokerId> out = live_brokers(metadata);
  for (const api::GroupView& known : watcher.numbers().groups) {
    if (known.id == group) std::stable_partition(out.begin(), out.end(), [&](BrokerId id) { return id == known.coordinator; });
  }
  return out;
}

template <class Topics>
Status add_committed_offsets(std::int16_t error_code, const Topics& topics, const std::string& topic, PartitionOffsets& out) {
  if (error_code != 0) return remote::told(error_code);
  for (const auto& t : topics) {
    if (t.name != topic) continue;
    for (const auto& p : t.partitions) {
      if (p.error_code != 0) return remote::told(p.error_code);
      out[p.partition_index] = p.committed_offset;
    }
  }
  return Done{};
}

}  // namespace

// FindCoordinator would be shorter, but it creates __consumer_offsets, and a preview must not change the cluster.
awaitable<Result<GroupAtCoordinator>> find_consumer_group(Watcher& watcher, const remote::Seen& metadata, std::string group) {
  Error failure{ErrorCode::COORDINATOR_NOT_AVAILABLE, Text::of("attach.error.no_group_coordinator"_msg, group)};
  const std::vector<BrokerId> candidates = coordinator_candidates(watcher, metadata, group);
  for (const BrokerId id : candidates) {
    const Result<AdminConnection> broker = co_await admin_connection(watcher, id);
    if (!broker.ok()) {
      failure = broker.error();
      continue;
    }
    const Result<std::string> state = co_await read_group_state(*broker.value(), group);
    if (state.ok()) co_return GroupAtCoordinator{broker.value(), state.value()};
    const ErrorCode code = state.error().code;
    if (code != ErrorCode::NOT_COORDINATOR && code != ErrorCode::COORDINATOR_NOT_AVAILABLE) failure = state.error();
  }
  co_return failure;
}

awaitable<Result<PartitionOffsets>> read_reset_offsets(Watcher& watcher, const remote::Seen& metadata, cmd::ResetOffsets reset) {
  const Result<OffsetTarget> parsed = scenario::parse_offset_target(reset.to);
  if (!parsed.ok()) co_return parsed.error();
  const OffsetTarget& target = parsed.value();
  const std::optional<std::int32_t> all_partitions;
  // The end is read first. A record that arrives between the two reads is then not skipped.
  Result<PartitionOffsets> ends =
      co_await read_offsets_at(watcher, metadata, reset.topic, all_partitions, remote::kLatestTimestamp);
  if (!ends.ok() || target.kind == OffsetTarget::Kind::latest) co_return ends;
  const std::int64_t timestamp = target.kind == OffsetTarget::Kind::datetime ? target.value : remote::kEarliestTimestamp;
  Result<PartitionOffsets> offsets = co_await read_offsets_at(watcher, metadata, reset.topic, all_partitions, timestamp);
  if (!offsets.ok()) co_return offsets;
  for (auto& [partition, offset] : offsets.value()) {
    const std::int64_t end = ends.value()[partition];
    if (target.kind == OffsetTarget::Kind::offset) offset = std::max(offset, std::min(target.value, end));
    if (offset < 0) offset = end;
  }
  co_return offsets;
}

awaitable<Result<PartitionOffsets>> read_committed_offsets(remote::Connection& coordinator, std::string group, std::string topic) {
  constexpr std::int16_t kFirstBatchedVersion = 8;
  protocol::OffsetFetchRequest request;
  if (coordinator.version_of(protocol::OffsetFetchRequest::kMessage.api_key) >= kFirstBatchedVersion) {
    auto& wanted = request.groups.emplace_back();
    wanted.group_id = std::move(group);
    wanted.topics.reset();
  } else {
    request.group_id = std::move(group);
    request.topics.reset();
  }
  const auto response = co_await coordinator.ask<protocol::OffsetFetchResponse>(std::move(request));
  if (!response.ok()) co_return response.error();
  PartitionOffsets out;
  Status added = add_committed_offsets(response.value().error_code, response.value().topics, topic, out);
  for (const auto& batched : response.value().groups) added = add_committed_offsets(batched.error_code, batched.topics, topic, out);
  if (!added.ok()) co_return added.error();
  co_return out;
}

std::string new_offsets_table(const cmd::ResetOffsets& reset, const PartitionOffsets& offsets) {
  constexpr const char* kRow = "{:<30} {:<30} {:<10} {}";
  std::string out = fmt::format(kRow, "GROUP", "TOPIC", "PARTITION", "NEW-OFFSET");
  for (const auto& [partition, offset] : offsets) out += '\n' + fmt::format(kRow, reset.group, reset.topic, partition, offset);
  const Result<OffsetTarget> target = scenario::parse_offset_target(reset.to);
  if (!target.ok() || target.value().kind != OffsetTarget::Kind::offset) return out;
  const std::int64_t requested = target.value().value;
  const auto clamped = count_if(offsets, [&](const auto& row) { return row.second != requested; });
  return clamped == 0 ? out : out + '\n' + english("console.offsets_clamped"_msg, requested, clamped);
}

}  // namespace hw::attach
