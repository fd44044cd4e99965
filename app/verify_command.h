// The options of `verify`. Main thread.
#pragma once

#include "app/program.h"
#include "core/verify/tool.h"

namespace hw::app {

void add_verify_options(CLI::App& command, verify::ToolOptions& options);
/// Takes the words after `verify ... --` exactly as they are, because the option parser would interpret some. Returns the number of
/// arguments that are left for it.
int take_verified_command(int argc, char** argv, verify::ToolOptions& options);

}  // namespace hw::app
