// What comes if nobody acts, in sentences.
#include <gmock/gmock.h>

#include "core/analysis/foresight.h"
#include "core/history/state_hash.h"
#include "lines.h"

namespace hw::history {
namespace foresight_test {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

std::vector<std::string> sentences(const Future& future) {
  std::vector<std::string> out;
  for (const Coming& c : future.coming) out.push_back(sentence_of(c));
  return out;
}

TEST(Foresight, AFencedBrokerAndWhatItTakesAlongAreOne) {
  const scenario::Session session = tests::session({"cluster brokers=3", "topic create t assignment=2:0:1,2:1:0,0:1:2", "advance 5s", "kill broker 2"});
  const std::uint64_t before = state_hash(session.cluster().world());
  const Future future = future_of(session.cluster(), {});
  EXPECT_EQ(state_hash(session.cluster().world()), before);
  EXPECT_THAT(sentences(future), ElementsAre("broker 2 is fenced, 2 leaders move to brokers 0,1"));
  EXPECT_EQ(future.coming[0].out_of_isr.size(), 3u);
  EXPECT_EQ(future.until, session.cluster().now() + Foresight::kAhead);
}

TEST(Foresight, LooksFurtherWhereNothingHappens) {
  const scenario::Session session = tests::session({"cluster brokers=3", "topic create t partitions=2", "advance 5s"});
  const Future future = future_of(session.cluster(), {});
  EXPECT_THAT(future.coming, IsEmpty());
  EXPECT_EQ(future.until, session.cluster().now() + kFarthestForecast);
  EXPECT_EQ(future_of(session.cluster(), {secs(7)}).until, session.cluster().now() + secs(7));
}

TEST(Foresight, RefusalsAreToldOnceAndSayWhy) {
  const scenario::Session session =
      tests::session({"cluster brokers=3", "topic create t assignment=0:1:2 min.insync.replicas=2", "producer start p topic=t rate=20/s acks=all",
                      "advance 3s", "kill broker 1", "kill broker 2"});
  const Future future = future_of(session.cluster(), {});
  std::vector<std::string> refused;
  for (const std::string& s : sentences(future))
    if (s.find("reject") != std::string::npos) refused.push_back(s);
  EXPECT_THAT(refused, ElementsAre("t-0 rejects acks=all writes: 1 in sync, 2 required"));
  // It goes on: that is no news.
  scenario::Session later = session;
  later.execute(tests::command("advance 40s"));
  for (const std::string& s : sentences(future_of(later.cluster(), {}))) EXPECT_EQ(s.find("reject"), std::string::npos) << s;
}

TEST(Foresight, TellsWhenTheLockOfASharedRecordIsOver) {
  const scenario::Session session =
      tests::session({"cluster brokers=3", "topic create t partitions=1", "producer start p topic=t rate=1/s",
                      "consumer start w group=g topic=t share=true work.ms=100000 max.poll.records=1", "advance 15s"});
  EXPECT_THAT(sentences(future_of(session.cluster(), {})), testing::Contains("Group g: acquisition lock expired for 1 record from t-0").Times(1));
}

TEST(Foresight, IsKnownFurtherWhileTimePasses) {
  scenario::Session session = tests::session({"cluster brokers=3", "topic create t assignment=2:0:1", "advance 5s", "kill broker 2"});
  Foresight ahead(session.cluster());
  const auto run = [&] {
    while (ahead.wants_more()) ahead.work(1000);
  };
  run();
  const Future first = ahead.known();
  ASSERT_EQ(first.coming.size(), 1u);
  ahead.reached(session.cluster().now() + secs(4));
  EXPECT_FALSE(ahead.wants_more()) << "not for each second";
  ahead.reached(first.coming[0].at + secs(1));
  run();
  EXPECT_THAT(ahead.known().coming, IsEmpty());
  EXPECT_GT(ahead.known().until, first.until);
}

}  // namespace foresight_test
}  // namespace hw::history
