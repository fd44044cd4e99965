// Reads a file, a pipe or bytes in pieces. It never writes. One thread, except for ReadProgress.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/decode.h"
#include "core/base/result.h"

namespace hw::replay {

/// Shared with the thread that shows the progress or cancels.
struct ReadProgress {
  std::atomic<std::int64_t> bytes_read{0};
  /// The size of all files on the disk. Pipes count as 0.
  std::atomic<std::int64_t> bytes{0};
  std::atomic<bool> cancelled{false};

  /// From 0 to 1.
  double fraction() const;
};

/// Removes what terminals, web pages and crashes put into a line: colour codes, no-break spaces and zero bytes. The result points
/// into `line` or `scratch`.
std::string_view plain_text(std::string_view line, std::string& scratch);

class InputStream {
 public:
  /// "-" is standard input. The stream ends early once `progress` is cancelled.
  static Result<InputStream> open(const std::string& path, ReadProgress& progress);
  /// Fills a buffer of that size, and returns the number of bytes. It returns 0 at the end, and sets `failure` if that is early.
  using ByteReader = std::function<std::size_t(char* buffer, std::size_t size, std::string& failure)>;
  explicit InputStream(ByteReader reader) : reader_(std::move(reader)) {}
  explicit InputStream(std::string bytes) : buffer_(std::move(bytes)) {}

  /// The next `count` bytes, or fewer at the end. The view is valid until the next call.
  std::string_view peek(std::size_t count);
  /// `count` is at most what peek() returned.
  void skip(std::size_t count);
  /// A checksum at the end is verified only if it is reached.
  void skip_to_end();
  /// The number of bytes that were consumed.
  std::int64_t position() const { return position_; }

  /// Decodes the rest as a log, and prepares next_line() for lines that end with CR alone. position() then counts UTF-8.
  void begin_text();
  /// The next line without its end. A line of more than a megabyte comes in pieces, which share a line number.
  std::optional<std::string_view> next_line();
  /// The same as plain text.
  std::optional<std::string_view> next_log_line();
  std::int64_t line_number() const { return line_number_; }
  /// Whether the last line had no line end, so it may be incomplete.
  bool line_is_unterminated() const { return unterminated_; }

  /// Why the stream ended early. It is empty otherwise.
  const std::string& failure() const { return failure_; }

 private:
  bool read_more();

  ByteReader reader_;
  std::optional<TextDecoder> decoder_;
  std::string piece_;
  std::string buffer_;
  std::string plain_line_;
  std::size_t consumed_ = 0;
  std::int64_t position_ = 0;
  std::int64_t line_number_ = 0;
  char line_end_ = '\n';
  bool unterminated_ = false;
  std::string failure_;
};

}  // namespace hw::replay
