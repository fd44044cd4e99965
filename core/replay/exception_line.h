// Finds a Java exception in a line of a log, and makes its message safe to quote. Any thread.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace hw::replay {

/// The views point into the line.
struct ExceptionLine {
  /// What a container or a log pattern has put before it.
  std::string_view prefix;
  /// Its class and its message.
  std::string_view text;
  /// Of the exceptions in one stack trace, the last one with the highest rank says most about the cause.
  int rank = 0;
};

/// Finds "java.io.IOException: No space left on device", also after "Caused by: ". A stack frame is no exception.
std::optional<ExceptionLine> find_exception(std::string_view line);

/// Besides the secrets that have a name, it hides every value that a parser repeats, because that can be part of a password.
std::string quotable_cause(std::string_view text);

}  // namespace hw::replay
