// `import` never calls a loss harmless unless it has read and modelled everything relevant.
#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

#include "core/console/lines/parse_line.h"
#include "core/importer/reassign_tool.h"
#include "core/scenario/session/session.h"
#include "core/system/system.h"
#include "import_run.h"

namespace hw::importer::import_verdict_test {

using import_run::losing;
using import_run::Outcome;
using import_run::run;
using ::testing::ContainsRegex;
using ::testing::HasSubstr;
using ::testing::Not;
using Files = std::vector<std::string>;

MATCHER_P2(Ends, status, pattern, "") {
  return arg.status == status && ::testing::Value(arg.out + arg.errors, ContainsRegex(pattern));
}

constexpr const char* kThreeReplicas =
    "Topic: t PartitionCount: 1 ReplicationFactor: 3 Configs:\nTopic: t Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3\n";

/// Rows without a header are a filtered listing, which always gives status 2.
std::string header(int partitions, const char* topic = "t") {
  return fmt::format("Topic: {} PartitionCount: {} Configs:\n", topic, partitions);
}

class Scratch {
 public:
  Scratch() : folder_(os::make_folder(testing::TempDir() + "import-").value()) {}
  Scratch(const Scratch&) = delete;
  Scratch& operator=(const Scratch&) = delete;
  ~Scratch() { std::filesystem::remove_all(folder_); }
  std::string path(const std::string& name) const { return folder_ + "/" + name; }
  std::string write(const std::string& name, const std::string& text) const {
    std::ofstream(path(name)) << text;
    return path(name);
  }

 private:
  std::string folder_;
};

Files combined_cluster() {
  return {"damaged/combined.server1.properties", "damaged/combined.server2.properties", "damaged/combined.server3.properties",
          "damaged/combined.topics.txt"};
}

TEST(ImportVerdict, AnUnreadableIsrIsNeverAFullIsr) {
  EXPECT_THAT(losing("broker=1", {"damaged/isr.note.txt"}), Ends(2, "filtered listing.*Offline +1 +t-0"));
  EXPECT_THAT(losing("broker=103", {"damaged/describe.isr-colour.txt"}), Ends(1, "Offline +1 +orders-1"));
  for (const char* isr : {"Isr: one", "Isr: 1,", "Isr: 1,x", "Isr: 1,7", "Isr: 2,3", ""}) {
    EXPECT_EQ(losing("broker=1", {}, header(1) + "Topic: t Partition: 0 Leader: 1 Replicas: 1,2,3 " + isr + "\n").status, 2) << isr;
  }
}

TEST(ImportVerdict, DamagedCopiesReadAsTheirTwins) {
  const Outcome clean = run({.files = {"damaged/describe.clean.txt"}, .lose = {"broker=103"}, .json = true});
  ASSERT_EQ(clean.status, 1) << clean;
  for (const char* name : {"wrap80", "utf16", "ansi", "sheet", "isr-colour"}) {
    EXPECT_EQ(run({.files = {fmt::format("damaged/describe.{}.txt", name)}, .lose = {"broker=103"}, .json = true}).out, clean.out)
        << name;
  }
  EXPECT_EQ(run({.files = {"damaged/kcat.timestamp.json"}, .json = true}).out,
            run({.files = {"damaged/kcat.clean.json"}, .json = true}).out);
  EXPECT_EQ(losing("broker=103", {"damaged/audit.txt", "damaged/orders.utf16.txt"}).status, 1);
  EXPECT_THAT(run({.files = {"damaged/describe.clean.txt", "damaged/strimzi.indented.yaml"}, .as = "describe"}),
              Ends(0, "Topic: payments"));
  EXPECT_TRUE(
      nlohmann::json::accept(run({.files = {"damaged/describe.clean.txt", "damaged/rack.latin1.properties"}, .json = true}).out));
}

TEST(ImportVerdict, UnreadInputIsStatusTwoInEveryFormOfOutput) {
  const Outcome cut = run({.files = {"damaged/describe.cut.txt"}, .lose = {"broker=103"}, .json = true});
  EXPECT_EQ(cut.status, 2);
  const nlohmann::json report = nlohmann::json::parse(cut.out);
  EXPECT_EQ(report["complete"], false);
  EXPECT_EQ(report["errors"][0]["text"], "orders: the input lists 1 of 3 partitions");
  EXPECT_THAT(run({.files = {"damaged/describe.cut.txt"}, .as = "describe"}), Ends(2, "lists 1 of 3"));
  EXPECT_THAT(run({.files = {"10-header-row-mismatch.txt"}, .as = "kcat"}).errors, HasSubstr("warning: imported-files"));
  const Outcome absent = losing("broker=103", {"damaged/audit.txt", "nosuch.txt"});
  EXPECT_EQ(absent.status, 2);
  EXPECT_THAT(absent.errors, HasSubstr("nosuch.txt: cannot read the input"));
  EXPECT_THAT(losing("broker=1", {"091-describe.txt"}, "Dear all, the topics are attached.\n"),
              Ends(2, "format is not recognized"));
  EXPECT_THAT(losing("broker=1", {"091-describe.txt", "damaged/aliases.yaml"}), Ends(2, "aliases"));
  EXPECT_THAT(losing("broker=1", {"091-describe.txt"}, "node.id=1\nunclean.leader.election.enable=yes\n"),
              Ends(2, "not a valid value"));
  EXPECT_THAT(losing("broker=1", {"091-compose-list.yml"}), Ends(2, "describes no topics"));
}

TEST(ImportVerdict, AListingThatShowsItIsPartialIsIncomplete) {
  const std::string command = "$ kafka-topics.sh --bootstrap-server k:9092 --describe";
  const std::string row = kThreeReplicas;
  const std::string without_header = row.substr(row.find('\n') + 1);
  const std::vector<std::string> texts = {row + "... (400 more lines)\n",
                                          row + "--More--\n",
                                          row + "^C\n",
                                          command + " | head -3\n" + row,
                                          command + " --under-replicated-partitions\n" + without_header,
                                          command + "\n" + without_header,
                                          row + "| Topic | Partition | Leader | Replicas | ISR |\n| audit | 0 | 3 | 3 | 3 |\n"};
  for (const std::string& text : texts) {
    EXPECT_EQ(losing("broker=3", {}, text).status, 2) << text;
  }
  EXPECT_EQ(losing("broker=3", {}, command + "\n" + row).status, 0);
}

TEST(ImportVerdict, AVoterThatLagsMustBeIdentified) {
  const std::string status = "MaxFollowerLagTimeMs: 9000000\nCurrentVoters: [1,2,3]\n";
  EXPECT_THAT(losing("broker=2", {}, status + kThreeReplicas), Ends(2, "describe --replication"));
  EXPECT_EQ(losing("broker=2", {}, status + header(1) + "Topic: t Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2\n").status, 1);
}

TEST(ImportFormats, APromptOrASentenceEndsAYamlDocument) {
  const std::string compose = "services:\n  k:\n    environment:\n      KAFKA_NODE_ID: 1\n      KAFKA_BROKER_RACK: a\n";
  for (const char* line : {"$ kafka-topics --describe", "[kafka@k1 ~]$ ", "bob@k1:~$ cat topics", "And here are the topics:"}) {
    const std::string text = fmt::format("{}{}\n{}Topic: t Partition: 0 Leader: 1 Replicas: 1 Isr: 1\n", compose, line, header(1));
    EXPECT_EQ(losing("rack=a", {}, text).status, 1) << line;
  }
}

TEST(ImportVerdict, AssumptionsAndLogLinesLeaveTheStatusAlone) {
  EXPECT_THAT(losing("broker=3", {"01-describe-log-lines.txt"}),
              Ends(0, "assumption: the input does not describe the controllers"));
  EXPECT_THAT(losing("broker=3", {"088-kcat.txt"}), Ends(0, "assumption: min.insync.replicas is not in the input"));
  const std::string log =
      "[2026-01-01 10:00:00,000] INFO [Partition t-0 broker=1] Shrinking ISR from 1,2 to 1. Leader: 1 Isr: 1 "
      "(kafka.cluster.Partition)\n";
  EXPECT_EQ(losing("broker=3", {}, log + kThreeReplicas + log).status, 0);
}

TEST(ImportVerdict, LosingTheQuorumIsAFailure) {
  EXPECT_THAT(losing("broker=1,2", combined_cluster()), Ends(1, "Controller quorum lost: 1 of 3 voters left"));
  EXPECT_THAT(losing("broker=1", combined_cluster()), Ends(0, "Leader moves from broker 1 to broker 2"));
  EXPECT_THAT(losing("any=2", combined_cluster()), Ends(1, "Checked 3 pairs. 3 of them"));
  EXPECT_THAT(losing("rack=left", {"091-compose-list.yml", "091-describe.txt"}), Ends(1, "quorum lost"));
  EXPECT_THAT(losing("broker=1,2", {"091-compose-anchors.yml", "091-describe.txt"}), Ends(1, "quorum lost"));
  std::string controllers = "node.id=1\nbroker.rack=a\n";
  for (const int id : {101, 102, 103})
    controllers += fmt::format("node.id={}\nprocess.roles=controller\nbroker.rack={}\n", id, id == 103 ? 'b' : 'a');
  EXPECT_THAT(losing("rack=a", {"091-describe.txt"}, controllers), Ends(1, "broker 1 and controllers 101 and 102"));
  EXPECT_THAT(losing("controller=101,broker=1", {"091-describe.txt"}, controllers), Ends(0, "Leader moves"));
}

TEST(ImportVerdict, AListedVoterIsNotProofThatABrokerRuns) {
  const std::string status = "CurrentVoters: [1,2,3]\nCurrentObservers: []\n";
  EXPECT_THAT(losing("broker=2", {}, status + header(1) + "Topic: t Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2\n"),
              Ends(1, "1 assumed down: 3.*probably, .*degraded.*quorum lost"));
  EXPECT_THAT(losing("broker=3", {}, status + header(1) + "Topic: t Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1\n"),
              Ends(1, "the controller quorum is lost"));
}

TEST(ImportVerdict, AControllerNeverReceivesReplicas) {
  const Files files{"096-describe.txt", "096-broker-1.properties", "096-broker-2.properties", "096-broker-3.properties",
                    "096-controller.properties"};
  EXPECT_THAT(run({.files = files}), Ends(0, "^3 brokers, .* 1 controller.*files set min.insync.replicas=2, but 1 is in force"));
  for (const char* goal : {"drain=3", "rf=4"})
    EXPECT_THAT(run({.files = files, .goals = {goal}}), Ends(1, "no other running broker")) << goal;
}

TEST(ImportVerdict, AnUncleanElectionIsPossibleDataLoss) {
  const Outcome msk = run({.files = {"089-msk-describe.txt"}, .lose = {"broker=1"}, .json = true});
  EXPECT_EQ(msk.status, 1);
  const nlohmann::json loss = nlohmann::json::parse(msk.out)["losses"][0];
  EXPECT_EQ(loss["possible_data_loss"], nlohmann::json::array({"uploads-0"}));
  EXPECT_EQ(loss["leaders_moved"].size(), 2U);
  const std::string rows =
      "Topic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1\nTopic: t Partition: 1 Leader: 2 Replicas: 2 Isr: 2\n";
  EXPECT_THAT(losing("broker=1", {}, header(2) + rows + "node.id=2\nunclean.leader.election.enable=TRUE\n"),
              Ends(1, "possible data loss. +1 +t-0"));
}

TEST(ImportVerdict, TheImportedScenarioKeepsItsControllersAndItsRisks) {
  const Scratch scratch;
  const auto what_if = [&](const Files& files, const std::string& question) {
    EXPECT_EQ(run({.files = files, .out = scratch.path("c.hw")}).status, 0);
    scenario::Session session;
    std::ifstream file(scratch.path("c.hw"));
    for (std::string line; std::getline(file, line);)
      EXPECT_TRUE(session.execute(scenario::parse_command(line).value()).ok) << line;
    return session.execute(scenario::parse_command(question).value()).output;
  };
  EXPECT_THAT(what_if({"091-compose-list.yml", "091-describe.txt"}, "what-if rack left"),
              HasSubstr("rack left: the controller quorum would be lost"));
  EXPECT_THAT(what_if({"091-compose-list.yml", "091-describe.txt"}, "what-if rack right"), Not(HasSubstr("quorum")));
  EXPECT_THAT(what_if({"089-msk-describe.txt"}, "what-if broker 1"),
              HasSubstr("unclean election with possible data loss in uploads-0"));
  const std::string offsets = scratch.write(
      "o.txt", header(1, "__consumer_offsets") + "Topic: __consumer_offsets Partition: 0 Leader: 1 Replicas: 1 Isr: 1\n");
  EXPECT_THAT(what_if({offsets}, "what-if broker 1"), HasSubstr("1 partition of internal topics would go offline"));
}

TEST(ImportVerdict, ExistingProblemsComeFirst) {
  const std::string text =
      header(2) + header(1, "old") +
      "Topic: t Partition: 0 Leader: none Replicas: 3 Isr: 3\nTopic: t Partition: 1 Leader: 1 Replicas: 1,2 Isr: 1,2\n"
      "Topic: old Partition: 0 Leader: none Replicas: 1 Isr: 1 MarkedForDeletion: true\n"
      R"({"version":1,"brokers":[{"broker":2,"logDirs":[{"logDir":"/d2","error":"KafkaStorageException","partitions":[]}]}]})";
  EXPECT_THAT(losing("broker=2", {}, text), Ends(0,
                                                 "^[^\n]*\nExisting problems:\n  log directory /d2 of broker 2 has failed[^\n]*\n"
                                                 "  1 partition offline: t-0\n  1 topic marked for deletion: old\n"));
  EXPECT_THAT(run({}, "\tTopic: t\tPartition: 7\tLeader: none\tReplicas: 3\tIsr: 3\n"),
              Ends(2, "1 assumed down: 3.*1 partition offline: t-7"));
}

TEST(ImportVerdict, EveryPairIsCheckedEvenIfItSharesNoPartition) {
  const std::string rows =
      "Topic: t Partition: 0 Leader: 1 Replicas: 1 Isr: 1\nTopic: t Partition: 1 Leader: 2 Replicas: 2 Isr: 2\n";
  EXPECT_THAT(losing("any=2", {}, header(2) + rows), Ends(1, "Without brokers 1 and 2"));
}

TEST(ImportFormats, ConfigsTablesAndStrimzi) {
  EXPECT_THAT(losing("broker=3", {"088-kcat.txt", "088-configs-topic.txt"}), Ends(1, "rejects acks=all writes. +2 "));
  EXPECT_THAT(losing("rack=zone-a", {"088-kcat.txt", "088-configs-brokers.txt"}), Ends(1, "rejects acks=all writes. +2 "));
  EXPECT_THAT(losing("rack=b", {"090-rpk.txt"}),
              Ends(0, "^3 brokers, 1 topic, 3 partitions.*Redpanda.*no ISR.*broker 1 to broker 0"));
  EXPECT_THAT(run({.files = {"092-strimzi.yaml"}}), Ends(0, "^3 brokers, 1 topic, 3 partitions, 3 controllers"));
  EXPECT_THAT(losing("broker=0", {"092-strimzi.yaml", "092-describe.txt"}), Ends(1, "rejects acks=all writes. +2 +samples"));
  for (const char* table :
       {"1 a\n2 a\n3 b\n", "broker,rack\n1,a\n2,a\n3,b\n", "| Broker ID | Zone |\n|---|---|\n| 1 | a |\n| 2 | a |\n| 3 | b |\n"}) {
    EXPECT_THAT(losing("rack=a", {"091-describe.txt"}, table), Ends(1, "Without rack a .brokers 1 and 2.")) << table;
  }
  EXPECT_THAT(losing("rack=a", {"091-describe.txt"}, "id,rack\n1,a\n,\n\n2,a\n3,b\n"), Ends(1, "brokers 1 and 2"));
  EXPECT_THAT(losing("broker=1", {}, std::string(kThreeReplicas) + "ID HOST PORT RACK\none a 9092 a\n"), Ends(2, "does not fit"));
  EXPECT_THAT(losing("rack=a", {"091-describe.txt"}, "1 a\n2 a\n"), Ends(2, "broker 3 is running but is missing"));
}

TEST(ImportFormats, PropertiesAreTrimmedAndTheirSecretsAreNeverShown) {
  const Files racks{"damaged/rack-blank.server1.properties", "damaged/rack-blank.server2.properties",
                    "damaged/rack-blank.server3.properties", "damaged/rack-blank.topics.txt"};
  EXPECT_THAT(losing("rack=a", racks), Ends(1, "Offline +1 +orders-0"));
  const std::string secrets =
      "listener.name.x.plain.sasl.jaas.config=PlainLoginModule required \\\n  username=\"admin\" \\\n  password=\"MARKER\" \\\n  "
      "user_bob=\"MARKER\";\n"
      "ssl.keystore.password=MARKER # MARKER\nssl.key.password=\\\nMARKER\nssl.keystore.key=-----BEGIN PRIVATE "
      "KEY-----\nMARKER\nMARKER==\n";
  const std::string yaml =
      "apiVersion: v1\nkind: Secret\ndata:\n  user: MARKER\n---\nkind: KafkaTopic\nspec:\n  env:\n  - name: PASSWORD\n    value: "
      "MARKER\n  [\n";
  for (const std::string& text : {"node.id=1\n" + secrets, secrets, yaml}) {
    for (const bool json : {false, true}) {
      const Outcome outcome = run({.files = {"091-describe.txt"}, .json = json}, text);
      EXPECT_THAT(outcome.out + outcome.errors, Not(HasSubstr("MARKER")));
    }
  }
}

TEST(ImportPlans, APlanThatKafkaWouldRefuseIsAnError) {
  const Scratch scratch;
  const auto apply = [&](const std::string& moves, const char* head = "") {
    const std::string plan = scratch.write("plan.json", fmt::format(R"({{{}"partitions":[{}]}})", head, moves));
    return run({.lose = {"broker=1"}, .plan = plan},
               header(2) +
                   "Topic: t Partition: 0 Leader: 1 Replicas: 1 Isr: 1\nTopic: t Partition: 1 Leader: 2 Replicas: 2,3 Isr: "
                   "2\nCurrentVoters: [101]\n");
  };
  const auto move = [](const char* rest) { return std::string(R"({"topic":"t","partition":0,"replicas":)") + rest + "}"; };
  EXPECT_EQ(apply(move("[1,2]")).status, 0) << "the version may be left out";
  EXPECT_THAT(apply(move("[1,9]")), Ends(2, "^3 brokers.*broker 9 appears only in the plan"));
  EXPECT_THAT(apply(move("[1,3]")), Ends(2, "broker 3 is down"));
  EXPECT_THAT(apply(move("[1,101]")), Ends(2, "only a controller"));
  EXPECT_THAT(apply(move("[2,2]")), Ends(2, "broker 2 twice"));
  EXPECT_THAT(apply(move("[1,2]") + "," + move("[2]")), Ends(2, "partition twice"));
  EXPECT_THAT(apply(move(R"([1,2],"log_dirs":["any"])")), Ends(2, "different lengths"));
  EXPECT_THAT(apply(move("[1,2]"), R"("version":2,)"), Ends(2, "only version 1"));
  EXPECT_THAT(apply(R"({"topic":"u","partition":0,"replicas":[1]})"), Ends(2, "not in the described cluster"));
  for (const std::string& moves : {move("[]"), move("[-1]"), move("[1.5]"), std::string()})
    EXPECT_EQ(apply(moves).status, 2) << moves;
  EXPECT_THAT(run({.goals = {"racks"}}, kThreeReplicas), Ends(2, "rack of broker 1 is not in the input"));
}

TEST(ImportPlans, WarnOfBlockedWritesAndOfOneLeaderForAll) {
  const Scratch scratch;
  const auto apply = [&](int min_isr, bool one_leader) {
    std::string topics = fmt::format("Topic: t PartitionCount: 12 ReplicationFactor: 1 Configs: min.insync.replicas={}\n", min_isr);
    std::string moves;
    for (int i = 0; i < 12; ++i) {
      topics += fmt::format("Topic: t Partition: {0} Leader: {1} Replicas: {1} Isr: {1}\n", i, i % 3);
      const int first = one_leader ? 0 : i % 3;
      moves += fmt::format(R"({}{{"topic":"t","partition":{},"replicas":[{},{},{}]}})", i == 0 ? "" : ",", i, first,
                           (first + 1) % 3, (first + 2) % 3);
    }
    return run({.plan = scratch.write("plan.json", fmt::format(R"({{"partitions":[{}]}})", moves))}, topics).out;
  };
  const auto blocks = testing::HasSubstr("acks=all writes are rejected from the start of the plan until 2 replicas are in sync");
  const auto skews = testing::HasSubstr("after the plan, broker 0 is the preferred leader of 12 partitions");
  EXPECT_THAT(apply(2, false), testing::AllOf(blocks, testing::Not(testing::HasSubstr("after the plan"))));
  EXPECT_THAT(apply(1, true), testing::AllOf(skews, testing::Not(testing::HasSubstr("from the start of the plan"))));
}

TEST(ImportPlans, AnAddingReplicaIsNeitherDownNorPermanentNorInSync) {
  const Outcome drained = run({.files = {"damaged/moving.topics.txt"}, .goals = {"drain=3"}, .as = "reassignment"});
  ASSERT_EQ(drained.status, 0) << drained;
  const nlohmann::json plan = nlohmann::json::parse(drained.out);
  ASSERT_EQ(plan["partitions"].size(), 2U);
  for (const nlohmann::json& partition : plan["partitions"]) EXPECT_EQ(partition["replicas"].size(), 3U) << partition;
  const std::string moving = "Topic: t Partition: 0 Leader: 1 Replicas: 4,1 Isr: 1 Adding Replicas: 4 Removing Replicas: 1\n";
  EXPECT_THAT(losing("broker=1", {}, header(1) + moving), Ends(1, "^2 brokers, .*Offline +1 +t-0"));
}

TEST(ImportPlans, NoPlanIsWrittenFromIncompleteInput) {
  const Scratch scratch;
  EXPECT_EQ(run({.files = {"damaged/describe.cut.txt"}, .goals = {"rf=1"}, .plan_out = scratch.path("plan.json")}).status, 2);
  EXPECT_FALSE(std::filesystem::exists(scratch.path("plan.json")));
}

#if !defined(_WIN32)
TEST(ImportPlans, EachBatchWaitsForTheOneBefore) {
  const Scratch scratch;
  const Outcome planned =
      run({.files = {"damaged/describe.clean.txt"}, .goals = {"rf=1"}, .plan_out = scratch.path("p.json"), .batch = 3});
  // Shell functions stand in for the tool and for sleep. The first check fails, and the second finds the batch still running.
  std::string script = R"(sleep() { :; }
tool() {
  echo "${4##*/} $5" >>calls
  case $(grep -c . calls) in 2) return 1 ;; 3) echo 'Reassignment of partition t-0 is still in progress.' ;; esac
}
)" + planned.out.substr(planned.out.find("run:\n") + 5);
  const std::string tool = "kafka-reassign-partitions.sh";
  for (std::size_t at = script.find(tool); at != std::string::npos; at = script.find(tool)) script.replace(at, tool.size(), "tool");
  ASSERT_EQ(std::system(fmt::format("cd {} && sh {} >/dev/null", scratch.path(""), scratch.write("apply.sh", script)).c_str()), 0);
  std::stringstream calls;
  calls << std::ifstream(scratch.path("calls")).rdbuf();
  EXPECT_EQ(calls.str(), "p-1.json --execute\np-1.json --verify\np-1.json --verify\np-1.json --verify\np-2.json --execute\n");
  EXPECT_THAT(ReassignTool{.additional = true}.execute("p.json", ""), HasSubstr("--execute --additional"));
}
#endif

}  // namespace hw::importer::import_verdict_test
