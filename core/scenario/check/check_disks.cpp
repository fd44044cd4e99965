// The random log directories, disk failures and throttles of `check`.
#include <string>
#include <vector>

#include <fmt/format.h>

#include "core/scenario/check/check_incidents.h"

namespace hw::scenario {
namespace {

/// These rates are low enough to hold back the small logs of a random run.
std::int64_t random_throttle_rate(Random& random) { return random.chance(0.5) ? 200 : 5000; }

Command random_throttled_reassignment(Random& random, const World& world, const Topic& topic) {
  cmd::Reassign command;
  command.partition = {topic.name, static_cast<std::int32_t>(random.below(topic.slots.size()))};
  for (const Broker& broker : world.brokers) command.replicas.push_back(broker.id);
  random.shuffle(command.replicas);
  command.replicas.resize(1 + random.below(command.replicas.size()));
  command.throttle_bytes_per_s = random_throttle_rate(random);
  return command;
}

/// A throttle needs a list of replicas and a rate. This sets the one that is missing.
Command random_throttle_setting(Random& random, const Topic& topic) {
  const char* side = random.chance(0.5) ? "leader" : "follower";
  const std::string list = fmt::format("{}.replication.throttled.replicas", side);
  if (!topic.config.overrides.contains(list)) return cmd::SetTopic{topic.name, list, "*"};
  return cmd::SetBroker{std::nullopt, fmt::format("{}.replication.throttled.rate", side),
                        std::to_string(random_throttle_rate(random))};
}

}  // namespace

void add_random_disk_settings(Random& random, cmd::CreateCluster& cluster) {
  if (random.chance(0.8)) cluster.settings["log.dirs"] = random.chance(0.7) ? "/d1,/d2" : "/d1,/d2,/d3";
  if (random.chance(0.3)) cluster.settings["log.dir.failure.timeout.ms"] = "4000";
  if (random.chance(0.3)) cluster.settings["replication.quota.window.num"] = "3";
}

Command random_disk_fault(Random& random, const World& world) {
  // A replaced disk excuses lost records for the rest of the run, so it is the rarest choice.
  for (const Broker& broker : world.brokers) {
    if (!broker.process_alive() && random.chance(0.2)) return cmd::BrokerAction{cmd::BrokerVerb::start, broker.id, 0, true};
  }
  std::vector<const Topic*> topics;
  for (const Topic& topic : world.meta.topics()) {
    if (!topic.deleted && !topic.internal) topics.push_back(&topic);
  }
  if (!topics.empty() && random.chance(0.4)) {
    const Topic& topic = *topics[random.below(topics.size())];
    return random.chance(0.5) ? random_throttled_reassignment(random, world, topic) : random_throttle_setting(random, topic);
  }
  const Broker& broker = world.brokers[random.below(world.brokers.size())];
  return cmd::FailDisk{broker.id, broker.disks.dirs[random.below(broker.disks.dirs.size())].path};
}

}  // namespace hw::scenario
