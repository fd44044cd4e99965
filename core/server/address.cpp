#include "core/server/address.h"

#include <fmt/format.h>

#include "core/server/listeners.h"
#include "core/system/ports.h"

namespace hw::server {

namespace asio = boost::asio;

boost::system::error_code bind_port(asio::ip::tcp::acceptor& acceptor, const std::string& address, std::int32_t port) {
  boost::system::error_code error;
  acceptor.close(error);
  const asio::ip::tcp::endpoint where(asio::ip::make_address(address == "localhost" ? "127.0.0.1" : address, error), static_cast<std::uint16_t>(port));
  if (!error) acceptor.open(where.protocol(), error);
  if (!error) acceptor.set_option(asio::socket_base::reuse_address(!os::kReuseTakesPorts), error);
  if (!error) acceptor.bind(where, error);
  return error;
}

Result<std::int32_t> open_port(boost::asio::ip::tcp::acceptor& acceptor, const char* option, const std::string& address, std::int32_t port) {
  boost::system::error_code error = bind_port(acceptor, address, port);
  if (!error) acceptor.listen(boost::asio::socket_base::max_listen_connections, error);
  if (error) return Error{ErrorCode::INVALID_REQUEST, english("console.server.error.cannot_listen"_msg, option, port, address, error.message())};
  return acceptor.local_endpoint(error).port();
}

void accept_all(boost::asio::ip::tcp::acceptor& acceptor, boost::asio::steady_timer& again, std::function<void(boost::asio::ip::tcp::socket)> take) {
  acceptor.async_accept([&acceptor, &again, take](const boost::system::error_code& error, boost::asio::ip::tcp::socket socket) {
    if (error == boost::asio::error::operation_aborted) return;
    if (!error) take(std::move(socket));
    again.expires_after(std::chrono::milliseconds(error ? 100 : 0));
    again.async_wait([&acceptor, &again, take](const boost::system::error_code& ended) {
      if (!ended) accept_all(acceptor, again, take);
    });
  });
}

std::string host_told(const ListenOptions& options) {
  if (!options.advertise.empty()) return options.advertise;
  return options.bind == "0.0.0.0" || options.bind == "::" ? "localhost" : options.bind;
}

std::string host_and_port(const std::string& host, std::int32_t port) {
  return host.find(':') == std::string::npos ? fmt::format("{}:{}", host, port) : fmt::format("[{}]:{}", host, port);
}

}  // namespace hw::server
