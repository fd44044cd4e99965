#include "core/attach/safeguards.h"

#include <algorithm>
#include <limits>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/attach/offset_reset.h"
#include "core/attach/watcher.h"
#include "core/remote/connection.h"
#include "core/remote/coroutines.h"

namespace hw::attach {
namespace {

using boost::asio::awaitable;

/// Metadata lists neither a broker that is down nor one that never existed, so Kafka's tools use one message for both.
Error unknown_broker_error(BrokerId id) {
  return {ErrorCode::BROKER_NOT_AVAILABLE, Text::of("attach.error.broker_not_live"_msg, id.v)};
}

/// The request's fields are narrower than the command's, and Kafka reads -1 as its default.
Status check_topic_counts(std::optional<std::int64_t> partitions, std::optional<std::int64_t> replication) {
  const std::int32_t most_partitions = std::numeric_limits<std::int32_t>::max();
  const std::int16_t most_replicas = std::numeric_limits<std::int16_t>::max();
  if (partitions && (*partitions < 1 || *partitions > most_partitions)) {
    return Error{ErrorCode::INVALID_PARTITIONS, Text::of("attach.error.out_of_range"_msg, "partitions", most_partitions)};
  }
  if (replication && (*replication < 1 || *replication > most_replicas)) {
    return Error{ErrorCode::INVALID_REPLICATION_FACTOR, Text::of("attach.error.out_of_range"_msg, "replication", most_replicas)};
  }
  return Done{};
}

Status check_topic_command(const Command& command, const remote::Seen& metadata) {
  if (const auto* create = get_if<cmd::TopicCreate>(&command)) return check_topic_counts(create->partitions, create->replication);
  if (const auto* alter = get_if<cmd::TopicAlter>(&command)) return check_topic_counts(alter->partitions, std::nullopt);
  // An election for a topic without partitions would succeed and do nothing.
  const auto* elect = get_if<cmd::Elect>(&command);
  if (elect != nullptr && elect->topic && !elect->partition && !metadata.topics.contains(*elect->topic)) {
    return Error{ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, fmt::format("Topic '{}' does not exist as expected", *elect->topic)};
  }
  return Done{};
}

Status check_reassignment(const cmd::Reassign& move, const remote::Seen& metadata, bool lab) {
  // Kafka's tool sets throttles on every broker and topic, and removes them only in a later --verify.
  if (move.throttle_bytes_per_s) return Error{ErrorCode::INVALID_REQUEST, "attach.error.throttle_unsupported"_msg};
  const cmd::PartitionName& name = move.partition;
  for (const BrokerId id : move.replicas) {
    if (std::count(move.replicas.begin(), move.replicas.end(), id) > 1) {
      return Error{ErrorCode::INVALID_REPLICA_ASSIGNMENT,
                   Text::of("attach.error.duplicate_replica"_msg, name.topic, name.partition, id.v)};
    }
    if (!lab && !is_alive(metadata, id)) return unknown_broker_error(id);
  }
  for (const BrokerId id : move.alive) {
    if (!is_alive(metadata, id)) return unknown_broker_error(id);
  }
  if (partition_in(metadata, name.topic, name.partition) != nullptr) return Done{};
  return Error{ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, Text::of("partition.error.not_found"_msg, name.topic, name.partition)};
}

/// The controller applies the valid entries of a plan and rejects the others, so the whole plan is checked first.
awaitable<Status> prepare_reassignments(const AdminChange& change, const SafeguardOptions& options) {
  std::set<std::pair<std::string, std::int32_t>> named;
  for (const Command& command : change.commands) {
    const cmd::Reassign& move = *get_if<cmd::Reassign>(&command);
    const Status valid = check_reassignment(move, change.metadata, options.lab);
    if (!valid.ok()) co_return valid;
    if (named.emplace(move.partition.topic, move.partition.partition).second) continue;
    co_return Error{ErrorCode::INVALID_REQUEST,
                    Text::of("attach.error.duplicate_partition"_msg, move.partition.topic, move.partition.partition)};
  }
  const bool cancels = get_if<cmd::Reassign>(&change.commands.front())->replicas.empty();
  if (cancels) co_return Done{};
  if (options.pasted.moves_log_dirs) co_return Error{ErrorCode::INVALID_REQUEST, "attach.error.log_dirs_unsupported"_msg};
  if (options.lab || options.pasted.additional) co_return Done{};
  const Result<ReassignmentTargets> running = co_await read_reassignments(*change.broker);
  if (!running.ok()) co_return running.error();
  if (running.value().empty()) co_return Done{};
  const std::pair<std::string, std::int32_t>& first = running.value().begin()->first;
  const std::string line = scenario::tool_lines(change.commands, remote::shown(change.broker->address())) + " --additional";
  co_return Error{ErrorCode::REASSIGNMENT_IN_PROGRESS,
                  Text::of("attach.error.reassignment_in_progress"_msg, first.first, first.second, line)};
}

/// A broker accepts the deletion of a setting that is not set, which would hide a typing error.
awaitable<Status> check_deleted_configs(remote::Connection& broker, const ConfigChange& configs) {
  std::vector<std::string> deleted;
  for (const auto& [key, value] : configs.settings) {
    if (!value) deleted.push_back(key);
  }
  if (deleted.empty()) co_return Done{};
  const Result<DynamicConfigs> current = co_await read_dynamic_configs(broker, configs);
  if (!current.ok()) co_return current.error();
  std::erase_if(deleted, [&](const std::string& key) { return current.value().contains(key); });
  if (deleted.empty()) co_return Done{};
  co_return Error{ErrorCode::INVALID_CONFIG, fmt::format("Invalid config(s): {}", fmt::join(deleted, ","))};
}

awaitable<Status> prepare_offset_reset(Watcher& watcher, AdminChange& change, const cmd::ResetOffsets& reset) {
  const Result<GroupAtCoordinator> group = co_await find_consumer_group(watcher, change.metadata, reset.group);
  if (!group.ok()) co_return group.error();
  const std::string& state = group.value().state;
  // Kafka's tool would create the group. A mistyped name would then look like a successful reset.
  if (state == "Dead")
    co_return Error{ErrorCode::GROUP_ID_NOT_FOUND, fmt::format("Consumer group '{}' does not exist.", reset.group)};
  if (state != "Empty") {
    co_return Error{ErrorCode::NON_EMPTY_GROUP,
                    fmt::format("Assignments can only be reset if the group '{}' is inactive, but the current state is {}.",
                                reset.group, state)};
  }
  Result<PartitionOffsets> offsets = co_await read_reset_offsets(watcher, change.metadata, reset);
  if (!offsets.ok()) co_return offsets.error();
  change.broker = group.value().coordinator;
  change.offsets = std::move(offsets.value());
  co_return Done{};
}

awaitable<Status> prepare_record_deletion(Watcher& watcher, AdminChange& change, const cmd::DeleteRecords& deletion) {
  const cmd::PartitionName& name = deletion.partition;
  const std::optional<std::int32_t> partition = name.partition;
  Result<PartitionOffsets> end =
      co_await read_offsets_at(watcher, change.metadata, name.topic, partition, remote::kLatestTimestamp);
  if (!end.ok()) co_return end.error();
  change.offsets[name.partition] = deletion.before == remote::kLatestTimestamp ? end.value()[name.partition] : deletion.before;
  const BrokerId leader = partition_in(change.metadata, name.topic, name.partition)->leader;
  const Result<AdminConnection> broker = co_await admin_connection(watcher, leader);
  if (!broker.ok()) co_return broker.error();
  change.broker = broker.value();
  co_return Done{};
}

awaitable<Status> prepare_change_once(Watcher& watcher, AdminChange& change, const SafeguardOptions& options) {
  Result<remote::Seen> metadata = co_await read_metadata_for(watcher, change.commands);
  if (!metadata.ok()) co_return metadata.error();
  change.metadata = std::move(metadata.value());
  const Command& first = change.commands.front();
  if (const auto* reset = get_if<cmd::ResetOffsets>(&first)) co_return co_await prepare_offset_reset(watcher, change, *reset);
  if (const auto* deletion = get_if<cmd::DeleteRecords>(&first))
    co_return co_await prepare_record_deletion(watcher, change, *deletion);

  Result<AdminConnection> broker = AdminConnection();
  // Only the broker itself validates its own settings.
  if (const auto* set = get_if<cmd::SetBroker>(&first); set != nullptr && set->broker) {
    if (!is_alive(change.metadata, *set->broker)) co_return unknown_broker_error(*set->broker);
    broker = co_await admin_connection(watcher, *set->broker);
  } else {
    broker = co_await controller_connection(watcher, change.metadata);
  }
  if (!broker.ok()) co_return broker.error();
  change.broker = broker.value();

  if (holds_alternative<cmd::Reassign>(first)) co_return co_await prepare_reassignments(change, options);
  const std::optional<ConfigChange> configs = config_change_of(change.commands);
  if (configs) co_return co_await check_deleted_configs(*change.broker, *configs);
  co_return check_topic_command(first, change.metadata);
}

/// Whether a broker may return `code` only because it has not yet received the previous command's change.
bool may_be_stale_metadata(ErrorCode code) {
  return code == ErrorCode::UNKNOWN_TOPIC_OR_PARTITION || code == ErrorCode::LEADER_NOT_AVAILABLE ||
         code == ErrorCode::NOT_LEADER_OR_FOLLOWER || code == ErrorCode::OFFSET_NOT_AVAILABLE ||
         code == ErrorCode::INVALID_CONFIG || code == ErrorCode::COORDINATOR_LOAD_IN_PROGRESS;
}

}  // namespace

awaitable<Result<AdminChange>> prepare_change(Watcher& watcher, std::vector<Command> commands, SafeguardOptions options) {
  constexpr int kAttempts = 4;
  constexpr Duration kBackoff = millis(250);
  AdminChange change;
  change.commands = std::move(commands);
  for (int attempt = 1;; ++attempt) {
    const Status prepared = co_await prepare_change_once(watcher, change, options);
    if (prepared.ok()) co_return change;
    if (attempt == kAttempts || !may_be_stale_metadata(prepared.error().code)) co_return prepared.error();
    co_await remote::pause(kBackoff);
  }
}

awaitable<Result<std::string>> preview_offsets(Watcher& watcher, cmd::PreviewOffsets preview) {
  const cmd::ResetOffsets reset{std::move(preview.group), std::move(preview.topic), std::move(preview.to)};
  std::vector<Command> commands(1, reset);
  const SafeguardOptions options;
  const Result<AdminChange> change = co_await prepare_change(watcher, std::move(commands), options);
  if (!change.ok()) co_return change.error();
  co_return new_offsets_table(reset, change.value().offsets);
}

}  // namespace hw::attach
