#include "core/server/control_port.h"

#include <boost/asio/read_until.hpp>
#include <boost/asio/write.hpp>
#include <fmt/format.h>

#include "core/server/address.h"

namespace hw::server {

/// One connection. Lives as long as something of it is under way.
class ControlPort::Talk : public std::enable_shared_from_this<Talk> {
 public:
  Talk(boost::asio::ip::tcp::socket socket, ControlPort& port) : socket_(std::move(socket)), port_(port) {}

  void read() {
    boost::asio::async_read_until(socket_, boost::asio::dynamic_buffer(in_, kLineBytesMax), '\n', [self = shared_from_this()](const boost::system::error_code& error, std::size_t size) {
      if (error == boost::asio::error::not_found) return self->refuse(english("console.control.error.line_too_long"_msg, kLineBytesMax));
      if (error) return;
      const std::string line = self->in_.substr(0, size - 1);
      self->in_.erase(0, size);
      self->take(line);
    });
  }

 private:
  void take(const std::string& line) {
    // Any web page can make a browser post lines to a port of loopback; none can make it leave out the first.
    if (line.ends_with(" HTTP/1.1\r") || line.ends_with(" HTTP/1.0\r") || line.find('\0') != std::string::npos)
      return refuse(wording_of("console.control.error.wrong_protocol"_msg));
    switch (kind_of_line(line)) {
      case LineKind::nothing: return read();
      case LineKind::quit: return say({}, port_.quit_);
      case LineKind::command: break;
    }
    port_.desk_.ask(line, [self = shared_from_this()](const api::CommandResult& result) { self->say(result, [self] { self->read(); }); });
  }

  void refuse(std::string why) {
    say({.ok = false, .error = std::move(why)}, [] {});
  }

  void say(const api::CommandResult& result, std::function<void()> then) {
    out_ = answer_json(result) + '\n';
    boost::asio::async_write(socket_, boost::asio::buffer(out_), [self = shared_from_this(), then = std::move(then)](const boost::system::error_code&, std::size_t) { then(); });
  }

  boost::asio::ip::tcp::socket socket_;
  ControlPort& port_;
  std::string in_, out_;
};

Result<std::int32_t> ControlPort::open(const std::string& bind, std::int32_t port) {
  const Result<std::int32_t> opened = open_port(acceptor_, "--control", bind, port);
  if (opened) accept_all(acceptor_, again_, [this](boost::asio::ip::tcp::socket socket) { std::make_shared<Talk>(std::move(socket), *this)->read(); });
  return opened;
}

}  // namespace hw::server
