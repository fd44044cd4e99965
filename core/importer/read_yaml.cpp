// topicctl's topics and Strimzi's KafkaTopic: topics that are wanted, not the state of any.
#include <algorithm>

#include <fmt/format.h>
#include <yaml-cpp/yaml.h>

#include "core/base/words.h"
#include "core/importer/pieces.h"

namespace hw::importer {
namespace {

std::string text_of(const YAML::Node& node) { return node && node.IsScalar() ? node.as<std::string>() : std::string(); }

std::optional<std::int64_t> number_of(const YAML::Node& node) {
  std::int64_t out = 0;
  return read_number(text_of(node), out) ? std::optional(out) : std::nullopt;
}

void take_placement(const YAML::Node& placement, TopicAccount& topic) {
  if (!placement.IsMap()) return;
  topic.placement = text_of(placement["strategy"]);
  if (const YAML::Node lists = placement["staticAssignments"]; lists && lists.IsSequence())
    for (const YAML::Node& list : lists) {
      std::vector<BrokerId>& replicas = topic.replicas_wanted.emplace_back();
      for (const YAML::Node& id : list)
        if (BrokerId broker; read_id(text_of(id), broker)) replicas.push_back(broker);
    }
  if (const YAML::Node racks = placement["staticRackAssignments"]; racks && racks.IsSequence())
    for (const YAML::Node& rack : racks) topic.racks_wanted.push_back(text_of(rack));
}

/// `inner`: it stands in a list. An alias may name what holds it, so no list is looked for there.
bool take(const YAML::Node& doc, const Line& line, Found& found, bool inner = false) {
  if (!doc.IsMap()) return false;
  if (!inner && doc["items"] && doc["items"].IsSequence()) {
    bool any = false;
    for (const YAML::Node& item : doc["items"]) any = take(item, line, found, true) || any;
    return any;
  }
  const YAML::Node spec = doc["spec"];
  if (!spec || !spec.IsMap()) return false;
  const bool strimzi = text_of(doc["kind"]) == "KafkaTopic", topicctl = doc["meta"] && spec["placement"];
  if (!strimzi && !topicctl) return false;
  TopicAccount topic;
  topic.line = line;
  topic.partition_count = number_of(spec["partitions"]);
  const YAML::Node settings = strimzi ? spec["config"] : spec["settings"];
  if (settings && settings.IsMap())
    for (const auto& pair : settings) topic.settings[text_of(pair.first)] = text_of(pair.second);
  if (strimzi) {
    topic.name = spec["topicName"] ? text_of(spec["topicName"]) : text_of(doc["metadata"]["name"]);
    topic.replication = number_of(spec["replicas"]);
    topic.placement = "any";
  } else {
    topic.name = text_of(doc["meta"]["name"]);
    topic.replication = number_of(spec["replicationFactor"]);
    take_placement(spec["placement"], topic);
    if (const auto minutes = number_of(spec["retentionMinutes"])) topic.settings["retention.ms"] = std::to_string(*minutes * 60000);
  }
  if (topic.name.empty()) return false;
  account_for(found, strimzi ? "KafkaTopic" : "topicctl", line).topics.push_back(std::move(topic));
  return true;
}

bool is_beginning(const std::string& line) {
  return line.starts_with("apiVersion:") || line.starts_with("kind:") || line.starts_with("meta:") || line.starts_with("metadata:") || line.starts_with("items:") || line.starts_with("spec:");
}

}  // namespace

void read_yaml(Text& text, Found& found) {
  const bool likely = std::any_of(text.lines.begin(), text.lines.end(), [](const std::string& l) { return l.starts_with("spec:") || l.starts_with("items:"); });
  if (!likely) return;
  std::size_t first = 0;
  while (first < text.lines.size()) {
    // Other texts may stand before it.
    while (first < text.lines.size() && !text.lines[first].starts_with("---") && !is_beginning(text.lines[first])) ++first;
    std::string document;
    std::size_t end = first;
    for (; end < text.lines.size() && !text.lines[end].starts_with("---"); ++end) (document += text.taken[end] ? "" : text.lines[end]) += '\n';
    const Line line = text.at(first);
    try {
      if (take(YAML::Load(document), line, found))
        for (std::size_t i = first; i < end; ++i) text.taken[i] = true;
    } catch (const YAML::Exception& fault) {
      // Its lines are left for other readers.
      const Line where{text.file, line.number + std::max(0, fault.mark.line)};
      found.remarks.push_back({Remark::Kind::error, where, hw::Text::of("import.yaml.invalid"_msg, fault.msg)});
    }
    if (end < text.lines.size()) text.taken[end] = true;
    first = end + 1;
  }
}

}  // namespace hw::importer
