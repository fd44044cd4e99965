#include "core/verify/fault_script.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <filesystem>
#include <sstream>
#include <utility>

#include "core/base/embedded.h"
#include "core/base/printable.h"
#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/base/text_lines.h"
#include "core/console/lines/parse_line.h"
#include "core/console/paste/command_input.h"
#include "core/language/command_text.h"
#include "core/scenario/play/play.h"
#include "core/verify/traffic.h"

namespace hw::verify {
namespace {

constexpr std::size_t kFaultLinesMax = 10000;

Error invalid_fault(std::string text) { return {ErrorCode::INVALID_REQUEST, std::move(text)}; }

/// Values with which a line's syntax can be checked before any traffic exists.
const Variables& example_variables() {
  static const Variables examples{
      {"topic", "t"},  {"partition", "t-0"}, {"leader", "1"},  {"follower1", "2"},         {"follower2", "3"},
      {"other1", "2"}, {"other2", "3"},      {"broker1", "1"}, {"broker2", "2"},           {"broker3", "3"},
      {"client", "c"}, {"group", "g"},       {"rule", "1"},    {"group_coordinator", "1"}, {"transaction_coordinator", "1"}};
  return examples;
}

template <class Enum, class Row, std::size_t N>
Result<Enum> read_choice(const std::array<Row, N>& rows, const std::string& word) {
  std::array<std::string_view, N> words;
  std::ranges::transform(rows, words.begin(), &Row::word);
  const auto found = std::ranges::find(words, word);
  if (found != words.end()) return static_cast<Enum>(found - words.begin());
  return invalid_fault(fmt::format("expected one of {}, but found '{}'", fmt::join(words, ", "), printable(word)));
}

Status read_await_option(const std::string& word, FaultStep& step) {
  const std::string value = word.substr(word.find('=') + 1);
  if (word == "optional") {
    step.optional = true;
  } else if (word == "weakest") {
    step.weakest = true;
  } else if (word == "writes") {
    step.writes = true;
  } else if (word == "hold") {
    step.hold = true;
  } else if (word.starts_with("timeout=")) {
    const Result<Duration> timeout = scenario::parse_duration(value);
    if (!timeout) return timeout.error();
    step.timeout = timeout.value();
  } else if (word.starts_with("count=")) {
    const auto [end, error] = std::from_chars(value.data(), value.data() + value.size(), step.count);
    if (error != std::errc() || end != value.data() + value.size() || step.count < 1)
      return invalid_fault("count= takes a whole number of at least 1");
  } else {
    return invalid_fault(
        fmt::format("unknown option '{}' (expected: count=N, timeout=10s, optional, hold, weakest, writes)", printable(word)));
  }
  return Done{};
}

Status read_await(std::string word, std::istringstream& words, FaultStep step, FaultScript& script) {
  const Result<Trigger> trigger = read_choice<Trigger>(kTriggers, word);
  if (!trigger) return trigger.error();
  step.kind = FaultStep::Kind::await;
  step.trigger = trigger.value();
  while (words >> word) {
    if (Status read = read_await_option(word, step); !read) return read;
  }
  if (step.weakest && (step.count > 1 || step.trigger != Trigger::produce)) return invalid_fault("weakest applies to one produce");
  if (step.writes && (step.count > 1 || step.trigger != Trigger::traffic)) return invalid_fault("writes applies to one traffic");
  if (step.hold && (step.count > 1 || step.trigger == Trigger::failure || step.trigger == Trigger::join))
    return invalid_fault("hold applies to one produce, fetch, traffic or commit");
  script.steps.push_back(step);
  return Done{};
}

Status read_directive(const std::string& line, FaultStep step, FaultScript& script) {
  std::istringstream words(to_lower(line.substr(0, line.find('#'))));
  std::string directive;
  std::string word;
  words >> directive >> word;
  if (directive == "@needs") {
    const Result<Need> need = read_choice<Need>(kNeeds, word);
    if (!need) return need.error();
    script.needs.insert(need.value());
    return words >> word ? Status(invalid_fault("@needs takes one word. Use a line for each")) : Done{};
  }
  if (directive == "@restart") {
    step.kind = FaultStep::Kind::restart;
    step.drop = word == "drop";
    script.steps.push_back(step);
    return word.empty() || (step.drop && !(words >> word)) ? Status(Done{}) : invalid_fault("@restart takes only the word drop");
  }
  if (directive == "@await") return read_await(word, words, std::move(step), script);
  if (directive == "@may-stop") {
    script.may_stop = true;
  } else if (directive == "@release" || directive == "@burst") {
    step.kind = directive == "@release" ? FaultStep::Kind::release : FaultStep::Kind::burst;
    script.steps.push_back(step);
  } else if (directive == "@outage") {
    step.kind = FaultStep::Kind::outage;
    script.steps.push_back(step);
  } else {
    return invalid_fault(fmt::format(
        "unknown directive '{}' (expected: @needs, @await, @release, @burst, @restart, @outage, @may-stop)", printable(directive)));
  }
  return word.empty() ? Status(Done{}) : invalid_fault(directive + " takes no arguments");
}

Status read_fault_command(const std::string& line, FaultStep step, FaultScript& script) {
  const Result<std::string> example = substitute(line, example_variables());
  if (!example) return invalid_fault(fmt::format("unknown variable ${}", example.error().text));
  const Result<std::vector<Command>> commands = scenario::parse_line(example.value());
  if (!commands) return commands.error();
  const Command& first = commands.value().front();
  if (holds_alternative<cmd::CreateCluster>(first) || holds_alternative<cmd::Listen>(first))
    return invalid_fault("a fault runs on the cluster that `verify` has started. Remove this line");
  step.command = line;
  script.steps.push_back(std::move(step));
  return Done{};
}

/// "03-leader-killed.hw" has the name "leader-killed". The number only sets the order.
std::string fault_name(const std::string& path) {
  std::string name = std::filesystem::path(path).stem().string();
  const std::size_t digits = name.find_first_not_of("0123456789");
  if (digits > 0 && digits != std::string::npos && name[digits] == '-' && digits + 1 < name.size()) name.erase(0, digits + 1);
  return name;
}

}  // namespace

bool FaultScript::restarts_application() const {
  return any_of(steps, [](const FaultStep& step) { return step.kind == FaultStep::Kind::restart; });
}

bool FaultScript::has_outage() const {
  return any_of(steps, [](const FaultStep& step) { return step.kind == FaultStep::Kind::outage; });
}

Result<std::string> substitute(const std::string& line, const Variables& variables) {
  std::string out;
  for (std::size_t at = 0; at < line.size();) {
    const std::size_t end = std::min(line.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_", at + 1), line.size());
    if (line[at] != '$' || end == at + 1) {
      out += line[at++];
      continue;
    }
    const std::string name = line.substr(at + 1, end - at - 1);
    const auto found = variables.find(name);
    if (found == variables.end()) return invalid_fault(name);
    out += found->second;
    at = end;
  }
  return out;
}

Result<FaultScript> parse_fault(const std::string& path, std::string_view text) {
  const Result<TextLines> file = read_text_lines(path, text, kFaultLinesMax);
  if (!file) return file.error();
  FaultScript script{.name = fault_name(path)};
  const std::vector<TextLine>& lines = file.value().lines;
  const auto plain = [&lines](std::size_t i) { return std::string(without_log_timestamp(with_plain_spaces(lines[i].text))); };
  for (std::size_t next = 0; next < lines.size();) {
    const FaultStep step{.line = next + 1};
    if (const std::string first = clean_command(plain(next)); first.starts_with('#')) {
      if (script.description.empty() && script.steps.empty()) script.description = trim(std::string_view(first).substr(1));
      ++next;
      continue;
    }
    CommandJoiner joiner;
    std::optional<std::string> joined = joiner.add(plain(next++));
    while (!joined) joined = next < lines.size() ? joiner.add(plain(next++)) : joiner.finish();
    // A `$` in a comment is not a variable.
    const std::string line(trim(without_comment(*joined)));
    if (line.empty()) continue;
    const Status read = line.starts_with('@') ? read_directive(line, step, script) : read_fault_command(line, step, script);
    if (!read) return invalid_fault(fmt::format("{}:{}: {}", path, step.line, read.error().text));
  }
  return script;
}

Result<FaultScript> load_fault(const std::string& path) {
  const Result<std::string> text = scenario::read_text_file(path);
  if (!text) return text.error();
  Result<FaultScript> script = parse_fault(path, text.value());
  if (!script) return script;
  if (!script.value().restarts_application() &&
      std::ranges::count(script.value().steps, FaultStep::Kind::command, &FaultStep::kind) == 0)
    return invalid_fault(fmt::format("{}: the file has no command, so it would inject nothing", path));
  script.value().path = path;
  return script;
}

const std::vector<FaultScript>& built_in_faults() {
  static const std::vector<FaultScript> faults = [] {
    std::vector<FaultScript> out;
    for (const auto& [name, text] : embedded_faults()) out.push_back(parse_fault(std::string(name), text).value());
    return out;
  }();
  return faults;
}

}  // namespace hw::verify
