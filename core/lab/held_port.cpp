#include "core/lab/held_port.h"

#include <chrono>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <fmt/format.h>

#include "core/server/address.h"
#include "core/system/ports.h"

namespace hw::lab {

struct HeldPort::Socket {
  boost::asio::io_context loop{1};
  boost::asio::ip::tcp::acceptor bound{loop};
};

Result<HeldPort> HeldPort::take(std::uint16_t port) {
  auto socket = std::make_shared<Socket>();
  // Bound without SO_REUSEADDR it fails where anybody is, another lab's port too; what is set afterwards lets one program in.
  boost::system::error_code error = server::take_port(socket->bound, "127.0.0.1", port, false);
  if (!error) socket->bound.set_option(boost::asio::socket_base::reuse_address(os::kSharesBoundPorts), error);
  if (error) return Error{ErrorCode::INVALID_REQUEST, fmt::format("port {}: {}", port, error.message())};
  return HeldPort(socket, socket->bound.local_endpoint(error).port());
}

void HeldPort::hand_over() {
  if (!os::kSharesBoundPorts) socket_.reset();
}

Result<HeldPort> HeldPort::take_from(std::uint16_t port) {
  if (port == 0) return take(0);
  for (std::uint32_t next = port; next <= UINT16_MAX; ++next)
    if (Result<HeldPort> held = take(static_cast<std::uint16_t>(next)); held.ok()) return held;
  return take(port);
}

bool is_open(std::uint16_t port) {
  boost::asio::io_context loop{1};
  boost::asio::ip::tcp::socket socket(loop);
  // On loopback, a connection is accepted at once. Windows retries a refused one for 2 s, so no answer does not mean open.
  bool open = false;
  socket.async_connect({boost::asio::ip::address_v4::loopback(), port}, [&](const boost::system::error_code& error) { open = !error; });
  loop.run_for(std::chrono::milliseconds(20));
  loop.poll();  // a busy machine may have let the time pass without a look
  return open;
}

}  // namespace hw::lab
