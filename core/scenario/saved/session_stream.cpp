#include "core/scenario/saved/session_stream.h"

#include <zstd.h>

#include <algorithm>
#include <istream>
#include <utility>

#include "core/base/check.h"

namespace hw::scenario {
namespace {

/// The most that one frame holds. It is part of the file format.
constexpr std::size_t kSessionFrameBytes = std::size_t{1} << 20;
constexpr std::size_t kSessionReadBytes = std::size_t{64} << 10;
constexpr int kSessionWindowLog = 21;

}  // namespace

SessionCompressor::SessionCompressor(std::function<Status(std::string_view)> write)
    : write_(std::move(write)), context_(ZSTD_createCCtx(), ZSTD_freeCCtx) {
  HW_CHECK(context_ != nullptr, "there is memory for the compressor");
  ZSTD_CCtx_setParameter(context_.get(), ZSTD_c_compressionLevel, 1);
  ZSTD_CCtx_setParameter(context_.get(), ZSTD_c_checksumFlag, 1);
}

void SessionCompressor::append(std::string_view bytes) {
  appended_ += std::ssize(bytes);
  while (!bytes.empty()) {
    const std::string_view part = bytes.substr(0, kSessionFrameBytes - pending_.size());
    pending_ += part;
    bytes.remove_prefix(part.size());
    if (pending_.size() == kSessionFrameBytes) end_frame();
  }
}

void SessionCompressor::end_frame() {
  if (status_.ok() && !pending_.empty()) {
    frame_.resize(ZSTD_compressBound(pending_.size()));
    const std::size_t size = ZSTD_compress2(context_.get(), frame_.data(), frame_.size(), pending_.data(), pending_.size());
    HW_CHECK(ZSTD_isError(size) == 0, ZSTD_getErrorName(size));
    status_ = write_(std::string_view(frame_).substr(0, size));
  }
  pending_.clear();
}

void SessionSource::decompress_rest() {
  context_.reset(ZSTD_createDCtx(), ZSTD_freeDCtx);
  HW_CHECK(context_ != nullptr, "there is memory for the decompressor");
  // A frame's header says how much memory it wants, and a damaged one may say anything.
  ZSTD_DCtx_setParameter(context_.get(), ZSTD_d_windowLogMax, kSessionWindowLog);
  compressed_ = std::exchange(buffer_, {});
  compressed_at_ = std::exchange(buffer_at_, 0);
}

void SessionSource::read_block(std::string& block) {
  block.resize(kSessionReadBytes);
  in_.read(block.data(), static_cast<std::streamsize>(block.size()));
  block.resize(static_cast<std::size_t>(in_.gcount()));
  if (in_.bad()) fault_ = Fault::damaged;
}

void SessionSource::decompress_frame() {
  buffer_.resize(kSessionFrameBytes + 1);
  ZSTD_outBuffer out{buffer_.data(), buffer_.size(), 0};
  for (bool started = false; fault_ == Fault::none; started = true) {
    if (compressed_at_ == compressed_.size()) {
      read_block(compressed_);
      compressed_at_ = 0;
    }
    if (compressed_.empty()) {
      if (started) fault_ = Fault::truncated;
      break;
    }
    ZSTD_inBuffer in{compressed_.data(), compressed_.size(), compressed_at_};
    const std::size_t missing = ZSTD_decompressStream(context_.get(), &out, &in);
    compressed_at_ = in.pos;
    if (ZSTD_isError(missing) != 0 || out.pos > kSessionFrameBytes) fault_ = Fault::damaged;
    if (missing == 0) break;
  }
  buffer_.resize(out.pos);
}

bool SessionSource::refill() {
  if (fault_ != Fault::none) return false;
  if (buffer_at_ < buffer_.size()) return true;
  buffer_at_ = 0;
  if (context_) {
    decompress_frame();
  } else {
    read_block(buffer_);
  }
  bytes_read_ += std::ssize(buffer_);
  // The first block of a compressed file is counted both before and after decompression.
  if (bytes_read_ > kSessionBytesMax + static_cast<std::int64_t>(kSessionReadBytes)) fault_ = Fault::too_large;
  return fault_ == Fault::none && !buffer_.empty();
}

bool SessionSource::read_line(std::string& line) {
  line.clear();
  while (refill()) {
    const std::size_t end = std::min(buffer_.find('\n', buffer_at_), buffer_.size());
    line.append(buffer_, buffer_at_, end - buffer_at_);
    buffer_at_ = std::min(end + 1, buffer_.size());
    if (line.size() > kSessionLineBytesMax) {
      fault_ = Fault::line_too_long;
    } else if (end < buffer_.size()) {
      return true;
    }
  }
  unterminated_ = !line.empty();
  return unterminated_ && fault_ == Fault::none;
}

bool SessionSource::read_bytes(std::size_t count, std::string& bytes) {
  bytes.clear();
  if (count > kSessionLineBytesMax) fault_ = Fault::line_too_long;
  while (bytes.size() < count && refill()) {
    const std::size_t part = std::min(count - bytes.size(), buffer_.size() - buffer_at_);
    bytes.append(buffer_, buffer_at_, part);
    buffer_at_ += part;
  }
  if (bytes.size() < count && fault_ == Fault::none) fault_ = Fault::truncated;
  return fault_ == Fault::none;
}

}  // namespace hw::scenario
