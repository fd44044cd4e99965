// Changes to real brokers of Apache Kafka, compared with Kafka's own tools. HIGHWATER_KAFKA names the folder of a release or of its
// jars. Without it these tests are skipped.
#include <gmock/gmock.h>

#include <cstdlib>
#include <fstream>

#include "core/attach/host.h"
#include "core/attach/tool.h"
#include "core/console/lines/host_words.h"
#include "core/lab/host.h"
#include "unit/attached_console.h"

namespace hw::attach {
namespace attach_changes_kafka_test {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;
using tests::error_of;
using tests::output_of;
using tests::prints_eventually;
using tests::single_spaced;

/// A lab runs the brokers and injects the faults. A second host is attached to them, as an operator's would be.
class AttachKafka : public testing::Test {
 protected:
  static void SetUpTestSuite() {
    const char* kafka = std::getenv("HIGHWATER_KAFKA");
    if (kafka == nullptr) return;
    lab::ClusterOptions options;
    options.kafka = kafka;
    options.port = 0;
    options.brokers = {BrokerId{1}, BrokerId{2}};
    options.settings = {{"offsets.topic.num.partitions", "1"}, {"group.initial.rebalance.delay.ms", "0"}};
    Result<std::unique_ptr<lab::LabCluster>> cluster = lab::LabCluster::start(std::move(options));
    ASSERT_TRUE(cluster.ok()) << cluster.error().text;
    folder_ = cluster.value()->folder();
    jars_ = lab::find_release(kafka).value().jars;
    bootstrap_ = shown(cluster.value()->address(BrokerId{1}));
    lab_ = std::make_unique<AttachedHost>(lab::host_options(std::move(cluster.value())));
    ToolOptions tool;
    tool.bootstrap = bootstrap_;
    tool.name = "test";
    HostOptions attached = host_options(tool).value();
    attached.folder = folder_;
    host_ = std::make_unique<AttachedHost>(std::move(attached));
    ASSERT_TRUE(tests::wait_until([] { return lab_->latest()->brokers.size() == 2 && host_->latest()->brokers.size() == 2; }));
    output_of(*host_, "unlock test");
  }
  static void TearDownTestSuite() {
    host_.reset();
    lab_.reset();
  }
  void SetUp() override {
    if (std::getenv("HIGHWATER_KAFKA") == nullptr) GTEST_SKIP() << "HIGHWATER_KAFKA names no folder with Apache Kafka";
    ASSERT_NE(host_, nullptr);
  }

  static std::string file_text(const std::string& path) {
    std::ifstream file(path);
    return {std::istreambuf_iterator<char>(file), {}};
  }
  /// Runs a command line of Kafka's tools in bash, and returns what it prints.
  static std::string in_shell(const std::string& line) {
    std::ofstream script(folder_ + "/line.sh");
    for (const auto& [name, main] : {std::pair("topics", "org.apache.kafka.tools.TopicCommand"),
                                     std::pair("get-offsets", "org.apache.kafka.tools.GetOffsetShell"),
                                     std::pair("consumer-groups", "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand"),
                                     std::pair("console-consumer", "org.apache.kafka.tools.consumer.ConsoleConsumer"),
                                     std::pair("reassign-partitions", "org.apache.kafka.tools.reassign.ReassignPartitionsCommand"),
                                     std::pair("configs", "kafka.admin.ConfigCommand")}) {
      script << fmt::format("kafka-{}.sh() {{ java -XX:TieredStopAtLevel=1 -cp '{}/*' {} \"$@\"; }}\n", name, jars_, main);
    }
    script << line << "\nexit 0" << std::endl;
    EXPECT_EQ(std::system(fmt::format("bash '{0}/line.sh' > '{0}/line.txt' 2>&1", folder_).c_str()), 0);
    return file_text(folder_ + "/line.txt");
  }
  /// The line that the window offers to copy for `typed`.
  static std::string copyable(const std::string& typed) {
    return scenario::tool_lines(*host_, host_->read_line(typed).value(), bootstrap_);
  }
  static void create(const std::string& topic, const std::string& assignment) {
    output_of(*host_, fmt::format("topic create {} assignment={}", topic, assignment));
    ASSERT_TRUE(prints_eventually(*lab_, "offsets " + topic, topic + ":0:0"));
  }
  static void produce(const std::string& topic, int count, int end) {
    output_of(*lab_, fmt::format("produce {}-0 count={}", topic, count));
    ASSERT_TRUE(prints_eventually(*lab_, "offsets " + topic, fmt::format("{}:0:{}", topic, end)));
  }

  static inline std::unique_ptr<AttachedHost> lab_, host_;
  static inline std::string folder_, jars_, bootstrap_;
};

TEST_F(AttachKafka, APastedLineForAnotherClusterIsRefused) {
  create("keep", "1");
  const std::string line = "kafka-topics.sh --delete --topic keep --bootstrap-server ";
  EXPECT_THAT(error_of(*host_, line + "localhost:9092"), HasSubstr("is not an address"));
  EXPECT_THAT(error_of(*lab_, line + "other.invalid:9092"), HasSubstr("is not an address"));
  // In a lab, the default address of scenario files means the lab. The topic is still there to be deleted.
  output_of(*lab_, line + "localhost:9092");
}

TEST_F(AttachKafka, ACopiedLineMatchesOnlyItsTopic) {
  create("a.b", "1");
  create("a-b", "1");
  produce("a.b", 1, 1);
  produce("a-b", 1, 1);
  EXPECT_THAT(in_shell("kafka-get-offsets.sh --topic a.b --bootstrap-server " + bootstrap_), HasSubstr("a-b:0:1"))
      << "if unescaped";
  EXPECT_THAT(in_shell(copyable("offsets a.b")), AllOf(HasSubstr("a.b:0:1"), Not(HasSubstr("a-b"))));
  in_shell(copyable("consumer start c group=dots topic=a.b,none") + " --from-beginning --max-messages 1");
  EXPECT_THAT(in_shell(copyable("groups dots")), AllOf(HasSubstr("a.b"), Not(HasSubstr("a-b"))));
  EXPECT_THAT(in_shell(copyable("topic delete \"a- b\"")), HasSubstr("does not exist"));
  in_shell(copyable("topic delete a.b"));
  EXPECT_THAT(in_shell(copyable("topics")), AllOf(HasSubstr("a-b"), Not(HasSubstr("a.b"))));
}

TEST_F(AttachKafka, TheSettingsOfOneLineAreAppliedTogetherOrNotAtAll) {
  create("conf", "1");
  EXPECT_THAT(error_of(*host_, "kafka-configs.sh --alter --topic conf --add-config retention.ms=1000,min.insync.replicas=x"),
              HasSubstr("Invalid value x"));
  const std::string unset = "set topic conf retention.ms=1000 segment.ms=";
  EXPECT_THAT(in_shell(copyable(unset)), HasSubstr(error_of(*host_, unset)));
  EXPECT_THAT(in_shell(copyable("configs topic conf")), AllOf(HasSubstr("configs for topic conf"), Not(HasSubstr("retention.ms"))));
  for (const std::string& entity :
       std::vector<std::string>{"topic conf retention.ms=", "broker 2 log.retention.ms=", "broker default log.retention.ms=",
                                "group g consumer.session.timeout.ms="}) {
    output_of(*host_, "set " + entity + "50000");
    output_of(*host_, "set " + entity);
  }
}

TEST_F(AttachKafka, SecretsReachOnlyTheBroker) {
  std::string all;
  const auto set = [&](const std::string& settings) {
    const api::CommandResult result = tests::enter(*host_, "set broker 1 " + settings);
    all += result.command + result.output + result.error.english();
    return result.ok;
  };
  EXPECT_TRUE(set("listener.name.other.ssl.keystore.password=MARKER")) << all;
  EXPECT_TRUE(set("listener.name.other.ssl.keystore.password=")) << all;
  EXPECT_FALSE(set("ssl.keystore.password=MARKER"));
  EXPECT_FALSE(set("log.retention.ms='password=MARKER'"));
  EXPECT_THAT(all, HasSubstr("Invalid value [hidden]"));
  all += output_of(*host_, "events");
  EXPECT_THAT(file_text(folder_ + "/test.jsonl"), AllOf(HasSubstr("password=[hidden]"), Not(HasSubstr("MARKER"))));
  EXPECT_THAT(all, Not(HasSubstr("MARKER")));
}

TEST_F(AttachKafka, AResetComputesTheSameOffsetsAsKafkasTool) {
  create("reset", "1,2");
  produce("reset", 5, 5);
  std::this_thread::sleep_for(std::chrono::milliseconds(50));
  produce("reset", 5, 10);
  const std::string record = output_of(*host_, "record reset-0 5");
  std::string time = record.substr(record.find("timestamp ") + 10, 23);
  time.at(10) = 'T';
  in_shell(copyable("consumer start c group=idle topic=reset group.protocol=consumer") + " --from-beginning --max-messages 10");
  output_of(*host_, "delete-records reset-0 before=2");
  for (const auto& [to, offset] : std::vector<std::pair<std::string, int>>{
           {"earliest", 2}, {"1", 2}, {"7", 7}, {"99", 10}, {time, 5}, {"1970-01-01T00:00", 2}, {"2999-01-01T08:00+08:00", 10}}) {
    const std::string preview = "preview-offsets idle topic=reset to=" + to;
    const auto rows = AllOf(HasSubstr("GROUP TOPIC PARTITION NEW-OFFSET"), HasSubstr(fmt::format("idle reset 0 {} ", offset)),
                            HasSubstr("idle reset 1 0"));
    EXPECT_THAT(single_spaced(output_of(*host_, preview)) + ' ', rows) << to;
    EXPECT_THAT(single_spaced(in_shell(copyable(preview))) + ' ', rows) << to;
  }
  output_of(*host_, copyable("reset-offsets idle topic=reset to=7"));
  EXPECT_THAT(single_spaced(in_shell(copyable("groups idle"))), HasSubstr("idle reset 0 7 10 3"));
  EXPECT_THAT(error_of(*host_, "reset-offsets nobody topic=reset"), HasSubstr("does not exist"));

  output_of(*lab_, "consumer start busy group=busy topic=reset");
  ASSERT_TRUE(prints_eventually(*lab_, "groups busy state", "Stable"));
  EXPECT_THAT(error_of(*host_, "reset-offsets busy topic=reset"), HasSubstr("the current state is Stable"));
  output_of(*lab_, "consumer stop busy");
}

TEST_F(AttachKafka, DeleteRecordsWaitsForALaggingFollower) {
  create("slow", "1:2");
  produce("slow", 10, 10);
  output_of(*lab_, "lag broker 2 4s");
  const auto began = std::chrono::steady_clock::now();
  EXPECT_EQ(output_of(*host_, "delete-records slow-0 before=3"), "");
  EXPECT_GT(std::chrono::steady_clock::now() - began, std::chrono::seconds(3));

  // The leader now gives up on its follower and answers REQUEST_TIMED_OUT, although it has deleted the records.
  output_of(*lab_, "lag broker 2 100s");
  const auto unknown = AllOf(HasSubstr("outcome unknown (The request timed out.)"), HasSubstr("log start offset 6"));
  EXPECT_THAT(output_of(*host_, "delete-records slow-0 before=6"), unknown);
  EXPECT_THAT(output_of(*host_, "events kind=command"), unknown);
  output_of(*lab_, "lag broker 2 0");
}

TEST_F(AttachKafka, AReassignmentIsRefusedWhereKafkasToolRefusesIt) {
  create("move", "1,1,1");
  output_of(*lab_, "stop broker 2");
  ASSERT_TRUE(tests::wait_until([] { return lab_->latest()->brokers.back()->state == api::BrokerState::stopped; }));
  const std::string onto_stopped = "reassign move-0 replicas=2";
  EXPECT_THAT(in_shell(copyable(onto_stopped)), HasSubstr("Unknown broker id 2"));
  EXPECT_THAT(error_of(*host_, onto_stopped), HasSubstr("Unknown broker id 2"));
  EXPECT_THAT(error_of(*host_, copyable(onto_stopped)), HasSubstr("Unknown broker id 2"));

  // A lab follows the simulation, and the controller itself accepts a broker that is down.
  output_of(*lab_, onto_stopped);
  const std::string second = "reassign move-1 replicas=1";
  EXPECT_THAT(in_shell(copyable(second)), HasSubstr("--additional"));
  EXPECT_THAT(error_of(*host_, second), HasSubstr("move-0 is in progress"));
  output_of(*host_, copyable(second) + " --additional");
  output_of(*host_, "reassign cancel move-0");
  output_of(*lab_, "start broker 2");
  EXPECT_TRUE(prints_eventually(*host_, onto_stopped, "Successfully"));
}

}  // namespace attach_changes_kafka_test
}  // namespace hw::attach
