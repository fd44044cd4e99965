// The client side of TLS, for brokers and for token endpoints. Any thread.
#pragma once

#include <openssl/types.h>

#include <boost/system/error_code.hpp>
#include <memory>
#include <string>

#include "core/base/result.h"
#include "core/remote/properties.h"

namespace boost::asio::ssl {
class context;
}

namespace hw::remote {

/// Fails if a certificate, the key or the cipher list is unusable.
Result<std::shared_ptr<boost::asio::ssl::context>> make_tls_client_context(const Tls& tls);

/// Sends `name` as SNI unless it is an IP address, and requires it in the server's certificate unless `tls` turns that off.
Status set_tls_server_name(SSL* session, const Tls& tls, const std::string& name);

/// Names the cause of a failed handshake with the server called `name`.
Text tls_handshake_failure(const SSL* session, const boost::system::error_code& error, const std::string& name);

}  // namespace hw::remote
