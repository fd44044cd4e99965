// Checks, before a command writes anything, that its outputs destroy nothing of the user's. Any thread.
#pragma once

#include <string>
#include <vector>

#include "core/base/result.h"

namespace hw::scenario {

struct OutputPath {
  std::string option;        // For the error, such as "--out".
  std::string path;          // Empty if the option was not given.
  bool is_scenario = false;  // Only then may it replace a scenario.
};

/// Refuses an output that is one of the inputs or another output. It compares files, so links and other spellings count. The input
/// "-" is standard input. Devices and pipes never conflict.
///
/// It also refuses to replace a scenario or a session with another kind of file. In `play --junit *.hw`, the shell makes the first
/// scenario the value of the option, so that file is not among the inputs.
Status check_outputs(const std::vector<OutputPath>& outputs, const std::vector<std::string>& inputs);

/// Whether the path leads to a regular file that has content. A descriptor such as /dev/stdout never does.
bool has_content(const std::string& path);

/// Whether the path leads to an existing scenario, by its extension or by its content.
bool is_scenario_file(const std::string& path);

}  // namespace hw::scenario
