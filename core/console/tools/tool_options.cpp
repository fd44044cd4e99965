#include "core/console/tools/tool_options.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/console/tools/topic_pattern.h"
#include "core/language/command_text.h"
#include "core/language/spelling.h"

namespace hw::scenario {
namespace {

constexpr auto kToolTable = std::to_array<ToolSyntax>({
    {"topics",
     "create delete alter describe list if-not-exists under-replicated-partitions under-min-isr-partitions at-min-isr-partitions "
     "unavailable-partitions topic= partitions= replication-factor= replica-assignment= config= bootstrap-server= command-config=",
     "zookeeper= if-exists exclude-internal topics-with-overrides"},
    {"configs",
     "alter describe entity-default broker-defaults entity-type= entity-name= add-config= delete-config= topic= broker= "
     "bootstrap-server= command-config=",
     "zookeeper= all"},
    {"leader-election", "all-topic-partitions election-type= topic= partition= bootstrap-server= command-config=", ""},
    {"reassign-partitions",
     "generate execute cancel list verify additional reassignment-json= reassignment-json-file= throttle= "
     "topics-to-move-json-file= broker-list= bootstrap-server= command-config=",
     "zookeeper= preserve-throttles"},
    {"get-offsets",
     "topic= bootstrap-server= command-config=", "broker-list= time= partitions= topic-partitions= exclude-internal-topics"},
    {"consumer-groups",
     "describe list members state verbose offsets all-groups reset-offsets dry-run execute to-earliest to-latest group= "
     "topic= to-offset= to-datetime= bootstrap-server= command-config=",
     "delete all-topics to-current shift-by= by-duration= export"},
    {"console-producer", "",
     "topic= request-required-acks= message-send-max-retries= request-timeout-ms= retry-backoff-ms= max-block-ms= "
     "timeout= sync producer-property= command-property= property= reader-property= producer.config= command-config= "
     "batch-size= max-partition-memory-bytes= max-memory-bytes= metadata-expiry-ms= compression-codec=? "
     "bootstrap-server= broker-list="},
    {"console-consumer", "",
     "topic= include= whitelist= from-beginning group= partition= offset= max-messages= timeout-ms= isolation-level= "
     "consumer-property= command-property= property= formatter-property= consumer.config= command-config= "
     "formatter= key-deserializer= value-deserializer= bootstrap-server= zookeeper="},
    {"producer-perf-test", "",
     "topic= num-records= record-size= throughput= producer-props=* command-property=* producer.config= "
     "command-config= bootstrap-server="},
    {"dump-log", "", "files= print-data-log deep-iteration"},
    {"metadata-quorum", "", "describe status replication bootstrap-server= bootstrap-controller= command-config="},
    {"preferred-replica-election", "", "bootstrap-server= zookeeper="},
});

/// What does the job of options that are not simulated. Without a line, the tool does the same if they are left out.
struct OptionAdvice {
  std::string_view tool;
  std::string_view options;
  std::string_view line;
};

constexpr auto kOptionAdvice = std::to_array<OptionAdvice>({
    {"topics", "topic-id", "kafka-topics --describe --topic TOPIC"},
    {"topics", "delete-config", "kafka-configs --alter --topic TOPIC --delete-config KEY"},
    {"topics", "disable-rack-aware", "kafka-topics --create --topic TOPIC --replica-assignment 1:2:3"},
    {"topics", "force partition-size-limit-per-response", ""},
    {"configs", "add-config-file", "kafka-configs --alter --topic TOPIC --add-config KEY=VALUE,KEY=VALUE"},
    {"configs", "group", "kafka-configs --alter --entity-type groups --entity-name GROUP --add-config KEY=VALUE"},
    {"configs", "force", ""},
    {"leader-election", "path-to-json-file", "kafka-leader-election --election-type preferred --topic TOPIC --partition N"},
    {"leader-election", "admin.config", ""},
    {"preferred-replica-election", "path-to-json-file", "elect preferred TOPIC-N"},
    {"reassign-partitions", "timeout", ""},
    {"get-offsets", "offsets max-wait-ms", ""},
    {"consumer-groups", "from-file", "kafka-consumer-groups --reset-offsets --group GROUP --topic TOPIC:N --to-offset OFFSET"},
    {"consumer-groups", "delete-offsets", "kafka-consumer-groups --delete --group GROUP"},
    {"consumer-groups", "stable empty stable,empty", "kafka-consumer-groups --list --state | grep Stable"},
    {"consumer-groups", "type", "kafka-consumer-groups --list --state"},
    {"consumer-groups", "zookeeper", "kafka-consumer-groups --bootstrap-server localhost:9092 --list"},
    {"consumer-groups", "timeout new-consumer", ""},
    {"console-producer", "reader-config line-reader", "kafka-console-producer --topic TOPIC --property parse.key=true"},
    {"console-producer", "socket-buffer-size", ""},
    {"console-consumer", "formatter-config", "kafka-console-consumer --topic TOPIC --property print.key=true"},
    {"console-consumer", "new-consumer skip-message-on-error enable-systest-events", ""},
    {"producer-perf-test", "payload-file payload-monotonic", "kafka-producer-perf-test ... --record-size 100"},
    {"producer-perf-test", "transactional-id transaction-duration-ms", "producer start P topic=TOPIC transactional.id=ID"},
    {"producer-perf-test", "print-metrics", "latency"},
    {"producer-perf-test", "reporting-interval warmup-records", ""},
    {"dump-log", "offsets-decoder", "kafka-consumer-groups --describe --all-groups"},
    {"dump-log", "transaction-log-decoder", "transactions"},
    {"dump-log", "cluster-metadata-decoder", "events"},
    {"metadata-quorum", "human-readable", ""},
});

std::string advice_for(std::string_view tool, const std::string& option) {
  const OptionAdvice* row = first_where(
      kOptionAdvice, [&](const OptionAdvice& each) { return each.tool == tool && is_among(split_at(each.options, ' '), option); });
  if (row == nullptr) return {};
  return row->line.empty() ? english("console.tool.leave_out"_msg) : english("console.tool.instead"_msg, std::string(row->line));
}

/// The name of each option, with its mark.
std::map<std::string, std::string> marks_of(std::string_view options) {
  std::map<std::string, std::string> marks;
  for (const std::string& option : split_list(options, ' ')) {
    const std::string name = option.substr(0, option.find('='));
    if (!name.empty()) marks[name] = option.substr(name.size());
  }
  return marks;
}

[[noreturn]] void refuse_option(std::string_view tool, const Word& word, const std::string& name,
                                const std::map<std::string, std::string>& marks) {
  if (!word.text.starts_with("--"))
    throw ParseFault{
        fmt::format("unexpected argument '{}' for kafka-{} (expected: an option that begins with --)", word.text, tool) +
        advice_for(tool, name)};
  std::vector<std::string> known;
  known.reserve(marks.size());
  for (const auto& mark : marks) known.push_back(mark.first);
  throw ParseFault{fmt::format("{} is not a recognized option of kafka-{} in Highwater (supported: --{})", name, tool,
                               fmt::join(known, ", --")) +
                   suggestion(name, known, "", "--") + advice_for(tool, name)};
}

/// Takes the value that follows the option at that position.
std::string next_value(std::span<const Word> words, std::size_t& at, const std::string& name) {
  if (at + 1 >= words.size() || words[at + 1].is_option()) throw ParseFault{fmt::format("Option {} requires an argument", name)};
  std::string value = words[++at].text;
  // This is Bash's way to give a text where a file is wanted: --reassignment-json-file <(echo '{...}')
  if (value == "<(echo" && at + 1 < words.size() && words[at + 1].text.ends_with(')')) {
    value = words[++at].text;
    value.pop_back();
  }
  return value;
}

}  // namespace

std::vector<std::string> tool_names() {
  std::vector<std::string> names;
  names.reserve(kToolTable.size());
  for (const ToolSyntax& tool : kToolTable) names.emplace_back(tool.name);
  return names;
}

const ToolSyntax* find_tool(std::string_view name) {
  return first_where(kToolTable, [name](const ToolSyntax& tool) { return tool.name == name; });
}

std::string tool_name(std::string_view typed) {
  std::string name = to_lower(typed.substr(typed.find_last_of("/\\") + 1));
  if (name.starts_with("kafka-")) name.erase(0, 6);
  if (name.ends_with(".sh") || name.ends_with(".bat")) name.erase(name.rfind('.'));
  return name == "reassign" ? "reassign-partitions" : name == "groups" ? "consumer-groups" : name;
}

ToolOptions::ToolOptions(const ToolSyntax& tool, std::span<const Word> words) : tool_(tool) {
  const auto simulated = marks_of(tool.simulated);
  auto marks = marks_of(tool.common);
  marks.insert(simulated.begin(), simulated.end());
  for (std::size_t i = 0; i < words.size(); ++i) {
    const Word& word = words[i];
    // Kafka's parser also takes a single hyphen.
    const std::size_t hyphens = word.text.starts_with("--") ? 2 : word.text.starts_with('-') ? 1 : 0;
    const std::string name = to_lower(word.key().substr(hyphens));
    if (!marks.contains(name) || (hyphens == 0 && tool.name != "metadata-quorum")) refuse_option(tool.name, word, name, marks);
    if (simulated.contains(name)) simulated_ = name;
    std::vector<std::string>& values = values_[name];
    const bool has_value = word.equals != std::string::npos || (i + 1 < words.size() && !words[i + 1].is_option());
    if (marks[name].empty() || (marks[name] == "=?" && !has_value)) continue;
    values.push_back(word.equals != std::string::npos ? word.value() : next_value(words, i, name));
    while (marks[name] == "=*" && i + 1 < words.size() && !words[i + 1].is_option()) values.push_back(words[++i].text);
  }
}

bool ToolOptions::has(const std::string& name) const {
  used_.insert(name);
  return is_given(name);
}

std::vector<std::string> ToolOptions::all(const std::string& name) const {
  return has(name) ? values_.at(name) : std::vector<std::string>();
}

std::optional<std::string> ToolOptions::value(const std::string& name) const {
  const std::vector<std::string> values = all(name);
  if (values.size() > 1) throw ParseFault{fmt::format("Found multiple arguments for option {}, but you asked for only one", name)};
  return values.empty() ? std::nullopt : std::optional(values.front());
}

std::string ToolOptions::required(const std::string& name) const {
  if (const std::optional<std::string> given = value(name)) return *given;
  throw ParseFault{fmt::format("Missing required argument \"[{}]\"", name)};
}

std::optional<std::int64_t> ToolOptions::integer(const std::string& name) const {
  const std::optional<std::string> text = value(name);
  if (!text) return std::nullopt;
  try {
    return read_integer(canonical_value(name, *text), name, kAnyLeast, kAnyMost);
  } catch (const ParseFault&) {
    throw ParseFault{fmt::format("Cannot parse argument '{}' of option {}", *text, name)};
  }
}

std::string ToolOptions::single_topic() const {
  const std::string pattern = required("topic");
  const std::optional<std::string> topic = topic_of_pattern(pattern);
  if (!topic) throw ParseFault{english("console.error.topic_pattern"_msg, pattern)};
  return *topic;
}

std::string ToolOptions::action(const std::vector<std::string>& actions, std::string_view otherwise) const {
  const auto is_chosen = [this](const std::string& action) { return has(action); };
  if (count_if(actions, is_chosen) != 1) throw ParseFault{std::string(otherwise)};
  return *std::ranges::find_if(actions, is_chosen);
}

void ToolOptions::exclude(const std::string& name, const std::vector<std::string>& others) const {
  for (const std::string& other : others)
    if (is_given(name) && is_given(other))
      throw ParseFault{fmt::format(R"(Option "[{}]" can't be used with option "[{}]")", other, name)};
}

std::vector<std::string> ToolOptions::unused() const {
  std::vector<std::string> names;
  for (const auto& given : values_)
    if (!used_.contains(given.first)) names.push_back(given.first);
  return names;
}

bool ToolOptions::has_variables() const {
  return any_of(values_, [](const auto& given) {
    return given.first != "bootstrap-server" &&
           any_of(given.second, [](const std::string& text) { return text.substr(0, text.size() - 1).contains('$'); });
  });
}

}  // namespace hw::scenario
