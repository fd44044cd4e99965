// DescribeLogDirs and AlterReplicaLogDirs (tests/data/recorded-rules/log-directory-failure.txt).
#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "core/cluster/apis/shared/wire.h"
#include "core/cluster/replica/log_dirs.h"
#include "core/cluster/world/views.h"
#include "core/protocol/generated/inspect.h"

namespace hw::wire {
namespace {

using LogDirResult = protocol::DescribeLogDirsResponse::Result;

/// The size that a directory without a capacity reports.
constexpr std::int64_t kUnlimitedDiskBytes = std::int64_t{1} << 40;

ErrorCode move_replica(World& world, Broker& broker, const std::string& topic_name, std::int32_t partition,
                       const std::string& path) {
  // TOPIC-N.<32 digits>-future must be a valid directory name.
  if (topic_name.size() + std::to_string(partition).size() + 41 > 255) return ErrorCode::INVALID_TOPIC_EXCEPTION;
  const LogDir* target = log_dirs::find(broker, path);
  if (target == nullptr) return ErrorCode::LOG_DIR_NOT_FOUND;
  if (target->offline) return ErrorCode::KAFKA_STORAGE_ERROR;
  const Topic* topic = find_topic(world, broker, topic_name);
  if (topic == nullptr || partition < 0 || partition >= std::ssize(topic->slots)) return ErrorCode::UNKNOWN_TOPIC_OR_PARTITION;
  Replica* r = broker.replica(topic->slots[static_cast<std::size_t>(partition)]);
  return r != nullptr && r->hosted ? log_dirs::move(world, broker, *r, path) : ErrorCode::REPLICA_NOT_AVAILABLE;
}

/// One result for each directory, without the replicas.
std::vector<LogDirResult> log_dir_results(const World& world, const Broker& broker) {
  const std::vector<std::int64_t> used = log_dirs::used_bytes(broker);
  std::vector<LogDirResult> results(used.size());
  for (std::size_t i = 0; i < results.size(); ++i) {
    const LogDir& dir = broker.disks.dirs[i];
    LogDirResult& result = results[i];
    result.log_dir = dir.path;
    if (dir.offline) {
      result.error_code = code(ErrorCode::KAFKA_STORAGE_ERROR);
      continue;
    }
    result.is_cordoned = is_cordoned(world, broker.id, dir.path);
    result.total_bytes = broker.faults.disk_size.v > 0 ? broker.faults.disk_size.v : kUnlimitedDiskBytes;
    result.usable_bytes = std::max<std::int64_t>(result.total_bytes - used[i], 0);
  }
  return results;
}

void alter_replica_log_dirs(World& world, Broker& broker, const Caller& caller) {
  // If a request names a replica twice, the last directory counts.
  std::map<std::pair<std::string, std::int32_t>, std::string> wanted;
  for (const auto& dir : caller.body<protocol::AlterReplicaLogDirsRequest>().dirs) {
    for (const auto& topic : dir.topics) {
      for (const std::int32_t partition : topic.partitions) wanted[{topic.name, partition}] = dir.path;
    }
  }
  protocol::AlterReplicaLogDirsResponse out;
  for (const auto& [replica, path] : wanted) {
    const auto& [topic, partition] = replica;
    if (out.results.empty() || out.results.back().topic_name != topic) out.results.push_back({topic, {}, {}});
    out.results.back().partitions.push_back({partition, code(move_replica(world, broker, topic, partition, path)), {}});
  }
  reply(world, caller, std::move(out));
}

void describe_log_dirs(World& world, Broker& broker, const Caller& caller) {
  const auto& request = caller.body<protocol::DescribeLogDirsRequest>();
  std::set<std::pair<std::string_view, std::int32_t>> wanted;
  if (request.topics) {
    for (const auto& topic : *request.topics) {
      for (const std::int32_t partition : topic.partitions) wanted.emplace(topic.topic, partition);
    }
  }
  protocol::DescribeLogDirsResponse out;
  out.results = log_dir_results(world, broker);
  for (const Topic& topic : world.meta.topics()) {
    for (const Slot slot : topic.slots) {
      const Replica* r = broker.replica(slot);
      if (r == nullptr || !r->hosted || broker.is_offline(*r)) continue;
      if (request.topics && !wanted.contains({topic.name, r->tp.partition.v})) continue;
      auto& topics = out.results[r->dir].topics;
      if (topics.empty() || topics.back().name != topic.name) topics.push_back({topic.name, {}, {}});
      const std::int64_t lag = std::max<std::int64_t>(r->log.high_watermark() - r->log.end(), 0);
      topics.back().partitions.push_back({r->tp.partition.v, r->log.size_bytes(), lag, false, {}});
    }
  }
  reply(world, caller, std::move(out));
}

}  // namespace

constexpr Rows kAdminLogDirRows = {
    {.api = ApiKey::alter_replica_log_dirs, .at_broker = alter_replica_log_dirs, .served = {{1, {2, 0}}, {2, {2, 7}}}},
    {.api = ApiKey::describe_log_dirs,
     .at_broker = describe_log_dirs,
     .served = {{1, {2, 0}}, {2, {2, 6}}, {3, {3, 2}}, {4, {3, 3}}, {5, {4, 3}}}},
};

}  // namespace hw::wire
