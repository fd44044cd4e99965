// The characters that input methods and word processors put in place of ASCII. The console replaces them outside quotes, so a
// formatted command must quote them. Any thread.
#pragma once

#include <cstdint>
#include <string_view>

#include "core/base/text_lines.h"

namespace hw {

inline bool is_smart_double_quote(std::uint32_t c) { return (c >= 0x201C && c <= 0x201F) || c == 0xFF02; }
inline bool is_smart_single_quote(std::uint32_t c) { return (c >= 0x2018 && c <= 0x201B) || c == 0xFF07; }
inline bool is_typographic_dash(std::uint32_t c) { return (c >= 0x2010 && c <= 0x2015) || c == 0x2212; }
inline bool is_ascii_letter_code(std::uint32_t c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

/// The ASCII character for a fullwidth letter, digit or sign that has a meaning in a command, or 0. Other signs, such as
/// parentheses, can only be part of a name.
inline char ascii_of_fullwidth(std::uint32_t c) {
  if (c == 0x3001) return ',';
  if (c < 0xFF01 || c > 0xFF5E) return '\0';
  const char ascii = static_cast<char>(c - 0xFEE0);
  const bool has_meaning = is_ascii_letter_code(c - 0xFEE0) || std::string_view("0123456789,=:./-<>%#*@_").contains(ascii);
  return has_meaning ? ascii : '\0';
}

inline bool is_replaced_in_commands(std::uint32_t code_point) {
  return is_unicode_space(code_point) || is_invisible(code_point) || ascii_of_fullwidth(code_point) != '\0' ||
         is_smart_double_quote(code_point) || is_smart_single_quote(code_point) || is_typographic_dash(code_point);
}

}  // namespace hw
