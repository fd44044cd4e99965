// What a text says of a real cluster, piece by piece, before anything is joined. Values.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/api/command.h"
#include "core/api/imported.h"
#include "core/base/text.h"
#include "core/base/types.h"

namespace hw::importer {

/// Where something stands, for people.
struct Line {
  std::string file;  // empty: text that was pasted
  int number = 0;    // from 1; 0: the whole of it
};
/// "file:12", "line 12"
std::string shown(const Line& line);

using Place = api::Imported::Place;
/// "t-1", "t", "broker 3"; nothing for the whole.
std::string shown(const Place& place);
inline Place place_of(std::string topic, std::int32_t partition = -1) { return {kNoBroker, std::move(topic), partition}; }
inline Place place_of(BrokerId broker) { return {broker, {}, -1}; }

struct Remark {
  /// ignored: not understood, or nothing about a cluster. warning: taken, and probably not what was meant.
  /// missing: the text says that there is more. error: a tool's own error, or a text that ends in the middle.
  /// assumption: a fact that the input never contained, and what is used in its place.
  /// problem: something that is wrong with the cluster already. Only look() adds the other kinds.
  using Kind = api::Imported::Remark::Kind;

  Kind kind = Kind::ignored;
  Line line;
  hw::Text text;
  Place about{};
  bool hides_settings = false;  // What was not read may decide any loss.

  /// Whether something in the input was damaged or not read. No result is an all-clear then.
  bool is_damage() const { return kind == Kind::missing || kind == Kind::error; }
};

enum class Format : std::uint8_t {
  describe, kcat, kcat_json, assignment, proposed_assignment, log_dirs, server_properties, compose, kafka_configs, metadata_quorum,
  consumer_groups, zookeeper_ids, rpk, broker_table, kafka_topic, strimzi_cluster, topicctl, running_cluster,
  api_versions, helm_values,
};
/// The name that users know, such as "kafka-topics --describe". It is for display only.
std::string_view name_of(Format format);

struct PartitionAccount {
  std::int32_t number = 0;
  std::vector<BrokerId> replicas;
  /// Leader and ISR are not in every account; kNoBroker: it says that there is no leader.
  std::optional<BrokerId> leader;
  std::optional<std::vector<BrokerId>> isr;
  std::vector<BrokerId> elr, last_known_elr, adding, removing;
  Line line;
  bool order_known = true;  // False if the tool sorts the replicas, so that the first need not be the preferred leader.
  bool is_unavailable = false;  // --unavailable-partitions lists it, so a leader that it names is not running.
};

struct TopicAccount {
  std::string name;
  std::optional<std::int64_t> partition_count, replication;  // as the header says
  cmd::Settings settings;
  std::vector<PartitionAccount> partitions;
  std::string placement;  // topicctl's strategy: the topic is wanted, not there
  std::vector<std::vector<BrokerId>> replicas_wanted;  // by partition, where the strategy is static
  std::vector<std::string> racks_wanted;               // and where it is static-in-rack
  Line line;
  bool settings_known = false;  // `settings` has everything that differs from the defaults.
  bool marked_for_deletion = false;
  bool shows_inherited = false;  // `settings` also has what the topic inherits from the brokers.
};

struct BrokerAccount {
  BrokerId id;
  std::string host;
  std::optional<std::string> rack;
  std::string rack_meant;  // where the literal value is probably a slip
  cmd::Settings settings;  // of server.properties
  Line line;
  std::vector<std::string> dynamic_keys{};  // The settings that were set on this broker at run time.
  std::vector<std::string> names{};         // Its Compose service, container and host name.
  bool has_own_file = false;                // `line` is in a properties file that describes no other node.
};

/// A KafkaNodePool of Strimzi, or a StatefulSet of Bitnami's chart.
struct NodePool {
  std::string name;
  std::int64_t replicas = 0;
  bool brokers = false;
  bool controllers = false;
  std::vector<BrokerId> ids;  // Empty unless the resource includes its status.
  std::string rack;
  Line line;
  bool is_ephemeral = false;  // A volume of its logs ends with the pod.
};

struct GroupAccount {
  std::string name;
  std::vector<std::string> topics;
  std::int64_t members = 0;
};

/// What the console needs to run a tutorial's lines. See the fields of cmd::CreateCluster.
struct Deployment {
  std::vector<std::pair<std::string, BrokerId>> names;
  std::vector<std::pair<std::string, BrokerId>> files;
  std::vector<cmd::Service> services;
  std::vector<std::string> topics;
  std::string tools;
};

/// One piece: what one call of one tool printed, or one file.
struct Account {
  Format format = Format::describe;
  Line line;
  std::vector<BrokerAccount> brokers;
  std::vector<TopicAccount> topics;
  std::vector<GroupAccount> groups;
  std::map<std::pair<std::string, std::int32_t>, std::int64_t> bytes;  // of partitions: their largest replica
  bool live_brokers_known = false;  // `brokers` has all that run
  bool lists_all_brokers = false;   // A running broker that is not in `brokers` shows that the list is incomplete.
  std::vector<BrokerId> voters;     // The controller quorum, as the cluster reported it.
  std::vector<BrokerId> silent;     // Nodes that have stopped fetching the metadata log.
  bool a_voter_lags = false;        // The quorum's status shows a voter far behind, but not which.
  bool filtered = false;            // The command line shows that only some partitions are listed.
  std::vector<NodePool> pools;
  cmd::Settings defaults;           // Broker settings of the whole cluster.
  std::vector<Remark> refusals;     // Why kafka-reassign-partitions would reject this as a plan.
  bool is_plan = false;             // a reassignment that is wanted
  std::string preset;               // What the version or the use of ZooKeeper implies, or empty.
  std::string release;              // The Kafka version, if an image's tag or a resource tells it.
  Deployment deployment;            // Its names are those of brokers that do not start. BrokerAccount has the others.
  bool has_all_settings = false;    // It has every broker, with everything that differs from the defaults.
};

/// A text as it came, each byte.
struct Source {
  std::string file, text;
  std::optional<std::string> decoded;  // Set if the text needed more than a change of line ends, so that its lines cannot be edited in place.
};

struct Found {
  std::vector<Source> texts;
  std::vector<Account> accounts;
  std::string strimzi_cluster;  // The name in the first Strimzi resource. A namespace may hold several clusters.
  std::vector<Remark> remarks;
  std::vector<std::string> given_files;   // All that the user has named. A Compose file may refer to them.
  std::set<std::string> included_files;   // Those that were read as a part of a Compose file, and not by themselves.
  std::string helm_values;                // Those of all files so far, merged, as YAML.
};

}  // namespace hw::importer
