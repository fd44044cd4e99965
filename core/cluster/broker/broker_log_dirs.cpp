// How a broker reacts to a failed log directory (KIP-112, KIP-858).
#include <algorithm>
#include <utility>

#include "core/base/search.h"
#include "core/cluster/broker/broker.h"
#include "core/cluster/broker/broker_parts.h"
#include "core/cluster/replica/replica.h"
#include "core/cluster/settings/config_catalog.h"
#include "core/cluster/world/causes.h"

namespace hw::broker {
namespace {

/// KIP-112. This is not a row of rules.h, because a new row would change the state hashes in saved sessions.
constexpr Since<bool> kSurvivesLogDirFailure[] = {{true, {1, 0}}};

/// Without metadata.log.dir, the metadata log counts as being on a disk of its own.
bool lost_metadata_log(const World& world, const Broker& b) {
  const auto path = world.static_settings.find("metadata.log.dir");
  return world.preset.has(Rule::kraft) && path != world.static_settings.end() &&
         any_of(b.disks.dirs, [&](const LogDir& dir) { return dir.offline && dir.path == path->second; });
}

/// The controller must learn of the failure. If no heartbeat gets through, halting makes it move the leaders.
bool failed_to_report(const World& world, const Broker& b) {
  if (!b.disks.unreported_since || !world.preset.has(Rule::kraft)) return false;
  const Duration timeout = millis(std::min<std::int64_t>(
      config_number(broker_configs(), world.static_settings, "log.dir.failure.timeout.ms"), INT64_MAX / 2000));
  return world.now() - *b.disks.unreported_since >= timeout;
}

/// Empty if the broker can go on.
TextId reason_to_halt(const World& world, const Broker& b) {
  if (std::ranges::all_of(b.disks.dirs, &LogDir::offline)) return "broker.halted.no_log_dir"_msg;
  if (!at_age(kSurvivesLogDirFailure, world.preset)) return "broker.halted.any_log_dir"_msg;
  if (lost_metadata_log(world, b)) return "broker.halted.metadata_log_dir"_msg;
  if (failed_to_report(world, b)) return "broker.halted.failure_not_reported"_msg;
  return "";
}

}  // namespace

bool halts_for_log_dirs(World& world, Broker& b) {
  if (!b.has_offline_dir()) return false;
  const TextId because = reason_to_halt(world, b);
  if (because.empty()) return false;
  const CauseScope scope(world, causes::log_dirs(b));
  const bool restarts = b.start_again;
  finish_stop(world, b, ProcessState::stopped, false, EventReason::halted, because);
  if (restarts) start(world, b);
  return true;
}

void on_log_dir_failure(World& world, Broker& b) {
  if (!b.has_offline_dir() || halts_for_log_dirs(world, b)) return;
  for (Replica& r : b.replicas) {
    if (!b.is_offline(r)) continue;
    const CauseScope scope(world, b.disks.dirs[r.dir].event);
    replica::stop_serving(world, b, r);
  }
  if (!b.registered) return;
  if (!b.disks.unreported_since) b.disks.unreported_since = world.now();
  heartbeat_now(world, b);
}

}  // namespace hw::broker
