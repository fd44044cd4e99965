// Log directories and throttles in snapshots and suggested fixes.
#include "clients_run.h"
#include "core/picture/snapshot_builder.h"

namespace hw::test {
namespace log_dirs_picture_test {

const api::ReplicaView& first_partition_replica(const api::Snapshot& snapshot, std::size_t index) {
  return snapshot.topics.at(0)->partitions.at(0)->replicas.at(index);
}

TEST(LogDirsPicture, AFullDirectoryIsShown) {
  Lab lab;
  api::SnapshotBuilder builder;
  lab.say("topic create t assignment=0:1");
  lab.wait(secs(1));
  EXPECT_TRUE(builder.build(lab.world(), {}, {})->brokers.at(1)->log_dirs.empty());
  lab.say("disk-size broker 1 10KB");
  lab.say("producer start p topic=t rate=10/s record.size=1000 acks=1");
  lab.wait(secs(2));
  const auto snapshot = builder.build(lab.world(), {}, {});
  const api::LogDirView& dir = snapshot->brokers.at(1)->log_dirs.at(0);
  EXPECT_TRUE(dir.offline && dir.full);
  EXPECT_EQ(dir.capacity_bytes, 10240);
  EXPECT_EQ(dir.replicas, 1);
  EXPECT_EQ(dir.used_bytes, first_partition_replica(*snapshot, 1).size_bytes);
  EXPECT_TRUE(first_partition_replica(*snapshot, 1).dir_offline);
  EXPECT_FALSE(first_partition_replica(*snapshot, 0).dir_offline);
}

TEST(LogDirsPicture, AReplicaIsThrottledUntilItIsInSync) {
  Lab lab;
  api::SnapshotBuilder builder;
  lab.say("topic create t assignment=0");
  lab.say("produce t count=1500 record.size=1000");
  lab.say("reassign t-0 replicas=0,1 throttle=100000");
  lab.wait(secs(2));
  EXPECT_TRUE(first_partition_replica(*builder.build(lab.world(), {}, {}), 1).throttled);
  lab.wait(secs(30));
  EXPECT_FALSE(first_partition_replica(*builder.build(lab.world(), {}, {}), 1).throttled);
}

}  // namespace log_dirs_picture_test
}  // namespace hw::test
