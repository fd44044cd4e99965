#include "core/remote/token_source.h"

#include <algorithm>

namespace hw::remote {
namespace {

constexpr std::chrono::seconds kMinTokenRefresh{1};
constexpr std::chrono::seconds kMaxTokenBackoff{30};
constexpr std::chrono::seconds kUnknownLifetimeRefresh{60};
constexpr std::chrono::seconds kRejectedTokenRefresh{5};

}  // namespace

TokenSource::~TokenSource() {
  cancelled_ = true;
  if (worker_.joinable()) worker_.join();
}

std::optional<Result<BearerToken>> TokenSource::poll(Clock::time_point now) {
  const std::lock_guard lock(mutex_);
  if (worker_.joinable()) {
    if (!retrieved_) return std::nullopt;
    worker_.join();
    // The caller that started the retrieval may have given up long ago, so the token's age counts from its arrival.
    store(std::move(*retrieved_), started_at_ + retrieval_time_);
    retrieved_.reset();
  }
  if (!refresh_at_ || now >= *refresh_at_) {
    started_at_ = now;
    worker_ = std::thread([this] {
      const Clock::time_point start = Clock::now();
      Result<BearerToken> result = retriever_(cancelled_);
      const std::lock_guard result_lock(mutex_);
      retrieved_ = std::move(result);
      retrieval_time_ = Clock::now() - start;
    });
    return std::nullopt;
  }
  const bool still_valid = token_ && token_->lifetime && now < token_at_ + *token_->lifetime;
  if (error_ && !still_valid) return *error_;
  return *token_;
}

void TokenSource::store(Result<BearerToken> result, Clock::time_point now) {
  if (!result.ok()) {
    error_ = result.error();
    backoff_ = std::clamp(backoff_ * 2, kMinTokenRefresh, kMaxTokenBackoff);
    refresh_at_ = now + backoff_;
    return;
  }
  error_.reset();
  token_ = std::move(result.value());
  token_at_ = now;
  const std::optional<std::chrono::milliseconds> lifetime = token_->lifetime;
  // A token that looks expired is still used, because this machine's clock may be wrong. It is replaced with the same backoff.
  const bool expired = lifetime && lifetime->count() <= 0;
  backoff_ = expired ? std::clamp(backoff_ * 2, kMinTokenRefresh, kMaxTokenBackoff) : std::chrono::seconds(0);
  const std::chrono::milliseconds useful = lifetime ? *lifetime * 4 / 5 : kUnknownLifetimeRefresh;
  refresh_at_ = now + std::max<std::chrono::milliseconds>({useful, backoff_, kMinTokenRefresh});
}

void TokenSource::reject(const std::string& token) {
  const std::lock_guard lock(mutex_);
  if (!token_ || token_->value != token) return;
  if (error_) {
    token_.reset();
  } else {
    refresh_at_ = std::min(*refresh_at_, token_at_ + kRejectedTokenRefresh);
  }
}

}  // namespace hw::remote
