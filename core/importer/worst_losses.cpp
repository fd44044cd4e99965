#include "core/importer/worst_losses.h"

#include <algorithm>
#include <array>
#include <map>
#include <tuple>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/cluster/world/topic_rules.h"

namespace hw::importer {
namespace {

/// Numbers of partitions, by the worst thing that happens to them. Comparing two of these ranks their losses.
using Harm = std::array<std::int64_t, 3>;
constexpr std::size_t kOfflineOrUnclean = 0;
constexpr std::size_t kUnderMinIsr = 1;
constexpr std::size_t kAtMinIsr = 2;

struct RankedLoss {
  std::vector<BrokerId> brokers;
  bool quorum_lost = false;
  Harm harm{};
  bool is_unknown = false;

  bool fails() const { return quorum_lost || harm[kOfflineOrUnclean] > 0 || harm[kUnderMinIsr] > 0; }
  auto rank() const { return std::tuple(quorum_lost, harm[kOfflineOrUnclean], harm[kUnderMinIsr], is_unknown, harm[kAtMinIsr]); }
};

/// Adds `weight` to the count that the partition falls under when brokers `a` and `b` are lost. They may be the same.
void count_harm(const World& world, const Partition& partition, BrokerId a, BrokerId b, std::int64_t weight, Harm& harm) {
  const PartitionState& state = partition.now();
  const auto survives = [&](BrokerId id) { return id != a && id != b && world.broker(id)->process_alive(); };
  std::int64_t in_sync = count_if(state.isr, survives);
  // An eligible leader replica is elected cleanly, and is then the only member of the ISR.
  if (in_sync == 0 && any_of(state.elr, survives)) in_sync = 1;
  const std::int64_t min_isr = effective_min_isr(world, world.meta.topic(partition.tp.topic), state.replicas.size());
  if (in_sync == 0) {
    harm[kOfflineOrUnclean] += weight;
  } else if (in_sync < min_isr && std::ssize(state.isr) >= min_isr) {
    harm[kUnderMinIsr] += weight;
  } else if (in_sync == min_isr && std::ssize(state.isr) > min_isr) {
    harm[kAtMinIsr] += weight;
  }
}

/// The harm of losing one broker, and what losing two does beyond the sum of both, which is nothing unless they share a partition.
struct HarmTable {
  std::map<BrokerId, Harm> alone;
  std::map<std::pair<BrokerId, BrokerId>, Harm> together;

  explicit HarmTable(const World& world) {
    for (const Partition& partition : world.meta.partitions()) {
      if (!partition.deleted && partition.now().leader.v >= 0) add(world, partition);
    }
  }

  void add(const World& world, const Partition& partition) {
    for (const BrokerId a : partition.now().replicas) {
      count_harm(world, partition, a, a, 1, alone[a]);
      for (const BrokerId b : partition.now().replicas) {
        if (b <= a) continue;
        Harm& extra = together[{a, b}];
        count_harm(world, partition, a, b, 1, extra);
        count_harm(world, partition, a, a, -1, extra);
        count_harm(world, partition, b, b, -1, extra);
      }
    }
  }

  Harm of_pair(BrokerId a, BrokerId b) {
    const auto shared = together.find({a, b});
    Harm out = shared == together.end() ? Harm{} : shared->second;
    for (std::size_t i = 0; i < out.size(); ++i) out[i] += alone[a][i] + alone[b][i];
    return out;
  }
};

std::vector<RankedLoss> rank_losses(const World& world, std::size_t at_once, const std::vector<UnplacedTopic>& unplaced) {
  std::vector<BrokerId> running;
  for (const Broker& broker : world.brokers) {
    if (broker.process_alive()) running.push_back(broker.id);
  }
  std::sort(running.begin(), running.end());
  HarmTable table(world);
  std::vector<RankedLoss> out;
  for (auto a = running.begin(); a != running.end(); ++a) {
    if (at_once == 1) out.push_back({{*a}, false, table.alone[*a]});
    for (auto b = a + 1; at_once == 2 && b != running.end(); ++b) out.push_back({{*a, *b}, false, table.of_pair(*a, *b)});
  }
  // Topics with the same two numbers have the same result.
  std::map<std::pair<std::int64_t, std::int64_t>, const UnplacedTopic*> kinds;
  for (const UnplacedTopic& topic : unplaced) kinds[{topic.factor, topic.min_isr}] = &topic;
  for (RankedLoss& loss : out) {
    loss.quorum_lost = lacks_quorum_without(world, loss.brokers);
    loss.is_unknown =
        !loss.fails() && any_of(kinds, [&](const auto& kind) { return some_placement_fails(world, *kind.second, loss.brokers); });
  }
  stable_sort(out, [](const RankedLoss& x, const RankedLoss& y) { return x.rank() > y.rank(); });
  return out;
}

}  // namespace

LossSearch find_worst_losses(Cluster& cluster, std::size_t at_once, std::size_t most, std::vector<Loss>& losses,
                             const LossProgress& progress, const std::vector<UnplacedTopic>& unplaced) {
  const std::vector<RankedLoss> ranked = rank_losses(cluster.world(), at_once, unplaced);
  LossSearch search{.at_once = at_once, .checked = ranked.size(), .simulated = std::min(most, ranked.size())};
  for (const RankedLoss& loss : ranked) {
    search.failing += loss.fails() ? 1 : 0;
    search.unknown += loss.is_unknown ? 1 : 0;
  }
  if (progress) progress(search, 0);
  for (std::size_t i = 0; i < search.simulated; ++i) {
    losses.push_back(lose(cluster, ranked[i].brokers, names_of_nodes(cluster.world(), ranked[i].brokers)));
    if (progress) progress(search, i + 1);
  }
  return search;
}

}  // namespace hw::importer
