// The parts of a Kafka tool's command line that matter only on a real cluster. Any thread.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/api/command.h"
#include "core/base/result.h"

namespace hw::scenario {

/// The options of a pasted line that its commands do not hold. A line in Highwater's own language has none.
struct PastedOptions {
  /// Every entry of every --bootstrap-server, as written.
  std::vector<std::string> bootstrap_servers;
  /// With --additional, a reassignment may start while another is in progress.
  bool additional = false;
  /// The reassignment plan names a log directory other than "any".
  bool moves_log_dirs = false;
  /// The options that the line's commands have no use for.
  std::vector<std::string> unused;
  /// A simulation runs the line as a cmd::Terminal, which knows files, variables and further options.
  bool needs_terminal = false;
};

struct ToolCall {
  std::vector<Command> commands;
  PastedOptions options;
};

/// The same as parse_line(), with the tool's options. It refuses what only a simulation's terminal can run.
Result<ToolCall> parse_tool_call(std::string_view line);

/// The same as tool_line() for the commands of one line. Several settings or reassignments become one call of the tool.
std::string tool_lines(const std::vector<Command>& line, const std::string& bootstrap = {});

}  // namespace hw::scenario
