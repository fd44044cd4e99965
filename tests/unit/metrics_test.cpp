// What Prometheus is told: Kafka's names, the cluster's numbers; and the port that tells it.
#include <gmock/gmock.h>

#include <boost/asio.hpp>
#include <fmt/format.h>

#include "core/server/address.h"
#include "core/server/listeners.h"
#include "core/server/metrics.h"
#include "core_by_hand.h"
#include "lines.h"

namespace hw::server {
namespace metrics_test {

using testing::HasSubstr;

TEST(Metrics, HaveKafkasNamesAndTheClustersNumbers) {
  tests::CoreByHand core(tests::session({"cluster brokers=3", "topic create t partitions=3 replication=2 min.insync.replicas=2", "topic create one assignment=1", "advance 3s",
                                         "kill broker 1", "advance 20s"}),
                         {.paused = true});
  Counts counts;
  std::int64_t dropped = 0;
  counts.add(core.take_events(10000, &dropped));
  const std::string text = metrics_text(*core.latest(), counts);
  EXPECT_THAT(text, HasSubstr("# TYPE kafka_controller_kafkacontroller_offlinepartitionscount gauge\nkafka_controller_kafkacontroller_offlinepartitionscount 1\n"));
  EXPECT_THAT(text, HasSubstr("kafka_controller_kafkacontroller_activebrokercount 2\n"));
  EXPECT_THAT(text, HasSubstr("kafka_controller_kafkacontroller_fencedbrokercount 1\n"));
  EXPECT_THAT(text, HasSubstr("kafka_server_replicamanager_leadercount{broker=\"1\"} 0\n"));
  EXPECT_THAT(text, HasSubstr("kafka_log_log_logendoffset{topic=\"t\",partition=\"0\"} 0\n"));
  std::int64_t refusing = 0;
  for (const auto& p : core.latest()->topics[0]->partitions) refusing += p->under_min_isr;
  EXPECT_GT(refusing, 0);
  for (const int id : {0, 2}) {
    int led = 0;
    for (const auto& p : core.latest()->topics[0]->partitions) led += p->under_min_isr && p->leader.v == id;
    EXPECT_THAT(text, HasSubstr(fmt::format("underminisrpartitioncount{{broker=\"{}\"}} {}\n", id, led)));
  }
  EXPECT_GT(counts.of(EventKind::isr_shrunk), 0);
}

/// The metrics of a group that has read nothing since 4 records were written, after the given commands.
std::string metrics_of_lag(const std::string& consumer, const std::vector<std::string>& commands) {
  scenario::Session session = tests::session({"cluster brokers=3 offsets.topic.num.partitions=1", "topic create t assignment=2", "produce t-0"});
  tests::run(session, "consumer start c group=g topic=t " + consumer);
  for (const char* line : {"advance 20s", "consumer stop c", "advance 1s", "produce t-0 count=4"}) tests::run(session, line);
  for (const std::string& line : commands) tests::run(session, line);
  tests::CoreByHand core(std::move(session), {.paused = true});
  return metrics_text(*core.latest(), Counts());
}

TEST(Metrics, LagDoesNotFallToZeroWhenTheLeaderIsKilled) {
  const std::string text = metrics_of_lag("", {"kill broker 2", "advance 1s"});
  EXPECT_THAT(text, HasSubstr("kafka_consumergroup_lag{consumergroup=\"g\"} 4\n"));
  EXPECT_THAT(text, HasSubstr("kafka_consumergroup_group_lag{group=\"g\",topic=\"t\",partition=\"0\"} 4\n"));
}

TEST(Metrics, AnUnknownLagHasNoSeries) {
  const std::string offline = metrics_of_lag("", {"kill broker 2", "advance 20s"});
  EXPECT_THAT(offline, testing::Not(HasSubstr("_lag{")));
  const std::string not_loaded = metrics_of_lag("share=true", {"kill broker 2", "start broker 2", "advance 30s"});
  EXPECT_THAT(not_loaded, testing::Not(HasSubstr("_lag{")));
}

std::string ask(std::int32_t port, const std::string& request) {
  namespace asio = boost::asio;
  asio::io_context context;
  asio::ip::tcp::socket socket(context);
  socket.connect({asio::ip::make_address("127.0.0.1"), static_cast<std::uint16_t>(port)});
  asio::write(socket, asio::buffer(request));
  std::string answer;
  boost::system::error_code end;
  asio::read(socket, asio::dynamic_buffer(answer), end);
  return answer;
}

TEST(Metrics, ThePortAnswersWhoeverAsksForThem) {
  Result<std::unique_ptr<MetricsPort>> port = MetricsPort::open("127.0.0.1", 0, [] { return std::string("a 1\n"); });
  ASSERT_TRUE(port.ok());
  const std::string answer = ask(port.value()->port(), "GET /metrics HTTP/1.1\r\nHost: x\r\n\r\n");
  EXPECT_THAT(answer, HasSubstr("HTTP/1.1 200 OK\r\n"));
  EXPECT_TRUE(answer.ends_with("\r\n\r\na 1\n"));
  EXPECT_THAT(ask(port.value()->port(), "GET /other HTTP/1.1\r\n\r\n"), HasSubstr("404"));
  EXPECT_EQ(ask(port.value()->port(), std::string(20000, 'x')), "");
  EXPECT_FALSE(MetricsPort::open("127.0.0.1", port.value()->port(), [] { return std::string(); }).ok());
}

TEST(Metrics, ThePortTakesTheAddressesThatTheBrokersTake) {
  for (const char* bind : {"localhost", "127.0.0.1", "0.0.0.0"}) {
    Result<std::unique_ptr<MetricsPort>> port = MetricsPort::open(bind, 0, [] { return std::string("a 1\n"); });
    ASSERT_TRUE(port.ok()) << bind;
    EXPECT_THAT(ask(port.value()->port(), "GET /metrics HTTP/1.1\r\n\r\n"), HasSubstr("200 OK"));
  }
  EXPECT_EQ(host_told({.bind = "0.0.0.0"}), "localhost");
  EXPECT_EQ(host_and_port("127.0.0.1", 9092), "127.0.0.1:9092");
  EXPECT_EQ(host_and_port("::1", 9092), "[::1]:9092");
}

TEST(Metrics, SayHowManyEventsTheyMissed) {
  Counts counts;
  counts.miss(3);
  counts.miss(4);
  EXPECT_THAT(metrics_text(api::Snapshot{}, counts), HasSubstr("\nhighwater_missed_events_total 7\n"));
}

}  // namespace metrics_test
}  // namespace hw::server
