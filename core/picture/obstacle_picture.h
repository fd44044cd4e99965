// Publishes what clients and partitions wait for, together with the events behind it.
#pragma once

#include <array>
#include <memory>
#include <vector>

#include "core/api/snapshot.h"
#include "core/cluster/top/client_waits.h"

namespace hw::api {

std::shared_ptr<const ClientRecordView> record_picture(const World& world, ClientIndex client,
                                                       const std::vector<client_waits::PartitionWait>& waits);

/// The reasons of the partition's obstacles, as one bit for each StallReason. An incomplete ISR counts as `min_isr`.
unsigned troubles_of(const PartitionView& partition);

/// Collects Snapshot::obstacles. A failure can affect thousands of partitions, and a few of them are enough to find its cause.
class ObstacleSample {
 public:
  explicit ObstacleSample(const World& world) : world_(world) {}

  void add(const PartitionView& partition, unsigned troubles);
  /// Adds the obstacle of a missing controller, if the snapshot has none.
  std::vector<Obstacle> take(const Snapshot& snapshot);

 private:
  const World& world_;
  std::vector<Obstacle> obstacles_;
  /// The reasons that have enough partitions, and the number of partitions by reason.
  unsigned complete_ = 0;
  std::array<int, 32> counts_{};
};

}  // namespace hw::api
