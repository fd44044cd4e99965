#include "core/server/tls.h"

#include <memory>
#include <string_view>

#include <boost/asio/error.hpp>
#include <boost/asio/ip/address.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/error.hpp>
#include <fmt/format.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/rand.h>
#include <openssl/x509v3.h>

#include "core/base/words.h"
#include "core/protocol/frame_splitter.h"
#include "core/protocol/reader.h"
#include "core/remote/key_store.h"

namespace hw::server {
namespace {

namespace ssl = boost::asio::ssl;

constexpr long kDay = 24 * 3600, kYears = 10;

template <auto free>
struct Freed {
  template <class T>
  void operator()(T* what) const { free(what); }
};
using KeyRef = std::unique_ptr<EVP_PKEY, Freed<EVP_PKEY_free>>;
using CertificateRef = std::unique_ptr<X509, Freed<X509_free>>;

Error failed(std::string_view what) {
  const char* why = ERR_reason_error_string(ERR_get_error());
  ERR_clear_error();
  return {ErrorCode::INVALID_CONFIG, fmt::format("{}: {}", what, why == nullptr ? wording_of("console.tls.error.no_reason"_msg) : why)};
}

bool extend(X509* certificate, X509* issuer, int what, const std::string& value) {
  X509V3_CTX about;
  X509V3_set_ctx(&about, issuer, certificate, nullptr, nullptr, 0);
  const std::unique_ptr<X509_EXTENSION, Freed<X509_EXTENSION_free>> extension(X509V3_EXT_conf_nid(nullptr, &about, what, value.c_str()));
  return extension != nullptr && X509_add_ext(certificate, extension.get(), -1) == 1;
}

/// A certificate that is whole but for its extensions and its signature.
CertificateRef begun(EVP_PKEY* key, const std::string& name) {
  CertificateRef out(X509_new());
  unsigned char serial[16];
  if (!out || RAND_bytes(serial, sizeof serial) != 1) return nullptr;
  serial[0] = static_cast<unsigned char>((serial[0] & 0x7f) | 0x40);  // positive, and never short
  const std::unique_ptr<BIGNUM, Freed<BN_free>> number(BN_bin2bn(serial, sizeof serial, nullptr));
  BN_to_ASN1_INTEGER(number.get(), X509_get_serialNumber(out.get()));
  X509_set_version(out.get(), X509_VERSION_3);
  X509_gmtime_adj(X509_getm_notBefore(out.get()), -kDay);
  X509_gmtime_adj(X509_getm_notAfter(out.get()), kYears * 365 * kDay);
  X509_set_pubkey(out.get(), key);
  const auto* text = reinterpret_cast<const unsigned char*>(name.c_str());
  X509_NAME* subject = X509_get_subject_name(out.get());
  return X509_NAME_add_entry_by_txt(subject, "CN", MBSTRING_UTF8, text, -1, -1, 0) == 1 ? std::move(out) : nullptr;
}

}  // namespace

struct CertificateMaker::Keys {
  std::shared_ptr<EVP_PKEY> key;
  std::shared_ptr<X509> certificate;

  Result<Certificate> sign(const std::string& name, const std::string& purpose, const std::string& names) const {
    const KeyRef own(EVP_EC_gen("P-256"));
    const CertificateRef made = own ? begun(own.get(), name) : nullptr;
    if (!made) return failed(wording_of("console.tls.error.generate_certificate"_msg));
    X509_set_issuer_name(made.get(), X509_get_subject_name(certificate.get()));
    if (!names.empty() && !extend(made.get(), certificate.get(), NID_subject_alt_name, names))
      return failed(english("console.tls.error.invalid_names"_msg, names));
    const bool whole = extend(made.get(), certificate.get(), NID_basic_constraints, "critical,CA:FALSE") &&
                       extend(made.get(), certificate.get(), NID_key_usage, "critical,digitalSignature") &&
                       extend(made.get(), certificate.get(), NID_ext_key_usage, purpose) &&
                       extend(made.get(), certificate.get(), NID_authority_key_identifier, "keyid") && X509_sign(made.get(), key.get(), EVP_sha256()) > 0;
    if (!whole) return failed(wording_of("console.tls.error.generate_certificate"_msg));
    return Certificate{remote::pem_of(made.get()), remote::pem_of(own.get())};
  }
};

Result<CertificateMaker> CertificateMaker::make() {
  auto keys = std::make_shared<Keys>();
  keys->key = KeyRef(EVP_EC_gen("P-256"));
  if (keys->key) keys->certificate = begun(keys->key.get(), "Highwater's CA for this run");
  X509* made = keys->certificate.get();
  if (made == nullptr) return failed(wording_of("console.tls.error.generate_ca"_msg));
  X509_set_issuer_name(made, X509_get_subject_name(made));
  const bool whole = extend(made, made, NID_basic_constraints, "critical,CA:TRUE") && extend(made, made, NID_key_usage, "critical,keyCertSign,cRLSign") &&
                     extend(made, made, NID_subject_key_identifier, "hash") && X509_sign(made, keys->key.get(), EVP_sha256()) > 0;
  if (!whole) return failed(wording_of("console.tls.error.generate_ca"_msg));
  CertificateMaker out;
  out.ca_ = remote::pem_of(made);
  out.keys_ = std::move(keys);
  return out;
}

Result<Certificate> CertificateMaker::for_server(const std::vector<std::string>& hosts) const {
  std::string names;
  for (const std::string& host : hosts) {
    boost::system::error_code no_address;
    const bool bare = !host.starts_with('[') || !host.ends_with(']');
    const std::string plain = bare ? host : host.substr(1, host.size() - 2);
    boost::asio::ip::make_address(plain, no_address);
    names += fmt::format("{}{}:{}", names.empty() ? "" : ",", no_address ? "DNS" : "IP", plain);
  }
  return keys_->sign(hosts.front(), "serverAuth", names);
}

Result<Certificate> CertificateMaker::for_client(const std::string& name) const { return keys_->sign(name, "clientAuth", ""); }

Result<std::shared_ptr<ssl::context>> tls_context(const PortTls& tls) {
  auto out = std::make_shared<ssl::context>(ssl::context::tls_server);
  boost::system::error_code error;
  const auto said = [&](const char* what) { return Error{ErrorCode::INVALID_CONFIG, fmt::format("{}: {}", what, error.message())}; };
  out->set_options(ssl::context::default_workarounds | ssl::context::no_sslv2 | ssl::context::no_sslv3 | ssl::context::no_tlsv1 | ssl::context::no_tlsv1_1);
  // Without this OpenSSL would ask for a password on the terminal.
  out->set_password_callback([](std::size_t, ssl::context::password_purpose) { return std::string(); });
  out->use_certificate_chain(boost::asio::buffer(tls.own.chain), error);
  if (error) return said(wording_of("console.tls.error.read_certificate"_msg));
  out->use_private_key(boost::asio::buffer(tls.own.key), ssl::context::pem, error);
  if (error) return said(wording_of("console.tls.error.read_key"_msg));
  if (tls.client_ca.empty()) return out;
  out->add_certificate_authority(boost::asio::buffer(tls.client_ca), error);
  if (error) return said(wording_of("console.tls.error.read_client_ca"_msg));
  out->set_verify_mode(ssl::verify_peer | ssl::verify_fail_if_no_peer_cert);
  // Clients that come back with their session are let in only where the ports have a name.
  constexpr std::string_view kName = "highwater";
  SSL_CTX_set_session_id_context(out->native_handle(), reinterpret_cast<const unsigned char*>(kName.data()), kName.size());
  return out;
}

Text why_no_tls(const boost::system::error_code& error, long unverified) {
  if (error == boost::asio::error::eof || error == boost::asio::error::connection_reset || error == ssl::error::stream_truncated) return {};
  if (error.category() != boost::asio::error::get_ssl_category()) return error.message();
  switch (ERR_GET_REASON(static_cast<unsigned long>(error.value()))) {
    case SSL_R_TLSV1_ALERT_UNKNOWN_CA:
    case SSL_R_SSLV3_ALERT_BAD_CERTIFICATE:
    case SSL_R_SSLV3_ALERT_CERTIFICATE_UNKNOWN:
      return Text::of("tls.server.certificate_rejected_by_client"_msg, error.message());
    case SSL_R_PEER_DID_NOT_RETURN_A_CERTIFICATE:
      return "tls.server.client_certificate_required"_msg;
    case SSL_R_CERTIFICATE_VERIFY_FAILED:
      return Text::of("tls.server.client_certificate_untrusted"_msg, X509_verify_cert_error_string(unverified));
    default:
      return Text::of("tls.error.failed"_msg, error.message());
  }
}

Text why_no_tls(std::string_view first_bytes) {
  const TextId known = first_bytes.size() < 4 ? TextId() : protocol::explain_size(protocol::Reader(first_bytes).int32());
  if (!known.empty()) return Text::of("tls.server.other_protocol"_msg, known);
  return "tls.server.plaintext_client"_msg;
}

}  // namespace hw::server
