// The client side of TLS, for brokers and for token endpoints. Any thread.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/system/error_code.hpp>
#include <memory>
#include <optional>
#include <string>
#include <tuple>

#include "core/base/result.h"
#include "core/remote/properties.h"

namespace hw::remote {

/// Fails if a certificate, the key or the cipher list is unusable.
Result<std::shared_ptr<boost::asio::ssl::context>> make_tls_client_context(const Tls& tls);

/// A TCP socket that uses TLS after start_tls(). One thread.
struct ClientSocket {
  using Transfer = boost::asio::awaitable<std::tuple<boost::system::error_code, std::size_t>>;

  explicit ClientSocket(const boost::asio::any_io_executor& on) : socket(on) {}

  boost::asio::awaitable<Status> start_tls(const Tls& tls, const std::string& server_name);
  Transfer write(const std::string& bytes);
  Transfer read_some(boost::asio::mutable_buffer buffer);

  boost::asio::ip::tcp::socket socket;
  std::shared_ptr<boost::asio::ssl::context> context;
  std::optional<boost::asio::ssl::stream<boost::asio::ip::tcp::socket&>> secure;
};

/// Names the cause of a failed handshake with the server called `name`.
Text tls_handshake_failure(const SSL* session, const boost::system::error_code& error, const std::string& name);

}  // namespace hw::remote
