// One connection to a broker of a real cluster, for a thread with an Asio loop: connects, agrees on versions, logs in, asks one question after the
// other. Nothing it does by itself changes a cluster.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/awaitable.hpp>
#include <boost/system/error_code.hpp>

#include "core/base/result.h"
#include "core/protocol/exchange.h"
#include "core/remote/address.h"
#include "core/remote/properties.h"

namespace hw::remote {

/// The error that an answer holds: with its own text where it has one, else with Kafka's for that code.
Error told(std::int16_t code, const std::optional<std::string>& text = std::nullopt);

class Connection {
 public:
  struct Options {
    std::int64_t timeout_ms = 5000;  // for connecting, and for each answer
    std::string client_id = "highwater";
    SecurityRef security;            // null: plain text, no login
    std::string server_name;         // The name that TLS verifies and sends as SNI. Empty means the host of the address.
  };

  Connection(boost::asio::any_io_executor on, Address address, Options options);
  ~Connection();
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;

  const Address& address() const { return address_; }
  bool is_open() const;
  /// Connects and authenticates unless it is open. Then it waits for a throttle to end (KIP-219) and renews a SASL session that is about to expire
  /// (KIP-368). Errors: a sentence, without the address.
  boost::asio::awaitable<Status> open();
  /// Ends what is asked, too.
  void close();

  /// The newest version that both know; -1: the broker does not serve it, or only versions that are not known here. Known once it was open.
  std::int16_t version_of(std::int16_t api) const;
  /// What the broker serves of it at most; -1: nothing.
  std::int16_t newest_served(std::int16_t api) const;
  std::int64_t asked() const { return asked_; }
  /// Sets how long later requests wait for their response.
  void set_timeout(std::int64_t timeout_ms) { options_.timeout_ms = timeout_ms; }

  /// Opens it if need be. One at a time. Errors: UNSUPPORTED_VERSION where the broker does not serve it; else the connection is closed, and the
  /// sentence says why.
  template <class Response, class Request>
  boost::asio::awaitable<Result<Response>> ask(Request request);
  /// As ask(), of what nobody answers (Produce with acks=0). Done once the system has the bytes.
  template <class Request>
  boost::asio::awaitable<Status> tell(Request request);

 private:
  using Clock = std::chrono::steady_clock;
  struct Stream;
  class Deadline;
  boost::asio::awaitable<Status> connect();
  boost::asio::awaitable<Status> agree_on_versions();
  boost::asio::awaitable<Status> log_in();
  boost::asio::awaitable<Status> agree_on_mechanism(const char* mechanism);
  boost::asio::awaitable<Status> log_in_with_token();
  /// Whether a request may be sent without become_ready().
  bool is_ready() const;
  boost::asio::awaitable<Status> become_ready();
  /// Fails if the connection is closed meanwhile.
  boost::asio::awaitable<Status> wait_until(Clock::time_point time) const;
  void note_throttle(std::int32_t throttle_time_ms);
  void note_session(Clock::time_point start, std::int64_t lifetime_ms);
  boost::asio::awaitable<Result<std::string>> authenticate(std::string token);
  boost::asio::awaitable<Status> write(Result<protocol::WireBytes> frame, const protocol::ApiInfo* api, const Deadline& deadline);
  boost::asio::awaitable<Status> write(Result<protocol::WireBytes> frame, const protocol::ApiInfo* api);
  /// The body of the answer.
  boost::asio::awaitable<Result<protocol::OpenedResponse>> exchange(Result<protocol::WireBytes> frame, const protocol::ApiInfo* api, std::int16_t version);
  Error unknown(const protocol::ApiInfo& api) const;
  Error too_late() const;
  /// Closes it, and says why there is no answer.
  Error lost(const protocol::ApiInfo& api, const boost::system::error_code& error, bool time_over);

  boost::asio::any_io_executor on_;
  Address address_;
  Options options_;
  std::unique_ptr<Stream> stream_;  // null: closed
  std::map<std::int16_t, protocol::VersionRange> served_;
  std::int32_t next_ = 0;
  std::int64_t asked_ = 0;
  Clock::time_point throttled_until_;                    // Reconnecting does not reset it.
  std::optional<Clock::time_point> reauthenticate_at_;   // It is unset if the SASL session does not expire.
  std::optional<Clock::time_point> reauthenticated_at_;  // It is unset until this socket has re-authenticated.
  bool reauthenticating_ = false;
};

template <class Response, class Request>
boost::asio::awaitable<Result<Response>> Connection::ask(Request request) {
  const Status opened = co_await open();
  if (!opened.ok()) co_return opened.error();
  const protocol::ApiInfo* api = protocol::find_api(Request::kMessage.api_key);
  const std::int16_t version = version_of(Request::kMessage.api_key);
  if (version < 0) co_return unknown(*api);
  Result<protocol::WireBytes> frame = protocol::request_frame(request, version, ++next_, options_.client_id);
  Result<protocol::OpenedResponse> answer = co_await exchange(std::move(frame), api, version);
  if (!answer.ok()) co_return answer.error();
  Result<Response> response = protocol::decode<Response>(answer.value().body, version, answer.value().frame.owner);
  if constexpr (requires { response.value().throttle_time_ms; }) {
    if (response.ok()) note_throttle(response.value().throttle_time_ms);
  }
  co_return response;
}

template <class Request>
boost::asio::awaitable<Status> Connection::tell(Request request) {
  const Status opened = co_await open();
  if (!opened.ok()) co_return opened.error();
  const protocol::ApiInfo* api = protocol::find_api(Request::kMessage.api_key);
  const std::int16_t version = version_of(Request::kMessage.api_key);
  if (version < 0) co_return unknown(*api);
  co_return co_await write(protocol::request_frame(request, version, ++next_, options_.client_id), api);
}

}  // namespace hw::remote
