// Adapts TextDecoder to CommandStream, which splits its bytes into lines before it decodes them. Any thread.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/decode.h"

namespace hw {

enum class TextEncoding : std::uint8_t { utf8, utf16_little_endian, utf16_big_endian };

inline TextEncoding encoding_of(std::string_view bytes) {
  TextDecoder decoder;
  std::string ignored;
  decoder.decode(bytes, true, ignored);
  const std::string_view name = decoder.encoding().name;
  if (name == "UTF-16LE") return TextEncoding::utf16_little_endian;
  return name == "UTF-16BE" ? TextEncoding::utf16_big_endian : TextEncoding::utf8;
}

inline Result<std::string> from_utf16(std::string_view bytes, bool little_endian) {
  return decode_text(encode_text("\uFEFF", {little_endian ? "UTF-16LE" : "UTF-16BE", {}}).append(bytes));
}

}  // namespace hw
