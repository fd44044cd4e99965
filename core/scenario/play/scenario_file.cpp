// Reading scenario files.
#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/api/imported.h"
#include "core/console/lines/parse_line.h"
#include "core/scenario/play/link.h"
#include "core/console/paste/command_input.h"
#include "core/base/secret_lines.h"
#include "core/base/strings.h"
#include "core/base/text_lines.h"
#include "core/base/words.h"
#include "core/scenario/play/expected_output.h"
#include "core/scenario/play/play.h"
#include "core/console/tools/tool_call.h"

namespace hw::scenario {
namespace {

constexpr std::uintmax_t kLargestFile = 64u << 20;
// So many faults are shown, and so many looked for: whatever has more is no scenario.
constexpr std::size_t kMostFaults = 20, kFaultsLookedFor = 1000;

Error fault(Text text) { return Error{ErrorCode::INVALID_REQUEST, std::move(text)}; }

/// Reads steps out of the lines; collects a sentence for each fault.
class FileParser {
 public:
  FileParser(Scenario& scenario, const std::vector<TextLine>& source)
      : scenario_(scenario), lines_(scenario.lines), source_(source), lesson_(scenario, [this](std::size_t line, std::string text) { say(line, text); }) {}

  std::vector<std::string> run() {
    for (std::size_t i = 0; i < lines_.size() && faults_.size() < kFaultsLookedFor;) {
      const std::string line = clean_command(lines_[i]);
      if (is_markdown_fence(line)) in_fence_ = !in_fence_;
      if (line.empty() || line[0] == '#' || is_markdown_fence(line)) {
        if (is_commented_command(line)) scenario_.commented_commands.push_back(i + 1);
        ++i;
        continue;
      }
      if (line[0] == '@' && !to_lower(line).starts_with("@echo ")) {
        i = scenario_.spans[i] = lesson_.directive(i);
        continue;
      }
      if (is_rule(i)) {
        say(i, "---- must follow a command");
        i = end_of_block(i + 1);
        continue;
      }
      i = scenario_.spans[i] = read_step(i);
      lesson_.command();
    }
    lesson_.finish();
    return std::move(faults_);
  }

 private:
  void say(std::size_t line, std::string_view text) { faults_.push_back(fmt::format("{}:{}: {}", scenario_.name, line + 1, text)); }

  bool is_rule(std::size_t i) const { return i < lines_.size() && is_output_separator(lines_[i]); }

  std::size_t end_of_block(std::size_t i) const {
    while (i < lines_.size() && !lines_[i].empty() && !(in_fence_ && is_markdown_fence(lines_[i]))) ++i;
    return i;
  }

  std::size_t read_step(std::size_t i) {
    ScenarioStep step;
    step.line = i + 1;
    // A file has no second terminal, so our own commands run at a console producer's prompt, unless ">" precedes them.
    CommandJoiner plain;
    const bool is_command = joiner_.at_prompt() && !lines_[i].starts_with('>') && parse_tool_call(lines_[i]).ok();
    CommandJoiner& joiner = is_command && !joiner_.is_in_block() ? plain : joiner_;
    std::optional<std::string> text = joiner.add(source_[i++].text, is_command);
    while (!text) text = i < lines_.size() && !is_rule(i) ? joiner.add(source_[i++].text) : joiner.finish();
    step.text = std::move(*text);
    Result<std::vector<Command>> commands = parse_file_line(step.text);
    // Before a cluster, the file may be no scenario at all. A lesson must run whole.
    if (!commands && has_cluster_ && !scenario_.lesson && names_other_program(step.text))
      commands = std::vector<Command>{cmd::Terminal{step.text}};
    has_cluster_ = has_cluster_ || (commands && holds_alternative<cmd::CreateCluster>(commands.value().front()));
    if (commands.ok()) step.commands = std::move(commands.value());
    else say(step.line - 1, redact_echoes(commands.error().text.english(), secret_tail(step.text)));
    if (is_rule(i)) i = read_block(i + 1, step);
    scenario_.steps.push_back(std::move(step));
    return i;
  }

  /// Line `i` of the output under the ---- at line `rule`, without the timestamp and the indentation that this ---- has.
  std::string expected_line(std::size_t i, std::size_t rule) const {
    const bool has_prefix = lines_[rule].find_first_of(" \t") == 0 || with_plain_spaces(source_[rule].text) != lines_[rule];
    if (!has_prefix) return source_[i].text;
    const std::size_t indentation = std::min(lines_[rule].find_first_not_of(" \t"), lines_[i].find_first_not_of(" \t"));
    return lines_[i].substr(std::min(indentation, lines_[i].size()));
  }

  std::size_t read_block(std::size_t begin, ScenarioStep& step) {
    step.block_begin = begin;
    std::size_t first = begin, last = begin;
    if (is_rule(begin)) {
      first = begin + 1;
      for (last = first; last + 1 < lines_.size() && !(is_rule(last) && is_rule(last + 1));) ++last;
      if (last + 1 >= lines_.size()) {
        say(begin, "this double ---- has no closing double ----");
        return lines_.size();
      }
      step.block_end = last + 2;
    } else {
      last = step.block_end = end_of_block(begin);
    }
    std::string text;
    for (std::size_t k = first; k < last; ++k) text += (k == first ? "" : "\n") + expected_line(k, begin - 1);
    step.expected = std::move(text);
    return step.block_end;
  }

  Scenario& scenario_;
  const std::vector<std::string>& lines_;
  const std::vector<TextLine>& source_;  // The same lines as they are in the file, where text in quotes is unchanged.
  bool in_fence_ = false;
  bool has_cluster_ = false;
  CommandJoiner joiner_;
  LessonReader lesson_;
  std::vector<std::string> faults_;
};

}  // namespace

Result<std::string> read_text_file(const std::string& path) {
  std::error_code error;
  const std::filesystem::file_status status = std::filesystem::status(path, error);
  if (status.type() == std::filesystem::file_type::not_found) return fault(Text::of("scenario.file.not_found"_msg, path));
  if (std::filesystem::is_directory(status)) return fault(Text::of("scenario.file.is_directory"_msg, path));
  if (std::filesystem::is_regular_file(status)) {
    const std::uintmax_t size = std::filesystem::file_size(path, error);
    if (!error && size > kLargestFile)
      return fault(Text::of("scenario.file.too_large"_msg, path, size, kLargestFile));
  }
  errno = 0;
  std::ifstream file(path, std::ios::binary);
  if (!file) return fault(Text::of("scenario.file.cannot_open"_msg, path, std::strerror(errno)));
  std::string text;
  std::string buffer(1 << 16, '\0');
  while (file.read(buffer.data(), static_cast<std::streamsize>(buffer.size())), file.gcount() > 0) {
    text.append(buffer, 0, static_cast<std::size_t>(file.gcount()));
    // A pipe or a device tells no size beforehand.
    if (text.size() > kLargestFile) return fault(Text::of("scenario.file.exceeds_limit"_msg, path, kLargestFile));
  }
  if (file.bad()) return fault(Text::of("scenario.file.cannot_read"_msg, path, std::strerror(errno)));
  return text;
}

std::string first_bytes_of(const std::string& path, std::size_t most) {
  std::error_code error;
  if (!std::filesystem::is_regular_file(path, error)) return {};
  std::string bytes(most, '\0');
  std::ifstream file(path, std::ios::binary);
  file.read(bytes.data(), std::ssize(bytes));
  bytes.resize(static_cast<std::size_t>(file.gcount()));
  return bytes;
}

Result<Scenario> parse_scenario(std::string name, std::string_view text, bool continues_a_cluster) {
  Scenario scenario;
  scenario.continues_a_cluster = continues_a_cluster;
  scenario.name = std::move(name);
  const Result<TextLines> file = read_text_lines(scenario.name, text, kMaxScenarioLines);
  if (!file.ok()) return file.error();
  for (const TextLine& line : file.value().lines) scenario.lines.emplace_back(without_log_timestamp(with_plain_spaces(line.text)));
  std::vector<std::string> faults = FileParser(scenario, file.value().lines).run();
  if (faults.empty()) return scenario;
  const std::size_t more = faults.size() > kMostFaults ? faults.size() - kMostFaults : 0;
  faults.resize(faults.size() - more);
  if (more > 0)
    faults.push_back(fmt::format("{}: {}{} more errors", scenario.name, more + kMostFaults >= kFaultsLookedFor ? "at least " : "", more));
  return fault(fmt::format("{}", fmt::join(faults, "\n")));
}

Result<std::string> read_file_or_link(const std::string& path) { return api::is_link(path) ? api::read_link(path) : read_text_file(path); }

Result<Scenario> load_scenario(const std::string& path) {
  Result<std::string> text = read_file_or_link(path);
  if (!text.ok()) return text.error();
  const std::string name = api::is_link(path) ? "link" : path;
  if (api::is_link(path) && api::holds_session(text.value())) return fault(english("console.error.session_link"_msg));
  if (api::holds_session(text.value())) return fault(fmt::format("{}:1: this file is not a scenario. If it is a session, open it in the window, "
                                                                 "which can save it as a scenario", name));
  Result<Scenario> scenario = parse_scenario(name, text.value());
  return scenario || !api::is_compose_path(path) ? scenario : fault(english("console.error.compose_is_no_scenario"_msg, name));
}

}  // namespace hw::scenario
