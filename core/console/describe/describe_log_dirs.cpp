// The output of `log-dirs`.
#include <algorithm>

#include "core/cluster/replica/log_dirs.h"
#include "core/cluster/world/members.h"
#include "core/console/describe/describe.h"

namespace hw::scenario {
namespace {

/// The names of the first replicas in a directory, and the number of the others.
std::string replicas_in_dir(const World& world, const Broker& broker, std::size_t dir) {
  constexpr std::size_t kNamed = 8;
  std::vector<TopicPartition> partitions;
  for (const Replica& r : broker.replicas) {
    if (r.hosted && r.dir == dir) partitions.push_back(r.tp);
  }
  if (partitions.empty()) return "-";
  std::sort(partitions.begin(), partitions.end());
  std::vector<std::string> names;
  names.reserve(partitions.size());
  for (const TopicPartition tp : partitions) names.push_back(world.meta.name_of(tp));
  return first_few(names, kNamed, " ");
}

}  // namespace

std::string show_log_dirs(const World& world) {
  std::vector<std::vector<std::string>> rows{{"BROKER", "LOG-DIR", "STATE", "USED", "CAPACITY", "REPLICAS"}};
  for (const Broker& broker : world.brokers) {
    if (!belongs(world, broker)) continue;
    const std::vector<std::int64_t> used = log_dirs::used_bytes(broker);
    const std::string capacity = broker.faults.disk_size.v > 0 ? shown(broker.faults.disk_size) : "-";
    for (std::size_t i = 0; i < used.size(); ++i) {
      const LogDir& dir = broker.disks.dirs[i];
      const char* offline = dir.full ? "offline (full)" : "offline";
      rows.push_back({std::to_string(broker.id.v), dir.path, dir.offline ? offline : "online", shown(ByteCount{used[i]}), capacity,
                      replicas_in_dir(world, broker, i)});
    }
  }
  return table(rows);
}

}  // namespace hw::scenario
