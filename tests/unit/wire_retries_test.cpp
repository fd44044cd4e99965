// The delivery report follows a real producer's records across retries.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <deque>
#include <map>

#include "core/console/describe/describe.h"
#include "core/protocol/generated/data.h"
#include "tests/unit/wire_run.h"

namespace hw::test::wire_retries_test {

using testing::HasSubstr;
using testing::Not;
using Values = std::vector<std::string>;

constexpr std::int64_t kStamp = 1767225600000;

class Retries : public testing::Test {
 protected:
  Retries() {
    run_.run("topic create t assignment=1:2:3 min.insync.replicas=2");
    run_.advance(secs(1));
  }

  /// Sends a batch. A connection that the broker closes is replaced.
  ErrorCode send(const Values& values, std::int64_t stamp = kStamp, const protocol::NewBatch& how = {}, const char* topic = "t") {
    protocol::ProduceRequest request;
    request.acks = -1;
    request.timeout_ms = 5000;
    request.topic_data.emplace_back().name = topic;
    request.topic_data.back().partition_data.push_back({0, records_of(values, stamp, how), {}});
    const std::int32_t correlation = run_.send(connection_, request, 9);
    run_.advance(millis(50));
    // A connection that is closed before its request is read gives an answer without a correlation id.
    const std::optional<wire::Answer> response = run_.take(correlation);
    const wire::Answer answer = response ? *response : run_.take(0).value();
    if (!answer.close) return ErrorCode{answer.as<protocol::ProduceResponse>().responses[0].partition_responses[0].error_code};
    run_.cluster().take(external::Closed{connection_, ""});
    connection_ = run_.connect(1);
    return ErrorCode::NETWORK_EXCEPTION;
  }
  void fail_after_writing() { run_.run("inject Produce error=REQUEST_TIMED_OUT count=1 when=after"); }
  void reject() { run_.run("inject Produce error=NOT_ENOUGH_REPLICAS count=1"); }
  LedgerSums sums() { return run_.world().ledger.sums(ProducerIndex{0}); }
  std::string report() { return scenario::show_ledger(run_.world(), {}).value(); }

  Values stored() {
    Values out;
    run_.world().broker(BrokerId{1})->replica(Slot{0})->log.for_each_from(Offset{0}, [&](const LogEntry& entry) {
      const std::string_view bytes = entry.batch->stored();
      const auto add = [&](const protocol::RecordView& record) { out.emplace_back(*record.value); };
      EXPECT_TRUE(protocol::each_record({protocol::read_batch_header(bytes).value(), bytes}, 1 << 20, add).ok());
    });
    return out;
  }

  WireRun run_;
  std::int32_t connection_ = run_.connect(1);
};

TEST_F(Retries, ARetryAfterALostResponseIsADuplicate) {
  fail_after_writing();
  EXPECT_EQ(send({"a"}), ErrorCode::REQUEST_TIMED_OUT);
  EXPECT_EQ(sums(), (LedgerSums{.sent = 1, .failed = 1, .kept_unacked = 1}));
  send({"a"});
  EXPECT_EQ(sums(), (LedgerSums{.sent = 1, .acked = 1, .duplicated = 1}));
  EXPECT_THAT(report(), HasSubstr("twice t-0 offsets 1..1 (1 records), first at 0: sent again after REQUEST_TIMED_OUT"));
}

TEST_F(Retries, ARetryWithANewTimestampAndOtherBatchesIsRecognized) {
  run_.run("inject Produce disconnect count=1 when=after");
  send({"a", "b", "c"});
  send({"a"}, kStamp + 100);
  send({"b", "c", "d"}, kStamp + 200);
  EXPECT_EQ(sums(), (LedgerSums{.sent = 4, .acked = 4, .duplicated = 3}));
}

TEST_F(Retries, EqualPayloadsThatAreSentOnPurposeAreNoDuplicates) {
  send({"ping", "ping"});
  send({"ping"});
  EXPECT_EQ(sums(), (LedgerSums{.sent = 3, .acked = 3}));
  fail_after_writing();
  send({"ping"}, kStamp + 1);
  send({"ping"}, kStamp + 2);
  EXPECT_THAT(report(), HasSubstr("duplicated unknown")) << "the second one may be a retry with a new timestamp";
  send({"ping"}, kStamp + 1);
  send({"ping"}, kStamp + 3);
  EXPECT_EQ(sums(), (LedgerSums{.sent = 6, .acked = 6, .duplicated = 1, .out_of_order = 0}));
  EXPECT_THAT(report(), Not(HasSubstr("unknown")));
}

TEST_F(Retries, RejectedRecordsCountAsFailedUntilTheyAreSentAgain) {
  reject();
  send({"a", "b", "c"});
  EXPECT_EQ(sums(), (LedgerSums{.sent = 3, .failed = 3}));
  send({"b"});
  EXPECT_EQ(sums(), (LedgerSums{.sent = 3, .acked = 1, .failed = 2}));
  EXPECT_THAT(report(), HasSubstr("failed t-0 (2 records): NOT_ENOUGH_REPLICAS, and not sent again so far"));
}

TEST_F(Retries, RecordsThatNoBrokerReadAreCounted) {
  EXPECT_EQ(send({"a"}, kStamp, {}, "later"), ErrorCode::UNKNOWN_TOPIC_OR_PARTITION);
  run_.run("inject Produce disconnect count=1");
  EXPECT_EQ(send({"b"}), ErrorCode::NETWORK_EXCEPTION);
  EXPECT_EQ(sums(), (LedgerSums{.sent = 2, .failed = 2}));
  run_.run("topic create later assignment=1:2:3");
  run_.advance(secs(1));
  send({"a"}, kStamp, {}, "later");
  send({"b"});
  EXPECT_EQ(sums(), (LedgerSums{.sent = 2, .acked = 2}));
}

TEST_F(Retries, ARetryAfterALaterBatchIsOutOfOrder) {
  reject();
  send({"a", "b"});
  send({"c"});
  send({"a", "b"});
  EXPECT_EQ(sums().out_of_order, 2);
  EXPECT_THAT(report(),
              HasSubstr("duplicated 0, out of order 2\n  out of order t-0 offsets 1..2 (2 records), behind later ones at 0"));
}

TEST_F(Retries, RecordsOfAnotherConnectionDoNotMakeARetryLate) {
  reject();
  send({"a"});
  const std::int32_t first = std::exchange(connection_, run_.connect(1));
  send({"of another process with the same client id"});
  connection_ = first;
  send({"a"});
  EXPECT_EQ(sums().out_of_order, 0);
}

TEST_F(Retries, AnIdempotentRetryIsCountedOnce) {
  const protocol::NewBatch sequence{.producer_id = 7, .producer_epoch = 0, .base_sequence = 0};
  fail_after_writing();
  send({"a", "b"}, kStamp, sequence);
  reject();
  send({"a", "b"}, kStamp, sequence);
  send({"a", "b"}, kStamp, sequence);
  EXPECT_EQ(sums(), (LedgerSums{.sent = 2, .acked = 2}));
}

TEST_F(Retries, AnElectionThatRemovesTheFirstCopyRemovesTheDuplicate) {
  run_.run("freeze replica t-0 2");
  run_.run("freeze replica t-0 3");
  run_.advance(secs(1));
  protocol::ProduceRequest request;
  request.acks = -1;
  request.timeout_ms = 100;
  request.topic_data.emplace_back().name = "t";
  request.topic_data.back().partition_data.push_back({0, records_of({"a"}), {}});
  run_.ask<protocol::ProduceResponse>(connection_, request, 9);
  EXPECT_EQ(sums().kept_unacked, 1);
  for (const char* line : {"kill broker 1", "thaw replica t-0 2", "thaw replica t-0 3"}) run_.run(line);
  run_.advance(secs(15));
  connection_ = run_.connect(2);
  EXPECT_EQ(send({"a"}), ErrorCode::NONE);
  EXPECT_EQ(sums(), (LedgerSums{.sent = 1, .acked = 1}));
}

TEST_F(Retries, ACopyOfTheClusterKeepsItsOwnCounts) {
  fail_after_writing();
  send({"a"});
  const Cluster before = run_.cluster();
  send({"a"});
  EXPECT_EQ(before.world().ledger.sums(ProducerIndex{0}), (LedgerSums{.sent = 1, .failed = 1, .kept_unacked = 1}));
}

TEST_F(Retries, RandomRetriesAgreeWithACountOfTheLog) {
  Random random(50);
  std::deque<std::string> to_retry;
  std::int64_t created = 0;
  std::int64_t given_up = 0;
  for (int i = 0; i < 400; ++i) {
    Values batch;
    for (std::uint64_t n = 1 + random.below(5); n > 0; --n) {
      const bool retries = !to_retry.empty() && random.chance(0.5);
      batch.push_back(retries ? to_retry.front() : std::to_string(created++));
      if (retries) to_retry.pop_front();
    }
    if (random.chance(0.4)) random.chance(0.5) ? reject() : fail_after_writing();
    if (send(batch, kStamp + i) == ErrorCode::NONE) continue;
    if (random.chance(0.2)) {
      given_up += std::ssize(batch);
    } else {
      to_retry.insert(to_retry.end(), batch.begin(), batch.end());
    }
  }
  std::map<int, int> copies;
  LedgerSums counted{.sent = created, .failed = given_up + std::ssize(to_retry)};
  for (const std::string& value : stored()) {
    const int number = std::stoi(value);
    if (!copies.contains(number) && !copies.empty() && copies.rbegin()->first > number) ++counted.out_of_order;
    if (++copies[number] > 1) ++counted.duplicated;
  }
  counted.acked = created - counted.failed;
  counted.kept_unacked = std::ssize(copies) - counted.acked;
  ASSERT_GT(std::min({counted.duplicated, counted.out_of_order, counted.kept_unacked}), 10);
  EXPECT_EQ(sums(), counted) << report().substr(0, 200);
}

}  // namespace hw::test::wire_retries_test
