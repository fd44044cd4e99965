#include "core/remote/tls_config.h"

#include <openssl/ssl.h>

#include <filesystem>
#include <string>
#include <system_error>
#include <vector>

#include "core/base/secrets.h"
#include "core/base/strings.h"
#include "core/remote/key_store.h"
#include "core/remote/tls_client.h"

namespace hw::remote {
namespace {

/// Returns the certificates or the key of a setting that holds PEM or, if its name ends with "location", names a file.
Result<std::string> read_store_part(const ClientSetting& setting, const std::string& password, std::string KeyStore::*part) {
  if (!setting) return std::string();
  const bool is_file = setting.key.ends_with("location");
  const Result<KeyStore> store = is_file ? load_key_store(setting, password) : read_pem(setting);
  if (!store.ok()) return store.error();
  if (!(store.value().*part).empty()) return store.value().*part;
  const Text where = is_file ? Text(redact_secrets(setting.value)) : Text("attach.config.the_value"_msg);
  return invalid_config(
      Text::of(part == &KeyStore::key ? "attach.config.no_key"_msg : "attach.config.no_certificate"_msg, setting.key, where));
}

/// As in OpenSSL, files that are not certificates may share the directory.
Result<std::string> read_ca_directory(const ClientSetting& location) {
  std::string out;
  std::error_code error;
  for (std::filesystem::directory_iterator file(location.value, error), end; !error && file != end; file.increment(error)) {
    std::error_code ignored;
    if (!file->is_regular_file(ignored)) continue;
    const Result<KeyStore> store = load_key_store({location.key, file->path().string()}, {});
    if (store.ok()) out += store.value().certificates;
  }
  if (out.empty()) return invalid_config(Text::of("attach.config.no_certificate"_msg, location.key, location.value));
  return out;
}

Status read_trust_settings(ClientConfig& config, Tls& tls) {
  const ClientSetting trust =
      config.take({"ssl.truststore.certificates", "ssl.truststore.location", "ssl.ca.pem", "ssl.ca.location"});
  const std::string password = config.take({"ssl.truststore.password"}).value;
  // This is librdkafka's name for the system's certificates.
  if (trust.key == "ssl.ca.location" && trust.value == "probe") return Done{};
  std::error_code ignored;
  const bool is_directory = trust.key == "ssl.ca.location" && std::filesystem::is_directory(trust.value, ignored);
  const Result<std::string> trusted =
      is_directory ? read_ca_directory(trust) : read_store_part(trust, password, &KeyStore::certificates);
  if (!trusted.ok()) return trusted.error();
  tls.trusted = trusted.value();
  return Done{};
}

Status read_identity_settings(ClientConfig& config, Tls& tls) {
  const ClientSetting key = config.take({"ssl.keystore.key", "ssl.keystore.location", "ssl.key.pem", "ssl.key.location"});
  ClientSetting chain = config.take({"ssl.keystore.certificate.chain", "ssl.certificate.pem", "ssl.certificate.location"});
  if (key.key == "ssl.keystore.location") chain = key;
  const std::string password = config.take({"ssl.keystore.password"}).value;
  tls.key_password = config.take({"ssl.key.password"}).value;
  const Result<std::string> private_key = read_store_part(key, password, &KeyStore::key);
  if (!private_key.ok()) return private_key.error();
  const Result<std::string> certificates = read_store_part(chain, password, &KeyStore::certificates);
  if (!certificates.ok()) return certificates.error();
  if (key && !chain) return invalid_config(Text::of("attach.config.key_without_certificate"_msg, key.key));
  if (chain && !key) return invalid_config(Text::of("attach.config.certificate_without_key"_msg, chain.key));
  tls.key = private_key.value();
  tls.certificate = certificates.value();
  return Done{};
}

Status read_verification_settings(ClientConfig& config, Tls& tls) {
  const ClientSetting algorithm = config.take({"ssl.endpoint.identification.algorithm"});
  const std::string name = config.contains(algorithm.key) ? to_lower(algorithm.value) : "https";
  if (name != "https" && name != "none" && !name.empty()) return unexpected_value(algorithm, "https, none");
  tls.check_host = name == "https";
  const Result<bool> verify = config.take_boolean("enable.ssl.certificate.verification", true);
  if (!verify.ok()) return verify.error();
  tls.check_certificate = verify.value();
  return Done{};
}

Status check_store_types(ClientConfig& config, Tls& /*tls*/) {
  for (const char* key : {"ssl.truststore.type", "ssl.keystore.type"}) {
    const ClientSetting type = config.take({key});
    const std::string name = to_lower(type.value);
    // Java reads a PKCS12 file when the type is JKS, so the content decides.
    if (type && name != "pem" && name != "pkcs12" && name != "jks") return unexpected_value(type, "PEM, PKCS12");
  }
  return Done{};
}

Status read_protocol_settings(ClientConfig& config, Tls& tls) {
  const ClientSetting protocols = config.take({"ssl.enabled.protocols"});
  if (!protocols) return Done{};
  tls.allow_tls12 = tls.allow_tls13 = false;
  for (const std::string& name : split_setting_list(to_lower(protocols.value))) {
    tls.allow_tls12 = tls.allow_tls12 || name == "tlsv1.2";
    tls.allow_tls13 = tls.allow_tls13 || name == "tlsv1.3";
  }
  if (!tls.allow_tls12 && !tls.allow_tls13) return unexpected_value(protocols, "TLSv1.2, TLSv1.3");
  return Done{};
}

Status read_cipher_settings(ClientConfig& config, Tls& tls) {
  const ClientSetting suites = config.take({"ssl.cipher.suites"});
  // Java lists IANA names. librdkafka takes an OpenSSL cipher string, which does not affect TLS 1.3.
  if (!suites.value.starts_with("TLS_")) {
    tls.tls12_ciphers = suites.value;
    return Done{};
  }
  for (const std::string& iana_name : split_setting_list(suites.value)) {
    const std::string name = OPENSSL_cipher_name(iana_name.c_str());
    if (name == "(NONE)") continue;
    std::string& list = iana_name.contains("_WITH_") ? tls.tls12_ciphers : tls.tls13_ciphers;
    if (!list.empty()) list += ':';
    list += name;
  }
  tls.allow_tls12 = tls.allow_tls12 && !tls.tls12_ciphers.empty();
  tls.allow_tls13 = tls.allow_tls13 && !tls.tls13_ciphers.empty();
  if (!tls.allow_tls12 && !tls.allow_tls13) return invalid_config("attach.config.no_cipher_suite"_msg);
  return Done{};
}

}  // namespace

Result<Tls> read_tls_config(ClientConfig& config) {
  Tls tls;
  for (const auto read : {check_store_types, read_trust_settings, read_identity_settings, read_verification_settings,
                          read_protocol_settings, read_cipher_settings}) {
    const Status status = read(config, tls);
    if (!status.ok()) return status.error();
  }
  // These select an implementation, cap the TLS version or apply only to brokers, so ignoring them weakens nothing.
  config.take({"ssl.protocol", "ssl.provider", "ssl.providers", "ssl.keymanager.algorithm", "ssl.trustmanager.algorithm",
               "ssl.secure.random.implementation", "ssl.client.auth", "ssl.principal.mapping.rules", "ssl.allow.dn.changes",
               "ssl.allow.san.changes"});
  config.warn_of_unread({"ssl.", "enable.ssl."});
  // A trial finds unusable keys now. It skips the system's certificates, which are slow to load.
  Tls trial = tls;
  trial.check_certificate = false;
  const auto context = make_tls_client_context(trial);
  if (!context.ok()) return invalid_config(context.error().text);
  return tls;
}

}  // namespace hw::remote
