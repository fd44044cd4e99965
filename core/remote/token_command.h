// Runs the command of --token-command. Any thread.
#pragma once

#include <atomic>
#include <chrono>
#include <string>

#include "core/base/result.h"
#include "core/remote/token.h"

namespace hw::remote {

inline constexpr std::chrono::seconds kTokenCommandTimeout{30};

/// Runs `command` in the system's shell, without input, and blocks until it exits. Its standard output must be one token or an
/// OAuth token response. Errors quote neither the command nor its standard output, because both can hold secrets.
Result<BearerToken> run_token_command(const std::string& command, std::chrono::milliseconds timeout,
                                      const std::atomic<bool>& cancelled);

}  // namespace hw::remote
