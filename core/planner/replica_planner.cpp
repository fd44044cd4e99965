#include "core/planner/replica_planner.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/json.h"
#include "core/base/search.h"

namespace hw::api {

void ReplicaPlanner::add_broker(BrokerId id, std::string rack, bool eligible) {
  if (!rack.empty()) racks_[id] = std::move(rack);
  if (eligible) load_[id] = 0;
}

void ReplicaPlanner::add_partition(const Replicas& replicas) {
  for (const BrokerId id : replicas)
    if (const auto found = load_.find(id); found != load_.end()) ++found->second;
}

void ReplicaPlanner::release(BrokerId broker) {
  if (const auto found = load_.find(broker); found != load_.end()) --found->second;
}

std::int64_t ReplicaPlanner::rack_mates(const Replicas& replicas, BrokerId broker, BrokerId except) const {
  const auto rack = racks_.find(broker);
  if (rack == racks_.end()) return 0;
  return count_if(replicas, [&](BrokerId id) {
    const auto other = racks_.find(id);
    return id != except && other != racks_.end() && other->second == rack->second;
  });
}

BrokerId ReplicaPlanner::best_broker(const Replicas& replicas, BrokerId replaced) const {
  BrokerId best = kNoBroker;
  std::pair<std::int64_t, std::int64_t> lowest;
  for (const auto& [id, load] : load_) {
    if (is_among(replicas, id)) continue;
    const std::pair cost{rack_mates(replicas, id, replaced), load};
    if (best != kNoBroker && cost >= lowest) continue;
    best = id;
    lowest = cost;
  }
  return best;
}

bool ReplicaPlanner::replace(Replicas& replicas, std::size_t position) {
  const BrokerId target = best_broker(replicas, replicas[position]);
  if (target == kNoBroker) return false;
  release(std::exchange(replicas[position], target));
  ++load_[target];
  return true;
}

bool ReplicaPlanner::resize(Replicas& replicas, std::size_t replication_factor, const std::function<bool(BrokerId)>& out_of_sync) {
  while (replicas.size() > replication_factor) {
    auto removed = std::find_if(replicas.rbegin(), replicas.rend(), out_of_sync);
    if (removed == replicas.rend()) {
      // The preferred leader stays, even if it shares its rack.
      const auto preferred = replicas.rend() - 1;
      removed = std::find_if(replicas.rbegin(), preferred, [&](BrokerId id) { return rack_mates(replicas, id, id) > 0; });
      if (removed == preferred) removed = replicas.rbegin();
    }
    release(*removed);
    replicas.erase(std::next(removed).base());
  }
  while (replicas.size() < replication_factor) {
    const BrokerId target = best_broker(replicas, kNoBroker);
    if (target == kNoBroker) return false;
    ++load_[target];
    replicas.push_back(target);
  }
  return true;
}

void ReplicaPlanner::spread_over_racks(Replicas& replicas) {
  for (std::size_t i = replicas.size(); i-- > 1;) {
    const std::int64_t mates = rack_mates(replicas, replicas[i], replicas[i]);
    if (mates == 0) continue;
    const BrokerId target = best_broker(replicas, replicas[i]);
    if (target != kNoBroker && rack_mates(replicas, target, replicas[i]) < mates) replace(replicas, i);
  }
}

std::string rack_meeting_min_isr(const std::vector<std::string>& racks_of_replicas, std::int64_t min_isr) {
  for (const std::string& rack : racks_of_replicas) {
    const std::int64_t replicas = std::ranges::count(racks_of_replicas, rack);
    if (min_isr > 1 && replicas >= min_isr && replicas < std::ssize(racks_of_replicas)) return rack;
  }
  return {};
}

std::string reassignment_json(const std::vector<cmd::Reassign>& moves, std::size_t from, std::size_t most,
                              const std::function<std::string(const cmd::PartitionName&, BrokerId)>& log_dir) {
  std::string out = "{\"version\":1,\"partitions\":[";
  for (std::size_t i = from; i < moves.size() && i - from < most; ++i) {
    std::vector<std::string> dirs;
    std::vector<std::int32_t> ids;
    for (const BrokerId id : moves[i].replicas) {
      ids.push_back(id.v);
      dirs.push_back(log_dir ? json_text(nlohmann::json(log_dir(moves[i].partition, id))) : "\"any\"");
    }
    out += fmt::format("{}{{\"topic\":{},\"partition\":{},\"replicas\":[{}],\"log_dirs\":[{}]}}", i == from ? "" : ",",
                       json_text(nlohmann::json(moves[i].partition.topic)), moves[i].partition.partition, fmt::join(ids, ","),
                       fmt::join(dirs, ","));
  }
  return out + "]}";
}

}  // namespace hw::api
