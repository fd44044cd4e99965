// The variables and files of the console's shell. A value.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>

namespace hw::scenario {

/// What the lines of a terminal share. Like a shell, it is outside the cluster, so it is neither rewound nor saved.
struct TerminalState {
  std::map<std::string, std::string> variables;
  std::map<std::string, std::string> files;  // By Run::full_path().
  std::set<std::string> exported;
  std::set<std::string> windows_variables;  // Those that cmd.exe's `set` has assigned.
  std::size_t stored_bytes = 0;             // Of the variables and files together.
  int exit_status = 0;
  std::uint32_t random = 1;
  std::string advice;  // The notes and refusals of the last line that was not a record.
  /// A console producer did not start, so the lines that were taken for its records are commands.
  bool is_prompt_missing = false;
  /// Those of these lines that do not make a whole command yet.
  std::string unfinished_lines;
  std::int64_t interrupts = 0;
  std::int64_t next_text = 0;               // The first PrintedText that no answer has included.
  std::set<std::int64_t> redirected_tools;  // They run in the background, and their output does not belong on the console.
};

}  // namespace hw::scenario
