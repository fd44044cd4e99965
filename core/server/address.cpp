#include "core/server/address.h"

#include <boost/asio/ip/v6_only.hpp>
#include <fmt/format.h>

#include "core/server/listeners.h"
#include "core/system/ports.h"

namespace hw::server {

namespace asio = boost::asio;

namespace {

boost::system::error_code bind_acceptor(asio::ip::tcp::acceptor& acceptor, const std::string& address, std::int32_t port,
                                        bool reuse) {
  boost::system::error_code error;
  acceptor.close(error);
  const asio::ip::tcp::endpoint where(asio::ip::make_address(address == "localhost" ? "127.0.0.1" : address, error), static_cast<std::uint16_t>(port));
  if (!error) acceptor.open(where.protocol(), error);
  if (!error) acceptor.set_option(asio::socket_base::reuse_address(reuse && !os::kReuseTakesPorts), error);
  if (!error) acceptor.bind(where, error);
  return error;
}

/// Every system refuses to bind one wildcard address twice. The probe never listens, so no client reaches it.
bool is_wildcard_in_use(const asio::ip::tcp::acceptor::executor_type& executor, asio::ip::tcp family, std::uint16_t port) {
  asio::ip::tcp::acceptor probe(executor);
  boost::system::error_code error;
  if (probe.open(family, error)) return false;  // The system lacks this family.
  if (family == asio::ip::tcp::v6()) probe.set_option(asio::ip::v6_only(true), error);
  probe.set_option(asio::socket_base::reuse_address(!os::kReuseTakesPorts), error);
  probe.bind({family, port}, error);
  return error == asio::error::address_in_use || error == asio::error::access_denied;
}

/// Probes the wildcard addresses that binding `acceptor` has not shown to be free.
bool is_beside_wildcard(asio::ip::tcp::acceptor& acceptor) {
  boost::system::error_code error;
  const asio::ip::tcp::endpoint own = acceptor.local_endpoint(error);
  const bool is_wildcard = own.address().is_unspecified();
  if (own.address().is_v6() && is_wildcard) {
    asio::ip::v6_only only_v6;
    acceptor.get_option(only_v6, error);
    if (!only_v6) return false;
  }
  const asio::ip::tcp other = own.address().is_v6() ? asio::ip::tcp::v4() : asio::ip::tcp::v6();
  if (is_wildcard_in_use(acceptor.get_executor(), other, own.port())) return true;
  return !is_wildcard && os::kBindsBesideWildcard && is_wildcard_in_use(acceptor.get_executor(), own.protocol(), own.port());
}

}  // namespace

boost::system::error_code bind_port(asio::ip::tcp::acceptor& acceptor, const std::string& address, std::int32_t port) {
  return bind_acceptor(acceptor, address, port, true);
}

boost::system::error_code take_port(asio::ip::tcp::acceptor& acceptor, const std::string& address, std::int32_t port, bool reuse) {
  // The system chooses a free port without regard to the other family.
  constexpr int kChoicesTried = 100;
  boost::system::error_code error;
  for (int tries = port == 0 ? kChoicesTried : 1; tries > 0; --tries) {
    error = bind_acceptor(acceptor, address, port, reuse);
    if (error) break;
    if (!is_beside_wildcard(acceptor)) return error;
    error = asio::error::address_in_use;
  }
  boost::system::error_code ignored;
  acceptor.close(ignored);
  return error;
}

Result<std::int32_t> open_port(boost::asio::ip::tcp::acceptor& acceptor, const char* option, const std::string& address, std::int32_t port) {
  boost::system::error_code error = take_port(acceptor, address, port);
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
