// The control port of `highwater serve`: a line of the scenario language in, a line of JSON out (answer_json), one after the other. The thread of its loop.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>

#include "core/server/desk.h"

namespace hw::server {

class ControlPort {
 public:
  /// `quit` is called when somebody has said so, and was answered.
  ControlPort(boost::asio::io_context& loop, Desk& desk, std::function<void()> quit) : acceptor_(loop), again_(loop), desk_(desk), quit_(std::move(quit)) {}
  /// Port 0: any. Gives the port. Errors: a sentence that names the option.
  Result<std::int32_t> open(const std::string& bind, std::int32_t port);

 private:
  class Talk;
  boost::asio::ip::tcp::acceptor acceptor_;
  boost::asio::steady_timer again_;
  Desk& desk_;
  std::function<void()> quit_;
};

}  // namespace hw::server
