// Requests a token with the OAuth client credentials grant (RFC 6749, section 4.4). Any thread.
#pragma once

#include <atomic>
#include <chrono>
#include <optional>
#include <string>

#include "core/base/result.h"
#include "core/remote/address.h"
#include "core/remote/properties.h"
#include "core/remote/token.h"

namespace hw::remote {

struct TokenEndpoint {
  Address address;
  /// The path and the query.
  std::string target;
  /// It is set for an https URL.
  std::optional<Tls> tls;
  std::string client_id;
  std::string client_secret;
  /// It may be empty.
  std::string scope;
  /// This is sasl.oauthbearer.header.urlencode.
  bool urlencode = false;
  /// It covers the whole request, including connecting.
  std::chrono::milliseconds timeout{20000};
};

/// Fills in the address, the target and default TLS settings from an http or https URL. The error does not quote the URL.
Result<TokenEndpoint> parse_token_endpoint_url(const std::string& url);

/// Blocks until the response arrives. A redirect is an error, so the client secret goes only to the configured server.
Result<BearerToken> request_token(const TokenEndpoint& endpoint, const std::atomic<bool>& cancelled);

}  // namespace hw::remote
