#include "core/replay/input_stream.h"

#include <zlib.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <utility>

#include "core/base/decode.h"
#include "core/base/strings.h"

namespace hw::replay {
namespace {

constexpr std::size_t kPieceBytes = std::size_t{256} << 10;
constexpr std::size_t kLineBytesMax = std::size_t{1} << 20;
// UTF-16 comes from a PowerShell redirection, and is decoded as a whole.
constexpr std::size_t kUtf16BytesMax = std::size_t{128} << 20;

}  // namespace

double ReadProgress::fraction() const {
  return bytes <= 0 ? 0 : std::min(1.0, static_cast<double>(bytes_read) / static_cast<double>(bytes));
}

void InputStream::Closer::operator()(gzFile_s* file) const { gzclose(file); }

Result<InputStream> InputStream::open(const std::string& path, ReadProgress& progress) {
  InputStream stream;
  // zlib passes data through that is not gzip.
  stream.file_.reset(path == "-" ? gzdopen(0, "rb") : gzopen(path.c_str(), "rb"));
  if (!stream.file_) return Error{ErrorCode::INVALID_REQUEST, std::strerror(errno)};
  gzbuffer(stream.file_.get(), kPieceBytes / 4);
  stream.progress_ = &progress;
  return stream;
}

bool InputStream::read_more() {
  if (!file_ || progress_->cancelled) return false;
  buffer_.erase(0, consumed_);
  consumed_ = 0;
  const std::size_t before = buffer_.size();
  buffer_.resize(before + kPieceBytes);
  const int count = gzread(file_.get(), buffer_.data() + before, kPieceBytes);
  buffer_.resize(before + static_cast<std::size_t>(std::max(count, 0)));
  const std::int64_t on_disk = std::max<std::int64_t>(gzoffset(file_.get()), reported_bytes_);
  progress_->bytes_read += on_disk - std::exchange(reported_bytes_, on_disk);
  if (count > 0) return true;
  int code = Z_OK;
  const std::string_view message = gzerror(file_.get(), &code);
  // zlib puts the path before its message.
  if (code != Z_OK) failure_ = trim(message.substr(message.rfind(':') + 1));
  file_.reset();
  return false;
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

void InputStream::detect_text_encoding() {
  const std::string_view head = peek(kPieceBytes);
  const bool has_utf16_mark = head.starts_with("\xFF\xFE") || head.starts_with("\xFE\xFF");
  if (!has_utf16_mark) {
    if (!has_substring(head, "\n") && has_substring(head, "\r")) line_end_ = '\r';
    return;
  }
  const std::string_view all = peek(kUtf16BytesMax);
  if (file_ && !progress_->cancelled) failure_ = "UTF-16 is read only up to 128 MiB";
  const Result<std::string> decoded = decode_text(all.substr(0, all.size() / 2 * 2));
  if (!decoded) failure_ = decoded.error().text;
  buffer_ = decoded ? decoded.value() : std::string();
  consumed_ = 0;
  file_.reset();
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
  constexpr std::string_view kNoBreakSpace = "\xC2\xA0";
  const std::optional<std::string_view> read = next_line();
  if (!read || !has_substring(*read, kNoBreakSpace)) return read;
  std::string_view line = *read;
  plain_line_.clear();
  for (std::size_t at = 0; (at = line.find(kNoBreakSpace)) != std::string_view::npos; line.remove_prefix(at + kNoBreakSpace.size()))
    plain_line_.append(line.substr(0, at)).push_back(' ');
  return plain_line_.append(line);
}

}  // namespace hw::replay
