// The partition log: offsets, epochs, truncation, sequences; and that copies share without disturbing each other.
#include <gtest/gtest.h>

#include "core/log/partition_log.h"

namespace hw {
namespace log_test {

BatchRef batch(std::int32_t count, std::int64_t pid = -1, std::int32_t seq = -1, std::int16_t epoch = 0) {
  auto b = std::make_shared<RecordBatch>();
  static std::int64_t id = 1;
  b->id = id++;
  b->count = count;
  b->size_bytes = count * 100;
  b->producer_id = pid;
  b->producer_epoch = epoch;
  b->base_sequence = seq;
  return b;
}

PartitionLog filled(int entries, std::int32_t each, LeaderEpoch epoch) {
  PartitionLog log;
  for (int i = 0; i < entries; ++i) log.append({log.end(), epoch, Time{}, batch(each)});
  return log;
}

TEST(PartitionLog, AppendsWithoutGaps) {
  PartitionLog log = filled(200, 3, LeaderEpoch{0});
  EXPECT_EQ(log.end(), Offset{600});
  EXPECT_EQ(log.entry_count(), 200u);
  EXPECT_EQ(log.size_bytes(), 60000);
  EXPECT_EQ(log.find(Offset{301})->base, Offset{300});
  EXPECT_FALSE(log.find(Offset{600}));
}

TEST(PartitionLog, ReadsWholeBatchesUpToALimit) {
  PartitionLog log = filled(100, 10, LeaderEpoch{0});
  std::vector<LogEntry> out;
  log.read(Offset{95}, Offset{130}, 1 << 20, out);
  ASSERT_EQ(out.size(), 4u);
  EXPECT_EQ(out.front().base, Offset{90});
  EXPECT_EQ(out.back().end(), Offset{130});
  out.clear();
  log.read(Offset{0}, Offset{1000}, 1, out);
  EXPECT_EQ(out.size(), 1u) << "at least one batch, however large";
}

TEST(PartitionLog, TruncationTakesAStraddlingBatchWhole) {
  PartitionLog log = filled(100, 10, LeaderEpoch{0});
  log.set_high_watermark(Offset{990});
  EXPECT_EQ(log.truncate_to(Offset{555}), 450);
  EXPECT_EQ(log.end(), Offset{550});
  EXPECT_EQ(log.high_watermark(), Offset{550});
  EXPECT_EQ(log.size_bytes(), 55000);
  EXPECT_EQ(log.truncate_to(Offset{700}), 0);
}

TEST(PartitionLog, ACopyKeepsItsOwnTail) {
  PartitionLog log = filled(70, 1, LeaderEpoch{0});
  PartitionLog kept = log;
  log.append({log.end(), LeaderEpoch{1}, Time{}, batch(1)});
  log.truncate_to(Offset{10});
  log.append({log.end(), LeaderEpoch{2}, Time{}, batch(5)});
  EXPECT_EQ(kept.end(), Offset{70});
  EXPECT_EQ(kept.last_epoch(), LeaderEpoch{0});
  EXPECT_EQ(kept.find(Offset{69})->base, Offset{69});
  EXPECT_EQ(log.end(), Offset{15});
}

TEST(PartitionLog, KnowsWhatIsUnchangedSinceACopy) {
  PartitionLog log = filled(300, 1, LeaderEpoch{0});
  const PartitionLog copy = log;
  EXPECT_EQ(log.unchanged_since(copy), Offset{300});
  log.append({log.end(), LeaderEpoch{1}, Time{}, batch(1)});
  EXPECT_EQ(log.unchanged_since(copy), Offset{256});
  log.set_start(Offset{70});
  EXPECT_EQ(log.unchanged_since(copy), Offset{256});
  EXPECT_EQ(copy.unchanged_since(log), Offset{0}) << "the other one lacks its first entries";
  log.truncate_to(Offset{150});
  while (log.end() < Offset{300}) log.append({log.end(), LeaderEpoch{0}, Time{}, batch(1)});
  EXPECT_EQ(log.unchanged_since(copy), Offset{128});
  EXPECT_EQ(filled(300, 1, LeaderEpoch{0}).unchanged_since(copy), Offset{0});
}

TEST(PartitionLog, EndOfEpochAnswersAsKafkasCacheDoes) {
  PartitionLog log;
  for (int i = 0; i < 3; ++i) log.append({log.end(), LeaderEpoch{0}, Time{}, batch(10)});
  for (int i = 0; i < 2; ++i) log.append({log.end(), LeaderEpoch{2}, Time{}, batch(10)});
  EXPECT_EQ(log.end_of_epoch(LeaderEpoch{0}).end, Offset{30});
  EXPECT_EQ(log.end_of_epoch(LeaderEpoch{1}).end, Offset{30});
  EXPECT_EQ(log.end_of_epoch(LeaderEpoch{1}).epoch, LeaderEpoch{0});
  EXPECT_EQ(log.end_of_epoch(LeaderEpoch{2}).end, Offset{50});
  EXPECT_EQ(log.end_of_epoch(LeaderEpoch{3}).end, kNoOffset) << "an epoch newer than ours is unknown";
  EXPECT_EQ(log.epoch_at(Offset{29}), LeaderEpoch{0});
  EXPECT_EQ(log.epoch_at(Offset{30}), LeaderEpoch{2});
  EXPECT_EQ(log.epoch_at(Offset{50}), kNoEpoch);
}

TEST(PartitionLog, AnEpochWithoutRecordsLeavesNoTrace) {
  PartitionLog log = filled(1, 5, LeaderEpoch{0});
  log.begin_epoch(LeaderEpoch{1});
  log.begin_epoch(LeaderEpoch{2});
  log.append({log.end(), LeaderEpoch{2}, Time{}, batch(1)});
  ASSERT_EQ(log.epochs().size(), 2u);
  EXPECT_EQ(log.epochs()[1], (EpochEntry{LeaderEpoch{2}, Offset{5}}));
}

TEST(PartitionLog, TruncatingAtTheEndForgetsAConflictingEmptyEpoch) {
  PartitionLog log = filled(1, 5, LeaderEpoch{0});
  log.begin_epoch(LeaderEpoch{1});
  EXPECT_EQ(log.truncate_to(Offset{5}), 0);
  EXPECT_EQ(log.last_epoch(), LeaderEpoch{0});
}

TEST(PartitionLog, SequencesOfAnIdempotentProducer) {
  PartitionLog log;
  log.append({log.end(), LeaderEpoch{0}, Time{}, batch(2, 7, 0)});
  log.append({log.end(), LeaderEpoch{0}, Time{}, batch(3, 7, 2)});
  EXPECT_EQ(log.check(*batch(1, 7, 5), {}).error, ErrorCode::NONE);
  EXPECT_EQ(log.check(*batch(1, 7, 6), {}).error, ErrorCode::OUT_OF_ORDER_SEQUENCE_NUMBER);
  auto again = log.check(*batch(3, 7, 2), {});
  ASSERT_TRUE(again.duplicate_of.has_value());
  EXPECT_EQ(*again.duplicate_of, Offset{2}) << "a retry is answered with the original offset";
  EXPECT_EQ(log.check(*batch(1, 9, 7), {}).error, ErrorCode::NONE) << "Kafka 2.5 and later take an unknown producer anywhere";
  EXPECT_EQ(log.check(*batch(1, 9, 7), AppendRules{true, true}).error, ErrorCode::UNKNOWN_PRODUCER_ID);
  EXPECT_EQ(log.check(*batch(1, 7, 0, -1), {}).error, ErrorCode::INVALID_PRODUCER_EPOCH);
  EXPECT_EQ(log.check(*batch(1, 7, 3, 1), {}).error, ErrorCode::OUT_OF_ORDER_SEQUENCE_NUMBER);
}

TEST(PartitionLog, TruncationRebuildsProducerState) {
  PartitionLog log;
  log.append({log.end(), LeaderEpoch{0}, Time{}, batch(2, 7, 0)});
  log.append({log.end(), LeaderEpoch{0}, Time{}, batch(2, 7, 2)});
  log.truncate_to(Offset{2});
  EXPECT_EQ(log.check(*batch(2, 7, 2), {}).error, ErrorCode::NONE);
  EXPECT_FALSE(log.check(*batch(2, 7, 2), {}).duplicate_of.has_value());
}

TEST(PartitionLog, OnlyTheLastFiveBatchesAreKnownAsDuplicates) {
  PartitionLog log;
  for (int i = 0; i < 6; ++i) log.append({log.end(), LeaderEpoch{0}, Time{}, batch(1, 7, i)});
  EXPECT_TRUE(log.check(*batch(1, 7, 1), {}).duplicate_of.has_value());
  EXPECT_EQ(log.check(*batch(1, 7, 0), {}).error, ErrorCode::OUT_OF_ORDER_SEQUENCE_NUMBER);
}

// What Kafka 4.1.2 did with 30 records of 100,000 bytes: three segments of 1,000,720 bytes.
TEST(LogSegments, RollBySizeAndByTheRecordsOwnTime) {
  PartitionLog log = filled(30, 1000, LeaderEpoch{0});  // 100,000 bytes each
  EXPECT_EQ(log.segments().size(), 1u);
  PartitionLog small;
  for (int i = 0; i < 30; ++i) small.append({small.end(), LeaderEpoch{0}, Time{}, batch(1000)}, {1048576, 604800000});
  ASSERT_EQ(small.segments().size(), 3u);
  EXPECT_EQ(small.segments()[1].base, Offset{10000});
  EXPECT_EQ(small.segments()[1].bytes, 1000000);
  EXPECT_EQ(small.size_bytes(), 3000000);
  PartitionLog aged;
  for (const std::int64_t ms : {0, 10, 20, 21, 25, 42}) {
    RecordBatch b;
    b.count = 1;
    b.size_bytes = 100;
    b.created = Time{ms * 1000};
    aged.append({aged.end(), LeaderEpoch{0}, Time{}, std::make_shared<const RecordBatch>(b)}, {1048576, 20});
  }
  ASSERT_EQ(aged.segments().size(), 3u);
  EXPECT_EQ(aged.segments()[1].base, Offset{3}) << "more than 20 ms after the segment's first record";
  EXPECT_EQ(aged.segments()[1].newest, Time{25000});
  EXPECT_EQ(aged.segments()[2].base, Offset{5});
}

TEST(LogSegments, AreWhatALogsSizeIs) {
  PartitionLog log;
  for (int i = 0; i < 30; ++i) log.append({log.end(), LeaderEpoch{0}, Time{}, batch(1000)}, {1048576, 604800000});
  log.set_high_watermark(Offset{30000});
  log.set_start(Offset{12000});
  EXPECT_EQ(log.size_bytes(), 3000000) << "a start inside a segment leaves it whole";
  log.delete_segments(1);
  EXPECT_EQ(log.start(), Offset{12000});
  EXPECT_EQ(log.size_bytes(), 2000000);
  log.truncate_to(Offset{19500});
  EXPECT_EQ(log.end(), Offset{19000});
  ASSERT_EQ(log.segments().size(), 1u);
  EXPECT_EQ(log.size_bytes(), 900000);
  log.delete_segments(1);
  EXPECT_EQ(log.start(), Offset{19000});
  EXPECT_EQ(log.size_bytes(), 0);
  log.append({log.end(), LeaderEpoch{0}, Time{}, batch(10)});
  EXPECT_EQ(log.segments().front().base, Offset{19000});
}

TEST(PartitionLog, ALogThatOnlyStartsElsewhereDoesNotDiverge) {
  PartitionLog leader = filled(10, 10, LeaderEpoch{0});
  for (int i = 0; i < 10; ++i) leader.append({leader.end(), LeaderEpoch{2}, Time{}, batch(10)});
  PartitionLog follower = leader;
  leader.set_high_watermark(Offset{200});
  leader.set_start(Offset{50});
  EXPECT_EQ(diverges_at(follower, leader), Offset{200});
  leader.set_start(Offset{150});
  EXPECT_EQ(diverges_at(follower, leader), Offset{200});
  EXPECT_EQ(diverges_at(leader, follower), Offset{200});
  follower.truncate_to(Offset{180});
  follower.append({follower.end(), LeaderEpoch{3}, Time{}, batch(10)});
  EXPECT_EQ(diverges_at(follower, leader), Offset{180});
}

// Since 2.4 a producer is remembered when its records are gone (KIP-360), and goes by its records' own time.
TEST(ProducerStates, OutliveTheirRecordsUntilTheyAreOld) {
  PartitionLog log;
  log.append({log.end(), LeaderEpoch{0}, Time{}, batch(1, 7, 0)});
  log.append({log.end(), LeaderEpoch{0}, Time{}, batch(1, 8, 0)});
  log.append({log.end(), LeaderEpoch{0}, Time{}, batch(1, 8, 1)});
  log.set_high_watermark(Offset{3});
  log.set_start(Offset{1});
  log.truncate_to(Offset{2});
  ASSERT_NE(log.producers().find(7), nullptr);
  EXPECT_EQ(log.producers().find(7)->last_sequence(), 0);
  EXPECT_EQ(log.producers().find(8)->last_sequence(), 0) << "its second batch was cut off";
  log.forget_producers(Time{86400000000 - 1000}, 86400000);
  EXPECT_EQ(log.producers().all().size(), 2u);
  log.forget_producers(Time{86400000000}, 86400000);
  EXPECT_TRUE(log.producers().all().empty());
}

}  // namespace log_test
}  // namespace hw
