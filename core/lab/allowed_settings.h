// Decides which settings may reach the lab's brokers. A scenario file, a lesson or a link can come from anyone, and a real broker
// opens the ports, writes to the directories and loads the classes that its settings name. Any thread.
#pragma once

#include "core/api/command.h"
#include "core/base/result.h"

namespace hw::lab {

/// Refuses a command that has a broker, topic or group setting, or a rack name, that the simulation does not know or that could
/// reach outside the lab. The error names the setting and never repeats its value, which may be a password. Kafka itself checks
/// whether an allowed value is valid.
Status check_allowed_settings(const Command& command);

}  // namespace hw::lab
