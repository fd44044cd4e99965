// The injection rules that `check` adds to a run.
#include <array>

#include "core/scenario/check/check_incidents.h"

namespace hw::scenario {

Command random_injection(Random& random, const World& world) {
  struct Failure {
    const char* api;
    ErrorCode error;
  };
  // A real broker can return each of these at any time, so the clients' guarantees must hold in spite of them.
  static constexpr std::array<Failure, 12> kFailures = {{{"Produce", ErrorCode::NOT_LEADER_OR_FOLLOWER},
                                                         {"Produce", ErrorCode::REQUEST_TIMED_OUT},
                                                         {"Produce", ErrorCode::KAFKA_STORAGE_ERROR},
                                                         {"Produce", ErrorCode::UNKNOWN_SERVER_ERROR},
                                                         {"Fetch", ErrorCode::NOT_LEADER_OR_FOLLOWER},
                                                         {"Metadata", ErrorCode::LEADER_NOT_AVAILABLE},
                                                         {"ListOffsets", ErrorCode::OFFSET_NOT_AVAILABLE},
                                                         {"FindCoordinator", ErrorCode::COORDINATOR_NOT_AVAILABLE},
                                                         {"JoinGroup", ErrorCode::COORDINATOR_LOAD_IN_PROGRESS},
                                                         {"SyncGroup", ErrorCode::REBALANCE_IN_PROGRESS},
                                                         {"Heartbeat", ErrorCode::NOT_COORDINATOR},
                                                         {"OffsetCommit", ErrorCode::COORDINATOR_NOT_AVAILABLE}}};
  if (random.chance(0.2)) return cmd::Uninject{};
  const Failure& failure = kFailures[random.below(kFailures.size())];
  cmd::Inject inject;
  inject.api = failure.api;
  inject.effect = static_cast<cmd::Inject::Effect>(random.below(3));
  if (inject.effect == cmd::Inject::Effect::error) inject.error = failure.error;
  if (inject.effect == cmd::Inject::Effect::delay) inject.delay = millis(random.chance(0.5) ? 300 : 5000);
  if (random.chance(0.3)) inject.broker = world.brokers[random.below(world.brokers.size())].id;
  if (random.chance(0.3))
    inject.rate = 0.1;
  else
    inject.count = 1 + static_cast<std::int64_t>(random.below(5));
  inject.after = random.chance(0.5);
  return inject;
}

}  // namespace hw::scenario
