// Turns what people type, paste and pipe into plain command lines. Any thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/encoding.h"

namespace hw {

/// Removes ANSI escapes, a log timestamp, a shell prompt and the blanks at both ends. Outside ASCII quotes, it replaces Unicode
/// spaces, fullwidth forms, smart quotes and typographic dashes with ASCII. Redact secrets only after this step, because it can
/// turn text into a setting.
std::string clean_command(std::string_view line);

/// The text before a # that starts a word outside quotes, or all of it.
std::string_view without_comment(std::string_view command);

/// Whether clean_command() may replace or remove this character outside quotes.
bool is_replaced_in_commands(std::uint32_t code_point);

/// Whether a cleaned line ends with a continuation character: \ (sh), ^ (cmd.exe) or ` (PowerShell). In Highwater's own commands
/// it counts only after a blank, because a name may end with it.
bool is_continued(std::string_view command);

/// Joins continued lines. A command that breaks off keeps its continuation character, so the parser refuses it.
class CommandJoiner {
 public:
  /// Returns the cleaned command that `line` completes. It is empty for a blank line and for a Markdown fence.
  std::optional<std::string> add(std::string_view line);
  /// Returns the command that is still waiting for its next line, if any.
  std::optional<std::string> finish();

 private:
  std::string pending_;  // Ends with the continuation character.
  bool is_tool_ = false;
};

/// Splits a stream of UTF-8 or UTF-16 with any line ends into cleaned commands, and skips empty ones.
class CommandStream {
 public:
  /// Returns the commands that `bytes` complete.
  std::vector<std::string> feed(std::string_view bytes);
  /// Returns what is left at the end of the stream.
  std::vector<std::string> finish();

 private:
  void end_line(std::vector<std::string>& commands);

  std::optional<TextEncoding> encoding_;
  std::string line_;  // Not decoded yet.
  bool after_carriage_return_ = false;
  CommandJoiner joiner_;
};

}  // namespace hw
