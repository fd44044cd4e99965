// Any thread.
#pragma once

#include <string>

#include "core/base/strings.h"
#include "core/cluster/settings/former_rules.h"
#include "core/language/command_text.h"

namespace hw::scenario {

/// format_command for files that must run the same way in later releases: a `cluster` command also names the default preset.
inline std::string format_with_preset(const Command& command) {
  const auto* cluster = get_if<cmd::CreateCluster>(&command);
  if (cluster == nullptr) return format_command(command);
  const std::string text = format_command(command);
  const std::string named = " preset=" + cluster->preset;
  return text.contains(named) ? text : text + named;
}

/// The same for a scenario file, which has no header that names the release: the `cluster` command names its rules.
inline std::string format_with_rules(Command command) {
  if (auto* cluster = get_if<cmd::CreateCluster>(&command); cluster != nullptr && cluster->rules.empty())
    cluster->rules = kReleases.back();
  return format_with_preset(command);
}

}  // namespace hw::scenario
