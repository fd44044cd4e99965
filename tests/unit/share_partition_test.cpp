// Who gets which record of a partition in a share group, and what becomes of it (KIP-932).
#include <gmock/gmock.h>

#include "core/cluster/model/share_assignor.h"
#include "core/cluster/model/share_partition.h"

namespace hw::share {
namespace share_partition_test {

using testing::ElementsAre;

constexpr Time kNow{1000000};
const Limits kLimits{5, 2000, secs(30)};

/// Batches of three records each, from offset 0 on.
std::vector<LogEntry> batches(int n, Offset from = Offset{0}) {
  std::vector<LogEntry> out;
  auto batch = std::make_shared<RecordBatch>();
  batch->count = 3;
  for (int i = 0; i < n; ++i) out.push_back({from + 3 * i, LeaderEpoch{0}, Time{}, batch});
  return out;
}

Partition opened() {
  Partition p;
  open(p, {1, 0, Offset{0}, 0, {}});
  return p;
}

std::vector<Acquired> take(Partition& p, const std::string& member, std::int64_t most = 500, Time now = kNow, const Limits& limits = kLimits) {
  const Offset from = first_available(p);
  std::vector<LogEntry> all = batches(4);
  std::erase_if(all, [&](const LogEntry& e) { return e.end() <= from; });
  return acquire(p, limits, {member, most, 500, false}, from, all, now);
}

/// Says it, and it is written down at once.
ErrorCode say(Partition& p, const std::string& member, std::int64_t first, std::int64_t last, Answer what, const Limits& limits = kLimits) {
  static std::int64_t write = 0;
  std::vector<StateBatch> to_write;
  const Refused bad = answer(p, limits, member, {{Offset{first}, Offset{last}, {static_cast<std::int8_t>(what)}}}, ++write, kNow, to_write);
  settle(p, limits, write, true, kNow);
  return bad.error;
}

TEST(SharePartition, GivesEachRecordToOneMember) {
  Partition p = opened();
  // Whole batches: two records were asked for, and the batch has three.
  EXPECT_THAT(take(p, "a", 2), ElementsAre(Acquired{Offset{0}, Offset{2}, 1}));
  EXPECT_THAT(take(p, "b"), ElementsAre(Acquired{Offset{3}, Offset{11}, 1}));
  EXPECT_THAT(take(p, "a"), ElementsAre());
  EXPECT_EQ(held_by(p, "a"), 3);
  EXPECT_EQ(held_by(p, "b"), 9);
}

TEST(SharePartition, MovesOnBehindWhatIsDone) {
  Partition p = opened();
  take(p, "a");
  EXPECT_EQ(say(p, "a", 3, 5, Answer::accept), ErrorCode::NONE);
  EXPECT_EQ(p.start, Offset{0});
  EXPECT_EQ(completed(p), 3);
  EXPECT_EQ(say(p, "a", 0, 2, Answer::reject), ErrorCode::NONE);
  EXPECT_EQ(p.start, Offset{6});
  EXPECT_EQ(completed(p), 0);
}

TEST(SharePartition, GivesWhatWasReleasedToOthers) {
  Partition p = opened();
  take(p, "a");
  EXPECT_EQ(say(p, "a", 4, 5, Answer::release), ErrorCode::NONE);
  EXPECT_THAT(take(p, "b"), ElementsAre(Acquired{Offset{4}, Offset{5}, 2}));
  EXPECT_EQ(say(p, "a", 4, 4, Answer::accept), ErrorCode::INVALID_RECORD_STATE) << "it is another's now";
  EXPECT_EQ(say(p, "b", 4, 5, Answer::accept), ErrorCode::NONE);
}

TEST(SharePartition, ChangesNothingUntilItIsWrittenDown) {
  Partition p = opened();
  take(p, "a");
  std::vector<StateBatch> to_write;
  EXPECT_EQ(answer(p, kLimits, "a", {{Offset{0}, Offset{11}, {1}}}, 7, kNow, to_write).error, ErrorCode::NONE);
  EXPECT_THAT(to_write, ElementsAre(StateBatch{Offset{0}, Offset{11}, RecordState::acknowledged, 1}));
  EXPECT_EQ(p.start, Offset{0});
  settle(p, kLimits, 7, false, kNow);
  EXPECT_EQ(held_by(p, "a"), 12) << "it could not be written: the member has them still";
  settle(p, kLimits, 7, true, kNow);
  EXPECT_EQ(p.start, Offset{0});
}

TEST(SharePartition, TakesRecordsBackWhenTheirLockIsOver) {
  Partition p = opened();
  take(p, "a");
  EXPECT_EQ(next_lock_end(p), kNow + secs(30));
  EXPECT_THAT(end_locks(p, kLimits, kNow + secs(29)), ElementsAre());
  EXPECT_THAT(end_locks(p, kLimits, kNow + secs(30)), ElementsAre(StateBatch{Offset{0}, Offset{11}, RecordState::available, 1}));
  EXPECT_EQ(next_lock_end(p), kNever);
  EXPECT_THAT(take(p, "b", 500, kNow + secs(30)), ElementsAre(Acquired{Offset{0}, Offset{11}, 2}));
}

TEST(SharePartition, GivesUpWhatIsNeverAccepted) {
  const Limits twice{2, 2000, secs(30)};
  Partition p = opened();
  take(p, "a", 1);
  EXPECT_EQ(say(p, "a", 0, 2, Answer::release, twice), ErrorCode::NONE);
  EXPECT_EQ(p.start, Offset{0});
  EXPECT_THAT(take(p, "a", 3, kNow, twice).front().deliveries, 2);
  EXPECT_EQ(say(p, "a", 0, 2, Answer::release, twice), ErrorCode::NONE);
  EXPECT_EQ(p.start, Offset{3}) << "archived, so nobody waits for them";
}

TEST(SharePartition, GivesNoMoreThanMayBeUnderWay) {
  const Limits few{5, 6, secs(30)};
  Partition p = opened();
  EXPECT_THAT(take(p, "a", 500, kNow, few), ElementsAre(Acquired{Offset{0}, Offset{5}, 1}));
  EXPECT_FALSE(has_room(p, few));
  EXPECT_EQ(say(p, "a", 0, 2, Answer::accept), ErrorCode::NONE);
  EXPECT_TRUE(has_room(p, few));
}

TEST(SharePartition, KeepsWhatTheNextLeaderNeeds) {
  Partition p = opened();
  take(p, "a");
  Kept kept{1, 0, Offset{0}, 0, {}};
  std::vector<StateBatch> to_write;
  answer(p, kLimits, "a", {{Offset{3}, Offset{8}, {1, 1, 1, 2, 2, 2}}}, 9, kNow, to_write);
  combine(kept, {1, 0, Offset{0}, completed(p), to_write});
  EXPECT_THAT(kept.batches, ElementsAre(StateBatch{Offset{3}, Offset{5}, RecordState::acknowledged, 1}, StateBatch{Offset{6}, Offset{8}, RecordState::available, 1}));
  Partition next;
  open(next, kept);
  // What was only held is as if it had never been given out; what is done stays done.
  EXPECT_THAT(take(next, "b"), ElementsAre(Acquired{Offset{0}, Offset{2}, 1}, Acquired{Offset{6}, Offset{8}, 2}, Acquired{Offset{9}, Offset{11}, 1}));
}

TEST(ShareAssignor, SharesPartitionsAndMembersAlike) {
  const TopicPartition a{TopicIndex{0}, PartitionIndex{0}}, b{TopicIndex{0}, PartitionIndex{1}};
  std::vector<Sharer> two{{{TopicIndex{0}}, {}}, {{TopicIndex{0}}, {}}};
  assign(two, {a});
  EXPECT_THAT(two[0].has, ElementsAre(a));
  EXPECT_THAT(two[1].has, ElementsAre(a));
  two[0].has = {b};
  assign(two, {a, b});
  EXPECT_THAT(two[0].has, ElementsAre(b)) << "it keeps what it has";
  EXPECT_THAT(two[1].has, ElementsAre(a));
}

}  // namespace share_partition_test
}  // namespace hw::share
