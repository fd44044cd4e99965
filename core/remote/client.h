// A Connection for a thread that has time: each call waits for the answer, with a limit.
#pragma once

#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include <boost/asio/io_context.hpp>

#include "core/remote/connection.h"
#include "core/remote/coroutines.h"

namespace hw::remote {

class Client {
 public:
  using Options = Connection::Options;

  /// To the first that answers. Errors: a sentence for each that did not.
  static Result<Client> connect(const std::vector<Address>& any_of, const Options& options);
  static Result<Client> connect(const std::vector<Address>& any_of) { return connect(any_of, Options{}); }

  const Address& address() const { return link_->address(); }
  /// See Connection.
  template <class Response, class Request>
  Result<Response> ask(const Request& request) {
    return wait(link_->ask<Response>(request));
  }
  Connection& connection() { return *link_; }
  /// Runs what asks that connection to its end.
  template <class T>
  T wait(boost::asio::awaitable<T> what) {
    std::optional<T> out;
    spawn(loop_->get_executor(), keep(std::move(what), &out));
    loop_->restart();
    // A cancelled timer is still on it: what it refers to is there as long as this.
    loop_->run();
    return std::move(*out);
  }

 private:
  Client() = default;
  template <class T>
  static boost::asio::awaitable<void> keep(boost::asio::awaitable<T> what, std::optional<T>* out) {
    out->emplace(co_await std::move(what));
  }

  std::unique_ptr<boost::asio::io_context> loop_ = std::make_unique<boost::asio::io_context>();
  std::unique_ptr<Connection> link_;
};

}  // namespace hw::remote
