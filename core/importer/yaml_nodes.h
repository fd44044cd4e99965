// Safe access to parsed YAML, and the readers of documents that describe brokers. Only for core/importer.
#pragma once

#include <yaml-cpp/yaml.h>

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/importer/account.h"

namespace hw::importer {

/// Empty unless the node is a scalar.
std::string text_of(const YAML::Node& node);
std::optional<std::int64_t> number_of(const YAML::Node& node);
/// Follows the keys, also through merge keys (`<<`). The result is a null node if one is absent.
YAML::Node child_of(const YAML::Node& node, std::initializer_list<const char*> keys);
/// For a key that takes one value or a list of them.
std::vector<YAML::Node> items_of(const YAML::Node& node);
/// The scalar entries of a map, including merged ones.
cmd::Settings entries_of(const YAML::Node& node);

/// Whether a key or a value anywhere in the node names a setting that a what-if result depends on.
bool names_decisive_setting(const YAML::Node& node);

/// How many values the aliases of all documents in one input may add.
inline constexpr std::int64_t kAliasedNodesMax = 100000;

/// Refuses a document whose aliases expand to more than `allowance` beyond its `text`, or that contains the rest of a wrapped
/// line. Reduces `allowance` by what the document used.
Status check_document(const YAML::Node& document, std::string_view text, std::int64_t& allowance);

bool read_compose(const YAML::Node& document, const Line& line, Found& found);
/// Reads the values of Bitnami's Kafka chart, also as a subchart named `kafka`. They override the values that were read before, as
/// with several -f options. Returns false for any other document.
bool read_helm_values(const YAML::Node& document, const Line& line, Found& found);
/// Reads a Kafka or KafkaNodePool resource.
bool read_strimzi_cluster(const YAML::Node& resource, const Line& line, Found& found);

}  // namespace hw::importer
