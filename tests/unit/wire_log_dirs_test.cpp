// Log directories as real clients see them. The expected responses are in tests/data/recorded-rules/log-directory-failure.txt.
#include <fmt/format.h>

#include "core/protocol/generated/cluster.h"
#include "core/protocol/generated/data.h"
#include "core/protocol/generated/inspect.h"
#include "wire_admin_run.h"

namespace hw::test {
namespace wire_log_dirs_test {

using namespace protocol;

constexpr const char* kCluster = "cluster ids=1,2 log.dirs=/data,/d2";

/// Broker 1's directories, as in "/data: t-0; /d2: KAFKA_STORAGE_ERROR; ".
std::string directories(AdminLab& lab) {
  DescribeLogDirsRequest request;
  request.topics.reset();
  const auto response = lab.ask<DescribeLogDirsResponse>(1, request, 4);
  std::string text;
  for (const auto& dir : response.results) {
    text.append(dir.log_dir).append(":");
    if (dir.error_code != 0) text.append(" ").append(error_name(error_of(dir.error_code)));
    for (const auto& topic : dir.topics) {
      for (const auto& partition : topic.partitions) text += fmt::format(" {}-{}", topic.name, partition.partition_index);
    }
    text += "; ";
  }
  return text;
}

ErrorCode move_to(AdminLab& lab, std::int32_t partition, const std::string& path) {
  AlterReplicaLogDirsRequest request;
  request.dirs = {{path, {{"t", {partition}, {}}}, {}}};
  return error_of(lab.ask<AlterReplicaLogDirsResponse>(1, request, 2).results.at(0).partitions.at(0).error_code);
}

ErrorCode fetch_error(AdminLab& lab, std::int16_t version) {
  FetchRequest request;
  auto& topic = request.topics.emplace_back();
  topic.topic = "t";
  topic.partitions.emplace_back().partition_max_bytes = 1000;
  return error_of(lab.ask<FetchResponse>(1, request, version).responses.at(0).partitions.at(0).error_code);
}

TEST(WireLogDirs, AReplicaMovesWithItsBytes) {
  AdminLab lab(kCluster);
  lab.say("topic create t assignment=1:2,1:2");
  lab.say("disk-size broker 1 1MB");
  lab.say("produce t-0 count=10 record.size=100");
  lab.wait(secs(1));
  EXPECT_EQ(directories(lab), "/data: t-0; /d2: t-1; ");
  EXPECT_EQ(move_to(lab, 0, "/d2"), ErrorCode::NONE);
  EXPECT_EQ(directories(lab), "/data:; /d2: t-0 t-1; ");
  const auto dirs = lab.ask<DescribeLogDirsResponse>(1, DescribeLogDirsRequest{}, 4).results;
  EXPECT_EQ(dirs.at(0).usable_bytes, 1 << 20);
  EXPECT_EQ(dirs.at(1).total_bytes, 1 << 20);
  EXPECT_LT(dirs.at(1).usable_bytes, (1 << 20) - 1000);
}

TEST(WireLogDirs, AMoveThatDoesNotFitFailsTheTarget) {
  AdminLab lab(kCluster);
  lab.say("topic create t assignment=1,1");
  lab.say("disk-size broker 1 15KB");
  lab.say("produce t-0 count=10 record.size=1000");
  lab.say("produce t-1 count=10 record.size=1000");
  lab.wait(secs(1));
  EXPECT_EQ(move_to(lab, 0, "/d2"), ErrorCode::NONE);
  EXPECT_EQ(directories(lab), "/data: t-0; /d2: KAFKA_STORAGE_ERROR; ");
}

TEST(WireLogDirs, AFailedDirectoryIsReported) {
  AdminLab lab(kCluster);
  lab.say("topic create t assignment=1:2,1:2");
  lab.wait(secs(1));
  lab.say("fail-disk broker 1 dir=/data");
  lab.wait(secs(1));
  EXPECT_EQ(directories(lab), "/data: KAFKA_STORAGE_ERROR; /d2: t-1; ");
  EXPECT_EQ(move_to(lab, 1, "/data"), ErrorCode::KAFKA_STORAGE_ERROR);
  EXPECT_EQ(move_to(lab, 0, "/d2"), ErrorCode::KAFKA_STORAGE_ERROR);
  EXPECT_EQ(fetch_error(lab, 11), ErrorCode::KAFKA_STORAGE_ERROR);
  EXPECT_EQ(fetch_error(lab, 5), ErrorCode::NOT_LEADER_OR_FOLLOWER);
  MetadataRequest request;
  request.topics.reset();
  const auto partitions = lab.ask<MetadataResponse>(2, request, 12).topics.at(0).partitions;
  EXPECT_EQ(partitions.at(0).offline_replicas, std::vector<std::int32_t>{1});
  EXPECT_TRUE(partitions.at(1).offline_replicas.empty());
}

TEST(WireBandwidth, ARealConsumerSharesIt) {
  AdminLab lab(kCluster);
  lab.say("topic create t assignment=1");
  lab.say("produce t-0 count=100 record.size=1000");
  lab.wait(secs(1));
  lab.say("bandwidth broker 1 100KB");
  FetchRequest request;
  auto& topic = request.topics.emplace_back();
  topic.topic = "t";
  topic.partitions.emplace_back().partition_max_bytes = 1 << 20;
  const Time before = lab.world().now();
  lab.ask<FetchResponse>(1, request, 11);
  EXPECT_NEAR((lab.world().now() - before).seconds(), 1.0, 0.1);
}

}  // namespace wire_log_dirs_test
}  // namespace hw::test
