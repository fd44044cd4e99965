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

/// Of equal counts, the lowest key wins.
template <class Key>
Key most_frequent(const std::map<Key, int>& counts) {
  return std::ranges::max_element(counts, {}, &std::pair<const Key, int>::second)->first;
}

/// In the rack of a producer, an isolation would stop its writes with any settings.
std::string rack_to_fail(const World& world, const std::map<BrokerId, int>& leaders) {
  std::map<std::string, int> racks;
  for (const Broker& broker : world.brokers)
    if (!broker.rack.empty()) racks[broker.rack] += leaders.contains(broker.id) ? leaders.at(broker.id) : 0;
  for (const Producer& producer : world.producers)
    if (racks.size() > 1) racks.erase(producer.settings->rack);
  return racks.empty() ? std::string() : most_frequent(racks);
}

FailureTargets targets_in(const World& world, const Topic& topic) {
  const std::vector<Slot> slots = written_partitions(world, topic);
  std::map<BrokerId, int> leaders;
  for (const Slot slot : slots) ++leaders[world.meta.partition(slot).now().leader];
  FailureTargets targets{.leader = most_frequent(leaders), .rack = rack_to_fail(world, leaders)};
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
  FailureTargets targets = targets_in(world, *world.meta.find(topic));
  if (column == two_brokers && targets.followers.empty()) {
    const Broker* other = first_where(world.brokers, [&targets](const Broker& broker) { return broker.id != targets.leader; });
    if (other == nullptr) return {.impossible = "grid.not_run.one_broker"_msg};
    targets.followers.push_back(other->id);
  }
  if ((column == slow_follower || column == lagging_followers) && targets.followers.empty())
    return {.impossible = "grid.not_run.no_follower"_msg};
  FailureWriter out(world.now());
  write_failure(out, column, targets, reaction_time(world));
  GridFailure failure = std::move(out).take();
  failure.partition = targets.partition;
  return failure;
}

}  // namespace hw::scenario
