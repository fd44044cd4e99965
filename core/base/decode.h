// Turns the bytes of a text file, as editors and terminals save them, into plain UTF-8. Any thread.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/result.h"

namespace hw {

/// Accepts UTF-8 and UTF-16, with or without a byte order mark. Bytes that are not valid UTF-8 are read as ISO 8859-1, as Java
/// reads a properties file. CRLF and CR become LF, and ANSI escape sequences are removed, so line numbers stay as an editor shows
/// them. Fails for binary data and for UTF-16 that is cut off.
Result<std::string> decode_text(std::string_view bytes);

void append_utf8(std::string& out, std::uint32_t code_point);

}  // namespace hw
