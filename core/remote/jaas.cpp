#include "core/remote/jaas.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "core/base/decode.h"
#include "core/base/strings.h"

namespace hw::remote {
namespace {

class JaasParser {
 public:
  explicit JaasParser(std::string_view text) : text_(text) {}

  Result<JaasEntry> parse() {
    JaasEntry entry;
    Result<std::string> module = word("attach.jaas.expected_module"_msg);
    if (!module.ok()) return module.error();
    entry.module = std::move(module.value());
    const Result<std::string> flag = word("attach.jaas.expected_flag"_msg);
    if (!flag.ok()) return flag.error();
    const std::string name = to_lower(flag.value());
    if (name != "required" && name != "requisite" && name != "sufficient" && name != "optional")
      return error("attach.jaas.expected_flag"_msg);
    while (!accept(';')) {
      if (at_ == text_.size() && entry.options.contains("password")) return entry;
      const Status read = option(entry);
      if (!read.ok()) return read.error();
    }
    skip_blanks();
    if (at_ != text_.size()) return error("attach.jaas.text_after_entry"_msg);
    return entry;
  }

 private:
  Error error(TextId what) const { return {ErrorCode::INVALID_CONFIG, Text::of("attach.jaas.invalid"_msg, token_ + 1, what)}; }

  static bool is_blank(char c) { return static_cast<unsigned char>(c) <= ' '; }
  static bool ends_word(char c) { return is_blank(c) || c == '=' || c == ';' || c == '"' || c == '\''; }

  void skip_past(std::string_view end) {
    at_ = std::min(std::min(text_.find(end, at_ + 2), text_.size()) + end.size(), text_.size());
  }

  void skip_blanks() {
    while (at_ < text_.size()) {
      if (is_blank(text_[at_])) {
        ++at_;
      } else if (text_.substr(at_).starts_with("//")) {
        skip_past("\n");
      } else if (text_.substr(at_).starts_with("/*")) {
        skip_past("*/");
      } else {
        break;
      }
    }
    token_ = at_;
  }

  bool accept(char c) {
    skip_blanks();
    if (at_ == text_.size() || text_[at_] != c) return false;
    ++at_;
    return true;
  }

  Status option(JaasEntry& entry) {
    if (at_ == text_.size()) return error("attach.jaas.expected_semicolon"_msg);
    const Result<std::string> name = word("attach.jaas.expected_option"_msg);
    if (!name.ok()) return name.error();
    if (!accept('=')) return error("attach.jaas.expected_option"_msg);
    Result<std::string> value = word("attach.jaas.expected_option"_msg);
    if (!value.ok()) return value.error();
    entry.options[name.value()] = std::move(value.value());
    return Done{};
  }

  /// Reads a quoted or unquoted word. `expected` is the error if there is none.
  Result<std::string> word(TextId expected) {
    if (accept('"')) return quoted('"');
    if (accept('\'')) return quoted('\'');
    // Word processors and chat programs replace quotes with U+2018 and U+201C, which would become part of the password.
    // The other forms are their bytes in UTF-8 and in Windows-1252, as a properties file in ISO 8859-1 yields them.
    for (const char* quote : {"\u2018", "\u201C", "\u00E2\u0080\u0098", "\u00E2\u0080\u009C", "\u0091", "\u0093"})
      if (text_.substr(at_).starts_with(quote)) return error("attach.jaas.curly_quote"_msg);
    while (at_ < text_.size() && !ends_word(text_[at_])) ++at_;
    if (at_ == token_) return error(expected);
    return std::string(text_.substr(token_, at_ - token_));
  }

  Result<std::string> quoted(char quote) {
    std::string out;
    while (at_ < text_.size() && text_[at_] != '\n' && text_[at_] != '\r') {
      const char c = text_[at_++];
      if (c == quote) return out;
      if (c == '\\' && at_ < text_.size()) {
        append_escape(out);
      } else {
        out += c;
      }
    }
    return error("attach.jaas.unclosed_quote"_msg);
  }

  /// The escapes are those of java.io.StreamTokenizer.
  void append_escape(std::string& out) {
    const auto at_octal_digit = [this] { return at_ < text_.size() && text_[at_] >= '0' && text_[at_] <= '7'; };
    if (!at_octal_digit()) {
      const char c = text_[at_++];
      const std::size_t known = std::string_view("abfnrtv").find(c);
      out += known == std::string_view::npos ? c : "\a\b\f\n\r\t\v"[known];
      return;
    }
    std::uint32_t code = 0;
    for (int digits = text_[at_] <= '3' ? 3 : 2; digits > 0 && at_octal_digit(); --digits)
      code = code * 8 + static_cast<std::uint32_t>(text_[at_++] - '0');
    append_utf8(out, code);
  }

  std::string_view text_;
  std::size_t at_ = 0;
  /// Where the latest token starts.
  std::size_t token_ = 0;
};

}  // namespace

Result<JaasEntry> parse_jaas_config(std::string_view text) { return JaasParser(text).parse(); }

}  // namespace hw::remote
