// Names come from clients and files, so they can hold any bytes. These functions make them safe to print. Any thread.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace hw {

/// The length of the UTF-8 sequence that `text` starts with, or 0 if it is not valid (RFC 3629). `text` is not empty.
std::size_t utf8_length(std::string_view text);

/// Writes each byte of a control character or of invalid UTF-8 as \xNN. All other text stays as it is.
std::string printable(std::string_view name);

/// The same for output that has its own line feeds and tabs, which stay.
std::string printable_lines(std::string_view text);

}  // namespace hw
