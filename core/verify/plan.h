// Turns the options of `verify` into its faults and its cluster. Every error names the option. Any thread.
#pragma once

#include <string>
#include <vector>

#include "core/verify/run.h"
#include "core/verify/tool.h"

namespace hw::verify {

/// The broker settings that `verify` shortens and `--set` does not name, as key=value.
std::vector<std::string> shortened_settings(const ToolOptions& options);
/// The built-in faults and the user's, after `--only` and `--skip`. The baseline is always first.
Result<std::vector<FaultScript>> chosen_faults(const ToolOptions& options);
Result<RunPlan> plan_of(const ToolOptions& options);
/// The command line that runs this fault alone.
std::string repeat_command(const ToolOptions& options, const FaultScript& fault);
std::string shell_line_of(const std::vector<std::string>& words);

}  // namespace hw::verify
