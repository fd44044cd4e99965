#include "core/base/command_input.h"

#include <re2/re2.h>

#include <algorithm>
#include <utility>

#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/base/text_lines.h"

namespace hw {
namespace {

constexpr std::uint32_t kEmDash = 0x2014;

bool is_smart_double_quote(std::uint32_t c) { return (c >= 0x201C && c <= 0x201F) || c == 0xFF02; }
bool is_smart_single_quote(std::uint32_t c) { return (c >= 0x2018 && c <= 0x201B) || c == 0xFF07; }
bool is_typographic_dash(std::uint32_t c) { return (c >= 0x2010 && c <= 0x2015) || c == 0x2212; }
bool is_ascii_letter_code(std::uint32_t c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

/// The ASCII character for a fullwidth letter, digit or sign that has a meaning in a command, or 0. Other signs, such as
/// parentheses, can only be part of a name.
char ascii_of_fullwidth(std::uint32_t c) {
  if (c == 0x3001) return ',';
  if (c < 0xFF01 || c > 0xFF5E) return '\0';
  const char ascii = static_cast<char>(c - 0xFEE0);
  const bool has_meaning =
      is_ascii_letter_code(c - 0xFEE0) || std::string_view("0123456789,=:./-<>%#*@_").find(ascii) != std::string_view::npos;
  return has_meaning ? ascii : '\0';
}

std::string_view without_outer_blanks(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(" \t"), text.size()));
  return text.substr(0, text.find_last_not_of(" \t\r") + 1);
}

/// Replaces characters with ASCII. It follows quotes and comments by the rules of core/scenario/words/lexer.h.
class CommandNormalizer {
 public:
  explicit CommandNormalizer(std::string_view text) : rest_(text) {}

  std::string run() {
    // Most lines have nothing to replace.
    if (all_of(rest_, [](char c) { return static_cast<unsigned char>(c) < 0x80 && c != '\\'; })) return std::string(rest_);
    while (!rest_.empty()) {
      const std::uint32_t c = first_character(rest_).code_point;
      if ((c == '#' || c == 0xFF03) && at_word_start()) {
        take();
        return out_.append("#").append(rest_);
      }
      if (c == '"' || c == '\'') {
        copy_quoted();
      } else if (is_smart_double_quote(c) || (is_smart_single_quote(c) && at_value_start())) {
        // Inside a word, a single quote is an apostrophe.
        convert_smart_quoted(is_smart_double_quote(c));
      } else if ((c == '-' || is_typographic_dash(c)) && at_word_start()) {
        convert_leading_dashes();
      } else {
        convert_character(c);
      }
    }
    return std::move(out_);
  }

 private:
  bool at_word_start() const { return out_.empty() || out_.back() == ' ' || out_.back() == '\t'; }
  bool at_value_start() const { return at_word_start() || out_.back() == '=' || out_.back() == ','; }
  std::uint32_t peek() const { return rest_.empty() ? 0 : first_character(rest_).code_point; }

  std::string_view take() {
    const std::string_view character = rest_.substr(0, first_character(rest_).length);
    rest_.remove_prefix(character.size());
    return character;
  }

  void convert_character(std::uint32_t c) {
    const std::string_view character = take();
    if (is_unicode_space(c)) {
      out_ += ' ';
    } else if (const char ascii = ascii_of_fullwidth(c); ascii != '\0') {
      out_ += ascii;
    } else if (is_typographic_dash(c) && c != kEmDash) {
      out_ += '-';
    } else if (!is_invisible(c)) {
      out_ += character;
    }
  }

  void copy_quoted() {
    const char quote = rest_.front();
    std::size_t end = 1;
    while (end < rest_.size() && rest_[end] != quote) end += rest_[end] == '\\' && quote == '"' ? 2 : 1;
    std::string quoted(rest_.substr(0, end + 1));
    rest_.remove_prefix(quoted.size());
    // In the Windows path of a tool or of its properties file, a backslash starts no escape.
    const std::string_view before = std::string_view(out_).substr(0, out_.find_last_not_of(" \t") + 1);
    const bool is_tool_path = has_substring(quoted, "\\kafka-") && quoted.ends_with(".bat\"") && before.empty();
    if (is_tool_path || before.ends_with("--command-config") || before.ends_with("--command-config=")) {
      std::replace(quoted.begin(), quoted.end(), '\\', '/');
    }
    out_ += quoted;
  }

  void convert_smart_quoted(bool is_double) {
    const char quote = is_double ? '"' : '\'';
    take();
    out_ += quote;
    while (!rest_.empty()) {
      const std::uint32_t c = peek();
      const std::string_view character = take();
      if (character.front() == quote || (is_double ? is_smart_double_quote(c) : is_smart_single_quote(c))) {
        out_ += quote;
        return;
      }
      // A word processor also changes the quotes of JSON inside single quotes.
      out_ += is_smart_double_quote(c) ? "\"" : is_unicode_space(c) ? " " : character;
      if (c == '\\' && is_double && !rest_.empty()) out_ += take();
    }
  }

  /// Before a letter, a typographic dash stands for the two hyphens of an option.
  void convert_leading_dashes() {
    std::size_t count = 0;
    bool typographic = false;
    for (; peek() == '-' || is_typographic_dash(peek()); ++count) typographic = take() != "-" || typographic;
    out_.append(typographic && is_ascii_letter_code(peek()) ? 2 : count, '-');
  }

  std::string_view rest_;
  std::string out_;
};

/// A root prompt of only # is not included, because it starts a comment.
std::string_view without_prompt(std::string_view line) {
  static const re2::RE2 prompt(R"((?:\([\w.-]+\) )?(?:)"                           // a virtual environment
                               R"((?:[$%&›❯➜]|>>?|More\?|highwater>)(?:[ \t]|$))"  // a sign alone; & is PowerShell's call operator
                               R"(|PS(?: (?:[^>" ]| [^>" -])*)?>)"                 // PS C:\kafka>
                               R"(|[A-Za-z]:\\(?:[^>" ]| [^>" -])*>)"              // C:\kafka>
                               R"(|\[[^\]]*\] ?[$#%](?: |$))"                      // [user@host kafka]$
                               R"(|[\w.-]+@[\w.-]+(?:[: ][^ $#%]*)? ?[$#%>](?: |$))"    // user@host:~$
                               R"(|(?:(?:ba|z)?sh-[\d.]+[$#]|[~/][^ $#]* ?\$)(?: |$))"  // bash-5.1$ and /opt/kafka $
                               R"())");
  re2::StringPiece rest(line.data(), line.size());
  re2::RE2::Consume(&rest, prompt);
  return {rest.data(), rest.size()};
}

/// Keeps the indentation of a line that has no prompt, because it separates words in a continued command.
std::string_view without_line_prefixes(std::string_view line) {
  for (;;) {
    line = without_log_timestamp(line);
    const std::string_view text = line.substr(std::min(line.find_first_not_of(" \t"), line.size()));
    const std::string_view rest = without_prompt(without_log_timestamp(text));
    if (rest.size() == text.size()) return line;
    line = rest;
  }
}

bool starts_like_kafka_tool(std::string_view command) {
  const std::string first = to_lower(command.substr(0, command.find(command.starts_with('"') ? '"' : ' ', 1)));
  return first == "kt" || has_substring(first, "kafka-") || first.ends_with(".sh") ||
         without_outer_blanks(command.substr(first.size())).starts_with("--");
}

bool ends_with_continuation(std::string_view text, bool is_tool) {
  if (text.empty() || std::string_view("\\^`").find(text.back()) == std::string_view::npos) return false;
  const bool after_blank = text.size() == 1 || text[text.size() - 2] == ' ' || text[text.size() - 2] == '\t';
  return (is_tool || after_blank) && without_comment(text).size() == text.size();
}

}  // namespace

std::string_view without_comment(std::string_view command) {
  char quote = '\0';
  for (std::size_t i = 0; i < command.size(); ++i) {
    const char c = command[i];
    if (quote == '"' && c == '\\') {
      ++i;
    } else if (quote != '\0') {
      if (c == quote) quote = '\0';
    } else if (c == '"' || c == '\'') {
      quote = c;
    } else if (c == '#' && (i == 0 || command[i - 1] == ' ' || command[i - 1] == '\t')) {
      return command.substr(0, i);
    }
  }
  return command;
}

bool is_replaced_in_commands(std::uint32_t code_point) {
  return is_unicode_space(code_point) || is_invisible(code_point) || ascii_of_fullwidth(code_point) != '\0' ||
         is_smart_double_quote(code_point) || is_smart_single_quote(code_point) || is_typographic_dash(code_point);
}

std::string clean_command(std::string_view line) {
  const std::string plain = without_ansi_escapes(line);
  // A prompt can contain a quote or #, so it goes first. One with a non-breaking space is recognized only afterwards.
  const std::string normalized = CommandNormalizer(without_line_prefixes(plain)).run();
  const std::string_view rest = without_line_prefixes(normalized);
  if (rest.size() == normalized.size()) return std::string(without_outer_blanks(rest));
  return std::string(without_outer_blanks(CommandNormalizer(rest).run()));
}

bool is_continued(std::string_view command) { return ends_with_continuation(command, starts_like_kafka_tool(command)); }

std::string double_quoted(std::string_view text) {
  std::string out = "\"";
  for (const char c : text) out.append(c == '"' || c == '\\' ? 1 : 0, '\\') += c;
  return out + '"';
}

bool is_open_shell_line(const std::string& text) {
  static const RE2 shell(R"(^(?:(?:cat|echo|printf|seq|for|while|sudo|docker|docker-compose)\s|[A-Z_]+=|\S*kafka-console-))");
  static const RE2 here_document(R"([^<]<<-? *['"]?(\w+))");
  static const RE2 quoted(R"re((?s)\\.|'[^']*'|"(?:[^"\\]|\\.)*"|\s#[^\n]*)re");
  static const RE2 open_end(R"(['"]|(?:\||&&|\\)$)");
  static const RE2 loop(R"((?:^|[;\n]|\bdo )\s*(?:for|while) )");
  static const RE2 loop_end(R"([;\n]\s*done\b)");
  if (!RE2::PartialMatch(text, shell)) return false;
  std::string bare = text;
  if (std::string tag; RE2::PartialMatch(text, here_document, &tag) && !RE2::Replace(&bare, "(?s)\n(?:.*\n)?" + tag + "\\b", ""))
    return true;
  RE2::GlobalReplace(&bare, quoted, "_");
  if (RE2::PartialMatch(bare, open_end)) return true;
  const int loops = RE2::GlobalReplace(&bare, loop, ";");
  return loops > RE2::GlobalReplace(&bare, loop_end, ";");
}

std::optional<std::string> CommandJoiner::add(std::string_view line) {
  static const RE2 other_terminal(
      R"(^(?:\^C$|```|sleep \d|terminal "|p?kill -|(?:sudo )?docker(?:[- ]compose| container)? )"
      R"((?:-|(?:stop|kill|(?:re)?start|(?:un)?pause|up|down|ps|exec|run|logs|rm|network)\b))|kafka-[a-z-]+(?:\.sh|\.bat| +[-\\]))");
  static const RE2 opens_prompt(R"([^|<]*kafka-console-producer(?:'[^']*'|"[^"]*"|[^<])*)");
  if (at_prompt_ && pending_.empty() && script_.empty() && !trim(line).empty() &&
      !RE2::PartialMatch(clean_command(line), other_terminal)) {
    if (trim(line) == ">^C") return add("^C");
    line.remove_prefix(line.starts_with("> ") ? 2 : line.starts_with('>') ? 1 : 0);
    return "terminal " + double_quoted('>' + std::string(line));
  }
  // Each line is checked with all before it, so their size is limited.
  constexpr std::size_t kScriptMax = 64 << 10;
  const bool goes_on = !script_.empty();
  std::optional<std::string> command =
      goes_on ? std::exchange(script_, {}) + '\n' + std::string(without_outer_blanks(line)) : join(line);
  if (!command) return command;
  if (command->size() < kScriptMax && (goes_on || !is_continued(*command)) && is_open_shell_line(*command)) {
    script_ = *command;
    return std::nullopt;
  }
  at_prompt_ = *command != "^C" && (at_prompt_ || (!command->starts_with('#') && RE2::FullMatch(*command, opens_prompt)));
  return command;
}

std::optional<std::string> CommandJoiner::join(std::string_view line) {
  std::string cleaned = clean_command(line);
  const bool is_fence = is_markdown_fence(cleaned);
  if (pending_.empty()) {
    if (is_fence) return std::string();
    is_tool_ = starts_like_kafka_tool(cleaned);
    if (!ends_with_continuation(cleaned, is_tool_)) return cleaned;
    pending_ = cleaned;
    return std::nullopt;
  }
  // A shell would run the first half, which may lack its --bootstrap-server.
  if (is_fence || cleaned.empty() || cleaned.front() == '#') return finish();
  pending_.pop_back();
  pending_ += without_line_prefixes(without_ansi_escapes(line));
  if (!ends_with_continuation(cleaned, is_tool_)) return clean_command(std::exchange(pending_, {}));
  pending_.erase(pending_.rfind(cleaned.back()) + 1);
  return std::nullopt;
}

std::optional<std::string> CommandJoiner::finish() {
  if (!script_.empty()) return std::exchange(script_, {});
  if (pending_.empty()) return std::nullopt;
  return clean_command(std::exchange(pending_, {}));
}

std::vector<std::string> CommandStream::feed(std::string_view bytes) {
  std::vector<std::string> commands;
  for (const char byte : bytes) {
    line_ += byte;
    if (!encoding_ && line_.size() == 2) encoding_ = encoding_of(line_);
    const bool is_utf16 = encoding_.value_or(TextEncoding::utf8) != TextEncoding::utf8;
    if (is_utf16 && line_.size() % 2 != 0) continue;
    char last = byte;
    if (is_utf16) {
      char high = line_[line_.size() - 2];
      if (encoding_ == TextEncoding::utf16_little_endian) std::swap(last, high);
      if (high != '\0') last = '\0';
    }
    const bool completes_crlf = std::exchange(after_carriage_return_, last == '\r') && last == '\n';
    if (last != '\r' && last != '\n') continue;
    // UTF-16 without a byte order mark can start with a line end. Its second byte decides.
    if (!encoding_) continue;
    line_.resize(line_.size() - (is_utf16 ? 2 : 1));
    if (!completes_crlf) end_line(commands);
    line_.clear();
  }
  return commands;
}

std::vector<std::string> CommandStream::finish() {
  std::vector<std::string> commands;
  end_line(commands);
  if (std::optional<std::string> half = joiner_.finish()) commands.push_back(std::move(*half));
  return commands;
}

void CommandStream::end_line(std::vector<std::string>& commands) {
  std::string line = std::exchange(line_, {});
  if (encoding_.value_or(TextEncoding::utf8) != TextEncoding::utf8) {
    const Result<std::string> text = from_utf16(line, encoding_ == TextEncoding::utf16_little_endian);
    // The parser refuses an invalid byte and advises UTF-8.
    line = text.ok() ? text.value() : "\xFF";
  }
  // Only the first line can start with a line end.
  line.erase(0, line.find_first_not_of("\r\n"));
  if (std::optional<std::string> command = joiner_.add(line); command && !command->empty()) commands.push_back(std::move(*command));
}

}  // namespace hw
