// A Kafka tool's command line: the parts that matter only on a real cluster, and the line that equals a command. Any thread.
#pragma once

#include <string>
#include <vector>

#include "core/api/command.h"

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

/// The command line of Kafka 4.1's tools (or of the system, for stopping processes) that does the same on a real cluster; empty
/// where there is none. What only a person can fill in stands in <>.
/// `bootstrap`: the address of a broker; empty: localhost:9092.
std::string tool_line(const Command& command, const std::string& bootstrap = {});
/// The same as tool_line() for the commands of one line. Several settings or reassignments become one call of the tool.
std::string tool_lines(const std::vector<Command>& line, const std::string& bootstrap = {});

}  // namespace hw::scenario
