// Strimzi's Kafka and KafkaNodePool resources: how many brokers and controllers there are, their version, storage and settings.
#include <re2/re2.h>

#include "core/base/search.h"
#include "core/base/secrets.h"
#include "core/cluster/settings/tool_versions.h"
#include "core/importer/pieces.h"
#include "core/importer/yaml_nodes.h"

namespace hw::importer {
namespace {

constexpr std::int64_t kPoolReplicasMax = 10000;

/// Strimzi takes broker.rack from a label of the Kubernetes node. The input shows it only if the pool is pinned to one zone.
std::string pinned_zone(const YAML::Node& pool) {
  const YAML::Node terms = child_of(pool, {"spec", "template", "pod", "affinity", "nodeAffinity",
                                           "requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms"});
  if (!terms.IsSequence() || terms.size() != 1) return {};
  for (const YAML::Node& expression : child_of(terms[0], {"matchExpressions"})) {
    const YAML::Node values = child_of(expression, {"values"});
    const bool names_zone =
        text_of(child_of(expression, {"key"})).contains("zone") && text_of(child_of(expression, {"operator"})) == "In";
    if (names_zone && values.IsSequence() && values.size() == 1) return text_of(values[0]);
  }
  return {};
}

bool has_ephemeral_volume(const YAML::Node& storage) {
  const auto is_ephemeral = [](const YAML::Node& volume) { return text_of(child_of(volume, {"type"})) == "ephemeral"; };
  return is_ephemeral(storage) || any_of(items_of(child_of(storage, {"volumes"})), is_ephemeral);
}

/// Without a version, Strimzi takes the newest that its operator supports, which the resource does not show.
void read_version(const YAML::Node& resource, Account& account) {
  const auto version_at = [&resource](std::initializer_list<const char*> keys) {
    std::string version;
    RE2::FullMatch(text_of(child_of(resource, keys)), R"((\d{1,2}(?:\.\d{1,2}){1,2})(?:-IV\d+)?)", &version);
    return version;
  };
  account.release = version_at({"spec", "kafka", "version"});
  if (account.release.empty()) account.release = version_at({"status", "kafkaVersion"});
  const bool has_zookeeper = child_of(resource, {"spec", "zookeeper"}).IsMap() &&
                             text_of(child_of(resource, {"metadata", "annotations", "strimzi.io/kraft"})) != "enabled";
  // During an upgrade, the older metadata version keeps features such as ELR off.
  const std::string metadata = version_at({"spec", "kafka", "metadataVersion"});
  const std::string& features = metadata.empty() || account.release.empty() ? account.release : metadata;
  if (has_zookeeper || !features.empty()) account.preset = preset_of_release(features, has_zookeeper);
}

std::optional<NodePool> read_node_pool(const YAML::Node& resource) {
  NodePool pool;
  pool.replicas = number_of(child_of(resource, {"spec", "replicas"})).value_or(-1);
  for (const YAML::Node& role : child_of(resource, {"spec", "roles"})) {
    if (text_of(role) != "broker" && text_of(role) != "controller") return std::nullopt;
    (text_of(role) == "broker" ? pool.brokers : pool.controllers) = true;
  }
  for (const YAML::Node& id : child_of(resource, {"status", "nodeIds"})) {
    if (!read_id(text_of(id), pool.ids.emplace_back())) return std::nullopt;
  }
  pool.rack = pinned_zone(resource);
  pool.is_ephemeral = has_ephemeral_volume(child_of(resource, {"spec", "storage"}));
  return pool.brokers || pool.controllers ? std::optional(pool) : std::nullopt;
}

}  // namespace

bool read_strimzi_cluster(const YAML::Node& resource, const Line& line, Found& found) {
  const std::string name = text_of(child_of(resource, {"metadata", "name"}));
  const bool is_pool = text_of(child_of(resource, {"kind"})) == "KafkaNodePool";
  const std::string cluster = is_pool ? text_of(child_of(resource, {"metadata", "labels", "strimzi.io/cluster"})) : name;
  if (found.strimzi_cluster.empty()) found.strimzi_cluster = cluster;
  if (!cluster.empty() && cluster != found.strimzi_cluster) {
    add_damage(found, line, hw::Text::of("import.strimzi.two_clusters"_msg, found.strimzi_cluster, cluster));
    return true;
  }
  Account& account = account_for(found, Format::strimzi_cluster, line);
  std::optional<NodePool> pool;
  if (is_pool) {
    pool = read_node_pool(resource);
  } else {
    for (const auto& [key, value] : entries_of(child_of(resource, {"spec", "kafka", "config"}))) {
      if (!is_secret_key(key)) account.defaults[key] = value;
    }
    read_version(resource, account);
    // Before node pools, the Kafka resource held the number of brokers. With node pools, Strimzi ignores that number.
    const YAML::Node replicas = child_of(resource, {"spec", "kafka", "replicas"});
    const bool uses_pools = text_of(child_of(resource, {"metadata", "annotations", "strimzi.io/node-pools"})) == "enabled";
    if (replicas.IsNull() || uses_pools) return true;
    pool = NodePool{.replicas = number_of(replicas).value_or(-1), .brokers = true};
    pool->is_ephemeral = has_ephemeral_volume(child_of(resource, {"spec", "kafka", "storage"}));
  }
  if (!pool || pool->replicas < 0 || pool->replicas > kPoolReplicasMax) {
    add_damage(found, line, hw::Text::of("import.strimzi.invalid_pool"_msg, name));
    return true;
  }
  pool->name = name;
  pool->line = line;
  account.pools.push_back(std::move(*pool));
  return true;
}

}  // namespace hw::importer
