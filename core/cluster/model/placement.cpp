#include "core/cluster/model/placement.h"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "core/base/search.h"

namespace hw {
namespace {

// Brokers handed out in turn: a new round (one partition) begins one place further.
struct Ring {
  std::vector<BrokerId> ids;
  std::size_t offset = 0, given = 0;
  std::int32_t round = 0;

  BrokerId next(std::int32_t now_round) {
    if (ids.empty()) return kNoBroker;
    if (round != now_round) {
      round = now_round;
      given = 0;
      offset = (offset + 1) % ids.size();
    }
    if (given >= ids.size()) return kNoBroker;
    return ids[(given++ + offset) % ids.size()];
  }
  void start(Random& random) {
    std::sort(ids.begin(), ids.end());
    if (!ids.empty()) offset = static_cast<std::size_t>(random.below(ids.size()));
  }
};

struct Rack {
  Ring unfenced, fenced;
  BrokerId any(std::int32_t round) {
    BrokerId b = unfenced.next(round);
    return b.v >= 0 ? b : fenced.next(round);
  }
};

Error cannot(std::int32_t replication, std::string why) {
  return {ErrorCode::INVALID_REPLICATION_FACTOR, fmt::format("Unable to replicate the partition {} time(s): {}", replication, why)};
}

class Stripes {
 public:
  Stripes(const std::vector<UsableBroker>& brokers, Random& random) : random_(random) {
    for (const UsableBroker& b : brokers) {
      Rack& rack = racks_[b.rack];
      (b.fenced ? rack.fenced : rack.unfenced).ids.push_back(b.id);
      if (!b.fenced) ++unfenced_;
    }
    for (auto& [name, rack] : racks_) {
      rack.fenced.start(random);
      rack.unfenced.start(random);
      order_.push_back(&rack);
    }
    offset_ = order_.empty() ? 0 : static_cast<std::size_t>(random.below(order_.size()));
  }
  std::int32_t unfenced() const { return unfenced_; }

  std::vector<BrokerId> next(std::int32_t replication) {
    if (round_ == unfenced_ && unfenced_ > 1) shuffle();
    if (offset_ == order_.size()) offset_ = 0;
    std::vector<BrokerId> out;
    std::size_t first = offset_;
    for (BrokerId b = order_[first]->unfenced.next(round_);; b = order_[first]->unfenced.next(round_)) {
      if (b.v >= 0) {
        out.push_back(b);
        break;
      }
      first = (first + 1) % order_.size();
    }
    // The rack that gave the leader is passed over once, so that the second replica comes from another one.
    std::size_t rack = offset_;
    bool leader_rack_passed = false;
    while (static_cast<std::int32_t>(out.size()) < replication) {
      BrokerId b = kNoBroker;
      if (rack == first && !leader_rack_passed)
        leader_rack_passed = true;
      else
        b = order_[rack]->any(round_);
      rack = (rack + 1) % order_.size();
      if (b.v >= 0) out.push_back(b);
    }
    ++round_;
    ++offset_;
    return out;
  }

 private:
  void shuffle() {
    random_.shuffle(order_);
    for (Rack* rack : order_) {
      random_.shuffle(rack->unfenced.ids);
      random_.shuffle(rack->fenced.ids);
    }
    round_ = 0;
  }

  Random& random_;
  std::map<std::string, Rack> racks_;
  std::vector<Rack*> order_;
  std::size_t offset_ = 0;
  std::int32_t round_ = 0, unfenced_ = 0;
};

/// Orders the brokers as the first of each rack, then the second of each, and so on. Returns the number of racks. Racks count only if
/// every broker has one.
std::size_t alternate_racks(std::vector<UsableBroker>& brokers) {
  const bool all_have_one = none_of(brokers, [](const UsableBroker& b) { return b.rack.empty(); });
  std::map<std::string, std::set<BrokerId>> racks;
  for (const UsableBroker& b : brokers) racks[all_have_one ? b.rack : std::string()].insert(b.id);
  for (std::size_t placed = 0; placed < brokers.size();)
    for (auto& [rack, ids] : racks)
      if (!ids.empty()) brokers[placed++] = {ids.extract(ids.begin()).value(), rack};
  return racks.size();
}

}  // namespace

Result<std::vector<std::vector<BrokerId>>> place_striped(std::vector<UsableBroker> brokers, std::int32_t partitions,
                                                         std::int32_t replication, Random& random, bool cordons) {
  auto total = static_cast<std::int32_t>(brokers.size());
  Stripes stripes(brokers, random);
  if (stripes.unfenced() == 0)
    return cannot(replication, cordons ? "All brokers are currently fenced, or have all their log directories cordoned." : "All brokers are currently fenced.");
  if (replication > total)
    return cannot(replication, fmt::format("The target replication factor of {} cannot be reached because only {} broker(s) are registered{}.",
                                           replication, total, cordons ? " or some brokers have all their log directories cordoned" : ""));
  std::vector<std::vector<BrokerId>> out;
  for (std::int32_t p = 0; p < partitions; ++p) out.push_back(stripes.next(replication));
  return out;
}

Result<std::vector<std::vector<BrokerId>>> place_shifted(std::vector<UsableBroker> brokers, std::int32_t partitions,
                                                         std::int32_t replication, Random& random) {
  const std::size_t n = brokers.size();
  if (replication > static_cast<std::int32_t>(n))
    return Error{ErrorCode::INVALID_REPLICATION_FACTOR,
                 fmt::format("Replication factor: {} larger than available brokers: {}.", replication, n)};
  const std::size_t racks = alternate_racks(brokers);
  std::size_t start = random.below(n), shift = random.below(n);
  std::vector<std::vector<BrokerId>> out;
  for (std::size_t p = 0; p < static_cast<std::size_t>(partitions); ++p) {
    if (p > 0 && p % n == 0) ++shift;
    const std::size_t first = (p + start) % n;
    std::vector<BrokerId> replicas{brokers[first].id};
    std::set<std::string_view> used{brokers[first].rack};
    for (std::size_t j = 0; std::ssize(replicas) < replication; ++j) {
      const UsableBroker& next = brokers[(first + 1 + (shift * racks + j) % (n - 1)) % n];
      // A rack gets a second replica only when every rack has one.
      if (!is_among(replicas, next.id) && (used.size() == racks || used.insert(next.rack).second)) replicas.push_back(next.id);
    }
    out.push_back(std::move(replicas));
  }
  return out;
}

}  // namespace hw
