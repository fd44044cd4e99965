#include "core/console/shell/shell_text.h"

#include <fmt/format.h>
#include <fmt/printf.h>
#include <re2/re2.h>

#include <algorithm>
#include <string_view>

#include "core/base/parse_double.h"
#include "core/console/shell/shell_limits.h"

namespace hw::scenario::shell {
namespace {

/// `flag`, `width` and `precision` are as typed after the %.
std::string formatted_value(const std::string& flag, const std::string& width, const std::string& precision, char kind,
                            const std::string& value) {
  static const RE2 kInteger(R"(|0|-?[1-9]\d{0,17})");
  // Bash computes with more digits than a double has, so only these numbers are sure to be rounded alike.
  static const RE2 kExactNumber(R"(|-?(?:0|[1-9]\d{0,14})(?:\.(?:0|25|5|75)0*)?)");
  const std::string directive = '%' + flag + width + precision + kind;
  if (kind == 's' && flag != "0") {
    const std::string text = value.substr(0, precision.empty() ? value.size() : std::stoul(precision.substr(1)));
    const std::string blanks(std::max<std::size_t>(text.size(), std::stoul('0' + width)) - text.size(), ' ');
    return flag == "-" ? text + blanks : blanks + text;
  }
  const bool is_integer = kind == 'd' || kind == 'i';
  if (kind == 's' || (is_integer && !precision.empty())) refuse_argument("printf", directive);
  if (!RE2::FullMatch(value, is_integer ? kInteger : kExactNumber)) refuse_argument("printf " + directive, value);
  if (is_integer) return fmt::sprintf(directive, value.empty() ? 0 : std::stoll(value));
  return fmt::sprintf(directive, parse_double(value).value_or(0));
}

/// Returns the position after the bracket expression, in which POSIX takes a backslash literally.
std::size_t translate_brackets(const std::string& pattern, std::size_t at, std::string& out) {
  static const RE2 kBrackets(R"((\[\^?(?:\[:(?:alpha|digit|alnum|upper|lower|space|blank|xdigit):\]|[^\[\]\\])+\]))");
  re2::StringPiece rest = re2::StringPiece(pattern).substr(at);
  std::string brackets;
  // grep refuses [:alpha:] without the outer brackets.
  if (!RE2::Consume(&rest, kBrackets, &brackets) || brackets == "[^]" || RE2::FullMatch(brackets, R"(\[\^?:.*:\])"))
    refuse(english("console.shell.pattern"_msg, pattern));
  out += brackets;
  return pattern.size() - rest.size();
}

/// `shape` is the pattern with "a" for each operand and "n" for each digit of a count.
bool has_one_meaning(const std::string& shape, const std::string& translated) {
  // Programs disagree about an operator without an operand, a repeated repetition and an anchor in the middle.
  static const RE2 kSafeShape(R"(\(*\^?(?:(?:a|\()|(?:a|\))(?:[*+?]|\{n+\})?|\$?\|\(*\^?|\$\))*\$?)");
  static const RE2 kUnsafeShape(R"(\(\)|\(\||\|\)|\|\||^\||\|$)");
  static const RE2 kBadCount(R"(\{(?:[^\d]|\d+[^\d,}]|\d+,\d*[^\d}]))");
  return RE2::FullMatch(shape, kSafeShape) && !RE2::PartialMatch(shape, kUnsafeShape) &&
         (!shape.contains('{') || !RE2::PartialMatch(translated, kBadCount));
}

/// What a backslash makes of a character that is no operator.
std::string escaped_character(const std::string& pattern, char c) {
  if (c == 'w' || c == 'W') return c == 'w' ? R"([\pL\pN_])" : R"([^\pL\pN_])";
  if (!std::string_view(R"(bsS.*[]^$\/-|+?(){})").contains(std::string(1, c)))
    refuse(english("console.shell.pattern"_msg, pattern));
  return {'\\', c};
}

}  // namespace

std::string unescaped(const std::string& text, Escapes escapes) {
  constexpr std::string_view kLetters = "ntrabfve\\\"'?";
  constexpr std::string_view kMeanings = "\n\t\r\a\b\f\v\x1b\\\"'?";
  const std::string_view known = escapes == Escapes::echo ? kLetters.substr(0, kLetters.find('"')) : kLetters;
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const bool is_escape = text[i] == '\\' && i + 1 < text.size();
    if (is_escape && std::string_view("01234567xuUcE").contains(text.substr(i + 1, 1)))
      refuse(english("console.shell.escape"_msg, text.substr(i, 2)));
    const std::size_t found = is_escape ? known.find(text[i + 1]) : std::string_view::npos;
    out += found == std::string_view::npos ? text[i] : kMeanings[found];
    if (found != std::string_view::npos) ++i;
  }
  return out;
}

std::string formatted(const std::string& format, std::span<const std::string>& values) {
  static const RE2 kPart(R"(([^%]+)|%(%)|%([0-]?)([1-9]\d{0,2})?(\.\d{1,2})?([sdifg]))");
  std::string out;
  re2::StringPiece rest(format);
  for (std::string text, percent, flag, width, precision, kind;
       RE2::Consume(&rest, kPart, &text, &percent, &flag, &width, &precision, &kind);) {
    out += kind.empty() ? text + percent : formatted_value(flag, width, precision, kind[0], values.empty() ? "" : values.front());
    if (!kind.empty() && !values.empty()) values = values.subspan(1);
    check_bytes(out.size(), kPipeBytesMax, "console.limit.pipe"_msg);
  }
  if (!rest.empty()) refuse_argument("printf", std::string(rest.substr(0, 4)));
  return out;
}

std::string translated_pattern(const std::string& pattern, bool is_extended) {
  std::string out;
  std::string shape;
  bool is_in_count = false;
  for (std::size_t at = 0; at < pattern.size();) {
    const bool is_escaped = pattern[at] == '\\' && at + 1 < pattern.size();
    const std::string sign(1, pattern[at + (is_escaped ? 1 : 0)]);
    if (!is_escaped && sign == "[") {
      at = translate_brackets(pattern, at, out);
      shape += 'a';
      continue;
    }
    at += is_escaped ? 2 : 1;
    // In a basic expression, these signs are operators only after a backslash.
    const bool is_switched = std::string_view("|+?(){}").contains(sign);
    const bool is_operator = is_switched ? is_escaped != is_extended : !is_escaped && std::string_view("*^$\\\n").contains(sign);
    is_in_count = is_operator ? sign == "{" : is_in_count;
    shape += is_operator ? sign[0] : is_in_count ? 'n' : 'a';
    out += is_operator || (!is_escaped && !is_switched) ? sign : escaped_character(pattern, sign[0]);
  }
  if (!has_one_meaning(shape, out)) refuse(english("console.shell.pattern"_msg, pattern));
  return out;
}

std::shared_ptr<const RE2> compiled_pattern(const std::string& translated) {
  RE2::Options options(RE2::Quiet);
  options.set_longest_match(true);
  auto pattern = std::make_shared<const RE2>(translated, options);
  if (!pattern->ok()) refuse(english("console.shell.pattern"_msg, translated));
  return pattern;
}

}  // namespace hw::scenario::shell
