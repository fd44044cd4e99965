// Finds the file that a path leads to. Any thread.
#pragma once

#include <cstdint>
#include <filesystem>

namespace hw::os {

/// Whether the path has the form /dev/fd/N or /proc/PROCESS/fd/N. Its target is a regular file if the shell redirected it, but
/// must not be replaced.
bool names_descriptor(const std::filesystem::path& path);

/// Unlike std::filesystem::canonical, this also follows a link whose target does not exist yet. It stops at a descriptor, and
/// returns a link if the links form a loop.
std::filesystem::path follow_symbolic_links(std::filesystem::path path);

/// The size of a file that another process may be writing, or 0 if it cannot be read. std::filesystem::file_size reads the
/// directory, where NTFS updates the size only when the file is closed.
std::int64_t size_of_open_file(const std::filesystem::path& path);

}  // namespace hw::os
