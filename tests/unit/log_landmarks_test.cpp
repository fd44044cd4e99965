// The offsets of a partition that every view of its logs needs.
#include "core/explain/log_landmarks.h"

#include <gtest/gtest.h>

namespace hw::api {
namespace log_landmarks_test {

PartitionView partition_of(const std::vector<std::int64_t>& log_ends) {
  PartitionView partition;
  for (const std::int64_t end : log_ends) {
    ReplicaView& replica = partition.replicas.emplace_back();
    replica.online = true;
    replica.leo = Offset{end};
  }
  partition.replicas.front().leader = true;
  return partition;
}

TEST(LogLandmarks, RecordsAreOnTheLeaderOnlyIfEveryOtherLogEndIsKnown) {
  const auto first_alone = [](const PartitionView& partition) { return first_on_leader_only(partition, landmarks_of(partition)); };
  EXPECT_EQ(first_alone(partition_of({122, 92, 63})), 92);
  EXPECT_EQ(first_alone(partition_of({122, 122, 63})), -1);
  EXPECT_EQ(first_alone(partition_of({122, 92, -1})), -1);
  PartitionView diverged = partition_of({122, 130, 63});
  diverged.replicas[1].divergent_from = Offset{70};
  EXPECT_EQ(first_alone(diverged), 70);
}

}  // namespace log_landmarks_test
}  // namespace hw::api
