// Reads a line of the console or of a file: one of Highwater's commands, one of Kafka's tools, or a line for the shell. Any thread.
#pragma once

#include <string_view>
#include <vector>

#include "core/api/command.h"
#include "core/base/result.h"
#include "core/console/tools/tool_call.h"

namespace hw::scenario {

/// Returns the line's commands, at least one, in the order of execution. A line for the shell becomes a cmd::Terminal.
/// An error names the word and the rule: "unknown word 'broke' after 'stop' (expected: broker N, all)".
Result<std::vector<Command>> parse_line(std::string_view line);

/// The same, but a line of several commands, such as `stop broker 1,2`, is an error.
Result<Command> parse_command(std::string_view line);

/// The same as parse_line(), for a line of a file. Another program's line that cannot run becomes a cmd::Terminal, which refuses it
/// in its turn, so only a mistake in one of Highwater's own commands is an error.
Result<std::vector<Command>> parse_file_line(std::string_view line);

/// Whether a cleaned line starts with a program's bare name, such as `make`, which does not resemble one of Highwater's commands.
bool names_other_program(const std::string& command);

/// The same as parse_line(), with the tool's options. It refuses what only a simulation's terminal can run.
Result<ToolCall> parse_tool_call(std::string_view line);

}  // namespace hw::scenario
