// A line of commands on its way to a real cluster: its text without secrets, and the check that it names this cluster. Any thread.
#pragma once

#include <string>
#include <vector>

#include "core/api/command.h"
#include "core/base/result.h"
#include "core/console/tools/tool_call.h"
#include "core/remote/address.h"
#include "core/scenario/session/session.h"

namespace hw::attach {

struct ConsoleLine {
  /// What results, events and the history file show. It holds no secret.
  std::string text;
  /// All commands have the same type. They hold the real values, which may go only to the cluster.
  std::vector<Command> commands;
  scenario::PastedOptions options;
};

/// Parses a typed or pasted line. An error holds no secret.
Result<ConsoleLine> read_console_line(const std::string& typed);
ConsoleLine console_line_of(std::vector<Command> commands);

/// Returns `command` with each secret value replaced by kHiddenValue.
Command without_secrets(Command command);
/// Hides the secret values of `commands` in `text`. Kafka quotes a value when it rejects it.
Text without_secrets(const Text& text, const std::vector<Command>& commands);
scenario::Answer without_secrets(scenario::Answer answer, const std::vector<Command>& commands);

/// Fails unless each --bootstrap-server of `line` is one of `addresses`. It compares text, and neither resolves nor connects: a
/// pasted line may name any host.
Status check_bootstrap_servers(const ConsoleLine& line, const std::vector<remote::Address>& addresses,
                               const std::string& cluster_name);

}  // namespace hw::attach
