// Texts that people paste about their clusters (tests/data/imports), and what a cluster made of them does.
#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <iterator>
#include <sstream>
#include <tuple>

#include "core/cluster/top/settled.h"
#include "core/console/lines/parse_line.h"
#include "core/importer/lose.h"
#include "core/importer/plan.h"
#include "core/importer/read.h"
#include "core/importer/session.h"
#include "core/importer/tool.h"
#include "core/importer/worst_losses.h"
#include "core/language/command_text.h"
#include "where.h"

namespace hw::importer {
namespace importer_test {

std::string file(const std::string& name) { return tests::folder() + "/data/imports/" + name; }

Looked look_at(std::vector<std::string> names, std::size_t take = 0, bool as_meant = false) {
  api::ImportWanted wanted;
  for (const std::string& name : names) wanted.files.push_back(file(name));
  wanted.take = take;
  wanted.as_meant = as_meant;
  return look(wanted);
}

Looked pasted(std::string text) {
  api::ImportWanted wanted;
  wanted.text = std::move(text);
  return look(wanted);
}

Cluster cluster_of(const Looked& looked) {
  Result<scenario::Session> made = session_of(looked.layout);
  EXPECT_TRUE(made.ok()) << made.error().text;
  Cluster out = made.value().cluster();
  out.check_after_every_event(true);
  out.advance_to(out.now() + secs(2));
  return out;
}

Loss lost(const Looked& looked, std::vector<std::int32_t> ids) {
  std::vector<BrokerId> brokers;
  for (const std::int32_t id : ids) brokers.push_back(BrokerId{id});
  Cluster cluster = cluster_of(looked);
  return lose(cluster, brokers, "");
}

std::size_t count(const Looked& looked, api::Imported::Remark::Kind kind) {
  return static_cast<std::size_t>(std::count_if(looked.told.remarks.begin(), looked.told.remarks.end(), [&](const auto& r) { return r.kind == kind; }));
}
using Kind = api::Imported::Remark::Kind;
using Names = std::vector<std::string>;

std::string partition(const World& world, std::int32_t number) {
  const PartitionState& s = world.meta.partition(world.meta.topics().front().slots[static_cast<std::size_t>(number)]).now();
  return fmt::format("{} | {} | {}", s.leader.v, join(s.replicas), join(s.isr));
}

TEST(Import, LogLinesAroundATableAreNoBrokers) {
  const Looked looked = look_at({"01-describe-log-lines.txt"});
  EXPECT_EQ(looked.told.brokers, 4u);
  EXPECT_EQ(looked.told.partitions, 5u);
  EXPECT_EQ(count(looked, Kind::ignored), 3u);
  const Loss three = lost(looked, {3});
  EXPECT_TRUE(three.offline.empty());
  ASSERT_EQ(three.moved.size(), 1u);
  EXPECT_EQ(three.moved[0].partition, "orders-a-3");
  EXPECT_EQ(three.moved[0].to, BrokerId{1});
  EXPECT_EQ(three.at_floor, (Names{"orders-a-1", "orders-a-3", "orders-a-4"}));
  const Loss both = lost(looked, {0, 2});
  EXPECT_EQ(both.offline, (Names{"orders-a-0", "orders-a-2"}));
  ASSERT_EQ(both.moved.size(), 1u);
  EXPECT_EQ(both.moved[0].to, BrokerId{3});
}

TEST(Import, AnEmptyIsrIsDataAndWhoIsInTheElrLeadsWhenItComesBack) {
  const Looked looked = look_at({"03-describe-elr.txt"});
  EXPECT_EQ(looked.told.down, 2u);
  Cluster cluster = cluster_of(looked);
  EXPECT_EQ(partition(cluster.world(), 1), "-1 | 12 | ");
  ASSERT_TRUE(cluster.execute(cmd::BrokerAction{cmd::BrokerVerb::start, BrokerId{12}, 0}).ok());
  cluster.advance_to(cluster.now() + secs(20));
  EXPECT_EQ(partition(cluster.world(), 1), "12 | 12 | 12");
  EXPECT_TRUE(cluster.world().meta.state({TopicIndex{0}, PartitionIndex{1}}).elr.empty());
  EXPECT_EQ(partition(cluster.world(), 2), "-1 | 13 | ");
}

TEST(Import, TwoLooksAtOneTopicAreTwoAndTheFirstForetellsTheSecond) {
  const Looked both = look_at({"06-describe-before-after.txt"});
  EXPECT_EQ(both.told.partitions, 3u);
  EXPECT_EQ(count(both, Kind::differs), 3u);
  EXPECT_EQ(both.told.choices.size(), 2u);
  EXPECT_FALSE(both.told.can_be_opened) << "nothing is guessed";
  Cluster before = cluster_of(look_at({"06-describe-before-after.txt"}, 1)), after = cluster_of(look_at({"06-describe-before-after.txt"}, 2));
  ASSERT_TRUE(before.execute(cmd::BrokerAction{cmd::BrokerVerb::stop, BrokerId{1}, 0}).ok());
  before.advance_to(before.now() + secs(10));
  for (std::int32_t p = 0; p < 3; ++p) EXPECT_EQ(partition(before.world(), p), partition(after.world(), p));
  EXPECT_EQ(partition(after.world(), 2), "2 | 1,2,3 | 2,3");
}

TEST(Import, BrokersUnderNewNumbersAreNamed) {
  const Looked looked = look_at({"07-offsets-ids-changed.txt"});
  EXPECT_EQ(looked.told.brokers, 6u);
  EXPECT_EQ(looked.told.down, 3u);
  EXPECT_EQ(looked.layout.topics.at(0).settings.size(), 7u) << "wrapped over three lines";
  EXPECT_EQ(looked.told.partitions, 11u);
  EXPECT_EQ(count(looked, Kind::advice), 1u);
  const std::string& advice = std::find_if(looked.told.remarks.begin(), looked.told.remarks.end(), [](const auto& r) { return r.kind == Kind::advice; })->text.english();
  EXPECT_NE(advice.find("all replicas are on brokers 1001,1002,1003 (down), and none on brokers 1004,1005,1006 (running)"), std::string::npos) << advice;
}

TEST(Import, RowsCountBeforeTheHeaderAndAnErrorIsNoCluster) {
  const Looked rows = look_at({"10-header-row-mismatch.txt"});
  EXPECT_EQ(rows.layout.topics.at(0).partitions.size(), 12u);
  EXPECT_EQ(rows.layout.topics.at(0).partitions.front().replicas.size(), 1u);
  EXPECT_GE(count(rows, Kind::warning), 1u);
  for (const char* name : {"10-overrides-only.txt", "10-error-text.txt"}) {
    const Looked nothing = look_at({name});
    EXPECT_FALSE(nothing.told.can_be_opened) << name;
    EXPECT_FALSE(nothing.told.remarks.empty()) << name;
  }
  for (const char* text : {"", " \n\t\n", "Hello, how many brokers do I need?", "[1,2,3]", "{}"}) EXPECT_FALSE(pasted(text).told.can_be_opened) << text;
}

TEST(Import, TwoBrokersThatAnswerDifferentlyStandSideBySide) {
  const Looked looked = look_at({"11-kcat-L.txt", "11-describe-same-cluster.txt"});
  EXPECT_EQ(looked.told.brokers, 5u);
  ASSERT_EQ(count(looked, Kind::differs), 1u);
  const auto& differs = *std::find_if(looked.told.remarks.begin(), looked.told.remarks.end(), [](const auto& r) { return r.kind == Kind::differs; });
  EXPECT_EQ(differs.where, "infra.install-check-1");
  // As kcat has it: who lags is held back, and stays out of the ISR.
  Cluster cluster = cluster_of(look_at({"11-kcat-L.txt"}));
  EXPECT_EQ(partition(cluster.world(), 1), "4 | 4,2,3 | 4");
}

TEST(Import, JsonIsTakenWholeOrNotAtAll) {
  EXPECT_EQ(look_at({"12-kcat-L-J.json"}).told.partitions, 4u);
  const std::string doc = R"({"brokers":[{"id":1,"name":"a:1"}],"topics":[{"topic":"t","partitions":[{"partition":0,"leader":1,"replicas":[{"id":1}],"isrs":[{"id":1}]}]}]})";
  EXPECT_TRUE(pasted("\xEF\xBB\xBF" + doc).told.can_be_opened);
  for (std::size_t n = 1; n < doc.size(); ++n) {
    const Looked half = pasted(doc.substr(0, n));
    ASSERT_FALSE(half.told.can_be_opened) << n;
    ASSERT_FALSE(half.told.remarks.empty()) << n;
  }
}

TEST(Import, OfGeneratedPlansTheCurrentOneIsTheStateAndTheOtherThePlan) {
  const Looked looked = look_at({"14-generate-output.txt"});
  ASSERT_EQ(looked.layout.plan.size(), 3u);
  EXPECT_EQ(looked.layout.topics.at(0).partitions.at(0).replicas, (std::vector<BrokerId>{BrokerId{3}, BrokerId{1}, BrokerId{0}}));
  EXPECT_EQ(looked.layout.plan.at(0).replicas, (std::vector<BrokerId>{BrokerId{0}, BrokerId{1}, BrokerId{2}}));
  EXPECT_EQ(count(look_at({"14-log-dirs-length-mismatch.json"}), Kind::warning), 1u);
}

TEST(Import, WantedTopicsArePlacedOnTheBrokersThatThereAre) {
  const Looked looked = look_at({"17-topic-in-rack.yaml", "17-brokers-4-in-2-racks.properties"});
  EXPECT_EQ(looked.told.brokers, 4u);
  EXPECT_EQ(looked.told.partitions, 8u);
  const Cluster cluster = cluster_of(looked);
  EXPECT_EQ(cluster.world().meta.partitions().size(), 8u);
  EXPECT_EQ(cluster.world().broker(BrokerId{3})->rack, "rack-b");
}

TEST(Import, PropertiesAreReadAsKafkaReadsThem) {
  const Names names{"19-server.properties", "19-server-trailing-space.properties", "19-server-no-rack.properties"};
  const Looked literal = look_at(names), meant = look_at(names, 0, true);
  EXPECT_EQ(literal.layout.broker(BrokerId{4})->rack, "rack-1                # rack for replica spreading");
  EXPECT_EQ(literal.layout.broker(BrokerId{5})->rack, "rack-1") << "ConfigDef trims every value";
  EXPECT_EQ(literal.layout.broker(BrokerId{6})->rack, "");
  EXPECT_EQ(literal.layout.broker(BrokerId{4})->settings.at("min.insync.replicas"), "1");
  EXPECT_EQ(literal.layout.broker(BrokerId{4})->settings.at("unclean.leader.election.enable"), "false");
  EXPECT_EQ(meant.layout.broker(BrokerId{4})->rack, "rack-1");
  EXPECT_EQ(meant.layout.broker(BrokerId{5})->rack, "rack-1");
}

TEST(Import, WhatItMakesIsReadBackAsTheLanguageHasIt) {
  for (const char* name : {"01-describe-log-lines.txt", "03-describe-elr.txt", "07-offsets-ids-changed.txt", "11-kcat-L.txt", "12-kcat-L-J.json"})
    for (const Command& command : commands_of(look_at({name}).layout)) {
      const std::string line = scenario::format_command(command);
      const Result<Command> again = scenario::parse_command(line);
      ASSERT_TRUE(again.ok()) << line << "\n" << again.error().text;
      EXPECT_EQ(scenario::format_command(again.value()), line);
    }
}

TEST(Import, OddTextsAreReadOrRefusedAndNeverEndTheProgram) {
  EXPECT_EQ(pasted("Topic: t\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\tElr: N/A\tLastKnownElr: N/A").told.partitions, 1u);
  EXPECT_FALSE(pasted("&a\nitems:\n  - *a\n").told.can_be_opened);
  EXPECT_FALSE(pasted("{\"a\":" + std::string(200000, '[')).told.can_be_opened);
  EXPECT_FALSE(pasted("{\"a\":" + std::string(200000, '[') + std::string(200000, ']') + "}").told.can_be_opened);
  EXPECT_FALSE(pasted(R"({"version":1,"partitions":[{"topic":"t","partition":-1,"replicas":[1]},{"topic":"t","partition":0,"replicas":[-5]}]})").told.can_be_opened);
  Found folder;
  read_file(tests::folder(), folder);
  ASSERT_EQ(folder.remarks.size(), 1u);
  EXPECT_EQ(folder.remarks[0].text.english(), "cannot read the input");
  // What takes the square of its lines would be noticed here.
  std::string braces, turns, quotes;
  for (int i = 0; i < 100000; ++i) {
    braces += "{\n";
    quotes += "&quot;";
    turns += fmt::format("Topic: t{} Partition: {} Leader: 1 Replicas: 1 Isr: 1\n", i % 2, i / 2);
  }
  EXPECT_FALSE(pasted(braces).told.can_be_opened);
  EXPECT_FALSE(pasted(quotes).told.can_be_opened);
  EXPECT_EQ(pasted(turns).told.partitions, 100000u);
}

TEST(Import, SeveralTextsInOneAreEachTakenForWhatTheySay) {
  const std::string one = R"({"version":1,"partitions":[{"topic":"a","partition":0,"replicas":[1]}]})", two = R"({"version":1,"partitions":[{"topic":"b","partition":0,"replicas":[2]}]})";
  EXPECT_EQ(pasted(one + " " + two).told.topics, 2u);
  EXPECT_EQ(pasted("Topic: t Partition: 0 Leader: 1 Replicas: 1 Isr: 1\nkind: KafkaTopic\nmetadata:\n  name: wanted\nspec:\n  partitions: 2\n  replicas: 1\n").told.partitions, 3u);
  EXPECT_EQ(pasted("Topic: t PartitionCount: 2 Configs:  Topic: t Partition: 0 Leader: 1 Replicas: 1 Isr: 1  Topic: t Partition: 1 Leader: 2 Replicas: 2 Isr: 2").told.partitions, 2u)
      << "the ends of lines were lost";
  const Looked files = pasted("broker.rack=a\nbroker.id=1\nbroker.rack=b\nbroker.id=2\n");
  EXPECT_EQ(files.layout.broker(BrokerId{1})->rack, "a");
  EXPECT_EQ(files.layout.broker(BrokerId{2})->rack, "b");
  const std::string rows = "Topic: t Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3\n";
  EXPECT_EQ(pasted("CurrentVoters: [1,2,3]\nCurrentObservers: []\n" + rows).told.down, 0u) << "brokers that are controllers too";
  const std::string groups = "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\ng t 0 1 1 0 m-1 /h c\n";
  const Looked twice = pasted(rows + groups + rows + groups);
  EXPECT_TRUE(session_of(twice.layout).ok());
  const Looked offsets = pasted(rows + "kind: KafkaTopic\nmetadata:\n  name: __consumer_offsets\nspec:\n  partitions: 5\n  replicas: 1\n");
  EXPECT_TRUE(session_of(offsets.layout).ok());
}

/// The rows of a describe, without what stands around them.
std::string rows_of(const std::string& text) {
  std::string out;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    while (!line.empty() && (line.back() == ' ' || line.back() == '\t' || line.back() == '\r')) line.pop_back();
    if (line.find("\tPartition: ") != std::string::npos) out += line + '\n';
  }
  return out;
}

// Recorded from Apache Kafka 4.1.2: three brokers, then broker 2 was killed, then broker 3.
TEST(Import, WhatWasForetoldIsWhatApacheKafkaDid) {
  for (const auto& [before, dies, after] : {std::tuple("kafka-4.1-1.txt", 2, "kafka-4.1-2.txt"), std::tuple("kafka-4.1-2.txt", 3, "kafka-4.1-3.txt")}) {
    Result<scenario::Session> session = session_of(look_at({before}).layout);
    ASSERT_TRUE(session.ok()) << session.error().text;
    const auto run = [&](const Command& command) { return session.value().execute(command).output; };
    std::ifstream now(file(before)), then(file(after));
    EXPECT_EQ(rows_of(run(cmd::Describe{})), rows_of({std::istreambuf_iterator<char>(now), {}}));
    run(cmd::Advance{secs(5)});
    run(cmd::BrokerAction{cmd::BrokerVerb::kill, BrokerId{dies}, 0});
    run(cmd::Advance{secs(13)});
    EXPECT_EQ(rows_of(run(cmd::Describe{})), rows_of({std::istreambuf_iterator<char>(then), {}})) << "broker " << dies;
  }
}

TEST(ImportPlan, DrainsSpreadsAndResizesWithAsFewCopiesAsItTakes) {
  // Brokers 1 and 2 are in rack a, 3 and 4 in rack b.
  const Looked looked = pasted(
      "broker.id=1\nbroker.rack=a\nbroker.id=2\nbroker.rack=a\nbroker.id=3\nbroker.rack=b\nbroker.id=4\nbroker.rack=b\n"
      "Topic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2\nTopic: t Partition: 1 Leader: 3 Replicas: 3,1 Isr: 3,1\nTopic: t Partition: 2 Leader: 2 Replicas: 2,4 Isr: 2,4\n");
  const auto moves = [&](const char* goal) {
    std::string out;
    const Plan plan = plan_for(looked.layout, read_goal(goal).value());
    for (const cmd::Reassign& move : plan.moves) out += fmt::format("{}:{} ", move.partition.partition, join(move.replicas));
    return out + std::to_string(plan.copies);
  };
  EXPECT_EQ(moves("racks"), "0:1,3 1");
  EXPECT_EQ(moves("drain=1"), "0:3,2 1:3,2 2");
  EXPECT_EQ(moves("rf=1"), "0:1 1:3 2:2 0");
  EXPECT_EQ(moves("rf=3"), "0:1,2,3 1:3,1,4 2:2,4,1 3");
  const Plan none = plan_for(looked.layout, read_goal("rf=5").value());
  EXPECT_EQ(none.impossible.size(), 3u);
  for (const char* goal : {"", "drain=", "drain=a", "rf=0", "racks=a"}) EXPECT_FALSE(read_goal(goal).ok()) << goal;
}

TEST(ImportTool, SaysWhatALossWouldDoAndEndsWithOneWhereAnyGoesOffline) {
  const auto run = [](ToolOptions options, const std::string& text, int code) {
    std::istringstream in(text);
    std::ostringstream out, errors;
    EXPECT_EQ(run_tool(options, in, out, errors), code) << out.str() << errors.str();
    return out.str() + errors.str();
  };
  const std::string text = "Topic: t PartitionCount: 2 Configs:\n"
                           "Topic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2\n"
                           "Topic: t Partition: 1 Leader: 3 Replicas: 3 Isr: 3\n";
  ToolOptions options;
  options.files = {"-"};
  EXPECT_NE(run(options, text, 0).find("3 brokers, 1 topic, 2 partitions"), std::string::npos);
  options.lose = {"broker=1"};
  EXPECT_NE(run(options, text, 0).find("Leader moves from broker 1 to broker 2  1      t-0\n"), std::string::npos);
  options.lose = {"3"};
  EXPECT_NE(run(options, text, 1).find("Offline  1      t-1\n"), std::string::npos);
  options.goals = {"drain=3"};
  EXPECT_NE(run(options, text, 0).find("No partitions are affected."), std::string::npos) << "after the plan it holds nothing";
  options.lose = {"rack=x"};
  EXPECT_NE(run(options, text, 2).find("no broker is in rack 'x'"), std::string::npos);
  ToolOptions as;
  as.files = {"-"};
  as.as = "reassignment";
  EXPECT_EQ(run(as, text, 0), R"({"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1,2],"log_dirs":["any","any"]},{"topic":"t","partition":1,"replicas":[3],"log_dirs":["any"]}]})" "\n");
  as.as = "kcat";
  const std::string kcat = run(as, text, 0);
  EXPECT_EQ(run(as, kcat, 0), kcat) << "read again it says the same";
}

TEST(ImportTool, LoseAnyOneTriesEachRunningBrokerOnceWorstFirst) {
  // Broker 4 is down. Losing broker 3 takes two partitions offline, broker 2 takes one, and broker 1 takes none.
  const std::string text =
      "Topic: t PartitionCount: 4 Configs:\n"
      "Topic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2\nTopic: t Partition: 1 Leader: 3 Replicas: 3 Isr: 3\n"
      "Topic: t Partition: 2 Leader: 2 Replicas: 2,4 Isr: 2\nTopic: t Partition: 3 Leader: 3 Replicas: 3 Isr: 3\n";
  ToolOptions options;
  options.files = {"-"};
  options.lose = {"any=1"};
  std::istringstream in(text);
  std::ostringstream out, errors;
  EXPECT_EQ(run_tool(options, in, out, errors), 1) << errors.str();
  Names headings;
  std::istringstream lines(out.str());
  for (std::string line; std::getline(lines, line);)
    if (line.starts_with("Without ")) headings.push_back(line);
  EXPECT_EQ(headings, (Names{"Without broker 3:", "Without broker 2:", "Without broker 1:"})) << out.str();

  Cluster cluster = cluster_of(pasted(text));
  std::vector<Loss> worst;
  EXPECT_EQ(find_worst_losses(cluster, 1, 2, worst).checked, 3u);
  ASSERT_EQ(worst.size(), 2u) << "the limit drops the mildest loss";
  EXPECT_EQ(worst[0].lost, (std::vector<BrokerId>{BrokerId{3}}));
  EXPECT_EQ(worst[0].offline, (Names{"t-1", "t-3"}));
  EXPECT_EQ(worst[1].lost, (std::vector<BrokerId>{BrokerId{2}}));
  EXPECT_EQ(worst[1].offline, (Names{"t-2"}));
}

// --- texts that come out as they came --------------------------------------------------------------------------------------------------

std::string content(const std::string& name) {
  std::ifstream in(file(name), std::ios::binary);
  return {std::istreambuf_iterator<char>(in), {}};
}

/// What the tool prints of a text, and nothing else; `code`: how it has to end.
std::string printed(const std::string& text, const std::string& as, std::vector<std::string> goals = {}, int code = 0) {
  ToolOptions options;
  options.files = {"-"};
  options.as = as;
  options.goals = std::move(goals);
  std::istringstream in(text);
  std::ostringstream out, errors;
  EXPECT_EQ(run_tool(options, in, out, errors), code) << errors.str();
  return out.str();
}

std::string replaced(std::string text, const std::string& from, const std::string& to) {
  for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size())) text.replace(at, from.size(), to);
  return text;
}

/// Lines of which the other text has another one.
Names changed_lines(const std::string& before, const std::string& after) {
  std::istringstream a(before), b(after);
  Names out;
  for (std::string x, y; std::getline(a, x) && std::getline(b, y);)
    if (x != y) out.push_back(y);
  return out;
}

TEST(ImportForm, WhatHasNotChangedComesOutByteForByte) {
  const std::pair<const char*, const char*> samples[] = {
      {"01-describe-log-lines.txt", "describe"},   {"03-describe-elr.txt", "describe"},          {"06-describe-before-after.txt", "describe"},
      {"07-offsets-ids-changed.txt", "describe"},  {"10-header-row-mismatch.txt", "describe"},   {"10-overrides-only.txt", "describe"},
      {"11-describe-same-cluster.txt", "describe"}, {"kafka-4.1-1.txt", "describe"},             {"kafka-4.1-2.txt", "describe"},
      {"kafka-4.1-3.txt", "describe"},             {"11-kcat-L.txt", "kcat"},                    {"12-kcat-L-J.json", "kcat"},
      {"14-generate-output.txt", "reassignment"},  {"14-log-dirs-length-mismatch.json", "reassignment"}};
  for (const auto& [name, as] : samples) {
    const std::string text = content(name);
    ASSERT_FALSE(text.empty()) << name;
    const int status = name == std::string("07-offsets-ids-changed.txt") || name == std::string("10-overrides-only.txt") ? 2 : 0;  // rows are missing
    EXPECT_EQ(printed(text, as, {}, status), text) << name;
    EXPECT_EQ(printed(text, "original", {}, status), text) << name;
    const std::string dos = "\xEF\xBB\xBF" + replaced(text, "\n", "\r\n");
    EXPECT_EQ(printed(dos, as, {}, status), dos) << name;
  }
  EXPECT_NE(printed(content("11-kcat-L.txt"), "describe").find("Topic: infra.install-check\t"), std::string::npos) << "another form is made anew";
}

TEST(ImportForm, AfterAPlanOnlyTheRowsThatItMovesAreOthers) {
  const std::string describe = content("kafka-4.1-1.txt");
  const std::string drained = printed(describe, "describe", {"drain=3"}, 1);  // orders has three copies and stays
  EXPECT_EQ(changed_lines(describe, drained), (Names{"\tTopic: audit\tPartition: 0\tLeader: 2\tReplicas: 2,1\tIsr: 1,2\tElr: \tLastKnownElr: ",
                                                     "\tTopic: audit\tPartition: 2\tLeader: 2\tReplicas: 2,1\tIsr: 2,1\tElr: \tLastKnownElr: "}));
  const std::string smaller = printed(describe, "original", {"rf=1"});
  EXPECT_EQ(changed_lines(describe, smaller).size(), 12u) << "two headers and ten rows";
  EXPECT_NE(smaller.find("PartitionCount: 4\tReplicationFactor: 1\tConfigs"), std::string::npos);
  const std::string old = replaced(replaced(describe, "\t", "    "), "\n", "\r\n");
  EXPECT_EQ(changed_lines(old, printed(old, "describe", {"drain=3"}, 1)).front(), "    Topic: audit    Partition: 0    Leader: 2    Replicas: 2,1    Isr: 1,2    Elr:     LastKnownElr: \r");
  const std::string in_one_line = "Topic: t PartitionCount: 2 ReplicationFactor: 2 Configs:  Topic: t Partition: 0 Leader: 1 Replicas: 1, 2 Isr: 1, 2  Topic: t Partition: 1 Leader: 2 Replicas: 2 Isr: 2";
  EXPECT_EQ(printed(in_one_line, "describe", {"rf=1"}), replaced(replaced(in_one_line, "1, 2", "1"), "Factor: 2", "Factor: 1"));

  const std::string kcat = content("11-kcat-L.txt");
  EXPECT_EQ(changed_lines(kcat, printed(kcat, "kcat", {"drain=5"})), (Names{"    partition 2, leader 1, replicas: 1,3,4, isrs: 4,3,1"}));
  const std::string json = content("12-kcat-L-J.json");
  EXPECT_NE(printed(json, "kcat", {"rf=2"}).find(R"({"partition":0,"leader":3,"replicas":[{"id":3},{"id":1}],"isrs":[{"id":3},{"id":1}]})"), std::string::npos);
  const std::string written = content("14-log-dirs-length-mismatch.json");
  EXPECT_EQ(changed_lines(written, printed(written, "reassignment", {"drain=4"})),
            (Names{R"(               {"topic":"foo2","partition":0,"replicas":[3,2],"log_dirs":["any","any"]}])"}));
  // JSON that a browser has changed cannot be written in its own way; it is made anew, and "original" says no.
  const std::string entities = replaced(content("14-log-dirs-length-mismatch.json"), "\"", "&quot;");
  EXPECT_EQ(printed(entities, "original"), entities);
  EXPECT_EQ(printed(entities, "original", {"drain=4"}, 2), "");
  EXPECT_TRUE(printed(entities, "reassignment", {"drain=4"}).starts_with("{\"version\":1"));
}

TEST(ImportForm, AnInputThatDoesNotExistCannotBeTaken) {
  ToolOptions options;
  options.files = {file("06-describe-before-after.txt")};
  options.take = 9;
  std::istringstream in;
  std::ostringstream out, errors;
  EXPECT_EQ(run_tool(options, in, out, errors), 2);
  EXPECT_NE(out.str().find("--take 2 "), std::string::npos) << out.str();
}

TEST(ImportForm, AnOlderLookAndAPlanInTheTextStayAsTheyAre) {
  ToolOptions options;
  options.files = {file("06-describe-before-after.txt")};
  options.as = "describe";
  options.take = 2;
  options.goals = {"rf=2"};
  std::istringstream in;
  std::ostringstream out, errors;
  EXPECT_EQ(run_tool(options, in, out, errors), 0) << errors.str();
  const std::string before = content("06-describe-before-after.txt");
  const Names changed = changed_lines(before, out.str());
  ASSERT_EQ(changed.size(), 5u) << out.str();
  EXPECT_EQ(changed.at(2), "&#x09;Topic: telemetry\tPartition: 0\tLeader: 2\tReplicas: 2,3\tIsr: 2,3");
}

// --- what a reassignment takes ---------------------------------------------------------------------------------------------------------

TEST(ImportGoal, ThatCannotBeReachedEndsWithOne) {
  const std::string text = "Topic: t PartitionCount: 1 Configs:\nTopic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2\n";
  (void)printed(text, "reassignment", {"rf=1"}, 0);
  (void)printed(text, "reassignment", {"rf=9"}, 1);
}

Looked planned(std::string text, std::vector<std::string> goals, std::size_t batch = 0, bool under_way = false) {
  api::ImportWanted wanted;
  wanted.text = std::move(text);
  wanted.goals = std::move(goals);
  wanted.batch = batch;
  wanted.under_way = under_way;
  return look(wanted);
}

const char* const kThree =
    "Topic: t PartitionCount: 3 Configs:\nTopic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2\n"
    "Topic: t Partition: 1 Leader: 3 Replicas: 3,1 Isr: 3,1\nTopic: t Partition: 2 Leader: 2 Replicas: 2,3 Isr: 2,3\n";

TEST(ImportPlan, SaysWhoHasWhatBeforeAndAfter) {
  const Looked looked = planned(kThree, {"drain=3"}, 1);
  const api::Imported::Plan& plan = looked.told.plan;
  EXPECT_EQ(plan.partitions, 2u);
  EXPECT_EQ(plan.copies, 2);
  EXPECT_FALSE(plan.bytes) << "nobody said how large they are";
  ASSERT_EQ(looked.told.each.size(), 3u);
  EXPECT_EQ(looked.told.each[2].now, (api::Imported::Count{1, 2}));
  EXPECT_EQ(looked.told.each[2].then, (api::Imported::Count{0, 0}));
  ASSERT_EQ(plan.parts.size(), 2u) << "one partition at a time";
  EXPECT_EQ(plan.parts[0].json, R"({"version":1,"partitions":[{"topic":"t","partition":1,"replicas":[2,1],"log_dirs":["any","any"]}]})");
  EXPECT_NE(plan.parts[1].commands.find("--reassignment-json-file plan-2.json --execute"), std::string::npos);
  const std::string sizes = R"({"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/d","error":null,"partitions":[{"partition":"t-0","size":5},{"partition":"t-1","size":100}]}]},{"broker":3,"logDirs":[{"partitions":[{"partition":"t-1","size":90},{"partition":"t-2","size":7}]}]}]})";
  EXPECT_EQ(planned(kThree + sizes, {"drain=3"}).told.plan.bytes, 107);
}

TEST(ImportPlan, SaysWhatCannotBe) {
  const Looked stuck = planned(kThree, {"rf=3", "drain=2"});
  ASSERT_EQ(stuck.told.plan.impossible.size(), 3u);
  const Looked fewer = planned("Topic: t Partition: 0 Leader: 2 Replicas: 2,3,1 Isr: 2,3,1\n", {"rf=2", "drain=3"});
  EXPECT_EQ(fewer.told.plan.copies, 0) << "the copy that stays was there";
  EXPECT_EQ(join(fewer.layout.plan.at(0).replicas), "2,1");
  EXPECT_EQ(stuck.told.plan.impossible[0].about, place_of("t", 0));
  const std::string offline = "Topic: t PartitionCount: 2 Configs:\nTopic: t Partition: 0 Leader: none Replicas: 1 Isr: 1\n"
                              "Topic: t Partition: 1 Leader: 2 Replicas: 2 Isr: 2\n";
  EXPECT_EQ(planned(offline, {"drain=1"}).told.plan.impossible.at(0).text.english(),
            "the partition has no leader to replicate from");
  for (const char* goal : {"drain=9", "drain=1,9", "rf=x", ""}) {
    const Looked odd = planned(kThree, {goal});
    ASSERT_EQ(odd.told.plan.impossible.size(), 1u) << goal;
    EXPECT_EQ(odd.told.plan.impossible[0].kind, Kind::error) << goal;
    EXPECT_TRUE(odd.told.plan.parts.empty()) << goal;
  }
}

TEST(ImportPlan, IsUnderWayInTheClusterThatIsOpened) {
  Result<scenario::Session> session = session_of(planned(kThree, {"drain=3"}, 0, true).layout);
  ASSERT_TRUE(session.ok()) << session.error().text;
  Cluster cluster = session.value().cluster();
  cluster.check_after_every_event(true);
  EXPECT_EQ(cluster.world().meta.partition(Slot{1}).now().adding, (std::vector<BrokerId>{BrokerId{2}}));
  for (int i = 0; i < 100 && !is_settled(cluster.world(), kNever); ++i) cluster.advance_to(cluster.now() + millis(500));
  EXPECT_EQ(join(cluster.world().meta.partition(Slot{1}).now().replicas), "2,1");
  EXPECT_EQ(join(cluster.world().meta.partition(Slot{2}).now().replicas), "2,1");
}

TEST(Import, AClusterThatWouldLackListedRowsCannotBeOpened) {
  const std::string first = "Topic: t PartitionCount: 3 Configs:\nTopic: t Partition: 0 Leader: 1 Replicas: 1 Isr: 1\n";
  EXPECT_TRUE(pasted(first).told.can_be_opened);
  EXPECT_FALSE(pasted(first + "Topic: t Partition: 2 Leader: 1 Replicas: 1 Isr: 1\n").told.can_be_opened);
}

TEST(Import, RemarksSayWhatTheySpeakOf) {
  const auto about = [](const Looked& looked, Kind kind) {
    for (const auto& r : looked.told.remarks)
      if (r.kind == kind && r.about.is_any()) return shown(r.about);
    return std::string();
  };
  EXPECT_EQ(about(look_at({"11-kcat-L.txt", "11-describe-same-cluster.txt"}), Kind::differs), "infra.install-check-1");
  EXPECT_EQ(about(look_at({"07-offsets-ids-changed.txt"}), Kind::missing), "__consumer_offsets");
  EXPECT_EQ(about(look_at({"07-offsets-ids-changed.txt"}), Kind::advice), "broker 1001");
  EXPECT_EQ(about(look_at({"10-header-row-mismatch.txt"}), Kind::warning), "imported-files-0");
  EXPECT_EQ(about(look_at({"14-generate-output.txt"}), Kind::plan), "moves-0");
  EXPECT_EQ(about(look_at({"19-server.properties"}), Kind::warning), "broker 4");
}

// --- topicctl's strategies -------------------------------------------------------------------------------------------------------------

/// A topic that is wanted on brokers 1 and 2 in rack-a, 3 and 4 in rack-b.
Looked wanted_topic(int partitions, int copies, const std::string& placement, bool racks = true) {
  std::string brokers = content("17-brokers-4-in-2-racks.properties");
  if (!racks) brokers = replaced(brokers, "broker.rack", "#broker.rack");
  return pasted(fmt::format("{}\n---\nmeta:\n  name: quotes\nspec:\n  partitions: {}\n  replicationFactor: {}\n  placement:\n    strategy: {}\n", brokers, partitions, copies, placement));
}

std::string replicas_of(const Looked& looked) {
  std::string out;
  for (const LayoutPartition& p : looked.layout.topics.at(0).partitions) out += (out.empty() ? "" : " ") + join(p.replicas);
  return out;
}

TEST(ImportPlacement, IsAsTopicctlsStrategySays) {
  EXPECT_EQ(replicas_of(wanted_topic(4, 2, "in-rack")), "1,2 3,4 2,1 4,3");
  EXPECT_EQ(replicas_of(wanted_topic(4, 2, "cross-rack")), "1,3 4,2 2,3 3,1");
  EXPECT_EQ(replicas_of(wanted_topic(2, 3, "balanced-leaders")), "1,3,2 4,1,2");
  EXPECT_EQ(replicas_of(wanted_topic(2, 2, "static\n    staticAssignments:\n      - [4, 1]\n      - [2, 3]")), "4,1 2,3");
  EXPECT_EQ(replicas_of(wanted_topic(2, 2, "static-in-rack\n    staticRackAssignments: [rack-b, rack-b]")), "3,4 4,3");
  EXPECT_EQ(replicas_of(wanted_topic(4, 2, "any")), "") << "Kafka places it";
  // One rack is lost: what is inside one goes with it.
  const Looked inside = wanted_topic(4, 2, "in-rack"), across = wanted_topic(4, 2, "cross-rack");
  EXPECT_EQ(lost(inside, {1, 2}).offline, (Names{"quotes-0", "quotes-2"}));
  EXPECT_TRUE(lost(across, {1, 2}).offline.empty());
}

TEST(ImportPlacement, ThatCannotBeIsToldAndLeftToKafka) {
  const auto why = [](const Looked& looked) {
    EXPECT_EQ(replicas_of(looked), "");
    EXPECT_TRUE(session_of(looked.layout).ok());
    for (const auto& r : looked.told.remarks)
      if (r.kind == Kind::warning && r.about == place_of("quotes")) return r.text.english();
    return std::string();
  };
  EXPECT_EQ(why(wanted_topic(8, 4, "in-rack")), "quotes: in-rack requires all 4 replicas of a partition in one rack, but rack rack-a has 2 brokers; using Kafka's default replica placement");
  EXPECT_NE(why(wanted_topic(6, 3, "cross-rack")).find("a separate rack for each of 3 replicas, but the cluster has 2 racks"), std::string::npos);
  EXPECT_NE(why(wanted_topic(3, 2, "balanced-leaders")).find("3 partitions cannot be divided evenly among 2 racks"), std::string::npos);
  EXPECT_NE(why(wanted_topic(2, 2, "in-rack", false)).find("requires a rack for every broker"), std::string::npos);
  EXPECT_NE(why(wanted_topic(3, 2, "static\n    staticAssignments: [[1, 2]]")).find("assignments for 1 partition, but the topic has 3"), std::string::npos);
  EXPECT_NE(why(wanted_topic(1, 2, "static\n    staticAssignments: [[1, 1]]")).find("one assignment is '1,1'"), std::string::npos);
  EXPECT_NE(why(wanted_topic(1, 2, "static-in-rack\n    staticRackAssignments: [rack-z]")).find("rack rack-z has 0 brokers"), std::string::npos);
  EXPECT_NE(why(wanted_topic(2, 2, "round-robin")).find("unknown topicctl strategy 'round-robin'"), std::string::npos);
  // Rack-spread by Kafka: two copies in each, and a rack may go.
  EXPECT_TRUE(lost(wanted_topic(8, 4, "in-rack"), {1, 2}).offline.empty());
  EXPECT_FALSE(session_of(wanted_topic(2000000000, 1, "in-rack").layout).ok());
}

TEST(Import, ManyRowsTakeNoLongerThanTheyAre) {
  std::string text = "Topic: big\tPartitionCount: 60000\tReplicationFactor: 1\tConfigs: \n";
  for (int i = 0; i < 60000; ++i) text += fmt::format("\tTopic: big\tPartition: {0}\tLeader: {1}\tReplicas: {1}\tIsr: {1}\n", i, i % 3 + 1);
  EXPECT_EQ(pasted(text).told.partitions, 60000u);
}

}  // namespace importer_test
}  // namespace hw::importer
