#include "core/cluster/replica/log_dirs.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "core/cluster/replica/replica.h"
#include "core/cluster/world/bandwidth.h"
#include "core/cluster/world/views.h"

namespace hw::log_dirs {
namespace {

std::uint32_t disk_bit(std::size_t dir) { return std::uint32_t{1} << dir; }

std::size_t dir_index(const Broker& broker, const LogDir& dir) { return static_cast<std::size_t>(&dir - broker.disks.dirs.data()); }

/// The arguments are the broker and the directory.
Event dir_event(const Broker& broker, const LogDir& dir, EventTone tone, TextId title, TextId because) {
  Event e;
  e.kind = EventKind::log_dir;
  e.tone = tone;
  e.broker = broker.id;
  e.title = title;
  e.because = because;
  e.args = {std::to_string(broker.id.v), dir.path};
  return e;
}

void touch_replicas(World& world, const Broker& broker, std::size_t dir) {
  for (const Replica& r : broker.replicas) {
    if (r.hosted && r.dir == dir) touch(world, r.tp);
  }
}

/// Writes fail from now on. The broker reacts in a step of its own, because the failure can occur in the middle of a request.
void set_offline(World& world, Broker& broker, std::size_t dir, Event event) {
  broker.disks.dirs[dir].offline = true;
  broker.disks.dirs[dir].event = report(world, std::move(event));
  touch_replicas(world, broker, dir);
  if (!broker.process_alive()) return;
  schedule(world, Duration{}, timer::of_process(world.place_of(broker.id), broker.generation, timer::Task::log_dir_failure));
}

void count_used_bytes(Broker& broker) {
  const std::vector<std::int64_t> used = used_bytes(broker);
  for (std::size_t i = 0; i < used.size(); ++i) broker.disks.dirs[i].used_at_most = used[i];
}

void assign_dir(Broker& broker, Replica& replica, std::size_t dir) {
  replica.dir = static_cast<std::uint8_t>(dir);
  ++broker.disks.dirs[dir].replicas;
}

/// Commands take no time, so the broker may not have heard of a topic that the previous command created. It has to fail too.
void place_assigned_replicas(World& world, Broker& broker) {
  if (!broker.working() || broker.applied == world.meta.offset()) return;
  for (std::size_t i = 0; i < world.meta.partitions().size(); ++i) {
    const Partition& partition = world.meta.partitions()[i];
    if (partition.deleted || !contains(partition.now().replicas, broker.id)) continue;
    Replica& r = replica::expect(world, broker, Slot{static_cast<std::int32_t>(i)});
    if (!std::exchange(r.hosted, true)) place(world, broker, r);
  }
}

}  // namespace

Status fail(World& world, Broker& broker, const std::string& path) {
  const auto refused = [](Text text) { return Error{ErrorCode::INVALID_REQUEST, std::move(text)}; };
  std::vector<LogDir>& dirs = broker.disks.dirs;
  const auto found = std::ranges::find_if(dirs, [&](const LogDir& dir) { return path.empty() ? !dir.offline : dir.path == path; });
  if (found == dirs.end()) {
    if (path.empty()) return refused(Text::of("log_dir.error.none_online"_msg, broker.id.v));
    return Error{ErrorCode::LOG_DIR_NOT_FOUND, Text::of("log_dir.error.not_found"_msg, broker.id.v, path, joined_log_dirs(broker))};
  }
  const std::size_t dir = dir_index(broker, *found);
  if ((broker.faults.failed_disks & disk_bit(dir)) != 0) {
    return refused(Text::of("log_dir.error.already_failed"_msg, broker.id.v, found->path));
  }
  place_assigned_replicas(world, broker);
  broker.faults.failed_disks |= disk_bit(dir);
  found->full = false;
  set_offline(world, broker, dir,
              dir_event(broker, *found, EventTone::trouble, "log_dir.failed"_msg, "log_dir.failed.io_error"_msg));
  return Done{};
}

void on_faults_changed(World& world, Broker& broker, const BrokerFaults& before) {
  if (broker.faults.bandwidth != before.bandwidth) bandwidth::on_limit_changed(world, broker);
  if (broker.faults.disk_size == before.disk_size) return;
  broker.disks.capacity_event = world.cause;
  count_used_bytes(broker);
}

Status replace_disks(World& world, Broker& broker) {
  if (broker.process_alive()) {
    return Error{ErrorCode::INVALID_REQUEST, Text::of("log_dir.error.replace_while_running"_msg, broker.id.v)};
  }
  const EventSeq replaced =
      report(world, dir_event(broker, broker.disks.dirs.front(), EventTone::notice, "log_dir.replaced"_msg, ""));
  for (LogDir& dir : broker.disks.dirs) {
    dir.offline = dir.full = false;
    dir.used_at_most = 0;
    dir.event = replaced;
  }
  for (Replica& r : broker.replicas) {
    if (!r.hosted) continue;
    replica::truncate(world, broker, r, r.log.start(), Because("log.truncated.disk_replaced"_msg, EventReason::disk_replaced),
                      {std::to_string(broker.id.v)}, replaced);
    r.log.reset_to(Offset{0});
    r.hw_checkpoint = Offset{0};
    touch(world, r.tp);
  }
  broker.faults.failed_disks = 0;
  broker.lose_on_start = 0;
  // The marker of a clean shutdown was on the old disk.
  broker.clean_shutdown = false;
  broker.disks.replaced = true;
  ++world.disk_losses;
  return Done{};
}

void place(const World& world, Broker& broker, Replica& replica) {
  const std::vector<LogDir>& dirs = broker.disks.dirs;
  // Kafka counts replicas and ignores their size.
  const auto rank = [&](const LogDir& dir) {
    return std::tuple(dir.offline, is_cordoned(world, broker.id, dir.path), dir.replicas);
  };
  assign_dir(broker, replica, dirs.size() == 1 ? 0 : dir_index(broker, *std::ranges::min_element(dirs, {}, rank)));
}

ErrorCode move(World& world, Broker& broker, Replica& replica, const std::string& path) {
  const LogDir* target = find(broker, path);
  if (target == nullptr) return ErrorCode::LOG_DIR_NOT_FOUND;
  if (target->offline || broker.is_offline(replica)) return ErrorCode::KAFKA_STORAGE_ERROR;
  const std::size_t dir = dir_index(broker, *target);
  if (dir == replica.dir) return ErrorCode::NONE;
  if (is_cordoned(world, broker.id, path)) return ErrorCode::INVALID_REPLICA_ASSIGNMENT;
  // Kafka responds before it copies. If the copy fills the target, that directory fails and the replica stays where it is.
  if (broker.faults.disk_size.v > 0 && !reserve(world, broker, dir, replica.log.size_bytes())) return ErrorCode::NONE;
  Event e = dir_event(broker, *target, EventTone::quiet, "log_dir.replica_moved"_msg, "");
  e.partition = replica.tp;
  e.args.emplace_back(world.meta.name_of(replica.tp));
  report(world, std::move(e));
  --broker.disks.dirs[replica.dir].replicas;
  assign_dir(broker, replica, dir);
  return ErrorCode::NONE;
}

const LogDir* find(const Broker& broker, const std::string& path) {
  const auto found = std::ranges::find(broker.disks.dirs, path, &LogDir::path);
  return found == broker.disks.dirs.end() ? nullptr : &*found;
}

std::vector<std::int64_t> used_bytes(const Broker& broker) {
  std::vector<std::int64_t> used(broker.disks.dirs.size());
  for (const Replica& r : broker.replicas) {
    if (r.hosted) used[r.dir] += r.log.size_bytes();
  }
  return used;
}

bool reserve(World& world, Broker& broker, std::size_t dir, std::int64_t bytes) {
  LogDir& target = broker.disks.dirs[dir];
  const auto fits = [&] { return target.used_at_most + bytes <= broker.faults.disk_size.v; };
  // Retention, compaction and truncation may have freed space since the last count.
  if (!fits()) count_used_bytes(broker);
  if (fits()) {
    target.used_at_most += bytes;
    return true;
  }
  Event e = dir_event(broker, target, EventTone::trouble, "log_dir.full"_msg, "log_dir.full.no_space"_msg);
  e.args.emplace_back(shown(ByteCount{target.used_at_most}));
  e.args.emplace_back(shown(broker.faults.disk_size));
  e.args.emplace_back(shown(ByteCount{bytes}));
  e.cause = broker.disks.capacity_event;
  target.full = true;
  set_offline(world, broker, dir, std::move(e));
  return false;
}

void load(World& world, Broker& broker) {
  for (std::size_t i = 0; i < broker.disks.dirs.size(); ++i) {
    LogDir& dir = broker.disks.dirs[i];
    if (!dir.offline) continue;
    // Kafka needs the marker of a clean shutdown in every directory, and could not write it into this one.
    broker.clean_shutdown = false;
    if ((broker.faults.failed_disks & disk_bit(i)) != 0) continue;
    dir.offline = dir.full = false;
    dir.event = report(world, dir_event(broker, dir, EventTone::good, "log_dir.online"_msg, "log_dir.online.restarted"_msg));
    touch_replicas(world, broker, i);
  }
}

std::vector<Slot> offline_replicas(const Broker& broker) {
  std::vector<Slot> slots;
  if (!broker.has_offline_dir()) return slots;
  for (const Replica& r : broker.replicas) {
    if (broker.is_offline(r)) slots.push_back(r.slot);
  }
  std::ranges::sort(slots);
  return slots;
}

}  // namespace hw::log_dirs
