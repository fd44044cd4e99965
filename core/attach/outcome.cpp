#include "core/attach/outcome.h"

#include <algorithm>
#include <chrono>

#include "core/attach/offset_reset.h"
#include "core/base/secrets.h"
#include "core/remote/connection.h"
#include "core/remote/coroutines.h"

namespace hw::attach {
namespace {

using boost::asio::awaitable;
using OutcomeCheck = Result<CheckedOutcome>;

Text topic_finding(const remote::Seen& metadata, const std::string& topic) {
  if (!metadata.topics.contains(topic)) return Text::of("attach.check.topic_absent"_msg, topic);
  return Text::of("attach.check.topic_present"_msg, topic, partition_count(metadata, topic));
}

CheckedOutcome election_outcome(const cmd::Elect& elect, const remote::Seen& now) {
  std::size_t asked = 0;
  std::size_t elected = 0;
  for (const auto& [name, topic] : now.topics) {
    for (std::int32_t number = 0; const remote::SeenPartition* p = partition_in(now, name, number); ++number) {
      if (elect.partition && number != *elect.partition) continue;
      ++asked;
      const bool is_preferred = !p->replicas.empty() && p->leader == p->replicas.front();
      if (elect.kind == cmd::ElectionKind::preferred ? is_preferred : p->leader != kNoBroker) ++elected;
    }
  }
  return {asked > 0 && elected == asked, Text::of("attach.check.leaders"_msg, elected, asked)};
}

OutcomeCheck metadata_outcome(const AdminChange& change, const remote::Seen& now) {
  const Command& command = change.commands.front();
  if (const auto* c = get_if<cmd::TopicDelete>(&command))
    return CheckedOutcome{!now.topics.contains(c->name), topic_finding(now, c->name)};
  if (const auto* c = get_if<cmd::TopicAlter>(&command)) {
    return CheckedOutcome{partition_count(now, c->name) == c->partitions, topic_finding(now, c->name)};
  }
  if (const auto* c = get_if<cmd::TopicCreate>(&command)) {
    if (change.metadata.topics.contains(c->name) && !c->if_not_exists) {
      return Error{ErrorCode::TOPIC_ALREADY_EXISTS, Text::of("attach.check.topic_existed"_msg, c->name)};
    }
    return CheckedOutcome{now.topics.contains(c->name), topic_finding(now, c->name)};
  }
  if (const auto* c = get_if<cmd::Elect>(&command)) return election_outcome(*c, now);
  return Error{ErrorCode::INVALID_REQUEST, "attach.error.command_unsupported"_msg};
}

OutcomeCheck config_outcome(const ConfigChange& configs, const DynamicConfigs& current) {
  CheckedOutcome out{true, {}};
  std::string unreadable;
  for (const auto& [key, wanted] : configs.settings) {
    const auto found = current.find(key);
    const bool is_set = found != current.end();
    if (is_set && wanted && !found->second) {
      unreadable = key;
      continue;
    }
    out.applied = out.applied && (is_set ? wanted && found->second == wanted : !wanted);
    Text finding = Text::of("attach.check.config_not_set"_msg, key);
    if (is_set) finding = key + '=' + (found->second && !is_secret_key(key) ? *found->second : std::string(kHiddenValue));
    out.finding = out.finding.empty() ? finding : Text::of("{0}; {1}"_msg, out.finding, finding);
  }
  if (!out.applied || unreadable.empty()) return out;
  return Error{ErrorCode::INVALID_CONFIG, Text::of("attach.check.config_unreadable"_msg, unreadable)};
}

CheckedOutcome reassignment_outcome(const AdminChange& change, const remote::Seen& now, const ReassignmentTargets& running) {
  std::size_t matching = 0;
  bool cancels = false;
  for (const Command& command : change.commands) {
    const cmd::Reassign& move = *get_if<cmd::Reassign>(&command);
    const auto target = running.find({move.partition.topic, move.partition.partition});
    const remote::SeenPartition* partition = partition_in(now, move.partition.topic, move.partition.partition);
    cancels = move.replicas.empty();
    if (target != running.end()) {
      if (target->second == move.replicas) ++matching;
    } else if (cancels || (partition != nullptr && partition->replicas == move.replicas)) {
      ++matching;
    }
  }
  const TextId finding = cancels ? "attach.check.not_reassigning"_msg : "attach.check.replicas"_msg;
  return {matching == change.commands.size(), Text::of(finding, matching, change.commands.size())};
}

awaitable<OutcomeCheck> check_committed_offsets(Watcher& watcher, const remote::Seen& now, const cmd::ResetOffsets& reset,
                                                const PartitionOffsets& wanted) {
  const Result<GroupAtCoordinator> group = co_await find_consumer_group(watcher, now, reset.group);
  if (!group.ok()) co_return group.error();
  const Result<PartitionOffsets> committed = co_await read_committed_offsets(*group.value().coordinator, reset.group, reset.topic);
  if (!committed.ok()) co_return committed.error();
  std::size_t matching = 0;
  for (const auto& [partition, offset] : committed.value()) {
    if (wanted.contains(partition) && wanted.at(partition) == offset) ++matching;
  }
  co_return CheckedOutcome{matching == wanted.size(), Text::of("attach.check.committed_offsets"_msg, matching, wanted.size())};
}

awaitable<OutcomeCheck> check_log_start(Watcher& watcher, const remote::Seen& now, const cmd::PartitionName& name,
                                        std::int64_t wanted) {
  const std::optional<std::int32_t> partition = name.partition;
  const Result<PartitionOffsets> starts = co_await read_offsets_at(watcher, now, name.topic, partition, remote::kEarliestTimestamp);
  if (!starts.ok()) co_return starts.error();
  const std::int64_t start = starts.value().at(name.partition);
  co_return CheckedOutcome{wanted >= 0 && start >= wanted,
                           Text::of("attach.check.log_start"_msg, name.topic, name.partition, start)};
}

awaitable<OutcomeCheck> check_outcome_once(Watcher& watcher, const AdminChange& change) {
  const Result<remote::Seen> metadata = co_await read_metadata_for(watcher, change.commands);
  if (!metadata.ok()) co_return metadata.error();
  const remote::Seen& now = metadata.value();
  const Command& first = change.commands.front();
  if (const auto* c = get_if<cmd::ResetOffsets>(&first))
    co_return co_await check_committed_offsets(watcher, now, *c, change.offsets);
  if (const auto* c = get_if<cmd::DeleteRecords>(&first)) {
    co_return co_await check_log_start(watcher, now, c->partition, change.offsets.at(c->partition.partition));
  }
  if (holds_alternative<cmd::Reassign>(first)) {
    const Result<AdminConnection> controller = co_await controller_connection(watcher, now);
    if (!controller.ok()) co_return controller.error();
    const Result<ReassignmentTargets> running = co_await read_reassignments(*controller.value());
    if (!running.ok()) co_return running.error();
    co_return reassignment_outcome(change, now, running.value());
  }
  const std::optional<ConfigChange> configs = config_change_of(change.commands);
  if (!configs) co_return metadata_outcome(change, now);
  const auto* set_broker = get_if<cmd::SetBroker>(&first);
  const BrokerId owner = set_broker == nullptr ? kNoBroker : set_broker->broker.value_or(kNoBroker);
  const Result<AdminConnection> broker = co_await admin_connection(watcher, owner);
  if (!broker.ok()) co_return broker.error();
  const Result<DynamicConfigs> current = co_await read_dynamic_configs(*broker.value(), *configs);
  if (!current.ok()) co_return current.error();
  co_return config_outcome(*configs, current.value());
}

}  // namespace

awaitable<CheckedOutcome> check_outcome(Watcher& watcher, const AdminChange& change) {
  // A change reaches the brokers a moment after the controller has committed it.
  constexpr Duration kBetweenChecks = millis(250);
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(2);
  for (;;) {
    const bool is_last = std::chrono::steady_clock::now() >= deadline;
    const OutcomeCheck found = co_await check_outcome_once(watcher, change);
    if (found.ok() && found.value().applied) {
      co_return CheckedOutcome{true, Text::of("attach.outcome.applied"_msg, found.value().finding)};
    }
    if (is_last && found.ok()) co_return CheckedOutcome{false, Text::of("attach.outcome.not_applied"_msg, found.value().finding)};
    if (is_last) co_return CheckedOutcome{false, Text::of("attach.outcome.check_failed"_msg, found.error().text)};
    co_await remote::pause(kBetweenChecks);
  }
}

}  // namespace hw::attach
