#include "core/console/paste/command_input.h"

#include <re2/re2.h>

#include <algorithm>
#include <utility>

#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/base/text_lines.h"
#include "core/console/shell/quote_scanner.h"
#include "core/language/replaced_characters.h"

namespace hw {
namespace {

using scenario::shell::end_of_quotes;

constexpr std::uint32_t kEmDash = 0x2014;

std::string_view without_outer_blanks(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(" \t"), text.size()));
  return text.substr(0, text.find_last_not_of(" \t\r") + 1);
}

/// Replaces characters with ASCII. Quoted text and comments stay as they are.
class CommandNormalizer {
 public:
  explicit CommandNormalizer(std::string_view text, bool may_be_shell = true) : rest_(text), may_be_shell_(may_be_shell) {}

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
      } else if (is_shell_operator(c)) {
        take();
        out_ += static_cast<char>(c < 0x80 ? c : c - 0xFEE0);
        command_start_ = out_.size();
      } else if (c >= 0x80 && is_part_of_text(c)) {
        out_ += take();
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

  bool is_shell_command() const {
    static const RE2 kStart(
        R"(^\s*(?:(?:echo|printf|seq|cat|grep|awk|for|do|export|sudo|docker|bash)\b|[({]|\^C |\w+=|\S*kafka-))");
    return may_be_shell_ && (command_start_ > 0 || RE2::PartialMatch(out_, kStart));
  }

  /// A fullwidth operator must stand apart or come before a program, because it is also punctuation.
  bool is_shell_operator(std::uint32_t c) const {
    static const RE2 kProgram(R"(^. *(?:(?:do|done|echo|grep|awk|head|tail|sort|wc|sleep|docker|sudo)\b|[!-~]{0,80}kafka-))");
    if (c < 0x80) return (c == '|' || c == ';' || c == '&' || c == '>') && !out_.ends_with('\\') && is_shell_command();
    const bool is_sign = c == 0xFF5C || c == 0xFF1B || c == 0xFF06 || c == 0xFF1E;
    const bool is_apart = at_word_start() || (!out_.empty() && static_cast<std::uint32_t>(out_.back()) == c - 0xFEE0);
    return is_sign && is_shell_command() && (is_apart || RE2::PartialMatch({rest_.data(), rest_.size()}, kProgram));
  }

  /// A record, a pattern and a separator must stay as they were typed.
  bool is_part_of_text(std::uint32_t c) const {
    static const RE2 kHasOptions(R"(^\s*(?:(?:do|\^C) +)?(?:\S*kafka-|(?:sudo|docker|sleep|timeout)\b))");
    static const RE2 kTextOption(R"((?:(?:separator|marker|literal|delimiter)=[^ ]*|<<< *[^ ]*| echo [^|;]*)$)");
    constexpr std::uint32_t kIdeographicSpace = 0x3000;
    constexpr std::size_t kOptionBytes = 200;
    const bool follows_ascii = out_.empty() || static_cast<unsigned char>(out_.back()) < 0x80;
    if (!is_replaced_in_commands(c) || is_invisible(c) || !is_shell_command()) return false;
    if (is_unicode_space(c) && (c != kIdeographicSpace || follows_ascii)) return false;
    if ((is_smart_double_quote(c) || is_smart_single_quote(c)) && at_value_start()) return false;
    return !RE2::PartialMatch(out_.substr(command_start_, kOptionBytes), kHasOptions) ||
           RE2::PartialMatch(out_.substr(out_.size() - std::min(out_.size(), kOptionBytes)), kTextOption);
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
    std::string quoted(rest_.substr(0, end_of_quotes(rest_, 0)));
    rest_.remove_prefix(quoted.size());
    // In the Windows path of a tool or of its properties file, a backslash starts no escape.
    const std::string_view before = std::string_view(out_).substr(0, out_.find_last_not_of(" \t") + 1);
    const bool is_tool_path = quoted.contains("\\kafka-") && quoted.ends_with(".bat\"") && before.empty();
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
  bool may_be_shell_;
  std::string out_;
  /// In `out_`, after the last operator of a shell line.
  std::size_t command_start_ = 0;
};

/// A root prompt of only # is not included, because it starts a comment.
std::string_view without_prompt(std::string_view line) {
  static const re2::RE2 prompt(R"((?:\([\w.-]+\) )?(?:)"                           // a virtual environment
                               R"((?:[$%&›❯➜]|>>?|More\?|highwater>)(?:[ \t]|$))"  // a sign alone; & is PowerShell's call operator
                               R"(|PS(?: (?:[^>" ]| [^>" -])*)?>)"                 // PS C:\kafka>
                               R"(|[A-Za-z]:\\(?:[^>" ]| [^>" -])*>)"              // C:\kafka>
                               R"(|\[[^\]]*\] ?[$#%](?: |$))"                      // [user@host kafka]$
                               R"(|\[[\w.-]+@[^\]]*\][$#]|[\w.-]+:[~/][^ $#]*[$#](?: |$))"  // the same without a blank, and host:/$
                               R"(|(?:[\w.-]+|I have no name!)@[\w.-]+(?:[: ][^ $#%]*)? ?[$#%>](?: |$))"  // user@host:~$
                               R"(|(?:(?:ba|z)?sh-[\d.]+[$#]|[~/][^ $#]* ?\$)(?: |$))"  // bash-5.1$ and /opt/kafka $
                               R"())");
  re2::StringPiece rest(line.data(), line.size());
  static const re2::RE2 glued(R"(^[$>](?:kafka-[a-z-]+(?:\.sh)? |docker |\./)|^>\S*kafka-[a-z-]+\.(?:sh|bat) )");
  if (!re2::RE2::Consume(&rest, prompt) && re2::RE2::PartialMatch(rest, glued)) rest.remove_prefix(1);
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
  return first == "kt" || first.contains("kafka-") || first.ends_with(".sh") ||
         without_outer_blanks(command.substr(first.size())).starts_with("--");
}

bool ends_with_continuation(std::string_view text, bool is_tool) {
  if (text.empty() || !std::string_view("\\^`").contains(text.back())) return false;
  // The second backtick ends a substitution.
  if (text.back() == '`' && std::ranges::count(text, '`') % 2 == 0) return false;
  const bool after_blank = text.size() == 1 || text[text.size() - 2] == ' ' || text[text.size() - 2] == '\t';
  return (is_tool || after_blank) && without_comment(text).size() == text.size();
}

/// At a producer's prompt, ">" is the producer's own, and "&" may begin a record.
bool has_shell_prompt(std::string_view line) {
  const std::string plain = with_plain_spaces(line);
  const std::string_view text = trim(without_log_timestamp(plain));
  return !text.starts_with('>') && !text.starts_with('&') && without_prompt(text).size() < text.size();
}

bool is_record(std::string_view line) {
  static const RE2 kOtherTerminal(R"(^(?:```|sleep \d|terminal "|p?kill -|kill \d{3,}$|jps(?: -\w+)?$|ps (?:aux|-ef)\b)"
                                  R"(|\S+\.(?:sh|bat) +(?:-|start$|stop$|status$))"
                                  R"(|(?i:timeout /t|taskkill /|start-sleep )|(?:sudo )?systemctl (?:stop|(?:re)?start|status) )"
                                  R"(|(?:sudo )?docker(?:[- ]compose| container)? )"
                                  R"((?:-|(?:stop|kill|(?:re)?start|(?:un)?pause|up|down|ps|exec|run|logs|rm|network)\b)))"
                                  R"(|kafka-[a-z-]+(?:\.sh|\.bat| +[-\\]))");
  return !trim(line).empty() && !has_shell_prompt(line) && !RE2::PartialMatch(clean_command(line), kOtherTerminal);
}

/// What follows the ^C that a terminal has echoed, or nothing if the line does not interrupt a program.
std::optional<std::string> after_interrupt(std::string_view line, bool at_prompt) {
  // The terminal discards text that was typed before the key, and zsh adds a %.
  static const RE2 kEndsProducer(R"((?:.*?\^C|>? ?\^D|>? ?\(?(?i:ctrl ?[-+] ?[cd])\)?)(?:\^C)*%?\s*(.*)|>(\[.*|[\w.-]+@.*))");
  static const RE2 kEndsOther(R"((?:\^C)+%?\s*(.*))");
  const std::string text = with_plain_spaces(line);
  std::string rest;
  std::string prompted;
  if (at_prompt ? !RE2::FullMatch(text, kEndsProducer, &rest, &prompted) : !RE2::FullMatch(clean_command(text), kEndsOther, &rest))
    return std::nullopt;
  rest += prompted;
  if (rest.empty() || rest.starts_with("# ") || rest.starts_with("Processed a total of")) return "";
  return has_shell_prompt(rest) || !at_prompt ? std::optional(rest) : std::nullopt;
}

/// Our own commands take one line, so an open quote in one is an error at once.
bool may_span_lines(const std::string& command) {
  static const RE2 kShell(
      R"(^(?:(?:cat|echo|printf|seq|for|while|until|if|case|function|export|awk|grep|head|tail|sort|uniq|wc|true|)"
      R"(false|bash|sh|sudo|docker|docker-compose|python[\d.]*|node|perl|ruby|curl|jq|sed|ssh|kcat|kafkacat|kubectl))"
      R"((?:\s|\(\()|\w+=|\w+ *\(|[({]|\d+\.\.\d|\S*kafka-console-)|^\S*(?:kafka-|\$).*(?:<<|\|$|&&$))");
  return RE2::PartialMatch(command, kShell) || has_here_document(command);
}

std::string_view without_second_prompt(std::string_view line) {
  return line.substr(line.starts_with("> ") ? 2 : line == ">" ? 1 : 0);
}

}  // namespace

std::string_view without_comment(std::string_view command) {
  if (!command.contains('#')) return command;
  for (std::size_t at = 0; at < command.size(); at = end_of_quotes(command, at))
    if (command[at] == '#' && (at == 0 || command[at - 1] == ' ' || command[at - 1] == '\t')) return command.substr(0, at);
  return command;
}

std::string clean_command(std::string_view line) {
  // The joiner has cleaned the further lines of a script, other than its here-documents and quoted text.
  if (const std::size_t end = line.find('\n'); end != std::string_view::npos && may_span_lines(std::string(line.substr(0, end))))
    return std::string(line);
  const std::string plain = without_ansi_escapes(line);
  // A prompt can contain a quote or #, so it goes first. One with a non-breaking space is recognized only afterwards.
  const std::string normalized = CommandNormalizer(without_line_prefixes(plain)).run();
  const std::string_view rest = without_line_prefixes(normalized);
  if (rest.size() == normalized.size()) return std::string(without_outer_blanks(rest));
  return std::string(without_outer_blanks(CommandNormalizer(rest).run()));
}

std::string clean_option_value(std::string_view value) {
  return std::string(without_outer_blanks(CommandNormalizer(without_ansi_escapes(value), false).run()));
}

bool has_here_document(const std::string& command) {
  static const RE2 kStart(R"(^(?:[^"'#\n]|"[^"\n]*"|'[^'\n]*')*\s<<-? *['"\\]?[A-Za-z_])");
  return command.contains("<<") && RE2::PartialMatch(command, kStart);
}

bool is_continued(std::string_view command) { return ends_with_continuation(command, starts_like_kafka_tool(command)); }

std::string double_quoted(std::string_view text) {
  std::string out = "\"";
  for (const char c : text) out.append(c == '"' || c == '\\' ? 1 : 0, '\\') += c;
  return out + '"';
}

std::string awaited_input(const std::string& command) {
  if (!command.contains('\n') && is_continued(command)) return english("console.input.awaits_command"_msg);
  OpenSyntax open;
  if (may_span_lines(command))
    for (const std::string_view line : split_at(command, '\n')) open.add_line(line);
  return open.awaited();
}

bool is_commented_command(std::string_view comment) {
  static const RE2 kCommand(R"(^# ?(?:\S*kafka-[a-z-]+(?:\.sh|\.bat)? +(?:-|\\$|\S+\.properties)|docker(?:[- ]compose)? )"
                            R"((?:stop|kill|(?:re)?start|(?:un)?pause|exec|up|down)(?: +(?:-\S+|[\w.-]*[\d_-][\w.-]*)|$)))");
  return RE2::PartialMatch({comment.data(), comment.size()}, kCommand);
}

bool opens_producer_prompt(const std::string& command) {
  static const RE2 kProducer(R"([^|<]*kafka-console-producer(?:'[^']*'|"[^"]*"|<[\w:.-]+>|[^<])*)");
  static const RE2 kMention(
      R"((?i)^(?:#|::|(?:rem|echo|alias|set|export|which|ls|cat|vim?) |\$?\w+ ?= ?(?:"[^"]*"|'[^']*'|\S*)$))");
  static const RE2 kEndsAtOnce(R"(kafka-console-producer\S* (?:[^;&|]* )?--(?:version|help)(?:$|[\s;&|'")]))");
  return RE2::FullMatch(command, kProducer) && !RE2::PartialMatch(command, kMention) && !RE2::PartialMatch(command, kEndsAtOnce);
}

std::optional<std::string> CommandJoiner::add(std::string_view line, bool is_command) {
  std::optional<std::string> command = !script_.empty()    ? continue_script(line)
                                       : !pending_.empty() ? join(line)
                                                           : begin_command(line, is_command);
  if (!command) return command;
  if (!command->contains('\n') && !is_continued(*command) && may_span_lines(*command)) {
    (open_ = {}).add_line(*command);
    if (open_.is_open()) {
      script_ = *command;
      return std::nullopt;
    }
  }
  at_prompt_ = at_prompt_ || opens_producer_prompt(*command);
  if (block_.is_open() && !command->empty() && !command->starts_with("terminal \"") && !command->contains('\n')) {
    const bool was_in_block = is_in_block_;
    follow_block(*command);
    if (was_in_block || is_in_block_) return "terminal " + double_quoted(*command);
  }
  return std::exchange(is_after_interrupt_, false) ? std::string(trim("^C " + *command)) : *command;
}

std::optional<std::string> CommandJoiner::begin_command(std::string_view line, bool is_command) {
  const std::optional<std::string> rest = after_interrupt(line, at_prompt_);
  if (rest) {
    at_prompt_ = false;
    is_after_interrupt_ = true;
    block_ = {};
    is_in_block_ = false;
    line = *rest;
  } else if (at_prompt_ && !is_command && is_record(line)) {
    // An indented block of a tutorial indents the producer's prompt as it does the command.
    if (const std::size_t text = line.find_first_not_of(" \t"); text <= indentation_ && line[text] == '>') line.remove_prefix(text);
    line.remove_prefix(line.starts_with("> ") ? 2 : line.starts_with('>') ? 1 : 0);
    follow_block(std::string(trim(line)));
    return "terminal " + double_quoted('>' + std::string(line));
  }
  has_prompt_ = has_shell_prompt(line);
  indentation_ = std::min(line.find_first_not_of(" \t"), line.size());
  return join(line);
}

void CommandJoiner::follow_block(const std::string& line) {
  static const RE2 kOnlyInShell(R"((?:^|;) *(?:do|then)(?: |$)|^[({]$| -c ['"])");
  if (!block_.is_open()) {
    if (!may_span_lines(line)) return;
    block_ = {};
  }
  block_.add_line(line);
  is_in_block_ = block_.is_open() && (is_in_block_ || block_.here_tag() != nullptr || RE2::PartialMatch(line, kOnlyInShell));
}

std::optional<std::string> CommandJoiner::continue_script(std::string_view line) {
  line.remove_prefix(std::min({indentation_, line.find_first_not_of(" \t"), line.size()}));
  const std::string* tag = open_.here_tag();
  if (tag != nullptr && !has_prompt_ && line == "> " + *tag) {
    // Only the last line shows that the document was copied with its prompts.
    RE2::GlobalReplace(&script_, "\n> ?", "\n");
    has_prompt_ = true;
  }
  // The rest of a continued command is text too, unless it has a tool's options.
  const bool is_continued_text = script_.ends_with('\\') && !trim(line).starts_with('-') && !trim(line).starts_with("> -");
  const bool is_text = tag != nullptr || open_.is_in_quotes() || is_continued_text;
  std::string text = is_text ? std::string(has_prompt_ ? without_second_prompt(line) : line) : clean_command(line);
  if (!is_text && script_.ends_with('\\')) text.insert(0, " ");
  open_.add_line(text);
  (script_ += '\n') += text;
  return open_.is_open() ? std::nullopt : std::optional(std::exchange(script_, {}));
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
  const std::string plain = without_ansi_escapes(line);
  static const RE2 kRedirection(R"(\s*>>? ?[\w./$~]*[\w/]\.\w+(?: 2>&1)?(?: &)?\s*|\s*> ?/dev/null.*)");
  pending_ += !has_prompt_ && RE2::FullMatch(plain, kRedirection) ? std::string_view(plain) : without_line_prefixes(plain);
  if (!ends_with_continuation(cleaned, is_tool_)) return clean_command(std::exchange(pending_, {}));
  pending_.erase(pending_.rfind(cleaned.back()) + 1);
  return std::nullopt;
}

std::optional<std::string> CommandJoiner::finish() {
  is_after_interrupt_ = false;
  if (!script_.empty()) return std::exchange(script_, {});
  if (pending_.empty()) return std::nullopt;
  return clean_command(std::exchange(pending_, {}));
}

std::vector<std::string> CommandStream::feed(std::string_view bytes) { return split(bytes, false); }

std::vector<std::string> CommandStream::finish() { return split({}, true); }

std::vector<std::string> CommandStream::split(std::string_view bytes, bool is_last) {
  // The parser refuses this byte and advises UTF-8. It stands for the whole command, because quotes would protect it.
  constexpr char kInvalid = '\xFF';
  std::vector<std::string> commands;
  const auto add = [&commands](std::optional<std::string> command) {
    if (!command || command->empty()) return;
    commands.push_back(!command->contains(kInvalid) ? std::move(*command) : std::string{kInvalid});
  };
  std::string text;
  decoder_.decode(bytes, is_last, text);
  for (const char c : text) {
    if (std::exchange(after_carriage_return_, c == '\r') && c == '\n') continue;
    if (c == '\r' || c == '\n') {
      add(joiner_.add(std::exchange(line_, {})));
    } else {
      line_ += c == '\0' ? kInvalid : c;
    }
  }
  if (is_last) {
    add(joiner_.add(std::exchange(line_, {})));
    add(joiner_.finish());
  }
  return commands;
}

}  // namespace hw
