// The programs that tutorials run besides the tools of tool_options.h.
#pragma once

#include <string>
#include <string_view>

namespace hw::scenario {

/// Whether a line that is no command of ours is meant for a shell.
bool is_shell_line(const std::string& line);
/// Whether the line of a Kafka tool has an operator or a %VARIABLE%, which would otherwise become part of an option's value.
bool tool_line_needs_shell(const std::string& line);

struct Equivalent {
  /// It is empty for a program that is not known.
  std::string sentence;
  /// The program only prepares or inspects a real installation, so the lab can go on without it.
  bool is_harmless = false;
};
/// For a program that is not simulated, by its tool_name(). Docker's subcommands are "docker-logs" and so on.
Equivalent equivalent_of(std::string_view program);

}  // namespace hw::scenario
