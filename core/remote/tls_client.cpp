#include "core/remote/tls_client.h"

#include <boost/asio/buffer.hpp>
#include <boost/asio/ip/address.hpp>
#include <boost/asio/write.hpp>
#include <utility>

#include "core/remote/coroutines.h"

namespace hw::remote {
namespace {

Error tls_setup_error(Text text) { return {ErrorCode::NETWORK_EXCEPTION, std::move(text)}; }

Error tls_setup_error(TextId what, const boost::system::error_code& cause) {
  return tls_setup_error(Text::of("{0}: {1}"_msg, what, cause.message()));
}

Status use_client_identity(boost::asio::ssl::context& context, const Tls& tls) {
  using Context = boost::asio::ssl::context;
  boost::system::error_code error;
  if (!tls.certificate.empty()) context.use_certificate_chain(boost::asio::buffer(tls.certificate), error);
  if (error) return tls_setup_error("tls.error.client_certificate_unreadable"_msg, error);
  if (tls.key.empty()) return Done{};
  context.set_password_callback([password = tls.key_password](std::size_t, Context::password_purpose) { return password; });
  context.use_private_key(boost::asio::buffer(tls.key), Context::pem, error);
  const bool mismatch = error ? ERR_GET_REASON(static_cast<unsigned long>(error.value())) == X509_R_KEY_VALUES_MISMATCH
                              : SSL_CTX_check_private_key(context.native_handle()) != 1;
  if (mismatch) return tls_setup_error("tls.error.client_key_mismatch"_msg);
  if (error && tls.key.contains("ENCRYPTED")) return tls_setup_error("tls.error.client_key_password"_msg);
  if (error) return tls_setup_error("tls.error.client_key_unreadable"_msg, error);
  return Done{};
}

/// Sends `name` as SNI unless it is an IP address, and requires it in the server's certificate unless `tls` turns that off.
Status set_tls_server_name(SSL* session, const Tls& tls, const std::string& name) {
  boost::system::error_code not_an_address;
  boost::asio::ip::make_address(name, not_an_address);
  bool accepted = !name.empty() && (!not_an_address || SSL_set_tlsext_host_name(session, name.c_str()) == 1);
  if (accepted && tls.check_host) {
    X509_VERIFY_PARAM* checks = SSL_get0_param(session);
    // The zone of an IPv6 address, as in fe80::1%eth0, is not part of a certificate.
    accepted = (not_an_address ? X509_VERIFY_PARAM_set1_host(checks, name.data(), name.size())
                               : X509_VERIFY_PARAM_set1_ip_asc(checks, name.substr(0, name.find('%')).c_str())) == 1;
  }
  if (!accepted) return tls_setup_error(Text::of("tls.error.invalid_server_name"_msg, name));
  return Done{};
}

}  // namespace

Result<std::shared_ptr<boost::asio::ssl::context>> make_tls_client_context(const Tls& tls) {
  auto context = std::make_shared<boost::asio::ssl::context>(boost::asio::ssl::context::tls_client);
  SSL_CTX* native = context->native_handle();
  boost::system::error_code error;
  if (tls.trusted.empty()) {
    if (tls.check_certificate) context->set_default_verify_paths(error);
#if defined(_WIN32)
    if (tls.check_certificate) SSL_CTX_load_verify_store(native, "org.openssl.winstore://");
#endif
  } else {
    context->add_certificate_authority(boost::asio::buffer(tls.trusted), error);
    // Java trusts every certificate in a trust store. Without this flag, OpenSSL trusts only self-signed ones.
    X509_VERIFY_PARAM_set_flags(SSL_CTX_get0_param(native), X509_V_FLAG_PARTIAL_CHAIN);
  }
  if (error) return tls_setup_error("tls.error.trusted_certificates_unreadable"_msg, error);
  context->set_verify_mode(tls.check_certificate ? boost::asio::ssl::verify_peer : boost::asio::ssl::verify_none);
  if (!tls.allow_tls12) SSL_CTX_set_min_proto_version(native, TLS1_3_VERSION);
  if (!tls.allow_tls13) SSL_CTX_set_max_proto_version(native, TLS1_2_VERSION);
  if ((!tls.tls12_ciphers.empty() && SSL_CTX_set_cipher_list(native, tls.tls12_ciphers.c_str()) != 1) ||
      (!tls.tls13_ciphers.empty() && SSL_CTX_set_ciphersuites(native, tls.tls13_ciphers.c_str()) != 1))
    return tls_setup_error("attach.config.no_cipher_suite"_msg);
  const Status identity = use_client_identity(*context, tls);
  if (!identity.ok()) return identity.error();
  return context;
}

boost::asio::awaitable<Status> ClientSocket::start_tls(const Tls& tls, const std::string& server_name) {
  const auto made = make_tls_client_context(tls);
  if (!made.ok()) co_return made.error();
  context = made.value();
  secure.emplace(socket, *context);
  const Status named = set_tls_server_name(secure->native_handle(), tls, server_name);
  if (!named.ok()) co_return named;
  auto [error] = co_await secure->async_handshake(boost::asio::ssl::stream_base::client, kAwait);
  if (error) co_return tls_setup_error(tls_handshake_failure(secure->native_handle(), error, server_name));
  co_return Done{};
}

ClientSocket::Transfer ClientSocket::write(const std::string& bytes) {
  if (secure) return boost::asio::async_write(*secure, boost::asio::buffer(bytes), kAwait);
  return boost::asio::async_write(socket, boost::asio::buffer(bytes), kAwait);
}

ClientSocket::Transfer ClientSocket::read_some(boost::asio::mutable_buffer buffer) {
  return secure ? secure->async_read_some(buffer, kAwait) : socket.async_read_some(buffer, kAwait);
}

Text tls_handshake_failure(const SSL* session, const boost::system::error_code& error, const std::string& name) {
  if (error.category() != boost::asio::error::get_ssl_category())
    return Text::of("tls.error.closed_during_handshake"_msg, error.message());
  const int reason = ERR_GET_REASON(static_cast<unsigned long>(error.value()));
  if (reason == SSL_R_WRONG_VERSION_NUMBER) return "tls.error.server_not_tls"_msg;
  if (reason == SSL_R_TLSV13_ALERT_CERTIFICATE_REQUIRED || reason == SSL_R_SSLV3_ALERT_BAD_CERTIFICATE ||
      reason == SSL_R_SSLV3_ALERT_CERTIFICATE_UNKNOWN || reason == SSL_R_TLSV1_ALERT_UNKNOWN_CA)
    return Text::of("tls.error.client_certificate_rejected"_msg, error.message());
  if (reason != SSL_R_CERTIFICATE_VERIFY_FAILED) return Text::of("tls.error.failed"_msg, error.message());
  const long result = SSL_get_verify_result(session);
  const bool wrong_name = result == X509_V_ERR_HOSTNAME_MISMATCH || result == X509_V_ERR_IP_ADDRESS_MISMATCH;
  const Text cause = wrong_name ? Text::of("tls.error.name_mismatch"_msg, name) : Text(X509_verify_cert_error_string(result));
  return Text::of("{0}: {1}"_msg, "tls.error.server_certificate_untrusted"_msg, cause);
}

}  // namespace hw::remote
