#include "core/protocol/frame_splitter.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstring>

#include "core/base/search.h"
#include "core/base/words.h"
#include "core/protocol/reader.h"

namespace hw::protocol {
namespace {

struct Known {
  std::string_view bytes;
  TextId meaning;
};
using namespace std::string_view_literals;
constexpr Known kKnown[] = {
    {"\x16\x03"sv, "protocol.detected.tls_handshake"_msg},
    {"\x15\x03"sv, "protocol.detected.tls_alert"_msg},
    {"\x14\x03"sv, "protocol.detected.tls"_msg},
    {"\x17\x03"sv, "protocol.detected.tls"_msg},
    {"GET "sv, "protocol.detected.http_get"_msg},
    {"POST"sv, "protocol.detected.http_post"_msg},
    {"PUT "sv, "protocol.detected.http_put"_msg},
    {"HEAD"sv, "protocol.detected.http_head"_msg},
    {"DELE"sv, "protocol.detected.http_delete"_msg},
    {"OPTI"sv, "protocol.detected.http_options"_msg},
    {"PATC"sv, "protocol.detected.http_patch"_msg},
    {"CONN"sv, "protocol.detected.http_connect"_msg},
    {"TRAC"sv, "protocol.detected.http_trace"_msg},
    {"PRI "sv, "protocol.detected.http2"_msg},
    {"HTTP"sv, "protocol.detected.http_response"_msg},
    {"SSH-"sv, "protocol.detected.ssh"_msg},
    {"PROX"sv, "protocol.detected.proxy_protocol"_msg},
    {"\r\n\r\n"sv, "protocol.detected.proxy_protocol"_msg},
    {"EHLO"sv, "protocol.detected.mail_client"_msg},
    {"HELO"sv, "protocol.detected.mail_client"_msg},
    {"USER"sv, "protocol.detected.mail_or_file_client"_msg},
    {"AMQP"sv, "protocol.detected.amqp"_msg},
    {"\r\n"sv, "protocol.detected.manual_input"_msg},
};

std::string as_seen(std::string_view bytes) {
  if (all_of(bytes, [](char c) { return c >= 0x20 && c < 0x7f; })) return fmt::format("\"{}\"", bytes);
  return fmt::format("{:02x} {:02x} {:02x} {:02x}", static_cast<unsigned char>(bytes[0]), static_cast<unsigned char>(bytes[1]),
                     static_cast<unsigned char>(bytes[2]), static_cast<unsigned char>(bytes[3]));
}

}  // namespace

TextId explain_size(std::int32_t size) {
  char raw[4];
  for (int i = 0; i < 4; ++i) raw[i] = static_cast<char>(static_cast<std::uint32_t>(size) >> (24 - 8 * i));
  for (const Known& known : kKnown) {
    if (std::string_view(raw, 4).starts_with(known.bytes)) return known.meaning;
  }
  return {};
}

Status FrameSplitter::begin_frame() {
  const std::string_view prefix(prefix_, sizeof(prefix_));
  size_ = Reader{prefix}.int32();
  if (size_ >= limits_.least_bytes && size_ <= limits_.most_bytes) return Done{};
  Text sentence;
  // Only a size that cannot be is explained: a frame of 80 MB may begin with any bytes.
  const TextId meaning = size_ < 0 || size_ > limits_.most_bytes ? explain_size(size_) : TextId{};
  if (!meaning.empty()) {
    sentence = Text::of("protocol.frame.other_protocol"_msg, meaning, as_seen(prefix), size_);
  } else if (size_ < 0) {
    sentence = Text::of("protocol.frame.negative_size"_msg, size_, as_seen(prefix));
  } else if (size_ < limits_.least_bytes) {
    sentence = Text::of("protocol.frame.too_small"_msg, size_, limits_.least_bytes);
  } else {
    sentence = Text::of("protocol.frame.too_large"_msg, size_, as_seen(prefix), limits_.most_bytes);
  }
  broken_ = Error{ErrorCode::INVALID_REQUEST, std::move(sentence)};
  return *broken_;
}

void FrameSplitter::grow() {
  const auto whole = static_cast<std::size_t>(size_);
  if (body_size_ == whole || received_ < body_size_) return;
  const std::size_t size = std::min(whole, std::max(FrameRooms::kTrustedBytes, 2 * body_size_));
  std::shared_ptr<char[]> larger = rooms_->take(size);
  if (received_ > 0) std::memcpy(larger.get(), body_.get(), received_);
  body_ = std::move(larger);
  body_size_ = size;
}

std::span<char> FrameSplitter::room() {
  if (size_ < 0) return std::span(prefix_).subspan(prefix_size_);
  grow();
  return std::span(body_.get(), body_size_).subspan(received_);
}

Status FrameSplitter::filled(std::size_t count) {
  if (broken_) return *broken_;
  if (size_ < 0) {
    HW_CHECK(count <= sizeof(prefix_) - prefix_size_, "more bytes than there was room for");
    prefix_size_ += count;
    return prefix_size_ < sizeof(prefix_) ? Status{Done{}} : begin_frame();
  }
  HW_CHECK(count <= body_size_ - received_, "more bytes than there was room for");
  received_ += count;
  if (received_ < static_cast<std::size_t>(size_)) return Done{};
  whole_bytes_ += body_size_;
  const std::string_view bytes{body_.get(), body_size_};
  whole_.emplace_back(std::move(body_), bytes);
  body_ = {};
  body_size_ = received_ = prefix_size_ = 0;
  size_ = -1;
  return Done{};
}

std::optional<Slice> FrameSplitter::next() {
  if (whole_.empty()) return std::nullopt;
  Slice frame = std::move(whole_.front());
  whole_.pop_front();
  whole_bytes_ -= frame.view.size();
  return frame;
}

Status FrameSplitter::end() const {
  if (broken_) return *broken_;
  if (prefix_size_ == 0) return Done{};
  if (size_ < 0) return Error{ErrorCode::NETWORK_EXCEPTION, Text::of("protocol.frame.incomplete_size"_msg, prefix_size_)};
  return Error{ErrorCode::NETWORK_EXCEPTION, Text::of("protocol.frame.incomplete"_msg, received_, size_)};
}

std::size_t FrameSplitter::held_bytes() const { return whole_bytes_ + body_size_; }

}  // namespace hw::protocol
