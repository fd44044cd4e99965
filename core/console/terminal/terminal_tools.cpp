// Kafka's tools in a terminal: the options that depend on the preset, on files, or on what only a simulation knows.
#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/cluster/apis/records/data.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/settings/tool_versions.h"
#include "core/cluster/top/named.h"
#include "core/console/describe/describe.h"
#include "core/console/terminal/terminal.h"
#include "core/console/terminal/terminal_nodes.h"
#include "core/console/tools/topic_pattern.h"
#include "core/tool_text/answers.h"

namespace hw::scenario::terminal {
namespace {

void check_versions(Run& run, const ToolOptions& options) {
  const Preset& preset = run.world().preset;
  if (const Text why = why_tool_is_missing(preset, options.tool()); !why.empty()) throw ParseFault{why.english()};
  const std::string& release = preset.tools.empty() ? preset.name : preset.tools;
  for (const VersionedOption& row : versioned_options(preset, options.tool())) {
    if (!row.exists && options.is_given(row.option))
      throw ParseFault{fmt::format("{} is not a recognized option\n", row.option) +
                       english("console.tool.other_version"_msg, release, row.instead, row.preset)};
    if (row.deprecates && options.is_given(row.instead))
      run.print(fmt::format("{} --{} {} deprecated and will be removed in a future version. Use --{} instead.\n",
                            options.tool() == "console-producer" ? "Warning:" : "Option", row.instead,
                            options.tool() == "producer-perf-test" ? "has been" : "is", row.option),
                true);
  }
}

template <class T>
T or_refuse(Result<T> result) {
  if (!result) throw ParseFault{result.error().text.english()};
  return std::move(result.value());
}

std::string run_common(Run& run, const ToolOptions& options) {
  PastedOptions call;
  return run.execute(commands_of_tool(options, call));
}

/// Kafka's tools drop blanks and quotes from a topic pattern, and read a comma as an alternative.
std::string topic_expression(std::string pattern) {
  std::erase_if(pattern, [](char c) { return c == ' ' || c == '"' || c == '\''; });
  std::ranges::replace(pattern, ',', '|');
  if (!RE2(pattern, RE2::Quiet).ok()) throw ParseFault{pattern + " is an invalid regex."};
  return pattern;
}

/// The names are sorted.
Arguments topics_matching(const World& world, const std::string& pattern) {
  const RE2 wanted(topic_expression(pattern));
  Arguments names = lines_of(list_topics(world));
  std::erase_if(names, [&wanted](const std::string& name) { return !RE2::FullMatch(name, wanted); });
  return names;
}

/// Returns the pattern that selects the lines of the output, and takes it out of the options.
std::string take_topic_pattern(const World& world, ToolOptions& options) {
  const bool describes = options.is_given("describe");
  const std::optional<std::string> pattern = describes || options.is_given("list") ? options.value("topic") : std::nullopt;
  if (!pattern || (describes && topic_of_pattern(*pattern))) return ".*";
  if (describes && topics_matching(world, *pattern).empty() && !options.has("if-exists"))
    throw ParseFault{error_line(cmd::Describe{}, controller::no_such_topic(*pattern))};
  options.remove("topic");
  return topic_expression(*pattern);
}

void run_topics(Run& run, ToolOptions& options) {
  const bool lists = options.is_given("list");
  const bool describes = options.is_given("describe");
  const RE2 wanted(take_topic_pattern(run.world(), options));
  PastedOptions call;
  const std::vector<Command> commands = commands_of_tool(options, call);
  if (options.is_given("topic") && !options.is_given("create") && options.has("if-exists") &&
      run.world().meta.find(options.single_topic()) == nullptr)
    return;
  const bool hides_internal = (lists || describes) && options.has("exclude-internal");
  const bool needs_overrides = describes && options.has("topics-with-overrides");
  for (const std::string& line : lines_of(run.execute(commands))) {
    std::string name = line;
    RE2::PartialMatch(line, R"(Topic: ?(\S+))", &name);
    const Topic* topic = run.world().meta.find(name);
    if ((hides_internal && topic != nullptr && topic->internal) || (needs_overrides && !RE2::PartialMatch(line, R"(Configs: ?\S)")))
      continue;
    if (RE2::FullMatch(name, wanted)) run.print(line + '\n');
  }
}

void run_configs(Run& run, const ToolOptions& options) {
  PastedOptions call;
  const std::vector<Command> commands = commands_of_tool(options, call);
  const auto* query = get_if<cmd::Configs>(&commands.front());
  const bool shows_all = query != nullptr && query->name != "default" && options.has("all");
  run.print(shows_all ? or_refuse(describe_configs(run.world(), *query, true)) + '\n' : run.execute(commands));
}

using PartitionsByTopic = std::map<std::string, std::set<std::int32_t>>;

/// Adds the partitions of "TOPIC", "TOPIC:1", "TOPIC:1-3" and the like. A range excludes its upper end.
void select_partitions(const World& world, const std::string& item, PartitionsByTopic& selected) {
  std::string pattern;
  std::string from;
  std::string dash;
  std::string to;
  if (!RE2::FullMatch(item, R"(([^:]*)(?::(\d*)(-?)(\d*))?)", &pattern, &from, &dash, &to))
    throw ParseFault{"Error occurred: Invalid topic-partition rule: " + item};
  const std::int32_t first = from.empty() ? 0 : read_index(from, "partition");
  const std::int32_t last = !to.empty() ? read_index(to, "partition") - 1 : from.empty() || !dash.empty() ? INT32_MAX : first;
  const std::optional<std::string> one = pattern.empty() ? std::nullopt : topic_of_pattern(pattern);
  // This throws the tool's error for a topic that does not exist.
  if (one) or_refuse(list_offsets(world, *one));
  for (const std::string& name : one ? Arguments{*one} : topics_matching(world, pattern.empty() ? ".*" : pattern))
    for (std::int32_t i = first; i <= last && i < std::ssize(world.meta.find(name)->slots); ++i) selected[name].insert(i);
}

PartitionsByTopic partitions_to_query(const World& world, const ToolOptions& options) {
  options.exclude("topic-partitions", {"topic", "partitions"});
  const std::string topic = options.value("topic").value_or("");
  Arguments items;
  for (const std::string& list : options.all("partitions"))
    for (const std::string& each : split_list(list)) items.push_back(fmt::format("{}:{}", topic, read_index(each, "partition")));
  if (items.empty()) items = options.has("topic-partitions") ? split_list(options.required("topic-partitions")) : Arguments{topic};
  PartitionsByTopic selected;
  for (const std::string& item : items) select_partitions(world, item, selected);
  std::erase_if(selected,
                [&](const auto& each) { return world.meta.find(each.first)->internal && options.has("exclude-internal-topics"); });
  if (selected.empty()) throw ParseFault{"Error occurred: Could not match any topic-partitions with the specified filters"};
  return selected;
}

/// A partition without such a record has no line.
std::string offset_line_at(const World& world, const std::string& topic, std::int32_t partition, std::int64_t unix_ms) {
  const Replica* leader = leading_replica(world, {world.meta.find(topic)->index, PartitionIndex{partition}});
  if (leader == nullptr) return api::no_offset_text(topic, static_cast<std::size_t>(partition)) + '\n';
  const std::optional<Offset> offset = wire::offset_at_time(world, *leader, unix_ms);
  return offset ? fmt::format("{}:{}:{}\n", topic, partition, offset->v) : "";
}

void run_get_offsets(Run& run, const ToolOptions& options) {
  const std::string time = options.value("time").value_or("latest");
  std::int64_t unix_ms = -1;
  if (!RE2::FullMatch(time, "-1|-2|latest|earliest") && !RE2::FullMatch(time, R"((\d+))", &unix_ms))
    throw ParseFault{english("console.shell.unsupported_argument"_msg, "--time", time) +
                     english("console.tool.instead"_msg, "kafka-get-offsets --time latest")};
  for (const auto& [topic, partitions] : partitions_to_query(run.world(), options)) {
    const Arguments lines = lines_of(or_refuse(list_offsets(run.world(), topic, time == "-2" || time == "earliest")));
    for (const std::int32_t i : partitions)
      run.print(unix_ms < 0 ? lines.at(static_cast<std::size_t>(i)) + '\n' : offset_line_at(run.world(), topic, i, unix_ms));
  }
}

void run_consumer_groups(Run& run, const ToolOptions& options) {
  if (options.is_given("delete") || options.is_given("reset-offsets"))
    options.action({"list", "describe", "delete", "reset-offsets"},
                   "Command must include exactly one action: --list, --describe, --delete, --reset-offsets");
  if (options.is_given("delete")) return run_groups_deletion(run, options);
  if (options.is_given("reset-offsets")) return run_offsets_reset(run, options);
  run.print(run_common(run, options));
}

/// A tool with --zookeeper reads from ZooKeeper, and not from the brokers. A change gets the controller's error.
void check_zookeeper_runs(const World& world, const ToolOptions& options) {
  const bool reads = options.is_given("list") || options.is_given("describe") || options.is_given("verify");
  if (reads && options.is_given("zookeeper") && world.zookeeper.exists && !world.zookeeper.runs)
    throw ParseFault{english("console.tool.no_zookeeper"_msg)};
}

/// Only a host that is named after a service tells which broker an address means.
void warn_of_bootstrap_servers(Run& run, const ToolOptions& options) {
  const std::string list = options.value("bootstrap-server").value_or(options.value("broker-list").value_or(""));
  const auto is_down = [&run](const std::string& address) {
    const nodes::Nodes found = nodes::nodes_named(run, address.substr(0, address.find(':')));
    return !found.empty() && all_of(found, [&run](const nodes::Node& node) { return !node.is_guess && nodes::is_down(run, node); });
  };
  if (!list.empty() && all_of(split_list(list), is_down) && tool_reaches_broker(run.world()))
    run.warn(english("console.tool.bootstrap_down"_msg, list));
}

void run_dump_log(Run& run, const ToolOptions& options) {
  const bool is_deep = options.has("deep-iteration");
  const DumpDepth depth = options.has("print-data-log") ? DumpDepth::payloads : is_deep ? DumpDepth::records : DumpDepth::batches;
  for (const std::string& path : split_list(options.required("files"))) {
    std::string folder;
    std::string partition;
    Offset base;
    if (!RE2::FullMatch(path, R"((.*[/\\])?([^/\\]+-\d+)[/\\](\d+)\.log)", &folder, &partition, &base.v))
      throw ParseFault{english("console.tool.segment_path"_msg)};
    const Slot slot = or_refuse(find_partition(run.world(), read_partition(partition)));
    BrokerId broker = node_named(run, run.context().container.empty() ? folder : run.context().container);
    if (broker == kNoBroker) {
      broker = run.world().meta.partition(slot).last_leader;
      run.say(english("console.tool.leader_replica"_msg, broker.v));
    }
    run.print(fmt::format("Dumping {}\n{}", path, or_refuse(dump_segment(run.world(), broker, slot, base, depth))));
  }
}

void run_metadata_quorum(Run& run, const ToolOptions& options) {
  options.action({"describe"}, "kafka-metadata-quorum needs `describe`");
  const bool shows_status =
      options.action({"status", "replication"}, "One of --status or --replication must be specified with describe sub-command") ==
      "status";
  run.print(or_refuse(describe_quorum(run.world(), shows_status)));
}

}  // namespace

void run_kafka_tool(Run& run, const ToolSyntax& tool, const Arguments& arguments) {
  static const std::map<std::string_view, std::function<void(Run&, ToolOptions&)>> kRunners{
      {"topics", run_topics},
      {"configs", run_configs},
      {"get-offsets", run_get_offsets},
      {"consumer-groups", run_consumer_groups},
      {"reassign-partitions", run_reassignment},
      {"dump-log", run_dump_log},
      {"metadata-quorum", run_metadata_quorum},
      {"console-producer", run_console_producer},
      {"console-consumer", run_console_consumer},
      {"producer-perf-test", run_perf_test}};
  const Preset& preset = run.world().preset;
  if (is_among(arguments, "--version")) return run.print((preset.tools.empty() ? preset.name : preset.tools) + '\n');
  std::vector<Word> words;
  words.reserve(arguments.size());
  for (const std::string& text : arguments) words.push_back({text, text.find('=')});
  ToolOptions options(tool, words);
  check_versions(run, options);
  check_zookeeper_runs(run.world(), options);
  warn_of_bootstrap_servers(run, options);
  // The other tools ask through commands, which make the same check.
  if (const Status reached = tool_reaches_broker(run.world());
      !reached && !options.is_given("zookeeper") && RE2::FullMatch(std::string(tool.name), "consumer-groups|get-offsets|configs"))
    throw ParseFault{reached.error().text.english()};
  for (const char* option : {"reassignment-json-file", "topics-to-move-json-file"}) {
    if (options.is_given(option) && !options.is_given("list") && !options.required(option).starts_with('{'))
      options.replace(option, std::string(trim(run.file(options.required(option)))));
  }
  if (const auto runner = kRunners.find(tool.name); runner != kRunners.end()) {
    runner->second(run, options);
  } else {
    run.print(run_common(run, options));
  }
  for (const std::string& option : options.unused()) run.warn(english("console.tool.no_effect"_msg, "--" + option));
}

}  // namespace hw::scenario::terminal
