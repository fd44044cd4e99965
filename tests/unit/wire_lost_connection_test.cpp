// Connections of real clients that end while something of theirs is on the way: it is dropped, the event log says so once, and the
// cluster goes on.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/explain/situation.h"
#include "core/picture/snapshot_builder.h"
#include "core/protocol/generated/cluster.h"
#include "core/protocol/generated/data.h"
#include "core/protocol/generated/groups.h"
#include "core/console/describe/describe.h"
#include "tests/unit/wire_run.h"

namespace hw::test {
namespace wire_lost_connection_test {

using namespace protocol;
using testing::ElementsAre;
using testing::IsEmpty;

ProduceRequest produce(std::int16_t acks) {
  ProduceRequest out;
  out.acks = acks;
  out.timeout_ms = 5000;
  ProduceRequest::Topic t;
  t.name = "t";
  t.partition_data.push_back({0, records_of({"a"}), {}});
  out.topic_data.push_back(std::move(t));
  return out;
}

FetchRequest fetch(std::int32_t max_wait_ms) {
  FetchRequest out;
  out.max_wait_ms = max_wait_ms;
  out.min_bytes = 1;
  FetchRequest::FetchTopic t;
  t.topic = "t";
  t.partitions.emplace_back().partition_max_bytes = 1 << 20;
  out.topics.push_back(std::move(t));
  return out;
}

struct LostConnection : testing::Test {
  LostConnection() {
    run.run("topic create t assignment=1:2:3");
    run.advance(secs(1));
  }
  /// Whose first request has been answered.
  std::int32_t client() {
    const std::int32_t c = run.connect(1);
    EXPECT_EQ(run.ask<ApiVersionsResponse>(c, ApiVersionsRequest{}, 0).error_code, 0);
    return c;
  }
  /// What the event log says of dropped messages.
  std::vector<std::string> dropped() {
    std::vector<std::string> out;
    for (const auto& e : run.world().events)
      if (e->title == "connection.request_dropped"_msg || e->title == "connection.response_dropped"_msg)
        out.push_back(render(e->title, e->args) + ": " + render(e->because, e->args));
    return out;
  }
  void reset(std::int32_t connection) { run.cluster().take(external::Closed{connection, ""}); }
  Offset log_end() { return run.world().broker(BrokerId{1})->replica(Slot{0})->log.end(); }

  WireRun run;
};

TEST_F(LostConnection, ItsLastLineNamesTheSoftware) {
  const std::int32_t c = run.connect(1);
  ApiVersionsRequest hello;
  hello.client_software_name = "librdkafka";
  hello.client_software_version = "2.0.2";
  run.ask<ApiVersionsResponse>(c, hello, 3);
  run.cluster().take(external::Closed{c, "a frame of 2 GiB"});
  std::vector<std::string> said;
  for (const auto& e : run.world().events)
    if (e->title == "connection.closed"_msg) said.push_back(render(e->title, e->args) + ": " + render(e->because, e->args));
  ASSERT_EQ(said.size(), 1u);
  EXPECT_THAT(said.front(), testing::HasSubstr(" (librdkafka 2.0.2): connection to broker 1 closed: a frame of 2 GiB"));
}

TEST_F(LostConnection, InWhatOrderAClientMadeRecordsWithoutSequencesIsNotKnown) {
  run.ask<ProduceResponse>(client(), produce(-1), 9);
  const Producer& p = run.world().producers.back();
  EXPECT_FALSE(p.order_known());
  EXPECT_THAT(scenario::show_ledger(run.world(), cmd::Ledger{}).value(), testing::HasSubstr("out of order not known"));
}

TEST_F(LostConnection, ARequestOnItsWayIsDropped) {
  const std::int32_t producer = client(), reader = client(), other = client();
  for (std::int32_t c : {producer, reader, other}) run.run("delay external:" + std::to_string(c) + "->1 200ms");
  run.send(producer, produce(-1), 9);
  run.send(reader, fetch(500), 11);
  run.send(other, MetadataRequest{}, 9);
  run.advance(millis(100));
  for (std::int32_t c : {producer, reader, other}) reset(c);
  run.advance(secs(1));
  EXPECT_EQ(log_end(), Offset{0}) << "the records went with their connection";
  EXPECT_THAT(dropped(), ElementsAre("Request from client to broker 1 dropped: the connection closed while Produce was in flight"))
      << "said once, though three went: a client that resets again and again does not fill the log";
  EXPECT_EQ(run.ask<ApiVersionsResponse>(client(), ApiVersionsRequest{}, 0).error_code, 0) << "and the broker goes on";
}

TEST_F(LostConnection, WhateverHoldsTheRequestBack) {
  const auto lose = [&](const std::vector<std::string>& hold, const std::vector<std::string>& release) {
    const std::int32_t c = client();
    for (const std::string& line : hold) run.run(line.ends_with(":") ? line + std::to_string(c) : line);
    run.send(c, produce(1), 9);
    run.advance(millis(50));
    reset(c);
    for (const std::string& line : release) run.run(line);
    run.advance(secs(20));
    EXPECT_EQ(log_end(), Offset{0}) << hold.front();
  };
  lose({"pause broker 1"}, {"resume broker 1"});
  lose({"pause broker 1"}, {"kill broker 1", "start broker 1"});
  run.run("elect preferred all");
  const std::int32_t next = client() + 1;
  lose({"cut external:" + std::to_string(next) + "->1"}, {"heal"});
  lose({"delay external:" + std::to_string(next + 1) + "->1 12s"}, {"kill broker 1", "start broker 1"});
}

TEST_F(LostConnection, AnAnswerToNobodyIsDropped) {
  run.run("freeze replica t-0 2");
  run.run("freeze replica t-0 3");
  const std::int32_t c = client();
  run.send(c, produce(-1), 9);
  run.advance(millis(100));
  reset(c);
  EXPECT_THAT(dropped(), IsEmpty());
  run.advance(secs(10));
  EXPECT_THAT(dropped(), ElementsAre("Response from broker 1 to client dropped: the connection closed before the response to Produce arrived"));
  EXPECT_EQ(log_end(), Offset{1}) << "but the request had been carried out";
}

TEST_F(LostConnection, ASlowDiskHoldsRealProducersBackToo) {
  run.run("slow-disk broker 1 500ms");
  const std::int32_t c = client();
  const Time sent = run.cluster().now();
  run.ask<ProduceResponse>(c, produce(1), 9);
  EXPECT_GE(run.cluster().now() - sent, millis(500));
  run.send(c, produce(1), 9);
  run.advance(millis(100));
  reset(c);
  run.advance(secs(1));
  EXPECT_EQ(log_end(), Offset{1}) << "what waited for the disk went with its connection";
}

TEST_F(LostConnection, OfAConnectionTheClusterDoesNotKnowTheClientIsToldByItsEnd) {
  const std::int32_t correlation = run.send(99, MetadataRequest{}, 9);
  const auto answer = run.take(correlation);
  ASSERT_TRUE(answer.has_value());
  EXPECT_TRUE(answer->close);
}

TEST_F(LostConnection, AnIncidentIsSummarizedUnlessARealProducerWasConnectedDuringIt) {
  run.run("producer start p topic=t");
  for (const bool leaves_first : {false, true}) {
    const std::int32_t c = client();
    run.ask<ProduceResponse>(c, produce(-1), 9);
    if (leaves_first) reset(c);
    run.advance(secs(5));
    run.run(leaves_first ? "kill broker 2" : "kill broker 3");
    if (!leaves_first) reset(c);
    run.advance(secs(15));
    const auto snapshot = api::SnapshotBuilder().build(run.world(), {}, {});
    const explain::EventLog log{run.world().events.size(), [this](std::size_t at) -> const Event& { return *run.world().events[at]; }};
    const explain::Claims claims = explain::situation_of(*snapshot, explain::recent_events_of(log, *snapshot)).claims;
    EXPECT_EQ(std::ranges::count(claims, explain::ClaimKind::totals, &explain::Claim::kind) > 0, leaves_first);
  }
}

}  // namespace wire_lost_connection_test
}  // namespace hw::test
