// Restricts files that hold keys, passwords or logins to their owner. On Windows they keep the access rules of their folder. Any
// thread.
#pragma once

#include <string>

#include "core/base/result.h"

namespace hw::os {

/// Call this before writing a secret to `path`. A missing file is created empty with mode 0600. An existing file keeps its content
/// and loses the permissions of its group and of others. A device or a pipe, such as /dev/stdout, stays as it is. An error has the
/// operating system's text.
Status make_file_private(const std::string& path);

/// Creates the folder and its parents if they are missing, and restricts the folder itself to its owner. A shared folder that has
/// the sticky bit, such as /tmp, stays as it is. An error has the operating system's text.
Status make_folder_private(const std::string& path);

}  // namespace hw::os
