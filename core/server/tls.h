// What makes the brokers' ports speak TLS, and certificates for those who have none. OpenSSL's objects stay in tls.cpp. Any thread.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include <boost/system/error_code.hpp>

#include "core/base/result.h"

namespace boost::asio::ssl {
class context;
}

namespace hw::server {

/// A certificate with its chain, and its key; both in PEM.
struct Certificate {
  std::string chain, key;
};

/// Kafka's ssl.* of a listener.
struct PortTls {
  Certificate own;
  std::string client_ca;  // PEM; who signs the certificates that clients must show (ssl.client.auth=required). Empty: none is asked for
};

/// A CA that lives as long as this object: its key is in here alone. What it signs is good for ten years, from yesterday on.
class CertificateMaker {
 public:
  /// Errors: OpenSSL's own, which has no randomness or no such curve.
  static Result<CertificateMaker> make();
  /// Its certificate, in PEM: what clients are to trust.
  const std::string& ca() const { return ca_; }
  /// For a server that is reached by these names and addresses ("localhost", "::1"). Errors name the one that cannot stand in a certificate.
  Result<Certificate> for_server(const std::vector<std::string>& hosts) const;
  Result<Certificate> for_client(const std::string& name) const;

 private:
  struct Keys;
  std::shared_ptr<const Keys> keys_;
  std::string ca_;
};

/// What all connections of such ports begin with: TLS 1.2 and 1.3, as Kafka's ssl.enabled.protocols has it. Errors: what of it cannot be read, or does
/// not belong together.
Result<std::shared_ptr<boost::asio::ssl::context>> tls_context(const PortTls& tls);

/// Why TLS did not begin, for the event log. `unverified`: what was wrong with the client's certificate (X509_V_...; 0: nothing).
Text why_no_tls(const boost::system::error_code& error, long unverified);
/// The same where the client's first bytes are no TLS.
Text why_no_tls(std::string_view first_bytes);

}  // namespace hw::server
