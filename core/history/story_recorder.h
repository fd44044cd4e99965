// Follows a simulated cluster and writes its story. It only reads the cluster. One thread at a time.
#pragma once

#include <cstdint>
#include <vector>

#include "core/cluster/world/world.h"
#include "core/history/story_writer.h"

namespace hw::history {

/// Records the lanes from its first look on.
class LaneRecorder {
 public:
  /// Lag has no event, so it is sampled this often. A cluster with more than kReplicasPerSample replicas is sampled less often.
  static constexpr Duration kLagSampleInterval = millis(250);
  static constexpr std::int64_t kReplicasPerSample = 4000;

  /// Call it after every moment and every input. It costs a few comparisons if nothing has happened.
  void look(const World& world);
  Time last_look() const { return last_look_; }
  StoryWriter& writer() { return writer_; }

 private:
  void read_brokers(const World& world);
  void read_partition(const World& world, Slot slot);
  void read_groups(const World& world);

  StoryWriter writer_{true};
  Time last_look_;
  Time next_sample_;
  /// What the last look saw. A negative number of events means that there was none.
  std::int64_t events_ = -1;
  std::int64_t inputs_ = 0;
  MetadataOffset metadata_{0};
  std::size_t assigned_ = 0;
  std::uint64_t owners_hash_ = 0;
  std::vector<BrokerId> brokers_;
  /// Kept to avoid an allocation for each partition.
  std::vector<BrokerRole> roles_;
};

/// Takes notes from a cluster's event log, as far back as that goes.
class NoteRecorder {
 public:
  /// It leaves out the events before `since`.
  explicit NoteRecorder(Time since = {}) : since_(since) {}
  void look(const World& world);
  NoteTaker& taker() { return taker_; }

 private:
  Time since_;
  std::int64_t next_event_ = 1;
  NoteTaker taker_;
};

}  // namespace hw::history
