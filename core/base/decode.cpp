#include "core/base/decode.h"

#include <unicode/ucnv.h>
#include <unicode/ucnv_cb.h>
#include <unicode/utf8.h>

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/text_lines.h"

namespace hw {
namespace {

constexpr std::size_t kMarkBytesMax = 4;

void write_nul_for_invalid(const void* /*context*/, UConverterToUnicodeArgs* arguments, const char* /*bytes*/,
                           std::int32_t /*length*/, UConverterCallbackReason reason, UErrorCode* status) {
  // The higher reasons only tell that the converter is reset or closed.
  if (reason > UCNV_IRREGULAR) return;
  *status = U_ZERO_ERROR;
  ucnv_cbToUWriteUChars(arguments, u"", 1, 0, status);
}

}  // namespace

void TextDecoder::decode(std::string_view bytes, bool is_last, std::string& out) {
  if (!from_) {
    const std::string_view taken = bytes.substr(0, kMarkBytesMax - head_.size());
    head_ += taken;
    bytes.remove_prefix(taken.size());
    // No mark contains a line end, and a short line from a terminal must not wait for more.
    if (!is_last && head_.size() < kMarkBytesMax && head_.find_first_of("\r\n") == std::string::npos) return;
    open();
    convert(std::string_view(head_).substr(encoding_.mark.size()), false, out);
  }
  convert(bytes, is_last, out);
}

void TextDecoder::open() {
  UErrorCode status = U_ZERO_ERROR;
  std::int32_t length = 0;
  const char* const marked = ucnv_detectUnicodeSignature(head_.data(), static_cast<std::int32_t>(head_.size()), &length, &status);
  // ICU also knows obsolete encodings, such as UTF-7, whose mark is ordinary text.
  const std::string_view name = marked == nullptr ? "" : marked;
  if (name == "UTF-8" || name.ends_with("LE") || name.ends_with("BE")) {
    encoding_ = {marked, head_.substr(0, static_cast<std::size_t>(length))};
  } else if (format_ == TextFormat::java_properties) {
    encoding_.name = "ISO-8859-1";
  }
  from_ = {ucnv_open(encoding_.name, &status), ucnv_close};
  to_ = {ucnv_open("UTF-8", &status), ucnv_close};
  if (format_ != TextFormat::log) ucnv_setToUCallBack(from_.get(), write_nul_for_invalid, nullptr, nullptr, nullptr, &status);
  HW_CHECK(U_SUCCESS(status) != 0, "ICU has its built-in converters");
}

void TextDecoder::convert(std::string_view bytes, bool is_last, std::string& out) {
  // ICU empties the pivot before it returns without an overflow, so the pivot need not outlast this call.
  std::array<UChar, 1024> pivot;  // NOLINT(cppcoreguidelines-pro-type-member-init): ICU writes before it reads.
  UChar* pivot_source = pivot.data();
  UChar* pivot_target = pivot.data();
  const char* source = bytes.empty() ? "" : bytes.data();
  const char* const end = source + bytes.size();
  UErrorCode status = U_BUFFER_OVERFLOW_ERROR;
  while (status == U_BUFFER_OVERFLOW_ERROR) {
    status = U_ZERO_ERROR;
    const std::size_t written = out.size();
    out.resize(written + static_cast<std::size_t>(end - source) + kMarkBytesMax);
    char* target = out.data() + written;
    ucnv_convertEx(to_.get(), from_.get(), &target, out.data() + out.size(), &source, end, pivot.data(), &pivot_source,
                   &pivot_target, pivot.data() + pivot.size(), 0, static_cast<UBool>(is_last), &status);
    out.resize(static_cast<std::size_t>(target - out.data()));
  }
  HW_CHECK(U_SUCCESS(status) != 0, "a converter replaces invalid input");
}

std::string encode_text(std::string_view text, const FileEncoding& encoding) {
  std::string bytes(text.size() * sizeof(UChar32) + 1, '\0');
  UErrorCode status = U_ZERO_ERROR;
  const std::int32_t length = ucnv_convert(encoding.name, "UTF-8", bytes.data(), static_cast<std::int32_t>(bytes.size()),
                                           text.empty() ? "" : text.data(), static_cast<std::int32_t>(text.size()), &status);
  HW_CHECK(U_SUCCESS(status) != 0, "no encoding needs more than four bytes for a character");
  return encoding.mark + bytes.substr(0, static_cast<std::size_t>(length));
}

Result<std::string> decode_text(std::string_view bytes, TextFormat format) {
  std::string text;
  TextDecoder(format).decode(bytes, true, text);
  const std::size_t invalid = format == TextFormat::log ? std::string::npos : text.find('\0');
  if (invalid == std::string::npos) return with_plain_lines(std::move(text));
  return invalid_text_at(std::ranges::count(with_plain_lines(text.substr(0, invalid)), '\n') + 1);
}

Error invalid_text_at(std::int64_t line) {
  return {ErrorCode::INVALID_REQUEST, Text::of("input.error.at_line"_msg, line, "input.error.not_utf8"_msg)};
}

void append_utf8(std::string& out, std::uint32_t code_point) {
  std::array<char, U8_MAX_LENGTH> bytes{};
  std::size_t length = 0;
  U8_APPEND_UNSAFE(bytes, length, code_point);
  out.append(bytes.data(), length);
}

}  // namespace hw
