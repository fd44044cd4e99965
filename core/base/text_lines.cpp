#include "core/base/text_lines.h"

#include <re2/re2.h>
#include <unicode/utf8.h>

#include <algorithm>

#include "core/base/strings.h"

namespace hw {
namespace {

Error error_at_line(const std::string& name, std::size_t line, const Text& cause) {
  return Error{ErrorCode::INVALID_REQUEST, Text::of("{0}:{1}: {2}"_msg, name, line, cause)};
}

/// `text` starts with CR or LF, or is empty. A session that was recorded through a second terminal ends its lines with CR CR LF.
std::string_view leading_line_end(std::string_view text) {
  const std::size_t next = text.substr(0, 3).find_first_not_of('\r');
  return text.substr(0, next != std::string_view::npos && text[next] == '\n' ? next + 1 : 1);
}

/// The length of the escape sequence that `text` starts with (ECMA-48). It never includes a line end.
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

}  // namespace

Result<TextLines> read_text_lines(const std::string& name, std::string_view bytes, std::size_t max_lines) {
  TextLines file;
  TextDecoder decoder;
  std::string decoded;
  decoder.decode(bytes, true, decoded);
  file.encoding = decoder.encoding();
  bytes = decoded;
  while (!bytes.empty()) {
    if (file.lines.size() == max_lines) {
      return Error{ErrorCode::INVALID_REQUEST, Text::of("scenario.file.too_many_lines"_msg, name, max_lines, max_lines)};
    }
    const std::string_view text = bytes.substr(0, bytes.find_first_of("\r\n"));
    if (text.contains('\0')) return error_at_line(name, file.lines.size() + 1, "input.error.not_utf8"_msg);
    const std::string_view end = leading_line_end(bytes.substr(text.size()));
    file.lines.push_back({std::string(text), std::string(end)});
    bytes.remove_prefix(text.size() + end.size());
  }
  return file;
}

std::string encode_text_lines(const TextLines& file) {
  std::string text;
  for (const TextLine& line : file.lines) text.append(line.text).append(line.end);
  return encode_text(text, file.encoding);
}

Character first_character(std::string_view text) {
  std::size_t length = 0;
  UChar32 code_point = 0;
  U8_NEXT(text, length, text.size(), code_point);  // NOLINT(bugprone-inc-dec-in-conditions): The macro is ICU's.
  return code_point < 0 ? Character{0xFFFD, 1} : Character{static_cast<std::uint32_t>(code_point), length};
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

std::string with_plain_lines(std::string text) {
  // Most text needs no change, and these searches are much faster than copying it.
  if (text.contains('\r')) {
    std::string out;
    out.reserve(text.size());
    std::string_view rest = text;
    for (std::size_t at = rest.find('\r'); at != std::string_view::npos; at = rest.find('\r')) {
      out.append(rest.substr(0, at)) += '\n';
      rest.remove_prefix(at + leading_line_end(rest.substr(at)).size());
    }
    text = std::move(out.append(rest));
  }
  if (text.contains('\x1B')) text = without_ansi_escapes(text);
  if (text.contains("\uFEFF")) RE2::GlobalReplace(&text, "\uFEFF", "");
  return text;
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
