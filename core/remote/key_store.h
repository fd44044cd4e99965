// Reads certificates and private keys from PEM text and from PEM or PKCS12 files. Any thread.
#pragma once

#include <openssl/types.h>

#include <string>

#include "core/base/result.h"
#include "core/remote/client_config.h"

namespace hw::remote {

/// Both parts are well-formed PEM, and either may be empty.
struct KeyStore {
  /// The certificate that belongs to the key comes first.
  std::string certificates;
  std::string key;
};

std::string pem_of(const X509* certificate);
/// The key is not encrypted.
std::string pem_of(const EVP_PKEY* key);

/// Reads PEM from the value of a setting. Line breaks may be missing or replaced by spaces, as after continued lines.
Result<KeyStore> read_pem(const ClientSetting& setting);

/// Reads the file that a setting names. The content decides the format. PKCS12 files may use the RC2 encryption of Java 8 and
/// OpenSSL 1.
Result<KeyStore> load_key_store(const ClientSetting& location, const std::string& password);

}  // namespace hw::remote
