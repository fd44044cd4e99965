// The programs that make and filter text in a pipe.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <re2/re2.h>

#include <algorithm>

#include "core/base/strings.h"
#include "core/scenario/run/terminal.h"
#include "core/scenario/words/shell_programs.h"

namespace hw::scenario::terminal {
namespace {

using Flags = std::map<char, std::string>;

/// Removes the short options from the arguments, as getopt reads them. "-5" means "-n 5".
Flags take_flags(const std::string& program, Arguments& arguments, std::string_view plain, std::string_view valued = {}) {
  Flags flags;
  Arguments rest;
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    std::string word = arguments[i];
    RE2::Replace(&word, R"(^-(\d))", R"(-n\1)");
    if (!word.starts_with('-')) rest.push_back(word);
    for (std::size_t at = 1; word.starts_with('-') && at < word.size(); ++at) {
      if (has_substring(valued, word.substr(at, 1))) {
        flags[word[at]] = at + 1 == word.size() && i + 1 < arguments.size() ? arguments[++i] : word.substr(at + 1);
        break;
      }
      if (!has_substring(plain, word.substr(at, 1)))
        throw ParseFault{english("console.shell.unsupported_argument"_msg, program, arguments[i])};
      flags[word[at]];
    }
  }
  arguments = std::move(rest);
  return flags;
}

std::size_t count_of(const Flags& flags, char flag, std::size_t otherwise) {
  if (flags.contains(flag) && flags.at(flag).starts_with('+'))
    throw ParseFault{english("console.shell.unsupported_argument"_msg, std::string{'-', flag}, flags.at(flag))};
  return flags.contains(flag) ? static_cast<std::size_t>(read_index(flags.at(flag), std::string{'-', flag})) : otherwise;
}

Arguments input_lines(Run& run, const Arguments& files) {
  std::string text;
  for (const std::string& path : files) text += run.file(path);
  const std::optional<std::string> input = files.empty() ? run.take_input() : text;
  if (!input) throw ParseFault{english("console.shell.no_input"_msg)};
  return lines_of(*input);
}

std::string unescaped(const std::string& text) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const bool is_escape = text[i] == '\\' && i + 1 < text.size() && has_substring("nt\\", text.substr(i + 1, 1));
    if (is_escape) ++i;
    out += !is_escape || text[i] == '\\' ? text[i] : text[i] == 'n' ? '\n' : '\t';
  }
  return out;
}

std::string echoed(Arguments arguments) {
  std::string flags;
  for (; !arguments.empty() && RE2::FullMatch(arguments.front(), "-[ne]+"); arguments.erase(arguments.begin()))
    flags += arguments.front();
  const std::string text = fmt::format("{}{}", fmt::join(arguments, " "), has_substring(flags, "n") ? "" : "\n");
  return has_substring(flags, "e") ? unescaped(text) : text;
}

/// The format is repeated until the values are used up.
void print_formatted(Run& run, const std::string& format, std::span<const std::string> values) {
  static const RE2 kPart(R"(([^%]+)|%(%)|%(0?)(\d{0,2})(?:[sdg]|\.0f))");
  for (std::size_t before = SIZE_MAX; values.size() < before && (!values.empty() || before == SIZE_MAX);) {
    before = values.size();
    re2::StringPiece rest(format);
    for (std::string text, percent, zero, width; RE2::Consume(&rest, kPart, &text, &percent, &zero, &width);
         run.print(text + percent)) {
      if (!text.empty() || !percent.empty() || values.empty()) continue;
      text = values.front();
      values = values.subspan(1);
      text.insert(0, std::max<std::size_t>(text.size(), std::stoul('0' + width)) - text.size(), zero.empty() ? ' ' : '0');
    }
    if (!rest.empty())
      throw ParseFault{english("console.shell.unsupported_argument"_msg, "printf", std::string(rest.substr(0, 4)))};
  }
}

/// In a basic regular expression, these signs are special only after a backslash.
std::string extended_pattern(const std::string& basic) {
  std::string out;
  for (std::size_t i = 0; i < basic.size(); ++i) {
    const bool is_escaped = basic[i] == '\\' && i + 1 < basic.size();
    if (is_escaped) ++i;
    out.append(is_escaped == has_substring("|+?(){}", basic.substr(i, 1)) ? 0 : 1, '\\') += basic[i];
  }
  return out;
}

Arguments grep(Run& run, Arguments arguments) {
  const Flags flags = take_flags("grep", arguments, "EFciqvw", "AB");
  std::string text = take_first(arguments);
  if (!flags.contains('E')) text = flags.contains('F') ? RE2::QuoteMeta(text) : extended_pattern(text);
  if (flags.contains('w')) text = "\\b(?:" + text + ")\\b";
  const RE2 pattern((flags.contains('i') ? "(?i)" : "") + text, RE2::Quiet);
  if (!pattern.ok()) throw ParseFault{"grep: " + pattern.error()};
  const Arguments lines = input_lines(run, arguments);
  Arguments found;
  std::size_t matches = 0;
  for (std::size_t i = 0, next = 0; i < lines.size(); ++i) {
    if (RE2::PartialMatch(lines[i], pattern) == flags.contains('v')) continue;
    ++matches;
    for (next = std::max(next, i - std::min(i, count_of(flags, 'B', 0)));
         next < std::min(lines.size(), i + 1 + count_of(flags, 'A', 0)); ++next)
      found.push_back(lines[next]);
  }
  if (matches == 0) run.return_false();
  return flags.contains('q') ? Arguments() : flags.contains('c') ? Arguments{std::to_string(matches)} : found;
}

Arguments filtered(Run& run, const std::string& name, Arguments arguments) {
  const bool cuts = name == "head" || name == "tail";
  const Flags flags = take_flags(name, arguments, name == "wc" ? "l" : "", cuts ? "n" : "");
  if (name == "wc" && flags.empty()) throw ParseFault{"wc needs -l"};
  Arguments lines = input_lines(run, arguments);
  if (name == "wc") return {std::to_string(lines.size())};
  if (name == "sort") std::ranges::sort(lines);
  const auto kept = static_cast<std::ptrdiff_t>(std::min(lines.size(), cuts ? count_of(flags, 'n', 10) : SIZE_MAX));
  return name == "tail" ? Arguments(lines.end() - kept, lines.end()) : Arguments(lines.begin(), lines.begin() + kept);
}

}  // namespace

Arguments lines_of(const std::string& text) {
  Arguments lines = split_list(text, '\n');
  if (!lines.empty() && lines.back().empty()) lines.pop_back();
  return lines;
}

bool run_text_program(Run& run, const std::string& name, Arguments arguments) {
  if (name == "echo") {
    run.print(echoed(arguments));
  } else if (name == "printf" && !arguments.empty()) {
    print_formatted(run, unescaped(arguments.front()), std::span(arguments).subspan(1));
  } else if (name == "seq") {
    Flags flags = take_flags(name, arguments, "", "f");
    flags.emplace('f', "%g");
    if (const Arguments numbers = shell::sequence(arguments); !numbers.empty()) print_formatted(run, flags['f'] + '\n', numbers);
  } else if (RE2::FullMatch(name, "grep|cat|head|tail|sort|wc")) {
    if (!arguments.empty() && RE2::PartialMatch(arguments.back(), R"((server|controller|state-change)\.log$)"))
      throw ParseFault{equivalent_of("docker-logs").sentence};
    for (const std::string& line : name == "grep" ? grep(run, arguments) : filtered(run, name, arguments)) run.print(line + '\n');
  } else {
    return false;
  }
  return true;
}

}  // namespace hw::scenario::terminal
