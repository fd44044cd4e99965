// No scenario, lesson or link can give the lab's brokers a setting that reaches outside the lab. Only the LabSettingsKafka tests
// need Kafka, and they are skipped without HIGHWATER_KAFKA.
#include <gmock/gmock.h>

#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <thread>

#include "core/base/strings.h"
#include "core/cluster/settings/config_catalog.h"
#include "core/lab/allowed_settings.h"
#include "core/lab/executor.h"
#include "core/lab/tool.h"
#include "core/scenario/play/link.h"
#include "core/system/system.h"
#include "lines.h"

namespace hw::lab {
namespace lab_settings_test {

namespace fs = std::filesystem;
using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;

constexpr const char* kMarker = "MARKER-s3cret";

/// The first error for the commands of a line, or an empty string if the line is allowed.
std::string refusal_of(const std::string& line) {
  for (const Command& command : tests::commands(line)) {
    if (const Status allowed = check_allowed_settings(command); !allowed) return allowed.error().text;
  }
  return {};
}

Result<ClusterOptions> options_of(const std::string& line) { return options_for(get<cmd::CreateCluster>(tests::command(line))); }

std::string read_all(const fs::path& path) { return scenario::read_text_file(path.string()).value(); }

TEST(LabSettings, ListenersPathsClassesAndUnknownSettingsAreRefusedInEveryCommand) {
  for (const std::string name : {"listeners",
                                 "advertised.listeners",
                                 "early.start.listeners",
                                 "inter.broker.listener.name",
                                 "log.dir",
                                 "log.dirs",
                                 "metadata.log.dir",
                                 "cordoned.log.dirs",
                                 "node.id",
                                 "broker.id",
                                 "process.roles",
                                 "controller.quorum.voters",
                                 "config.providers",
                                 "metric.reporters",
                                 "authorizer.class.name",
                                 "replica.selector.class",
                                 "group.consumer.assignors",
                                 "group.share.assignors",
                                 "group.streams.assignors",
                                 "sasl.oauthbearer.jwks.endpoint.url",
                                 "ssl.keystore.password",
                                 "listener.name.plaintext.ssl.keystore.location",
                                 "LOG.DIRS"}) {
    for (const std::string begin :
         {"cluster brokers=1 ", "set broker 1 log.retention.ms=5 ", "set broker default ",
          "kafka-configs.sh --alter --entity-type brokers --entity-name 1 --add-config ", "topic create t ", "set topic t ",
          "set group g ", "kafka-topics.sh --create --topic t --config "}) {
      EXPECT_THAT(refusal_of(begin + name + "=" + kMarker), AllOf(HasSubstr(to_lower(name)), Not(HasSubstr(kMarker)))) << begin;
    }
  }
  EXPECT_THAT(refusal_of("cluster group.consumer.assignors=uniform,com.example.Assignor"), HasSubstr("uniform, range"));
}

TEST(LabSettings, NoValueOrRackCanAddALineOrNameAConfigProvider) {
  for (const std::string value : {R"("1\nlog.dirs=/x")", R"('1\')", R"('1\u000a')", "${env:HOME}", "a${file:/x:key}"}) {
    for (const std::string begin : {"cluster num.partitions=", "cluster brokers=2 racks=a,", "cluster broker.rack=",
                                    "cluster kraft.version=", "set broker 1 log.retention.ms=", "set topic t retention.ms=",
                                    "topic create t cleanup.policy=", "set group g share.auto.offset.reset="}) {
      EXPECT_THAT(refusal_of(begin + value), HasSubstr("does not accept this value")) << begin << value;
    }
  }
  // The console cannot express a carriage return, but Java ends a line at one.
  cmd::CreateCluster cluster;
  cluster.racks = {"a\rlog.dirs=/x"};
  EXPECT_FALSE(options_for(cluster).ok());
  cluster.racks.clear();
  cluster.settings["num.partitions=1\nlog.dirs"] = "/x";
  EXPECT_FALSE(options_for(cluster).ok());
}

TEST(LabSettings, OrdinarySettingsAreAllowed) {
  for (const char* line :
       {"cluster brokers=3 racks=eu-west-1a,/dc1/r2,'rack 3' min.insync.replicas=2 log.cleanup.policy=compact,delete",
        "cluster eligible.leader.replicas.version=0 kraft.version=1 highwater.link.delay.us=9 group.consumer.assignors=range",
        "cluster replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector",
        "set broker 3 cordoned.log.dirs=*",
        "set broker default log.retention.ms=", "set topic t leader.replication.throttled.replicas=0:1,1:2",
        "set topic t min.insync.replicas=x", "set group g share.auto.offset.reset=by_duration:PT1H", "kill broker 1"}) {
    EXPECT_EQ(refusal_of(line), "") << line;
  }
}

// A new free-text setting in the catalog fails this test until somebody decides whether the lab may accept it.
TEST(LabSettings, OnlyTheseSettingsOfTheSimulationAreRefused) {
  std::vector<std::string_view> refused;
  for (const ConfigDef& def : broker_configs()) {
    if (!check_allowed_settings(cmd::SetBroker{std::nullopt, std::string(def.name), ""})) refused.push_back(def.name);
  }
  for (const ConfigDef& def : topic_configs()) {
    if (!check_allowed_settings(cmd::SetTopic{"t", std::string(def.name), ""})) refused.push_back(def.name);
  }
  for (const ConfigDef& def : group_configs()) {
    if (!check_allowed_settings(cmd::SetGroup{"g", std::string(def.name), ""})) refused.push_back(def.name);
  }
  EXPECT_THAT(refused,
              ElementsAre("advertised.listeners", "broker.id", "early.start.listeners", "highwater.ephemeral.brokers",
                          "inter.broker.listener.name", "listeners", "log.dir", "log.dirs", "metadata.log.dir", "node.id"));
}

TEST(LabSettings, VotersAreEitherAllBrokersOrDedicatedControllers) {
  const ClusterOptions combined = options_of("cluster ids=1,2,3 voters=3,1,2").value();
  EXPECT_TRUE(combined.combined);
  const ClusterOptions dedicated = options_of("cluster ids=1,2 voters=7,9000").value();
  EXPECT_FALSE(dedicated.combined);
  EXPECT_THAT(dedicated.controller_ids, ElementsAre(BrokerId{7}, BrokerId{9000}));
  for (const char* line : {"cluster ids=1,2,3 voters=1", "cluster ids=1,2 voters=1,2,9", "cluster ids=1 voters=7,7"}) {
    EXPECT_THAT(options_of(line).error().text.english(), HasSubstr("voters=")) << line;
  }
  EXPECT_THAT(options_of("cluster ids=1 voters=7 controller-racks=a").value().controller_racks, ElementsAre("a"));
}

class LabFolder : public testing::Test {
 protected:
  LabFolder() : top_(os::make_folder(testing::TempDir() + "hw-lab-settings-").value()) {
    options_.kafka = top_.string();
    options_.folder = (top_ / "lab").string();
    options_.port = 0;
  }
  ~LabFolder() override { fs::remove_all(top_); }

  void write_scenario(const std::string& text) {
    options_.file = (top_ / "a.hw").string();
    std::ofstream(options_.file) << text;
  }

  fs::path top_;
  ToolOptions options_;
  std::ostringstream errors_;
};

#if !defined(_WIN32)
/// A script takes the place of Java. It logs its arguments and fails, so the lab writes its files and then gives up.
class LabWithoutKafka : public LabFolder {
 protected:
  LabWithoutKafka() {
    std::ofstream(top_ / "kafka_2.13-4.1.2.jar") << "";
    fs::create_directory(top_ / "bin");
    std::ofstream(top_ / "bin/java") << "#!/bin/sh\necho \"$@\"\nexit 1\n";
    fs::permissions(top_ / "bin/java", fs::perms::owner_all);
    if (const char* home = std::getenv("JAVA_HOME")) java_home_ = home;
    ::setenv("JAVA_HOME", top_.c_str(), 1);
  }
  ~LabWithoutKafka() override { ::setenv("JAVA_HOME", java_home_.c_str(), 1); }

  std::string start_error() { return start(options_, errors_).error().text; }

  std::string java_home_;
};

TEST_F(LabWithoutKafka, AFileOrALinkIsRefusedBeforeAnythingStarts) {
  for (const std::string line : {"cluster brokers=1 log.dirs=/x", "set broker 0 log.retention.ms=5 log.dirs=/x",
                                 "topic create t log.dirs=/x", "set broker 0 log.dirs=/x\n----\nCompleted"}) {
    const std::string text = "cluster brokers=1\ntopics\n" + line + "\n";
    write_scenario(text);
    EXPECT_THAT(start_error(), AllOf(HasSubstr("a.hw:3: "), HasSubstr("log.dirs")));
    options_.file = api::make_link(text).value();
    EXPECT_THAT(start_error(), AllOf(HasSubstr(":3: "), HasSubstr("log.dirs")));
  }
  EXPECT_FALSE(fs::exists(options_.folder));
  EXPECT_EQ(errors_.str(), "");
}

TEST_F(LabWithoutKafka, AFileMayExpectKafkasErrorForAnUnknownTopicSetting) {
  write_scenario(
      "cluster brokers=1\ntopic create t x.y=1\n----\nError while executing topic command : Unknown topic config name: x.y\n");
  EXPECT_THAT(start_error(), HasSubstr("could not format its storage"));
}

TEST_F(LabWithoutKafka, PlayOnKafkaRefusesTheClusterBeforeAnythingStarts) {
  write_scenario("cluster brokers=1 log.dirs=/x\n");
  scenario::PlayOptions play;
  play.always_live = true;
  play.live = [&] { return std::make_unique<LabExecutor>(options_.kafka, false, errors_); };
  std::ostringstream out;
  EXPECT_EQ(scenario::play({options_.file}, play, out, errors_), 2);
  EXPECT_THAT(errors_.str(), HasSubstr("a.hw:1: the lab does not accept log.dirs"));
}

TEST_F(LabWithoutKafka, VotersAndAllowedSettingsReachServerProperties) {
  write_scenario("cluster ids=1 voters=7,9000 racks=a num.partitions=4\n");
  EXPECT_THAT(start_error(), HasSubstr("could not format its storage"));
  EXPECT_THAT(read_all(top_ / "lab/1/server.properties"), AllOf(HasSubstr("\nnum.partitions=4\n"), HasSubstr("broker.rack=a\n"),
                                                                HasSubstr("controller.quorum.voters=7@"), HasSubstr(",9000@")));
  EXPECT_THAT(read_all(top_ / "lab/9000/server.properties"), HasSubstr("process.roles=controller\nnode.id=9000\n"));
}

// Java reads Latin-1, and a path on Windows has backslashes.
TEST_F(LabWithoutKafka, TheFolderIsEscapedForJava) {
  options_.folder = (top_ / "\\課").string();
  write_scenario("cluster ids=1 voters=7\n");
  EXPECT_THAT(start_error(), HasSubstr("could not format its storage"));
  for (const char* node : {"/1", "/7"})
    EXPECT_THAT(read_all(options_.folder + node + "/server.properties"), HasSubstr(std::string(R"(/\\\u8ab2)") + node + "/data\n"));
}

TEST_F(LabWithoutKafka, TheLoginStaysInPrivateFilesAndOutOfErrors) {
  options_.brokers = 1;
  options_.login = std::string("alice:") + kMarker + " " + kMarker;
  EXPECT_THAT(start_error() + errors_.str(), AllOf(HasSubstr("--add-scram"), Not(HasSubstr(kMarker))));
  EXPECT_THAT(read_all(top_ / "lab/client.properties"), HasSubstr(kMarker));
  for (const fs::directory_entry& entry : fs::directory_iterator(options_.folder)) {
    EXPECT_EQ(entry.status().permissions() & ~fs::perms::owner_all, fs::perms::none) << entry.path();
  }
  options_.folder.clear();
  options_.login = std::string("alice=") + kMarker;
  EXPECT_EQ(start_error(), "--login: expected USER:PASSWORD");
}
#endif

class LabSettingsKafka : public LabFolder {
 protected:
  void SetUp() override {
    const char* kafka = std::getenv("HIGHWATER_KAFKA");
    if (kafka == nullptr) GTEST_SKIP() << "HIGHWATER_KAFKA names no folder with Apache Kafka";
    options_.kafka = kafka;
  }

  /// The output of a line, followed by its error.
  static std::string ask(attach::AttachedHost& host, const std::string& line) {
    const api::CommandId id = host.submit_line(line);
    for (; !host.failure(); std::this_thread::sleep_for(std::chrono::milliseconds(5))) {
      for (const api::CommandResult& result : host.take_results()) {
        if (result.id == id) return result.output + result.error;
      }
    }
    return host.failure()->what;
  }
};

TEST_F(LabSettingsKafka, ARunningLabRefusesTheSameSettings) {
  write_scenario("cluster ids=1 voters=1\n");
  Result<attach::HostOptions> started = start(options_, errors_);
  ASSERT_TRUE(started.ok()) << started.error().text;
  attach::AttachedHost host(std::move(started.value()));
  while (host.latest()->brokers.empty() && !host.failure()) std::this_thread::sleep_for(std::chrono::milliseconds(5));
  EXPECT_THAT(ask(host, "set broker 1 metric.reporters=com.example.Reporter"), HasSubstr("does not accept metric.reporters"));
  EXPECT_THAT(ask(host, std::string("set broker 1 listener.name.plaintext.ssl.key.password=") + kMarker),
              AllOf(HasSubstr("does not accept"), Not(HasSubstr(kMarker))));
  EXPECT_THAT(ask(host, "cluster brokers=1 log.dirs=/x"), HasSubstr("does not accept log.dirs"));
  EXPECT_THAT(ask(host, "set broker 1 log.retention.ms=5000"), HasSubstr("Completed updating config for broker 1"));
}

}  // namespace lab_settings_test
}  // namespace hw::lab
