// What `import --lose` predicts from the output of Kafka's tools, against what Apache Kafka 4.1.2 then did.
// tests/clients/record_losses.py made the recordings: three combined nodes in racks a, a and b.
#include <gmock/gmock.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "core/importer/layout.h"
#include "core/importer/read.h"
#include "import_run.h"

namespace hw::importer::import_recorded_test {

using nlohmann::json;
using ::testing::HasSubstr;
using Partitions = std::map<std::string, LayoutPartition>;

Partitions recorded(const std::string& name) {
  Found found;
  read_file(import_run::path_of("recorded/" + name), found);
  Partitions out;
  for (const LayoutTopic& topic : join(found).topics) {
    for (std::size_t i = 0; i < topic.partitions.size(); ++i) out[fmt::format("{}-{}", topic.name, i)] = topic.partitions[i];
  }
  return out;
}

json predicted(const std::string& what, std::vector<std::string> files, int status) {
  for (std::string& file : files) file.insert(0, "recorded/");
  const import_run::Outcome outcome = import_run::run({.files = files, .lose = {what}, .json = true});
  EXPECT_EQ(outcome.status, status) << outcome;
  return json::parse(outcome.out)["losses"].at(0);
}

TEST(ImportRecorded, ALostBrokerAndAnUncleanElection) {
  const Partitions before = recorded("lagging-describe.txt");
  json did = {{"offline", json::array()}, {"possible_data_loss", json::array()}, {"leaders_moved", json::array()}};
  for (const auto& [name, after] : recorded("without-3-describe.txt")) {
    const LayoutPartition& was = before.at(name);
    if (after.leader->v < 0) {
      did["offline"].push_back(name);
    } else if (std::find(was.isr->begin(), was.isr->end(), *after.leader) == was.isr->end()) {
      did["possible_data_loss"].push_back(name);
    } else if (after.leader != was.leader) {
      did["leaders_moved"].push_back({{"partition", name}, {"from", was.leader->v}, {"to", after.leader->v}});
    }
  }
  const json loss =
      predicted("rack=b", {"lagging-describe.txt", "lagging-quorum-replication.txt", "healthy-configs-brokers.txt"}, 1);
  for (const auto& [effect, partitions] : did.items()) {
    EXPECT_EQ(partitions.size(), 1U) << effect;
    EXPECT_EQ(loss[effect], partitions) << effect;
  }
  EXPECT_EQ(loss["quorum_lost"], false);
}

TEST(ImportRecorded, ALostQuorum) {
  const json loss =
      predicted("broker=2", {"without-3-describe.txt", "without-3-unavailable.txt", "without-3-quorum-replication.txt"}, 1);
  EXPECT_EQ(loss["quorum_lost"], true);
  // Thirty seconds later Kafka had elected nobody, and an acks=all write to a partition with a living leader timed out.
  json led_by_the_dead_broker = json::array();
  for (const auto& [name, after] : recorded("without-2-and-3-kcat.txt")) {
    if (after.leader == BrokerId{2}) led_by_the_dead_broker.push_back(name);
  }
  EXPECT_EQ(led_by_the_dead_broker.size(), 2U);
  EXPECT_EQ(loss["offline"], led_by_the_dead_broker);
  EXPECT_EQ(loss["leaders_moved"], json::array());
  std::string write;
  std::getline(std::ifstream(import_run::path_of("recorded/without-2-and-3-write.txt")), write);
  EXPECT_THAT(write, HasSubstr("Message timed out"));
  EXPECT_EQ(loss["writes_time_out"], json::array({"orders-0", "orders-2"}));
}

TEST(ImportRecorded, TheHealthyClusterSurvivesOneNodeButNotTwo) {
  EXPECT_EQ(predicted("broker=3", {"healthy-describe.txt", "healthy-quorum-status.txt"}, 0)["offline"], json::array());
  EXPECT_EQ(predicted("rack=a", {"healthy-describe.txt", "healthy-configs-brokers.txt"}, 1)["quorum_lost"], true);
}

}  // namespace hw::importer::import_recorded_test
