// YAML documents anywhere in a text. Of these, topicctl's topics and Strimzi's KafkaTopic are topics that are wanted, not the state of any.
#include <algorithm>

#include <re2/re2.h>
#include <yaml-cpp/yaml.h>

#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/importer/pieces.h"
#include "core/importer/yaml_nodes.h"

namespace hw::importer {
namespace {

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

/// Returns false if the document is not understood. `inner`: it stands in a list. An alias may name what holds it, so no list is looked for there.
bool take(const YAML::Node& doc, const Line& line, Found& found, bool inner = false) {
  if (!doc.IsMap()) return false;
  if (!inner && doc["items"] && doc["items"].IsSequence()) {
    bool all = true;
    for (const YAML::Node& item : doc["items"]) all = take(item, line, found, true) && all;
    return all;
  }
  if ((doc["services"] || doc["include"]) && read_compose(doc, line, found)) return true;
  const std::string kind = text_of(doc["kind"]), api = text_of(doc["apiVersion"]);
  const bool describes_kafka = kind == "Kafka" || kind == "KafkaNodePool" || kind == "KafkaTopic";
  // Other operators use the same kinds with other fields.
  if (describes_kafka && !api.empty() && !api.contains("strimzi")) return false;
  if (kind == "Kafka" || kind == "KafkaNodePool") return read_strimzi_cluster(doc, line, found);
  const YAML::Node spec = child_of(doc, {"spec"});
  const bool strimzi = kind == "KafkaTopic", topicctl = doc["meta"] && spec.IsMap() && spec["placement"];
  if (!strimzi && !topicctl && !kind.empty() && !api.empty()) {
    if (kind == "KafkaCluster" || kind == "KRaftController" || names_decisive_setting(doc)) return false;
    // Another Kubernetes resource. Its lines are not shown, because it may be a Secret.
    found.remarks.push_back({Remark::Kind::ignored, line, "kind: " + kind});
    return true;
  }
  if (!strimzi && !topicctl) return read_helm_values(doc, line, found);
  if (!spec.IsMap()) return false;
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
    if (const auto minutes = number_of(spec["retentionMinutes"]))
      topic.settings["retention.ms"] = std::to_string(std::clamp<std::int64_t>(*minutes, INT64_MIN / 60000, INT64_MAX / 60000) * 60000);
  }
  if (topic.name.empty()) return false;
  if ((spec["partitions"] && !topic.partition_count) || (spec[strimzi ? "replicas" : "replicationFactor"] && !topic.replication))
    add_damage(found, line, hw::Text::of("import.yaml.invalid_count"_msg, topic.name), place_of(topic.name));
  account_for(found, strimzi ? Format::kafka_topic : Format::topicctl, line).topics.push_back(std::move(topic));
  return true;
}

/// Whether the line is a key whose value is a map, a list or a block of text. A properties file has no such line.
bool opens_nested_value(const Text& text, std::size_t i) {
  static const RE2 kKey(R"(\s*[a-z][\w-]*:(?:\s+&\S+)?(?:\s+([|>][-+\d]*|\{.*))?\s*(?:#.*)?)");
  static const RE2 kChild(R"(^\s*(?:(- )|["']?[\w./<-]+["']?:(?:\s|$)))");
  std::string value, dash;
  if (text.taken[i] || !RE2::FullMatch(text.lines[i], kKey, &value)) return false;
  if (!value.empty()) return true;
  std::size_t next = i + 1;
  while (next < text.lines.size() && (trimmed(text.lines[next]).empty() || trimmed(text.lines[next]).starts_with('#'))) ++next;
  if (next == text.lines.size() || text.taken[next] || !RE2::PartialMatch(text.lines[next], kChild, &dash)) return false;
  return text.lines[next].find_first_not_of(" \t") + dash.size() > text.lines[i].find_first_not_of(" \t");
}

bool marks_resource(std::string_view line) {
  line = trimmed(line);
  return line.starts_with("spec:") || line.starts_with("items:") || line == "services:";
}

bool shows_yaml(const Text& text, std::size_t i) { return marks_resource(text.lines[i]) || opens_nested_value(text, i); }

bool is_beginning(const Text& text, std::size_t i) {
  // A key with a dot is a broker setting, and one with a capital is a tool's output.
  static const RE2 kEntry(R"(^\s*[a-z][\w-]*:\s+\S+\s*(?:#.*)?$|^\s*[a-z][\w-]*:\s+["'\[&])");
  return !text.taken[i] && (RE2::PartialMatch(text.lines[i], kEntry) || shows_yaml(text, i));
}

bool ends_document(std::string_view line, std::size_t indent, std::string_view blanks) {
  const std::string_view text = trimmed(line);
  // A shell prompt or a sentence. A single word may be the rest of a wrapped value, so it stays an error.
  static const RE2 kOtherText(R"(^(?:\[[^\]]*\]|[^\s#]*)[$%>#](?: |$)|^\w[^:]* [^:]*:?$)");
  if (!text.starts_with('#') && line.find_first_not_of(blanks) == indent && RE2::PartialMatch(std::string(text), kOtherText)) return true;
  return line.substr(std::min(indent, line.size())).starts_with("---") || text.starts_with("```") || (!text.empty() && !text.starts_with('#') && line.find_first_not_of(blanks) < indent);
}

/// The comments above a document belong to it.
std::size_t first_comment_above(const Text& text, std::size_t first) {
  for (; first > 0 && !text.taken[first - 1]; --first) {
    const std::string_view line = trimmed(text.lines[first - 1]);
    if (!line.empty() && !line.starts_with('#') && line != "---") break;
  }
  return first;
}

/// The line at or beside `line` that is indented with a tab, or -1. The parser notices a tab only by its consequences.
int tab_near(const std::string& document, int line) {
  if (document.starts_with('{')) return -1;
  int number = 0;
  for (const std::string_view text : split_at(document, '\n')) {
    if (std::abs(number - line) <= 1 && RE2::PartialMatch(std::string(text), R"(^ *\t\s*[^\s#])")) return number;
    ++number;
  }
  return -1;
}

bool read_resources_within(const std::string& document, const Line& line, Found& found, std::int64_t& alias_allowance) {
  try {
    const YAML::Node doc = YAML::Load(document);
    if (const Status sound = check_document(doc, document, alias_allowance); !sound.ok()) {
      found.remarks.push_back({Remark::Kind::error, line, hw::Text::of("import.yaml.invalid"_msg, sound.error().text)});
      return true;
    }
    if (take(doc, line, found)) return true;
    // A log line in JSON may have a `kind` too.
    if (document.starts_with('{') && !doc["apiVersion"]) return false;
    // Its lines count as read, so that no other reader takes a part of it, and none of its secrets is shown.
    add_damage(found, line, "import.yaml.not_understood"_msg);
    return true;
  } catch (const YAML::Exception& fault) {
    if (const int tab = tab_near(document, fault.mark.line); tab >= 0) {
      found.remarks.push_back({Remark::Kind::error, {line.file, line.number + tab}, "import.yaml.tab"_msg});
      return true;
    }
    // Its lines are left for other readers.
    found.remarks.push_back({Remark::Kind::error, {line.file, line.number + std::max(0, fault.mark.line)}, hw::Text::of("import.yaml.invalid"_msg, fault.msg)});
    return false;
  }
}

}  // namespace

bool read_resources(const std::string& document, const Line& line, Found& found) {
  std::int64_t alias_allowance = kAliasedNodesMax;
  return read_resources_within(document, line, found, alias_allowance);
}

void read_yaml(Text& text, Found& found) {
  const bool has_resource = any_of(text.lines, marks_resource);
  std::int64_t alias_allowance = kAliasedNodesMax;
  for (std::size_t first = 0; first < text.lines.size(); ++first) {
    // Other texts may stand before it.
    if (!is_beginning(text, first)) continue;
    // YAML itself never indents with tabs, but an editor may have indented the whole document with one.
    const std::string_view blanks = text.lines[first].starts_with('\t') ? " \t" : " ";
    const std::size_t indent = text.lines[first].find_first_not_of(blanks);
    std::string document;
    std::size_t end = first;
    for (; end < text.lines.size() && !ends_document(text.lines[end], indent, blanks); ++end)
      (document += text.taken[end] || text.lines[end].find_first_not_of(blanks) < indent ? "" : text.lines[end].substr(std::min(indent, text.lines[end].size()))) += '\n';
    bool is_yaml = false;
    for (std::size_t i = first; i < end && !is_yaml; ++i) is_yaml = shows_yaml(text, i);
    const std::size_t remarks = found.remarks.size();
    if (is_yaml && read_resources_within(document, text.at(first), found, alias_allowance)) {
      const std::size_t heading = first_comment_above(text, first);
      text.take(heading, end - heading);
    }
    // A ConfigMap is skipped beside other resources, but a file with nothing else was given by mistake.
    if (!has_resource && found.remarks.size() == remarks + 1 && found.remarks.back().text.english().starts_with("kind: "))
      add_damage(found, text.at(first), "import.yaml.not_understood"_msg);
    first = std::max(first + 1, end) - 1;
  }
}

}  // namespace hw::importer
