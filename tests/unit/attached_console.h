// Types lines into an attached cluster's console and waits for the results.
#pragma once

#include <gtest/gtest.h>

#include <chrono>
#include <optional>
#include <sstream>
#include <string>
#include <thread>

#include "core/api/host.h"

namespace hw::tests {

/// Returns false if `condition` does not hold within two minutes.
template <class F>
bool wait_until(F condition) {
  const auto limit = std::chrono::steady_clock::now() + std::chrono::minutes(2);
  while (!condition()) {
    if (std::chrono::steady_clock::now() > limit) return false;
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  return true;
}

inline api::CommandResult enter(api::Host& host, const std::string& line) {
  const api::CommandId id = host.submit_line(line);
  std::optional<api::CommandResult> out;
  const bool answered = wait_until([&] {
    for (const api::CommandResult& result : host.take_results()) {
      if (result.id == id) out = result;
    }
    return out.has_value();
  });
  EXPECT_TRUE(answered) << line;
  return out.value_or(api::CommandResult{});
}

/// The output of a line that must succeed.
inline std::string output_of(api::Host& host, const std::string& line) {
  const api::CommandResult result = enter(host, line);
  EXPECT_TRUE(result.ok) << line << ": " << result.error;
  return result.output;
}

/// The error of a line that must fail.
inline std::string error_of(api::Host& host, const std::string& line) {
  const api::CommandResult result = enter(host, line);
  EXPECT_FALSE(result.ok) << line << ": " << result.output;
  return result.error.english();
}

inline bool prints_eventually(api::Host& host, const std::string& line, const std::string& part) {
  return wait_until([&] { return enter(host, line).output.contains(part); });
}

/// `text` with one blank between its words, for comparing tables.
inline std::string single_spaced(const std::string& text) {
  std::istringstream words(text);
  std::string out;
  for (std::string word; words >> word;) out += (out.empty() ? "" : " ") + word;
  return out;
}

}  // namespace hw::tests
