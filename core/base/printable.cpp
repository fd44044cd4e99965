#include "core/base/printable.h"

#include <fmt/format.h>
#include <unicode/utf8.h>

#include <algorithm>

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
    if (length > 0 && (!is_control_character(character) || kept.find(character) != std::string_view::npos)) {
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
  std::size_t length = 0;
  UChar32 code_point = 0;
  U8_NEXT(text, length, text.size(), code_point);  // NOLINT(bugprone-inc-dec-in-conditions): The macro is ICU's.
  return code_point < 0 ? 0 : length;
}

std::string printable(std::string_view name) { return escape_except(name, ""); }

std::string printable_lines(std::string_view text) { return escape_except(text, "\n\t"); }

}  // namespace hw
