#include "core/remote/token_endpoint.h"

#include <algorithm>
#include <array>
#include <boost/asio/connect.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>
#include <boost/beast/http/write.hpp>
#include <memory>
#include <sstream>
#include <string_view>

#include "core/base/json.h"
#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/remote/coroutines.h"
#include "core/remote/scram.h"
#include "core/remote/tls_client.h"

namespace hw::remote {
namespace {

constexpr std::uint32_t kMaxTokenResponseBytes = 1U << 20U;

/// Encodes a form value. The characters in `keep` stay as they are.
std::string form_encode(std::string_view text, std::string_view keep = {}) {
  std::string out;
  for (const char c : text) {
    const bool plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
                       std::string_view("-._*").contains({&c, 1}) || keep.contains({&c, 1});
    out += plain ? std::string(1, c) : fmt::format("%{:02X}", static_cast<unsigned char>(c));
  }
  return out;
}

std::string basic_credentials(const TokenEndpoint& endpoint) {
  if (endpoint.urlencode) return to_base64(form_encode(endpoint.client_id) + ":" + form_encode(endpoint.client_secret));
  return to_base64(endpoint.client_id + ":" + endpoint.client_secret);
}

/// Beast throws if a field exceeds 64 KiB.
std::string format_token_request(const TokenEndpoint& endpoint) {
  std::string body = "grant_type=client_credentials";
  // By default Kafka sends the scope as it is written, so it may be encoded already.
  if (!endpoint.scope.empty()) body += "&scope=" + form_encode(endpoint.scope, endpoint.urlencode ? "" : "%+");
  std::string host = shown(endpoint.address);
  if (endpoint.address.port == (endpoint.tls ? 443 : 80)) host.erase(host.rfind(':'));
  namespace http = boost::beast::http;
  constexpr unsigned kHttp11 = 11;
  http::request<http::string_body> request(http::verb::post, endpoint.target, kHttp11, std::move(body));
  request.set(http::field::host, host);
  request.set(http::field::authorization, "Basic " + basic_credentials(endpoint));
  request.set(http::field::accept, "application/json");
  request.set(http::field::user_agent, "highwater");
  request.set(http::field::content_type, "application/x-www-form-urlencoded");
  request.prepare_payload();
  request.keep_alive(false);
  std::ostringstream bytes;
  bytes << request;
  return bytes.str();
}

/// The fields of an error response (RFC 6749, section 5.2). The rest of a body is never shown, because it may repeat the request.
std::string oauth_error_of(const TokenEndpoint& endpoint, const std::string& body) {
  nlohmann::json json = parse_json(body);
  if (!json.is_object() || !json["error"].is_string()) return {};
  std::string text = json["error"].get<std::string>();
  if (json["error_description"].is_string()) text += " (" + json["error_description"].get<std::string>() + ")";
  for (const std::string& secret : {basic_credentials(endpoint), endpoint.client_secret, form_encode(endpoint.client_secret)})
    text = hide_secret(text, secret);
  return sanitize_diagnostic(text);
}

/// One HTTP exchange. It uses only Beast's serializer and parser, because Beast's stream algorithms take long to compile.
class TokenRequest {
 public:
  explicit TokenRequest(const TokenEndpoint& endpoint) : endpoint_(endpoint) { begin_response(); }

  Result<BearerToken> run(const std::atomic<bool>& cancelled) {
    const auto deadline = std::chrono::steady_clock::now() + endpoint_.timeout;
    spawn(loop_.get_executor(), exchange());
    while (!status_ && !cancelled && std::chrono::steady_clock::now() < deadline) loop_.run_for(std::chrono::milliseconds(20));
    if (!status_) {
      // The coroutine must end before the members that it uses are destroyed.
      abandoned_ = true;
      boost::system::error_code ignored;
      stream_.socket.close(ignored);
      loop_.run();
      return token_error(Text::of("attach.error.timeout"_msg, endpoint_.timeout.count()));
    }
    if (!status_->ok()) return status_->error();
    const unsigned code = parser_->get().result_int();
    if (code != 200 && code != 201) {
      const std::string cause = oauth_error_of(endpoint_, parser_->get().body());
      const Text status = Text::of("sasl.token.http_status"_msg, code);
      return token_error(cause.empty() ? status : Text::of("{0}: {1}"_msg, status, cause));
    }
    const std::optional<BearerToken> token = parse_token_response(parser_->get().body());
    if (!token) return token_error("sasl.token.response_without_token"_msg);
    return *token;
  }

 private:
  using Parser = boost::beast::http::response_parser<boost::beast::http::string_body>;

  void begin_response() {
    parser_ = std::make_unique<Parser>();
    parser_->eager(true);
    parser_->header_limit(kMaxTokenResponseBytes);
    parser_->body_limit(kMaxTokenResponseBytes);
  }

  /// Any number of 1xx responses may precede the final one (RFC 9110, section 15.2). After 101, the rest is not HTTP.
  bool has_interim_response() const {
    return parser_->is_done() && parser_->get().result_int() / 100 == 1 && parser_->get().result_int() != 101;
  }

  boost::asio::awaitable<void> exchange() {
    Status status = co_await connect();
    if (status.ok() && endpoint_.tls) status = co_await stream_.start_tls(*endpoint_.tls, endpoint_.address.host);
    if (status.ok()) status = co_await send();
    while (status.ok() && !parser_->is_done()) status = co_await receive();
    status_ = status;
  }

  boost::asio::awaitable<Status> connect() {
    boost::asio::ip::tcp::resolver resolver(loop_);
    const std::string port = std::to_string(endpoint_.address.port);
    auto [unresolved, addresses] = co_await resolver.async_resolve(endpoint_.address.host, port, kAwait);
    if (unresolved || abandoned_) co_return token_error("attach.error.unknown_host"_msg);
    auto [error, address] = co_await boost::asio::async_connect(stream_.socket, addresses, kAwait);
    if (error) co_return token_error(error.message());
    co_return Done{};
  }

  boost::asio::awaitable<Status> send() {
    std::string request;
    try {
      request = format_token_request(endpoint_);
    } catch (const std::exception& too_long) {
      co_return token_error(too_long.what());
    }
    auto [error, count] = co_await stream_.write(request);
    if (error) co_return token_error(error.message());
    co_return Done{};
  }

  boost::asio::awaitable<Status> receive() {
    const auto buffer = boost::asio::buffer(block_.data(), block_.size());
    auto [error, count] = co_await stream_.read_some(buffer);
    const bool closed = error == boost::asio::error::eof || error == boost::asio::ssl::error::stream_truncated;
    if (error && !closed) co_return token_error(error.message());
    co_return parse(count, closed);
  }

  Status parse(std::size_t count, bool closed) {
    boost::system::error_code error;
    unparsed_.append(block_.data(), count);
    if (closed && !parser_->got_some()) return token_error("attach.error.closed_without_response"_msg);
    if (closed) parser_->put_eof(error);
    while (!error && !unparsed_.empty() && !parser_->is_done()) {
      unparsed_.erase(0, parser_->put(boost::asio::buffer(unparsed_), error));
      if (!error && has_interim_response()) begin_response();
    }
    const bool incomplete = error == boost::beast::http::error::need_more && unparsed_.size() <= kMaxTokenResponseBytes;
    if (error && !incomplete) return token_error(Text::of("sasl.token.invalid_http"_msg, error.message()));
    return Done{};
  }

  const TokenEndpoint& endpoint_;
  boost::asio::io_context loop_;
  ClientSocket stream_{loop_.get_executor()};
  std::array<char, 4096> block_{};
  std::string unparsed_;
  std::unique_ptr<Parser> parser_;
  /// It is set when the exchange has ended.
  std::optional<Status> status_;
  bool abandoned_ = false;
};

}  // namespace

Result<TokenEndpoint> parse_token_endpoint_url(const std::string& url) {
  const Error invalid = invalid_config("attach.config.invalid_token_url"_msg);
  const bool secure = to_lower(url).starts_with("https://");
  if (!secure && !to_lower(url).starts_with("http://")) return invalid;
  if (any_of(url, [](char c) { return c <= ' ' || c > '~'; })) return invalid;
  const std::string rest = url.substr(0, url.find('#')).substr(url.find("//") + 2);
  const std::size_t path = std::min(rest.find_first_of("/?"), rest.size());
  std::string authority = rest.substr(0, path);
  if (!authority.contains(':') || authority.ends_with(']')) authority += secure ? ":443" : ":80";
  const Result<Address> address = read_address(authority);
  if (!address.ok() || authority.contains('@')) return invalid;
  TokenEndpoint endpoint;
  endpoint.address = address.value();
  endpoint.target = rest.substr(path);
  if (!endpoint.target.starts_with('/')) endpoint.target.insert(0, 1, '/');
  if (secure) endpoint.tls.emplace();
  return endpoint;
}

Result<BearerToken> request_token(const TokenEndpoint& endpoint, const std::atomic<bool>& cancelled) {
  Result<BearerToken> token = TokenRequest(endpoint).run(cancelled);
  if (token.ok()) return token;
  return token_error(Text::of("sasl.token.endpoint_failed"_msg, shown(endpoint.address), token.error().text));
}

}  // namespace hw::remote
