#include "core/remote/address.h"

#include <charconv>

#include <fmt/format.h>

#include "core/base/secrets.h"
#include "core/base/strings.h"
#include "core/base/words.h"

namespace hw::remote {

Result<Address> read_address(const std::string& written) {
  std::string text(trim(written));
  // Kafka ignores a listener name before the host, as in SASL_SSL://host:9092.
  if (const std::size_t name_end = text.find("://"); name_end != std::string::npos && text.find_first_of(": ") == name_end) text.erase(0, name_end + 3);
  const std::size_t colon = text.rfind(':');
  Address out;
  const std::string number = colon == std::string::npos ? "" : text.substr(colon + 1);
  const auto [stop, error] = std::from_chars(number.data(), number.data() + number.size(), out.port);
  out.host = text.substr(0, colon);
  if (out.host.starts_with('[') && out.host.ends_with(']')) out.host = out.host.substr(1, out.host.size() - 2);
  if (colon == std::string::npos || out.host.empty() || out.host.find_first_of(" \t/=") != std::string::npos || error != std::errc() || stop != number.data() + number.size() || out.port == 0)
    return Error{ErrorCode::INVALID_REQUEST, Text::of("attach.error.invalid_address"_msg, redact_secrets(written))};
  return out;
}

Result<std::vector<Address>> read_addresses(const std::string& text) {
  std::vector<Address> out;
  std::vector<std::string_view> parts = split_at(text, ',');
  if (parts.size() > 1 && trim(parts.back()).empty()) parts.pop_back();
  for (const std::string_view part : parts) {
    Result<Address> one = read_address(std::string(trim(part)));
    if (!one.ok()) return one.error();
    out.push_back(std::move(one.value()));
  }
  return out;
}

std::string shown(const Address& a) { return a.host.find(':') == std::string::npos ? fmt::format("{}:{}", a.host, a.port) : fmt::format("[{}]:{}", a.host, a.port); }

Result<AddressMap> AddressMap::read(const std::string& text) {
  AddressMap out;
  if (text.empty()) return out;
  for (const std::string_view written : split_at(text, ',')) {
    const std::string part(trim(written));
    const std::size_t sign = part.find('=');
    if (sign == std::string::npos || sign + 1 == part.size())
      return Error{ErrorCode::INVALID_REQUEST, Text::of("attach.error.invalid_address_mapping"_msg, part)};
    if (trim(part.substr(0, sign)) == "*") {
      out.host_ = trim(part.substr(sign + 1));
      continue;
    }
    const Result<Address> told = read_address(part.substr(0, sign)), reached = read_address(part.substr(sign + 1));
    if (!told.ok()) return told.error();
    if (!reached.ok()) return reached.error();
    out.pairs_.emplace_back(told.value(), reached.value());
  }
  return out;
}

Address AddressMap::operator()(const Address& told) const {
  for (const auto& [from, to] : pairs_)
    if (from == told) return to;
  return host_.empty() ? told : Address{host_, told.port};
}

}  // namespace hw::remote
