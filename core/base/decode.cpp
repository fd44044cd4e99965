#include "core/base/decode.h"

#include <algorithm>

#include "core/base/encoding.h"
#include "core/base/printable.h"

namespace hw {

TextEncoding encoding_of(std::string_view bytes) {
  if (bytes.starts_with("\xFF\xFE")) return TextEncoding::utf16_little_endian;
  if (bytes.starts_with("\xFE\xFF")) return TextEncoding::utf16_big_endian;
  const std::size_t units = std::min<std::size_t>(bytes.size() / 2, 64);
  std::size_t even_zeros = 0;
  std::size_t odd_zeros = 0;
  for (std::size_t i = 0; i < units; ++i) {
    if (bytes[2 * i] == '\0') ++even_zeros;
    if (bytes[2 * i + 1] == '\0') ++odd_zeros;
  }
  // Some characters, such as U+4E00, have their zero in the other byte.
  if (odd_zeros * 2 > units && even_zeros * 8 < odd_zeros) return TextEncoding::utf16_little_endian;
  if (even_zeros * 2 > units && odd_zeros * 8 < even_zeros) return TextEncoding::utf16_big_endian;
  return TextEncoding::utf8;
}

Result<std::string> from_utf16(std::string_view bytes, bool little_endian) {
  const Error damaged{ErrorCode::INVALID_REQUEST, "input.error.damaged_utf16"_msg};
  if (bytes.size() % 2 != 0) return damaged;
  const auto unit_at = [&](std::size_t at) {
    const std::uint32_t first = static_cast<unsigned char>(bytes[at]);
    const std::uint32_t second = static_cast<unsigned char>(bytes[at + 1]);
    return little_endian ? second << 8U | first : first << 8U | second;
  };
  std::string out;
  for (std::size_t at = 0; at < bytes.size(); at += 2) {
    std::uint32_t code_point = unit_at(at);
    if (code_point >= 0xD800 && code_point < 0xE000) {
      at += 2;
      if (code_point >= 0xDC00 || at == bytes.size() || (unit_at(at) & 0xFC00U) != 0xDC00) return damaged;
      code_point = 0x10000 + ((code_point - 0xD800) << 10U) + (unit_at(at) - 0xDC00);
    }
    append_utf8(out, code_point);
  }
  return out;
}

std::size_t escape_length(std::string_view text) {
  if (text.size() < 2 || text[1] < ' ') return 1;
  if (text[1] == ']') {
    const std::size_t end = std::min(text.find_first_of("\a\x1B\n", 2), text.size());
    return end < text.size() && text[end] == '\a' ? end + 1 : end;
  }
  const bool control_sequence = text[1] == '[';
  std::size_t at = control_sequence ? 2 : 1;
  while (at < text.size() && text[at] >= ' ' && text[at] <= (control_sequence ? '?' : '/')) ++at;
  return at < text.size() && text[at] >= '0' ? at + 1 : at;
}

namespace {

Result<std::string> clean_utf8(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  while (!text.empty()) {
    std::size_t length = 1;
    if (text.front() == '\0') return Error{ErrorCode::INVALID_REQUEST, "input.error.binary"_msg};
    if (text.front() == '\x1B') {
      length = escape_length(text);
    } else if (text.front() == '\r') {
      // A terminal session that was recorded through a second terminal ends its lines with CR CR LF.
      const std::size_t next = text.substr(0, 3).find_first_not_of('\r');
      if (next != std::string_view::npos && text[next] == '\n') length = next + 1;
      out += '\n';
    } else if (text.starts_with("\xEF\xBB\xBF")) {
      length = 3;
    } else if (const std::size_t valid = utf8_length(text); valid > 0) {
      length = valid;
      out.append(text.substr(0, length));
    } else {
      append_utf8(out, static_cast<unsigned char>(text.front()));
    }
    text.remove_prefix(length);
  }
  return out;
}

}  // namespace

void append_utf8(std::string& out, std::uint32_t code_point) {
  if (code_point < 0x80) {
    out += static_cast<char>(code_point);
    return;
  }
  const unsigned following = code_point < 0x800 ? 1 : code_point < 0x10000 ? 2 : 3;
  const std::uint32_t lead = following == 1 ? 0xC0 : following == 2 ? 0xE0 : 0xF0;
  out += static_cast<char>(lead | code_point >> (6 * following));
  for (unsigned i = following; i-- > 0;) out += static_cast<char>(0x80U | (code_point >> (6 * i) & 0x3FU));
}

Result<std::string> decode_text(std::string_view bytes) {
  const TextEncoding encoding = encoding_of(bytes);
  if (encoding == TextEncoding::utf8) return clean_utf8(bytes);
  const Result<std::string> text = from_utf16(bytes, encoding == TextEncoding::utf16_little_endian);
  return text.ok() ? clean_utf8(text.value()) : text;
}

}  // namespace hw
