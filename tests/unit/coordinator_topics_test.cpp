// The topics in which coordinators keep groups and transactions are topics: they can be deleted, and made again smaller, at any moment.
#include <gtest/gtest.h>

#include <algorithm>

#include "core/protocol/generated/transactions.h"
#include "tests/unit/wire_run.h"

namespace hw::test {
namespace coordinator_topics_test {

using namespace protocol;

const std::string kCluster =
    "cluster ids=1,2,3 offsets.topic.num.partitions=4 transaction.state.log.num.partitions=4 group.initial.rebalance.delay.ms=50";

/// `unheard`: its coordinators go on for a while with a topic that is not there any more.
void delete_and_make_smaller(WireRun& run, const std::string& topic, bool unheard) {
  if (run.world().meta.find(topic) == nullptr) return;
  if (unheard)
    for (const char* broker : {"1", "2", "3"}) run.run(std::string("delay controller->") + broker + " 300ms");
  run.run("topic delete " + topic);
  run.advance(millis(unheard ? 250 : 1));
  if (run.world().meta.find(topic) == nullptr) run.run("topic create " + topic + " partitions=1 replication=3");
}

TEST(CoordinatorTopics, GroupsSurviveTheirTopic) {
  for (int moment = 0; moment < 60; ++moment) {
    WireRun run(kCluster);
    run.run("topic create t partitions=2 replication=3");
    for (const char* c : {"a", "b", "c"}) run.run(std::string("consumer start ") + c + " group=g-" + c + " topic=t");
    run.advance(micros(moment * 7300));
    delete_and_make_smaller(run, "__consumer_offsets", moment % 2 == 1);
    run.advance(secs(90));
    for (const Consumer& c : run.world().consumers) EXPECT_EQ(c.state(), ConsumerState::stable) << c.name << ", deleted after " << moment * 7300 << " us";
  }
}

// Moments that are hard to meet by chance: a coordinator is about to read what is just gone, or has not heard of it yet.
TEST(CoordinatorTopics, AGroupIsReadWhileItsTopicGoes) {
  WireRun run(kCluster);
  run.run("topic create t partitions=2 replication=3");
  run.run("consumer start a group=g topic=t");
  const auto reads = [](const Broker& b) { return !b.groups.loading.empty(); };
  while (std::none_of(run.world().brokers.begin(), run.world().brokers.end(), reads)) ASSERT_TRUE(run.cluster().step());
  run.run("topic delete __consumer_offsets");
  run.advance(secs(30));
  EXPECT_EQ(run.world().consumers.at(0).state(), ConsumerState::stable);
  for (const char* broker : {"1", "2", "3"}) run.run(std::string("delay controller->") + broker + " 300ms");
  run.run("topic delete __consumer_offsets");
  run.run("consumer stop a");
  run.advance(secs(30));
  EXPECT_FALSE(run.world().consumers.at(0).running);
}

AddPartitionsToTxnRequest add_both_partitions(const char* id, const InitProducerIdResponse& producer) {
  AddPartitionsToTxnRequest add;
  add.v3_and_below_transactional_id = id;
  add.v3_and_below_producer_id = producer.producer_id;
  add.v3_and_below_producer_epoch = producer.producer_epoch;
  add.v3_and_below_topics.push_back({"t", {0, 1}, {}});
  return add;
}

EndTxnRequest commit(const char* id, const InitProducerIdResponse& producer) {
  EndTxnRequest end;
  end.transactional_id = id;
  end.producer_id = producer.producer_id;
  end.producer_epoch = producer.producer_epoch;
  end.committed = true;
  return end;
}

/// Runs a new transaction of this id on the only coordinator that accepts it, and returns its state at the end.
std::string commit_new_transaction(WireRun& run, const char* id) {
  std::string states;
  for (std::int32_t broker = 1; broker <= 3; ++broker) {
    const std::int32_t c = run.connect(broker);
    InitProducerIdRequest init;
    init.transactional_id = id;
    init.transaction_timeout_ms = 60000;
    const auto producer = run.ask<InitProducerIdResponse>(c, init, 4);
    if (producer.error_code != 0) continue;
    run.send(c, add_both_partitions(id, producer), 3);
    run.advance(secs(1));
    EXPECT_EQ(run.ask<EndTxnResponse>(c, commit(id, producer), 3).error_code, 0);
    run.advance(secs(1));
    DescribeTransactionsRequest describe;
    describe.transactional_ids = {id};
    states += run.ask<DescribeTransactionsResponse>(c, describe).transaction_states.at(0).transaction_state;
  }
  return states;
}

TEST(CoordinatorTopics, TransactionsSurviveTheirTopic) {
  for (int moment = 0; moment < 40; ++moment) {
    WireRun run(kCluster + " transaction.abort.timed.out.transaction.cleanup.interval.ms=1000");
    run.run("topic create t partitions=2 replication=3");
    run.run("topic create __transaction_state partitions=4 replication=3");
    run.advance(secs(1));
    int begun = 0;
    for (std::int32_t broker = 1; broker <= 3; ++broker)
      for (const char* id : {"x", "y", "z"}) {
        const std::int32_t c = run.connect(broker);
        InitProducerIdRequest init;
        init.transactional_id = id;
        init.transaction_timeout_ms = 2000;
        const auto producer = run.ask<InitProducerIdResponse>(c, init, 4);
        if (producer.error_code != 0) continue;
        ++begun;
        run.send(c, add_both_partitions(id, producer), 3);
        run.advance(micros(moment * 300));
        run.send(c, commit(id, producer), 3);
      }
    ASSERT_EQ(begun, 3) << "each id has one coordinator";
    run.advance(micros(moment * 300));
    delete_and_make_smaller(run, "__transaction_state", moment % 2 == 1);
    run.advance(secs(90));
    for (const char* id : {"x", "y", "z"}) EXPECT_EQ(commit_new_transaction(run, id), "CompleteCommit") << id << " at moment " << moment;
  }
}

}  // namespace coordinator_topics_test
}  // namespace hw::test
