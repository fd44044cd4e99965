#include "core/replay/input_stream.h"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <memory>
#include <utility>

#include "core/replay/text_scan.h"

namespace hw::replay {
namespace {

constexpr std::size_t kPieceBytes = std::size_t{256} << 10;
constexpr std::size_t kLineBytesMax = std::size_t{1} << 20;

}  // namespace

double ReadProgress::fraction() const {
  return bytes <= 0 ? 0 : std::min(1.0, static_cast<double>(bytes_read) / static_cast<double>(bytes));
}

std::string_view plain_text(std::string_view line, std::string& scratch) {
  constexpr std::string_view kNoBreakSpace = "\xC2\xA0";
  // Syslog writes control characters in octal.
  const auto has = [line](char c) { return line.contains(c); };
  if (!has('\x1b') && !has('\0') && !line.contains(kNoBreakSpace) && !line.contains("#0")) return line;
  scratch.clear();
  while (!line.empty()) {
    if (skip_prefix(line, "\x1b[") || skip_prefix(line, "#033[")) {
      line.remove_prefix(std::min(line.find_first_not_of("0123456789;"), line.size()));
      if (!line.empty()) line.remove_prefix(1);
    } else if (skip_prefix(line, kNoBreakSpace) || skip_prefix(line, "#011")) {
      scratch += ' ';
    } else {
      if (line.front() != '\0') scratch += line.front();
      line.remove_prefix(1);
    }
  }
  return scratch;
}

Result<InputStream> InputStream::open(const std::string& path, ReadProgress& progress) {
  std::FILE* const opened = path == "-" ? stdin : std::fopen(path.c_str(), "rb");  // NOLINT(cppcoreguidelines-owning-memory)
  if (opened == nullptr) return Error{ErrorCode::INVALID_REQUEST, std::strerror(errno)};
  const auto close = [](std::FILE* file) {
    return file == stdin ? 0 : std::fclose(file);
  };  // NOLINT(cppcoreguidelines-owning-memory)
  return InputStream([file = std::shared_ptr<std::FILE>(opened, close), &progress](char* buffer, std::size_t size,
                                                                                   std::string& failure) -> std::size_t {
    if (progress.cancelled) return 0;
    const std::size_t count = std::fread(buffer, 1, size, file.get());
    progress.bytes_read += static_cast<std::int64_t>(count);
    if (std::ferror(file.get()) != 0) failure = std::strerror(errno);
    return count;
  });
}

void InputStream::skip_to_end() {
  while (!peek(kPieceBytes).empty()) skip(peek(kPieceBytes).size());
}

bool InputStream::read_more() {
  if (!reader_) return false;
  buffer_.erase(0, consumed_);
  consumed_ = 0;
  const std::size_t before = buffer_.size();
  piece_.resize(kPieceBytes);
  const std::string_view piece(piece_.data(), reader_(piece_.data(), piece_.size(), failure_));
  if (decoder_) {
    decoder_->decode(piece, piece.empty(), buffer_);
  } else {
    buffer_ += piece;
  }
  if (piece.empty()) reader_ = nullptr;
  return !piece.empty() || buffer_.size() > before;
}

std::string_view InputStream::peek(std::size_t count) {
  while (buffer_.size() - consumed_ < count && read_more()) {
  }
  return std::string_view(buffer_).substr(consumed_, count);
}

void InputStream::skip(std::size_t count) {
  consumed_ += count;
  position_ += static_cast<std::int64_t>(count);
}

void InputStream::begin_text() {
  const std::string bytes = std::exchange(buffer_, {});
  decoder_.emplace(TextFormat::log).decode(std::string_view(bytes).substr(std::exchange(consumed_, 0)), !reader_, buffer_);
  const std::string_view head = peek(kPieceBytes);
  if (!head.contains('\n') && head.contains('\r')) line_end_ = '\r';
}

std::optional<std::string_view> InputStream::next_line() {
  std::size_t end = std::string_view(buffer_).find(line_end_, consumed_);
  while (end == std::string_view::npos && buffer_.size() - consumed_ < kLineBytesMax && read_more())
    end = std::string_view(buffer_).find(line_end_, consumed_);
  if (consumed_ == buffer_.size()) return std::nullopt;
  if (!unterminated_) ++line_number_;
  unterminated_ = end == std::string_view::npos;
  std::string_view line = std::string_view(buffer_).substr(consumed_, unterminated_ ? end : end - consumed_);
  skip(line.size() + (unterminated_ ? 0 : 1));
  if (line.ends_with('\r')) line.remove_suffix(1);
  return line;
}

std::optional<std::string_view> InputStream::next_log_line() {
  const std::optional<std::string_view> line = next_line();
  return line ? std::optional(plain_text(*line, plain_line_)) : line;
}

}  // namespace hw::replay
