#include "core/scenario/play/expected_output.h"

#include <cstddef>

#include "core/base/printable.h"
#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/base/text_lines.h"
#include "core/console/lines/parse_line.h"
#include "core/console/paste/command_input.h"
#include "core/language/reader.h"
#include "core/scenario/play/play.h"
#include "core/system/output_file.h"

namespace hw::scenario {
namespace {

/// The lines of a block that holds `output`. Output that would end a plain block goes between doubled separators.
std::vector<std::string> block_lines(const std::string& output) {
  if (output.empty()) return {};
  std::vector<std::string> lines = split_list(printable_lines(output), '\n');
  const auto ends_block = [](const std::string& line) { return with_plain_spaces(line).empty() || is_markdown_fence(line); };
  if (is_output_separator(lines.front()) || any_of(lines, ends_block)) {
    lines.insert(lines.begin(), "----");
    lines.insert(lines.end(), {"----", "----"});
  }
  return lines;
}

/// Replaces the block of `step`. The new lines get the timestamp, indentation and line end of its separator.
void replace_block(std::vector<TextLine>& lines, const ScenarioStep& step, const std::string& output) {
  TextLine& separator = lines[step.block_begin - 1];
  // Only the last line of a file has no end, and a separator is never the first line.
  if (separator.end.empty()) separator.end = lines[step.block_begin - 2].end;
  const std::string plain = with_plain_spaces(separator.text);
  const std::string prefix = plain.substr(0, plain.size() - trim(without_log_timestamp(plain)).size());
  std::vector<TextLine> block;
  for (const std::string& line : block_lines(output)) block.push_back({line.empty() ? line : prefix + line, separator.end});
  const auto begin = lines.begin() + static_cast<std::ptrdiff_t>(step.block_begin);
  const auto end = lines.begin() + static_cast<std::ptrdiff_t>(step.block_end);
  lines.insert(lines.erase(begin, end), block.begin(), block.end());
}

bool is_own_command(const std::string& line) {
  const Result<std::vector<Command>> commands = parse_line(line);
  return commands.ok() && !holds_alternative<cmd::Terminal>(commands.value().front());
}

/// Without a blank line after a block, the next commands are part of it, and recording would delete them.
bool swallows_commands(const std::string& expected, const std::string& output) {
  const std::vector<std::string> lines = split_list(expected, '\n');
  const std::vector<std::string> printed = split_list(output, '\n');
  // Some lines print commands, such as `docker stop` and `why`.
  return (any_of(lines, is_output_separator) && none_of(printed, is_output_separator)) ||
         (any_of(lines, is_own_command) && none_of(printed, is_own_command));
}

bool reads_back(const Scenario& scenario, const std::string& bytes, const std::vector<std::string>& outputs) {
  const Result<Scenario> again = parse_scenario(scenario.name, bytes);
  if (!again.ok() || again.value().steps.size() != outputs.size()) return false;
  for (std::size_t i = 0; i < outputs.size(); ++i) {
    const ScenarioStep& step = again.value().steps[i];
    if (step.text != scenario.steps[i].text || (step.expected && !output_matches(*step.expected, outputs[i]))) return false;
  }
  return true;
}

}  // namespace

bool is_output_separator(std::string_view line) {
  const std::string plain = with_plain_spaces(line);
  const std::string_view text = trim(plain);
  if (text == "----") return true;
  const bool has_typographic_dash = text.find_first_not_of('-') != std::string_view::npos;
  if (!has_typographic_dash || text.size() > 12) return false;
  const std::string dashes = clean_command(text);
  return dashes.size() >= 2 && dashes.size() <= 4 && dashes.find_first_not_of('-') == std::string::npos;
}

std::string comparable_output(std::string_view text) {
  std::string out;
  for (const std::string& line : split_list(text, '\n')) out.append(with_plain_spaces(line)).append("\n");
  out.pop_back();
  return out;
}

bool output_matches(std::string_view expected, std::string_view actual) {
  return expected == actual || comparable_output(expected) == comparable_output(printable_lines(actual));
}

Status record_outputs(const Scenario& scenario, const std::vector<std::string>& outputs) {
  std::vector<std::size_t> outdated;
  for (std::size_t i = scenario.steps.size(); i-- > 0;) {
    if (scenario.steps[i].expected && !output_matches(*scenario.steps[i].expected, outputs[i])) outdated.push_back(i);
  }
  if (outdated.empty()) return Done{};
  for (const std::size_t i : outdated) {
    const ScenarioStep& step = scenario.steps[i];
    if (swallows_commands(step.expected.value_or(""), outputs[i]))
      return Error{ErrorCode::INVALID_REQUEST, english("console.play.error.block_has_commands"_msg, scenario.name, step.line)};
  }
  const Result<std::string> bytes = read_text_file(scenario.name);
  if (!bytes.ok()) return bytes.error();
  const Result<Scenario> current = parse_scenario(scenario.name, bytes.value());
  if (!current.ok() || current.value().lines != scenario.lines) {
    return Error{ErrorCode::INVALID_REQUEST, english("console.play.error.file_changed"_msg, scenario.name)};
  }
  TextLines file = read_text_lines(scenario.name, bytes.value(), kMaxScenarioLines).value();
  // From the last block to the first, so that the line numbers of the others stay valid.
  for (const std::size_t i : outdated) replace_block(file.lines, scenario.steps[i], outputs[i]);
  const std::string recorded = encode_text_lines(file);
  if (!reads_back(scenario, recorded, outputs)) {
    return Error{ErrorCode::INVALID_REQUEST, english("console.play.error.cannot_record"_msg, scenario.name)};
  }
  return os::replace_file(scenario.name, recorded);
}

}  // namespace hw::scenario
