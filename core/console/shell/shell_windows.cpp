#include "core/console/shell/shell_windows.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <re2/re2.h>

#include <algorithm>
#include <utility>

#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/console/shell/shell_expansion.h"
#include "core/console/shell/shell_limits.h"
#include "core/console/shell/shell_syntax.h"

namespace hw::scenario::shell {
namespace {

using Words = std::vector<std::string>;

constexpr std::string_view kString = R"re((?:"(?:[^"`]|`.)*"|'[^']*'))re";

bool read_set(const std::string& line, std::string& name, std::string& value) {
  static const RE2 kSet(R"re((?i)@?set +(?:([a-z_]\w*)=(.*)|"([a-z_]\w*)=(.*)"))re");
  std::string quoted_name;
  std::string quoted_value;
  if (!RE2::FullMatch(line, kSet, &name, &value, &quoted_name, &quoted_value)) return false;
  name += quoted_name;
  value += quoted_value;
  return true;
}

/// cmd.exe replaces them before it reads the line. A format such as %Y%m%d has no name that was set, nor a long one in capitals.
std::string with_percent_variables(const std::string& line, const std::map<std::string, std::string>& variables,
                                   const std::set<std::string>& names) {
  static const RE2 kReference(R"(%([A-Za-z_]\w*)%)");
  static const RE2 kUsualName(R"([A-Z][A-Z_\d]{2,})");
  std::string out;
  for (std::size_t at = 0; at < line.size(); ++at) {
    re2::StringPiece rest = re2::StringPiece(line).substr(at);
    std::string name;
    const bool is_reference = line[at] == '%' && RE2::Consume(&rest, kReference, &name);
    const auto* known =
        first_where(names, [&](const std::string& each) { return is_reference && to_lower(each) == to_lower(name); });
    const bool has_value = known != nullptr && variables.contains(*known);
    if (!has_value && !(is_reference && RE2::FullMatch(name, kUsualName))) {
      out += line[at];
      continue;
    }
    out += has_value ? variables.at(*known) : marked_unknown('%' + name + '%');
    check_bytes(out.size(), kWordBytesMax, "console.limit.word"_msg);
    at += name.size() + 1;
  }
  return out;
}

/// In PowerShell's double quotes, a backtick begins an escape, and a backslash is an ordinary character.
std::string as_bash_string(const std::string& quoted) {
  if (!quoted.starts_with('"')) return quoted;
  std::string out;
  for (std::size_t at = 0; at < quoted.size(); ++at) {
    const bool is_escape = quoted[at] == '`';
    const char c = is_escape ? quoted.at(++at) : quoted[at];
    if (is_escape && std::string_view("abefnrtv").contains({&c, 1})) {
      out += fmt::format(R"("$'\{}'")", c);
      continue;
    }
    if (c == '\\' || (is_escape && std::string_view("\"$`").contains({&c, 1}))) out += '\\';
    out += c;
  }
  return out;
}

/// PowerShell writes a value that stands alone into the pipe, each on its own line.
std::string with_printed_values(const std::string& text) {
  static const RE2 kValues(fmt::format(R"(^({0}(?: *, *{0})*) *(?:\|[^|]|$))", kString));
  static const RE2 kValue(fmt::format("({})", kString));
  static const RE2 kProgram(R"(^"[^"]*(?:[/\\]|\$)[^"]*kafka-[^" ]*"|^"\$\w+" *$)");
  std::string values;
  if (!RE2::PartialMatch(text, kValues, &values) || RE2::PartialMatch(text, kProgram)) return text;
  std::string out = R"(printf '%s\n')";
  re2::StringPiece rest(values);
  for (std::string value; RE2::FindAndConsume(&rest, kValue, &value);) out += ' ' + as_bash_string(value);
  return out + text.substr(values.size());
}

std::string with_bash_loops(const std::string& line) {
  static const RE2 kForEach(R"((?is)(\d+\.\.\d+) *\| *(?:ForEach-Object|foreach|%) *\{\s*(.*?)\s*\}( *\|[^}]*)?)");
  static const RE2 kCounted(R"((?i)for +/l +(%%?[a-z]) +in +\( *(\d+) *, *(\d+) *, *(\d+) *\) +do +@?(.*))");
  std::string range;
  std::string body;
  std::string rest;
  if (RE2::FullMatch(line, kForEach, &range, &body, &rest)) {
    RE2::GlobalReplace(&body, R"(\$_\b)", "${PSItem}");
    return fmt::format("for PSItem in {{{}}}; do {}; done{}", range, with_printed_values(body), rest);
  }
  if (std::string name, first, step, last; RE2::FullMatch(line, kCounted, &name, &first, &step, &last, &body)) {
    RE2::GlobalReplace(&body, name, "${counter}");
    return fmt::format("for counter in $(seq {} {} {}); do {}; done", first, step, last, body);
  }
  return with_printed_values(line);
}

bool has_sign_of_cmd(const std::string& line) {
  static const RE2 kSign(R"((?i)^@|%[a-z_]\w+%|\.bat\b|> *nul\b|\| *findstr\b)");
  return RE2::PartialMatch(line, kSign);
}

/// The echo of cmd.exe prints its quotes. PowerShell also runs batch files, but there a text begins with its quote.
std::string with_literal_echo(const std::string& line, bool is_cmd) {
  static const RE2 kEcho(R"re((?i)echo +((?:[^"|>&]|"[^"]*")*?) *([|>&].*)?)re");
  std::string text;
  std::string rest;
  if (!RE2::FullMatch(line, kEcho, &text, &rest) || text.find_first_of("\"'") == std::string::npos) return line;
  const bool feeds_batch_file = RE2::PartialMatch(rest, R"((?i)\.bat\b)") && text.find_first_of("\"'") > 0;
  return (is_cmd || feeds_batch_file) && !text.contains('$') ? "echo " + shell_word(text, "") + ' ' + rest : line;
}

/// After a `set`, a line may still be one of bash. Its text then begins with a quote, and nothing in it belongs to cmd.exe.
bool is_echo_of_cmd(const std::string& line, const std::set<std::string>& names) {
  static const RE2 kQuotedText(R"((?i)^echo +(?:-[neE]+ +)?["'])");
  return !names.empty() && (has_sign_of_cmd(line) || !RE2::PartialMatch(line, kQuotedText));
}

/// Removes the switches, and returns them in lowercase. A value after a colon keeps its case.
std::map<std::string, std::string> take_switches(Words& words, const char* known) {
  std::map<std::string, std::string> switches;
  for (auto word = words.begin() + 1; word != words.end();) {
    if (!word->starts_with(known[0])) {
      ++word;
      continue;
    }
    const std::size_t colon = std::min(word->find(':'), word->size() - 1);
    const std::string name = to_lower(word->substr(0, colon + 1));
    if (!RE2::FullMatch(name, known) || switches.contains(name)) refuse_argument(words.front(), *word);
    switches[name] = word->substr(colon + 1);
    word = words.erase(word);
  }
  return switches;
}

Words grep_for_findstr(Words words) {
  const auto switches = take_switches(words, "/(?:[ivl]|c:)");
  Words grep{"grep"};
  if (switches.contains("/i")) grep.emplace_back("-i");
  if (switches.contains("/v")) grep.emplace_back("-v");
  if (switches.contains("/c:")) words.insert(words.begin() + 1, switches.at("/c:"));
  if (words.size() < 2) refuse(english("console.shell.argument_missing"_msg));
  if (switches.contains("/c:") || switches.contains("/l")) grep.emplace_back("-F");
  // A blank separates alternatives.
  for (const std::string& pattern : switches.contains("/c:") ? Words{words[1]} : split_list(words[1], ' '))
    if (!pattern.empty()) grep.insert(grep.end(), {"-e", pattern});
  grep.insert(grep.end(), words.begin() + 2, words.end());
  return grep;
}

Words grep_for_select_string(Words words) {
  const auto switches = take_switches(words, "-(?:pattern|simplematch|notmatch|casesensitive)");
  if (words.size() != 2) refuse_argument(words.front(), words.back());
  Words grep{"grep", switches.contains("-simplematch") ? "-F" : "-E", "-e", words[1]};
  if (switches.contains("-notmatch")) grep.emplace_back("-v");
  if (!switches.contains("-casesensitive")) grep.emplace_back("-i");
  return grep;
}

Words grep_for_find(Words words) {
  const auto switches = take_switches(words, "/[civ]");
  if (words.size() != 2) refuse_argument(words.front(), words.back());
  // No line contains the empty text, so `find /c /v ""` counts the lines.
  Words grep{"grep", "-F", "-e", words[1]};
  if (switches.contains("/v") != words[1].empty()) grep.emplace_back("-v");
  if (switches.contains("/c")) grep.emplace_back("-c");
  if (switches.contains("/i")) grep.emplace_back("-i");
  return grep;
}

Words sleep_for(Words words, const char* known) {
  const auto switches = take_switches(words, known);
  if (words.size() != 2) refuse_argument(words.front(), words.back());
  return {"sleep", words[1] + (switches.contains("-milliseconds") || switches.contains("-m") ? "ms" : "s")};
}

}  // namespace

bool is_windows_line(const std::string& line) {
  static const RE2 kStart(R"((?i)^(?:@|::|%\w+%|pause *(?:>.*)?$|echo[.:]|set +(?:"?\w+=|/[ap] ))"
                          R"(|start +(?:"|/|cmd |\S+\.bat\b)|\d+\.\.\d+ *\||["'].*\|))");
  return RE2::PartialMatch(line, kStart);
}

std::string variable_set_by(const std::string& line) {
  std::string name;
  std::string value;
  return read_set(line, name, value) ? name : "";
}

bool echoes_quotes_after_set(const std::string& line, const std::set<std::string>& names) {
  return is_echo_of_cmd(line, names) && !has_sign_of_cmd(line) && with_literal_echo(line, true) != line;
}

std::string as_bash_line(std::string line, const std::map<std::string, std::string>& variables,
                         const std::set<std::string>& names) {
  static const RE2 kRemark(R"((?i)@?(?:rem\b|::|echo +off$))");
  static const RE2 kStart(R"re((?i)^start +(?:"[^"]*" +)?(?:/(?:b|min) +)?(.*))re");
  static const RE2 kInnerShell(R"re((?i)^cmd(?:\.exe)? +/[ck] +(?:"(.*)"|(.*))$)re");
  static const RE2 kAssignment(fmt::format(R"((?i)\$(?:env:)?([a-z_]\w*) *= *({}|\d+)( *;.*| +#.*)?)", kString));
  static const RE2 kEnvironment(R"((?i)\$env:(\w+))");
  static const RE2 kEmptyEcho(R"((?i)^echo[.:]$)");
  static const RE2 kNoOutput(R"((?i)(?:> *\$null|\| *Out-Null)\b)");
  if (re2::StringPiece rest(line); RE2::Consume(&rest, kRemark)) return "";
  const bool is_cmd = is_echo_of_cmd(line, names);
  if (line.starts_with('@')) line.erase(0, 1);
  if (line.contains('%')) line = with_percent_variables(line, variables, names);
  if (std::string name, value; read_set(line, name, value)) return name + '=' + shell_word(value, "");
  const bool is_started = RE2::Replace(&line, kStart, R"(\1)");
  RE2::Replace(&line, kInnerShell, R"(\1\2)");
  if (std::string name, value, rest; RE2::FullMatch(line, kAssignment, &name, &value, &rest))
    line = name + '=' + as_bash_string(value) + rest;
  RE2::Replace(&line, kEmptyEcho, "echo");
  line = with_bash_loops(with_literal_echo(line, is_cmd));
  RE2::GlobalReplace(&line, kEnvironment, R"(${\1})");
  RE2::GlobalReplace(&line, kNoOutput, ">/dev/null");
  return is_started ? line + " &" : line;
}

std::string with_literal_backslashes(const std::string& word) {
  static const RE2 kPath(R"((?i)(?:[a-z]:|\.\.?)\\[^"']*|[^"']*\\[^"']*\.(?:bat|cmd|exe|ps1|properties|log|json|txt|ya?ml))");
  if (!word.contains('\\') || word.contains("\\ ") || !RE2::FullMatch(word, kPath)) return word;
  std::string out;
  for (const char c : word) out.append(c == '\\' ? 2 : 1, c);
  return out;
}

Words as_unix_program(Words words) {
  if (to_lower(words.front()) == "call" && words.size() > 1) words.erase(words.begin());
  const std::string name = to_lower(words.front());
  if (name == "findstr") return grep_for_findstr(std::move(words));
  if (name == "find") return grep_for_find(std::move(words));
  if (name == "select-string" || name == "sls") return grep_for_select_string(std::move(words));
  if (name == "start-sleep") return sleep_for(std::move(words), "-(?:s|seconds|m|milliseconds)");
  if (name == "timeout" && any_of(words, [](const std::string& word) { return to_lower(word) == "/t"; }))
    return sleep_for(std::move(words), "/(?:t|nobreak)");
  if (name == "select-object" && words.size() == 3 && RE2::FullMatch(words[1], "(?i)-(first|last)"))
    return {to_lower(words[1]) == "-first" ? "head" : "tail", "-n", words[2]};
  if (name == "write-host" || name == "write-output") {
    const auto colour = std::ranges::find_if(words, [](const std::string& word) { return to_lower(word) == "-foregroundcolor"; });
    words.erase(colour, words.end() - colour > 1 ? colour + 2 : words.end());
    words.front() = "echo";
  }
  if (name == "type" || name == "get-content") words.front() = "cat";
  return words;
}

}  // namespace hw::scenario::shell
