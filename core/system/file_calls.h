// The operating system calls behind OutputFile. system.cpp defines them. Any thread.
#pragma once

#include <cstdio>
#include <string>

namespace hw::os {

/// Creates a file that must not exist yet. Returns null and sets errno on failure.
std::FILE* create_new_file(const std::string& path, bool owner_only);
/// Waits until the file's flushed content is on the disk. Returns false and sets errno on failure.
bool sync_file(std::FILE* file);
/// Makes a rename in this folder survive a power loss, where the file system supports that.
void sync_folder(const std::string& path);

}  // namespace hw::os
