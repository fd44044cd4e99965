#include "core/base/java_properties.h"

#include <fmt/format.h>
#include <unicode/utf16.h>

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <optional>

#include "core/base/decode.h"
#include "core/base/strings.h"
#include "core/base/text_lines.h"

namespace hw {
namespace {

std::string_view skip_property_blanks(std::string_view text) {
  return text.substr(std::min(text.find_first_not_of(" \t\f"), text.size()));
}

/// The code unit of the \uXXXX escape that `text` starts with.
std::optional<std::uint32_t> unicode_escape(std::string_view text) {
  std::uint32_t unit = 0;
  if (text.size() < 6 || !text.starts_with("\\u")) return std::nullopt;
  return std::from_chars(text.data() + 2, text.data() + 6, unit, 16).ptr == text.data() + 6 ? std::optional(unit) : std::nullopt;
}

std::string unescape_property(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    std::size_t length = 1;
    if (const std::optional<std::uint32_t> unit = unicode_escape(text)) {
      const std::uint32_t low = unicode_escape(text.substr(6)).value_or(0);
      const bool pair = U16_IS_LEAD(*unit) && U16_IS_TRAIL(low);
      const std::uint32_t code_point = pair ? U16_GET_SUPPLEMENTARY(*unit, low) : *unit;
      append_utf8(out, U_IS_SURROGATE(code_point) ? 0xFFFD : code_point);
      length = pair ? 12 : 6;
    } else if (text.front() == '\\' && text.size() > 1) {
      const std::size_t known = std::string_view("ntrf").find(text[1]);
      out += known == std::string_view::npos ? text[1] : "\n\t\r\f"[known];
      length = 2;
    } else {
      out += text.front();
    }
    text.remove_prefix(length);
  }
  return out;
}

void split_property(std::string_view line, JavaProperty& out) {
  std::size_t end = 0;
  while (end < line.size() && !std::string_view("=: \t\f").contains(line[end])) end += line[end] == '\\' ? 2 : 1;
  end = std::min(end, line.size());
  out.key = unescape_property(line.substr(0, end));
  std::string_view value = skip_property_blanks(line.substr(end));
  out.has_separator = value.starts_with('=') || value.starts_with(':');
  if (out.has_separator) value.remove_prefix(1);
  out.value = trim(unescape_property(value));
}

}  // namespace

std::vector<JavaProperty> parse_java_properties(std::string_view text) {
  std::vector<JavaProperty> out;
  std::string logical_line;
  bool continued = false;
  for (std::size_t number = 0; !text.empty(); ++number) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    const std::string_view line = skip_property_blanks(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
    if (!continued) {
      if (line.empty() || line.front() == '#' || line.front() == '!') continue;
      out.emplace_back().first_line = number;
      logical_line.clear();
    }
    out.back().last_line = number;
    // A line continues if it ends with an odd number of backslashes.
    continued = (line.size() - (line.find_last_not_of('\\') + 1)) % 2 == 1;
    logical_line += line.substr(0, line.size() - (continued ? 1 : 0));
    if (!continued || text.empty()) split_property(logical_line, out.back());
  }
  return out;
}

std::string java_property_line(std::string_view key, std::string_view value) {
  std::string out = fmt::format("{}=", key);
  while (!value.empty()) {
    const auto [code, length] = first_character(value);
    value.remove_prefix(length);
    if (code == '\n' || code == '\\') {
      out += code == '\n' ? "\\n" : "\\\\";
    } else if (code >= 0x10000) {
      out += fmt::format("\\u{:04x}\\u{:04x}", std::uint16_t{U16_LEAD(code)}, std::uint16_t{U16_TRAIL(code)});
    } else if (code < 0x20 || code > 0x7E) {
      out += fmt::format("\\u{:04x}", code);
    } else {
      out += static_cast<char>(code);
    }
  }
  return out + "\n";
}

}  // namespace hw
