// Time stands still before what matters, long waits are skipped, and one record's way is shown step by step: with the engine, by a clock of
// its own.
#include <gmock/gmock.h>

#include <algorithm>

#include "core/analysis/record_way.h"
#include "core/scenario/fixes/remedies.h"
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
  return steps_of(history::record_way(session.cluster(), *client));
}

TEST(RecordWay, OfAcksAllTheAnswerComesLast) {
  const std::vector<std::string> way = way_of(kThree, {});
  ASSERT_EQ(way.size(), 6u);
  EXPECT_EQ(way[0], "the record is in flight to broker 0, the leader of t-0");
  EXPECT_EQ(way[1], "broker 0 appended the record at offset 61");
  EXPECT_EQ(way.back(), "acks=all: all in-sync replicas have the record, and the producer gets an acknowledgement");
}

TEST(RecordWay, AQueuedRecordIsFollowedFromTheStartOfItsProducer) {
  scenario::Session session = cluster("cluster brokers=3\ntopic create t assignment=0:1:2\nproducer start p topic=t rate=1/s\n");
  ASSERT_TRUE(session.begin(cmd::ProducerQueue{"p"}, nullptr).ok);
  const std::vector<std::string> way = steps_of(history::record_way(session.cluster(), ProducerIndex{0}));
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
  ASSERT_EQ(way.size(), 3u);
  EXPECT_EQ(way[1], "rejected: NOT_ENOUGH_REPLICAS, 1 in sync, 2 required");
  EXPECT_EQ(way[2], "the producer gives up: the send failed");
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
  EXPECT_EQ(seen, (std::vector<std::int32_t>{1, 2, 3, 4, 5, 6}));
  EXPECT_LT(core.turned(), 14s);
  EXPECT_FALSE(core.latest()->paused);
}

history::Remedies remedies(const std::string& lines) {
  scenario::RemedySearch search(cluster(lines).cluster());
  while (search.work(1000000)) {}
  return search.known();
}

TEST(Remedies, OfAClusterThatIsWellThereAreNone) {
  scenario::RemedySearch search(cluster(kThree).cluster());
  while (search.work(1000000)) {}
  EXPECT_TRUE(search.all_well());
}

TEST(Remedies, OnlyWhatWasSeenToHelpIsOffered) {
  // Broker 0 died with records that nobody else has, and the others are out of sync: only it can lead without a loss.
  const history::Remedies found = remedies(
      "cluster brokers=3\n"
      "topic create t assignment=0:1:2\n"
      "producer start p topic=t rate=20/s acks=1\n"
      "advance 3s\nstop broker 1,2\nadvance 5s\nkill broker 0\nstart broker 1\nadvance 12s\n");
  ASSERT_FALSE(found.found.empty());
  EXPECT_TRUE(found.done);
  bool unclean = false, again = false;
  for (const history::Remedy& r : found.found) {
    EXPECT_NE(r.command, "start broker 2") << "it has not what is missing";
    if (r.command == "start broker 0") {
      again = true;
      EXPECT_TRUE(r.costs.empty());
    }
    if (r.command == "elect unclean t") {
      unclean = true;
      EXPECT_FALSE(r.costs.empty()) << "it loses records";
    }
  }
  EXPECT_TRUE(again);
  EXPECT_TRUE(unclean);
}

TEST(Remedies, WeakerDurabilityHasItsCostEvenIfNothingIsLostYet) {
  const auto has_cost = [](const std::string& faults, const std::string& command) {
    const history::Remedies all = remedies("cluster brokers=3\ntopic create t assignment=0:1:2 min.insync.replicas=2\n" + faults);
    return std::ranges::any_of(all.found, [&](const history::Remedy& r) { return r.command == command && !r.costs.empty(); });
  };
  EXPECT_TRUE(has_cost("stop broker 1,2\nadvance 5s\n", "set topic t min.insync.replicas=1"));
  EXPECT_TRUE(has_cost("stop broker 2\nadvance 5s\nkill broker 0,1\nadvance 12s\nstart broker 2\nadvance 5s\n", "elect unclean t"));
}

}  // namespace guide_test
}  // namespace hw
