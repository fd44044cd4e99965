// The text forms of a Host's commands, without their secrets. Any thread.
#pragma once

#include <string>
#include <vector>

#include "core/api/host.h"

namespace hw::scenario {

/// The command as the console and scenario files have it.
std::string command_text(const api::Host& host, const Command& command);
/// The command lines of Kafka's tools that do the same as one console line, or nothing. An empty `bootstrap` gives Kafka's default.
std::string tool_lines(const api::Host& host, const std::vector<Command>& line, const std::string& bootstrap);

}  // namespace hw::scenario
