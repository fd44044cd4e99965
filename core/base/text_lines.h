// A text file as lines, with what is needed to write it back byte for byte. Any thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/decode.h"
#include "core/base/result.h"

namespace hw {

struct TextLine {
  std::string text;  // UTF-8
  std::string end;   // LF, CRLF or CR. Empty for a last line without one.
};

struct TextLines {
  FileEncoding encoding;
  std::vector<TextLine> lines;
};

/// Accepts the encodings and line ends of decode_text(). An error starts with `name` and the line.
Result<TextLines> read_text_lines(const std::string& name, std::string_view bytes, std::size_t max_lines);

/// The reverse of read_text_lines().
std::string encode_text_lines(const TextLines& file);

struct Character {
  std::uint32_t code_point = 0;  // U+FFFD for a byte that is not valid UTF-8
  std::size_t length = 1;
};
/// `text` is not empty.
Character first_character(std::string_view text);

/// A space of any width, other than ASCII's.
bool is_unicode_space(std::uint32_t code_point);
/// A character without width that editors and web pages leave in copied text.
bool is_invisible(std::uint32_t code_point);

/// Turns CRLF and CR into LF. Removes ANSI escapes, and the byte order marks of files that were concatenated. Line numbers stay as
/// an editor shows them.
std::string with_plain_lines(std::string text);
std::string without_ansi_escapes(std::string_view line);
/// Removes ANSI escapes, invisible characters and trailing blanks, and turns each Unicode space into an ASCII space.
std::string with_plain_spaces(std::string_view line);
/// Removes the timestamp that a log or a CI server puts at the very start of a line, and the one blank after it.
std::string_view without_log_timestamp(std::string_view line);
/// Whether the line opens or closes a Markdown code block.
bool is_markdown_fence(std::string_view line);

}  // namespace hw
