#include "core/console/paste/open_syntax.h"

#include <re2/re2.h>

#include <utility>

#include "core/base/strings.h"
#include "core/base/text.h"

namespace hw {

std::size_t OpenSyntax::scan(std::string_view rest) {
  const std::size_t depth = scanner_.depth();
  const std::size_t size = scanner_.read(rest);
  is_at_command_ = is_at_command_ || (scanner_.depth() > depth && awaits(")"));
  return size;
}

std::size_t OpenSyntax::read_keyword(std::string_view rest) {
  // cmd.exe and PowerShell have these words too, but no `done` or `fi`.
  static const RE2 kKeyword(
      R"((?:(for) *(?:\(\(|\w+(?:[ ;]|$))|(while|until) +[^( ]|(if) +(?:\[|!|test |\w+(?:-\w+)+|grep |docker |true|false))"
      R"(|(case) |(do|then|else|done|fi|esac|[{}])(?:[\s;|&)<>]|$)))");
  re2::StringPiece after(rest.data(), rest.size());
  std::string counted;
  std::string repeated;
  std::string condition;
  std::string choice;
  std::string word;
  if (!RE2::Consume(&after, kKeyword, &counted, &repeated, &condition, &choice, &word)) return 0;
  if (word.empty()) scanner_.open(!condition.empty() ? "fi" : !choice.empty() ? "esac" : "done");
  if (word == "{") scanner_.open("}");
  if (word == "then" && !awaits("fi")) scanner_.open("fi");
  if (awaits(word)) scanner_.close();
  is_at_command_ = word == "do" || word == "then" || word == "else" || word == "{";
  return (counted + repeated + condition + choice + word).size();
}

std::size_t OpenSyntax::read_unquoted(std::string_view rest, bool is_word_start) {
  static const RE2 kHereDocument(R"(<<-? *['"\\]?([\w.-]+)['"]?)");
  const char c = rest[0];
  if (c == ' ' || c == '\t') return 1;
  if (c == '#' && is_word_start) return rest.size();
  ends_with_operator_ = c == '|' || rest.starts_with("&&");
  if (const std::size_t size = is_at_command_ ? read_keyword(rest) : 0) return size;
  const bool was_at_command = std::exchange(is_at_command_, c == ';' || c == '|' || c == '&');
  if (rest.starts_with("<<<") || rest.starts_with("&&")) return c == '<' ? 3 : 2;
  re2::StringPiece after(rest.data(), rest.size());
  if (std::string tag; c == '<' && RE2::Consume(&after, kHereDocument, &tag)) {
    tags_.push_back(tag);
    return rest.size() - after.size();
  }
  return read_bracket(rest, is_word_start, was_at_command);
}

std::size_t OpenSyntax::read_bracket(std::string_view rest, bool is_word_start, bool was_at_command) {
  const char c = rest[0];
  // A function's body and a block of PowerShell or cmd.exe begin at the end of a line.
  const bool is_last = trim(rest).size() == 1 && is_word_start && !is_plain_text_;
  const bool opens_block = (c == '(' && (was_at_command || is_last)) || (c == '{' && is_last);
  if (!opens_block) return scan(rest);
  scanner_.open(c == '{' ? "}" : ")");
  is_at_command_ = true;
  return 1;
}

void OpenSyntax::add_line(std::string_view line) {
  if (is_in_document_) {
    if (trim(line) == tags_.front()) tags_.pop_front();
    is_in_document_ = !tags_.empty();
    return;
  }
  is_at_command_ = is_at_command_ || (!ends_with_backslash_ && !is_in_quotes());
  is_plain_text_ = trim(line).starts_with("echo ");
  ends_with_backslash_ = false;
  for (std::size_t at = 0; at < line.size();) {
    if (scanner_.starts_escape(line.substr(at))) {
      ends_with_backslash_ = at + 1 == line.size();
      is_at_command_ = is_at_command_ && ends_with_backslash_;
      ends_with_operator_ = ends_with_operator_ && ends_with_backslash_;
      at += 2;
    } else if (is_in_quotes()) {
      at += scan(line.substr(at));
    } else {
      at += read_unquoted(line.substr(at), at == 0 || std::string_view(" \t;|&()").contains(line.substr(at - 1, 1)));
    }
  }
  is_in_document_ = !tags_.empty() && !ends_with_backslash_ && !is_in_quotes();
}

std::string OpenSyntax::awaited() const {
  if (is_in_document_) return english("console.input.awaits_tag"_msg, tags_.front());
  if (scanner_.depth() > 0) return english("console.input.awaits_closing"_msg, std::string(scanner_.awaited()));
  return is_open() ? english("console.input.awaits_command"_msg) : "";
}

}  // namespace hw
