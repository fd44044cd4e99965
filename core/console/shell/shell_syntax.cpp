#include "core/console/shell/shell_syntax.h"

#include <re2/re2.h>

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/console/shell/shell_limits.h"

namespace hw::scenario::shell {
namespace {

/// A longer operator comes before its prefix.
constexpr auto kOperators =
    std::to_array<std::string_view>({"2>&", "1>&", "2>>", "1>>", "&>>", "<<<", "<<-", ">&", "2>", "1>", "&>", ">>", "<<",
                                     "&&",  "||",  "|&",  ";;",  "|",   "&",   ";",   "<",  ">",  "(",  ")",  "\n"});

[[noreturn]] void refuse_unclosed(std::string_view closer) {
  refuse(english("console.input.awaits_closing"_msg, std::string(closer)));
}

/// The size of the placeholder, such as <topic>, that `rest` starts with, or 0.
std::size_t placeholder_size(std::string_view rest) {
  static const RE2 kPlaceholder(R"(<[\pL_][\pL\pN_:.-]*>)");
  re2::StringPiece after(rest.data(), rest.size());
  return rest.starts_with('<') && RE2::Consume(&after, kPlaceholder) ? rest.size() - after.size() : 0;
}

/// The word in double quotes that expands as the here-document does.
std::string expanding_document(std::string_view body) {
  std::string word = "\"";
  for (std::size_t at = 0, end = 0; at < body.size(); at = end) {
    end = end_of_part(body, at, true);
    const std::string_view part = body.substr(at, end - at);
    word += part == "\"" ? R"(\")" : part == R"(\")" ? R"(\\\")" : part;
  }
  return word + '"';
}

class ScriptParser {
 public:
  explicit ScriptParser(std::string text) : text_(std::move(text)) { advance(); }

  /// Reads up to the token `closer`, which is empty for the end of the text.
  Script script(std::string_view closer, std::size_t depth) {
    check_count(depth, kNestingMax, "console.limit.nesting"_msg);
    Script all;
    for (skip_line_ends(); token_ != closer; skip_line_ends()) {
      if (token_.empty()) refuse_unclosed(closer);
      Script list = conditional_list(depth);
      if (take("&")) {
        if (list.size() > 1) list = {Pipeline{{Stage{.kind = Stage::Kind::subshell, .body = std::move(list)}}, ";"}};
        list.back().separator = "&";
      } else if (!take(";") && !token_.empty() && token_ != "\n" && token_ != closer) {
        refuse_here();
      }
      all.insert(all.end(), list.begin(), list.end());
    }
    if (all.empty() && !closer.empty()) refuse_here();
    advance();
    return all;
  }

 private:
  [[noreturn]] void refuse_here() const {
    std::size_t begin = at_ - std::min<std::size_t>(at_, 10);
    std::size_t end = std::min(text_.size(), begin + 30);
    const auto is_inside_character = [this](std::size_t at) { return (static_cast<unsigned char>(text_[at]) & 0xC0U) == 0x80U; };
    while (begin > 0 && is_inside_character(begin)) --begin;
    while (end < text_.size() && is_inside_character(end)) ++end;
    refuse(english("console.shell.syntax"_msg, text_.substr(begin, end - begin)));
  }

  void skip_blanks() {
    for (; at_ < text_.size(); ++at_) {
      if (text_.compare(at_, 2, "\\\n") == 0) {
        ++at_;
      } else if (text_[at_] != ' ' && text_[at_] != '\t') {
        break;
      }
    }
    if (at_ < text_.size() && text_[at_] == '#') at_ = std::min(text_.find('\n', at_), text_.size());
  }

  void advance() {
    skip_blanks();
    token_.clear();
    const std::string_view rest = std::string_view(text_).substr(at_);
    const auto* sign = first_where(kOperators, [rest](std::string_view each) { return rest.starts_with(each); });
    is_word_ = !rest.empty() && (sign == nullptr || end_of_part(text_, at_) > at_ + 1);
    if (is_word_) return read_word();
    if (sign != nullptr) token_ = *sign;
    at_ += token_.size();
  }

  void read_word() {
    while (at_ < text_.size()) {
      const std::string part = text_.substr(at_, end_of_part(text_, at_) - at_);
      if (part.size() == 1 && std::string_view(" \t\n|&;<>()").contains(part)) break;
      if (part != "\\\n") token_ += part;
      at_ += part.size();
    }
    // A number before a redirection is a file descriptor.
    if (at_ < text_.size() && (text_[at_] == '<' || text_[at_] == '>') &&
        token_.find_first_not_of("0123456789") == std::string::npos)
      refuse_here();
  }

  bool take(std::string_view token) {
    if (token_ != token) return false;
    advance();
    return true;
  }

  void skip_line_ends() {
    while (token_ == "\n") advance();
  }

  Script conditional_list(std::size_t depth) {
    for (Script list;; skip_line_ends()) {
      Pipeline& pipeline = list.emplace_back(Pipeline{{stage(depth)}, ";"});
      while (token_ == "|" || token_ == "|&") {
        if (token_ == "|&") pipeline.stages.back().redirections.push_back({"2>&", "1"});
        advance();
        skip_line_ends();
        pipeline.stages.push_back(stage(depth));
      }
      if (token_ != "&&" && token_ != "||") return list;
      pipeline.separator = token_;
      advance();
    }
  }

  /// Cuts the document out of the text, and returns it as one word. The current token is its tag.
  std::string here_document(bool drops_tabs) {
    std::string tag = token_;
    const bool is_literal = std::erase_if(tag, [](char c) { return c == '\'' || c == '"' || c == '\\'; }) > 0;
    std::size_t begin = at_;
    while (begin < text_.size() && text_[begin] != '\n')
      begin = text_.compare(begin, 2, " #") == 0 ? text_.find('\n', begin) : end_of_part(text_, begin);
    std::string body;
    for (std::size_t at = begin, end = 0; at < text_.size(); at = end) {
      end = std::min(text_.find('\n', at + 1), text_.size());
      std::string_view line = std::string_view(text_).substr(at + 1, end - at - 1);
      // A tutorial may indent the last line too.
      if (trim(line) == tag) {
        text_.erase(begin, end - begin);
        return is_literal ? shell_word(body, "") : expanding_document(body);
      }
      if (drops_tabs) line.remove_prefix(std::min(line.find_first_not_of('\t'), line.size()));
      (body += line) += '\n';
    }
    refuse(english("console.input.awaits_tag"_msg, tag));
  }

  void redirect(Stage& stage) {
    const std::string typed = token_;
    advance();
    if (!is_word_) refuse_here();
    std::string sign = typed.substr(typed.starts_with('1') || typed.starts_with('&') ? 1 : 0);
    if (sign == "<<" || sign == "<<-") {
      stage.redirections.push_back({"<<", here_document(sign == "<<-")});
      return;
    }
    if (sign.ends_with('&') && token_ != "1" && token_ != "2") refuse_here();
    stage.redirections.push_back({sign == "2>>" ? "2>" : sign, token_});
    if (typed.starts_with('&')) stage.redirections.push_back({"2>&", "1"});
  }

  bool at_redirection() const { return !is_word_ && token_.find_first_of("<>") != std::string::npos; }

  void refuse_keyword() const {
    // The last form is an array's subscript, which bash would read past the end of the word.
    static const RE2 kStray(R"(do|done|in|then|else|elif|fi|esac|}|]]|[A-Za-z_]\w*\[[^\]]*)");
    static const RE2 kControl(R"(if|case|select|function|coproc|!|\[\[?|test)");
    if (token_.empty()) refuse(english("console.input.awaits_command"_msg));
    if (RE2::FullMatch(token_, kStray)) refuse_here();
    if (token_ == "while") refuse(english("console.shell.steady_writes"_msg));
    if (token_ == "until") refuse(english("console.shell.until"_msg));
    if (RE2::FullMatch(token_, kControl)) refuse(english("console.shell.control"_msg, token_));
  }

  void read_loop(Stage& loop, std::size_t depth) {
    static const RE2 kName(R"([A-Za-z_]\w*)");
    loop.words.push_back(token_);
    if (!RE2::FullMatch(token_, kName) || (advance(), !take("in"))) refuse(english("console.shell.loop_form"_msg));
    for (; is_word_; advance()) loop.words.push_back(token_);
    take(";");
    skip_line_ends();
    if (token_.empty()) refuse_unclosed("done");
    if (!take("do")) refuse_here();
    loop.body = script("done", depth + 1);
  }

  Stage stage(std::size_t depth) {
    refuse_keyword();
    Stage out;
    if (take("for")) {
      out.kind = Stage::Kind::loop;
      read_loop(out, depth);
    } else if (take("{")) {
      out = {.kind = Stage::Kind::group, .body = script("}", depth + 1)};
    } else if (token_ == "(" && text_.compare(at_, 1, "(") != 0) {
      advance();
      out = {.kind = Stage::Kind::subshell, .body = script(")", depth + 1)};
    }
    for (; at_redirection() || (is_word_ && out.kind == Stage::Kind::program); advance()) {
      if (is_word_) {
        out.words.push_back(token_);
      } else {
        redirect(out);
      }
    }
    if (out.kind == Stage::Kind::program && out.words.empty() && out.redirections.empty()) refuse_here();
    return out;
  }

  std::string text_;
  std::size_t at_ = 0;
  std::string token_;
  bool is_word_ = false;
};

}  // namespace

Script parse(std::string text) { return ScriptParser(std::move(text)).script("", 0); }

std::size_t end_of_part(std::string_view text, std::size_t at, bool is_quoted) {
  if (const std::size_t size = is_quoted ? 0 : placeholder_size(text.substr(at))) return at + size;
  QuoteScanner scanner(QuoteScanner::Dialect::bash, is_quoted);
  at += scanner.read(text.substr(at));
  while (scanner.depth() > 0) {
    check_count(scanner.depth() - 1, kNestingMax, "console.limit.nesting"_msg);
    if (at >= text.size()) refuse_unclosed(scanner.awaited());
    if (scanner.awaited() == ")" && text[at] == '#' && std::string_view(" \t\n(;|&").contains(text.substr(at - 1, 1))) {
      at = text.find('\n', at);
    } else if (text[at] == '(' && !scanner.is_in_quotes()) {
      scanner.open(")");
      ++at;
    } else {
      at += scanner.read(text.substr(at));
    }
  }
  return at;
}

}  // namespace hw::scenario::shell
