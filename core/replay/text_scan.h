// Picks values out of log lines without allocating. A gigabyte of logs is too much for regular expressions.
#pragma once

#include <charconv>
#include <cstdint>
#include <optional>
#include <string_view>

namespace hw::replay {

constexpr bool is_digit(char c) { return c >= '0' && c <= '9'; }

/// The text after the first `marker`. It is empty if there is none.
inline std::string_view text_after(std::string_view text, std::string_view marker) {
  const std::size_t at = text.find(marker);
  return at == std::string_view::npos ? std::string_view() : text.substr(at + marker.size());
}

/// Removes `prefix` from the front of `text` if it is there.
inline bool skip_prefix(std::string_view& text, std::string_view prefix) {
  if (!text.starts_with(prefix)) return false;
  text.remove_prefix(prefix.size());
  return true;
}

template <class Number>
std::optional<Number> leading_number(std::string_view text) {
  Number value = 0;
  return std::from_chars(text.data(), text.data() + text.size(), value).ec == std::errc() ? std::optional(value) : std::nullopt;
}

inline std::optional<std::int32_t> leading_int(std::string_view text) { return leading_number<std::int32_t>(text); }

inline std::optional<std::int32_t> int_after(std::string_view text, std::string_view marker) {
  return leading_int(text_after(text, marker));
}

inline std::optional<std::int64_t> long_after(std::string_view text, std::string_view marker) {
  return leading_number<std::int64_t>(text_after(text, marker));
}

/// The longest start of `text` that has only the characters of a topic name, a Kafka id or a version.
inline std::string_view leading_name(std::string_view text) {
  std::size_t length = 0;
  for (const char c : text) {
    if (!is_digit(c) && (c < 'a' || c > 'z') && (c < 'A' || c > 'Z') && c != '-' && c != '_' && c != '.') break;
    ++length;
  }
  return text.substr(0, length);
}

}  // namespace hw::replay
