#include "core/cluster/top/operations.h"

#include <algorithm>
#include <span>

#include "core/base/search.h"
#include "core/cluster/broker/broker.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/controller/controller_parts.h"
#include "core/cluster/quorum/quorum.h"
#include "core/cluster/replica/log_dirs.h"
#include "core/cluster/settings/config_catalog.h"
#include "core/cluster/world/members.h"
#include "core/cluster/world/views.h"
#include "core/cluster/zookeeper/zookeeper.h"
#include "core/planner/replica_planner.h"

namespace hw::operations {
namespace {

constexpr Duration kPollInterval = millis(500);
/// Moving a part of the partitions at a time limits the load, and leaves something to cancel.
constexpr std::size_t kBalanceBatches = 10;

Error refusal(Text text) { return {ErrorCode::INVALID_REQUEST, std::move(text)}; }

EventSeq report_step(World& world, EventTone tone, TextId title, Texts args = {}) {
  return report(world, {.kind = EventKind::operation, .tone = tone, .title = title, .args = std::move(args)});
}

void poll_later(World& world) {
  Operations& operations = world.operations;
  if ((operations.restart || operations.balance) && !std::exchange(operations.is_polling, true))
    schedule(world, kPollInterval, timer::operation_check());
}

bool are_all_isrs_full(const World& world) {
  return all_of(world.meta.partitions(), [](const Partition& partition) {
    if (partition.deleted) return true;
    const PartitionState& state = partition.now();
    return state.leader != kNoBroker && state.isr.size() == state.replicas.size();
  });
}

/// Without the wait, the next broker stops as soon as the new process of the last one has been launched.
bool may_go_on(const World& world, const RestartProgress& restart) {
  const bool is_last = restart.begun == restart.order.size();
  if (restart.begun > 0) {
    const Broker& previous = *world.broker(restart.order[restart.begun - 1]);
    if (previous.generation == restart.generation) return false;
    const bool serves = previous.state == ProcessState::running && !previous.fenced;
    if (!serves && belongs(world, previous) && (restart.waits_for_isr || is_last)) return false;
  }
  return !restart.waits_for_isr || are_all_isrs_full(world);
}

bool has_ephemeral_storage(const World& world, BrokerId id) {
  const auto ids = world.static_settings.find("highwater.ephemeral.brokers");
  return ids != world.static_settings.end() && is_among(split_config_list(ids->second), std::to_string(id.v));
}

/// The broker with ephemeral storage that the restart has stopped and not yet started, or null.
Broker* awaiting_new_pod(World& world, const RestartProgress& restart) {
  Broker* broker = restart.begun == 0 ? nullptr : world.broker(restart.order[restart.begun - 1]);
  if (broker == nullptr || restart.generation < 0 || !has_ephemeral_storage(world, broker->id)) return nullptr;
  // The end of a process begins a generation too.
  const bool has_ended = broker->generation == restart.generation + 1 && !broker->process_alive();
  return broker->generation == restart.generation || has_ended ? broker : nullptr;
}

void continue_restart(World& world, RestartProgress& restart) {
  if (Broker* broker = awaiting_new_pod(world, restart); broker != nullptr && !broker->process_alive()) {
    const CauseScope scope(world, restart.event);
    (void)log_dirs::replace_disks(world, *broker);
    (void)broker::act(world, *broker, cmd::BrokerVerb::start, 0);
  }
  if (!may_go_on(world, restart)) return;
  const CauseScope scope(world, restart.event);
  if (restart.begun == restart.order.size()) {
    report_step(world, EventTone::good, "rolling_restart.complete"_msg);
    return world.operations.restart.reset();
  }
  Broker& next = *world.broker(restart.order[restart.begun]);
  // A paused process would not act on the signal.
  if (next.state == ProcessState::paused) return;
  ++restart.begun;
  restart.generation = belongs(world, next) ? next.generation : -1;
  if (restart.generation < 0) return;
  // The stop is refused if the broker is down already.
  (void)broker::act(world, next, cmd::BrokerVerb::stop, 0);
  // A disk can be replaced only once the process has ended.
  if (!has_ephemeral_storage(world, next.id)) (void)broker::act(world, next, cmd::BrokerVerb::start, 0);
}

bool is_reassigning(const Partition& partition) { return !partition.deleted && partition.now().is_reassigning(); }

cmd::PartitionName name_of_slot(const World& world, Slot slot) {
  const TopicPartition tp = world.meta.partition(slot).tp;
  return {world.meta.topic(tp.topic).name, tp.partition.v};
}

std::span<const PartitionMove> running_moves(const BalanceProgress& balance) {
  return std::span(balance.moves).subspan(balance.done, balance.begun - balance.done);
}

void start_batch(World& world, BalanceProgress& balance) {
  const std::size_t size = (balance.counted + kBalanceBatches - 1) / kBalanceBatches;
  balance.begun = balance.done < balance.counted ? std::min(balance.counted, balance.done + size) : balance.moves.size();
  for (const PartitionMove& move : running_moves(balance)) {
    const Partition& partition = world.meta.partition(move.slot);
    if (!partition.deleted && partition.now().replicas == move.from)
      (void)controller::reassign(world, {name_of_slot(world, move.slot), move.to, balance.throttle_bytes_per_s, {}});
  }
}

/// Returns whether the controller was asked for something.
bool continue_balance(World& world, BalanceProgress& balance) {
  const CauseScope scope(world, balance.event);
  if (balance.done == balance.begun) {
    start_batch(world, balance);
    return true;
  }
  const auto is_running = [&world](const PartitionMove& move) { return is_reassigning(world.meta.partition(move.slot)); };
  if (any_of(running_moves(balance), is_running)) return false;
  for (const PartitionMove& move : running_moves(balance)) {
    const Partition& partition = world.meta.partition(move.slot);
    if (partition.deleted || partition.now().replicas != move.to) {
      ++balance.skipped;
    } else {
      controller::elect_one(world, move.slot, cmd::ElectionKind::preferred);
    }
  }
  balance.done = balance.begun;
  if (balance.done < balance.moves.size()) return true;
  report_step(world, EventTone::good, balance.skipped > 0 ? "balance.complete_in_part"_msg : "balance.complete"_msg,
              {std::to_string(balance.skipped)});
  world.operations.balance.reset();
  return true;
}

std::string cancel_balance(World& world, const BalanceProgress& balance) {
  const CauseScope scope(world, report_step(world, EventTone::notice, "balance.cancelled"_msg));
  const std::size_t moved = moved_partitions(world, balance);
  std::string output;
  for (const PartitionMove& move : running_moves(balance)) {
    if (!is_reassigning(world.meta.partition(move.slot))) continue;
    if (const Status cancelled = controller::reassign(world, {name_of_slot(world, move.slot), {}, {}, {}}); !cancelled)
      output += cancelled.error().text.english() + '\n';
  }
  output += english("console.balance.cancelled"_msg, moved, balance.counted);
  world.operations.balance.reset();
  return output;
}

void throttle_balance(World& world, BalanceProgress& balance, std::optional<std::int64_t> bytes_per_s) {
  balance.throttle_bytes_per_s = bytes_per_s;
  report_step(world, EventTone::notice, bytes_per_s ? "balance.throttled"_msg : "balance.unthrottled"_msg,
              {shown(ByteCount{bytes_per_s.value_or(0)})});
  for (const PartitionMove& move : running_moves(balance)) {
    const Partition& partition = world.meta.partition(move.slot);
    world.controller.throttles.erase(partition.tp);
    if (bytes_per_s && is_reassigning(partition)) world.controller.throttles[partition.tp] = *bytes_per_s;
  }
}

}  // namespace

std::size_t moved_partitions(const World& world, const BalanceProgress& balance) {
  const auto is_complete = [&world](const PartitionMove& move) {
    const Partition& partition = world.meta.partition(move.slot);
    return !partition.deleted && !is_reassigning(partition) && partition.now().replicas == move.to;
  };
  const auto in_batch = static_cast<std::size_t>(count_if(running_moves(balance), is_complete));
  return std::min(balance.done + in_batch, balance.counted);
}

Status restart(World& world, const cmd::RollingRestart& command) {
  std::optional<RestartProgress>& restart = world.operations.restart;
  if (command.cancel != restart.has_value())
    return refusal(restart ? "rolling_restart.error.in_progress"_msg : "rolling_restart.error.not_in_progress"_msg);
  if (command.cancel) {
    if (awaiting_new_pod(world, *restart) != nullptr) {
      // The pod is already being replaced, so the restart ends after this broker.
      restart->order.resize(restart->begun);
      report_step(world, EventTone::notice, "rolling_restart.cancelled"_msg);
      return Done{};
    }
    restart.reset();
    report_step(world, EventTone::notice, "rolling_restart.cancelled"_msg);
    return Done{};
  }
  RestartProgress& begun = restart.emplace(RestartProgress{.waits_for_isr = command.waits_for_isr});
  for (const Broker& broker : world.brokers)
    if (belongs(world, broker)) begun.order.push_back(broker.id);
  // The broker that is also the controller comes last, so that the controller moves only once.
  const BrokerId controller = world.zookeeper.exists ? world.zookeeper.controller : BrokerId{world.quorum.active};
  if (std::erase(begun.order, controller) > 0) begun.order.push_back(controller);
  begun.event = report_step(world, EventTone::notice,
                            command.waits_for_isr ? "rolling_restart.started"_msg : "rolling_restart.started_without_wait"_msg);
  continue_restart(world, begun);
  poll_later(world);
  return Done{};
}

namespace {

bool is_in_scope(const cmd::ReassignPlan& scope, BrokerId id) { return scope.brokers.empty() || contains(scope.brokers, id); }

Status check_scope(const World& world, const cmd::ReassignPlan& scope) {
  for (const BrokerId id : scope.brokers)
    if (!world.meta.active(id)) return refusal(Text::of("balance.error.broker_unavailable"_msg, id.v));
  for (const std::string& topic : scope.topics)
    if (world.meta.find(topic) == nullptr) return refusal(Text::of("topic.replication.error.no_such_topic"_msg, topic));
  return Done{};
}

Status check_movable(const World& world, const cmd::ReassignPlan& scope, const Partition& partition) {
  if (is_reassigning(partition))
    return refusal(Text::of("topic.replication.error.reassignment_in_progress"_msg, world.meta.name_of(partition.tp)));
  // A reassignment completes only when its replicas are in sync.
  const auto is_ready = [&](BrokerId id) { return !is_in_scope(scope, id) || world.meta.active(id); };
  if (partition.now().leader != kNoBroker && all_of(partition.now().replicas, is_ready)) return Done{};
  return refusal(Text::of("balance.error.replica_down"_msg, world.meta.name_of(partition.tp)));
}

}  // namespace

Result<std::vector<PartitionMove>> plan_balance(const World& world, const cmd::ReassignPlan& scope) {
  if (const Status valid = check_scope(world, scope); !valid) return valid.error();
  api::ReplicaPlanner planner;
  for (const BrokerRegistration& broker : world.meta.brokers) {
    const bool is_available = broker.registered && broker.active() && !is_cordoned(world, broker.id);
    planner.add_broker(broker.id, broker.rack, is_available && is_in_scope(scope, broker.id));
  }
  std::vector<api::PlannedPartition> partitions;
  std::vector<Slot> slots;
  for (const Topic& topic : world.meta.topics()) {
    if (topic.deleted || (!scope.topics.empty() && !is_among(scope.topics, topic.name))) continue;
    for (const Slot slot : topic.slots) {
      const Partition& partition = world.meta.partition(slot);
      if (const Status movable = check_movable(world, scope, partition); !movable) return movable.error();
      const PartitionState& state = partition.now();
      planner.add_partition(state.replicas);
      partitions.push_back({static_cast<std::size_t>(topic.index.v), topic.internal, state.replicas, state.replicas});
      slots.push_back(slot);
    }
  }
  for (api::PlannedPartition& partition : partitions) {
    for (std::size_t i = 0; i < partition.replicas.size(); ++i) {
      if (!is_in_scope(scope, partition.replicas[i]) && !planner.replace(partition.replicas, i))
        return refusal(Text::of("balance.error.too_few_brokers"_msg, partition.replicas.size()));
    }
  }
  planner.balance(partitions);
  std::vector<PartitionMove> moves;
  for (std::size_t i = 0; i < partitions.size(); ++i)
    if (partitions[i].replicas != partitions[i].before) moves.push_back({slots[i], partitions[i].before, partitions[i].replicas});
  return moves;
}

std::string nothing_to_move(const World& world, const cmd::ReassignPlan& scope) {
  std::int64_t led_elsewhere = 0;
  for (const Topic& topic : world.meta.topics()) {
    if (topic.deleted || (!scope.topics.empty() && !is_among(scope.topics, topic.name))) continue;
    led_elsewhere += count_if(topic.slots, [&world](Slot slot) {
      const PartitionState& state = world.meta.partition(slot).now();
      return state.leader != state.replicas.front();
    });
  }
  return led_elsewhere == 0 ? english("console.balance.nothing_to_move"_msg)
                            : english("console.balance.only_leaders"_msg, led_elsewhere);
}

Result<std::string> balance(World& world, const cmd::Balance& command) {
  std::optional<BalanceProgress>& balance = world.operations.balance;
  if (command.cancel) return balance ? Result(cancel_balance(world, *balance)) : refusal("balance.error.not_in_progress"_msg);
  if (command.throttle_bytes_per_s.value_or(1) < 1) return refusal("topic.replication.error.throttle"_msg);
  if (balance) {
    throttle_balance(world, *balance, command.throttle_bytes_per_s);
    return std::string();
  }
  for (const Broker& broker : world.brokers)
    if (broker.state == ProcessState::starting) return refusal(Text::of("balance.error.broker_starting"_msg, broker.id.v));
  Result<std::vector<PartitionMove>> plan = plan_balance(world, {});
  if (!plan) return plan.error();
  if (plan.value().empty()) return nothing_to_move(world, {});
  BalanceProgress& begun =
      balance.emplace(BalanceProgress{.moves = std::move(plan.value()), .throttle_bytes_per_s = command.throttle_bytes_per_s});
  const auto is_of_user = [&world](const PartitionMove& move) {
    return !world.meta.topic(world.meta.partition(move.slot).tp.topic).internal;
  };
  const std::size_t internal = std::ranges::stable_partition(begun.moves, is_of_user).size();
  begun.counted = internal == begun.moves.size() ? internal : begun.moves.size() - internal;
  std::int64_t copies = 0;
  for (const PartitionMove& move : std::span(begun.moves).first(begun.counted))
    copies += count_if(move.to, [&move](BrokerId id) { return !contains(move.from, id); });
  const Text title(begun.counted < begun.moves.size() ? "balance.started_with_internal"_msg : "balance.started"_msg,
                   {std::to_string(begun.counted), std::to_string(copies), std::to_string(internal)});
  begun.event = report_step(world, EventTone::notice, title.id(), title.args());
  continue_balance(world, begun);
  poll_later(world);
  return title.english() + '.';
}

void on_timer(World& world) {
  Operations& operations = world.operations;
  operations.is_polling = false;
  if (operations.restart) continue_restart(world, *operations.restart);
  const bool has_controller = quorum::can_decide(world).ok() && zookeeper::can_decide(world).ok();
  if (operations.balance && has_controller && continue_balance(world, *operations.balance)) quorum::decided(world);
  poll_later(world);
}

}  // namespace hw::operations
