// The steps of decode_text(), for readers that keep the layout of a file or read a stream. Defined in decode.cpp. Any thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/result.h"

namespace hw {

enum class TextEncoding : std::uint8_t { utf8, utf16_little_endian, utf16_big_endian };

/// Without a byte order mark, UTF-16 shows as a zero in every other byte of ASCII text.
TextEncoding encoding_of(std::string_view bytes);

/// A byte order mark stays in the text. Fails for a lone surrogate and for half a code unit.
Result<std::string> from_utf16(std::string_view bytes, bool little_endian);

/// The length of the escape sequence that `text` starts with (ECMA-48). It never includes a line end.
std::size_t escape_length(std::string_view text);

}  // namespace hw
