// The programs that make and filter text in a pipe. They print what GNU's do, or refuse the line.
#include <fmt/chrono.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <re2/re2.h>

#include <algorithm>
#include <array>
#include <span>
#include <utility>

#include "core/base/parse_double.h"
#include "core/console/lines/shell_programs.h"
#include "core/console/shell/shell_awk.h"
#include "core/console/shell/shell_limits.h"
#include "core/console/shell/shell_text.h"
#include "core/console/terminal/terminal.h"

namespace hw::scenario::terminal {
namespace {

/// The values of each short option.
using Flags = std::map<char, Arguments>;

/// Removes the short options from the arguments, as getopt reads them.
Flags take_flags(const std::string& program, Arguments& arguments, std::string_view plain, std::string_view valued = {}) {
  static const RE2 kOperand(R"((?s)-|[^-].*|)");
  Flags flags;
  Arguments rest;
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    const std::string& word = arguments[i];
    const bool is_operand = RE2::FullMatch(word, kOperand) || (program == "seq" && word[1] >= '0' && word[1] <= '9');
    if (is_operand) rest.push_back(word);
    for (std::size_t at = 1; !is_operand && at < word.size(); ++at) {
      const bool is_last = at + 1 == word.size();
      if (valued.contains(word.substr(at, 1)) && (!is_last || i + 1 < arguments.size())) {
        flags[word[at]].push_back(is_last ? arguments[++i] : word.substr(at + 1));
        shell::require_known(flags[word[at]].back());
        break;
      }
      if (!plain.contains(word.substr(at, 1))) shell::refuse_argument(program, word);
      flags[word[at]];
    }
  }
  arguments = std::move(rest);
  return flags;
}

std::int64_t whole_number(const std::string& program, const std::string& text, bool is_signed = false) {
  static const RE2 kNumber(R"(-?\d{1,9})");
  shell::require_known(text);
  if (!RE2::FullMatch(text, kNumber) || (text[0] == '-' && (!is_signed || std::stoll(text) == 0)))
    shell::refuse_argument(program, text);
  return std::stoll(text);
}

std::size_t count_of(const Flags& flags, char flag, std::size_t otherwise) {
  return flags.contains(flag) ? static_cast<std::size_t>(whole_number({'-', flag}, flags.at(flag).back())) : otherwise;
}

/// With several files, most programs would name each.
std::string input_text(Run& run, const std::string& program, const Arguments& files) {
  static const RE2 kServerLog(R"((server|controller|state-change)\.log$)");
  if (files.size() > 1) shell::refuse_argument(program, files[1]);
  if (files.empty() || files.front() == "-") {
    std::optional<std::string> input = run.take_input();
    if (!input) throw ParseFault{english("console.shell.no_input"_msg)};
    return std::move(*input);
  }
  if (RE2::PartialMatch(files.front(), kServerLog)) throw NotSimulated{{equivalent_of("docker-logs").sentence}, true};
  return run.file(shell::without_marks(files.front()));
}

void run_echo(Run& run, Arguments arguments) {
  static const RE2 kFlags("-[neE]+");
  std::string flags;
  for (; !arguments.empty() && RE2::FullMatch(arguments.front(), kFlags); arguments.erase(arguments.begin()))
    flags += arguments.front();
  const std::size_t last = flags.find_last_of("eE");
  for (std::string& word : arguments) {
    shell::require_known(word);
    if (last != std::string::npos && flags[last] == 'e') word = shell::unescaped(word, shell::Escapes::echo);
  }
  run.print(fmt::format("{}{}", fmt::join(arguments, " "), flags.contains('n') ? "" : "\n"));
}

/// The format is repeated until the values are used up.
void run_printf(Run& run, Arguments arguments) {
  for (const std::string& word : arguments) shell::require_known(word);
  const std::string format = take_first(arguments);
  if (format.starts_with('-')) shell::refuse_argument("printf", format);
  const std::string plain = shell::unescaped(format, shell::Escapes::quoted);
  std::span<const std::string> values(arguments);
  for (std::size_t before = SIZE_MAX; values.size() < before && (!values.empty() || before == SIZE_MAX);) {
    before = values.size();
    run.print(shell::formatted(plain, values));
  }
}

void run_seq(Run& run, Arguments arguments) {
  static const RE2 kFormat(R"((?:[^%]|%%)*%[-.\d]*[fg](?:[^%]|%%)*)");
  const Flags flags = take_flags("seq", arguments, "w", "fs");
  if (arguments.empty() || arguments.size() > 3) shell::refuse("seq takes [FIRST [STEP]] LAST");
  const std::int64_t first = arguments.size() > 1 ? whole_number("seq", arguments.front(), true) : 1;
  const std::int64_t step = arguments.size() > 2 ? whole_number("seq", arguments[1], true) : 1;
  const std::int64_t last = whole_number("seq", arguments.back(), true);
  if (step == 0) shell::refuse_argument("seq", "0");
  const std::size_t width = std::max(arguments.size() > 1 ? arguments.front().size() : 1, arguments.back().size());
  const std::string format = flags.contains('f') ? flags.at('f').back() : flags.contains('w') ? fmt::format("%0{}d", width) : "%d";
  if (flags.contains('f') && (flags.contains('w') || !RE2::FullMatch(format, kFormat))) shell::refuse_argument("seq", format);
  const std::vector<std::int64_t> numbers = shell::sequence(first, step, last);
  for (const std::int64_t& number : numbers) {
    const Arguments value{std::to_string(number)};
    std::span<const std::string> values(value);
    run.print(shell::formatted(format, values) + (&number != &numbers.back() && flags.contains('s') ? flags.at('s').back() : "\n"));
  }
}

/// It shows the virtual clock, in UTC.
void run_date(Run& run, Arguments arguments) {
  static const RE2 kPart(R"((?s)([^%]+|%3N|%.?))");
  std::erase(arguments, "-u");
  if (!arguments.empty() && (arguments.size() > 1 || !arguments[0].starts_with('+'))) shell::refuse_argument("date", arguments[0]);
  constexpr std::int64_t kSecondUs = 1'000'000;
  const std::int64_t now_us = (run.world().external.epoch_ms * 1000) + run.world().now().us;
  const auto time = fmt::gmtime(now_us / kSecondUs);
  std::map<std::string, std::string> parts{{"%s", std::to_string(now_us / kSecondUs)},
                                           {"%N", fmt::format("{:06}000", now_us % kSecondUs)},
                                           {"%3N", fmt::format("{:03}", now_us % kSecondUs / 1000)}};
  for (const std::string part : {"%Y", "%m", "%d", "%e", "%a", "%b", "%H", "%M", "%S"})
    parts[part] = fmt::format(fmt::runtime("{:" + part + '}'), time);
  parts["%F"] = parts["%Y"] + '-' + parts["%m"] + '-' + parts["%d"];
  parts["%T"] = parts["%H"] + ':' + parts["%M"] + ':' + parts["%S"];
  const std::string format = arguments.empty() ? "%a %b %e %T UTC %Y" : arguments[0].substr(1);
  shell::require_known(format);
  re2::StringPiece rest(format);
  std::string out;
  for (std::string part; RE2::Consume(&rest, kPart, &part); out += part.starts_with('%') ? parts.at(part) : part)
    if (part.starts_with('%') && !parts.contains(part)) shell::refuse_argument("date", part);
  run.print(out + '\n');
}

std::shared_ptr<const RE2> grep_pattern(const Flags& flags, const Arguments& patterns) {
  if (flags.contains('E') && flags.contains('F')) shell::refuse_argument("grep -E", "-F");
  Arguments translated;
  for (const std::string& text : patterns) {
    shell::require_known(text);
    if (text.contains('\n')) shell::refuse(english("console.shell.pattern"_msg, text));
    translated.push_back(flags.contains('F') ? RE2::QuoteMeta(text) : shell::translated_pattern(text, flags.contains('E')));
    // Each must be valid by itself.
    shell::compiled_pattern(translated.back());
  }
  std::string all = fmt::format("(?:{})", fmt::join(translated, "|"));
  if (flags.contains('w') && (flags.contains('o') || RE2::FullMatch("", *shell::compiled_pattern(all))))
    shell::refuse_argument("grep", "-w");
  if (flags.contains('w')) all = R"((?:^|[^\pL\pN_]))" + all + R"((?:$|[^\pL\pN_]))";
  if (flags.contains('x')) all = fmt::format("^(?:{})$", fmt::join(translated, "|"));
  return shell::compiled_pattern((flags.contains('i') ? "(?i)" : "") + all);
}

void print_matches(Run& run, const std::string& prefix, const std::string& line, const RE2& pattern) {
  re2::StringPiece found;
  for (std::size_t at = 0; at < line.size() && pattern.Match(line, at, line.size(), RE2::UNANCHORED, &found, 1);) {
    if (!found.empty()) run.print(prefix + std::string(found.data(), found.size()) + '\n');
    at = static_cast<std::size_t>(found.data() - line.data()) + std::max<std::size_t>(found.size(), 1);
  }
}

void print_found_lines(Run& run, const Flags& flags, const Arguments& lines, const std::vector<bool>& is_found,
                       const RE2& pattern) {
  const std::size_t before = count_of(flags, 'B', count_of(flags, 'C', 0));
  const std::size_t after = count_of(flags, 'A', count_of(flags, 'C', 0));
  const bool has_context = flags.contains('A') || flags.contains('B') || flags.contains('C');
  for (std::size_t i = 0, next = 0; i < lines.size(); ++i) {
    if (!is_found[i]) continue;
    const std::size_t first = i - std::min(i, before);
    if (has_context && next > 0 && first > next) run.print("--\n");
    for (next = std::max(next, first); next < std::min(lines.size(), i + 1 + after); ++next) {
      const std::string prefix = flags.contains('n') ? fmt::format("{}{}", next + 1, is_found[next] ? ':' : '-') : "";
      flags.contains('o') ? print_matches(run, prefix, lines[next], pattern) : run.print(prefix + lines[next] + '\n');
    }
  }
}

void run_grep(Run& run, Arguments arguments) {
  std::erase_if(arguments,
                [](const std::string& word) { return word == "--color" || word == "--color=auto" || word == "--line-buffered"; });
  const Flags flags = take_flags("grep", arguments, "EFcinoqvwx", "ABCe");
  for (const char other : {'A', 'B', 'C', 'v'}) {
    if (flags.contains('o') && flags.contains(other)) shell::refuse_argument("grep -o", {'-', other});
    if (other != 'v') count_of(flags, other, 0);
  }
  const auto pattern = grep_pattern(flags, flags.contains('e') ? flags.at('e') : Arguments{take_first(arguments)});
  const Arguments lines = lines_of(input_text(run, "grep", arguments));
  std::vector<bool> is_found;
  for (const std::string& line : lines) is_found.push_back(RE2::PartialMatch(line, *pattern) != flags.contains('v'));
  const auto count = std::count(is_found.begin(), is_found.end(), true);
  if (count == 0) run.return_false();
  if (flags.contains('q')) return;
  flags.contains('c') ? run.print(fmt::format("{}\n", count)) : print_found_lines(run, flags, lines, is_found, *pattern);
}

void run_egrep(Run& run, Arguments arguments) {
  arguments.insert(arguments.begin(), "-E");
  run_grep(run, std::move(arguments));
}

void run_cat(Run& run, Arguments arguments) {
  take_flags("cat", arguments, "");
  if (arguments.empty()) arguments.emplace_back("-");
  for (const std::string& path : arguments) run.print(input_text(run, "cat", {path}));
}

void print_end(Run& run, const std::string& name, Arguments arguments) {
  static const RE2 kShortCount(R"(^-(\d+)$)");
  if (!arguments.empty()) RE2::Replace(arguments.data(), kShortCount, R"(-n\1)");
  if (name == "tail" && !arguments.empty() && arguments.back().ends_with(".log")) input_text(run, name, {arguments.back()});
  Flags flags = take_flags(name, arguments, "", "n");
  const bool is_from_start = name == "tail" && flags.contains('n') && flags['n'].back().starts_with('+');
  if (is_from_start) flags['n'].back().erase(0, 1);
  const std::size_t count = count_of(flags, 'n', 10);
  const std::string text = input_text(run, name, arguments);
  const std::size_t lines = lines_of(text).size();
  std::size_t first_lines = name == "head"  ? count
                            : is_from_start ? std::max<std::size_t>(count, 1) - 1
                                            : lines - std::min(lines, count);
  std::size_t at = 0;
  for (; first_lines > 0 && at < text.size(); --first_lines) at = std::min(text.find('\n', at), text.size() - 1) + 1;
  run.print(name == "head" ? text.substr(0, at) : text.substr(at));
}

void run_wc(Run& run, Arguments arguments) {
  if (take_flags("wc", arguments, "l").empty()) shell::refuse("wc needs -l");
  const auto count = std::ranges::count(input_text(run, "wc", arguments), '\n');
  run.print(fmt::format("{}{}\n", count, arguments.empty() ? "" : ' ' + shell::without_marks(arguments.front())));
}

/// The order is that of the bytes, as with LC_ALL=C.
void run_sort(Run& run, Arguments arguments) {
  static const RE2 kNumber(R"(^[ \t]*(-?(?:\d+\.?\d*|\.\d+)))");
  const Flags flags = take_flags("sort", arguments, "nru");
  if (flags.contains('n') && flags.contains('u')) shell::refuse_argument("sort -n", "-u");
  std::vector<std::pair<double, std::string>> lines;
  for (std::string& line : lines_of(input_text(run, "sort", arguments))) {
    std::string digits;
    // A double holds no more digits.
    if (flags.contains('n') && RE2::PartialMatch(line, kNumber, &digits) && digits.size() > 15)
      shell::refuse_argument("sort -n", digits);
    lines.emplace_back(parse_double(digits).value_or(0), std::move(line));
  }
  std::sort(lines.begin(), lines.end());
  if (flags.contains('u')) lines.erase(std::unique(lines.begin(), lines.end()), lines.end());
  if (flags.contains('r')) std::reverse(lines.begin(), lines.end());
  for (const auto& line : lines) run.print(line.second + '\n');
}

void run_uniq(Run& run, Arguments arguments) {
  const Flags flags = take_flags("uniq", arguments, "cd");
  const Arguments lines = lines_of(input_text(run, "uniq", arguments));
  for (std::size_t first = 0, end = 0; first < lines.size(); first = end) {
    while (end < lines.size() && lines[end] == lines[first]) ++end;
    if (end - first > 1 || !flags.contains('d'))
      run.print((flags.contains('c') ? fmt::format("{:7} ", end - first) : "") + lines[first] + '\n');
  }
}

void run_awk(Run& run, Arguments arguments) {
  Flags flags = take_flags("awk", arguments, "", "Fv");
  shell::AwkCall call{.program = take_first(arguments),
                      .input = [&] { return lines_of(input_text(run, "awk", arguments)); },
                      .print = [&run](const std::string& text) { run.print(text); }};
  shell::require_known(call.program);
  if (flags.contains('F')) call.separator = flags['F'].back();
  for (const std::string& setting : flags['v']) {
    // A name in capitals, such as OFS, may change how awk works.
    if (!shell::is_assignment(setting) || setting[0] < 'a') shell::refuse_argument("awk -v", setting);
    call.variables[setting.substr(0, setting.find('='))] = setting.substr(setting.find('=') + 1);
  }
  shell::run_awk(call);
}

const std::map<std::string, void (*)(Run&, Arguments)>& text_programs() {
  static const std::map<std::string, void (*)(Run&, Arguments)> kPrograms{
      {"awk", run_awk},
      {"cat", run_cat},
      {"date", run_date},
      {"echo", run_echo},
      {"egrep", run_egrep},
      {"grep", run_grep},
      {"head", [](Run& run, Arguments arguments) { print_end(run, "head", std::move(arguments)); }},
      {"printf", run_printf},
      {"seq", run_seq},
      {"sort", run_sort},
      {"tail", [](Run& run, Arguments arguments) { print_end(run, "tail", std::move(arguments)); }},
      {"uniq", run_uniq},
      {"wc", run_wc}};
  return kPrograms;
}

}  // namespace

Arguments lines_of(const std::string& text) {
  Arguments lines = split_list(text, '\n');
  if (!lines.empty() && lines.back().empty()) lines.pop_back();
  return lines;
}

bool is_text_program(const std::string& name) { return text_programs().contains(name); }

void run_text_program(Run& run, const std::string& name, Arguments arguments) {
  text_programs().at(name)(run, std::move(arguments));
}

}  // namespace hw::scenario::terminal
