#include "core/cluster/replica/retention.h"

#include <algorithm>

#include "core/cluster/replica/idle.h"
#include "core/cluster/world/broker_settings.h"
#include "core/cluster/world/causes.h"

namespace hw::retention {
namespace {

// How many of the oldest segments may go: up to the first of which goes(segment, where the next begins) says no, and none with records
// that are not known to be committed (UnifiedLog.deletableSegments).
template <class Goes>
std::size_t deletable(const PartitionLog& log, Goes goes) {
  const std::vector<LogSegment>& segments = log.segments();
  std::size_t n = 0;
  while (n < segments.size()) {
    const Offset next = n + 1 < segments.size() ? segments[n + 1].base : log.end();
    if (next > log.high_watermark() || !goes(segments[n])) break;
    ++n;
  }
  return n;
}

// The last segment stays, though the log may start behind it (deleteLogStartOffsetBreachedSegments).
std::size_t below_start(const PartitionLog& log) {
  const std::vector<LogSegment>& segments = log.segments();
  std::size_t n = 0;
  while (n + 1 < segments.size() && segments[n + 1].base <= log.start()) ++n;
  return n;
}

// As much as retention.bytes stays, so the size may be above it by nearly a segment.
std::size_t too_large(const PartitionLog& log, const LogConfig& config) {
  std::int64_t over = log.size_bytes() - config.retention_bytes;
  if (config.retention_bytes < 0 || over < 0) return 0;
  return deletable(log, [&over](const LogSegment& s) { return (over -= s.bytes) >= 0; });
}

std::size_t too_old(const World& world, const PartitionLog& log, const LogConfig& config) {
  if (config.retention_ms < 0) return 0;
  return deletable(log, [&](const LogSegment& s) { return (world.now() - s.newest).ms() > config.retention_ms; });
}

void tell(World& world, const Broker& broker, const Replica& r, Offset from, TextId because, Texts args) {
  world.ledger.forget_below(r.slot, r.log.start(), [&world](ProducerIndex p) { return world.producers[static_cast<std::size_t>(p.v)].real; });
  const std::int64_t count = r.log.start() - from;
  args.resize(3);
  args.insert(args.end(), {world.meta.name_of(r.tp), std::to_string(count), std::to_string(r.log.start().v)});
  report_cleanup(world, broker, r, count, "log.records_deleted"_msg, because, std::move(args));
}

void drop(World& world, Broker& broker, Replica& r, std::size_t segments, TextId because, std::int64_t limit) {
  if (segments == 0) return;
  const Offset from = r.log.start();
  idle::wake_for(world, broker, r);
  r.log.delete_segments(segments);
  touch(world, r.tp);
  // Followers come to the same, sooner or later; one line for a partition is enough.
  if (r.log.start() > from && r.role == Replica::Role::leader) tell(world, broker, r, from, because, {std::to_string(limit)});
}

// What one look deletes: segments below the log's start, then by retention.bytes, then by retention.ms.
void clean_up(World& world, Broker& broker, Replica& r) {
  const LogConfig config = broker_settings::of_log(world, broker, r.tp.topic);
  drop(world, broker, r, below_start(r.log), "", 0);
  if (!config.deletes) return;
  drop(world, broker, r, too_large(r.log, config), "log.records_deleted.retention_bytes"_msg, config.retention_bytes);
  drop(world, broker, r, too_old(world, r.log, config), "log.records_deleted.retention_ms"_msg, config.retention_ms);
}

}  // namespace

void move_start(World& world, Broker& broker, Replica& r, Offset to, TextId because, Texts args) {
  const Offset from = r.log.start();
  if (to <= from) return;
  idle::wake_for(world, broker, r);
  r.log.set_start(to);
  touch(world, r.tp);
  tell(world, broker, r, from, because, std::move(args));
}

void report_cleanup(World& world, const Broker& broker, const Replica& r, std::int64_t count, TextId title, TextId because, Texts args) {
  Event e{.kind = EventKind::topic_changed, .broker = broker.id, .partition = r.tp, .count = count, .title = title, .args = std::move(args)};
  e.set_because({because, EventReason::log_cleanup});
  e.cause = causes::settings(world, world.meta.topic(r.tp.topic));
  report(world, std::move(e));
}

namespace {

// What a batch takes beside its bytes: what is known of it, and its places in logs and books.
constexpr std::int64_t kBesideBytes = 600;
constexpr std::size_t kSpans = 1000;

std::int64_t weight_of(const LogEntry& entry) { return entry.batch->bytes == nullptr ? 0 : entry.batch->size_bytes + kBesideBytes; }

/// The log of a partition whose records count: that of its leader.
template <class Visit>
void each_led(World& world, Visit visit) {
  for (Broker& b : world.brokers)
    for (Replica& r : b.replicas)
      if (b.working() && r.hosted && r.role == Replica::Role::leader && !world.meta.topic(r.tp.topic).internal) visit(b, r);
}

}  // namespace

void after_write(World& world, std::int64_t bytes) {
  std::int64_t& kept = world.external.kept_bytes;
  const std::int64_t most = world.config.client_bytes_max;
  kept += bytes + kBesideBytes;
  if (kept <= most) return;
  // It was reckoned without what has gone since.
  kept = 0;
  Time oldest = world.now();
  each_led(world, [&](Broker&, Replica& r) {
    r.log.for_each_from(r.log.start(), [&](const LogEntry& entry) {
      kept += weight_of(entry);
      oldest = std::min(oldest, entry.appended);
    });
  });
  if (kept <= most) return;
  const Duration span{(world.now() - oldest).us / static_cast<std::int64_t>(kSpans) + 1};
  std::vector<std::int64_t> by_age(kSpans + 1);
  each_led(world, [&](Broker&, Replica& r) {
    r.log.for_each_from(r.log.start(), [&](const LogEntry& entry) { by_age[static_cast<std::size_t>((entry.appended - oldest).us / span.us)] += weight_of(entry); });
  });
  // A tenth more than must go, so that this is done once in a while.
  const std::int64_t before = kept;
  Time until = oldest;
  for (std::size_t i = 0; i < by_age.size() && kept > most - most / 10; ++i) {
    kept -= by_age[i];
    until = until + span;
  }
  const Texts args{std::to_string(before >> 20), std::to_string(most >> 20), shown(Duration{(world.now() - until).us / 1000000 * 1000000})};
  each_led(world, [&](Broker& b, Replica& r) {
    Offset to = r.log.high_watermark();
    r.log.visit_from(r.log.start(), [&](const LogEntry& entry) {
      if (entry.appended < until) return true;
      to = std::min(to, entry.base);
      return false;
    });
    move_start(world, b, r, to, "log.records_deleted.memory_limit"_msg, args);
  });
}

void on_timer(World& world, Broker& broker) {
  for (Replica& r : broker.replicas)
    if (r.hosted && !broker.is_offline(r)) clean_up(world, broker, r);
}

}  // namespace hw::retention
