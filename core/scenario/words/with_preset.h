// Any thread.
#pragma once

#include <string>

#include "core/scenario/words/command_text.h"

namespace hw::scenario {

/// format_command for files that must run the same way in later releases: a `cluster` command also names the default preset.
inline std::string format_with_preset(const Command& command) {
  const auto* cluster = get_if<cmd::CreateCluster>(&command);
  const bool omitted = cluster != nullptr && cluster->preset == cmd::kNewestPreset;
  return format_command(command) + (omitted ? " preset=" + cluster->preset : "");
}

}  // namespace hw::scenario
