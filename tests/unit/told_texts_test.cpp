// Texts that only a person's click asks for: the fields of packets, the lines of Kafka's tools, spans as Java writes them.
#include <set>

#include <gmock/gmock.h>

#include "core/base/iso_duration.h"
#include "core/console/describe/describe.h"
#include "core/console/lines/parse_line.h"
#include "core/console/tools/tool_call.h"
#include "core/scenario/session/session.h"
#include "lines.h"

namespace hw {
namespace told_texts_test {

using ::testing::HasSubstr;

TEST(ToldTexts, EachPacketOnItsWayTellsItsFields) {
  std::set<std::string> told;
  for (const char* kind : {"controllers=3", "preset=2.8", "preset=0.11"}) {
    scenario::Session session;
    ASSERT_TRUE(tests::attempt(session, std::string("cluster brokers=3 offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1 ") + kind).ok);
    // What an age does not have is refused.
    for (const char* line : {"topic create t assignment=0:1:2", "producer start p topic=t rate=2/s", "producer start n topic=new rate=1/s acks=1",
                             "producer start x topic=t rate=1/s transactional.id=x", "consumer start c group=g topic=t", "consumer start w group=s topic=t share=true",
                             "consumer start v group=r topic=t share=true acknowledge=release", "stop broker 0", "start broker 0", "stop controller", "bring-back",
                             "kill leader t-0", "consumer stop c", "consumer stop w"}) {
      (void)tests::attempt(session, line);
      Cluster& cluster = session.cluster();
      for (const Time until = cluster.now() + secs(6); cluster.now() < until; cluster.next_moment())
        for (const msg::Message& m : cluster.world().messages) {
          if (m.id.v <= 0 || m.sent != cluster.now()) continue;
          const Result<std::string> text = scenario::show_packet(cluster.world(), m.id);
          ASSERT_TRUE(text.ok()) << text.error().text;
          told.insert(text.value());
        }
    }
  }
  for (const char* words : {"AlterPartition t-0", "new ISR 1,2,0", "Vote", "ShareFetch", "JoinGroup", "LeaderAndIsr", "NOT_LEADER_OR_FOLLOWER"})
    EXPECT_TRUE(std::any_of(told.begin(), told.end(), [&](const std::string& text) { return text.find(words) != std::string::npos; })) << words;
}

TEST(ToldTexts, ActsAsTheyAreDoneToARealCluster) {
  const std::pair<const char*, const char*> rows[] = {
      {"resume broker 1", "kill -s CONT"}, {"kill controller 101", "KILL"}, {"pause controller", "STOP"}, {"resume controller 101", "CONT"},
      {"start controller 101", "kafka-server-start"}, {"stop controller 101", "101"}, {"drop-below-min-isr t-0 how=kill", "KILL"}, {"drop-below-min-isr t-0", "t-0"},
      {"produce t-2 count=7 acks=1 key=sequence", "-t t -p 2"}, {"produce t count=7 acks=1", "--num-records 7"},
      {"producer start p topic=t rate=5/s acks=0 key=sequence", "acks=0"}, {"consumer start c group=g topic=t auto.offset.reset=earliest", "--group g"},
      {"consumer start c group=g topic=t,u", "t|u"}, {"consumer kill c", "KILL"}, {"consumer stop c", "TERM"}, {"elect preferred t", "--partition <N>"},
      {"delay controller->2 200ms", "200ms"}, {"delay 1->controller-101 0ms", "qdisc del"}, {"jitter 1->2 10ms", "delay 5ms 5ms"}, {"jitter 1->2 0ms", "qdisc del"},
      {"loss 1->2 10%", "10%"}, {"loss 1->2 0%", "qdisc del"}, {"heal 1->2", "iptables -D"}, {"heal", "iptables"}};
  for (const auto& [line, part] : rows) EXPECT_THAT(scenario::tool_line(scenario::parse_command(line).value()), HasSubstr(part)) << line;
}

TEST(ToldTexts, SpansAsJavaReadsThem) {
  const std::pair<std::string, std::int64_t> rows[] = {{"PT1H30M", 5400000}, {"P2DT0.5S", 172800500}, {"P1D", 86400000}, {"PT0S", 0}, {"PT1M1.25S", 61250}};
  for (const auto& [text, ms] : rows) EXPECT_EQ(read_iso_duration(text).value_or(Duration{-1}).us, ms * 1000) << text;
  for (const char* none : {"", "PT", "1H30M", "P1H", "P1M", "PT1D", "PT10", "PTH", "PT-1H", "PT1.5H", "PT1X", "PTT1H", "P1DT", "PT1S1H", "P999999999D", "PT99999999999999999999H"})
    EXPECT_FALSE(read_iso_duration(none)) << none;
}

}  // namespace told_texts_test
}  // namespace hw
