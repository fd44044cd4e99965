#include "core/remote/token.h"

#include <unicode/utf8.h>

#include <algorithm>
#include <charconv>
#include <cstdint>

#include "core/base/decode.h"
#include "core/base/json.h"
#include "core/base/secrets.h"
#include "core/base/strings.h"
#include "core/remote/scram.h"

namespace hw::remote {
namespace {

/// The characters of b64token in RFC 6750.
constexpr std::string_view kTokenCharacters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~+/=";

/// Limits the value to a year, so that adding it to a time cannot overflow.
std::chrono::milliseconds token_lifetime(double seconds) {
  constexpr double kYear = 365.0 * 24 * 3600;
  return std::chrono::milliseconds(static_cast<std::int64_t>(std::clamp(seconds, -kYear, kYear) * 1000));
}

/// Returns something other than an object if the token is not a JWT. The signature is for the broker to verify.
nlohmann::json jwt_claims(std::string_view token) {
  if (std::count(token.begin(), token.end(), '.') != 2) return nullptr;
  const std::size_t begin = token.find('.') + 1;
  std::string payload(token.substr(begin, token.rfind('.') - begin));
  std::replace(payload.begin(), payload.end(), '-', '+');
  std::replace(payload.begin(), payload.end(), '_', '/');
  payload.append((4 - payload.size() % 4) % 4, '=');
  const Result<std::string> json = from_base64(payload);
  if (!json.ok()) return nullptr;
  return parse_json(json.value());
}

}  // namespace

std::optional<BearerToken> parse_bearer_token(std::string_view text) {
  text = trim(text);
  if (text.empty() || text.find_first_not_of(kTokenCharacters) != std::string_view::npos) return std::nullopt;
  BearerToken token{std::string(text), std::nullopt};
  nlohmann::json claims = jwt_claims(text);
  if (claims.is_object() && claims["exp"].is_number()) {
    const std::chrono::duration<double> now = std::chrono::system_clock::now().time_since_epoch();
    token.lifetime = token_lifetime(claims["exp"].get<double>() - now.count());
  }
  return token;
}

std::optional<BearerToken> parse_token_response(std::string_view json) {
  nlohmann::json response = parse_json(json);
  if (!response.is_object() || !response["access_token"].is_string()) return std::nullopt;
  std::optional<BearerToken> token = parse_bearer_token(response["access_token"].get<std::string>());
  // expires_in takes precedence, because it does not depend on this machine's clock. Some servers send it as a string.
  const nlohmann::json& expires_in = response["expires_in"];
  if (token && expires_in.is_number()) token->lifetime = token_lifetime(expires_in.get<double>());
  if (token && expires_in.is_string()) {
    const auto& digits = expires_in.get_ref<const std::string&>();
    std::int32_t seconds = 0;
    if (std::from_chars(digits.data(), digits.data() + digits.size(), seconds).ec == std::errc())
      token->lifetime = token_lifetime(seconds);
  }
  return token;
}

Result<BearerToken> read_token_file(const ClientSetting& location) {
  const Result<std::string> bytes = read_setting_file(location);
  if (!bytes.ok()) return token_error(bytes.error().text);
  const Result<std::string> text = decode_text(bytes.value());
  if (!text.ok())
    return token_error(Text::of("attach.config.file_unreadable"_msg, location.key, location.value, text.error().text));
  const std::optional<BearerToken> token = parse_bearer_token(text.value());
  if (!token || !jwt_claims(token->value).is_object())
    return token_error(Text::of("sasl.token.file_not_jwt"_msg, location.key, location.value));
  return *token;
}

std::string sanitize_diagnostic(std::string_view text) {
  constexpr std::size_t kShortestToken = 40;
  constexpr std::size_t kMaxLength = 300;
  const std::string redacted = redact_secrets(trim(text));
  std::string out;
  for (std::string_view rest = redacted; !rest.empty();) {
    const std::size_t run = std::min(rest.find_first_not_of(kTokenCharacters), rest.size());
    if (run == 0) {
      // The rest of a UTF-8 sequence must follow its first byte.
      if (out.size() >= kMaxLength && !U8_IS_TRAIL(rest.front())) return out + "...";
      out += static_cast<unsigned char>(rest.front()) < ' ' ? ' ' : rest.front();
    } else {
      out += run >= kShortestToken ? kHiddenValue : rest.substr(0, run);
    }
    rest.remove_prefix(std::max<std::size_t>(run, 1));
  }
  return out;
}

std::string hide_secret(std::string text, std::string_view secret) {
  if (secret.empty()) return text;
  for (std::size_t at = text.find(secret); at != std::string::npos; at = text.find(secret, at + kHiddenValue.size()))
    text.replace(at, secret.size(), kHiddenValue);
  return text;
}

}  // namespace hw::remote
