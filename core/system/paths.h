// Finds the file that a path leads to. Any thread.
#pragma once

#include <filesystem>

namespace hw::os {

/// Whether the path has the form /dev/fd/N or /proc/PROCESS/fd/N. Its target is a regular file if the shell redirected it, but
/// must not be replaced.
bool names_descriptor(const std::filesystem::path& path);

/// Unlike std::filesystem::canonical, this also follows a link whose target does not exist yet. It stops at a descriptor, and
/// returns a link if the links form a loop.
std::filesystem::path follow_symbolic_links(std::filesystem::path path);

}  // namespace hw::os
