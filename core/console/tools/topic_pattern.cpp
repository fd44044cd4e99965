#include "core/console/tools/topic_pattern.h"

#include <charconv>

#include <fmt/format.h>

namespace hw::scenario {
namespace {

bool matches_only_itself(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '-' ||
         static_cast<unsigned char>(c) >= 0x80;
}

/// Removes one literal character from the start of `pattern`, which is not empty.
std::optional<char> take_literal(std::string_view& pattern) {
  const auto take = [&](std::size_t length, char c) {
    pattern.remove_prefix(length);
    return c;
  };
  if (pattern.front() == '.' || matches_only_itself(pattern.front())) return take(1, pattern.front());
  if (pattern.starts_with("[.]")) return take(3, '.');
  if (pattern.starts_with("\\.") || pattern.starts_with("\\-") || pattern.starts_with("\\_")) return take(2, pattern[1]);
  if (!pattern.starts_with("\\x") || pattern.size() < 4) return std::nullopt;
  unsigned char code = 0;
  const char* end = pattern.data() + 4;
  if (std::from_chars(pattern.data() + 2, end, code, 16).ptr != end) return std::nullopt;
  return take(4, static_cast<char>(code));
}

}  // namespace

std::string topic_pattern(std::string_view topic) {
  std::string out;
  for (const char c : topic) {
    if (matches_only_itself(c)) {
      out += c;
    } else if (c == '.') {
      out += "\\.";
    } else {
      // A backslash is not enough: Kafka first removes blanks and quotes, and replaces commas with |.
      out += fmt::format("\\x{:02x}", static_cast<unsigned char>(c));
    }
  }
  return out;
}

std::optional<std::string> topic_of_pattern(std::string_view pattern) {
  if (pattern.starts_with('^')) pattern.remove_prefix(1);
  if (pattern.ends_with('$')) pattern.remove_suffix(1);
  if (pattern.starts_with("\\Q") && pattern.find("\\E") == pattern.size() - 2) {
    return std::string(pattern.substr(2, pattern.size() - 4));
  }
  std::string out;
  while (!pattern.empty()) {
    const std::optional<char> c = take_literal(pattern);
    if (!c) return std::nullopt;
    out += *c;
  }
  return out;
}

}  // namespace hw::scenario
