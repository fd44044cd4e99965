// The table of Kafka's tools and their options, and a reader that notices an option without an effect. Errors are ParseFaults.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "core/console/tools/tool_call.h"
#include "core/language/reader.h"

namespace hw::scenario {

/// Blanks separate the options. "=" marks one that takes a value, "=?" one that may, and "=*" one that takes several.
struct ToolSyntax {
  std::string_view name;
  /// These also work on an attached cluster.
  std::string_view common;
  std::string_view simulated;
};
/// Returns null for a tool that is not simulated.
const ToolSyntax* find_tool(std::string_view name);
/// The simulated tools, such as "topics" for kafka-topics.sh.
std::vector<std::string> tool_names();
/// The name without its folder, "kafka-" and ".sh".
std::string tool_name(std::string_view typed);

class ToolOptions {
 public:
  ToolOptions(const ToolSyntax& tool, std::span<const Word> words);

  std::string_view tool() const { return tool_.name; }
  /// Unlike the functions below, it does not count as a use of the option.
  bool is_given(const std::string& name) const { return values_.contains(name); }
  bool has(const std::string& name) const;
  std::optional<std::string> value(const std::string& name) const;
  std::string required(const std::string& name) const;
  std::optional<std::int64_t> integer(const std::string& name) const;
  std::vector<std::string> all(const std::string& name) const;
  /// The topic that --topic names, where Kafka reads it as a regular expression.
  std::string single_topic() const;
  /// Exactly one of these must be given.
  std::string action(const std::vector<std::string>& actions, std::string_view otherwise) const;
  /// Ignoring one of `others` would make the line do something that it does not say.
  void exclude(const std::string& name, const std::vector<std::string>& others) const;
  void remove(const std::string& name) { values_.erase(name); }
  void replace(const std::string& name, const std::string& value) { values_[name] = {value}; }

  std::vector<std::string> unused() const;
  /// One of ToolSyntax::simulated that was given, or empty.
  const std::string& simulated_option() const { return simulated_; }
  /// Whether a value other than an address has a shell variable.
  bool has_variables() const;

 private:
  ToolSyntax tool_;
  std::map<std::string, std::vector<std::string>> values_;
  std::string simulated_;
  // These say how to connect, and the connection exists already.
  mutable std::set<std::string> used_{"bootstrap-server", "bootstrap-controller", "broker-list", "command-config", "zookeeper"};
};

// --- kafka_tools.cpp ---
/// Whether the line is one of Kafka's own tools: `kafka-topics.sh ...`, `kt topics ...`, `topics --list`.
bool is_tool_line(const std::vector<Word>& words);
/// Reads it.
std::vector<Command> parse_tool_line(std::vector<Word> words, PastedOptions& call);
/// The commands for the common options of a tool.
std::vector<Command> commands_of_tool(const ToolOptions& options, PastedOptions& call);
/// {"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[2,3]}]}
std::vector<cmd::Reassign> read_plan(const std::string& text, PastedOptions& call);
/// "key=value", in canonical spelling.
std::pair<std::string, std::string> split_config(const std::string& text);

}  // namespace hw::scenario
