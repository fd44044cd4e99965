// client.properties, the file that Kafka's own tools take (--command-config): how to reach a cluster and who one is there. Any thread.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "core/base/result.h"
#include "core/remote/scram.h"

namespace hw::remote {

/// As java.util.Properties reads them: comments, lines that go on behind a backslash, escapes; the last of two counts.
std::map<std::string, std::string> read_properties(const std::string& text);

struct Tls {
  std::string trusted;      // certificates in PEM; empty: those that this system trusts
  std::string certificate;  // of this client with its chain, in PEM; empty: none
  std::string key;          // in PEM
  std::string key_password;
  bool check_host = true;   // ssl.endpoint.identification.algorithm
};

struct Login {
  enum class By : std::uint8_t { plain, scram_sha256, scram_sha512 } by = By::plain;
  std::string user, password;
};

/// What it takes to be let in. Passwords are in here alone: nothing writes them.
struct Security {
  std::optional<Tls> tls;
  std::optional<Login> login;
  /// "alice by SCRAM-SHA-256 over TLS"; empty: neither.
  Text shown() const;
};
using SecurityRef = std::shared_ptr<const Security>;

struct ClientProperties {
  std::string bootstrap;  // empty: not in there
  SecurityRef security;
};

/// security.protocol, ssl.* and sasl.* by Kafka's names. Files that it names are read: PEM and PKCS12, as trust stores and key stores are.
/// Errors: a sentence that names the setting, also for what is not there (OAUTHBEARER, GSSAPI, JKS).
Result<ClientProperties> client_properties(const std::map<std::string, std::string>& values);
/// `path` may be empty. `token_command` is a shell command that prints an OAUTHBEARER token. It is an argument because a file must never
/// be able to run a command.
Result<ClientProperties> load_client_properties(const std::string& path, const std::string& token_command = {});

}  // namespace hw::remote
