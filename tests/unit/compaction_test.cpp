// What a long run keeps of groups: the newest of each key.
#include "core/cluster/groups/coordinator_parts.h"
#include "core/cluster/world/batch_bytes.h"
#include "core/protocol/batch.h"
#include "wire_group_classic.h"

namespace hw {
namespace compaction_test {

using namespace test;

const Replica& offsets_log(Lab& lab, const std::string& group, BrokerId broker) {
  const TopicPartition tp = coordinator::home_of(lab.world(), group);
  return *lab.world().broker(broker)->replica(lab.world().meta.slot_of(tp));
}

TEST(Compaction, ALogOfOffsetsKeepsTheNewestOfEachKey) {
  WireLab lab;
  lab.say("topic create t partitions=2 replication=3");
  const Joined me = join_alone(lab, "g", "app");
  for (int i = 0; i < 3000; ++i) ASSERT_EQ(lab.call<OffsetCommitResponse>(me.connection, 8, commit_request("g", me, i, i % 2)).topics.at(0).partitions.at(0).error_code, 0);
  const BrokerId home = lab.coordinator_of("g");
  for (const Broker& b : lab.world().brokers) {
    const PartitionLog& log = offsets_log(lab, "g", b.id).log;
    EXPECT_LT(log.entry_count(), 1200u) << "broker " << b.id.v;
    EXPECT_GT(log.end().v, 3000) << "the offsets stay";
  }
  // Another broker reads the same from its log.
  lab.say("kill broker " + std::to_string(home.v));
  lab.say("advance 12s");
  const std::int32_t other = lab.connect(lab.coordinator_of("g"), "app");
  const auto offsets = fetch_all(lab, other, "g");
  ASSERT_EQ(offsets.topics.at(0).partitions.size(), 2u);
  EXPECT_EQ(offsets.topics.at(0).partitions.at(0).committed_offset, 2998);
  EXPECT_EQ(offsets.topics.at(0).partitions.at(1).committed_offset, 2999);
  // And one that was away fetches from the middle of what is no longer there.
  lab.say("start broker " + std::to_string(home.v));
  lab.say("advance 20s");
  EXPECT_EQ(offsets_log(lab, "g", home).log.end(), offsets_log(lab, "g", lab.coordinator_of("g")).log.end());
}

TEST(Compaction, WhatIsLeftOfRecordsIsABatchWithoutAny) {
  PartitionLog log;
  for (int i = 0; i < 200; ++i) {
    auto batch = std::make_shared<RecordBatch>();
    batch->count = 2;
    batch->size_bytes = 100;
    log.append({log.end(), LeaderEpoch{i < 100 ? 0 : 1}, Time{i}, std::move(batch)});
  }
  log.set_high_watermark(log.end());
  log.clean(Offset{390}, [](const LogEntry& e) { return e.base.v != 50 ? nullptr : e.batch; });
  EXPECT_EQ(log.entry_count(), 4u + 5u) << "two gaps around a record, one under another epoch, and what lies above";
  EXPECT_EQ(log.end(), Offset{400});
  EXPECT_EQ(log.size_bytes(), 6 * 100) << "in Kafka's segments nothing is left of them";
  EXPECT_EQ(log.epoch_at(Offset{199}), LeaderEpoch{0});
  std::vector<LogEntry> read;
  log.read(Offset{77}, log.end(), 1, read);
  ASSERT_EQ(read.size(), 1u);
  EXPECT_EQ(read[0].base, Offset{77}) << "who fetches from inside a gap gets the rest of it";
  EXPECT_EQ(read[0].end(), Offset{200});
  Lab lab;
  const std::string bytes = wire::batch_bytes(lab.world(), read[0]);
  const auto views = protocol::split_batches(bytes, true);
  ASSERT_TRUE(views.ok()) << views.error().text;
  ASSERT_EQ(views.value().size(), 1u);
  EXPECT_EQ(views.value()[0].header.count, 0);
  EXPECT_EQ(views.value()[0].header.last_offset_delta, 122);
  EXPECT_EQ(log.truncate_to(Offset{300}), 400 - 200) << "a gap goes whole, as any batch";
}

}  // namespace compaction_test
}  // namespace hw
