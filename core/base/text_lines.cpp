#include "core/base/text_lines.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>

#include "core/base/printable.h"
#include "core/base/strings.h"

namespace hw {
namespace {

constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";

Error error_at_line(const std::string& name, std::size_t line, const Text& cause) {
  return Error{ErrorCode::INVALID_REQUEST, Text::of("{0}:{1}: {2}"_msg, name, line, cause)};
}

/// `text` starts with CR or LF, or is empty. CR CR LF is one line end, as in decode_text().
std::string_view leading_line_end(std::string_view text) {
  const std::size_t next = text.substr(0, 3).find_first_not_of('\r');
  return text.substr(0, next != std::string_view::npos && text[next] == '\n' ? next + 1 : 1);
}

Status check_utf8_line(std::string_view line) {
  for (std::size_t at = 0; at < line.size();) {
    if (line[at] == '\0') return Error{ErrorCode::INVALID_REQUEST, "input.error.binary"_msg};
    const std::size_t length = static_cast<unsigned char>(line[at]) < 0x80 ? 1 : utf8_length(line.substr(at));
    if (length == 0) {
      const std::string byte = fmt::format("0x{:02x}", static_cast<unsigned char>(line[at]));
      return Error{ErrorCode::INVALID_REQUEST, Text::of("input.error.legacy_encoding"_msg, at + 1, byte)};
    }
    at += length;
  }
  return Done{};
}

std::string to_utf16(std::string_view text, bool little_endian) {
  std::string out;
  const auto append_unit = [&](std::uint32_t unit) {
    out += static_cast<char>(little_endian ? unit & 0xFFU : unit >> 8U);
    out += static_cast<char>(little_endian ? unit >> 8U : unit & 0xFFU);
  };
  while (!text.empty()) {
    const auto [code_point, length] = first_character(text);
    if (code_point < 0x10000) {
      append_unit(code_point);
    } else {
      append_unit(0xD800 + ((code_point - 0x10000) >> 10U));
      append_unit(0xDC00 + (code_point & 0x3FFU));
    }
    text.remove_prefix(length);
  }
  return out;
}

}  // namespace

Result<TextLines> read_text_lines(const std::string& name, std::string_view bytes, std::size_t max_lines) {
  TextLines file;
  file.encoding = encoding_of(bytes);
  std::string converted;
  if (file.encoding != TextEncoding::utf8) {
    Result<std::string> text = from_utf16(bytes, file.encoding == TextEncoding::utf16_little_endian);
    if (!text.ok()) return Error{ErrorCode::INVALID_REQUEST, Text::of("scenario.file.utf16"_msg, name)};
    converted = std::move(text.value());
    bytes = converted;
  }
  file.byte_order_mark = bytes.starts_with(kByteOrderMark);
  if (file.byte_order_mark) bytes.remove_prefix(kByteOrderMark.size());
  while (!bytes.empty()) {
    if (file.lines.size() == max_lines) {
      return Error{ErrorCode::INVALID_REQUEST, Text::of("scenario.file.too_many_lines"_msg, name, max_lines, max_lines)};
    }
    const std::string_view text = bytes.substr(0, bytes.find_first_of("\r\n"));
    if (const Status valid = check_utf8_line(text); !valid) return error_at_line(name, file.lines.size() + 1, valid.error().text);
    const std::string_view end = leading_line_end(bytes.substr(text.size()));
    file.lines.push_back({std::string(text), std::string(end)});
    bytes.remove_prefix(text.size() + end.size());
  }
  return file;
}

std::string encode_text_lines(const TextLines& file) {
  std::string text(file.byte_order_mark ? kByteOrderMark : "");
  for (const TextLine& line : file.lines) text.append(line.text).append(line.end);
  if (file.encoding == TextEncoding::utf8) return text;
  return to_utf16(text, file.encoding == TextEncoding::utf16_little_endian);
}

Character first_character(std::string_view text) {
  const std::size_t length = utf8_length(text);
  if (length == 0) return {0xFFFD, 1};
  std::uint32_t code_point = static_cast<unsigned char>(text.front());
  if (length > 1) code_point &= 0x7FU >> length;
  for (const char byte : text.substr(1, length - 1)) code_point = code_point << 6U | (static_cast<unsigned char>(byte) & 0x3FU);
  return {code_point, length};
}

bool is_unicode_space(std::uint32_t code_point) {
  return code_point == 0xA0 || code_point == 0x1680 || (code_point >= 0x2000 && code_point <= 0x200A) || code_point == 0x202F ||
         code_point == 0x205F || code_point == 0x3000;
}

bool is_invisible(std::uint32_t code_point) {
  // The zero-width joiners are missing on purpose: they are part of emoji and of some scripts.
  return code_point == 0xAD || code_point == 0x200B || code_point == 0x200E || code_point == 0x200F ||
         (code_point >= 0x202A && code_point <= 0x202E) || code_point == 0x2060 || code_point == 0xFEFF;
}

std::string without_ansi_escapes(std::string_view line) {
  std::string out;
  for (std::size_t at = line.find('\x1B'); at != std::string_view::npos; at = line.find('\x1B')) {
    out.append(line.substr(0, at));
    line.remove_prefix(at + escape_length(line.substr(at)));
  }
  return out.append(line);
}

std::string with_plain_spaces(std::string_view line) {
  const std::string text = without_ansi_escapes(line);
  std::string out;
  std::size_t copied = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    // All the characters in question start with one of these bytes.
    const auto lead = static_cast<unsigned char>(text[at]);
    if (lead != 0xC2 && (lead < 0xE1 || lead > 0xE3) && lead != 0xEF) continue;
    const auto [code_point, length] = first_character(std::string_view(text).substr(at));
    if (!is_unicode_space(code_point) && !is_invisible(code_point)) continue;
    out.append(text, copied, at - copied).append(is_invisible(code_point) ? "" : " ");
    copied = at + length;
  }
  out.append(text, copied);
  out.erase(out.find_last_not_of(" \t") + 1);
  return out;
}

std::string_view without_log_timestamp(std::string_view line) {
  if (line.empty() || (line.front() != '[' && (line.front() < '0' || line.front() > '9'))) return line;
  static const re2::RE2 timestamp(
      R"(\[?(?:\d{4}[-/]\d\d[-/]\d\d[T ])?\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z| ?[+-]\d\d:?\d\d| UTC)?\]?(?:[ \t\x{a0}]|$))");
  re2::StringPiece rest(line.data(), line.size());
  re2::RE2::Consume(&rest, timestamp);
  return {rest.data(), rest.size()};
}

bool is_markdown_fence(std::string_view line) {
  line = trim(line);
  if (!line.starts_with("```") && !line.starts_with("~~~")) return false;
  // A command on the same line must not be skipped with the fence.
  const std::string_view language = trim(line.substr(std::min(line.find_first_not_of(line.front()), line.size())));
  return language.find_first_of("` \t") == std::string_view::npos;
}

}  // namespace hw
