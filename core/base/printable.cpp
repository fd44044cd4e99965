#include "core/base/printable.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/text_lines.h"

namespace hw {
namespace {

/// C0, DEL and C1. Some terminals act on C1 characters too.
bool is_control_character(std::string_view character) {
  const auto first = static_cast<unsigned char>(character.front());
  return first < 0x20 || first == 0x7F || (first == 0xC2 && static_cast<unsigned char>(character.back()) < 0xA0);
}

std::string escape_except(std::string_view text, std::string_view kept) {
  std::string out;
  out.reserve(text.size());
  while (!text.empty()) {
    const std::size_t length = utf8_length(text);
    const std::string_view character = text.substr(0, std::max<std::size_t>(length, 1));
    if (length > 0 && (!is_control_character(character) || kept.contains(character))) {
      out += character;
    } else {
      for (const char byte : character) out += fmt::format("\\x{:02x}", static_cast<unsigned char>(byte));
    }
    text.remove_prefix(character.size());
  }
  return out;
}

}  // namespace

std::size_t utf8_length(std::string_view text) {
  // A valid character of one byte is ASCII, so it is never the replacement character.
  const Character first = first_character(text);
  return first.length == 1 && first.code_point >= 0x80 ? 0 : first.length;
}

std::string printable(std::string_view name) { return escape_except(name, ""); }

std::string printable_lines(std::string_view text) { return escape_except(text, "\n\t"); }

}  // namespace hw
