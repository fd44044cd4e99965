// Parses the part of bash's syntax that Kafka tutorials use. Any other syntax is a Refusal (shell_limits.h).
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/console/shell/quote_scanner.h"

namespace hw::scenario::shell {

struct Pipeline;
using Script = std::vector<Pipeline>;

struct Redirection {
  /// It is "<", "<<<", "<<", ">", ">>", "2>", ">&" or "2>&".
  std::string sign;
  /// It keeps its quotes. For "<<", it is the whole here-document.
  std::string word;
};

struct Stage {
  enum class Kind : std::uint8_t { program, loop, group, subshell };
  Kind kind = Kind::program;
  /// They keep their quotes. Those of a loop are its variable and the values.
  std::vector<std::string> words;
  Script body;
  std::vector<Redirection> redirections;
};

struct Pipeline {
  std::vector<Stage> stages;
  /// It is ";", "&&", "||" or "&".
  std::string separator;
};

Script parse(std::string text);

/// The position after the escape, quoted text, substitution or placeholder that begins at `at`, or else after that byte.
/// `is_quoted` says that `text` is inside double quotes.
std::size_t end_of_part(std::string_view text, std::size_t at, bool is_quoted = false);

}  // namespace hw::scenario::shell
