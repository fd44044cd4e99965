// Placement, settings, links, scheduler, timers, ledger.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "core/base/overloaded.h"
#include "core/cluster/model/fetchers.h"
#include "core/cluster/model/ledger.h"
#include "core/cluster/model/placement.h"
#include "core/cluster/model/slot_set.h"
#include "core/cluster/model/timer.h"
#include "core/cluster/settings/config.h"
#include "core/sim/links.h"
#include "core/sim/scheduler.h"

namespace hw {
namespace core_parts_test {

std::vector<UsableBroker> brokers(int n, const std::vector<std::string>& racks = {}) {
  std::vector<UsableBroker> out;
  for (int i = 0; i < n; ++i) out.push_back({BrokerId{i + 1}, racks.empty() ? "" : racks[static_cast<std::size_t>(i)], false});
  return out;
}

TEST(Placement, SixByThreeGivesEveryBrokerTwoLeadersWhateverTheSeed) {
  for (std::uint64_t seed = 0; seed < 200; ++seed) {
    Random random{seed};
    auto placed = place_striped(brokers(3), 6, 3, random);
    ASSERT_TRUE(placed.ok());
    std::map<BrokerId, int> leads;
    for (const auto& replicas : placed.value()) {
      ++leads[replicas.front()];
      EXPECT_EQ(std::set<BrokerId>(replicas.begin(), replicas.end()).size(), 3u);
    }
    for (int b = 1; b <= 3; ++b) EXPECT_EQ(leads[BrokerId{b}], 2) << "seed " << seed;
    // Partitions 0-2 are the cycle 1,2,3 -> 2,3,1 -> 3,1,2 from a random start (golden FACTS).
    for (std::size_t p = 0; p < 3; ++p) {
      const auto& r = placed.value()[p];
      EXPECT_EQ(r[1].v, r[0].v % 3 + 1);
      EXPECT_EQ(r[2].v, r[1].v % 3 + 1);
    }
  }
}

TEST(Placement, RacksAreSpreadFirst) {
  Random random{5};
  auto placed = place_striped(brokers(6, {"a", "a", "b", "b", "c", "c"}), 12, 3, random);
  ASSERT_TRUE(placed.ok());
  for (const auto& replicas : placed.value()) {
    std::set<int> racks;
    for (BrokerId b : replicas) racks.insert((b.v - 1) / 2);
    EXPECT_EQ(racks.size(), 3u);
  }
}

TEST(Placement, TooFewBrokersSaysSoInKafkasWords) {
  Random random{1};
  auto placed = place_striped(brokers(2), 6, 3, random);
  ASSERT_FALSE(placed.ok());
  EXPECT_EQ(placed.error().code, ErrorCode::INVALID_REPLICATION_FACTOR);
  EXPECT_EQ(placed.error().text,
            "Unable to replicate the partition 3 time(s): The target replication factor of 3 cannot be reached because only 2 broker(s) "
            "are registered.");
}

TEST(Placement, LeadersAreNeverPlacedOnFencedBrokers) {
  auto some = brokers(4);
  some[1].fenced = true;
  for (std::uint64_t seed = 0; seed < 50; ++seed) {
    Random random{seed};
    auto placed = place_striped(some, 9, 4, random);
    ASSERT_TRUE(placed.ok());
    for (const auto& replicas : placed.value()) EXPECT_NE(replicas.front(), BrokerId{2});
  }
}

TEST(Placement, TheShiftedPlacementOfOldAgesIsBalanced) {
  for (std::uint64_t seed = 0; seed < 50; ++seed) {
    Random random{seed};
    auto placed = place_shifted({{BrokerId{0}}, {BrokerId{1}}, {BrokerId{2}}}, 6, 3, random);
    ASSERT_TRUE(placed.ok());
    std::map<BrokerId, int> leads;
    for (const auto& replicas : placed.value()) ++leads[replicas.front()];
    for (int b = 0; b < 3; ++b) EXPECT_EQ(leads[BrokerId{b}], 2);
  }
}

TEST(Config, TopicNamesAreRefusedInKafkasWords) {
  EXPECT_TRUE(check_topic_name(std::string(249, 'x')).ok());
  EXPECT_EQ(check_topic_name(".").error().text, "Topic name is invalid: '.' is not allowed");
  EXPECT_EQ(check_topic_name("a b").error().text,
            "Topic name is invalid: 'a b' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'");
  EXPECT_NE(check_topic_name(std::string(250, 'x')).error().text.english().find("longer than the max allowed length 249"), std::string::npos);
}

TEST(Config, TopicSettingsAreRefusedInKafkasWords) {
  auto text = [](const char* key, const char* value) { return check_topic_config(key, value).error().text; };
  EXPECT_EQ(text("min.insync.replicas", "0"), "Invalid value 0 for configuration min.insync.replicas: Value must be at least 1");
  EXPECT_EQ(text("no.such.config", "1"), "Unknown topic config name: no.such.config");
  EXPECT_EQ(text("retention.ms", "abc"), "Invalid value abc for configuration retention.ms: Not a number of type LONG");
  EXPECT_EQ(text("cleanup.policy", "foo"), "Invalid value foo for configuration cleanup.policy: String must be one of: compact, delete");
  EXPECT_EQ(text("compression.type", "foo"),
            "Invalid value foo for configuration compression.type: String must be one of: uncompressed, zstd, lz4, snappy, gzip, producer");
  EXPECT_EQ(text("segment.bytes", "1"), "Invalid value 1 for configuration segment.bytes: Value must be at least 1048576");
  EXPECT_EQ(text("retention.ms", "-2"), "Invalid value -2 for configuration retention.ms: Value must be at least -1");
  EXPECT_EQ(text("unclean.leader.election.enable", "maybe"),
            "Invalid value maybe for configuration unclean.leader.election.enable: Expected value to be either true or false");
  EXPECT_TRUE(check_topic_config("cleanup.policy", "compact,delete").ok());
}

TEST(Config, PresetsHaveTheDefaultsOfTheirAge) {
  EXPECT_TRUE(defaults_of(*find_preset("0.8")).unclean);
  EXPECT_FALSE(defaults_of(*find_preset("0.11")).unclean);
  EXPECT_FALSE(defaults_of(*find_preset("4.1")).unclean);
  EXPECT_EQ(defaults_of(*find_preset("4.1")).lag_time_max, secs(30));
  EXPECT_EQ(defaults_of(*find_preset("0.11")).lag_time_max, secs(10));
  EXPECT_FALSE(find_preset("9.9").has_value());
  BrokerConfig c = defaults_of(*find_preset("4.1"));
  EXPECT_FALSE(set_broker_config(c, *find_preset("4.1"), "replica.lag.max.messages", "5").ok()) << "gone since 0.9";
  BrokerConfig old = defaults_of(*find_preset("0.8"));
  EXPECT_TRUE(set_broker_config(old, *find_preset("0.8"), "replica.lag.max.messages", "5").ok());
  EXPECT_EQ(old.lag_messages_max, 5);
}

TEST(Links, ALinkKeepsItsOrderWhenItsDelayFalls) {
  sim::Links links;
  NodeId a = node(BrokerId{1}), b = node(BrokerId{2});
  links.fault(a, b).delay = millis(500);
  Time first = *links.arrival(a, b, Time{});
  links.fault(a, b).delay = Duration{};
  EXPECT_GE(*links.arrival(a, b, Time{1000}), first);
  EXPECT_EQ(*links.arrival(b, a, Time{}), Time{1000}) << "the other direction is not touched";
}

TEST(Links, ACutHoldsAndHealingLetsGo) {
  sim::Links links;
  NodeId a = node(BrokerId{1}), b = node(BrokerId{2});
  links.fault(a, b).cut = true;
  EXPECT_FALSE(links.arrival(a, b, Time{}).has_value());
  EXPECT_TRUE(links.is_cut(a, b));
  EXPECT_FALSE(links.is_cut(b, a));
  links.heal(a, b);
  EXPECT_TRUE(links.arrival(a, b, Time{}).has_value());
}

TEST(Links, EachHasChancesOfItsOwn) {
  const NodeId a = node(BrokerId{1}), b = node(BrokerId{2});
  const auto spans = [&](std::uint64_t seed, bool back, bool healed) {
    sim::Links links(millis(1), seed);
    links.fault(a, b).jitter = links.fault(b, a).jitter = secs(1);
    std::vector<std::int64_t> out;
    for (int i = 0; i < 20; ++i) {
      const Time now = Time{} + secs(10 * i);  // far enough apart that the link's order has no say
      if (back) links.arrival(b, a, now);
      if (healed && i == 10) links.heal(a, b), links.fault(a, b).jitter = secs(1);
      out.push_back((*links.arrival(a, b, now) - now).us);
    }
    return out;
  };
  const std::vector<std::int64_t> alone = spans(1, false, false);
  EXPECT_GT(std::set<std::int64_t>(alone.begin(), alone.end()).size(), 15u);
  EXPECT_EQ(spans(1, true, false), alone) << "what goes the other way changes nothing";
  EXPECT_EQ(spans(1, false, true), alone) << "a link that was healed goes on with its own";
  EXPECT_NE(spans(2, false, false), alone);
}

struct Due {
  std::uint64_t kind;
  int number;
  std::uint64_t order() const { return kind; }
  std::uint64_t then() const { return 0; }
  bool operator==(const Due&) const = default;
};

TEST(Scheduler, SameTimeRunsByContentAndWhatIsAlikeInTheOrderOfScheduling) {
  sim::Scheduler<Due> s;
  s.at(Time{5}, {2, 1});
  s.at(Time{3}, {1, 2});
  s.at(Time{5}, {1, 3});
  s.at(Time{3}, {1, 4});
  s.at(Time{5}, {2, 5});
  const auto planned = s.in_order();
  std::vector<int> order;
  while (!s.empty()) {
    EXPECT_EQ(planned[order.size()].item, s.peek());
    order.push_back(s.pop().number);
  }
  EXPECT_EQ(order, (std::vector<int>{2, 4, 3, 1, 5}));
  EXPECT_EQ(s.now(), Time{5});
}

TEST(Scheduler, ACopyHasTheSameFuture) {
  sim::Scheduler<Due> s;
  for (int i = 0; i < 100; ++i) s.at(Time{(i * 37) % 11}, {static_cast<std::uint64_t>(i) % 3, i});
  auto copy = s;
  while (!s.empty()) {
    ASSERT_FALSE(copy.empty());
    EXPECT_EQ(s.pop(), copy.pop());
  }
}

template <class T>
T taken(const Timer& timer) {
  std::optional<T> out;
  visit(Overloaded{[&](const T& t) { out = t; }, [](const timer::OfCluster&) {}, [](const timer::OfBroker&) {}}, timer);
  EXPECT_TRUE(out.has_value());
  return out.value_or(T{});
}

TEST(Timers, GiveBackWhatTheyWereMadeOf) {
  EXPECT_EQ(taken<timer::Delivery>(timer::delivery(MessagePlace{77}, node(BrokerId{3}), node(BrokerId{4}), timer::Lane::answer, millis(1))).message, MessagePlace{77});
  EXPECT_EQ(taken<timer::ProducerTurn>(timer::producer_turn(ProducerIndex{5})).client, ProducerIndex{5});
  const auto wait = taken<timer::FetchWait>(timer::fetch_wait(999, 1LL << 40));
  EXPECT_EQ(wait.broker, 999);
  EXPECT_EQ(wait.wait, 1LL << 40);
  const auto task = taken<timer::OfProcess>(timer::of_process(2, 9, timer::Task::producer_expiry));
  EXPECT_EQ(task.broker, 2);
  EXPECT_EQ(task.generation, 9);
  EXPECT_EQ(task.task, timer::Task::producer_expiry);
  EXPECT_EQ(taken<timer::AlterTimeout>(timer::alter_timeout(1, Slot{12})).slot, Slot{12});
}

TEST(Timers, RunByWhatTheyAreAndMessagesLast) {
  const auto order = [](NodeId from, Duration on_its_way) { return timer::delivery(MessagePlace{0}, from, kControllerNode, timer::Lane::request, on_its_way).order(); };
  const NodeId one = node(BrokerId{1}), two = node(BrokerId{2});
  EXPECT_LT(order(one, millis(1)), order(two, millis(1)));
  EXPECT_LT(order(two, millis(1)), order(kControllerNode, millis(1)));
  EXPECT_LT(order(kControllerNode, millis(2)), order(one, millis(1))) << "what was sent earlier comes first";
  EXPECT_EQ(order(one, secs(7200)), order(one, secs(3600)));
  EXPECT_EQ(order(one, millis(1)), timer::delivery(MessagePlace{9}, one, kControllerNode, timer::Lane::request, millis(1)).order()) << "of one sender: as it sent them";
  EXPECT_LT(timer::of_process(999, 1, timer::Task::producer_expiry).order(), order(one, secs(7200)));
  EXPECT_EQ(timer::late_delivery(MessagePlace{1}, 3).order(), timer::late_delivery(MessagePlace{2}, 3).order()) << "what waited comes as it arrived";
  EXPECT_LT(timer::late_delivery(MessagePlace{1}, 3).order(), order(one, secs(7200)));
  EXPECT_LT(timer::fetch_wait(1, 8).order(), timer::fetch_wait(2, 7).order());
  EXPECT_LT(timer::fetch_wait(1, 7).order(), timer::fetch_wait(1, 8).order());
}

constexpr Slot kSlot{0};
constexpr TopicPartition kPart{TopicIndex{0}, PartitionIndex{0}};

BatchRef sent(Ledger& ledger, std::int64_t id, std::int32_t count, TopicPartition tp = kPart) {
  auto b = std::make_shared<RecordBatch>();
  b->id = id;
  b->count = count;
  for (std::int32_t i = 0; i < count; ++i) b->numbers.push_back(id * 100 + i);
  ledger.sent(ProducerIndex{0}, tp, *b);
  return b;
}

/// The leader's log and the ledger get it.
void write(Ledger& ledger, PartitionLog& log, const BatchRef& batch, LeaderEpoch epoch = LeaderEpoch{0}, TopicPartition tp = kPart) {
  const LogEntry e{log.end(), epoch, Time{}, batch};
  log.append(e);
  ledger.appended(Slot{tp.topic.v}, tp, e, true);
}

TEST(Ledger, AnAcknowledgedBatchThatAnElectionCutsOffIsLostAndMayComeBack) {
  Ledger ledger;
  PartitionLog leader, follower;
  leader.begin_epoch(LeaderEpoch{0});
  (void)ledger.took_over(kSlot, kPart, leader, EventSeq{1});
  for (const auto& b : {sent(ledger, 1, 10), sent(ledger, 2, 5)}) {
    write(ledger, leader, b);
    ledger.acked(b->id, Acked{BrokerId{1}, 1, Time{}});
  }
  follower.append(*leader.find(Offset{0}));
  std::int64_t steps = 0;
  EXPECT_EQ(ledger.missing_in(kSlot, follower, leader.end(), steps), 5);
  follower.begin_epoch(LeaderEpoch{1});
  auto change = ledger.took_over(kSlot, kPart, follower, EventSeq{9});
  EXPECT_EQ(change.lost, 5);
  ASSERT_EQ(change.runs.size(), 1u);
  EXPECT_EQ(change.runs[0].first, Offset{10});
  EXPECT_EQ(change.runs[0].acked_by, BrokerId{1});
  EXPECT_EQ(ledger.sums(ProducerIndex{0}).acked_then_lost, 5);
  EXPECT_EQ(ledger.sums(ProducerIndex{0}).acked, 15);
  EXPECT_TRUE(ledger.holds(ledger.lost_runs().back()));
  leader.begin_epoch(LeaderEpoch{2});
  auto back = ledger.took_over(kSlot, kPart, leader, EventSeq{10});
  EXPECT_EQ(back.back, 5);
  EXPECT_EQ(back.lost, 0);
  EXPECT_EQ(ledger.sums(ProducerIndex{0}).acked_then_lost, 0);
  EXPECT_FALSE(ledger.holds(ledger.lost_runs().back()));
}

TEST(Ledger, ItDoesNotLookAtTheLogOfWhoLedBefore) {
  Ledger ledger;
  PartitionLog leader, follower;
  leader.begin_epoch(LeaderEpoch{0});
  (void)ledger.took_over(kSlot, kPart, leader, EventSeq{1});
  for (const auto& b : {sent(ledger, 1, 4), sent(ledger, 2, 3)}) {
    write(ledger, leader, b);
    ledger.acked(b->id, Acked{BrokerId{1}, 1, Time{}});
  }
  follower.append(*leader.find(Offset{0}));
  follower.begin_epoch(LeaderEpoch{1});
  leader.reset_to(Offset{0});  // moved away, and gone from its disk
  const auto change = ledger.took_over(kSlot, kPart, follower, EventSeq{9});
  EXPECT_EQ(change.lost, 3) << "what only the removed leader had";
  EXPECT_EQ(ledger.sums(ProducerIndex{0}).duplicated, 0) << "the first batch did not come twice";
}

TEST(Ledger, WhatWasDeletedInGoodOrderIsNotLost) {
  Ledger ledger;
  PartitionLog leader;
  leader.begin_epoch(LeaderEpoch{0});
  (void)ledger.took_over(kSlot, kPart, leader, EventSeq{1});
  for (const auto& b : {sent(ledger, 1, 4), sent(ledger, 2, 3)}) {
    write(ledger, leader, b);
    ledger.acked(b->id, Acked{BrokerId{1}, -1, Time{}});
  }
  PartitionLog follower = leader;
  leader.set_start(Offset{4});
  leader.begin_epoch(LeaderEpoch{1});
  EXPECT_EQ(ledger.took_over(kSlot, kPart, leader, EventSeq{5}).lost, 0);
  follower.begin_epoch(LeaderEpoch{2});  // it had not heard that the log starts later
  EXPECT_EQ(ledger.took_over(kSlot, kPart, follower, EventSeq{6}).lost, 0);
  const LedgerSums sums = ledger.sums(ProducerIndex{0});
  EXPECT_EQ(sums.acked_then_lost, 0);
  EXPECT_EQ(sums.duplicated, 0);
}

TEST(Ledger, ALeaderThatWasLeftBehindAcknowledgesWhatIsLost) {
  Ledger ledger;
  PartitionLog old_leader, leader;
  old_leader.begin_epoch(LeaderEpoch{0});
  (void)ledger.took_over(kSlot, kPart, old_leader, EventSeq{1});
  leader.begin_epoch(LeaderEpoch{1});
  (void)ledger.took_over(kSlot, kPart, leader, EventSeq{7});
  const auto b = sent(ledger, 1, 2);
  ledger.appended(kSlot, kPart, LogEntry{Offset{0}, LeaderEpoch{0}, Time{}, b}, false);
  const LostRun* run = ledger.acked(1, Acked{BrokerId{1}, 1, Time{}});
  ASSERT_NE(run, nullptr);
  EXPECT_TRUE(run->told_after);
  EXPECT_EQ(run->election, EventSeq{7});
  EXPECT_EQ(run->first, Offset{0});
  EXPECT_EQ(ledger.sums(ProducerIndex{0}).acked_then_lost, 2);
}

TEST(Ledger, AFailedBatchInTheLogIsKeptUnacknowledgedAndASecondCopyIsADuplicate) {
  Ledger ledger;
  PartitionLog log;
  auto b = sent(ledger, 1, 3);
  write(ledger, log, b);
  ledger.sent_again(1, {ErrorCode::REQUEST_TIMED_OUT, EventSeq{4}});
  ledger.failed(1);
  EXPECT_EQ(ledger.sums(ProducerIndex{0}).kept_unacked, 3);
  EXPECT_EQ(ledger.sums(ProducerIndex{0}).failed, 3);
  write(ledger, log, b);
  EXPECT_EQ(ledger.sums(ProducerIndex{0}).duplicated, 3);
  ASSERT_EQ(ledger.odd_runs().size(), 1u);
  const OddRun& run = ledger.odd_runs().front();
  EXPECT_EQ(run.kind, OddRun::Kind::twice);
  EXPECT_EQ(run.first, Offset{3});
  EXPECT_EQ(run.other, Offset{0});
  EXPECT_EQ(run.error, ErrorCode::REQUEST_TIMED_OUT);
  EXPECT_EQ(run.event, EventSeq{4});
}

TEST(Ledger, ABatchOfATopicThatWasMadeAnewCountsInTheNewOne) {
  Ledger ledger;
  PartitionLog old_log, log;
  const auto b = sent(ledger, 1, 3);
  write(ledger, old_log, b);
  write(ledger, log, b, LeaderEpoch{0}, {TopicIndex{1}, PartitionIndex{0}});
  ledger.acked(1, Acked{BrokerId{1}, -1, Time{}});
  EXPECT_EQ(ledger.sums(ProducerIndex{0}).duplicated, 0);
  PartitionLog empty;
  empty.begin_epoch(LeaderEpoch{1});
  EXPECT_EQ(ledger.took_over(kSlot, kPart, empty, EventSeq{5}).lost, 0) << "of the deleted one";
  EXPECT_EQ(ledger.took_over(Slot{1}, {TopicIndex{1}, PartitionIndex{0}}, empty, EventSeq{6}).lost, 3);
}

TEST(Ledger, WhatIsSentAgainBehindLaterRecordsIsOutOfOrder) {
  Ledger ledger;
  PartitionLog log;
  const auto one = sent(ledger, 1, 2), two = sent(ledger, 2, 4), three = sent(ledger, 3, 1);
  ledger.sent_again(1, {ErrorCode::NETWORK_EXCEPTION, EventSeq{3}});
  write(ledger, log, two);
  write(ledger, log, one);
  write(ledger, log, three);
  EXPECT_EQ(ledger.sums(ProducerIndex{0}).out_of_order, 2);
  EXPECT_EQ(ledger.odd_runs().front().kind, OddRun::Kind::late);
  EXPECT_EQ(ledger.odd_runs().front().error, ErrorCode::NETWORK_EXCEPTION);
  PartitionLog shorter;
  shorter.append(*log.find(Offset{0}));
  shorter.begin_epoch(LeaderEpoch{1});
  (void)ledger.took_over(kSlot, kPart, shorter, EventSeq{9});
  EXPECT_EQ(ledger.sums(ProducerIndex{0}).out_of_order, 0) << "cut off";
}

TEST(Ledger, AcksZeroIsLostOnlyWhenNothingIsOnItsWay) {
  Ledger ledger;
  sent(ledger, 1, 2);
  ledger.at_large(1, true);
  ledger.acked(1, Acked{kNoBroker, 0, Time{}});
  EXPECT_EQ(ledger.sums(ProducerIndex{0}).acked, 0) << "nobody has said so";
  EXPECT_EQ(ledger.sums(ProducerIndex{0}).unconfirmed, 2);
  EXPECT_EQ(ledger.sums(ProducerIndex{0}).unconfirmed_lost, 0);
  ledger.at_large(1, false);
  EXPECT_EQ(ledger.sums(ProducerIndex{0}).unconfirmed_lost, 2);
}

TEST(SlotSet, HoldsEachSlotOnceUntilItIsCleared) {
  SlotSet set;
  for (const int slot : {700, 0, -1, 700, 3, 0}) set.insert(Slot{slot});
  EXPECT_EQ(set.slots(), (std::vector{Slot{700}, Slot{0}, Slot{3}}));
  set.clear();
  set.insert(Slot{700});
  EXPECT_EQ(set.slots(), std::vector{Slot{700}});
}

TEST(Fetchers, GoByLeaderIdInWhateverOrderTheyStarted) {
  Fetchers fetchers;
  for (const int leader : {7, 2, 9, 4}) fetchers.add({.leader = BrokerId{leader}, .asked = leader * 10});
  std::vector<int> leaders;
  fetchers.for_each([&leaders](const Fetcher& f) { leaders.push_back(f.leader.v); });
  EXPECT_EQ(leaders, (std::vector{2, 4, 7, 9}));
  EXPECT_EQ(fetchers.find(BrokerId{7})->asked, 70);
  EXPECT_EQ(fetchers.find(BrokerId{3}), nullptr);
  EXPECT_EQ(fetchers.find(BrokerId{10}), nullptr);
}

}  // namespace core_parts_test
}  // namespace hw
