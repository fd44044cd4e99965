// Changes to an attached cluster, which is a served simulation here. attach_changes_kafka_test.cpp covers real Kafka.
#include <gmock/gmock.h>

#include <array>
#include <atomic>
#include <filesystem>
#include <fstream>
#include <list>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>

#include "core/attach/host.h"
#include "core/attach/tool.h"
#include "core/console/lines/host_words.h"
#include "core/server/core_thread.h"
#include "lines.h"
#include "unit/attached_console.h"

namespace hw::attach {
namespace attach_changes_test {

using boost::asio::ip::tcp;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;
using tests::enter;
using tests::error_of;
using tests::output_of;
using tests::single_spaced;

enum Api : std::uint8_t {
  offset_commit = 8,
  create_topics = 19,
  delete_topics = 20,
  delete_records = 21,
  create_partitions = 37,
  elect_leaders = 43,
  alter_configs = 44,
  alter_reassignments = 45,
  no_api = 255
};

/// Stands before one broker, counts the requests, and disturbs those of one API.
class Relay {
 public:
  enum class Fault : std::uint8_t { lose_request, lose_response, delay_response };

  explicit Relay(std::uint16_t broker_port) : broker_(boost::asio::ip::address_v4::loopback(), broker_port) {
    accepting_ = std::thread([this] {
      for (tcp::socket client = acceptor_.accept(); !closing_; client = acceptor_.accept()) {
        links_.emplace_back([this, client = std::move(client)]() mutable { forward(client); });
      }
    });
  }
  /// The clients must be gone by now.
  ~Relay() {
    closing_ = true;
    tcp::socket last(loop_);
    boost::system::error_code ignored;
    last.connect(own_, ignored);
    accepting_.join();
    for (std::thread& link : links_) link.join();
  }

  std::string address() const { return "127.0.0.1:" + std::to_string(own_.port()); }
  int requests(Api api) const { return requests_.at(api); }
  void disturb(Api api, Fault fault) {
    fault_ = fault;
    disturbed_ = api;
  }

 private:
  static bool read_frame(tcp::socket& from, std::vector<unsigned char>& frame) {
    boost::system::error_code error;
    frame.resize(4);
    boost::asio::read(from, boost::asio::buffer(frame), error);
    if (error) return false;
    std::size_t size = 0;
    for (const unsigned char byte : frame) size = size * 256 + byte;
    frame.resize(4 + size);
    boost::asio::read(from, boost::asio::buffer(frame) + 4, error);
    return !error;
  }

  void forward(tcp::socket& client) {
    tcp::socket broker(loop_);
    boost::system::error_code error;
    broker.connect(broker_, error);
    for (std::vector<unsigned char> frame; !error && read_frame(client, frame);) {
      const unsigned char api = frame.at(5);
      ++requests_.at(api);
      const bool disturbed = api == disturbed_;
      if (disturbed && fault_ == Fault::lose_request) return;
      boost::asio::write(broker, boost::asio::buffer(frame), error);
      if (!read_frame(broker, frame) || (disturbed && fault_ == Fault::lose_response)) return;
      if (disturbed) std::this_thread::sleep_for(std::chrono::milliseconds(WatchOptions().timeout_ms + 300));
      boost::asio::write(client, boost::asio::buffer(frame), error);
    }
  }

  boost::asio::io_context loop_;
  tcp::endpoint broker_;
  tcp::acceptor acceptor_{loop_, tcp::endpoint(boost::asio::ip::address_v4::loopback(), 0)};
  tcp::endpoint own_ = acceptor_.local_endpoint();
  std::array<std::atomic<int>, 256> requests_{};
  std::atomic<Api> disturbed_{no_api};
  std::atomic<Fault> fault_{Fault::lose_request};
  std::atomic<bool> closing_{false};
  std::list<std::thread> links_;
  std::thread accepting_;
};

class AttachChanges : public testing::Test {
 protected:
  void serve(const std::vector<std::string>& lines) {
    cluster_ = std::make_unique<server::CoreThread>(tests::session(lines), server::CoreThread::Options{});
    server::ListenOptions how;
    how.port = 0;
    const std::string opened = cluster_->listen(how).value();
    advertised_ = remote::read_addresses(opened.substr(opened.find('=') + 1)).value();
    tool_.bootstrap = shown(advertised_.front());
    tool_.name = "test";
    tool_.keep = false;
  }
  /// One broker behind the relay. The group g is empty, and t has 10 records in partition 0 and 4 in partition 1.
  void serve_behind_relay() {
    serve({"cluster ids=1 group.initial.rebalance.delay.ms=0 offsets.topic.replication.factor=1", "topic create t assignment=1,1",
           "produce t-0 count=10", "produce t-1 count=4", "consumer start c group=g topic=t auto.offset.reset=earliest", "settle",
           "advance 2s", "consumer stop c", "advance 1s"});
    relay_ = std::make_unique<Relay>(advertised_.front().port);
    tool_.bootstrap = relay_->address();
    tool_.map = shown(advertised_.front()) + "=" + relay_->address();
  }
  void attach(const HostOptions& options) {
    host_ = std::make_unique<AttachedHost>(options);
    ASSERT_TRUE(tests::wait_until([&] { return !host_->latest()->brokers.empty(); }));
  }
  void attach_unlocked() {
    attach(host_options(tool_).value());
    output_of(*host_, "unlock test");
  }
  static std::string plan(const std::string& entries) {
    return R"(kafka-reassign-partitions.sh --reassignment-json '{"partitions":[)" + entries + "]}'";
  }
  static std::string entry(int partition, const std::string& replicas, const std::string& more = "") {
    return fmt::format(R"({{"topic":"t","partition":{},"replicas":[{}]{}}})", partition, replicas, more);
  }

  std::unique_ptr<server::CoreThread> cluster_;
  std::vector<remote::Address> advertised_;
  ToolOptions tool_;
  std::unique_ptr<Relay> relay_;
  std::unique_ptr<AttachedHost> host_;
};

TEST_F(AttachChanges, APastedLineForAnotherClusterIsRefused) {
  serve({"cluster ids=1,2", "topic create keep assignment=1:2"});
  HostOptions options = host_options(tool_).value();
  options.first = {"unlock test", "kafka-topics.sh --bootstrap-server other.invalid:9092 --delete --topic keep"};
  attach(options);
  std::vector<api::CommandResult> first;
  ASSERT_TRUE(tests::wait_until([&] {
    for (const api::CommandResult& result : host_->take_results()) first.push_back(result);
    return first.size() == 2;
  }));
  EXPECT_THAT(first[1].error.english(), HasSubstr("'other.invalid:9092' is not an address of the cluster test"));

  const std::string own = tool_.bootstrap;
  const std::string port = std::to_string(advertised_[1].port);
  for (const std::string& servers :
       std::vector<std::string>{"OTHER", "localhost:9092", "''", "$BROKERS", "127.0.0.2:" + port, own + ",other.invalid:1",
                                own + " --bootstrap-server=other.invalid:1"}) {
    const std::string line = "kafka-topics.sh --delete --topic keep --bootstrap-server " + servers;
    EXPECT_THAT(error_of(*host_, line), HasSubstr("is not an address"));
    EXPECT_FALSE(host_->read_line(line).ok()) << line;
  }
  for (const char* tool : {"configs --describe --topic keep", "get-offsets --topic keep", "consumer-groups --list",
                           "reassign-partitions --list", "leader-election --election-type unclean --all-topic-partitions"}) {
    EXPECT_THAT(error_of(*host_, std::string(tool) + " --bootstrap-server other.invalid:1"), HasSubstr("is not an address"));
  }
  for (const char* option : {"--zookeeper", "--bootstrap-controller", "--broker-list"}) {
    EXPECT_THAT(error_of(*host_, fmt::format("topics --delete --topic keep {} x:1", option)), HasSubstr("not a recognized option"));
  }
  EXPECT_THAT(error_of(*host_, "topics --delete --topic keep --command-config other.properties"), HasSubstr("another cluster"));
  for (const std::string& servers :
       {own, "LocalHost:" + port, "[::1]:" + port, fmt::format("'PLAINTEXT://{}, localhost:{}'", own, port)}) {
    EXPECT_THAT(output_of(*host_, "kafka-topics.sh --list --bootstrap-server " + servers), HasSubstr("keep"));
  }
  EXPECT_THAT(output_of(*cluster_, "topics"), HasSubstr("keep"));
}

TEST_F(AttachChanges, AdvertisedAndMappedAddressesBothNameTheCluster) {
  serve_behind_relay();
  attach_unlocked();
  output_of(*host_, "kafka-topics.sh --create --topic u --bootstrap-server " + relay_->address() + "," + shown(advertised_[0]));
  EXPECT_EQ(relay_->requests(create_topics), 1);
}

TEST_F(AttachChanges, AnOptionWithoutAnEffectGetsAWarning) {
  serve_behind_relay();
  attach_unlocked();
  EXPECT_EQ(tests::enter(*host_, "kafka-topics.sh --list --partitions 3").warning.english(), "--partitions has no effect here");
  EXPECT_EQ(tests::enter(*host_, "kafka-topics.sh --list").warning.english(), "");
}

TEST_F(AttachChanges, TheSettingsOfOneLineAreOneRequest) {
  serve_behind_relay();
  attach_unlocked();
  const std::string pasted = "kafka-configs.sh --alter --topic t --add-config retention.ms=1000,min.insync.replicas=x";
  EXPECT_THAT(error_of(*host_, pasted), HasSubstr("min.insync.replicas"));
  EXPECT_THAT(error_of(*host_, "set topic t retention.ms=1000 min.insync.replicas=x"), HasSubstr("min.insync.replicas"));
  EXPECT_EQ(error_of(*host_, "set topic t retention.ms=1000 segment.ms="), "Invalid config(s): segment.ms");
  error_of(*cluster_, pasted);
  EXPECT_THAT(output_of(*cluster_, "configs topic t"), Not(HasSubstr("retention.ms"))) << "nor is the simulation half applied";
  EXPECT_EQ(relay_->requests(alter_configs), 2);
  EXPECT_EQ(output_of(*host_, "set topic t retention.ms=99999999 segment.ms=88888888"), "Completed updating config for topic t.");
  output_of(*host_, "set topic t retention.ms= segment.ms=");
  output_of(*host_, "set broker default log.retention.ms=99999999");
  output_of(*host_, "set broker default log.retention.ms=");
  EXPECT_EQ(relay_->requests(alter_configs), 6);
  EXPECT_THAT(error_of(*host_, "set broker 7 log.retention.ms=1"), HasSubstr("Unknown broker id 7"));
  output_of(*host_, plan(entry(0, "1") + "," + entry(1, "1")) + " --execute");
  EXPECT_EQ(relay_->requests(alter_reassignments), 1);
}

TEST_F(AttachChanges, CountsThatTheRequestCannotHoldAreRefused) {
  serve({"cluster ids=1", "topic create t assignment=1"});
  attach_unlocked();
  for (const char* line : {"topic create u replication=65537", "topic create u partitions=4294967297",
                           "topic create u partitions=-1", "topic alter t partitions=4294967298"}) {
    EXPECT_THAT(error_of(*host_, line), HasSubstr("must be between 1 and"));
  }
  EXPECT_THAT(error_of(*host_, "elect preferred nosuch"), HasSubstr("does not exist"));
}

TEST_F(AttachChanges, AReassignmentKeepsTheSafeguardsOfKafkasTool) {
  serve({"cluster ids=1,2,3", "topic create t assignment=1,1,1", "stop broker 3", "settle"});
  attach_unlocked();
  const std::string before = output_of(*cluster_, "describe t");
  const std::string good = entry(0, "2") + ",";
  for (const auto& [line, error] : std::vector<std::pair<std::string, std::string>>{
           {"reassign t-0 replicas=3", "Unknown broker id 3"},
           {"reassign t-0 replicas=2 alive=2,3", "Unknown broker id 3"},
           {"reassign t-0 replicas=2,2", "names broker 2 more than once"},
           {plan(good + entry(1, "3")) + " --execute", "Unknown broker id 3"},
           {plan(good + entry(1, "9")) + " --execute", "Unknown broker id 9"},
           {plan(good + entry(1, "1,1")) + " --execute", "names broker 1 more than once"},
           {plan(good + entry(0, "1")) + " --execute", "names t-0 more than once"},
           {plan(good + entry(7, "1")) + " --execute", "there is no partition t-7"},
           {plan(good + entry(1, "2", R"(,"log_dirs":["/data"])")) + " --execute", "log directories"}}) {
    EXPECT_THAT(error_of(*host_, line), HasSubstr(error));
  }
  EXPECT_EQ(output_of(*cluster_, "describe t"), before);

  // The simulation itself accepts a broker that is down, and that reassignment never ends.
  output_of(*cluster_, "reassign t-2 replicas=3");
  EXPECT_THAT(error_of(*host_, plan(entry(0, "2")) + " --execute"), HasSubstr("t-2 is in progress"));
  const std::string refusal = error_of(*host_, "reassign t-0 replicas=2");
  ASSERT_THAT(refusal, HasSubstr("kafka-reassign-partitions.sh"));
  EXPECT_EQ(output_of(*host_, refusal.substr(refusal.find("kafka-reassign"))),
            "Successfully started partition reassignment for t-0");
  EXPECT_EQ(output_of(*host_, plan(entry(1, "1") + "," + entry(2, "3")) + " --cancel"),
            "Successfully cancelled partition reassignment for: t-2");
  error_of(*host_, "reassign cancel t-2");
}

TEST_F(AttachChanges, AChangeMayTakeLongerThanAPoll) {
  serve_behind_relay();
  attach_unlocked();
  relay_->disturb(delete_records, Relay::Fault::delay_response);
  EXPECT_EQ(output_of(*host_, "delete-records t-0 before=3"), "");
}

TEST_F(AttachChanges, ALostResponseIsCheckedAndNeverRetried) {
  serve_behind_relay();
  attach_unlocked();
  for (const auto& [api, line, finding] : std::vector<std::tuple<Api, std::string, std::string>>{
           {create_topics, "topic create u partitions=2", "topic u exists with 2 partitions"},
           {create_partitions, "topic alter u partitions=3", "topic u exists with 3 partitions"},
           {alter_configs, "set topic u retention.ms=5000", "retention.ms=5000"},
           {delete_topics, "topic delete u", "topic u does not exist"},
           {delete_records, "delete-records t-0", "log start offset 10"},
           {elect_leaders, "elect preferred t", "2 of 2 partitions"},
           {alter_reassignments, "reassign t-0 replicas=1", "1 of 1 partition"},
           {offset_commit, "reset-offsets g topic=t", "committed for 2 of 2 partitions"}}) {
    relay_->disturb(api, Relay::Fault::lose_response);
    EXPECT_THAT(output_of(*host_, line),
                AllOf(HasSubstr("outcome unknown"), HasSubstr("found the requested state"), HasSubstr(finding)));
    EXPECT_EQ(relay_->requests(api), 1) << line;
    EXPECT_THAT(output_of(*host_, "events kind=command"),
                AllOf(HasSubstr("outcome unknown"), HasSubstr(finding), Not(HasSubstr("rejected"))));
  }
}

TEST_F(AttachChanges, ALostRequestIsCheckedAndNeverRetried) {
  serve_behind_relay();
  attach_unlocked();
  relay_->disturb(delete_topics, Relay::Fault::lose_request);
  EXPECT_THAT(error_of(*host_, "topic delete t"),
              AllOf(HasSubstr("outcome unknown"), HasSubstr("did not find the requested state: topic t exists")));
  EXPECT_EQ(relay_->requests(delete_topics), 1);
}

TEST_F(AttachChanges, AResetUsesTheCurrentOffsetsAndCanBePreviewedWhileLocked) {
  serve_behind_relay();
  attach(host_options(tool_).value());
  const auto rows = [&](const std::string& line) {
    const std::string table = single_spaced(output_of(*host_, line));
    EXPECT_THAT(table, testing::StartsWith("GROUP TOPIC PARTITION NEW-OFFSET g"));
    return table.substr(table.find(" g ") + 1);
  };
  ASSERT_TRUE(tests::prints_eventually(*host_, "offsets t", "t:0:10"));
  EXPECT_EQ(rows("preview-offsets g topic=t to=1970-01-01T00:00"), "g t 0 0 g t 1 0");
  output_of(*cluster_, "delete-records t-0 before=6");
  EXPECT_EQ(rows("preview-offsets g topic=t"), "g t 0 6 g t 1 0");
  EXPECT_EQ(rows("preview-offsets g topic=t to=latest"), "g t 0 10 g t 1 4");
  EXPECT_THAT(rows("preview-offsets g topic=t to=5"),
              testing::StartsWith("g t 0 6 g t 1 4 Offset 5 is outside the log of 2 partitions"));
  EXPECT_EQ(rows("consumer-groups --reset-offsets --group g --topic t --to-datetime 2999-01-01T00:00:00.000"), "g t 0 10 g t 1 4");
  EXPECT_THAT(error_of(*host_, "reset-offsets g topic=t"), HasSubstr("unlock test"));
  EXPECT_THAT(error_of(*host_, "preview-offsets nobody topic=t"), HasSubstr("does not exist"));
  EXPECT_THAT(error_of(*host_, "preview-offsets g topic=nosuch"), HasSubstr("does not exist"));
  EXPECT_EQ(relay_->requests(offset_commit), 0);

  output_of(*host_, "unlock test");
  EXPECT_THAT(rows("consumer-groups --reset-offsets --group g --topic t --to-offset 7 --execute"),
              testing::StartsWith("g t 0 7 g t 1 4"));
  EXPECT_THAT(single_spaced(output_of(*cluster_, "groups g")), HasSubstr("g t 0 7 10 3"));
  output_of(*cluster_, "consumer start d group=g topic=t");
  ASSERT_TRUE(tests::prints_eventually(*cluster_, "groups g state", "Stable"));
  EXPECT_THAT(error_of(*host_, "reset-offsets g topic=t"), HasSubstr("the current state is Stable"));
  EXPECT_EQ(relay_->requests(offset_commit), 1);
}

TEST_F(AttachChanges, APreviewCreatesNoOffsetsTopic) {
  serve({"cluster ids=1,2,3", "topic create t assignment=1"});
  attach(host_options(tool_).value());
  EXPECT_THAT(error_of(*host_, "preview-offsets g topic=t"), HasSubstr("does not exist"));
  error_of(*cluster_, "describe __consumer_offsets");
}

TEST_F(AttachChanges, NoOutputHoldsASecret) {
  serve_behind_relay();
  HostOptions options = host_options(tool_).value();
  options.folder = testing::TempDir() + "hw-secrets-" + std::to_string(advertised_[0].port);
  attach(options);
  std::string all;
  for (const char* state : {"lock", "unlock test"}) {
    output_of(*host_, state);
    for (const char* line :
         {"set broker 1 ssl.keystore.password=MARKER", "set broker default a=1 listener.name.x.ssl.key.password=\"it's MARKER\"",
          "set topic t retention.ms=\"password=MARKER\"", "topic create u ssl.key.password=MARKER",
          "producer start p topic=t sasl.jaas.config='M required password=\"MARKER\";'",
          "kafka-configs.sh --alter --broker 1 --add-config 'a=1,ssl.key.password=[x,MARKER]'",
          "kafka-configs.sh --alter --broker 1 --add-config ssl.key.password=x,MARKER",
          "kafka-configs.sh --bootstrap-server other.invalid:1 --alter --broker 1 --add-config ssl.key.password=MARKER",
          "set broker 1 ssl.key.password=two MARKER", "set broker 1 ssl.key.password MARKER",
          "set broker 1 ssl.key.password=\"MARKER"}) {
      const api::CommandResult result = enter(*host_, line);
      EXPECT_THAT(result.command, HasSubstr("[hidden]"));
      all += result.command + result.output + result.error.english() + '\n';
      const Result<std::vector<Command>> read = host_->read_line(line);
      all += read.ok() ? scenario::tool_lines(*host_, read.value(), "") + scenario::command_text(*host_, read.value().back())
                       : read.error().text.english();
    }
  }
  for (const char* recalled :
       {"set broker 1 ssl.key.password=[hidden]", "configs --alter --broker 1 --add-config ssl.key.password=[hidden]"}) {
    EXPECT_THAT(error_of(*host_, recalled), HasSubstr("enter the real value"));
  }
  all += output_of(*host_, "events");
  for (const Event& event : host_->take_events(1000, nullptr)) all += render(event.title, event.args);
  host_.reset();
  std::ifstream file(options.folder + "/test.jsonl");
  const std::string history{std::istreambuf_iterator<char>(file), {}};
  EXPECT_THAT(history, HasSubstr("ssl.keystore.password=[hidden]"));
  EXPECT_THAT(all + history, Not(HasSubstr("MARKER")));
  file.close();
  std::filesystem::remove_all(options.folder);
}

}  // namespace attach_changes_test
}  // namespace hw::attach
