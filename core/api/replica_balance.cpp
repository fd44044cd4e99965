// ReplicaPlanner::balance: evens out replicas first, and then preferred leaders, which costs no copy.
#include <algorithm>
#include <optional>
#include <tuple>

#include "core/api/replica_planner.h"

namespace hw::api {
namespace {

/// Balances one set of partitions. Brokers are numbered from 0, and the eligible ones come first.
class Balancer {
 public:
  /// `racks` has a number for each broker's rack, or -1.
  Balancer(std::vector<int> racks, std::size_t eligible)
      : racks_(std::move(racks)), eligible_(eligible), replicas_(racks_.size()), leaders_(racks_.size()), hosted_(racks_.size()) {}

  void add(std::size_t topic, std::vector<std::size_t> brokers, std::vector<std::size_t> with_copy, bool movable) {
    if (topic >= of_topic_.size()) of_topic_.resize(topic + 1);
    of_topic_[topic].resize(racks_.size());
    for (const std::size_t broker : brokers) {
      ++replicas_[broker];
      ++of_topic_[topic][broker];
      if (movable) hosted_[broker].push_back(partitions_.size());
    }
    ++leaders_[brokers.front()];
    partitions_.push_back({topic, std::move(brokers), std::move(with_copy)});
  }

  void run() {
    // A move can make room in a rack for one that was not possible before.
    for (bool moved = true; moved;) moved = move_replicas();
    std::vector<bool> done(eligible_);
    for (std::size_t broker = lowest(leaders_, done); broker < eligible_; broker = lowest(leaders_, done))
      done[broker] = !take_leader(broker);
  }

  const std::vector<std::size_t>& brokers_of(std::size_t partition) const { return partitions_[partition].brokers; }

 private:
  struct Placement {
    std::size_t topic = 0;
    std::vector<std::size_t> brokers;
    std::vector<std::size_t> with_copy;
  };

  static bool has(const std::vector<std::size_t>& brokers, std::size_t one) {
    return std::ranges::find(brokers, one) != brokers.end();
  }

  /// Returns eligible_ if all are skipped.
  std::size_t lowest(const std::vector<int>& counts, const std::vector<bool>& skipped) const {
    std::size_t found = eligible_;
    for (std::size_t broker = 0; broker < eligible_; ++broker)
      if (!skipped[broker] && (found == eligible_ || counts[broker] < counts[found])) found = broker;
    return found;
  }

  std::ptrdiff_t rack_mates(const Placement& partition, std::size_t broker, std::size_t except) const {
    const int rack = racks_[broker];
    return rack < 0
               ? 0
               : std::ranges::count_if(partition.brokers, [&](std::size_t one) { return one != except && racks_[one] == rack; });
  }

  bool move_replicas() {
    bool moved = false;
    std::vector<bool> done(eligible_);
    std::vector<std::vector<bool>> has_nothing_for(eligible_, done);
    for (std::size_t to = lowest(replicas_, done); to < eligible_; to = lowest(replicas_, done)) {
      std::size_t from = to;
      for (std::size_t broker = 0; broker < eligible_; ++broker)
        if (!has_nothing_for[broker][to] && replicas_[broker] > replicas_[from]) from = broker;
      if (replicas_[from] - replicas_[to] < 2) {
        done[to] = true;
      } else if (move_replica(from, to)) {
        moved = true;
      } else {
        has_nothing_for[from][to] = true;
      }
    }
    return moved;
  }

  bool move_replica(std::size_t from, std::size_t to) {
    std::vector<std::size_t>& hosted = hosted_[from];
    const bool wants_leader = leaders_[from] - leaders_[to] > 1;
    auto best = hosted.end();
    std::tuple<int, std::ptrdiff_t, int, bool> least;
    for (auto candidate = hosted.begin(); candidate != hosted.end(); ++candidate) {
      const Placement& partition = partitions_[*candidate];
      if (has(partition.brokers, to)) continue;
      const std::ptrdiff_t more_mates = rack_mates(partition, to, from) - rack_mates(partition, from, from);
      if (more_mates > 0) continue;
      const int copies = static_cast<int>(has(partition.with_copy, from)) - static_cast<int>(has(partition.with_copy, to));
      const std::vector<int>& of_topic = of_topic_[partition.topic];
      const std::tuple cost(copies, more_mates, of_topic[to] - of_topic[from], (partition.brokers.front() == from) != wants_leader);
      if (best != hosted.end() && cost >= least) continue;
      best = candidate;
      least = cost;
    }
    if (best == hosted.end()) return false;
    Placement& partition = partitions_[*best];
    --leaders_[partition.brokers.front()];
    std::ranges::replace(partition.brokers, from, to);
    ++leaders_[partition.brokers.front()];
    for (std::vector<int>* counts : {&replicas_, &of_topic_[partition.topic]}) {
      --(*counts)[from];
      ++(*counts)[to];
    }
    hosted_[to].push_back(*best);
    hosted.erase(best);
    return true;
  }

  /// Searches breadth first, because the broker that has too many leaders may share no partition with this one.
  bool take_leader(std::size_t wanting) {
    struct Handover {
      std::size_t partition = 0;
      std::size_t to = 0;
    };
    std::vector<std::optional<Handover>> handovers(racks_.size());
    std::vector<std::size_t> queue{wanting};
    std::size_t giver = wanting;
    for (std::size_t next = 0; next < queue.size() && leaders_[giver] - leaders_[wanting] < 2; ++next) {
      for (const std::size_t partition : hosted_[queue[next]]) {
        const std::size_t leader = partitions_[partition].brokers.front();
        if (leader == wanting || leader >= eligible_ || handovers[leader]) continue;
        handovers[leader] = Handover{partition, queue[next]};
        queue.push_back(leader);
        if (leaders_[leader] > leaders_[giver]) giver = leader;
      }
    }
    if (leaders_[giver] - leaders_[wanting] < 2) return false;
    --leaders_[giver];
    ++leaders_[wanting];
    for (std::optional<Handover> step = handovers[giver]; step; step = handovers[step->to]) {
      std::vector<std::size_t>& brokers = partitions_[step->partition].brokers;
      const auto follower = std::ranges::find(brokers, step->to);
      std::rotate(brokers.begin(), follower, follower + 1);
    }
    return true;
  }

  std::vector<int> racks_;
  std::size_t eligible_;
  std::vector<int> replicas_, leaders_;
  /// The movable partitions of each broker.
  std::vector<std::vector<std::size_t>> hosted_;
  /// The replicas of each topic on each broker.
  std::vector<std::vector<int>> of_topic_;
  std::vector<Placement> partitions_;
};

}  // namespace

void ReplicaPlanner::balance(std::vector<PlannedPartition>& partitions) const {
  std::vector<BrokerId> ids;
  std::map<BrokerId, std::size_t> numbers;
  const auto numbered = [&](const Replicas& replicas) {
    std::vector<std::size_t> brokers;
    for (const BrokerId id : replicas) {
      const auto [entry, is_new] = numbers.try_emplace(id, ids.size());
      if (is_new) ids.push_back(id);
      brokers.push_back(entry->second);
    }
    return brokers;
  };
  for (const auto& [id, load] : load_) numbered({id});
  for (const PlannedPartition& partition : partitions) numbered(partition.replicas);
  std::vector<int> racks(ids.size(), -1);
  std::map<std::string, int> rack_numbers;
  for (const auto& [id, rack] : racks_)
    if (numbers.contains(id)) racks[numbers[id]] = rack_numbers.try_emplace(rack, std::ssize(rack_numbers)).first->second;

  // The many small partitions of internal topics must not stand in for those that carry the load.
  for (const bool internal : {false, true}) {
    Balancer balancer(racks, load_.size());
    std::vector<PlannedPartition*> added;
    for (PlannedPartition& partition : partitions) {
      if (partition.internal != internal || partition.replicas.empty()) continue;
      balancer.add(partition.topic, numbered(partition.replicas), numbered(partition.before), partition.movable);
      added.push_back(&partition);
    }
    balancer.run();
    for (std::size_t i = 0; i < added.size(); ++i)
      std::ranges::transform(balancer.brokers_of(i), added[i]->replicas.begin(),
                             [&ids](std::size_t broker) { return ids[broker]; });
  }
}

}  // namespace hw::api
