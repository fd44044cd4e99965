// Snapshots of the metadata: each controller writes its own, loses the log before an older one, and gives one to who is too far behind
// (SnapshotGenerator, KafkaMetadataLog.maybeClean, KafkaRaftClient.handleFetchSnapshotRequest).
#include "core/base/search.h"
#include "core/cluster/quorum/quorum_parts.h"

namespace hw::quorum {
namespace {

constexpr std::size_t kSnapshotsKept = 16;

bool holds_too_much(const World& world, const ControllerNode& c) {
  const QuorumConfig& q = world.config.quorum;
  const bool size = q.retention_bytes >= 0 && (c.log.end - c.start) * kRecordBytes > q.retention_bytes;
  return size || (q.retention_ms >= 0 && (world.now() - c.snapshots.front().written).ms() > q.retention_ms);
}

}  // namespace

void keep_snapshots(World& world, ControllerNode& c) {
  const QuorumConfig& q = world.config.quorum;
  const QuorumSnapshot last = c.snapshots.empty() ? QuorumSnapshot{} : c.snapshots.back();
  const std::int64_t fresh = (c.high_watermark - last.end) * kRecordBytes;
  const bool late = q.snapshot_interval.us > 0 && world.now() - last.written >= q.snapshot_interval;
  if (fresh <= 0 || (fresh < q.snapshot_bytes && !late)) return;
  c.snapshots.push_back({c.high_watermark, world.now()});
  // The newest always stays, and the log behind the one before it.
  while (c.snapshots.size() > 1 && (holds_too_much(world, c) || c.snapshots.size() > kSnapshotsKept)) {
    c.snapshots.erase(c.snapshots.begin());
    c.start = c.snapshots.front().end;
  }
}

void fetch_snapshot(World& world, ControllerNode& c, std::int32_t from, std::int64_t end) {
  c.loads = end;
  c.fetched = world.now();
  tell(world, EventTone::notice, "quorum.snapshot_loading"_msg, "quorum.snapshot_loading.behind_log_start"_msg,
       {std::to_string(c.id), std::to_string(end), std::to_string(from)});
  c.fetch = ask(world, node(c), controller_node(from), msg::FetchSnapshot{c.epoch, end});
}

void on_fetch_snapshot(World& world, ControllerNode& c, const msg::Message& m, const msg::FetchSnapshot& request) {
  // It may be gone by now, or another leads: who asked fetches anew then, and is told.
  const bool there = c.role == QuorumRole::leader && request.epoch == c.epoch &&
                     any_of(c.snapshots, [&](const QuorumSnapshot& s) { return s.end == request.end; });
  if (!there) return answer(world, m, msg::FetchSnapshotAnswer{c.epoch, {}});
  for (QuorumFollower& f : c.followers)
    if (controller_node(f.id) == m.from) f.heard = world.now();
  msg::QuorumLog log = c.log;
  log.open.clear();
  log.end = request.end;
  while (log.epochs.size() > 1 && log.epochs.back().second >= log.end) log.epochs.pop_back();
  if (log.voters_from >= log.end) {
    log.voters = log.voters_before;
    log.voters_from = 0;
  }
  answer(world, m, msg::FetchSnapshotAnswer{c.epoch, std::move(log)});
}

bool on_snapshot(World& world, ControllerNode& c, const msg::Message& m, const msg::FetchSnapshotAnswer& answer) {
  if (m.corr != c.fetch || c.loads == 0) return false;
  c.fetch = 0;
  c.loads = 0;
  if (answer.log.end == 0 || answer.epoch != c.epoch || c.role != QuorumRole::follower) return true;
  c.log = answer.log;
  c.start = c.log.end;
  c.high_watermark = std::max(c.high_watermark, c.log.end);
  c.snapshots = {{c.log.end, world.now()}};
  c.patience = world.now() + world.config.quorum.fetch_timeout;
  c.disk_free = world.now() + c.disk_delay;
  return true;
}

}  // namespace hw::quorum
