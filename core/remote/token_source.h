// Caches the OAUTHBEARER token that all connections to a cluster share. Any thread.
#pragma once

#include <atomic>
#include <chrono>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <utility>

#include "core/base/result.h"
#include "core/remote/token.h"

namespace hw::remote {

/// Gets a new token. It runs on a thread of its own and may block, but must return soon after `cancelled` becomes true.
using TokenRetriever = std::function<Result<BearerToken>(const std::atomic<bool>& cancelled)>;

class TokenSource {
 public:
  using Clock = std::chrono::steady_clock;

  explicit TokenSource(TokenRetriever retriever) : retriever_(std::move(retriever)) {}
  /// Cancels a retrieval that is in progress.
  ~TokenSource();
  TokenSource(const TokenSource&) = delete;
  TokenSource& operator=(const TokenSource&) = delete;

  /// Never blocks. Returns nothing while a token is being retrieved, and the caller then polls again.
  ///
  /// A token is replaced after 80% of its lifetime, or after a minute if that is unknown. A failed retrieval is retried after 1 s,
  /// and the delay doubles up to 30 s. Meanwhile the result is the previous token if it is still valid, and otherwise the error.
  std::optional<Result<BearerToken>> poll(Clock::time_point now = Clock::now());

  /// Reports that a broker rejected `token`. It is replaced once it is 5 s old, so a broker that rejects every token cannot cause
  /// a flood of retrievals.
  void reject(const std::string& token);

 private:
  void store(Result<BearerToken> result, Clock::time_point now);

  const TokenRetriever retriever_;
  std::atomic<bool> cancelled_ = false;
  std::mutex mutex_;
  /// It is joinable from the start of a retrieval until poll() has seen the result.
  std::thread worker_;
  std::optional<Result<BearerToken>> retrieved_;
  /// How long the latest retrieval took.
  Clock::duration retrieval_time_{};
  Clock::time_point started_at_;
  std::optional<BearerToken> token_;
  Clock::time_point token_at_;
  /// It is set if the latest retrieval failed.
  std::optional<Error> error_;
  std::optional<Clock::time_point> refresh_at_;
  std::chrono::seconds backoff_{0};
};

}  // namespace hw::remote
