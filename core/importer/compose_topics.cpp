// The console's shell refuses what it cannot run exactly. An init script is only searched, because most of it waits for the
// brokers with `until`, `nc` or `cub`.
#include "core/importer/compose_topics.h"

#include <re2/re2.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string_view>
#include <utility>

#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/console/lines/parse_line.h"
#include "core/console/tools/tool_options.h"
#include "core/importer/pieces.h"

namespace hw::importer::compose {
namespace {

using Statement = std::vector<std::string>;

constexpr int kScriptDepthMax = 8;
constexpr int kStatementsMax = 20000;
constexpr std::size_t kWordBytesMax = std::size_t{1} << 16U;

/// Splits at blanks and at the shell's separators, and removes quotes, comments and redirections.
std::vector<Statement> statements_of(const std::string& script) {
  static const RE2 kSkipped(R"((?:[ \t]|\\\s|#[^\n]*|[\d&]?>>?\s*&?[^\s;&|]+)+)");
  static const RE2 kSeparator(R"([\n;&|]+)");
  static const RE2 kPart(R"re('([^']*)'|"((?:[^"\\]|\\(?s:.))*)"|\\(\S)|([^\s;&|'"\\>]+))re");
  std::vector<Statement> statements(1);
  re2::StringPiece rest(script);
  while (!rest.empty()) {
    if (RE2::Consume(&rest, kSkipped)) continue;
    if (RE2::Consume(&rest, kSeparator)) {
      statements.emplace_back();
      continue;
    }
    const std::size_t before = rest.size();
    std::string& word = statements.back().emplace_back();
    for (std::string single, quoted, escaped, plain; RE2::Consume(&rest, kPart, &single, &quoted, &escaped, &plain);) {
      RE2::GlobalReplace(&quoted, R"(\\(["$\\]))", "\\1");
      word.append(single).append(quoted).append(escaped).append(plain);
    }
    // A quote that is never closed becomes a word, which no tool accepts.
    if (rest.size() == before) {
      word = rest[0];
      rest.remove_prefix(1);
    }
  }
  return statements;
}

class ScriptSearch {
 public:
  explicit ScriptSearch(const Variables& environment) {
    for (const auto& [name, value] : environment) variables_[name] = value.text;
  }

  void search(const std::vector<Statement>& statements, std::size_t begin, std::size_t end, int depth) {
    for (std::size_t i = begin; i < end; ++i) {
      if (++steps_ > kStatementsMax || depth > kScriptDepthMax) {
        found.is_complete = false;
        return;
      }
      const Statement words = without_keywords(statements[i]);
      if (words.size() < 3 || words[0] != "for" || words[2] != "in") {
        search_statement(words, depth);
        continue;
      }
      const std::size_t done = end_of_loop(statements, i, end);
      for (const std::string& value : loop_values(words)) {
        variables_[words[1]] = value;
        search(statements, i + 1, done, depth + 1);
      }
      i = done;
    }
  }

  WantedTopics found;

 private:
  static Statement without_keywords(Statement words) {
    static const RE2 kKeyword(R"(do|then|else|export|[({])");
    while (!words.empty() && RE2::FullMatch(words.front(), kKeyword)) words.erase(words.begin());
    return words;
  }

  static std::size_t end_of_loop(const std::vector<Statement>& statements, std::size_t first, std::size_t end) {
    int open = 0;
    for (std::size_t i = first; i < end; ++i) {
      const Statement words = without_keywords(statements[i]);
      if (words.empty()) continue;
      open += words[0] == "for" || words[0] == "while" || words[0] == "until" ? 1 : words[0] == "done" ? -1 : 0;
      if (open == 0) return i;
    }
    return end;
  }

  /// A list that is not known becomes one unknown value, so that no part of it passes for a name.
  std::vector<std::string> loop_values(const Statement& loop) const {
    std::string list;
    for (std::size_t i = 3; i < loop.size(); ++i) list += expanded(loop[i]) + ' ';
    std::ranges::replace(list, '\n', ' ');
    return list.find_first_of("$`{*") == std::string::npos ? columns_of(list) : std::vector<std::string>{"${?}"};
  }

  std::string expanded(const std::string& word) const {
    static const RE2 kVariable(R"(([^$]*)(\$(?:(\w+)|\{(\w+)(?::?-([^}$]*))?\})))");
    std::string out;
    re2::StringPiece rest(word);
    for (std::string before, whole, plain, braced, fallback;
         out.size() < kWordBytesMax && RE2::Consume(&rest, kVariable, &before, &whole, &plain, &braced, &fallback);) {
      const auto value = variables_.find(plain + braced);
      // The arguments of a function are not followed, so their defaults say nothing.
      const bool has_default = !fallback.empty() && !RE2::FullMatch(braced, R"(\d+)");
      out += before + (value != variables_.end() ? value->second : has_default ? fallback : whole);
    }
    return out + std::string(rest.data(), rest.size());
  }

  void search_statement(const Statement& words, int depth) {
    static const RE2 kChanges("configs|acls|console-producer|producer-perf-test|reassign-partitions");
    if (words.empty() || words[0] == "echo" || words[0] == "printf") return;
    if (std::string name, value; RE2::FullMatch(words[0], R"((?s)(\w+)=(.*))", &name, &value)) {
      variables_[name] = expanded(value);
      if (words.size() == 1) return;
    }
    for (std::size_t i = 0; i < words.size(); ++i) {
      if (words[i].find_first_of(" \t\n") != std::string::npos) {
        const std::vector<Statement> inner = statements_of(words[i]);
        search(inner, 0, inner.size(), depth + 1);
        continue;
      }
      const std::string program = expanded(words[i]);
      const std::string tool = program.contains("kafka-") ? scenario::tool_name(program) : "";
      if (tool == "topics") return take_call({words.begin() + static_cast<std::ptrdiff_t>(i) + 1, words.end()});
      if (RE2::FullMatch(tool, kChanges) && !is_among(found.skipped_tools, "kafka-" + tool))
        found.skipped_tools.push_back("kafka-" + tool);
    }
    // Some other program, or a variable that holds the tool with its options.
    if (is_among(words, "--create") || (is_among(words, "topic") && is_among(words, "create"))) found.is_complete = false;
  }

  void take_call(const Statement& arguments) {
    static const RE2 kConnection("--(?:bootstrap-server|zookeeper|command-config)(=.*)?");
    if (!is_among(arguments, "--create")) {
      const bool only_reads = is_among(arguments, "--list") || is_among(arguments, "--describe");
      if (!only_reads && !is_among(found.skipped_tools, "kafka-topics")) found.skipped_tools.emplace_back("kafka-topics");
      return;
    }
    std::string line = "kafka-topics --bootstrap-server localhost:9092";
    for (std::size_t i = 0; i < arguments.size(); ++i) {
      if (std::string value; RE2::FullMatch(arguments[i], kConnection, &value)) {
        i += value.empty() ? 1 : 0;
      } else {
        line += ' ' + shell_word(expanded(arguments[i]));
      }
    }
    const Result<Command> command = scenario::parse_command(line);
    const auto* topic =
        command && line.find_first_of("$`") == std::string::npos ? get_if<cmd::TopicCreate>(&command.value()) : nullptr;
    if (topic != nullptr) found.topics.push_back(*topic);
    found.is_complete = found.is_complete && topic != nullptr;
  }

  std::map<std::string, std::string> variables_;
  int steps_ = 0;
};

}  // namespace

WantedTopics topics_of_variable(const Variables& variables) {
  static const RE2 kTopic(R"(([^:\s]+):(\d+):(\d+)(?::([\w,]*))?)");
  const auto list = variables.find("KAFKA_CREATE_TOPICS");
  if (list == variables.end()) return {};
  const auto separator = variables.find("KAFKA_CREATE_TOPICS_SEPARATOR");
  std::string text = list->second.text;
  // A separator that is white space has been trimmed, and "$'\n'" is the documented way to write a line break.
  const bool is_blank = separator != variables.end() && RE2::FullMatch(separator->second.text, R"(\s*|\$'\s*(\\n)?'|\$' ')");
  const char sign = separator == variables.end() ? ',' : is_blank ? '\n' : separator->second.text.front();
  if (is_blank) std::ranges::replace(text, ' ', '\n');
  WantedTopics wanted;
  for (const std::string_view item : split_at(text, sign)) {
    if (trim(item).empty()) continue;
    cmd::TopicCreate topic;
    std::int64_t partitions = 0;
    std::int64_t replicas = 0;
    std::string policy;
    if (!RE2::FullMatch(std::string(trim(item)), kTopic, &topic.name, &partitions, &replicas, &policy)) {
      wanted.is_complete = false;
      continue;
    }
    topic.partitions = partitions;
    topic.replication = replicas;
    if (!policy.empty()) topic.settings["cleanup.policy"] = policy;
    wanted.topics.push_back(std::move(topic));
  }
  return wanted;
}

WantedTopics topics_of_command(const Service& service) {
  ScriptSearch search(service.variables());
  search.search({service.command()}, 0, 1, 0);
  return std::move(search.found);
}

}  // namespace hw::importer::compose
