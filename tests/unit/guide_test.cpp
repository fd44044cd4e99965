// Time stands still before what matters, long waits are skipped, and one record's way is shown step by step: with the engine, by a clock of
// its own.
#include <gmock/gmock.h>

#include <algorithm>

#include "core/analysis/record_way.h"
#include "core_by_hand.h"
#include "lines.h"

namespace hw {
namespace guide_test {

using namespace std::chrono_literals;
using tests::CoreByHand;

scenario::Session cluster(const std::string& lines) {
  return std::move(scenario::run_scenario(scenario::parse_scenario("guide", lines).value()).value());
}

constexpr const char* kThree =
    "cluster brokers=3\n"
    "topic create t assignment=0:1:2 min.insync.replicas=2\n"
    "producer start p topic=t rate=20/s acks=all\n"
    "advance 3s\n";

TEST(Guide, TimeStandsStillJustBeforeAnElectionAndGoesOnWhenToldSo) {
  CoreByHand core(cluster(kThree), {.foresight = true});
  core.set_stops(true);
  core.submit(cmd::BrokerAction{cmd::BrokerVerb::kill, BrokerId{0}});
  ASSERT_TRUE(core.pass_until([&] { return core.latest()->caption != nullptr; }));
  auto picture = core.latest();
  ASSERT_TRUE(picture->caption->waits);
  EXPECT_TRUE(picture->paused);
  EXPECT_EQ(history::sentence_of(picture->caption->what), "broker 0 is fenced, broker 1 leads t-0");
  EXPECT_FALSE(picture->caption->what.because.text.empty());
  // It has not happened, and will in the next microsecond.
  EXPECT_EQ(picture->topics.front()->partitions.front()->leader, BrokerId{0});
  EXPECT_EQ(picture->now + micros(1), picture->caption->what.at);
  // Nine seconds passed in about two.
  EXPECT_GT(picture->now, Time{} + secs(10));
  EXPECT_LT(core.turned(), 3s);

  core.resume();
  core.pass(300ms);
  picture = core.latest();
  EXPECT_EQ(picture->topics.front()->partitions.front()->leader, BrokerId{1});
  EXPECT_LT(picture->tempo, 0.05) << "it passes in slow motion";
  ASSERT_TRUE(picture->caption);
  EXPECT_FALSE(picture->caption->waits);
  ASSERT_TRUE(core.pass_until([&] { return core.latest()->caption == nullptr; }, 30s));
  EXPECT_FALSE(core.latest()->paused);
}

TEST(Guide, NothingStopsWhereNobodyAskedForIt) {
  CoreByHand core(cluster(kThree), {.foresight = true});
  core.submit(cmd::BrokerAction{cmd::BrokerVerb::kill, BrokerId{0}});
  core.pass(12s);
  EXPECT_FALSE(core.latest()->paused);
  EXPECT_EQ(core.latest()->now, Time{} + secs(15));
  ASSERT_TRUE(core.latest()->caption) << "it is said all the same";
  EXPECT_FALSE(core.latest()->caption->waits);
  EXPECT_EQ(history::sentence_of(core.latest()->caption->what), "broker 0 is fenced, broker 1 leads t-0");
  core.pass(5s);
  EXPECT_FALSE(core.latest()->caption);
}

TEST(Guide, OneStepSaysWhatItWasWhileTimeStandsThere) {
  CoreByHand core(cluster(kThree), {.paused = true, .foresight = true});
  std::vector<std::string> said;
  for (int i = 0; i < 60; ++i) {
    core.step();
    const auto picture = core.latest();
    if (!picture->caption) continue;
    EXPECT_FALSE(picture->caption->waits);
    EXPECT_EQ(picture->caption->what.at, picture->now);
    said.push_back(history::sentence_of(picture->caption->what));
    core.pass(60s);
    ASSERT_TRUE(core.latest()->caption) << "it stays for as long as somebody reads";
  }
  const auto heard = [&](std::string_view words) {
    return std::any_of(said.begin(), said.end(), [&](const std::string& s) { return s.find(words) != std::string::npos; });
  };
  EXPECT_TRUE(heard("p gets an ack for its records to t-0"));
  EXPECT_TRUE(heard(" fetched "));
  while (!core.latest()->caption) core.step();
  core.resume();
  core.pass(100ms);
  EXPECT_FALSE(core.latest()->caption);
}

TEST(Guide, WhatWasSaidIsVoidWhenSomebodyActs) {
  CoreByHand core(cluster(kThree), {.foresight = true});
  core.set_stops(true);
  core.submit(cmd::BrokerAction{cmd::BrokerVerb::pause, BrokerId{0}});
  ASSERT_TRUE(core.pass_until([&] { return core.latest()->caption != nullptr; }));
  core.submit(cmd::BrokerAction{cmd::BrokerVerb::resume, BrokerId{0}});
  EXPECT_FALSE(core.latest()->caption);
  core.resume();
  core.pass(2s);
  EXPECT_EQ(core.latest()->topics.front()->partitions.front()->leader, BrokerId{0}) << "its heartbeat came in time";
}

TEST(Guide, ARefusalIsAnnouncedToo) {
  CoreByHand core(cluster(kThree), {.foresight = true});
  core.set_stops(true);
  core.submit(cmd::DropBelowMinIsr{{"t", 0}, "stop"});
  std::vector<std::string> said;
  for (int i = 0; i < 8; ++i) {
    if (!core.pass_until([&] { return core.latest()->caption && core.latest()->caption->waits; }, 20s)) break;
    said.push_back(history::sentence_of(core.latest()->caption->what));
    if (said.back().find("reject") != std::string::npos) break;
    core.resume();
  }
  ASSERT_FALSE(said.empty());
  EXPECT_EQ(said.back(), "broker 1 leaves the ISR of t-0, broker 2 leaves the ISR of t-0, t-0 rejects acks=all writes: 1 in sync, 2 required");
  EXPECT_LT(core.latest()->now, Time{} + secs(5)) << "within two seconds of the click";
}

std::vector<std::string> steps_of(const std::vector<history::Caption>& way) {
  std::vector<std::string> out;
  for (const history::Caption& c : way) out.push_back(history::sentence_of(c.what));
  return out;
}

std::vector<std::string> way_of(const std::string& lines, const cmd::Settings& settings) {
  scenario::Session session = cluster(lines);
  std::optional<ProducerIndex> client;
  EXPECT_TRUE(session.begin(cmd::ProducerSend{"p", settings}, &client).ok);
  EXPECT_TRUE(client);
  return steps_of(history::RecordWay(session.cluster(), *client).steps());
}

TEST(RecordWay, OfAcksAllTheAnswerComesLast) {
  const std::vector<std::string> way = way_of(kThree, {});
  ASSERT_EQ(way.size(), 5u);
  EXPECT_EQ(way[0], "the record is in flight to broker 0, the leader of t-0");
  EXPECT_EQ(way[1], "broker 0 appended the record at offset 61");
  EXPECT_EQ(way.back(), "acks=all: all in-sync replicas have the record, and the producer gets an acknowledgement");
}

TEST(RecordWay, AQueuedRecordIsFollowedFromTheStartOfItsProducer) {
  scenario::Session session = cluster("cluster brokers=3\ntopic create t assignment=0:1:2\nproducer start p topic=t rate=1/s\n");
  ASSERT_TRUE(session.begin(cmd::ProducerQueue{"p"}, nullptr).ok);
  const std::vector<std::string> way = steps_of(history::RecordWay(session.cluster(), ProducerIndex{0}).steps());
  EXPECT_THAT(way, testing::Contains("broker 0 appended the record at offset 1"));
}

TEST(RecordWay, OfAcks0And1ItStandsWhereItStands) {
  const std::vector<std::string> one = way_of(kThree, {{"acks", "1"}, {"enable.idempotence", "false"}});
  const auto told = std::find(one.begin(), one.end(), "acks=1: the leader has the record, and the producer gets an acknowledgement");
  const auto readable = std::find(one.begin(), one.end(), "the high watermark passed the record: consumers can read it");
  ASSERT_NE(told, one.end());
  ASSERT_NE(readable, one.end());
  EXPECT_LT(told, readable);
  const std::vector<std::string> none = way_of(kThree, {{"acks", "0"}, {"enable.idempotence", "false"}});
  ASSERT_GE(none.size(), 3u);
  EXPECT_EQ(none[1], "acks=0: the producer expects no response and assumes the record is written");
}

TEST(RecordWay, ARefusalSaysWhatIsMissing) {
  const std::vector<std::string> way =
      way_of(std::string(kThree) + "stop broker 1,2\nadvance 1s\n", {{"delivery.timeout.ms", "3000"}, {"request.timeout.ms", "1000"}});
  ASSERT_EQ(way.size(), 4u);
  EXPECT_EQ(way[1], "rejected: NOT_ENOUGH_REPLICAS, 1 in sync, 2 required");
  EXPECT_EQ(way[2], "the record waits 3 s");
  EXPECT_EQ(way[3], "the producer gives up at its timeout, and no broker has stored the record");
}

TEST(RecordWay, ATimeoutIsAnUnknownOutcomeAndTheRecordCanStillBeCommitted) {
  const std::vector<std::string> way =
      way_of(std::string(kThree) + "producer stop p\nadvance 1s\nlag broker 2 60s\n", {{"delivery.timeout.ms", "3000"}, {"request.timeout.ms", "2000"}});
  EXPECT_THAT(way, testing::Not(testing::Contains(testing::HasSubstr("rejected"))));
  EXPECT_THAT(way, testing::Contains("the producer gives up, and does not know whether the record was written"));
  EXPECT_EQ(way.back(), "the high watermark passed the record: consumers can read it");
}

constexpr const char* kLagging =
    "cluster brokers=3\ntopic create t assignment=0:1:2\nproducer start p topic=t rate=0 acks=1\nadvance 2s\n"
    "lag broker 1 20s\nlag broker 2 20s\nadvance 1s\n";

TEST(RecordWay, AnActionChangesTheRestOfIt) {
  CoreByHand core(cluster(kLagging), {.foresight = true});
  const auto says = [&](std::string_view words) { return core.latest()->caption && history::sentence_of(core.latest()->caption->what).starts_with(words); };
  core.submit(cmd::ProducerQueue{"p"});
  core.resume();
  ASSERT_TRUE(core.pass_until([&] { return core.latest()->caption && core.latest()->caption->until; }));
  core.submit(cmd::BrokerAction{cmd::BrokerVerb::kill, BrokerId{0}});
  ASSERT_TRUE(core.pass_until([&] { return says("the acknowledged record is lost"); }));
  EXPECT_EQ(core.latest()->producers.front().ledger.acked_then_lost, 1);
  EXPECT_EQ(core.latest()->caption->step, core.latest()->caption->steps);
}

TEST(RecordWay, EndsWhenAdvanceHasSettledTheRecordAndNotBefore) {
  CoreByHand core(cluster(kLagging), {.foresight = true});
  core.submit(cmd::ProducerQueue{"p"});
  core.submit(cmd::Advance{secs(5)});
  core.pass(100ms);
  ASSERT_TRUE(core.latest()->caption);
  EXPECT_TRUE(core.latest()->caption->until);
  core.submit(cmd::Advance{secs(60)});
  core.pass(100ms);
  EXPECT_FALSE(core.latest()->caption && core.latest()->caption->steps > 0);
  EXPECT_FALSE(core.latest()->paused);
}

TEST(RecordWay, OnlyAClickLetsTimeWaitAndARealClientEndsThat) {
  CoreByHand core(cluster(kThree), {.foresight = true});
  core.submit_line("producer queue p");
  core.pass(30s);
  EXPECT_FALSE(core.latest()->paused);
  core.submit(cmd::ProducerQueue{"p"});
  core.pass(30s);
  EXPECT_TRUE(core.latest()->paused);
  core.engine().set_precise(true);
  core.pass(100ms);
  EXPECT_FALSE(core.latest()->paused);
}

TEST(RecordWay, IsShownStepByStepAndThenTimeGoesOn) {
  CoreByHand core(cluster(kThree), {.foresight = true});
  core.submit(cmd::ProducerSend{"p", {}});
  std::vector<std::int32_t> seen;
  for (int i = 0; i < 1000 && (seen.empty() || core.latest()->caption); ++i) {
    core.pass(16ms);
    const auto caption = core.latest()->caption;
    if (caption && (seen.empty() || seen.back() != caption->step)) {
      seen.push_back(caption->step);
      EXPECT_GE(core.latest()->now, caption->what.at) << "what is said has happened";
    }
  }
  EXPECT_EQ(seen, (std::vector<std::int32_t>{1, 2, 3, 4, 5}));
  EXPECT_LT(core.turned(), 14s);
  EXPECT_FALSE(core.latest()->paused);
}

}  // namespace guide_test
}  // namespace hw
