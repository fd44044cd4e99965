// Checks, before a command writes anything, that its outputs destroy nothing of the user's. Any thread.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/result.h"

namespace hw::scenario {

enum class OutputKind : std::uint8_t {
  scenario,
  saved_replay,
  html,
  png,
  svg,
  gif,
  junit,
  reassignment_plan,
  certificate,
  key_and_certificate,
  client_properties,
  ready_file,
  /// The user has confirmed the replacement in a save dialog, so the old content does not matter.
  confirmed,
};

struct OutputPath {
  std::string option;  // For the error, such as "--out".
  std::string path;    // Empty if the option was not given.
  OutputKind kind;
};

/// Refuses an output that is one of the inputs or another output. It compares files, so links and other spellings count. The input
/// "-" is standard input. Devices and pipes never conflict.
///
/// It also refuses to replace a file that has content of another kind, whatever its name. In `replay --report *.log`, the shell
/// makes the first log the value of the option, so that file is not among the inputs.
Status check_outputs(const std::vector<OutputPath>& outputs, const std::vector<std::string>& inputs);

/// Whether the path leads to a regular file that has content. A descriptor such as /dev/stdout never does.
bool has_content(const std::string& path);

}  // namespace hw::scenario
