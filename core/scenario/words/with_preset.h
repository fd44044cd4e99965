// Any thread.
#pragma once

#include <string>

#include "core/base/strings.h"
#include "core/scenario/words/command_text.h"

namespace hw::scenario {

/// format_command for files that must run the same way in later releases: a `cluster` command also names the default preset.
inline std::string format_with_preset(const Command& command) {
  const auto* cluster = get_if<cmd::CreateCluster>(&command);
  if (cluster == nullptr) return format_command(command);
  const std::string text = format_command(command);
  const std::string named = " preset=" + cluster->preset;
  return has_substring(text, named) ? text : text + named;
}

}  // namespace hw::scenario
