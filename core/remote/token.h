// An OAuth bearer token, and the formats in which it arrives. Any thread.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/result.h"
#include "core/remote/client_config.h"

namespace hw::remote {

struct BearerToken {
  /// This is a secret.
  std::string value;
  /// The time that was left when the token was read, if it is known. It is negative for an expired token.
  std::optional<std::chrono::milliseconds> lifetime;
};

/// A failure to get a token is not a rejected login, so it does not have the code SASL_AUTHENTICATION_FAILED.
inline Error token_error(Text text) { return {ErrorCode::NETWORK_EXCEPTION, std::move(text)}; }

/// Accepts a single token. The lifetime comes from the exp claim if the token is a JWT.
std::optional<BearerToken> parse_bearer_token(std::string_view text);

/// Accepts the JSON of an OAuth token response (RFC 6749, section 5.1): access_token, and optionally expires_in.
std::optional<BearerToken> parse_token_response(std::string_view json);

/// As in Kafka, the file must hold a JWT. A configuration therefore cannot send an arbitrary file to a broker.
Result<BearerToken> read_token_file(const ClientSetting& location);

/// Makes a diagnostic from another program safe to show. Hides secret settings and anything as long as a token, removes control
/// characters, and limits the length.
std::string sanitize_diagnostic(std::string_view text);

/// Replaces each occurrence of `secret`.
std::string hide_secret(std::string text, std::string_view secret);

}  // namespace hw::remote
