#include "core/scenario/compare/grid_failures.h"

#include <algorithm>
#include <map>
#include <set>

#include "core/base/search.h"

namespace hw::scenario {
namespace {

struct FailureTargets {
  BrokerId leader = kNoBroker;
  /// The first partition of that leader, and its followers.
  TopicPartition partition;
  std::vector<BrokerId> followers;
  /// The followers of all its partitions.
  std::set<BrokerId> all_followers;
  /// It is empty unless a rack fails. The leader is then in it, if it has any.
  std::string rack;
  /// The leader takes a few records in this time, also under a light load.
  Duration some_writes;
};

/// A producer without keys stays with one partition for long, and a failure elsewhere would seem harmless.
std::vector<Slot> written_partitions(const World& world, const Topic& topic) {
  std::vector<Slot> slots = topic.slots;
  std::erase_if(slots, [&world](Slot slot) {
    const Replica* leader = world.replica(world.meta.partition(slot).now().leader, slot);
    return leader == nullptr || leader->log.size_bytes() == 0;
  });
  return slots.empty() ? topic.slots : slots;
}

/// Of equal values, the lowest key wins.
template <class Key, class Value>
Key highest(const std::map<Key, Value>& values) {
  return std::ranges::max_element(values, {}, &std::pair<const Key, Value>::second)->first;
}

struct RackWeight {
  bool holds_quorum = false;
  /// The most replicas that one partition has in the rack, and how many partitions have that many.
  std::pair<std::ptrdiff_t, int> replicas;
  int leaders = 0;
  auto operator<=>(const RackWeight&) const = default;
};

RackWeight weight_of(const World& world, const std::vector<Slot>& slots, const std::string& rack) {
  RackWeight weight;
  const auto& controllers = world.quorum.controllers;
  const auto is_inside = [&](BrokerId id) { return world.broker(id) != nullptr && world.broker(id)->rack == rack; };
  const auto voters = count_if(
      controllers, [&](const ControllerNode& node) { return node.combined ? is_inside(BrokerId{node.id}) : node.rack == rack; });
  weight.holds_quorum = voters > 0 && 2 * voters >= std::ssize(controllers);
  for (const Slot slot : slots) {
    const PartitionState& state = world.meta.partition(slot).now();
    const std::ptrdiff_t inside = count_if(state.replicas, is_inside);
    if (inside > weight.replicas.first) weight.replicas = {inside, 0};
    weight.replicas.second += inside == weight.replicas.first ? 1 : 0;
    weight.leaders += is_inside(state.leader) ? 1 : 0;
  }
  return weight;
}

/// The isolation of a producer's own rack would stop its writes with any settings.
std::string worst_rack(const World& world, const std::vector<Slot>& slots, bool spares_producers) {
  std::map<std::string, RackWeight> racks;
  for (const Broker& broker : world.brokers)
    if (!broker.rack.empty() && !racks.contains(broker.rack)) racks[broker.rack] = weight_of(world, slots, broker.rack);
  for (const Producer& producer : world.producers)
    if (spares_producers && racks.size() > 1) racks.erase(producer.settings->rack);
  return racks.empty() ? std::string() : highest(racks);
}

FailureTargets targets_in(const World& world, const Topic& topic, api::GridColumn column) {
  const std::vector<Slot> slots = written_partitions(world, topic);
  FailureTargets targets;
  if (column >= api::GridColumn::lost_rack) targets.rack = worst_rack(world, slots, column == api::GridColumn::isolated_rack);
  std::map<BrokerId, std::pair<bool, int>> leaders;
  for (const Slot slot : slots) {
    const Broker* leader = world.broker(world.meta.partition(slot).now().leader);
    if (leader != nullptr)
      leaders[leader->id] = {!targets.rack.empty() && leader->rack == targets.rack, leaders[leader->id].second + 1};
  }
  if (leaders.empty()) return targets;
  targets.leader = highest(leaders);
  for (const Slot slot : slots) {
    const PartitionState& state = world.meta.partition(slot).now();
    if (state.leader != targets.leader) continue;
    std::vector<BrokerId> followers = state.replicas;
    std::erase(followers, state.leader);
    targets.all_followers.insert(followers.begin(), followers.end());
    if (targets.partition.topic.v >= 0) continue;
    targets.partition = world.meta.partition(slot).tp;
    targets.followers = std::move(followers);
  }
  double rate = 0;
  for (const Producer& producer : world.producers) rate += producer.topic == topic.name ? producer.settings->rate : 0;
  const double seconds = 3 * static_cast<double>(slots.size()) / std::max(rate, 0.01);
  targets.some_writes = secs(static_cast<std::int64_t>(std::clamp(seconds, 2.0, 20.0)));
  return targets;
}

/// Collects the commands of a failure, as a scenario lists them.
class FailureWriter {
 public:
  explicit FailureWriter(Time start) { failure_.end = start; }
  void run(Command command) { failure_.lines.push_back({failure_.end, std::move(command)}); }
  void broker(cmd::BrokerVerb verb, BrokerId id, std::int64_t lost_records = 0) { run(cmd::BrokerAction{verb, id, lost_records}); }
  void lag(const std::set<BrokerId>& brokers, Duration delay) {
    for (const BrokerId id : brokers) run(cmd::LagBroker{id, delay});
  }
  void advance(Duration span) { failure_.end = failure_.end + span; }
  GridFailure take() && { return std::move(failure_); }

 private:
  GridFailure failure_;
};

void write_failure(FailureWriter& out, api::GridColumn column, const FailureTargets& targets, Duration reaction) {
  using enum api::GridColumn;
  using enum cmd::BrokerVerb;
  switch (column) {
    case own_run:
    case no_failure:
      return out.advance(targets.some_writes);
    case rolling_restart:
      out.run(cmd::RollingRestart{});
      return out.advance(secs(1));
    case brief_pause:
      out.broker(pause, targets.leader);
      out.advance(secs(3));
      out.broker(resume, targets.leader);
      return out.advance(secs(2));
    case slow_follower:
      out.lag({targets.followers.front()}, millis(800));
      out.advance(targets.some_writes + secs(2));
      out.lag({targets.followers.front()}, {});
      return out.advance(secs(2));
    case killed_leader:
      out.broker(kill, targets.leader);
      break;
    case lagging_followers:
      out.lag(targets.all_followers, targets.some_writes * 2);
      out.advance(targets.some_writes);
      out.broker(kill, targets.leader);
      out.lag(targets.all_followers, {});
      break;
    case two_brokers:
      out.broker(kill, targets.leader);
      out.broker(kill, targets.followers.front());
      break;
    case last_replica:
      for (const BrokerId follower : targets.followers) {
        out.broker(stop, follower);
        out.advance(targets.some_writes);
      }
      out.broker(kill, targets.leader, 10);
      out.advance(secs(1));
      out.run(cmd::BrokerAction{start, std::nullopt});
      break;
    case lost_rack:
      out.run(cmd::RackAction{kill, targets.rack});
      break;
    case isolated_rack:
      out.run(cmd::RackLink::isolate({.rack = targets.rack}));
      break;
  }
  out.advance(reaction);
}

}  // namespace

Duration reaction_time(const World& world) { return world.config.session_timeout + secs(2); }

GridFailure failure_of(api::GridColumn column, const World& world, const std::string& topic) {
  using enum api::GridColumn;
  FailureTargets targets = targets_in(world, *world.meta.find(topic), column);
  if (targets.leader == kNoBroker) return {.impossible = "grid.not_run.no_leader"_msg};
  if (column == two_brokers && targets.followers.empty()) {
    const Broker* other = first_where(world.brokers, [&targets](const Broker& broker) { return broker.id != targets.leader; });
    if (other == nullptr) return {.impossible = "grid.not_run.one_broker"_msg};
    targets.followers.push_back(other->id);
  }
  if ((column == slow_follower || column == lagging_followers) && targets.followers.empty())
    return {.impossible = "grid.not_run.no_follower"_msg};
  FailureWriter out(world.now() + millis(1));
  // A pause is worst just before the next heartbeat, because the silence has begun with the last one.
  if (column == brief_pause) out.advance(std::max(Duration{}, world.config.heartbeat_interval - millis(50)));
  write_failure(out, column, targets, reaction_time(world));
  GridFailure failure = std::move(out).take();
  failure.partition = targets.partition;
  if (column != no_failure && column != rolling_restart && column != slow_follower) failure.times_out = targets.leader;
  return failure;
}

}  // namespace hw::scenario
