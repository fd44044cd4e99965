// Strimzi's Kafka and KafkaNodePool resources: how many brokers and controllers there are, and the brokers' settings.
#include "core/base/secrets.h"
#include "core/base/strings.h"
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
        has_substring(text_of(child_of(expression, {"key"})), "zone") && text_of(child_of(expression, {"operator"})) == "In";
    if (names_zone && values.IsSequence() && values.size() == 1) return text_of(values[0]);
  }
  return {};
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
    // Before node pools, the Kafka resource held the number of brokers. With node pools, Strimzi ignores that number.
    const YAML::Node replicas = child_of(resource, {"spec", "kafka", "replicas"});
    const bool uses_pools = text_of(child_of(resource, {"metadata", "annotations", "strimzi.io/node-pools"})) == "enabled";
    if (replicas.IsNull() || uses_pools) return true;
    pool = NodePool{.replicas = number_of(replicas).value_or(-1), .brokers = true};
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
