// Lets the window write files as the core does. Any thread.
#pragma once

#include <string>
#include <string_view>

#include "core/base/result.h"

namespace hw::api {

/// The file has either its old content or all of `bytes` afterwards. An error names the path and the cause.
Status write_output(const std::string& path, std::string_view bytes);

/// Finds a path that cannot be written before long work begins. It changes no file.
Status check_writable(const std::string& path);

}  // namespace hw::api
