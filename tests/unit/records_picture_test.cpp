// One partition record by record: what each replica has, what only one has, and what an election left out, beside the ledger's own sums.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/picture/partition_picture.h"
#include "core/picture/records_picture.h"
#include "lines.h"

namespace hw::api {
namespace records_picture_test {

constexpr TopicPartition kOrders{TopicIndex{0}, PartitionIndex{0}};

/// Three producers; the followers stop fetching, and the leader dies with what only it has.
scenario::Session accident(const std::vector<std::string>& more = {}) {
  std::vector<std::string> lines{"cluster brokers=3", "topic create orders assignment=0:1:2 min.insync.replicas=1", "advance 1s",
                                 "producer start a0 topic=orders rate=5/s acks=0 key=sequence", "producer start a1 topic=orders rate=5/s acks=1 key=sequence",
                                 "producer start all topic=orders rate=5/s acks=all key=sequence", "advance 4s", "freeze replica orders-0 1",
                                 "freeze replica orders-0 2", "advance 1s"};
  lines.insert(lines.end(), more.begin(), more.end());
  return tests::session(lines);
}
const std::vector<std::string> kDeath{"kill broker 0", "thaw replica orders-0 1", "thaw replica orders-0 2", "advance 7600ms"};

std::shared_ptr<const RecordsView> look(scenario::Session& session, Offset from = Offset{-1}, int places = 30) {
  return records_picture(session.cluster().world(), {kOrders, from, places});
}
std::int64_t sum_of(const std::vector<RecordSum>& sums, Acks acks, Told told) {
  std::int64_t n = 0;
  for (const RecordSum& s : sums)
    if (s.acks == acks && s.told == told) n += s.records;
  return n;
}

TEST(RecordsPicture, TellsWhatOnlyTheLeaderHas) {
  scenario::Session session = accident();
  const auto seen = look(session);
  ASSERT_NE(seen, nullptr);
  ASSERT_EQ(seen->replicas.size(), 3u);
  const CloseReplica& leader = seen->replicas[0];
  const World& world = session.cluster().world();
  const PartitionLog &log = world.brokers[0].replicas[0].log, &other = world.brokers[1].replicas[0].log;
  EXPECT_EQ(leader.only_from, other.end());
  EXPECT_EQ(seen->replicas[1].only_from.v, -1);
  EXPECT_EQ(sum_of(leader.only, Acks::none, Told::unconfirmed), 5);
  EXPECT_EQ(sum_of(leader.only, Acks::leader, Told::acked), 5);
  EXPECT_EQ(sum_of(leader.only, Acks::all, Told::waiting), log.end() - other.end() - 10);
  EXPECT_GE(world.now() - seen->replicas[1].caught_up, millis(900));
  EXPECT_FALSE(seen->left_out);
}

TEST(RecordsPicture, WhatAnOfflinePartitionsLastLeaderLostIsNotDivergentElsewhere) {
  scenario::Session session = tests::session({"cluster brokers=2", "topic create orders assignment=0:1 min.insync.replicas=2", "advance 1s",
                                              "produce orders-0 count=7", "produce orders-0 count=3", "stop broker 1", "advance 5s",
                                              "kill broker 0 lose=3", "advance 12s", "start broker 0", "advance 3s"});
  const World& world = session.cluster().world();
  const auto view = picture_of(world, standings_of(world), Slot{0}, false).view;
  ASSERT_EQ(view->leader, kNoBroker);
  ASSERT_GT(view->replicas[1].leo, view->replicas[0].leo);
  EXPECT_EQ(view->replicas[1].divergent_from, kNoOffset);
}

TEST(RecordsPicture, ARecordIsThereOnceAndStandsAtItsOffset) {
  scenario::Session session = accident();
  const auto seen = look(session, Offset{50}, 20);
  EXPECT_EQ(seen->from, Offset{50});
  EXPECT_FALSE(seen->follows);
  ASSERT_EQ(seen->records.size(), 20u);
  for (const CloseReplica& r : seen->replicas) {
    ASSERT_EQ(r.places.size(), 20u);
    const std::int64_t end = session.cluster().world().broker(r.broker)->replicas[0].log.end().v;
    for (std::size_t i = 0; i < r.places.size(); ++i) {
      const std::int64_t offset = 50 + static_cast<std::int64_t>(i);
      ASSERT_EQ(r.places[i] >= 0, offset < end) << offset;
      if (r.places[i] < 0) continue;
      EXPECT_EQ(seen->records[static_cast<std::size_t>(r.places[i])].cell.offset.v, offset);
    }
  }
}

TEST(RecordsPicture, WhatAnElectionLeftOutIsWhatTheLedgerCounts) {
  scenario::Session session = accident(kDeath);
  const auto seen = look(session);
  ASSERT_TRUE(seen->left_out);
  const LeftOutView& left = *seen->left_out;
  const Ledger& ledger = session.cluster().world().ledger;
  EXPECT_EQ(left.leader, BrokerId{1});
  EXPECT_EQ(left.before, BrokerId{0});
  EXPECT_EQ(left.records, left.end - left.first);
  EXPECT_EQ(sum_of(left.sums, Acks::none, Told::unconfirmed), ledger.sums(ProducerIndex{0}).unconfirmed_lost);
  EXPECT_EQ(sum_of(left.sums, Acks::leader, Told::acked), ledger.sums(ProducerIndex{1}).acked_then_lost);
  std::int64_t all = 0;
  for (const RecordSum& s : left.sums) all += s.records;
  EXPECT_EQ(all, left.records);
  ASSERT_EQ(static_cast<std::int64_t>(left.seen.size()), left.records);
  for (std::size_t i = 0; i < left.seen.size(); ++i) EXPECT_EQ(left.seen[i].offset, left.first + static_cast<std::int64_t>(i));
  // Those of acks=all come again by themselves.
  tests::run(session, "advance 3s");
  const auto later = look(session);
  ASSERT_TRUE(later->left_out);
  for (const RecordSum& s : later->left_out->sums) EXPECT_EQ(s.held, s.acks == Acks::all);
}

TEST(RecordsPicture, AnActEndsItAndACutBringsItBack) {
  scenario::Session session = accident(kDeath);
  tests::run(session, "start broker 0");
  EXPECT_FALSE(look(session)->left_out);
  tests::run(session, "advance 10s");
  const auto seen = look(session);
  ASSERT_TRUE(seen->left_out) << "its follower cut them off";
  EXPECT_EQ(seen->left_out->cut, BrokerId{0});
  tests::run(session, "producer stop a0");
  EXPECT_FALSE(look(session)->left_out);
}

TEST(RecordsPicture, AnElectionThatSomebodyAskedForIsToldToo) {
  scenario::Session session = accident({"advance 45s", "kill broker 0", "thaw replica orders-0 1", "advance 12s"});
  EXPECT_FALSE(look(session)->left_out) << "nobody leads";
  tests::run(session, "elect unclean orders-0");
  tests::run(session, "advance 300ms");
  const auto seen = look(session);
  ASSERT_TRUE(seen->left_out);
  EXPECT_TRUE(seen->left_out->unclean);
  const std::int64_t leader = session.cluster().world().brokers[1].replicas[0].log.end().v;
  EXPECT_TRUE(seen->from.v < leader && leader < seen->from.v + seen->places) << "its log is in sight, however long the dead one's is";
}

TEST(RecordsPicture, CostsWhatIsInSight) {
  scenario::Session session = tests::session({"cluster brokers=3", "topic create orders assignment=0:1:2", "advance 1s",
                                              "producer start fast topic=orders rate=20000/s acks=1 linger.ms=20", "advance 5s"});
  ASSERT_GT(session.cluster().world().brokers[0].replicas[0].log.end().v, 90000);
  const auto near_end = look(session), middle = look(session, Offset{50000});
  EXPECT_LE(near_end->records.size(), 60u);
  EXPECT_EQ(middle->records.size(), 30u);
  EXPECT_TRUE(look(session, Offset{-1}, 0)->records.empty()) << "too small to be told apart";
}

TEST(RecordsPicture, NothingOfWhatIsNotThere) {
  scenario::Session session = tests::session({"cluster brokers=1"});
  EXPECT_EQ(look(session), nullptr);
  EXPECT_EQ(records_picture(session.cluster().world(), {}), nullptr);
}

}  // namespace records_picture_test
}  // namespace hw::api
