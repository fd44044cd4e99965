#include "core/cluster/replica/cleaner.h"

#include <algorithm>
#include <string>

#include "core/base/search.h"
#include "core/cluster/replica/cleaning.h"
#include "core/cluster/replica/idle.h"
#include "core/cluster/replica/retention.h"
#include "core/cluster/world/broker_settings.h"

namespace hw::cleaner {
namespace {

LogConfig config_of(const World& world, const Broker& broker, const Replica& r) { return broker_settings::of_log(world, broker, r.tp.topic); }

/// Part of it is closed and was never looked at.
bool is_dirty(const World& world, const Replica& r) {
  const std::vector<LogSegment>& segments = r.log.segments();
  return r.hosted && segments.size() > 1 && segments.back().base > r.log.cleaned() && !world.meta.topic(r.tp.topic).internal;
}

/// What one look at a log finds (LogToClean).
struct Dirt {
  Offset from, until;
  std::int64_t clean_bytes = 0, dirty_bytes = 0;
  bool overdue = false;
  /// In millionths.
  std::int64_t ratio() const { return static_cast<std::int64_t>(1e6 * static_cast<double>(dirty_bytes) / static_cast<double>(clean_bytes + dirty_bytes)); }
};

// LogCleanerManager.cleanableOffsets, maxCompactionDelay.
Dirt look(const World& world, const PartitionLog& log, const LogConfig& config) {
  Dirt dirt;
  dirt.from = log.cleaned();
  dirt.until = log.start();
  const std::vector<LogSegment>& segments = log.segments();
  // Only whole segments, none that is being written to, none with records that are not decided, none with one that is too young.
  for (std::size_t i = 0; i + 1 < segments.size(); ++i) {
    const LogSegment& segment = segments[i];
    const Offset end = segments[i + 1].base;
    const bool dirty = end > dirt.from;
    if (end > log.last_stable_offset()) break;
    if (dirty && config.compaction_lag_min_ms > 0 && (world.now() - segment.newest).ms() < config.compaction_lag_min_ms) break;
    dirt.until = end;
    (dirty ? dirt.dirty_bytes : dirt.clean_bytes) += segment.bytes;
    dirt.overdue = dirt.overdue || (dirty && (world.now() - segment.first).ms() > config.compaction_lag_max_ms);
  }
  return dirt;
}

void clean(World& world, Broker& broker, Replica& r) {
  const LogConfig config = config_of(world, broker, r);
  if (!config.compact) return;
  const Dirt dirt = look(world, r.log, config);
  if (dirt.dirty_bytes == 0 || (!dirt.overdue && dirt.ratio() <= config.dirty_ratio)) return;
  idle::wake_for(world, broker, r);
  const Cleaned cleaned = clean_log(world, r.log, dirt.from, dirt.until, config);
  touch(world, r.tp);
  // Followers come to the same by themselves; one line for a partition is enough.
  if (const std::int64_t count = cleaned.before - cleaned.after; count > 0 && r.role == Replica::Role::leader)
    retention::report_cleanup(world, broker, r, count, "log.compacted"_msg, "log.compacted.superseded_or_expired"_msg,
                              {world.meta.name_of(r.tp), std::to_string(count), std::to_string(cleaned.before)});
}

}  // namespace

void plan(World& world, Broker& broker) {
  if (!broker.config.cleaner || !broker.working()) return;
  const auto may_be_cleaned = [&](const Replica& r) { return is_dirty(world, r) && config_of(world, broker, r).compact; };
  if (none_of(broker.replicas, may_be_cleaned)) return;
  // Its thread has looked every so often since the process began.
  const std::int64_t each = std::max<std::int64_t>(broker.config.cleaner_backoff.us, millis(1).us), since = (world.now() - broker.state_since).us;
  const Time when = broker.state_since + micros((since / each + 1) * each);
  if (broker.compaction <= when) return;
  broker.compaction = when;
  schedule_at(world, when, timer::of_process(world.place_of(broker.id), broker.generation, timer::Task::compaction));
}

void after_write(World& world, Broker& broker, const Replica& r) {
  if (broker.compaction == kNever && is_dirty(world, r)) plan(world, broker);
}

void on_timer(World& world, Broker& broker) {
  if (broker.compaction > world.now()) return;  // settings have changed, and it was done earlier
  broker.compaction = kNever;
  for (Replica& r : broker.replicas)
    if (is_dirty(world, r) && !broker.is_offline(r)) clean(world, broker, r);
  plan(world, broker);
}

}  // namespace hw::cleaner
