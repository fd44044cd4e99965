#include "core/remote/connection.h"

#include <algorithm>
#include <chrono>
#include <random>
#include <variant>

#include <boost/asio.hpp>
#include <boost/asio/ssl.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/words.h"
#include "core/protocol/frame_splitter.h"
#include "core/protocol/generated/access.h"
#include "core/remote/coroutines.h"
#include "core/remote/tls_client.h"

namespace hw::remote {
namespace {

namespace asio = boost::asio;
using boost::system::error_code;
using Tcp = asio::ip::tcp::socket;

constexpr std::int32_t kLargestAnswer = 1 << 30;

Error broken(Text text) { return {ErrorCode::NETWORK_EXCEPTION, std::move(text)}; }

}  // namespace

/// Closes a socket when time is over.
class Connection::Deadline {
 public:
  Deadline(Tcp& socket, std::int64_t ms) : timer_(socket.get_executor()), over_(std::make_shared<bool>(false)) {
    timer_.expires_after(std::chrono::milliseconds(ms));
    timer_.async_wait([&socket, over = over_, alive = std::weak_ptr(alive_)](const error_code& error) {
      if (error || alive.expired()) return;
      *over = true;
      error_code ignored;
      socket.close(ignored);
    });
  }
  bool over() const { return *over_; }

 private:
  asio::steady_timer timer_;
  std::shared_ptr<bool> over_;
  std::shared_ptr<int> alive_ = std::make_shared<int>(0);
};

/// Bytes in and out, with or without TLS.
struct Connection::Stream : ClientSocket {
  using ClientSocket::ClientSocket;
  ~Stream() { close(); }

  void close() {
    error_code ignored;
    socket.close(ignored);
  }

  protocol::FrameSplitter splitter{{.most_bytes = kLargestAnswer, .least_bytes = 4}};
  bool accepted = false;  // It is true once the broker is known or assumed to serve more than ApiVersions.
};

Error told(std::int16_t code, const std::optional<std::string>& text) {
  const auto error = static_cast<ErrorCode>(code);
  return {error, text && !text->empty() ? *text : std::string(error_text(error))};
}

Connection::Connection(asio::any_io_executor on, Address address, Options options) : on_(std::move(on)), address_(std::move(address)), options_(std::move(options)) {}
Connection::~Connection() = default;

bool Connection::is_open() const { return stream_ && stream_->socket.is_open(); }
void Connection::close() {
  if (stream_) stream_->close();
}

asio::awaitable<Status> Connection::open() {
  Status fine = Done{};
  if (!is_open()) {
    fine = co_await connect();
    if (fine.ok()) fine = co_await agree_on_versions();
    if (fine.ok() && options_.security && options_.security->login) fine = co_await log_in();
  }
  if (fine.ok() && !is_ready()) fine = co_await become_ready();
  if (!fine.ok()) close();
  co_return fine;
}

asio::awaitable<Status> Connection::connect() {
  stream_ = std::make_unique<Stream>(on_);
  served_.clear();
  reauthenticate_at_.reset();
  reauthenticated_at_.reset();
  asio::ip::tcp::resolver resolver(on_);
  auto [unknown_host, found] = co_await resolver.async_resolve(address_.host, std::to_string(address_.port), kAwait);
  if (unknown_host) co_return broken("attach.error.unknown_host"_msg);
  const Deadline deadline(stream_->socket, options_.timeout_ms);
  auto [refused, where] = co_await asio::async_connect(stream_->socket, found, kAwait);
  if (deadline.over()) co_return too_late();
  if (refused) co_return broken(refused.message());
  error_code ignored;
  stream_->socket.set_option(asio::ip::tcp::no_delay(true), ignored);
  if (!options_.security || !options_.security->tls) co_return Done{};
  const std::string name = options_.server_name.empty() ? address_.host : options_.server_name;
  const Status secured = co_await stream_->start_tls(*options_.security->tls, name);
  if (deadline.over()) co_return too_late();
  co_return secured;
}

asio::awaitable<Status> Connection::agree_on_versions() {
  using protocol::ApiVersionsRequest;
  using protocol::ApiVersionsResponse;
  const protocol::ApiInfo* api = protocol::find_api(ApiVersionsRequest::kMessage.api_key);
  ApiVersionsRequest request;
  request.client_software_name = "highwater";
  request.client_software_version = "1";
  // A broker that does not know our version answers in version 0, and says which it knows.
  for (int round = 0; round < 2; ++round) {
    const std::int16_t version = round == 0 ? api->versions.to : std::int16_t{0};
    Result<protocol::WireBytes> frame = protocol::request_frame(request, version, ++next_, options_.client_id);
    const Result<protocol::OpenedResponse> answer = co_await exchange(std::move(frame), api, version);
    if (!answer.ok()) co_return answer.error();
    auto body = protocol::decode<ApiVersionsResponse>(answer.value().body, version, answer.value().frame.owner);
    if (!body.ok()) body = protocol::decode<ApiVersionsResponse>(answer.value().body, 0, answer.value().frame.owner);
    if (!body.ok()) co_return broken("attach.error.not_kafka"_msg);
    if (body.value().error_code == static_cast<std::int16_t>(ErrorCode::UNSUPPORTED_VERSION)) continue;
    if (body.value().error_code != 0) co_return broken(std::string(error_text(static_cast<ErrorCode>(body.value().error_code))));
    for (const auto& one : body.value().api_keys) served_[one.api_key] = {one.min_version, one.max_version};
    co_return Done{};
  }
  co_return broken("attach.error.no_common_api_versions"_msg);
}

asio::awaitable<Status> Connection::agree_on_mechanism(const char* mechanism) {
  using protocol::SaslHandshakeRequest;
  using protocol::SaslHandshakeResponse;
  SaslHandshakeRequest request;
  request.mechanism = mechanism;
  const protocol::ApiInfo* api = protocol::find_api(SaslHandshakeRequest::kMessage.api_key);
  const std::int16_t version = version_of(SaslHandshakeRequest::kMessage.api_key);
  if (version < 1) co_return broken("sasl.error.handshake_unsupported"_msg);
  Result<protocol::WireBytes> frame = protocol::request_frame(request, version, ++next_, options_.client_id);
  const Result<protocol::OpenedResponse> answer = co_await exchange(std::move(frame), api, version);
  if (!answer.ok()) co_return answer.error();
  const Result<SaslHandshakeResponse> body = protocol::decode<SaslHandshakeResponse>(answer.value().body, version, answer.value().frame.owner);
  if (!body.ok()) co_return body.error();
  const auto refused = static_cast<ErrorCode>(body.value().error_code);
  if (refused == ErrorCode::ILLEGAL_SASL_STATE) co_return Error{refused, "sasl.error.port_without_sasl"_msg};
  if (refused != ErrorCode::NONE)
    co_return Error{refused, Text::of("sasl.error.mechanism_not_enabled"_msg, request.mechanism, fmt::join(body.value().mechanisms, ", "))};
  co_return Done{};
}

asio::awaitable<Status> Connection::log_in() {
  const Login& login = *options_.security->login;
  if (login.by == Login::By::oauthbearer) co_return co_await log_in_with_token();
  const ScramHash hash = login.by == Login::By::scram_sha512 ? ScramHash::sha512 : ScramHash::sha256;
  const std::string mechanism = login.by == Login::By::plain ? "PLAIN" : std::string(name_of(hash));
  const Status agreed = co_await agree_on_mechanism(mechanism.c_str());
  if (!agreed.ok()) co_return agreed;

  if (login.by == Login::By::plain) {
    const std::string zero(1, '\0');
    const Result<std::string> taken = co_await authenticate(zero + login.user + zero + login.password);
    if (!taken.ok()) co_return taken.error();
    co_return Done{};
  }
  std::random_device chance;
  std::string nonce;
  for (int i = 0; i < 24; ++i) nonce += "abcdefghijklmnopqrstuvwxyz0123456789"[chance() % 36];
  ScramClient scram(hash, login.user, login.password, nonce);
  const Result<std::string> first = co_await authenticate(scram.first());
  if (!first.ok()) co_return first.error();
  const Result<std::string> proof = scram.final(first.value());
  if (!proof.ok()) co_return proof.error();
  const Result<std::string> last = co_await authenticate(proof.value());
  if (!last.ok()) co_return last.error();
  co_return scram.check(last.value());
}

asio::awaitable<Result<std::string>> Connection::authenticate(std::string token) {
  using protocol::SaslAuthenticateRequest;
  using protocol::SaslAuthenticateResponse;
  const protocol::ApiInfo* api = protocol::find_api(SaslAuthenticateRequest::kMessage.api_key);
  const std::int16_t version = version_of(SaslAuthenticateRequest::kMessage.api_key);
  if (version < 0) co_return unknown(*api);
  SaslAuthenticateRequest request;
  request.auth_bytes.data = std::move(token);
  const Clock::time_point sent_at = Clock::now();
  Result<protocol::WireBytes> frame = protocol::request_frame(request, version, ++next_, options_.client_id);
  const Result<protocol::OpenedResponse> answer = co_await exchange(std::move(frame), api, version);
  if (!answer.ok()) co_return answer.error();
  const Result<SaslAuthenticateResponse> body = protocol::decode<SaslAuthenticateResponse>(answer.value().body, version, answer.value().frame.owner);
  if (!body.ok()) co_return body.error();
  if (body.value().error_code != 0) {
    const auto code = static_cast<ErrorCode>(body.value().error_code);
    const std::string why = body.value().error_message.value_or("");
    co_return Error{code, Text::of("sasl.error.authentication_failed"_msg, why.empty() ? std::string(error_text(code)) : why)};
  }
  note_session(sent_at, body.value().session_lifetime_ms);
  co_return body.value().auth_bytes.data;
}

/// Whoever asks here names topics, and later versions of these want their ids (KIP-848).
static std::int16_t newest_by_name(const protocol::ApiInfo& api) {
  const bool of_offsets = api.key == protocol::ApiKey::offset_commit || api.key == protocol::ApiKey::offset_fetch;
  return of_offsets ? std::int16_t{9} : api.versions.to;
}

std::int16_t Connection::version_of(std::int16_t key) const {
  const protocol::ApiInfo* api = protocol::find_api(key);
  const auto served = served_.find(key);
  if (api == nullptr || served == served_.end()) return -1;
  const std::int16_t newest = std::min(newest_by_name(*api), served->second.to);
  return newest >= std::max(api->versions.from, served->second.from) ? newest : std::int16_t{-1};
}

std::int16_t Connection::newest_served(std::int16_t key) const {
  const auto served = served_.find(key);
  return served == served_.end() ? std::int16_t{-1} : served->second.to;
}

Error Connection::unknown(const protocol::ApiInfo& api) const {
  return {ErrorCode::UNSUPPORTED_VERSION, Text::of("attach.error.api_unsupported"_msg, shown(address_), api.name)};
}

Error Connection::too_late() const { return broken(Text::of("attach.error.timeout"_msg, options_.timeout_ms)); }

Error Connection::lost(const protocol::ApiInfo& api, const error_code& error, bool time_over) {
  const bool secure = stream_ && stream_->secure;
  close();
  if (time_over) return broken(Text::of("attach.error.request_timeout"_msg, api.name, options_.timeout_ms));
  const bool silent = error == asio::error::eof || error == asio::error::connection_reset || error == asio::ssl::error::stream_truncated;
  // With TLS 1.3, a server rejects a client certificate after the client has finished its handshake.
  if (secure && error.category() == asio::error::get_ssl_category()) return broken(tls_handshake_failure(stream_->secure->native_handle(), error, address_.host));
  if (!silent) return broken(error.message());
  const bool has_login = options_.security && options_.security->login;
  // A SASL port responds to ApiVersions from any client, and closes the connection at the first other request.
  if (!served_.empty() && !stream_->accepted && !has_login)
    return broken(Text::of("attach.error.closed_may_require_sasl"_msg, secure ? "SASL_SSL" : "SASL_PLAINTEXT"));
  if (api.key == protocol::ApiKey::sasl_authenticate) return broken("sasl.error.closed_during_authentication"_msg);
  if (!served_.empty()) return broken("attach.error.closed_by_broker"_msg);
  // What expects TLS or a login closes without a word.
  return broken(secure ? "attach.error.closed_without_response"_msg
                       : "attach.error.closed_may_require_tls"_msg);
}

asio::awaitable<Status> Connection::write(Result<protocol::WireBytes> frame, const protocol::ApiInfo* api) {
  // No response will tell whether the broker accepts this client, so a later disconnect says nothing about SASL.
  stream_->accepted = true;
  const Deadline deadline(stream_->socket, options_.timeout_ms);
  co_return co_await write(std::move(frame), api, deadline);
}

asio::awaitable<Status> Connection::write(Result<protocol::WireBytes> frame, const protocol::ApiInfo* api, const Deadline& deadline) {
  if (!frame.ok()) co_return frame.error();
  const std::string bytes = frame.value().flat();
  if (!reauthenticating_) ++asked_;
  auto [failed, count] = co_await stream_->write(bytes);
  if (failed) co_return lost(*api, failed, deadline.over());
  co_return Done{};
}

asio::awaitable<Result<protocol::OpenedResponse>> Connection::exchange(Result<protocol::WireBytes> frame, const protocol::ApiInfo* api, std::int16_t version) {
  // Whoever answers a byte at a time is not waited for without end.
  const Deadline deadline(stream_->socket, options_.timeout_ms);
  const Status written = co_await write(std::move(frame), api, deadline);
  if (!written.ok()) co_return written.error();
  Stream& s = *stream_;
  for (;;) {
    if (std::optional<protocol::Frame> whole = s.splitter.next()) {
      Result<protocol::OpenedResponse> answer = protocol::open_response(std::move(*whole), *api, version);
      if (api->key != protocol::ApiKey::api_versions) s.accepted = true;
      if (answer.ok() && answer.value().header.correlation_id == next_) co_return answer;
      close();
      co_return answer.ok() ? broken("attach.error.response_mismatch"_msg) : answer.error();
    }
    const auto room = s.splitter.room();
    const auto buffer = asio::buffer(room.data(), room.size());
    auto [failed, count] = co_await s.read_some(buffer);
    if (failed) co_return lost(*api, failed, deadline.over());
    const Status fine = s.splitter.filled(count);
    if (!fine.ok()) {
      close();
      co_return broken(fine.error().text);
    }
  }
}

}  // namespace hw::remote
