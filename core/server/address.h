// Where a port is opened, and what others are told of it: the same for the brokers' ports and for those of metrics and control. Any thread.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>

#include "core/base/result.h"

namespace hw::server {

struct ListenOptions;

/// Closes what was open and binds it there, without listening: connections are refused, and no client socket gets the port. `address` is an IP address or
/// "localhost"; port 0: any free one.
boost::system::error_code bind_port(boost::asio::ip::tcp::acceptor& acceptor, const std::string& address, std::int32_t port);

/// The same for a port that is not ours yet. It fails with address_in_use if another program has the port on 0.0.0.0 or on [::],
/// because we would get some of that program's clients. After an error, the acceptor is closed. Without `reuse`, connections that
/// linger on the port also make it fail.
boost::system::error_code take_port(boost::asio::ip::tcp::acceptor& acceptor, const std::string& address, std::int32_t port,
                                    bool reuse = true);

/// Takes the port and listens. Gives the port. Errors: a sentence that begins with the option.
Result<std::int32_t> open_port(boost::asio::ip::tcp::acceptor& acceptor, const char* option, const std::string& address, std::int32_t port);
/// Hands on each connection until the acceptor is closed; waits by `again` while no descriptor is free.
void accept_all(boost::asio::ip::tcp::acceptor& acceptor, boost::asio::steady_timer& again, std::function<void(boost::asio::ip::tcp::socket)> take);

/// The host that others connect to. "Every address" is none that anybody could.
std::string host_told(const ListenOptions& options);

/// "127.0.0.1:9092", "[::1]:9092"
std::string host_and_port(const std::string& host, std::int32_t port);

}  // namespace hw::server
