// Topics with cleanup.policy=compact: the newest record of each key stays, on each broker by itself.
#include <algorithm>

#include "clients_run.h"
#include "core/cluster/world/batch_bytes.h"
#include "core/analysis/find.h"
#include "core/protocol/batch.h"

namespace hw {
namespace cleaner_test {

using test::Lab;

constexpr const char* kQuick = "cluster ids=0,1,2 seed=1 log.cleaner.backoff.ms=1000";
constexpr const char* kTopic = "topic create t assignment=0:1:2 cleanup.policy=compact segment.ms=1000 min.cleanable.dirty.ratio=0.01 ";

const PartitionLog& log_on(Lab& lab, std::int32_t broker) { return lab.world().broker(BrokerId{broker})->replica(Slot{0})->log; }

/// "4:k0=v8 7:k3=": what a log holds in [0, until), as a client would be told it.
std::string records(Lab& lab, const PartitionLog& log, Offset until) {
  std::string out;
  log.for_each_from(log.start(), [&](const LogEntry& entry) {
    const std::string bytes = wire::batch_bytes(lab.world(), entry);
    const auto views = protocol::split_batches(bytes, false);
    EXPECT_TRUE(views.ok());
    const Status read = protocol::each_record(views.value().at(0), protocol::kUnpackedMax, [&](const protocol::RecordView& r) {
      if (r.offset < until.v) out += std::to_string(r.offset) + ":" + std::string(r.key.value_or("-")) + "=" + std::string(r.value.value_or("")) + " ";
    });
    EXPECT_TRUE(read.ok());
  });
  return out;
}

TEST(Cleaner, OfEachKeyTheNewestStaysOnEveryBrokerAndNothingIsLost) {
  Lab lab(kQuick);
  lab.say(kTopic);
  lab.say("consumer start c group=g topic=t auto.offset.reset=earliest");
  lab.say("advance 6s");
  lab.say("producer start p topic=t rate=10/s keys=5 batch.size=1");
  lab.say("advance 10s");
  lab.say("producer stop p");
  lab.say("advance 3s");
  const PartitionLog& log = log_on(lab, 0);
  ASSERT_GT(log.cleaned(), Offset{60});
  const std::string left = records(lab, log, log.cleaned());
  EXPECT_EQ(std::count(left.begin(), left.end(), ' '), 5) << left;
  for (std::int32_t b : {1, 2}) {
    EXPECT_EQ(log_on(lab, b).cleaned(), log.cleaned());
    EXPECT_EQ(records(lab, log_on(lab, b), log.cleaned()), left) << "broker " << b;
  }
  const std::int64_t written = lab.ledger("p").sent;
  EXPECT_GE(written, 100);
  EXPECT_EQ(log.end(), Offset{written}) << "offsets stay";
  EXPECT_EQ(log.compacted(), log.cleaned().v - 5);
  const LedgerSums sums = lab.ledger("p");
  EXPECT_EQ(sums.acked, written);
  EXPECT_EQ(sums.acked_then_lost, 0);
  EXPECT_EQ(lab.consumer("c").records_read, written) << "it read each before it went";
  EXPECT_GT(lab.events(EventKind::topic_changed, "compaction removed"), 2);
  // Who comes later steps over the holes.
  lab.say("consumer start late group=h topic=t auto.offset.reset=earliest");
  lab.say("advance 10s");
  EXPECT_EQ(lab.consumer("late").records_read, written - log.compacted());
  // What is gone is not found either.
  const std::string all = records(lab, log, log.end());
  std::size_t there = 0;
  for (std::size_t at = all.find(":k0="); at != std::string::npos; at = all.find(":k0=", at + 1)) ++there;
  EXPECT_EQ(history::find_records(lab.world(), "k0").size(), there);
}

TEST(Cleaner, AFollowerThatWasAwayFetchesAcrossHoles) {
  Lab lab(kQuick);
  lab.say(kTopic);
  lab.say("producer start p topic=t rate=10/s keys=3 batch.size=1");
  lab.say("advance 2s");
  lab.say("kill broker 2");
  lab.say("advance 12s");
  lab.say("start broker 2");
  lab.say("producer stop p");
  lab.say("advance 15s");
  EXPECT_EQ(log_on(lab, 2).end(), log_on(lab, 0).end());
  EXPECT_EQ(records(lab, log_on(lab, 2), log_on(lab, 2).cleaned()), records(lab, log_on(lab, 0), log_on(lab, 2).cleaned()));
  // It leads with what it has, and its log is cut where it must be.
  lab.say("kill broker 0");
  lab.say("kill broker 1");
  lab.say("advance 12s");
  lab.say("start broker 0,1");
  lab.say("advance 12s");
  EXPECT_EQ(lab.ledger("p").acked_then_lost, 0);
}

TEST(Cleaner, ATombstoneTakesItsKeyAwayAndGoesWhenItsTimeIsOver) {
  Lab lab(kQuick);
  lab.say(std::string(kTopic) + "delete.retention.ms=5000");
  lab.say("produce t-0 count=1 key=fixed:a");
  lab.say("produce t-0 count=1 key=fixed:a tombstones=1");
  lab.say("advance 2s");
  lab.say("produce t-0 count=1 key=fixed:b");
  lab.say("advance 2s");
  EXPECT_EQ(records(lab, log_on(lab, 0), Offset{2}), "1:a= ") << "who reads the log is told that the key is gone";
  lab.say("advance 6s");
  EXPECT_EQ(records(lab, log_on(lab, 0), Offset{2}), "1:a= ") << "nothing is cleaned without something new";
  lab.say("produce t-0 count=1 key=fixed:b");
  lab.say("advance 2s");
  EXPECT_EQ(records(lab, log_on(lab, 0), Offset{2}), "");
}

TEST(Cleaner, ItWaitsForTheYoungTheOpenAndTheUncommitted) {
  Lab lab(kQuick);
  lab.say(std::string(kTopic) + "min.compaction.lag.ms=20000");
  lab.say("producer start p topic=t rate=10/s keys=2 batch.size=1 acks=1");
  lab.say("advance 10s");
  EXPECT_EQ(log_on(lab, 0).compacted(), 0) << "too young";
  lab.say("set topic t min.compaction.lag.ms=0");
  lab.say("freeze replica t-0 1");
  lab.say("advance 3s");
  EXPECT_GT(log_on(lab, 0).compacted(), 0);
  EXPECT_LE(log_on(lab, 0).cleaned(), log_on(lab, 0).high_watermark());
  lab.say("advance 5s");
  EXPECT_LE(log_on(lab, 0).cleaned(), log_on(lab, 0).high_watermark()) << "what may still be cut off takes nobody's place";
  lab.say("set topic t cleanup.policy=delete");
  lab.say("thaw replica t-0 1");
  const std::int64_t before = log_on(lab, 0).compacted();
  lab.say("advance 5s");
  EXPECT_EQ(log_on(lab, 0).compacted(), before);

  Lab open(kQuick);
  open.say(kTopic);
  open.say("producer start p topic=t rate=10/s keys=2 batch.size=1 transactional.id=x commit.every.ms=0");
  open.say("advance 10s");
  ASSERT_GT(log_on(open, 0).high_watermark(), Offset{30});
  EXPECT_EQ(log_on(open, 0).compacted(), 0) << "the transaction is open";
  open.say("producer commit p");
  open.say("advance 5s");
  EXPECT_GT(log_on(open, 0).compacted(), 0);
}

}  // namespace cleaner_test
}  // namespace hw
