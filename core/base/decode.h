// The one place where bytes become text. ICU converts them, and nothing here guesses an encoding. Any thread.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "core/base/result.h"

struct UConverter;

namespace hw {

/// How bytes are read if no byte order mark names their encoding, and what becomes of invalid ones.
enum class TextFormat : std::uint8_t {
  /// UTF-8. An invalid sequence becomes NUL, which no text contains. UTF-16 without a mark is full of it, so one test refuses both.
  strict,
  /// ISO 8859-1, as java.util.Properties.load defines it. It is strict otherwise.
  java_properties,
  /// UTF-8. An invalid sequence becomes U+FFFD.
  log,
};

struct FileEncoding {
  /// ICU's name.
  const char* name = "UTF-8";
  /// The bytes of the byte order mark, if there is one.
  std::string mark;
};

/// Converts a stream to UTF-8 without its byte order mark.
class TextDecoder {
 public:
  explicit TextDecoder(TextFormat format = TextFormat::strict) : format_(format) {}

  /// Appends the text of the next bytes, which may end anywhere, to `out`.
  void decode(std::string_view bytes, bool is_last, std::string& out);
  const FileEncoding& encoding() const { return encoding_; }

 private:
  using Converter = std::unique_ptr<UConverter, void (*)(UConverter*)>;

  void open();
  void convert(std::string_view bytes, bool is_last, std::string& out);

  TextFormat format_;
  FileEncoding encoding_;
  /// The first bytes, while they are too few to hold every mark.
  std::string head_;
  Converter from_{nullptr, nullptr};
  Converter to_{nullptr, nullptr};
};

/// The reverse of TextDecoder, for valid UTF-8.
std::string encode_text(std::string_view text, const FileEncoding& encoding);

/// Decodes a whole file and applies with_plain_lines(). The error names the first invalid line. A log never fails.
Result<std::string> decode_text(std::string_view bytes, TextFormat format = TextFormat::strict);

/// The error of decode_text(). Lines are counted from 1.
Error invalid_text_at(std::int64_t line);

void append_utf8(std::string& out, std::uint32_t code_point);

}  // namespace hw
