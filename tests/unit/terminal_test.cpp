// The shell lines of tutorials in a session. program.tools compares the tools' output with Apache Kafka's.
#include <gmock/gmock.h>

#include <random>

#include "core/attach/console_line.h"
#include "core/base/strings.h"
#include "core/console/lines/parse_line.h"
#include "core/console/paste/command_input.h"
#include "core/console/tools/tool_options.h"
#include "core/history/state_hash.h"
#include "core/language/command_text.h"
#include "core/scenario/session/session.h"

namespace hw::scenario::terminal_test {

using testing::HasSubstr;

constexpr const char* kRead = "kafka-console-consumer --topic t --from-beginning 2>/dev/null";

class TerminalLines : public testing::Test {
 protected:
  void SetUp() override {
    session_.check_after_every_event(true);
    paste("cluster ids=1,2,3 offsets.topic.num.partitions=1\ntopic create t assignment=1:2:3");
  }

  /// The answer to the last line.
  std::string paste(const std::string& text) {
    CommandStream stream;
    std::vector<std::string> lines = stream.feed(text + '\n');
    for (const std::string& line : stream.finish()) lines.push_back(line);
    Answer answer;
    for (const std::string& line : lines) {
      const auto commands = parse_line(line);
      answer = commands ? session_.execute(commands.value()) : Answer{false, commands.error().text.english()};
    }
    return (answer.ok ? "" : "error: ") + answer.output + (answer.warning.empty() ? "" : "warning: " + answer.warning.english());
  }

  /// What the line prints and does in a copy of the session.
  std::string effect_of(const std::string& line) {
    const Session before = session_;
    session_.take_journal();
    std::string effect = paste(line);
    for (const history::Entry& entry : session_.take_journal()) effect += '\n' + format_command(get<Command>(entry.input));
    session_ = before;
    return effect;
  }

  Session session_;
};

TEST_F(TerminalLines, TypedLinesAreKeptAsTheyAre) {
  const std::string typed = "stop broker 1\n# it's \"a\" \\\n\xE4\xBD\xA0\xEF\xBC\x8C $HOME | b";
  paste("kafka-console-producer.sh --topic t\n" + typed + "\ndocker stop kafka-1\n>last\n^C");
  EXPECT_EQ(paste(kRead), typed + "\nlast");
  EXPECT_THAT(paste(">late"), HasSubstr("error: No console producer"));
}

TEST_F(TerminalLines, ARefusedLineDoesNotChangeTheRestOfAPaste) {
  for (const std::string refused : {"python3 - <<'PY'\nfor n in range(3):\n    print(n)\nPY", "kafka-console-producer.sh --version",
                                    "kafka-console-producer.sh --topic t --no-such-option"})
    EXPECT_EQ(paste("unset N\n" + refused + "\nN=5\nadvance 1s\necho $N"), "5") << refused;
}

TEST_F(TerminalLines, TextIsMadeAndFilteredAsInAShell) {
  for (const auto& [line, output] : std::initializer_list<std::pair<const char*, const char*>>{
           {R"(printf 'k%02d:%s\n' 1 a 2 b)", "k01:a\nk02:b"},
           {R"(echo -e "a\tb" 'c;d' # note)", "a\tb c;d"},
           {"seq -f m%g 1 2 5 | tail -2", "m3\nm5"},
           {"N=2; for i in $(seq $N) {7..8}; do\n echo \"m-$i\"\ndone | wc -l", "4"},
           {R"(seq 12 | grep '^2\|11' -A1)", "2\n3\n--\n11\n12"},
           {"seq 3 | grep -q 4 && echo yes || echo no", "no"},
           {"cat <<EOF | sort\nit's\n\"$N\"\nEOF", "\"2\"\nit's"},
           {"echo a > /tmp/f; echo b >> f; grep -vc a < f", "1"},
           {"sudo docker exec -it -e A=b kafka-1 bash -c 'kafka-topics --list'", "t"},
           {"describe | grep -c Isr", "1"}})
    EXPECT_EQ(paste(line), output) << line;
}

TEST_F(TerminalLines, AnErrorIsNeverHiddenOrCounted) {
  EXPECT_EQ(paste("kafka-topics --describe --topic absent 2>/dev/null | wc -l"),
            "error: Error while executing topic command : Topic 'absent' does not exist as expected");
  EXPECT_THAT(paste("echo $(uptime)"), HasSubstr("error: $(uptime) has no value here"));
  EXPECT_THAT(paste("for i in 1 2; do echo $i; sleep 1; done | kafka-console-producer --topic t"),
              HasSubstr("error: sleep cannot"));
  for (const char* line : {"seq 99999999", "for a in {1..999}; do for b in {1..999}; do true; done; done",
                           R"(export A='bash -c "$A"'; bash -c "$A")", "A=x; for i in {1..99}; do A=$A$A; done"})
    EXPECT_THAT(paste(line), HasSubstr("exceeds the limit of")) << line;
}

TEST_F(TerminalLines, ALineActsOnTheNodeThatItNames) {
  for (const auto& [line, action] : std::initializer_list<std::pair<const char*, const char*>>{
           {"docker compose -f a.yml stop kafka-2", "stop broker 2"},
           {"docker-compose kill broker3", "kill broker 3"},
           {"docker pause lab7-kafka-2-1", "pause broker 2"},
           {"docker pause kafka1 && docker unpause kafka1", "pause broker 1\nresume broker 1"},
           {"docker restart kafka2", "stop broker 2\nstart broker 2"},
           {"docker kill -s SIGTERM kafka3", "stop broker 3"},
           {"pkill -9 -f server-1.properties", "kill broker 1"},
           {"kafka-server-stop.sh --node-id=3; kafka-server-start.sh -daemon kafka_2.13-2.8.1/config/server.properties",
            "stop broker 3\nstart broker 3"}})
    EXPECT_THAT(effect_of(line), testing::EndsWith(std::string("\n") + action)) << line;
  for (const char* line : {"kafka-server-stop.sh", "docker stop kafka", "docker stop kafka-4", "docker stop controller-1",
                           "docker stop kafka-1 kafka-ui", "kill -15 2", "docker stop zookeeper-1"})
    EXPECT_THAT(effect_of(line), testing::EndsWith("stop broker 1, stop broker 2, stop broker 3")) << line;
  paste("cluster ids=4,5 voters=1 names=broker-1:4,broker-2:5,controller-1:1");
  EXPECT_EQ(paste("docker kill lab-broker-1-1"), "Simulated as: kill broker 4 (broker-1)");
}

TEST_F(TerminalLines, DockerKillsABrokerThatCannotShutDown) {
  paste("cluster ids=1,2,3 combined=3\ndocker kill kafka1 kafka2");
  EXPECT_THAT(paste("docker stop -t 2 kafka3"),
              testing::EndsWith("within 2 s, so Docker sends SIGKILL.\nSimulated as: kill broker 3"));
}

TEST_F(TerminalLines, OnlyAConsumerInAGroupNeedsTheOffsetsTopic) {
  paste("cluster ids=1,2\necho a | kafka-console-producer --topic t");
  EXPECT_THAT(paste(kRead), testing::StartsWith("The consumer is blocked: __consumer_offsets"));
  EXPECT_EQ(paste(std::string(kRead) + " --partition 0"), "a");
  EXPECT_THAT(paste(std::string(kRead) + " --partition 5"), HasSubstr("has no partition"));
}

TEST_F(TerminalLines, AConsumerInTheBackgroundPrintsUnderLaterLines) {
  paste("kafka-console-consumer --topic t --command-property group.protocol=consumer &");
  EXPECT_EQ(paste("echo a | kafka-console-producer --topic t; sleep 1"), "a");
  EXPECT_EQ(paste("^C"), "Processed a total of 1 messages");
}

TEST_F(TerminalLines, AnAttachedClusterRefusesThem) {
  for (const char* line :
       {"docker stop kafka-1", "kafka-server-stop.sh", "echo a | kafka-console-producer --topic t",
        "kafka-console-consumer --topic t", "sleep 1", "terminal ls", "kafka-topics --zookeeper z --delete --topic t",
        "kafka-topics --list | grep t", "kafka-configs --topic t --describe --all"}) {
    const auto read = attach::read_console_line(line);
    ASSERT_FALSE(read.ok()) << line;
    EXPECT_THAT(read.error().text.english(), HasSubstr("a simulation"));
  }
}

TEST_F(TerminalLines, RandomLabsReplayFromTheirJournal) {
  const std::vector<std::string> lines{"kafka-console-producer --topic t",
                                       ">a",
                                       ">b c",
                                       "^C",
                                       "seq 30 | kafka-console-producer --topic u --sync",
                                       kRead,
                                       std::string(kRead) + " --group g --max-messages 2",
                                       std::string(kRead) + " --partition 0 &",
                                       "docker kill kafka1",
                                       "docker stop kafka2",
                                       "docker pause kafka3",
                                       "bring-back",
                                       "producer set console-producer acks=0",
                                       "producer stop console-producer",
                                       "consumer kill console-consumer",
                                       "topic delete t",
                                       "kafka-producer-perf-test --topic t --num-records 50 --record-size 9 --throughput 10 &",
                                       "kafka-consumer-groups --reset-offsets --group g --topic t --to-earliest --execute",
                                       "kafka-consumer-groups --delete --all-groups",
                                       "why error console-consumer",
                                       "ledger"};
  for (unsigned seed = 0; seed < 30; ++seed) {
    SetUp();
    std::mt19937 random(seed);
    for (int i = 0; i < 15; ++i) paste(lines[random() % lines.size()]);
    Cluster again = *session_.start();
    for (const history::Entry& entry : session_.take_journal()) {
      again.advance_to(entry.before.at);
      ASSERT_TRUE(again.execute(parse_command(format_command(get<Command>(entry.input))).value()).ok()) << seed;
    }
    again.advance_to(session_.cluster().now());
    EXPECT_EQ(history::state_hash(again.world()), history::state_hash(session_.cluster().world())) << seed;
    EXPECT_EQ(again.world().tool_output.bytes, session_.cluster().world().tool_output.bytes) << seed;
    EXPECT_EQ(session_.cluster().find_violation(), std::nullopt) << seed;
  }
}

const char* sample_value(const std::string& name, const std::string& option) {
  return name == option ? "" : name.ends_with("config") ? "file" : name.contains("prop") ? "request.timeout.ms=7777" : "1";
}

TEST_F(TerminalLines, NoOptionIsAcceptedAndIgnored) {
  const std::string plan = R"( '{"partitions":[{"topic":"t","partition":0,"replicas":[2]}]}')";
  const std::map<std::string_view, std::vector<std::string>> uses{
      {"topics", {"--list", "--describe", "--create --topic n", "--alter --topic t --partitions 3", "--delete --topic t"}},
      {"configs", {"--describe --topic t", "--describe --entity-type brokers", "--alter --topic t --add-config retention.ms=9"}},
      {"leader-election", {"--election-type preferred --all-topic-partitions"}},
      {"reassign-partitions",
       {"--list", "--generate --broker-list 1,2,3", "--execute --reassignment-json" + plan, "--verify --reassignment-json" + plan}},
      {"get-offsets", {"--topic t"}},
      {"consumer-groups", {"--list", "--describe --group g", "--describe --group g --state", "--describe --group g --members"}},
      {"console-producer", {"--topic t"}},
      {"console-consumer", {"--topic t", "--topic t --partition 0"}},
      {"producer-perf-test", {"--topic t --num-records 1 --record-size 1 --throughput -1"}},
      {"dump-log", {"--files t-0/0.log"}},
      {"metadata-quorum", {"describe --status"}},
      {"preferred-replica-election", {""}}};
  // These ask for what the line does in any case.
  const std::set<std::string> implied{"--alter --topic t --partitions 3 --if-exists", "--delete --topic t --if-exists",
                                      "--describe --group g --offsets", "--describe --group g --members --verbose",
                                      "--execute --reassignment-json" + plan + " --additional"};
  paste(
      "echo request.timeout.ms=7777 > file; echo a | kafka-console-producer --topic t; kafka-console-consumer --topic t --group g");
  for (const std::string& known : tool_names()) {
    const ToolSyntax& tool = *find_tool(known);
    for (const std::string& use : uses.at(tool.name)) {
      const std::string line = fmt::format("kafka-{} {}", tool.name, use);
      const std::string plain = effect_of(line);
      ASSERT_FALSE(plain.starts_with("error")) << line << plain;
      for (const std::string& option : split_list(trim(fmt::format("{} {}", tool.common, tool.simulated)), ' ')) {
        const std::string name = option.substr(0, option.find('='));
        const bool connects = name.starts_with("bootstrap-") || (name == "command-config" && !tool.simulated.contains("topic="));
        if (connects || (use + ' ').contains(name + ' ') || implied.contains(fmt::format("{} --{}", use, name))) continue;
        const char* value = sample_value(name, option);
        EXPECT_NE(effect_of(fmt::format("{} --{} {}", line, name, value)), plain) << line << " --" << name;
      }
    }
  }
}

TEST_F(TerminalLines, ANewTopicHasOffsetsAtOnce) { EXPECT_EQ(paste("kafka-get-offsets --topic t"), "t:0:0"); }

TEST_F(TerminalLines, ALineAtThePromptThatLooksLikeACommandIsARecord) {
  EXPECT_EQ(paste("kafka-console-producer --topic t\ndocker is fun"), "");
  EXPECT_THAT(paste("kafka-console-producer --topic t\nkill broker 2"), HasSubstr("sent as a record"));
  EXPECT_EQ(paste(kRead), "docker is fun\nkill broker 2");
}

}  // namespace hw::scenario::terminal_test
