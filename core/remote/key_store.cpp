#include "core/remote/key_store.h"

#include <openssl/bio.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/pkcs12.h>
#include <openssl/provider.h>

#include <memory>
#include <string_view>

#include "core/base/decode.h"
#include "core/base/strings.h"

namespace hw::remote {
namespace {

constexpr std::string_view kPemBegin = "-----BEGIN ";
constexpr std::string_view kPemDashes = "-----";

/// Breaks base64 into the lines that OpenSSL expects.
std::string wrap_pem_body(std::string_view body) {
  // A key in OpenSSL's traditional encrypted format has header lines, which must stay as they are.
  if (body.contains("Proc-Type:")) return std::string(trim(body)) + '\n';
  std::string out;
  std::size_t column = 0;
  for (const char c : body) {
    if (static_cast<unsigned char>(c) <= ' ') continue;
    out += c;
    if (++column % 64 == 0) out += '\n';
  }
  return out.ends_with('\n') ? out : out + '\n';
}

template <class Write>
std::string write_pem(Write write) {
  const std::unique_ptr<BIO, decltype(&BIO_free)> bio(BIO_new(BIO_s_mem()), BIO_free);
  write(bio.get());
  char* data = nullptr;
  const long size = BIO_get_mem_data(bio.get(), &data);
  return {data, static_cast<std::size_t>(size)};
}

/// Makes OpenSSL's legacy algorithms available to this thread while it exists. TLS connections never see them.
class LegacyAlgorithms {
 public:
  LegacyAlgorithms()
      : context_(OSSL_LIB_CTX_new()),
        default_(OSSL_PROVIDER_load(context_, "default")),
        legacy_(OSSL_PROVIDER_load(context_, "legacy")),
        previous_(OSSL_LIB_CTX_set0_default(context_)) {}
  ~LegacyAlgorithms() {
    OSSL_LIB_CTX_set0_default(previous_);
    if (legacy_ != nullptr) OSSL_PROVIDER_unload(legacy_);
    if (default_ != nullptr) OSSL_PROVIDER_unload(default_);
    OSSL_LIB_CTX_free(context_);
  }
  LegacyAlgorithms(const LegacyAlgorithms&) = delete;
  LegacyAlgorithms& operator=(const LegacyAlgorithms&) = delete;

 private:
  OSSL_LIB_CTX* context_;
  OSSL_PROVIDER* default_;
  OSSL_PROVIDER* legacy_;
  OSSL_LIB_CTX* previous_;
};

Result<KeyStore> read_pkcs12(const std::string& key, const std::string& bytes, const std::string& password) {
  const auto* at = reinterpret_cast<const unsigned char*>(bytes.data());
  const std::unique_ptr<PKCS12, decltype(&PKCS12_free)> store(d2i_PKCS12(nullptr, &at, static_cast<long>(bytes.size())),
                                                              PKCS12_free);
  if (!store) return invalid_config(Text::of("attach.config.unknown_store_format"_msg, key));
  EVP_PKEY* private_key = nullptr;
  X509* own = nullptr;
  STACK_OF(X509)* others = nullptr;
  if (PKCS12_parse(store.get(), password.c_str(), &private_key, &own, &others) != 1) {
    sk_X509_pop_free(others, X509_free);
    if (PKCS12_verify_mac(store.get(), password.c_str(), -1) == 1)
      return invalid_config(Text::of("attach.config.store_encryption_unsupported"_msg, key));
    return invalid_config(Text::of("attach.config.wrong_store_password"_msg, key));
  }
  KeyStore out;
  if (own != nullptr) out.certificates = pem_of(own);
  for (int i = 0; i < sk_X509_num(others); ++i) out.certificates += pem_of(sk_X509_value(others, i));
  if (private_key != nullptr) out.key = pem_of(private_key);
  EVP_PKEY_free(private_key);
  X509_free(own);
  sk_X509_pop_free(others, X509_free);
  return out;
}

}  // namespace

std::string pem_of(const X509* certificate) {
  return write_pem([&](BIO* bio) { PEM_write_bio_X509(bio, certificate); });
}

std::string pem_of(const EVP_PKEY* key) {
  return write_pem([&](BIO* bio) { PEM_write_bio_PKCS8PrivateKey(bio, key, nullptr, nullptr, 0, nullptr, nullptr); });
}

Result<KeyStore> read_pem(const ClientSetting& setting) {
  const std::string_view text = setting.value;
  const Error incomplete = invalid_config(Text::of("attach.config.incomplete_pem"_msg, setting.key));
  std::size_t begin = text.find(kPemBegin);
  if (begin == std::string_view::npos) return incomplete;
  KeyStore out;
  while (begin != std::string_view::npos) {
    const std::size_t label_begin = begin + kPemBegin.size();
    const std::size_t label_end = text.find(kPemDashes, label_begin);
    if (label_end == std::string_view::npos) return incomplete;
    const std::string_view label = text.substr(label_begin, label_end - label_begin);
    const std::string footer = fmt::format("-----END {}-----", label);
    const std::size_t body = label_end + kPemDashes.size();
    const std::size_t end = text.find(footer, body);
    if (end == std::string_view::npos) return incomplete;
    const std::string block =
        fmt::format("-----BEGIN {}-----\n{}{}\n", label, wrap_pem_body(text.substr(body, end - body)), footer);
    if (label.ends_with("CERTIFICATE")) out.certificates += block;
    if (label.ends_with("PRIVATE KEY")) out.key += block;
    begin = text.find(kPemBegin, end + footer.size());
  }
  return out;
}

Result<KeyStore> load_key_store(const ClientSetting& location, const std::string& password) {
  const Result<std::string> file = read_setting_file(location);
  if (!file.ok()) return file.error();
  const std::string& bytes = file.value();
  // These are the magic numbers of JKS and JCEKS.
  if (bytes.starts_with("\xFE\xED\xFE\xED") || bytes.starts_with("\xCE\xCE\xCE\xCE"))
    return invalid_config(Text::of("attach.config.jks_unsupported"_msg, location.key));
  // The blocks of PEM are ASCII, and any bytes may surround them (RFC 7468, section 2).
  const std::string text = decode_text(bytes, TextFormat::log).value();
  if (text.contains(kPemBegin)) return read_pem({location.key, text});
  Result<KeyStore> store = read_pkcs12(location.key, bytes, password);
  if (!store.ok()) {
    const LegacyAlgorithms legacy;
    store = read_pkcs12(location.key, bytes, password);
  }
  ERR_clear_error();
  return store;
}

}  // namespace hw::remote
