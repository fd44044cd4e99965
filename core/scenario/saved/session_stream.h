// The bytes of a session file: a header line, and then lines and raw requests, either plain or in Zstandard frames. Any thread.
#pragma once

#include <cstdint>
#include <functional>
#include <iosfwd>
#include <memory>
#include <string>
#include <string_view>

#include "core/base/result.h"

struct ZSTD_CCtx_s;
struct ZSTD_DCtx_s;

namespace hw::scenario {

/// After decompression. Saving and opening check the same limit, so a saved file always opens.
inline constexpr std::int64_t kSessionBytesMax = std::int64_t{2} << 30;
/// Version 1 holds a request of up to 100 MiB as hexadecimal text in one line.
inline constexpr std::size_t kSessionLineBytesMax = std::size_t{256} << 20;
/// Each branch keeps states of its own in memory.
inline constexpr std::size_t kSessionBranchesMax = 2000;

/// Compresses into frames with a checksum each, so that damage costs only the rest of the file.
class SessionCompressor {
 public:
  explicit SessionCompressor(std::function<Status(std::string_view)> write);

  void append(std::string_view bytes);
  /// Writes what has been appended so far as a frame.
  void end_frame();
  /// The first failure to write. Later bytes are dropped.
  const Status& status() const { return status_; }
  std::int64_t appended() const { return appended_; }

 private:
  std::function<Status(std::string_view)> write_;
  std::shared_ptr<ZSTD_CCtx_s> context_;
  std::string pending_;
  std::string frame_;
  std::int64_t appended_ = 0;
  Status status_ = Done{};
};

/// Reads with a bounded buffer. It hands out the content of a frame only after the frame's checksum has matched.
class SessionSource {
 public:
  enum class Fault : std::uint8_t { none, truncated, damaged, too_large, line_too_long };

  explicit SessionSource(std::istream& in) : in_(in) {}

  /// Everything after the line that was just read is compressed.
  void decompress_rest();
  /// Returns false at the end of the file, or after a fault.
  bool read_line(std::string& line);
  bool read_bytes(std::size_t count, std::string& bytes);

  /// The last line that was read had no line feed.
  bool at_unterminated_line() const { return unterminated_; }
  Fault fault() const { return fault_; }
  std::int64_t bytes_read() const { return bytes_read_; }

 private:
  bool refill();
  void read_block(std::string& block);
  void decompress_frame();

  std::istream& in_;
  std::shared_ptr<ZSTD_DCtx_s> context_;  // Null while the file is plain.
  std::string compressed_;
  std::size_t compressed_at_ = 0;
  std::string buffer_;
  std::size_t buffer_at_ = 0;
  std::int64_t bytes_read_ = 0;
  bool unterminated_ = false;
  Fault fault_ = Fault::none;
};

}  // namespace hw::scenario
