// client.properties, the file that Kafka's own tools take (--command-config): how to reach a cluster and who one is there. Any thread.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "core/base/result.h"
#include "core/remote/scram.h"

namespace hw::remote {

class TokenSource;

/// The result of parse_java_properties() as a map, except that a backslash is literal in librdkafka's settings. The last value of a
/// repeated key wins.
std::map<std::string, std::string> read_properties(const std::string& text);

struct Tls {
  std::string trusted;      // certificates in PEM; empty: those that this system trusts
  std::string certificate;  // of this client with its chain, in PEM; empty: none
  std::string key;          // in PEM
  std::string key_password;
  bool check_host = true;   // ssl.endpoint.identification.algorithm
  bool check_certificate = true;  // This is enable.ssl.certificate.verification. If it is false, the host is not checked either.
  bool allow_tls12 = true;
  bool allow_tls13 = true;
  std::string tls12_ciphers;  // An OpenSSL cipher string. Empty means OpenSSL's default.
  std::string tls13_ciphers;  // Names separated by colons. Empty means OpenSSL's default.
};

struct Login {
  enum class By : std::uint8_t { plain, scram_sha256, scram_sha512, oauthbearer } by = By::plain;
  std::string user, password;
  std::shared_ptr<TokenSource> tokens;            // It is set for OAUTHBEARER, and only then.
  std::map<std::string, std::string> extensions;  // The SASL extensions of OAUTHBEARER.
};

/// What it takes to be let in. Passwords are in here alone: nothing writes them.
struct Security {
  std::optional<Tls> tls;
  std::optional<Login> login;
  Texts warnings;  // About settings of the file that have no effect.
  /// "alice by SCRAM-SHA-256 over TLS"; empty: neither.
  Text shown() const;
};
using SecurityRef = std::shared_ptr<const Security>;

struct ClientProperties {
  std::string bootstrap;  // empty: not in there
  SecurityRef security;
};

/// security.protocol, ssl.* and sasl.* by Kafka's or librdkafka's names. Files that it names are read: PEM and PKCS12, as trust stores and key stores are.
/// Errors: a sentence that names the setting, also for a security setting that is unknown or not supported (GSSAPI, JKS).
Result<ClientProperties> client_properties(const std::map<std::string, std::string>& values, const std::string& token_command = {});
/// `path` may be empty. `token_command` is a shell command that prints an OAUTHBEARER token. It is an argument because a file must never
/// be able to run a command.
Result<ClientProperties> load_client_properties(const std::string& path, const std::string& token_command = {});

}  // namespace hw::remote
