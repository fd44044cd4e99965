// Finds the settings that a command accepts although the simulation does not use them.
#pragma once

#include <map>
#include <string>

#include "core/api/command.h"
#include "core/cluster/settings/rules.h"

namespace hw {

/// Each setting that the command sets, and whether it has an effect.
std::map<std::string, bool> setting_effects(const Command& command, const Preset& preset);
/// It is empty if all have an effect.
Text ignored_settings_warning(const Command& command, const Preset& preset);

}  // namespace hw
