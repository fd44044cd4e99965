#include "core/importer/strategy.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "core/base/search.h"
#include "core/cluster/world/world.h"

namespace hw::importer {
namespace {

constexpr std::size_t kPartitionsMax = 1000000;

using Replicas = std::vector<std::vector<BrokerId>>;

Error refused(hw::Text why) { return {ErrorCode::INVALID_REPLICA_ASSIGNMENT, std::move(why)}; }

class Placer {
 public:
  Placer(const TopicAccount& topic, const Layout& layout)
      : topic_(topic), partitions_(static_cast<std::size_t>(std::max<std::int64_t>(1, topic.partition_count.value_or(1)))),
        copies_(static_cast<std::size_t>(std::max<std::int64_t>(1, topic.replication.value_or(1)))) {
    for (const LayoutBroker& b : layout.brokers) {
      if (b.down) continue;
      racks_[b.rack].push_back(b.id);
      load_[b.id] = {};
    }
    for (const LayoutTopic& t : layout.topics)
      for (const LayoutPartition& p : t.partitions)
        for (const BrokerId id : p.replicas)
          if (const auto it = load_.find(id); it != load_.end()) ++it->second.replicas;
  }

  Result<Replicas> place() {
    const std::string& how = topic_.placement;
    const bool odd = topic_.partition_count.value_or(1) < 1 || partitions_ > kPartitionsMax || topic_.replication.value_or(1) < 1;
    if (how.empty() || how == "any" || odd) return Replicas{};  // odd numbers: Kafka's own refusal is better than one from here
    if (how == "static") return as_written();
    const bool in_one = how == "in-rack" || how == "static-in-rack";
    if (!in_one && how != "cross-rack" && how != "balanced-leaders")
      return refused(hw::Text::of("import.strategy.unknown"_msg, how));
    if (racks_.contains("") || racks_.empty()) return refused(hw::Text::of("import.strategy.racks_missing"_msg, how));
    if (const Status fine = check(how); !fine.ok()) return fine.error();
    Replicas out;
    for (std::size_t i = 0; i < partitions_; ++i) {
      const std::string& rack = how == "static-in-rack" ? topic_.racks_wanted[i] : std::next(racks_.begin(), static_cast<std::ptrdiff_t>(i % racks_.size()))->first;
      out.push_back(one(rack, in_one));
    }
    return out;
  }

 private:
  struct Load {
    std::int64_t leaders = 0, replicas = 0;  // leaders: of this topic
  };

  Result<Replicas> as_written() const {
    if (topic_.replicas_wanted.size() != partitions_)
      return refused(hw::Text::of("import.strategy.static_partition_count"_msg, topic_.replicas_wanted.size(), partitions_));
    for (const std::vector<BrokerId>& replicas : topic_.replicas_wanted) {
      const auto twice = [&](BrokerId id) { return std::count(replicas.begin(), replicas.end(), id) > 1; };
      if (replicas.size() != copies_ || any_of(replicas, twice))
        return refused(hw::Text::of("import.strategy.static_invalid_replicas"_msg, copies_, hw::join(replicas)));
    }
    return topic_.replicas_wanted;
  }

  Status check(const std::string& how) const {
    if (how == "cross-rack" && racks_.size() < copies_)
      return refused(hw::Text::of("import.strategy.cross_rack_too_few_racks"_msg, copies_, racks_.size()));
    if (how == "balanced-leaders" && partitions_ % racks_.size() != 0)
      return refused(hw::Text::of("import.strategy.leaders_not_divisible"_msg, partitions_, racks_.size()));
    if (how == "static-in-rack" && topic_.racks_wanted.size() != partitions_)
      return refused(hw::Text::of("import.strategy.static_rack_count"_msg, topic_.racks_wanted.size(), partitions_));
    if (how == "in-rack")
      for (const auto& [rack, brokers] : racks_)
        if (const Status fine = holds(how, rack); !fine.ok()) return fine;
    if (how == "static-in-rack")
      for (const std::string& rack : topic_.racks_wanted)
        if (const Status fine = holds(how, rack); !fine.ok()) return fine;
    if (copies_ > load_.size()) return refused(hw::Text::of("import.strategy.too_few_brokers"_msg, copies_, load_.size()));
    return Done{};
  }

  Status holds(const std::string& how, const std::string& rack) const {
    const auto it = racks_.find(rack);
    const std::size_t there = it == racks_.end() ? 0 : it->second.size();
    if (there >= copies_) return Done{};
    return refused(hw::Text::of("import.strategy.rack_too_small"_msg, how, copies_, rack, there));
  }

  std::vector<BrokerId> one(const std::string& rack, bool in_one) {
    std::vector<BrokerId> out;
    std::map<std::string_view, std::int64_t> used;
    for (std::size_t n = 0; n < copies_; ++n) {
      // Who leads least leads; a copy goes to the rack that has fewest of this partition.
      BrokerId best = kNoBroker;
      std::string_view at;
      std::tuple<std::int64_t, std::int64_t, std::int64_t> least;
      for (const auto& [name, brokers] : racks_) {
        if ((n == 0 || in_one) && name != rack) continue;
        for (const BrokerId id : brokers) {
          if (contains(out, id)) continue;
          const std::tuple cost{used[name], n == 0 ? load_[id].leaders : 0, load_[id].replicas};
          if (best.v < 0 || cost < least) best = id, least = cost, at = name;
        }
      }
      out.push_back(best);
      ++used[at];
      ++load_[best].replicas;
    }
    ++load_[out.front()].leaders;
    return out;
  }

  const TopicAccount& topic_;
  std::size_t partitions_, copies_;
  std::map<std::string, std::vector<BrokerId>> racks_;
  std::map<BrokerId, Load> load_;
};

}  // namespace

Result<std::vector<std::vector<BrokerId>>> place_by_strategy(const TopicAccount& topic, const Layout& layout) { return Placer(topic, layout).place(); }

}  // namespace hw::importer
