// Turns what people type, paste and pipe into plain command lines. Any thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/decode.h"
#include "core/console/paste/open_syntax.h"

namespace hw {

/// Removes ANSI escapes, a log timestamp, a shell prompt and the blanks at both ends. Outside ASCII quotes, it replaces Unicode
/// spaces, fullwidth forms, smart quotes and typographic dashes with ASCII. Redact secrets only after this step, because it can
/// turn text into a setting. What a shell line prints, and all of its lines after the first, stay as they are.
std::string clean_command(std::string_view line);
/// The same for the value of a command line option, in which `key=value` is no assignment of a shell.
std::string clean_option_value(std::string_view value);

/// The text before a # that starts a word outside quotes, or all of it.
std::string_view without_comment(std::string_view command);

/// Whether a cleaned line ends with a continuation character: \ (sh), ^ (cmd.exe) or ` (PowerShell). In Highwater's own commands
/// it counts only after a blank, because a name may end with it.
bool is_continued(std::string_view command);

/// Whether the first line of a command begins a here-document, whatever its program is.
bool has_here_document(const std::string& command);

/// The text in double quotes, as both a shell and our commands read it.
std::string double_quoted(std::string_view text);

/// A sentence that says what a command from CommandJoiner::finish() still lacks. It is empty for a complete command.
std::string awaited_input(const std::string& command);

/// Whether a comment is a command of Kafka or docker, so that its # may be the prompt of a root shell.
bool is_commented_command(std::string_view comment);

/// Whether the command starts a console producer that reads the next lines.
bool opens_producer_prompt(const std::string& command);

/// Joins continued lines. A command that breaks off keeps its continuation character, so the parser refuses it.
/// From the start of a console producer to ^C, a line is a record, and becomes `terminal ">TEXT"`. The exceptions are the lines
/// that a tutorial types in a second terminal: those with a shell prompt, Kafka's tools, docker and sleep.
/// If the records begin a shell's block, those lines become `terminal "COMMAND"`, so that the terminal can rejoin the block when
/// the producer was refused.
/// A command after ^C in the same line is returned as "^C COMMAND".
class CommandJoiner {
 public:
  explicit CommandJoiner(bool at_prompt = false) : at_prompt_(at_prompt) {}
  bool at_prompt() const { return at_prompt_; }
  bool is_in_block() const { return is_in_block_; }
  /// Returns the cleaned command that `line` completes. It is empty for a blank line and for a Markdown fence.
  /// With `is_command`, the line is no record.
  std::optional<std::string> add(std::string_view line, bool is_command = false);
  /// Returns the command that is still waiting for its next line, if any.
  std::optional<std::string> finish();

 private:
  std::optional<std::string> begin_command(std::string_view line, bool is_command);
  std::optional<std::string> join(std::string_view line);
  std::optional<std::string> continue_script(std::string_view line);
  void follow_block(const std::string& line);

  bool at_prompt_;
  bool is_after_interrupt_ = false;
  bool has_prompt_ = false;      // The command's first line has one, so a "> " before its next lines is one too.
  std::size_t indentation_ = 0;  // Of the command's first line.
  OpenSyntax open_;
  std::string script_;   // An open shell line.
  std::string pending_;  // Ends with the continuation character.
  bool is_tool_ = false;
  OpenSyntax block_;          // What the lines at the prompt have opened, if the producer was refused and they are no records.
  bool is_in_block_ = false;  // That is a loop, a group or a here-document, and not just a text with a quote.
};

/// Splits a stream of text with any line ends into cleaned commands, and skips empty ones.
class CommandStream {
 public:
  explicit CommandStream(bool at_prompt = false) : joiner_(at_prompt) {}
  /// Returns the commands that `bytes` complete.
  std::vector<std::string> feed(std::string_view bytes);
  /// Returns what is left at the end of the stream.
  std::vector<std::string> finish();

 private:
  std::vector<std::string> split(std::string_view bytes, bool is_last);

  TextDecoder decoder_;
  std::string line_;
  bool after_carriage_return_ = false;
  CommandJoiner joiner_;
};

}  // namespace hw
