// The options of `highwater serve` about TLS and logins: the files that they name are read and written here. Any one thread.
#pragma once

#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/server/listeners.h"

namespace hw::server {

struct SecureOptions {
  bool tls = false;
  std::string certificate, key, client_ca;  // PEM files; without them certificates are made
  std::string ca_out, client_out;           // where what was made is written
  std::vector<std::string> users;           // USER:PASSWORD; none: nobody has to log in
  std::vector<std::string> mechanisms;      // none: all
  std::string properties_out;               // client.properties
};

/// A file that clients need in order to connect.
struct ClientFile {
  std::string option, path, text;
  bool secret = false;
};

/// Gives the ports their certificates and logins, and writes what clients need for them, but for client.properties: that text it returns, without
/// bootstrap.servers. It logs in as the first user, by the first mechanism that was given (PLAIN). Errors: a sentence that names the option.
Result<std::string> secure(const SecureOptions& options, ListenOptions& listen);
/// The same, but it adds the files to `files` instead of writing them. A server that cannot open its ports must not replace those of one that runs.
Result<std::string> secure(const SecureOptions& options, ListenOptions& listen, std::vector<ClientFile>& files);
Status write_client_files(const std::vector<ClientFile>& files);

/// Errors: a sentence that names the option. `secret`: only its owner may read the file.
Status write_file(const std::string& option, const std::string& path, const std::string& text, bool secret);

}  // namespace hw::server
