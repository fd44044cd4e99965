#include "core/console/lines/parse_line.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <cstddef>
#include <string>
#include <utility>

#include "core/base/strings.h"
#include "core/console/lines/shell_programs.h"
#include "core/console/paste/command_input.h"
#include "core/console/tools/tool_options.h"
#include "core/language/command_text.h"
#include "core/language/grammar.h"
#include "core/language/spelling.h"

namespace hw::scenario {
namespace {

constexpr std::size_t kLongestLine = 1 << 20;

/// Reads the characters of the line as they are.
Result<std::vector<Command>> parse_exact_line(std::string_view line, PastedOptions& options) {
  // An imported topic lists the replicas of all its partitions in one line, and its export must read back.
  constexpr std::size_t kLongestTopicCreate = 16 << 20;
  if (const std::size_t longest = line.starts_with("topic create ") ? kLongestTopicCreate : kLongestLine; line.size() > longest)
    return Error{ErrorCode::INVALID_REQUEST, english("console.error.line_too_long"_msg, line.size(), longest)};
  Result<std::vector<Word>> words = split_words(line);
  if (!words.ok()) return words.error();
  if (words.value().empty()) return Error{ErrorCode::INVALID_REQUEST, wording_of("console.error.empty_line"_msg)};
  try {
    if (is_tool_line(words.value())) return parse_tool_line(std::move(words.value()), options);
    Reader reader(with_canonical_settings(std::move(words.value())));
    const Word& first = *reader.peek();
    const Syntax* syntax = first.quoted ? nullptr : find_syntax(first.text);
    if (syntax == nullptr) {
      std::string text = fmt::format("unknown command '{}'", first.text.substr(0, 80));
      if (first.text == "----")
        text += wording_of("console.error.expected_output_pasted"_msg);
      else if (line.contains(" kafka-") || line.contains("/kafka-"))
        text += wording_of("console.error.text_before_tool"_msg);
      else
        text += suggestion(to_lower(first.text), command_words(), " (`help` lists the commands)");
      return Error{ErrorCode::INVALID_REQUEST, std::move(text)};
    }
    reader.next("a command");
    std::vector<Command> out;
    syntax->read(reader, out);
    return out;
  } catch (const ParseFault& fault) {
    return Error{ErrorCode::INVALID_REQUEST, fault.text};
  }
}

Result<Commands> parse_clean_line(const std::string& command, PastedOptions& options) {
  if (is_continued(command))
    return Error{ErrorCode::INVALID_REQUEST, english("console.error.unfinished_command"_msg, command.substr(command.size() - 1))};
  return parse_exact_line(command, options);
}

}  // namespace

Result<ToolCall> parse_tool_call(std::string_view line) {
  const std::string command = clean_command(line);
  PastedOptions options;
  Result<Commands> commands = parse_clean_line(command, options);
  // The error for `docker exec` says how to run the tool itself.
  if (commands.ok() ? holds_alternative<cmd::Terminal>(commands.value().front())
                    : is_shell_line(command) && !command.contains(" exec "))
    return Error{ErrorCode::INVALID_REQUEST, english("console.error.shell_needs_simulation"_msg)};
  if (!commands.ok()) return commands.error();
  return ToolCall{std::move(commands.value()), std::move(options)};
}

Result<std::vector<Command>> parse_line(std::string_view line) {
  const std::string command = clean_command(line);
  PastedOptions options;
  Result<Commands> commands = parse_clean_line(command, options);
  if (options.needs_terminal || tool_line_needs_shell(command) || (!commands.ok() && is_shell_line(command)))
    return Commands{cmd::Terminal{command}};
  return commands;
}

Result<std::vector<Command>> parse_file_line(std::string_view line) {
  // It is one of Kafka's tools, or it has a path or an option.
  static const RE2 kProgram(R"(^(?:kafka-[\w.-]+(?: |$)|[.~]*/[\w.]|[A-Za-z][\w./-]*(?: +[\w./:-]+){0,2} +--?[A-Za-z]))");
  Result<Commands> commands = parse_line(line);
  if (commands || line.size() > kLongestLine) return commands;
  const std::string command = clean_command(line);
  const Result<std::vector<Word>> words = split_words(command);
  if (!words || !RE2::PartialMatch(command, kProgram) || is_continued(command)) return commands;
  if (find_syntax(words.value().front().text) != nullptr) return commands;
  return Commands{cmd::Terminal{command}};
}

bool names_other_program(const std::string& command) {
  static const RE2 kName(R"(^([a-z][\w.+-]*)(?: |$))");
  std::string name;
  return command.size() <= kLongestLine && RE2::PartialMatch(command, kName, &name) && !is_continued(command) &&
         find_syntax(name) == nullptr && nearest(to_lower(name), command_words()).empty();
}

Result<Command> parse_command(std::string_view line) {
  // Sessions that release 0.1.0 saved have no quotes around names with characters that parse_line() replaces.
  PastedOptions options;
  Result<std::vector<Command>> commands = parse_exact_line(line, options);
  if (!commands.ok() || options.needs_terminal) commands = parse_line(line);
  if (!commands.ok()) return commands.error();
  if (commands.value().size() != 1)
    return Error{ErrorCode::INVALID_REQUEST, english("console.error.several_commands"_msg, commands.value().size())};
  return std::move(commands.value().front());
}

}  // namespace hw::scenario
