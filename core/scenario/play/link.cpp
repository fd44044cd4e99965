#include "core/scenario/play/link.h"

#include <algorithm>

#include <fmt/format.h>

#include "core/base/words.h"
#include "core/base/decode.h"
#include "core/protocol/compression.h"
#include "core/remote/scram.h"

namespace hw::api {
namespace {

constexpr std::string_view kScheme = "highwater:", kLinkVersion = "1";
/// What people and their programs put around a link, and into it.
constexpr std::string_view kAroundLinks = " \t\r\n\"'`<>().,";

Error bad_link(Text text) { return {ErrorCode::INVALID_REQUEST, std::move(text)}; }

}  // namespace

bool is_link(std::string_view text) { return text.substr(std::min(text.find_first_not_of(kAroundLinks), text.size())).starts_with(kScheme); }

bool holds_session(std::string_view text) {
  return decode_text(text.substr(0, kSessionPeekBytes), TextFormat::log).value().starts_with('{');
}

Result<std::string> make_link(std::string_view file_text) {
  if (file_text.size() <= kLinkedBytesMax) {
    std::string out = fmt::format("{}{}/", kScheme, kLinkVersion);
    for (const char c : remote::to_base64(protocol::compress(protocol::Codec::gzip, file_text)))
      if (c != '=') out += c == '+' ? '-' : c == '/' ? '_' : c;
    if (out.size() <= kLinkLengthMax) return out;
  }
  return bad_link(Text::of("link.uri.too_long"_msg, kLinkLengthMax));
}

Result<std::string> read_link(std::string_view link) {
  const Error damaged = bad_link("link.uri.corrupt"_msg);
  if (!is_link(link)) return damaged;
  std::string text(link);
  std::erase_if(text, [](char c) { return kAroundLinks.find(c) != std::string_view::npos; });
  const std::size_t slash = text.find_first_not_of("0123456789", kScheme.size());
  if (slash == std::string::npos || slash == kScheme.size() || text[slash] != '/' || text.size() > kLinkLengthMax) return damaged;
  if (const std::string version = text.substr(kScheme.size(), slash - kScheme.size()); version != kLinkVersion)
    return bad_link(Text::of("link.uri.newer_version"_msg, version));
  text.erase(0, slash + 1);
  if (text.size() % 4 == 1) return damaged;  // no bytes end so; OpenSSL would make up a zero
  for (char& c : text) c = c == '-' ? '+' : c == '_' ? '/' : c;
  text.append((4 - text.size() % 4) % 4, '=');
  const Result<std::string> packed = remote::from_base64(text);
  if (!packed || packed.value().empty()) return damaged;
  const Result<std::string> unpacked = protocol::decompress(protocol::Codec::gzip, packed.value(), kLinkedBytesMax);
  if (unpacked) return unpacked;
  if (unpacked.error().code != ErrorCode::MESSAGE_TOO_LARGE) return damaged;
  return bad_link(Text::of("link.uri.too_large"_msg, kLinkedBytesMax >> 20));
}

}  // namespace hw::api
