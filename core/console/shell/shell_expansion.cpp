#include "core/console/shell/shell_expansion.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdlib>
#include <string_view>
#include <utility>

#include "core/base/search.h"
#include "core/console/shell/shell_limits.h"
#include "core/console/shell/shell_syntax.h"
#include "core/console/shell/shell_text.h"

namespace hw::scenario::shell {
namespace {

using Words = std::vector<std::string>;

/// The items of {1..3}, {01..10..2} or {a..c}. There are none for other text.
Words range_items(const std::string& inside) {
  static const RE2 kRange(R"(([-+]?\d+|[A-Za-z])\.\.([-+]?\d+|[A-Za-z])(?:\.\.([-+]?\d+))?)");
  static const RE2 kNumbers(R"(-?\d{1,9}\.\.-?\d{1,9}(?:\.\.-?\d{1,9})?)");
  static const RE2 kLetters(R"((?:[a-z]\.\.[a-z]|[A-Z]\.\.[A-Z])(?:\.\.-?\d{1,9})?)");
  static const RE2 kPadded(R"(-?0\d+)");
  std::string from;
  std::string to;
  std::string by;
  if (!RE2::FullMatch(inside, kRange, &from, &to, &by)) return {};
  const bool has_letters = RE2::FullMatch(inside, kLetters);
  if (!has_letters && !RE2::FullMatch(inside, kNumbers)) refuse(english("console.shell.braces"_msg, '{' + inside + '}'));
  const std::int64_t first = has_letters ? from[0] : std::stoll(from);
  const std::int64_t last = has_letters ? to[0] : std::stoll(to);
  const std::int64_t step = std::max<std::int64_t>(1, by.empty() ? 1 : std::llabs(std::stoll(by)));
  const std::size_t width = RE2::FullMatch(from, kPadded) || RE2::FullMatch(to, kPadded) ? std::max(from.size(), to.size()) : 1;
  Words items;
  for (const std::int64_t number : sequence(first, first <= last ? step : -step, last))
    items.push_back(has_letters ? std::string(1, static_cast<char>(number)) : fmt::format("{:0{}}", number, width));
  return items;
}

/// `parts` is the text between a pair of braces, split at its commas.
Words alternatives_of(const Words& parts) {
  const Words items = parts.size() > 1 ? parts : range_items(parts.front());
  return items.empty() ? Words{'{' + parts.front() + '}'} : items;
}

/// The word as literal text and lists of alternatives, in turn. Bash has odd rules for nested and unpaired braces.
std::vector<Words> brace_groups(const std::string& word) {
  std::vector<Words> groups{{""}};
  Words open;
  bool is_odd = false;
  bool may_expand = false;
  for (std::size_t at = 0, end = 0; at < word.size(); at = end) {
    end = end_of_part(word, at);
    const std::string part = word.substr(at, end - at);
    may_expand = may_expand || part == "," || (part == "." && word.compare(at, 2, "..") == 0);
    is_odd = is_odd || (part == "{" && !open.empty()) || (part == "}" && open.empty());
    if (part == "{" || (part == "," && !open.empty())) {
      open.emplace_back();
    } else if (part == "}" && !open.empty()) {
      is_odd = is_odd || (open.size() == 1 && open.front().contains("..") && open.front().contains(','));
      groups.push_back(alternatives_of(open));
      groups.push_back({""});
      open.clear();
    } else {
      (open.empty() ? groups.back() : open).back() += part;
    }
  }
  if ((is_odd || !open.empty()) && may_expand) refuse(english("console.shell.braces"_msg, word));
  return may_expand ? groups : std::vector<Words>{{word}};
}

/// Computes with whole numbers, variables, + - * / % and parentheses.
class Arithmetic {
 public:
  Arithmetic(const std::string& text, const Scope& scope) : text_(text), rest_(text), scope_(scope) {}

  std::int64_t result() {
    static const RE2 kIncrement(R"((?:\+\+|--)\s*[A-Za-z_]|[A-Za-z_]\w*\s*(?:\+\+|--))");
    const std::int64_t value = sum(0);
    if (rest_.find_first_not_of(" \t\n") != std::string_view::npos || RE2::PartialMatch(text_, kIncrement)) fail();
    return value;
  }

 private:
  [[noreturn]] void fail() const { refuse(english("console.shell.arithmetic"_msg, text_)); }

  char take(std::string_view signs) {
    const std::size_t at = rest_.find_first_not_of(" \t\n");
    if (at == std::string_view::npos || !signs.contains(rest_[at])) return '\0';
    const char sign = rest_[at];
    rest_.remove_prefix(at + 1);
    return sign;
  }

  /// Within this bound, no sum overflows.
  void check_size(double value) const {
    if (std::abs(value) > 4e18) fail();
  }

  std::int64_t factor(std::size_t depth) {
    static const RE2 kWord(R"(\s*(\w+))");
    static const RE2 kDecimal(R"(0|-?[1-9]\d{0,17})");
    check_count(depth, kNestingMax, "console.limit.nesting"_msg);
    if (const char sign = take("+-("); sign != '\0') {
      const std::int64_t value = sign == '(' ? sum(depth + 1) : factor(depth + 1);
      if (sign == '(' && take(")") == '\0') fail();
      return sign == '-' ? -value : value;
    }
    std::string word;
    re2::StringPiece after(rest_.data(), rest_.size());
    if (!RE2::Consume(&after, kWord, &word)) fail();
    rest_.remove_prefix(rest_.size() - after.size());
    if (word[0] > '9') word = scope_.variable(word).value_or(marked_unknown('$' + word));
    require_known(word);
    if (!RE2::FullMatch(word, kDecimal)) fail();
    return std::stoll(word);
  }

  std::int64_t product(std::size_t depth) {
    std::int64_t value = factor(depth);
    while (const char sign = take("*/%")) {
      const std::int64_t other = factor(depth);
      if (sign != '*' && other == 0) fail();
      if (sign == '*') check_size(static_cast<double>(value) * static_cast<double>(other));
      value = sign == '*' ? value * other : sign == '/' ? value / other : value % other;
    }
    return value;
  }

  std::int64_t sum(std::size_t depth) {
    std::int64_t value = product(depth);
    while (const char sign = take("+-")) {
      value += sign == '+' ? product(depth) : -product(depth);
      check_size(static_cast<double>(value));
    }
    return value;
  }

  const std::string& text_;
  std::string_view rest_;
  const Scope& scope_;
};

class WordExpander {
 public:
  /// Without `scope.variable`, it only asks for the substitutions.
  WordExpander(const Scope& scope, bool splits) : scope_(scope), splits_(splits) {}

  std::vector<Field> run(const std::string& word, bool is_quoted) {
    is_assignment_ = is_assignment(word);
    read(word, is_quoted);
    if (!splits_ && fields_.empty()) fields_.emplace_back();
    return std::move(fields_);
  }

 private:
  void append(std::string_view text, bool is_quoted) {
    if (!std::exchange(is_in_field_, true)) fields_.emplace_back();
    fields_.back().text += text;
    fields_.back().is_pattern |=
        splits_ && !is_quoted && any_of(std::array{'*', '?', '['}, [text](char c) { return text.contains(c); });
    check_bytes(bytes_ += text.size(), kWordBytesMax, "console.limit.word"_msg);
  }

  void append_value(const std::string& value, bool is_quoted) {
    if (is_quoted || !splits_) return append(value, true);
    bool is_unknown = false;
    constexpr std::array kSpecial{' ', '\t', '\n', kUnknownMark};
    std::array<std::size_t, kSpecial.size()> next{};
    std::ranges::transform(kSpecial, next.begin(), [&value](char c) { return value.find(c); });
    for (std::size_t at = 0; at < value.size();) {
      auto* const nearest = std::ranges::min_element(next);
      const std::size_t end = std::min(*nearest, value.size());
      if (end > at) append(std::string_view(value).substr(at, end - at), is_unknown);
      if (end == value.size()) break;
      const char special = value[end];
      is_unknown = is_unknown != (special == kUnknownMark);
      if (is_unknown || special == kUnknownMark) {
        append({&special, 1}, is_unknown);
      } else {
        is_in_field_ = false;
      }
      at = end + 1;
      *nearest = value.find(special, at);
    }
  }

  std::string variable(const std::string& name, const std::string& source) const {
    return scope_.variable ? scope_.variable(name).value_or(marked_unknown(source)) : "";
  }

  /// For ${NAME}, and ${NAME:-default} with a plain default.
  std::string braced_variable(const std::string& part) const {
    static const RE2 kForm(R"(\$\{([A-Za-z_]\w*)(?:(:?-)([\w ,.:/=@%+-]*))?\})");
    std::string name;
    std::string sign;
    std::string otherwise;
    if (!scope_.variable || !RE2::FullMatch(part, kForm, &name, &sign, &otherwise)) return marked_unknown(part);
    if (sign.empty()) return variable(name, '$' + name);
    const std::optional<std::string> value = scope_.variable(name);
    return !value || (value->empty() && sign == ":-") ? otherwise : *value;
  }

  std::string computed(const std::string& part) const {
    const std::string text = WordExpander(scope_, false).run(part.substr(3, part.size() - 5), true).front().text;
    if (!scope_.variable) return "";
    require_known(text);
    return std::to_string(Arithmetic(text, scope_).result());
  }

  /// Returns the end of what the $ at that position begins.
  std::size_t read_dollar(const std::string& text, std::size_t at, bool is_quoted) {
    static const RE2 kName(R"(\$([A-Za-z_]\w*|[\d?$!#@*\[-]))");
    re2::StringPiece rest = re2::StringPiece(text).substr(at);
    if (std::string name; RE2::Consume(&rest, kName, &name)) {
      append_value(variable(name, '$' + name), is_quoted);
      return text.size() - rest.size();
    }
    // Bash translates $"...", and keeps any other $.
    if (is_quoted || text.compare(at, 2, "$\"") != 0) append("$", true);
    return at + 1;
  }

  /// For a part of more than one byte.
  void read_part(const std::string& part, bool is_quoted) {
    const std::string inside = part.substr(1, part.size() - 2);
    if (part[0] == '\\') {
      if (part[1] != '\n') append(is_quoted && !std::string_view("\\\"$`").contains(part.substr(1)) ? part : part.substr(1), true);
    } else if (part[0] == '\'') {
      append(inside, true);
    } else if (part[0] == '"') {
      append("", true);
      read(inside, true);
    } else if (part.starts_with("$'")) {
      append(unescaped(inside.substr(1), Escapes::quoted), true);
    } else if (part.starts_with("$((") && part.ends_with("))")) {
      append_value(computed(part), is_quoted);
    } else if (part.starts_with("${")) {
      append_value(braced_variable(part), is_quoted);
    } else if (part[0] == '`' || part[1] == '(') {
      append_value(scope_.output_of(part), is_quoted);
    } else {
      append(marked_unknown(part), true);
    }
  }

  void read(const std::string& text, bool is_quoted) {
    for (std::size_t at = 0, end = 0; at < text.size(); at = end) {
      end = end_of_part(text, at, is_quoted);
      const bool begins_path = at == 0 || (is_assignment_ && (text[at - 1] == '=' || text[at - 1] == ':'));
      if (end > at + 1) {
        read_part(text.substr(at, end - at), is_quoted);
      } else if (text[at] == '$') {
        end = read_dollar(text, at, is_quoted);
      } else if (text[at] == '~' && !is_quoted && begins_path) {
        append(marked_unknown("~"), true);
      } else {
        append(std::string_view(text).substr(at, 1), is_quoted);
      }
    }
  }

  const Scope& scope_;
  bool splits_;
  bool is_assignment_ = false;
  std::vector<Field> fields_;
  bool is_in_field_ = false;
  std::size_t bytes_ = 0;
};

}  // namespace

Words expand_braces(const std::string& word) {
  if (!word.contains('{')) return {word};
  Words words{""};
  for (const Words& group : brace_groups(word)) {
    check_count(words.size() * group.size(), kWordsMax, "console.limit.words"_msg);
    Words longer;
    std::size_t bytes = 0;
    for (const std::string& before : words) {
      for (const std::string& item : group)
        check_bytes(bytes += longer.emplace_back(before + item).size(), kPipeBytesMax, "console.limit.pipe"_msg);
    }
    words = std::move(longer);
  }
  return words;
}

std::vector<std::int64_t> sequence(std::int64_t first, std::int64_t step, std::int64_t last) {
  if (step > 0 ? first > last : first < last) return {};
  const auto count = static_cast<std::size_t>((last - first) / step + 1);
  check_count(count - 1, kWordsMax, "console.limit.words"_msg);
  std::vector<std::int64_t> numbers;
  for (std::int64_t number = first; numbers.size() < count; number += step) numbers.push_back(number);
  return numbers;
}

Words substitutions_in(const std::string& word) {
  Words found;
  const auto note = [&found](const std::string& substitution) {
    found.push_back(substitution);
    return std::string();
  };
  if (word.find_first_of("(`") != std::string::npos) expand(word, {nullptr, note}, false);
  return found;
}

std::string script_of(const std::string& substitution) {
  if (substitution[0] != '`') return substitution.substr(2, substitution.size() - 3);
  // Between backticks, a backslash has rules of its own.
  if (substitution.contains('\\')) refuse(english("console.shell.backticks"_msg));
  return substitution.substr(1, substitution.size() - 2);
}

std::vector<Field> expand(const std::string& word, const Scope& scope, bool splits) {
  return WordExpander(scope, splits).run(word, false);
}

bool is_assignment(const std::string& word) {
  static const RE2 kAssignment(R"(^[A-Za-z_]\w*=)");
  return RE2::PartialMatch(word, kAssignment);
}

std::string marked_unknown(std::string source) { return kUnknownMark + without_marks(std::move(source)) + kUnknownMark; }

std::string first_unknown(const std::string& text) {
  const std::size_t begin = text.find(kUnknownMark);
  return begin == std::string::npos ? "" : text.substr(begin + 1, text.find(kUnknownMark, begin + 1) - begin - 1);
}

std::string without_marks(std::string text) {
  std::erase(text, kUnknownMark);
  return text;
}

void require_known(const std::string& text) {
  static const RE2 kVariable(R"([$%]([A-Za-z_]\w*)(%?))");
  const std::string source = first_unknown(text);
  if (source.empty()) return;
  if (std::string name, percent; RE2::FullMatch(source, kVariable, &name, &percent))
    refuse(english("console.shell.unset"_msg, source, (percent.empty() ? "" : "set ") + name));
  refuse(
      english(source[0] == '<' && source.back() == '>' ? "console.shell.placeholder"_msg : "console.shell.no_value"_msg, source));
}

}  // namespace hw::scenario::shell
