// The differences between the snapshots of two branches at the same moment.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/api/snapshot.h"

namespace hw::explain {

/// One of the two branches: the current one, or the one beside it.
enum class Side : std::uint8_t { here, beside };
constexpr std::size_t at(Side s) { return static_cast<std::size_t>(s); }
constexpr Side other(Side s) { return s == Side::here ? Side::beside : Side::here; }

/// The ways in which a partition or replica differs. A more serious difference has a higher bit.
namespace differs {
constexpr std::uint8_t high_watermark = 1, log_end = 2, one_side = 4, isr = 8, leader = 16, lost = 32;
/// These change with every record, so they do not show that the branches diverged.
constexpr std::uint8_t quiet = high_watermark | log_end;
}  // namespace differs

struct ReplicaDifference {
  BrokerId broker{-1};
  std::uint8_t what = 0;
  std::array<Offset, 2> log_end{}, high_watermark{};  // -1: there is no such replica on that side
  bool operator==(const ReplicaDifference&) const = default;
};

/// A partition that is not the same on both sides. The arrays are indexed by Side.
struct PartitionDifference {
  std::string name;
  std::array<TopicPartition, 2> id;  // {-1,-1}: it does not exist there
  std::uint8_t what = 0;             // of the partition and all its replicas
  std::array<BrokerId, 2> leader{};
  std::array<std::vector<BrokerId>, 2> isr;
  std::array<std::int64_t, 2> lost{};  // acknowledged records that are lost now
  std::vector<ReplicaDifference> replicas;
  bool operator==(const PartitionDifference&) const = default;
  /// Null where that replica is the same on both sides.
  const ReplicaDifference* replica(BrokerId broker) const;
};

struct BrokerDifference {
  BrokerId id{-1};
  std::array<std::shared_ptr<const api::BrokerView>, 2> view;  // null: there is none
};

struct Differences {
  std::vector<std::shared_ptr<const PartitionDifference>> partitions;              // in the current branch's order, then the rest
  std::vector<BrokerDifference> brokers;                                           // up on one side only
  std::array<std::int64_t, 2> lost{};                                              // acknowledged and lost, over all producers
  std::array<std::map<int, std::vector<const PartitionDifference*>>, 2> by_topic;  // by topic index, then partition

  const PartitionDifference* of(Side side, TopicPartition id) const;
  const BrokerDifference* of(BrokerId id) const;
  bool empty() const { return partitions.empty() && brokers.empty() && lost[0] == lost[1]; }
};

/// Compares a series of snapshot pairs. It visits only the partitions that changed since the last pair. It matches topics by name,
/// and leaves out internal topics.
class Comparer {
 public:
  std::shared_ptr<const Differences> compare(std::shared_ptr<const api::Snapshot> here,
                                             std::shared_ptr<const api::Snapshot> beside);
  /// The number of partitions that the last call visited.
  int looked() const { return looked_; }

 private:
  struct Pair {
    const api::PartitionView *here = nullptr, *beside = nullptr;
    std::array<std::int64_t, 2> lost{};
    std::shared_ptr<const PartitionDifference> difference;  // null: none
  };
  void look(Pair& pair, const api::PartitionView* here, const api::PartitionView* beside);
  void compare_topic(const api::TopicView* here, const api::TopicView* beside, Differences& out);

  std::map<std::string, std::vector<Pair>> topics_;
  std::shared_ptr<const api::Snapshot> here_, beside_;  // These keep the pointers in the pairs valid.
  int looked_ = 0;
};

}  // namespace hw::explain
