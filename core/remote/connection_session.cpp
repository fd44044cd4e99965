// The parts of Connection that decide when the next request may be sent: quotas, SASL sessions and OAUTHBEARER tokens.
#include <algorithm>
#include <chrono>
#include <optional>
#include <string>
#include <utility>

#include "core/remote/connection.h"
#include "core/remote/coroutines.h"
#include "core/remote/token_source.h"

namespace hw::remote {
namespace {

/// A longer throttle is reported as an error, because a silent wait would look like a hang.
constexpr std::chrono::seconds kMaxThrottleWait{30};
/// Kafka does not let a connection re-authenticate twice within a second.
constexpr std::chrono::milliseconds kMinReauthenticationInterval{1050};
/// A wait notices close() and a new token within this time.
constexpr std::int64_t kSessionPollMs = 10;

Error closed_while_waiting() { return {ErrorCode::NETWORK_EXCEPTION, "attach.error.closed_before_request"_msg}; }

/// The client's first message, from RFC 7628, section 3.1.
std::string oauthbearer_message(const Login& login, const std::string& token) {
  std::string message = "n,,\001auth=Bearer " + token + '\001';
  for (const auto& [name, value] : login.extensions) message += fmt::format("{}={}\001", name, value);
  return message + '\001';
}

Error token_rejection(const BearerToken& token, const std::string& reason) {
  const bool expired = token.lifetime && token.lifetime->count() <= 0;
  const Text cause = Text::of(expired ? "sasl.token.rejected_expired"_msg : "sasl.token.rejected"_msg,
                              sanitize_diagnostic(hide_secret(reason, token.value)));
  return {ErrorCode::SASL_AUTHENTICATION_FAILED, Text::of("sasl.error.authentication_failed"_msg, cause)};
}

}  // namespace

void Connection::note_throttle(std::int32_t throttle_time_ms) {
  // ApiVersions v2 came with KIP-219. Older brokers delay the response themselves, so the time has already passed.
  if (throttle_time_ms <= 0 || newest_served(static_cast<std::int16_t>(protocol::ApiKey::api_versions)) < 2) return;
  throttled_until_ = std::max(throttled_until_, Clock::now() + std::chrono::milliseconds(throttle_time_ms));
}

void Connection::note_session(Clock::time_point start, std::int64_t lifetime_ms) {
  constexpr std::int64_t kYearMs = std::int64_t{365} * 24 * 3600 * 1000;
  reauthenticate_at_.reset();
  // Kafka's client also renews a session after 85% of its lifetime, at the earliest.
  if (lifetime_ms > 0) reauthenticate_at_ = start + std::chrono::milliseconds(std::min(lifetime_ms, kYearMs) * 85 / 100);
}

boost::asio::awaitable<Status> Connection::wait_until(Clock::time_point time) const {
  while (is_open() && Clock::now() < time) co_await pause(millis(kSessionPollMs));
  if (!is_open()) co_return closed_while_waiting();
  co_return Done{};
}

bool Connection::is_ready() const {
  const Clock::time_point now = Clock::now();
  return now >= throttled_until_ && (!reauthenticate_at_ || now < *reauthenticate_at_);
}

boost::asio::awaitable<Status> Connection::become_ready() {
  const auto throttle = std::chrono::ceil<std::chrono::seconds>(throttled_until_ - Clock::now());
  if (throttle > kMaxThrottleWait)
    co_return Error{ErrorCode::THROTTLING_QUOTA_EXCEEDED, Text::of("attach.error.throttled"_msg, throttle.count())};
  Status status = co_await wait_until(throttled_until_);
  if (!status.ok() || is_ready()) co_return status;
  if (reauthenticated_at_) status = co_await wait_until(*reauthenticated_at_ + kMinReauthenticationInterval);
  if (!status.ok()) co_return status;
  // Callers compare asked() to learn whether their own request was sent, so these requests do not count.
  reauthenticating_ = true;
  status = co_await log_in();
  reauthenticating_ = false;
  reauthenticated_at_ = Clock::now();
  co_return status;
}

boost::asio::awaitable<Status> Connection::log_in_with_token() {
  const Login& login = *options_.security->login;
  std::optional<Result<BearerToken>> polled = login.tokens->poll();
  while (!polled) {
    co_await pause(millis(kSessionPollMs));
    if (!is_open()) co_return closed_while_waiting();
    polled = login.tokens->poll();
  }
  if (!polled->ok()) co_return polled->error();
  const BearerToken& token = polled->value();
  const Status agreed = co_await agree_on_mechanism("OAUTHBEARER");
  if (!agreed.ok()) co_return agreed;
  std::string message = oauthbearer_message(login, token.value);
  const Result<std::string> response = co_await authenticate(std::move(message));
  if (response.ok() && response.value().empty()) co_return Done{};
  if (!response.ok() && response.error().code != ErrorCode::SASL_AUTHENTICATION_FAILED) co_return response.error();
  login.tokens->reject(token.value);
  if (!response.ok()) {
    const std::string& text = response.error().text.english();
    if (!text.contains(token.value)) co_return response.error();
    co_return Error{ErrorCode::SASL_AUTHENTICATION_FAILED, hide_secret(text, token.value)};
  }
  // A response that is not empty describes an error. The client acknowledges it, and the broker then ends the exchange.
  std::string acknowledgement(1, '\001');
  [[maybe_unused]] const Result<std::string> ended = co_await authenticate(std::move(acknowledgement));
  co_return token_rejection(token, response.value());
}

}  // namespace hw::remote
