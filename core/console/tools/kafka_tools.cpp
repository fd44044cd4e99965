// Reads the command lines of Kafka's own tools, as a person pastes them: kafka-topics.sh, kafka-configs, kt leader-election, ...
#include <algorithm>
#include <limits>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/json.h"
#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/language/grammar.h"
#include "core/language/offset_target.h"
#include "core/language/spelling.h"
#include "core/console/tools/tool_call.h"
#include "core/console/tools/tool_options.h"
#include "core/console/tools/topic_pattern.h"

namespace hw::scenario {
namespace {

/// "a=1,b=[1,2]": commas part the settings, but not inside brackets.
std::vector<std::string> split_configs(const std::string& text) {
  std::vector<std::string> out(1);
  int depth = 0;
  for (const char c : text) {
    if (c == '[') ++depth;
    if (c == ']') --depth;
    if (c == ',' && depth <= 0) out.emplace_back();
    else out.back() += c;
  }
  return out;
}

Commands topics(const ToolOptions& options, PastedOptions& call) {
  const std::string action = options.action({"list", "describe", "create", "alter", "delete"},
                                            "Command must include exactly one action: --list, --describe, --create, --alter or --delete");
  if (action == "list") return {cmd::Topics{.as_tool = !options.is_given("zookeeper")}};
  options.exclude("delete", {"partitions", "replication-factor", "replica-assignment", "config", "if-not-exists",
                             "under-replicated-partitions", "under-min-isr-partitions", "at-min-isr-partitions", "unavailable-partitions"});
  if (action == "delete") return {cmd::TopicDelete{options.single_topic()}};
  if (action == "alter") {
    try {
      options.required("partitions");
      options.exclude("alter", {"replication-factor", "config"});
    } catch (ParseFault& fault) {
      // Kafka's error does not say which tool makes these changes.
      if (options.is_given("replication-factor")) fault.text += '\n' + english("console.tool.alter_replication"_msg);
      else if (options.is_given("config")) fault.text += '\n' + english("console.tool.alter_config"_msg);
      throw;
    }
    if (options.has("replica-assignment")) throw ParseFault{english("console.error.alter_with_assignment"_msg)};
    return {cmd::TopicAlter{options.single_topic(), *options.integer("partitions")}};
  }
  if (action == "describe") {
    cmd::Describe describe{.as_tool = true, .reads_zookeeper = options.is_given("zookeeper")};
    if (options.has("topic") && !topic_of_pattern(options.required("topic"))) call.needs_terminal = true;
    if (options.has("topic")) describe.topic = options.single_topic();
    for (std::size_t i = 1; i < filter_words().size(); ++i)
      if (options.has(fmt::format("{}-partitions", filter_words()[i]))) describe.filters.insert(static_cast<cmd::DescribeFilter>(i));
    return {std::move(describe)};
  }
  cmd::TopicCreate create{.as_tool = true};
  create.name = options.required("topic");
  create.partitions = options.integer("partitions");
  create.replication = options.integer("replication-factor");
  if (const auto text = options.value("replica-assignment")) {
    if (create.partitions || create.replication)
      throw ParseFault{"Option \"[replica-assignment]\" can't be used with option \"[partitions]\" or \"[replication-factor]\""};
    create.assignment = read_assignment(*text);
  }
  create.if_not_exists = options.has("if-not-exists");
  for (const std::string& config : options.all("config")) {
    const auto [key, value] = split_config(config);
    create.settings[key] = value;  // The last one counts, as in Kafka.
  }
  return {std::move(create)};
}

Commands configs(const ToolOptions& options) {
  const std::string action = options.action({"alter", "describe"}, "Command must include exactly one action: --describe, --alter");
  if (action == "alter") {
    options.exclude("topic", {"broker", "entity-type", "entity-name"});
    options.exclude("broker", {"entity-type", "entity-name"});
  }
  std::string type = options.has("topic") ? "topics" : options.has("broker") || options.has("broker-defaults") ? "brokers" : to_lower(options.required("entity-type"));
  if (type != "topics" && type != "brokers" && type != "groups")
    throw ParseFault{fmt::format("entity type '{}' is not supported (expected: topics, brokers, groups)", type)};
  const bool of_topic = type == "topics", of_group = type == "groups";
  std::string name = options.value(options.is_given("topic") ? "topic" : options.is_given("broker") ? "broker" : "entity-name").value_or("");
  const bool is_default = options.has("entity-default") || options.has("broker-defaults");
  if (is_default && (of_topic || of_group || !name.empty())) throw ParseFault{"--entity-default requires --entity-type brokers and no entity name"};
  if (!of_topic && !of_group && !name.empty()) read_broker(name);
  if (of_group && action == "describe") throw ParseFault{"use `groups G` to show the settings of a group"};
  if (action == "describe")
    return {cmd::Configs{of_topic ? "topic" : "broker", is_default ? "default" : name, !options.is_given("zookeeper")}};
  if (name.empty() && !is_default)
    throw ParseFault{"an entity name must be specified with --alter: --entity-name or --entity-default"};
  Commands out;
  const auto add = [&](const std::string& key, std::optional<std::string> value) {
    if (of_topic) out.emplace_back(cmd::SetTopic{name, key, std::move(value)});
    else if (of_group) out.emplace_back(cmd::SetGroup{name, key, std::move(value)});
    else out.emplace_back(cmd::SetBroker{is_default ? std::nullopt : std::optional(read_broker(name)), key, std::move(value)});
  };
  for (const std::string& list : options.all("delete-config"))
    for (const std::string& key : split_list(list)) add(canonical_key(trim(key)), std::nullopt);
  for (const std::string& list : options.all("add-config")) {
    for (const std::string& config : split_configs(list)) {
      auto [key, value] = split_config(config);
      add(key, std::move(value));
    }
  }
  if (out.empty()) throw ParseFault{"At least one of --add-config or --delete-config must be specified with --alter"};
  return out;
}

Commands leader_election(const ToolOptions& options) {
  options.exclude("all-topic-partitions", {"partition"});
  cmd::Elect elect;
  const std::string kind = to_lower(options.required("election-type"));
  if (kind != "preferred" && kind != "unclean")
    throw ParseFault{fmt::format("Cannot parse argument '{}' of option election-type", kind)};
  elect.kind = kind == "preferred" ? cmd::ElectionKind::preferred : cmd::ElectionKind::unclean;
  if (options.has("all-topic-partitions") == options.has("topic"))
    throw ParseFault{"exactly one of --topic (with --partition) and --all-topic-partitions must be given"};
  if (options.has("topic")) {
    elect.topic = options.required("topic");
    elect.partition = read_index(options.required("partition"), "partition");
  }
  return {std::move(elect)};
}

/// {"version":1,"topics":[{"topic":"t"}]}
std::vector<std::string> read_topics_to_move(const std::string& text) {
  if (!text.starts_with('{')) throw ParseFault{"files cannot be read here: pass the topics inline with --topics-to-move-json-file '{...}'"};
  const nlohmann::json list = parse_json(text);
  const auto is_topic = [](const nlohmann::json& one) { return one.is_object() && one.contains("topic") && one["topic"].is_string(); };
  if (!list.is_object() || !list.contains("topics") || !list["topics"].is_array() || list["topics"].empty() ||
      !all_of(list["topics"], is_topic))
    throw ParseFault{R"(the topics are not JSON of the form {"version":1,"topics":[{"topic":...}]})"};
  std::vector<std::string> out;
  for (const nlohmann::json& one : list["topics"]) out.push_back(one["topic"].get<std::string>());
  return out;
}

Commands reassign(const ToolOptions& options, PastedOptions& call) {
  for (const char* option : {"reassignment-json-file", "topics-to-move-json-file"})
    if (options.is_given(option) && !options.is_given("list") && !options.required(option).starts_with('{')) call.needs_terminal = true;
  const std::string action = options.action({"generate", "execute", "cancel", "list", "verify"},
                                            "Command must include exactly one action: --generate, --execute, --cancel, --list or --verify");
  if (action == "generate") {
    options.exclude(action, {"reassignment-json", "reassignment-json-file", "throttle"});
    const std::optional<std::string> topics = options.value("topics-to-move-json-file");
    return {cmd::ReassignPlan{read_brokers(options.required("broker-list")), topics ? read_topics_to_move(*topics) : std::vector<std::string>()}};
  }
  options.exclude(action, {"topics-to-move-json-file", "broker-list"});
  if (action == "list") return {cmd::ReassignList{.as_tool = true}};
  std::optional<std::string> plan_text = options.is_given("reassignment-json-file") ? std::nullopt : options.value("reassignment-json");
  if (const auto file = options.value("reassignment-json-file")) {
    if (!file->starts_with('{'))
      throw ParseFault{"files cannot be read here: pass the plan inline with --reassignment-json '{...}'"};
    plan_text = file;
  }
  if (!plan_text) options.required("reassignment-json");
  call.additional = action == "execute" && options.has("additional");
  const std::optional<std::int64_t> throttle = action == "execute" ? options.integer("throttle") : std::nullopt;
  Commands out;
  std::vector<cmd::Reassign> plan = read_plan(*plan_text, call);
  // What the tool prints depends on the cluster before the change.
  call.needs_terminal = true;
  if (action == "verify") return {cmd::ReassignList{*plan_text, true}};
  std::set<BrokerId> brokers;
  for (const cmd::Reassign& reassign : plan) brokers.insert(reassign.replicas.begin(), reassign.replicas.end());
  for (cmd::Reassign& reassign : plan) {
    if (action == "execute") reassign.alive.assign(brokers.begin(), brokers.end());
    if (action == "cancel") reassign.replicas.clear();
    else if (throttle && *throttle > 0) reassign.throttle_bytes_per_s = throttle;
    out.emplace_back(std::move(reassign));
  }
  return out;
}

/// Without --execute it is a dry run, as in Kafka.
Commands reset_group_offsets(const ToolOptions& options) {
  options.exclude("execute", {"dry-run"});
  options.exclude("reset-offsets", {"all-groups"});
  const std::string group = options.required("group"), topic = options.required("topic");
  if (topic.contains(':')) throw ParseFault{english("console.error.reset_some_partitions"_msg, topic)};
  const std::string option = options.action({"to-earliest", "to-latest", "to-offset", "to-datetime"},
                                            "--reset-offsets needs exactly one of --to-earliest, --to-latest, --to-offset and --to-datetime");
  const std::string to = option == "to-earliest" ? "earliest" : option == "to-latest" ? "latest" : options.required(option);
  const Result<OffsetTarget> target = parse_offset_target(to);
  if (!target.ok() || !target.value().tool_option.starts_with("--" + option))
    throw ParseFault{fmt::format("Cannot parse argument '{}' of option {}", to, option)};
  if (!options.has("dry-run") && options.has("execute")) return {cmd::ResetOffsets{group, topic, to}};
  return {cmd::PreviewOffsets{group, topic, to}};
}

Commands consumer_groups(const ToolOptions& options, PastedOptions& call) {
  const std::string action = options.action({"describe", "list", "reset-offsets"},
                                            "Command must include exactly one action: --list, --describe, --reset-offsets");
  if (action == "reset-offsets") {
    call.needs_terminal = true;
    return reset_group_offsets(options);
  }
  options.exclude(action, {"topic", "dry-run", "execute", "to-earliest", "to-latest", "to-offset", "to-datetime"});
  // The members always have their assignments. The offsets are the default view.
  options.has(action == "list" || options.is_given("state") ? "state" : options.is_given("members") ? "verbose" : "offsets");
  if (action == "list") return {cmd::Groups{.as_tool = true, .lists_states = options.has("state")}};
  cmd::Groups groups{.as_tool = true};
  groups.group = options.value("group");
  if (groups.group.has_value() == options.has("all-groups")) throw ParseFault{"--describe needs --group or --all-groups"};
  if (options.has("members") && options.has("state")) throw ParseFault{"use only one of --members and --state at a time"};
  groups.view = options.has("members") ? "members" : options.has("state") ? "state" : "";
  return {std::move(groups)};
}

}  // namespace

std::pair<std::string, std::string> split_config(const std::string& text) {
  const std::size_t equals = text.find('=');
  if (equals == std::string::npos || equals == 0)
    throw ParseFault{fmt::format("'{}': all configs to be added must be in the format \"key=val\"", text)};
  std::string value(trim(std::string_view(text).substr(equals + 1)));
  if (value.size() >= 2 && value.front() == '[' && value.back() == ']') value = value.substr(1, value.size() - 2);
  const std::string key = canonical_key(trim(std::string_view(text).substr(0, equals)));
  return {key, canonical_value(key, value)};
}

std::vector<cmd::Reassign> read_plan(const std::string& text, PastedOptions& call) {
  const nlohmann::json plan = parse_json(text);
  if (plan.is_discarded() || !plan.is_object() || !plan.contains("partitions") || !plan["partitions"].is_array())
    throw ParseFault{
        R"(the reassignment is not JSON of the form {"version":1,"partitions":[{"topic":...,"partition":...,"replicas":[...]}]})"};
  std::vector<cmd::Reassign> out;
  for (const nlohmann::json& part : plan["partitions"]) {
    const auto number = [](const nlohmann::json& value) {
      return value.is_number_integer() && value.get<std::int64_t>() >= 0 &&
          value.get<std::int64_t>() <= std::numeric_limits<std::int32_t>::max();
    };
    if (!part.is_object() || !part.contains("topic") || !part["topic"].is_string() || !part.contains("partition") ||
        !number(part["partition"]) ||
        !part.contains("replicas") || !part["replicas"].is_array() || part["replicas"].empty())
      throw ParseFault{fmt::format("entry {} of the reassignment needs topic, partition and replicas", out.size() + 1)};
    cmd::Reassign reassign;
    reassign.partition = {part["topic"].get<std::string>(), part["partition"].get<std::int32_t>()};
    for (const nlohmann::json& id : part["replicas"]) {
      if (!number(id))
        throw ParseFault{fmt::format("entry {} of the reassignment: a replica is not a valid broker id", out.size() + 1)};
      reassign.replicas.emplace_back(id.get<std::int32_t>());
    }
    if (part.contains("log_dirs"))
      for (const nlohmann::json& dir : part["log_dirs"]) call.moves_log_dirs = call.moves_log_dirs || dir != "any";
    out.push_back(std::move(reassign));
  }
  if (out.empty()) throw ParseFault{"Partition reassignment list cannot be empty"};
  return out;
}

bool is_tool_line(const std::vector<Word>& words) {
  if (words.empty()) return false;
  const std::string first = to_lower(words.front().text);
  if (words.front().quoted) return first.contains("/kafka-") || first.contains("\\kafka-");
  if (first == "kt" || first.ends_with(".sh") || first.starts_with("kafka-")) return true;
  if (first.find_first_of("/\\.") != std::string::npos) return first.contains("kafka-");
  return find_tool(tool_name(first)) != nullptr && std::any_of(words.begin() + 1, words.end(), [](const Word& word) { return word.is_option(); });
}

Commands commands_of_tool(const ToolOptions& options, PastedOptions& call) {
  const std::string_view tool = options.tool();
  if (tool == "topics") return topics(options, call);
  if (tool == "configs") return configs(options);
  if (tool == "leader-election") return leader_election(options);
  if (tool == "preferred-replica-election") return {cmd::Elect{}};
  if (tool == "reassign-partitions") return reassign(options, call);
  if (tool != "get-offsets") return consumer_groups(options, call);
  if (!options.has("topic") || !topic_of_pattern(options.required("topic"))) call.needs_terminal = true;
  return {cmd::Offsets{options.single_topic(), true}};
}

Commands parse_tool_line(std::vector<Word> words, PastedOptions& call) {
  if (words.front().is_in_any_case("kt")) {
    words.erase(words.begin());
    if (words.empty()) throw ParseFault{"the line ends after 'kt' (expected: a tool name, such as topics)"};
  }
  const std::string name = tool_name(words.front().text);
  const ToolSyntax* tool = find_tool(name);
  if (tool == nullptr)
    throw ParseFault{fmt::format("the tool kafka-{} is not supported (supported: {})", name, fmt::join(tool_names(), ", ")) + suggestion(name, tool_names(), "", "kafka-")};
  call.needs_terminal = tool->common.empty() || any_of(words, [](const Word& word) { return word.text == "--version"; });
  if (call.needs_terminal)
    throw ParseFault{english("console.error.simulation_only"_msg, "kafka-" + name + (tool->common.empty() ? "" : " --version"))};
  const ToolOptions options(*tool, std::span(words).subspan(1));
  call.needs_terminal = !options.simulated_option().empty() || options.has_variables();
  if (!options.simulated_option().empty())
    throw ParseFault{fmt::format("{} is not a recognized option of kafka-{} outside a simulation", options.simulated_option(), name)};
  for (const std::string& list : options.all("bootstrap-server"))
    for (std::string& server : split_list(list)) call.bootstrap_servers.push_back(std::move(server));
  Commands commands = commands_of_tool(options, call);
  call.unused = options.unused();
  call.needs_terminal = call.needs_terminal || !call.unused.empty();
  return commands;
}

}  // namespace hw::scenario
