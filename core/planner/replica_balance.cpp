// ReplicaPlanner::balance: evens out replicas first, and then preferred leaders, which costs no copy.
#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <queue>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/search.h"
#include "core/planner/replica_planner.h"

namespace hw::api {
namespace {

/// Balances one set of partitions. Brokers are numbered from 0, and the eligible ones come first.
class Balancer {
 public:
  /// `racks` has a number for each broker's rack, or -1.
  Balancer(std::vector<int> racks, std::size_t eligible)
      : racks_(std::move(racks)),
        eligible_(eligible),
        replicas_(racks_.size()),
        leaders_(racks_.size()),
        hosted_(racks_.size()),
        indexes_(racks_.size()) {}

  void add(std::size_t topic, std::vector<std::size_t> brokers, std::vector<std::size_t> with_copy, bool movable) {
    if (topic >= of_topic_.size()) of_topic_.resize(topic + 1);
    of_topic_[topic].resize(racks_.size());
    std::vector<std::pair<std::size_t, std::size_t>> seats;
    for (const std::size_t broker : brokers) {
      ++replicas_[broker];
      ++of_topic_[topic][broker];
      if (!movable) continue;
      seats.emplace_back(broker, hosted_[broker].size());
      hosted_[broker].push_back(partitions_.size());
    }
    ++leaders_[brokers.front()];
    partitions_.push_back({topic, std::move(brokers), std::move(with_copy), std::move(seats)});
  }

  void run() {
    // A move can make room in a rack for one that was not possible before.
    for (bool moved = true; moved;) moved = move_replicas();
    seats_by_leader_.resize(racks_.size());
    for (const Placement& partition : partitions_)
      for (const auto& [broker, seat] : partition.seats) seats_by_leader_[broker][partition.brokers.front()].insert(seat);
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
    /// Each broker that it can move from, with its position in that broker's `hosted_`.
    std::vector<std::pair<std::size_t, std::size_t>> seats;
  };

  /// What moving a replica to a certain broker costs, apart from the balance of its topic.
  struct Offer {
    int copies = 0;
    std::ptrdiff_t more_mates = 0;
    std::size_t topic = 0;
    bool leads = false;

    auto operator<=>(const Offer&) const = default;
  };
  /// The least is moved: copies, replicas that share a rack, the topic's surplus, the wrong role, and the seat.
  using MoveCost = std::tuple<int, std::ptrdiff_t, int, bool, std::size_t>;

  /// Replaces the scan of a broker's replicas when it gives many to one other broker. Entries are checked when they come first.
  struct OfferIndex {
    int scans = 0;
    bool is_built = false;
    std::map<Offer, std::priority_queue<std::size_t, std::vector<std::size_t>, std::greater<>>> seats;
    /// For followers and for leaders, a lower bound on the cost of each offer.
    std::array<std::set<std::pair<MoveCost, Offer>>, 2> bounds;
  };

  static constexpr std::size_t kMovedAway = SIZE_MAX;
  /// An index costs about as much as this many scans.
  static constexpr int kScansBeforeIndex = 32;
  /// It bounds the memory, when hundreds of brokers all give to each other.
  static constexpr std::size_t kIndexEntriesMax = 4'000'000;

  /// Returns eligible_ if all are skipped.
  std::size_t lowest(const std::vector<int>& counts, const std::vector<bool>& skipped) const {
    std::size_t found = eligible_;
    for (std::size_t broker = 0; broker < eligible_; ++broker)
      if (!skipped[broker] && (found == eligible_ || counts[broker] < counts[found])) found = broker;
    return found;
  }

  std::ptrdiff_t rack_mates(const Placement& partition, std::size_t broker, std::size_t except) const {
    const int rack = racks_[broker];
    return rack < 0 ? 0 : count_if(partition.brokers, [&](std::size_t one) { return one != except && racks_[one] == rack; });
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

  std::optional<Offer> offer_of(std::size_t seat, std::size_t from, std::size_t to) const {
    if (hosted_[from][seat] == kMovedAway) return std::nullopt;
    const Placement& partition = partitions_[hosted_[from][seat]];
    if (is_among(partition.brokers, to)) return std::nullopt;
    const std::ptrdiff_t more_mates = rack_mates(partition, to, from) - rack_mates(partition, from, from);
    if (more_mates > 0) return std::nullopt;
    const int copies = static_cast<int>(is_among(partition.with_copy, from)) - static_cast<int>(is_among(partition.with_copy, to));
    return Offer{copies, more_mates, partition.topic, partition.brokers.front() == from};
  }

  MoveCost cost_of(const Offer& offer, std::size_t seat, std::size_t from, std::size_t to, bool has_wrong_role = false) const {
    return {offer.copies, offer.more_mates, of_topic_[offer.topic][to] - of_topic_[offer.topic][from], has_wrong_role, seat};
  }

  void add_to_index(OfferIndex& index, std::size_t seat, std::size_t from, std::size_t to) {
    const std::optional<Offer> offer = offer_of(seat, from, to);
    if (!offer) return;
    auto& seats = index.seats[*offer];
    seats.push(seat);
    if (seats.top() == seat) index.bounds.at(offer->leads ? 1 : 0).emplace(cost_of(*offer, seat, from, to), *offer);
  }

  /// The cheapest seat among those with that role.
  std::optional<std::size_t> first_in_index(OfferIndex& index, bool leads, std::size_t from, std::size_t to) const {
    auto& bounds = index.bounds.at(leads ? 1 : 0);
    while (!bounds.empty()) {
      const auto [bound, offer] = *bounds.begin();
      auto& seats = index.seats[offer];
      while (!seats.empty() && offer_of(seats.top(), from, to) != offer) seats.pop();
      if (!seats.empty() && cost_of(offer, seats.top(), from, to) == bound) return seats.top();
      bounds.erase(bounds.begin());
      if (!seats.empty()) bounds.emplace(cost_of(offer, seats.top(), from, to), offer);
    }
    return std::nullopt;
  }

  std::optional<std::size_t> cheapest_seat(std::size_t from, std::size_t to) {
    const bool wants_leader = leaders_[from] - leaders_[to] > 1;
    std::optional<MoveCost> least;
    const auto consider = [&](std::size_t seat) {
      const std::optional<Offer> offer = offer_of(seat, from, to);
      if (!offer) return;
      const MoveCost cost = cost_of(*offer, seat, from, to, offer->leads != wants_leader);
      if (!least || cost < *least) least = cost;
    };
    OfferIndex& index = indexes_[from][to];
    // Such a surplus is enough for that many moves to every broker.
    const bool has_many_moves = replicas_[from] - replicas_[to] > kScansBeforeIndex * static_cast<int>(eligible_);
    if (!index.is_built && (++index.scans > kScansBeforeIndex || has_many_moves) && index_entries_ < kIndexEntriesMax) {
      index.is_built = true;
      index_entries_ += hosted_[from].size();
      for (std::size_t seat = 0; seat < hosted_[from].size(); ++seat) add_to_index(index, seat, from, to);
    }
    for (std::size_t seat = 0; !index.is_built && seat < hosted_[from].size(); ++seat) consider(seat);
    for (const bool leads : {false, true}) {
      if (const std::optional<std::size_t> seat = first_in_index(index, leads, from, to)) consider(*seat);
    }
    return least ? std::optional(std::get<4>(*least)) : std::nullopt;
  }

  void update_indexes(const Placement& moved, std::size_t from, std::size_t to) {
    // The bounds hold only while a topic's surplus grows, and this move lowers it for these pairs.
    indexes_[to].clear();
    for (auto& of_giver : indexes_) of_giver.erase(from);
    for (const auto& [giver, seat] : moved.seats) {
      for (auto& [taker, index] : indexes_[giver]) {
        if (index.is_built) add_to_index(index, seat, giver, taker);
      }
    }
  }

  bool move_replica(std::size_t from, std::size_t to) {
    const std::optional<std::size_t> seat = cheapest_seat(from, to);
    if (!seat) return false;
    const std::size_t moved = std::exchange(hosted_[from][*seat], kMovedAway);
    Placement& partition = partitions_[moved];
    --leaders_[partition.brokers.front()];
    std::ranges::replace(partition.brokers, from, to);
    ++leaders_[partition.brokers.front()];
    for (std::vector<int>* counts : {&replicas_, &of_topic_[partition.topic]}) {
      --(*counts)[from];
      ++(*counts)[to];
    }
    std::ranges::replace(partition.seats, std::pair(from, *seat), std::pair(to, hosted_[to].size()));
    hosted_[to].push_back(moved);
    update_indexes(partition, from, to);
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
      std::vector<std::size_t> first_seats;
      for (const auto& [leader, seats] : seats_by_leader_[queue[next]]) {
        if (!seats.empty() && !handovers[leader]) first_seats.push_back(*seats.begin());
      }
      std::ranges::sort(first_seats);
      for (const std::size_t seat : first_seats) {
        const std::size_t partition = hosted_[queue[next]][seat];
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
      for (const auto& [broker, seat] : partitions_[step->partition].seats) {
        seats_by_leader_[broker][brokers.front()].erase(seat);
        seats_by_leader_[broker][step->to].insert(seat);
      }
      const auto follower = std::ranges::find(brokers, step->to);
      std::rotate(brokers.begin(), follower, follower + 1);
    }
    return true;
  }

  std::vector<int> racks_;
  std::size_t eligible_;
  std::vector<int> replicas_, leaders_;
  /// The movable partitions of each broker. A position is a seat, and holds kMovedAway after its replica has left.
  std::vector<std::vector<std::size_t>> hosted_;
  /// By the broker that gives, and the one that takes.
  std::vector<std::map<std::size_t, OfferIndex>> indexes_;
  std::size_t index_entries_ = 0;
  /// For each broker, the seats of the partitions that each leader has.
  std::vector<std::map<std::size_t, std::set<std::size_t>>> seats_by_leader_;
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
