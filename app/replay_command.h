// The options of `replay`, and what `report` and `shot` do with an incident. Main thread.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "app/program.h"
#include "core/replay/tool.h"

namespace hw::app {

void add_replay_options(CLI::App& command, replay::ToolOptions& options);
/// `window` may be null. Returns the exit status.
int run_replay(const replay::ToolOptions& options, Window* window);

/// If `out` is empty, the page is written beside the input.
int report_incident(const std::string& path, const std::string& out, const std::string& title);
/// Without `at`, the replay is just before its first failure.
/// `damage` receives what could not be read.
Result<std::unique_ptr<api::Host>> replay_host_at(const std::string& path, std::optional<Time> at, Texts& damage);

}  // namespace hw::app
