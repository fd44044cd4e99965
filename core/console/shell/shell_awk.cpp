#include "core/console/shell/shell_awk.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <cmath>
#include <optional>
#include <span>
#include <utility>

#include "core/base/parse_double.h"
#include "core/base/search.h"
#include "core/console/shell/shell_limits.h"
#include "core/console/shell/shell_text.h"

namespace hw::scenario::shell {
namespace {

struct AwkValue {
  std::string text;
  /// It is set for a number, and for input that looks like one. Two such values compare as numbers.
  std::optional<double> number;

  static AwkValue of_number(double number) {
    const bool is_whole = number == std::trunc(number) && std::abs(number) < 1e16;
    return {is_whole ? std::to_string(static_cast<std::int64_t>(number)) : fmt::format("{:.6g}", number), number};
  }

  static AwkValue of_input(std::string text) {
    static const RE2 kNumber(R"(\s*\+?(-?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?)\s*)");
    std::string digits;
    const std::optional<double> number = RE2::FullMatch(text, kNumber, &digits) ? parse_double(digits) : std::nullopt;
    return {std::move(text), number};
  }

  /// Text counts as the number that it begins with.
  double as_number() const {
    static const RE2 kPrefix(R"(^\s*\+?(-?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?))");
    std::string digits;
    return number ? *number : RE2::PartialMatch(text, kPrefix, &digits) ? parse_double(digits).value_or(0) : 0;
  }
};

/// Compiles the program to functions as it reads it, and then runs them.
class Awk {
 public:
  explicit Awk(const AwkCall& call) : call_(call), rest_(call.program) {
    // The functions nest as deeply as an expression is long.
    constexpr std::size_t kProgramBytesMax = 2000;
    if (call.program.size() > kProgramBytesMax) fail();
    for (const auto& [name, text] : call.variables) variables_[name] = AwkValue::of_input(unescaped(text, Escapes::echo));
    if (const std::string text = unescaped(call.separator, Escapes::echo); text != " ")
      separator_ = compiled_pattern(text.size() == 1 ? RE2::QuoteMeta(text) : translated_pattern(text, true));
    if (separator_ && RE2::FullMatch("", *separator_)) fail();
    for (advance(); !token_.empty(); take(";")) read_rule();
  }

  void run() {
    for (const Action& action : begin_) action();
    if (main_.empty() && end_.empty()) return;
    for (std::string& line : call_.input()) {
      split(std::move(line));
      ++line_number_;
      for (const Action& action : main_) action();
    }
    for (const Action& action : end_) action();
  }

 private:
  using Expression = std::function<AwkValue()>;
  using Action = std::function<void()>;

  [[noreturn]] void fail() const { refuse(english("console.shell.awk"_msg)); }

  void advance() {
    static const RE2 kToken(R"re([ \t]*(?:("(?:[^"\\\n]|\\[nt"\\])*"|\d+(?:\.\d+)?\b|[A-Za-z_]\w*\(?)re"
                            R"re(|[<>=!+]=|\+\+|--|&&|[-+*/%<>=$(){},;\n])|$))re");
    if (!RE2::Consume(&rest_, kToken, &token_)) fail();
    if (token_ == "printf(" || token_ == "print(") {
      token_.pop_back();
      rest_ = re2::StringPiece(rest_.data() - 1, rest_.size() + 1);
    }
    if (token_ == "\n") token_ = ";";
  }

  bool take(std::string_view token) {
    if (token_ != token) return false;
    advance();
    return true;
  }

  void expect(std::string_view token) {
    if (!take(token)) fail();
  }

  void split(std::string line) {
    static const RE2 kField(R"(([^ \t]+))");
    fields_ = {std::move(line)};
    const std::string whole = fields_.front();
    re2::StringPiece rest(whole);
    for (std::string field; !separator_ && RE2::FindAndConsume(&rest, kField, &field);) fields_.push_back(field);
    if (!separator_ || whole.empty()) return;
    for (re2::StringPiece found; separator_->Match(rest, 0, rest.size(), RE2::UNANCHORED, &found, 1);) {
      fields_.emplace_back(rest.data(), found.data());
      rest.remove_prefix(fields_.back().size() + found.size());
    }
    fields_.emplace_back(rest.data(), rest.size());
  }

  AwkValue field(double index) const {
    if (index < 0) fail();
    return AwkValue::of_input(index < static_cast<double>(fields_.size()) ? fields_[static_cast<std::size_t>(index)] : "");
  }

  bool at_variable() const {
    static const RE2 kName(R"([A-Za-z_]\w*)");
    static const RE2 kReserved(
        "BEGIN|END|FS|OFS|ORS|RS|FNR|NR|NF|OFMT|CONVFMT|FILENAME|SUBSEP|RSTART|RLENGTH|ENVIRON|ARG[CV]|printf?|sprintf|if|else|for|"
        "while|do|in|next|nextfile|exit|break|continue|getline|delete|func|function|return|length|substr|index|split|g?sub|match|"
        "int|s?rand|sin|cos|atan2|exp|log|sqrt|system|close|fflush|tolower|toupper|systime|strftime|mktime");
    return RE2::FullMatch(token_, kName) && !RE2::FullMatch(token_, kReserved);
  }

  AwkValue& variable() {
    AwkValue& value = variables_.try_emplace(token_, AwkValue{"", 0}).first->second;
    advance();
    return value;
  }

  Expression primary() {
    const std::string token = token_;
    if (at_variable()) return [&value = variable()] { return value; };
    advance();
    if (token == "$") return [this, index = primary()] { return field(index().as_number()); };
    if (token == "NR") return [this] { return AwkValue::of_number(line_number_); };
    if (token == "NF") return [this] { return AwkValue::of_number(static_cast<double>(fields_.size()) - 1); };
    if (token == "(" || token == "int(") {
      const Expression inner = concatenation();
      expect(")");
      return token == "(" ? inner : [inner] { return AwkValue::of_number(std::trunc(inner().as_number())); };
    }
    if (token.starts_with('"'))
      return [value = AwkValue{unescaped(token.substr(1, token.size() - 2), Escapes::quoted), {}}] { return value; };
    const std::optional<double> number = token.empty() || token[0] > '9' ? std::nullopt : parse_double(token);
    if (!number || (token.size() > 1 && token[0] == '0' && token[1] != '.')) fail();
    return [value = AwkValue::of_number(*number)] { return value; };
  }

  double computed(char sign, double left, double right) const {
    if ((sign == '/' || sign == '%') && right == 0) fail();
    const double result = sign == '+'   ? left + right
                          : sign == '-' ? left - right
                          : sign == '*' ? left * right
                          : sign == '/' ? left / right
                                        : std::fmod(left, right);
    if (!std::isfinite(result)) fail();
    return result;
  }

  Expression arithmetic(bool is_sum) {
    const auto operand = [this, is_sum] { return is_sum ? arithmetic(false) : primary(); };
    Expression left = operand();
    while (token_.size() == 1 && std::string_view(is_sum ? "+-" : "*/%").contains(token_)) {
      const char sign = token_[0];
      advance();
      left = [this, sign, left, right = operand()] {
        return AwkValue::of_number(computed(sign, left().as_number(), right().as_number()));
      };
    }
    return left;
  }

  Expression concatenation() {
    static const RE2 kOperand(R"((?s)[\w"$(].*)");
    Expression left = arithmetic(true);
    while (RE2::FullMatch(token_, kOperand)) {
      left = [left, right = arithmetic(true)] {
        AwkValue joined{left().text + right().text, {}};
        check_bytes(joined.text.size(), kWordBytesMax, "console.limit.word"_msg);
        return joined;
      };
    }
    return left;
  }

  std::function<bool()> comparison() {
    static const RE2 kPattern(R"(((?:[^/\\\n]|\\.)+)/)");
    static const RE2 kSign("[<>]=?|[=!]=");
    if (std::string text; token_ == "/" && RE2::Consume(&rest_, kPattern, &text)) {
      advance();
      return [this, pattern = compiled_pattern(translated_pattern(text, true))] { return RE2::PartialMatch(fields_[0], *pattern); };
    }
    const Expression left = concatenation();
    const std::string sign = token_;
    if (!RE2::FullMatch(sign, kSign)) fail();
    advance();
    return [left, sign, right = concatenation()] {
      const AwkValue a = left();
      const AwkValue b = right();
      const double order = a.number && b.number ? *a.number - *b.number : a.text.compare(b.text);
      return order == 0 ? sign != "!=" && sign.ends_with('=') : sign == "!=" || sign[0] == (order < 0 ? '<' : '>');
    };
  }

  /// awk converts each value to what its directive wants.
  std::string formatted_values(const std::vector<Expression>& items) const {
    static const RE2 kDirective(R"(([^%]*)(?:%%|(%[-.\d]*)([sdif])))");
    const std::string format = items.front()().text;
    re2::StringPiece rest(format);
    std::string out;
    std::size_t next = 1;
    for (std::string before, directive, kind; RE2::Consume(&rest, kDirective, &before, &directive, &kind);) {
      out += before + (kind.empty() ? "%" : "");
      if (kind.empty()) continue;
      if (next == items.size()) fail();
      const AwkValue value = items[next++]();
      out += formatted_number_or_text(directive + kind, kind == "s" ? value.text : "", value.as_number());
    }
    if (std::string_view(rest.data(), rest.size()).contains('%')) fail();
    return out + std::string(rest.data(), rest.size());
  }

  std::string formatted_number_or_text(const std::string& directive, const std::string& text, double number) const {
    static const RE2 kDecimals(R"(%(?:\.(\d))?f)");
    if (std::string decimals; RE2::FullMatch(directive, kDecimals, &decimals))
      return fmt::format("{:.{}f}", number, decimals.empty() ? 6 : std::stoi(decimals));
    if (directive.ends_with('f')) fail();
    const std::vector<std::string> value{directive.ends_with('s') ? text : AwkValue::of_number(std::trunc(number)).text};
    std::span<const std::string> values(value);
    return formatted(directive, values);
  }

  Action output(bool has_format) {
    const bool is_enclosed = has_format && take("(");
    std::vector<Expression> items;
    if (token_ == ";" || token_ == "}") {
      if (has_format) fail();
      items.emplace_back([this] { return field(0); });
    }
    while (items.empty() || take(",")) items.push_back(concatenation());
    if (is_enclosed) expect(")");
    if (has_format) return [this, items] { call_.print(formatted_values(items)); };
    return [this, items] {
      for (const Expression& item : items) call_.print(item().text + (&item == &items.back() ? '\n' : ' '));
    };
  }

  Action statement() {
    if (take("print")) return output(false);
    if (take("printf")) return output(true);
    if (!at_variable()) fail();
    AwkValue& value = variable();
    if (take("++")) return [&value] { value = AwkValue::of_number(value.as_number() + 1); };
    expect("+=");
    return [this, &value, added = concatenation()] {
      value = AwkValue::of_number(computed('+', value.as_number(), added().as_number()));
    };
  }

  void read_rule() {
    std::vector<Action>& rules = take("BEGIN") ? begin_ : take("END") ? end_ : main_;
    std::vector<std::function<bool()>> conditions;
    if (&rules == &main_ && token_ != "{")
      while (conditions.empty() || take("&&")) conditions.push_back(comparison());
    std::vector<Action> actions;
    if (!conditions.empty() && token_.empty()) {
      actions.emplace_back([this] { call_.print(fields_[0] + '\n'); });
    } else {
      for (expect("{"); !take("}");) {
        if (take(";")) continue;
        actions.push_back(statement());
        if (token_ != "}") expect(";");
      }
    }
    rules.emplace_back([conditions, actions] {
      if (!all_of(conditions, [](const auto& holds) { return holds(); })) return;
      for (const Action& action : actions) action();
    });
  }

  const AwkCall& call_;
  re2::StringPiece rest_;
  std::string token_;
  std::shared_ptr<const RE2> separator_;
  std::vector<Action> begin_;
  std::vector<Action> main_;
  std::vector<Action> end_;
  std::map<std::string, AwkValue> variables_;
  /// The first is the whole line.
  std::vector<std::string> fields_{""};
  double line_number_ = 0;
};

}  // namespace

void run_awk(const AwkCall& call) { Awk(call).run(); }

}  // namespace hw::scenario::shell
