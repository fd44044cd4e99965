#include "core/server/secure.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <sstream>

#include <fmt/format.h>

#include "core/base/decode.h"
#include "core/base/java_properties.h"
#include "core/base/search.h"
#include "core/server/address.h"
#include "core/server/login.h"
#include "core/server/tls.h"
#include "core/system/output_file.h"

namespace hw::server {
namespace {

Error faulty(const std::string& option, const std::string& why) { return {ErrorCode::INVALID_CONFIG, fmt::format("{}: {}", option, why)}; }

Result<std::string> text_of(const std::string& option, const std::string& path) {
  errno = 0;
  std::ifstream file(path, std::ios::binary);
  std::ostringstream text;
  if (file) text << file.rdbuf();
  if (!file || text.str().empty()) return faulty(option, fmt::format("{} cannot be read: {}", path, errno != 0 ? std::strerror(errno) : "it is empty"));
  // The blocks of PEM are ASCII, and any bytes may surround them.
  return decode_text(text.str(), TextFormat::log);
}

constexpr auto property = java_property_line;

std::string in_quotes(std::string_view text) {
  std::string out = "\"";
  for (const char c : text) {
    if (c == '"' || c == '\\') out += '\\';
    out += c;
  }
  return out + '"';
}

std::string absolute(const std::string& path) { return std::filesystem::absolute(path).lexically_normal().string(); }

/// The ports' certificates, and the lines of client.properties about them.
Result<std::string> with_tls(const SecureOptions& options, ListenOptions& listen, std::vector<ClientFile>& files) {
  auto tls = std::make_shared<PortTls>();
  std::string lines;
  if (options.certificate.empty() != options.key.empty()) return faulty("--tls-cert", wording_of("console.tls.error.cert_needs_key"_msg));
  Result<CertificateMaker> maker = CertificateMaker::make();
  if (!maker.ok()) return faulty("--tls", maker.error().text);
  if (options.certificate.empty()) {
    std::vector<std::string> hosts = {"localhost", "127.0.0.1", "::1"};
    if (const std::string told = host_told(listen); !is_among(hosts, told)) hosts.push_back(told);
    Result<Certificate> made = maker.value().for_server(hosts);
    if (!made.ok()) return faulty("--tls", made.error().text);
    tls->own = std::move(made.value());
    if (!options.ca_out.empty()) files.push_back({"--tls-ca-out", options.ca_out, maker.value().ca(), false});
    lines += property("ssl.truststore.type", "PEM");
    lines += options.ca_out.empty() ? property("ssl.truststore.certificates", maker.value().ca()) : property("ssl.truststore.location", absolute(options.ca_out));
  } else {
    if (!options.ca_out.empty()) return faulty("--tls-ca-out", wording_of("console.tls.error.no_ca_with_cert"_msg));
    const Result<std::string> chain = text_of("--tls-cert", options.certificate), key = text_of("--tls-key", options.key);
    if (!chain.ok()) return chain;
    if (!key.ok()) return key;
    tls->own = {chain.value(), key.value()};
    lines += wording_of("console.tls.properties.truststore_hint"_msg) + options.certificate + wording_of("console.tls.properties.truststore_hint_end"_msg);
  }
  if (!options.client_ca.empty()) {
    const Result<std::string> text = text_of("--tls-client-ca", options.client_ca);
    if (!text.ok()) return text;
    tls->client_ca = text.value() + "\n";
    if (options.client_out.empty()) lines += "# ssl.keystore.location: a certificate and its key, signed by " + options.client_ca + "\n";
  }
  if (!options.client_out.empty()) {
    const Result<Certificate> made = maker.value().for_client("client");
    if (!made.ok()) return faulty("--tls-client-out", made.error().text);
    tls->client_ca += maker.value().ca();
    files.push_back({"--tls-client-out", options.client_out, made.value().key + made.value().chain, true});
    lines += property("ssl.keystore.type", "PEM") + property("ssl.keystore.location", absolute(options.client_out));
  }
  if (const auto fine = tls_context(*tls); !fine.ok()) return faulty("--tls", fine.error().text);
  listen.tls = std::move(tls);
  return lines;
}

Result<std::string> with_logins(const SecureOptions& options, ListenOptions& listen) {
  const Result<LoginsRef> logins = make_logins(options.users, options.mechanisms);
  if (!logins.ok()) return faulty(logins.error().code == ErrorCode::UNSUPPORTED_SASL_MECHANISM ? "--sasl-mechanism" : "--sasl", logins.error().text);
  listen.logins = logins.value();
  const std::string& first = options.users.front();
  const std::string user = first.substr(0, first.find(':')), name = options.mechanisms.empty() ? "PLAIN" : options.mechanisms.front();
  const std::vector<const Mechanism*>& enabled = listen.logins->mechanisms;
  const Mechanism* by = *std::find_if(enabled.begin(), enabled.end(), [&](const Mechanism* m) { return m->name == name; });
  return property("sasl.mechanism", name) + property("sasl.jaas.config", fmt::format("{} required username={} password={};", by->module, in_quotes(user),
                                                                                      in_quotes(logins.value()->passwords.at(user))));
}

}  // namespace

Status write_file(const std::string& option, const std::string& path, const std::string& text, bool secret) {
  const Status written = os::replace_file(path, text, secret ? os::FileAccess::owner_only : os::FileAccess::owner_writes);
  return written ? written : faulty(option, written.error().text);
}

Status write_client_files(const std::vector<ClientFile>& files) {
  for (const ClientFile& file : files)
    if (Status written = write_file(file.option, file.path, file.text, file.secret); !written) return written;
  return Done{};
}

Result<std::string> secure(const SecureOptions& options, ListenOptions& listen) {
  std::vector<ClientFile> files;
  const Result<std::string> properties = secure(options, listen, files);
  if (!properties) return properties;
  const Status written = write_client_files(files);
  return written ? properties : written.error();
}

Result<std::string> secure(const SecureOptions& options, ListenOptions& listen, std::vector<ClientFile>& files) {
  const bool logins = !options.users.empty();
  std::string out = property("security.protocol", fmt::format("{}{}", logins ? "SASL_" : "", options.tls ? "SSL" : "PLAINTEXT"));
  if (options.tls) {
    const Result<std::string> lines = with_tls(options, listen, files);
    if (!lines.ok()) return lines;
    out += lines.value();
  }
  if (logins) {
    const Result<std::string> lines = with_logins(options, listen);
    if (!lines.ok()) return lines;
    out += lines.value();
  }
  return out;
}

}  // namespace hw::server
