// Share groups in a whole cluster: simulated members, locks, a leader's death, and how it is shown.
#include "clients_run.h"
#include "core/cluster/model/share_partition.h"
#include "core/cluster/world/batch_bytes.h"
#include "core/picture/records_picture.h"

namespace hw {
namespace shares_test {

using test::Lab;
using testing::ContainsRegex;

constexpr TopicPartition kJobs{TopicIndex{0}, PartitionIndex{0}};

/// A topic with one partition that the group reads from its beginning.
void prepare(Lab& lab) {
  lab.say("topic create jobs assignment=0:1:2 min.insync.replicas=2");
  lab.say("set group work share.auto.offset.reset=earliest");
}

const share::Partition* led(Lab& lab) {
  for (const Broker& b : lab.world().brokers)
    if (const auto found = b.shares.partitions.find({"work", kJobs}); b.working() && found != b.shares.partitions.end()) return &found->second;
  return nullptr;
}

TEST(Shares, TwoMembersTakeRecordsOfOnePartition) {
  Lab lab;
  prepare(lab);
  for (const char* name : {"w1", "w2"}) lab.say(std::string("consumer start ") + name + " group=work topic=jobs share=true max.poll.records=5 work.ms=20");
  lab.wait(secs(8));
  lab.say("produce jobs-0 count=200 acks=all batch.size=1");
  lab.wait(secs(8));
  EXPECT_EQ(lab.share("w1"), "0");
  EXPECT_EQ(lab.share("w2"), "0");
  const auto &a = lab.consumer("w1").reading, &b = lab.consumer("w2").reading;
  EXPECT_GT(a.accepted, 50);
  EXPECT_GT(b.accepted, 50);
  EXPECT_EQ(a.accepted + b.accepted, 200);
  ASSERT_NE(led(lab), nullptr);
  EXPECT_EQ(led(lab)->start, Offset{200});
  EXPECT_NE(lab.world().meta.find(share::kStateTopic), nullptr);
  // Where it begins is written down with the next answer.
  EXPECT_THAT(lab.say("groups work"), ContainsRegex("work            jobs            0          [0-9]+ +0$"));
}

TEST(Shares, AFirstFetchOfSeveralPartitionsDeliversAllThatItAcquires) {
  Lab lab(
      "cluster brokers=1 offsets.topic.replication.factor=1 share.coordinator.state.topic.replication.factor=1 "
      "share.coordinator.state.topic.min.isr=1");
  for (const char* line : {"topic create jobs partitions=3 replication=1", "set group work share.auto.offset.reset=earliest",
                           "produce jobs-0 count=5", "produce jobs-1 count=5", "produce jobs-2 count=5",
                           "consumer start w group=work topic=jobs share=true", "advance 15s"})
    lab.say(line);
  EXPECT_EQ(lab.consumer("w").reading.accepted, 15);
  lab.wait(secs(45));
  EXPECT_EQ(lab.events(EventKind::share_delivery, "lock expired"), 0);
}

TEST(Shares, WhatASlowMemberHoldsGoesToAnother) {
  Lab lab("cluster ids=0,1,2 seed=1 group.share.min.record.lock.duration.ms=1000");
  prepare(lab);
  lab.say("set group work share.record.lock.duration.ms=2000");
  lab.say("consumer start slow group=work topic=jobs share=true work.ms=60000");
  lab.wait(secs(8));
  lab.say("produce jobs-0 count=3 acks=all");
  lab.wait(secs(1));
  ASSERT_EQ(share::held_by(*led(lab), "slow"), 3);
  lab.say("consumer start quick group=work topic=jobs share=true");
  lab.wait(secs(8));
  EXPECT_EQ(lab.consumer("quick").reading.accepted, 3);
  EXPECT_EQ(lab.events(EventKind::share_delivery, "share.record.lock.duration.ms"), 1);
}

TEST(Shares, WhatNobodyAcceptsIsGivenUp) {
  Lab lab;
  prepare(lab);
  lab.say("set group work share.delivery.count.limit=3");
  lab.say("consumer start w1 group=work topic=jobs share=true acknowledge=release");
  lab.wait(secs(8));
  lab.say("produce jobs-0 count=1 acks=all");
  lab.wait(secs(5));
  EXPECT_EQ(lab.consumer("w1").reading.released, 3);
  EXPECT_EQ(led(lab)->start, Offset{1});
  EXPECT_EQ(lab.events(EventKind::share_delivery, "share.delivery.count.limit"), 1);
}

TEST(Shares, TheNextLeaderKnowsWhatIsDone) {
  Lab lab;
  prepare(lab);
  lab.say("consumer start w1 group=work topic=jobs share=true");
  lab.wait(secs(8));
  lab.say("produce jobs-0 count=50 acks=all");
  lab.wait(secs(3));
  EXPECT_EQ(lab.consumer("w1").reading.accepted, 50);
  lab.say("kill leader jobs-0");
  lab.wait(secs(20));
  lab.say("produce jobs-0 count=10 acks=all");
  lab.wait(secs(20));
  EXPECT_EQ(lab.consumer("w1").reading.accepted, 60) << "none comes twice, and none is missing";
  EXPECT_EQ(led(lab)->start, Offset{60});
}

TEST(Shares, ThePictureSaysWhoHoldsWhat) {
  Lab lab;
  prepare(lab);
  lab.say("consumer start w1 group=work topic=jobs share=true max.poll.records=2 work.ms=60000");
  lab.wait(secs(8));
  lab.say("produce jobs-0 count=6 acks=all batch.size=1");
  lab.wait(secs(1));
  const auto seen = api::records_picture(lab.world(), {kJobs, Offset{0}, 20});
  ASSERT_EQ(seen->shares.size(), 1u);
  const api::ShareGroupView& g = seen->shares.front();
  EXPECT_EQ(g.group, "work");
  EXPECT_EQ(g.start, Offset{0});
  ASSERT_FALSE(g.runs.empty());
  EXPECT_EQ(g.runs.front().state, api::Shared::held);
  EXPECT_EQ(g.runs.front().member, "w1");
  EXPECT_EQ(g.runs.front().deliveries, 1);
}

// --- Dead letters under faults: recorded-rules/dead-letters.txt. What a letter says is compared by tests/clients/ask_dead_letters.py.

/// A member that rejects all, and the topic `dlq.jobs` unless `topic` is empty.
void reject_into(Lab& lab, const std::string& topic) {
  prepare(lab);
  if (!topic.empty()) lab.say("topic create dlq.jobs errors.deadletterqueue.group.enable=true " + topic);
  lab.say("set group work errors.deadletterqueue.topic.name=dlq.jobs");
  lab.say("consumer start w1 group=work topic=jobs share=true acknowledge=reject");
  lab.wait(secs(10));
}

std::int64_t letters(Lab& lab) { return lab.leader_log("dlq.jobs", 0).end().v; }

TEST(DeadLetters, TheirTopicIsMadeOnlyWhereBrokersAreToldTo) {
  Lab lab;
  reject_into(lab, "");
  lab.say("produce jobs-0 count=1 acks=all");
  lab.wait(secs(5));
  EXPECT_EQ(lab.world().meta.find("dlq.jobs"), nullptr) << "auto.create.topics.enable is on, and has no say";
  EXPECT_EQ(lab.events(EventKind::share_delivery, "topic dlq.jobs does not exist"), 1);
  lab.say("set broker default errors.deadletterqueue.auto.create.topics.enable=true");
  lab.say("produce jobs-0 count=1 acks=all");
  lab.wait(secs(5));
  ASSERT_NE(lab.world().meta.find("dlq.jobs"), nullptr);
  EXPECT_EQ(letters(lab), 1);
  EXPECT_EQ(led(lab)->start, Offset{2});
}

TEST(DeadLetters, TheLastLockThatEndsGetsOne) {
  Lab lab;
  reject_into(lab, "assignment=1:2");
  lab.say("consumer stop w1");
  lab.say("set group work share.delivery.count.limit=2");
  lab.say("set group work errors.deadletterqueue.copy.record.enable=true");
  for (const char* name : {"slow", "slower"}) lab.say(std::string("consumer start ") + name + " group=work topic=jobs share=true work.ms=600000");
  lab.wait(secs(10));
  lab.say("produce jobs-0 count=1 acks=all");
  lab.wait(secs(59));
  EXPECT_EQ(letters(lab), 0);
  lab.wait(secs(2));
  ASSERT_EQ(letters(lab), 1);
  const RecordBatch& letter = *lab.leader_log("dlq.jobs", 0).find(Offset{0})->batch;
  EXPECT_THAT(wire::shown_headers(letter).at(0), ContainsRegex("count=2, __dlq.errors.message=Offset delivery count exceeded"));
  const RecordBatch& record = *lab.leader_log("jobs", 0).find(Offset{0})->batch;
  EXPECT_EQ(wire::shown_records(letter).at(0).second, record.recipe->value_shown(record.numbers.at(0)));
}

TEST(DeadLetters, ThoseOfSeveralBatchesHaveEachTheirRecord) {
  Lab lab;
  reject_into(lab, "assignment=0");
  lab.say("consumer stop w1");
  lab.say("set group work errors.deadletterqueue.copy.record.enable=true");
  lab.wait(secs(2));
  lab.say("produce jobs count=3 acks=all batch.size=1");
  lab.wait(secs(1));
  lab.say("consumer start w2 group=work topic=jobs share=true acknowledge=reject");
  lab.wait(secs(10));
  ASSERT_EQ(lab.leader_log("jobs", 0).entry_count(), 3u);
  const std::vector<std::pair<std::string, std::string>> copies{{"k0", "v0"}, {"k1", "v1"}, {"k2", "v2"}};
  EXPECT_EQ(wire::shown_records(*lab.leader_log("dlq.jobs", 0).find(Offset{0})->batch), copies);
}

TEST(DeadLetters, ManySmallBatchesToItselfLetTimePass) {
  Lab lab;
  reject_into(lab, "assignment=0 max.message.bytes=300");
  lab.say("produce jobs-0 count=50 acks=all");
  lab.wait(secs(2));
  const PartitionLog& log = lab.leader_log("dlq.jobs", 0);
  ASSERT_EQ(log.entry_count(), 50u);
  EXPECT_GT(log.find(Offset{49})->appended, log.find(Offset{48})->appended);
}

TEST(DeadLetters, BelowMinIsrTheyAreLostAtOnce) {
  Lab lab;
  reject_into(lab, "assignment=1:2 min.insync.replicas=2");
  lab.say("stop broker 2");
  lab.wait(secs(10));
  lab.say("produce jobs-0 count=1 acks=all");
  lab.wait(secs(1));
  EXPECT_EQ(led(lab)->start, Offset{1});
  EXPECT_EQ(lab.events(EventKind::share_delivery, "returned NOT_ENOUGH_REPLICAS"), 1);
  lab.say("start broker 2");
  lab.wait(secs(60));
  EXPECT_EQ(letters(lab), 0);
}

TEST(DeadLetters, WithoutALeaderTheStartOffsetWaitsHalfAMinute) {
  Lab lab;
  reject_into(lab, "assignment=2");
  lab.say("stop broker 2");
  lab.wait(secs(10));
  lab.say("produce jobs-0 count=1 acks=all");
  lab.wait(secs(29));
  EXPECT_EQ(led(lab)->start, Offset{0});
  const api::ShareGroupView seen = api::records_picture(lab.world(), {kJobs, Offset{0}, 20})->shares.at(0);
  EXPECT_EQ(seen.runs.at(0).state, api::Shared::archiving);
  EXPECT_EQ(seen.letters_topic, "dlq.jobs");
  lab.wait(secs(2));
  EXPECT_EQ(led(lab)->start, Offset{1});
  EXPECT_EQ(lab.events(EventKind::share_delivery, "the leader of dlq.jobs was unreachable"), 1);
}

TEST(DeadLetters, TheNextLeaderWritesThoseThatWereDue) {
  Lab lab("cluster ids=0,1,2,3 seed=1");
  reject_into(lab, "assignment=3");
  lab.say("stop broker 3");
  lab.wait(secs(10));
  lab.say("produce jobs-0 count=1 acks=all");
  lab.wait(secs(1));
  lab.say("kill broker 0");
  lab.say("start broker 3");
  lab.wait(secs(60));
  EXPECT_EQ(letters(lab), 1);
  EXPECT_EQ(lab.consumer("w1").reading.rejected, 1) << "it is not given out again";
  EXPECT_EQ(led(lab)->start, Offset{1});
}

TEST(DeadLetters, OneThatAHungBrokerHoldsIsSentAgain) {
  Lab lab("cluster ids=0,1,2,3,4 seed=1 share.coordinator.state.topic.num.partitions=1");
  reject_into(lab, "assignment=3:4");
  lab.say("pause broker 3");
  lab.say("produce jobs-0 count=1 acks=all");
  lab.wait(secs(90));
  EXPECT_EQ(letters(lab), 1);
  EXPECT_EQ(led(lab)->start, Offset{1});
}

}  // namespace shares_test
}  // namespace hw
