// The operating system calls behind OutputFile. system.cpp and system_windows.cpp define them. Any thread.
#pragma once

#include <cstdio>
#include <string>

namespace hw::os {

/// On Windows, a rename fails while a virus scanner or an indexer has the new file open.
#if defined(_WIN32)
inline constexpr int kRenameRetries = 40;
#else
inline constexpr int kRenameRetries = 0;
#endif

/// Creates a file that must not exist yet. Returns null and sets errno on failure.
std::FILE* create_new_file(const std::string& path, bool owner_only);
/// Creates a file in the folder that disappears with the process, unless name_file() is called. Returns null if the system or the
/// file system cannot do that.
std::FILE* create_unnamed_file(const std::string& folder, bool owner_only);
/// The path must not exist yet. Returns false and sets errno on failure.
bool name_file(std::FILE* unnamed, const std::string& path);
/// Writes to an open descriptor, at the position that it shares with other writers. Returns null and sets errno on failure.
std::FILE* open_descriptor(int descriptor);
/// Gives the file the owner and the group of `original`, as far as this user may, and optionally its mode.
void copy_attributes(const std::string& original, std::FILE* file, bool with_mode);
/// Takes the write permission from the group and from others.
void restrict_writing_to_owner(std::FILE* file);
/// Waits until the file's flushed content is on the disk. Returns false and sets errno on failure.
bool sync_file(std::FILE* file);
/// Makes a rename in this folder survive a power loss, where the file system supports that.
void sync_folder(const std::string& path);
/// From now on, a write to a closed pipe fails instead of ending the process. Child processes do not inherit this.
void survive_closed_pipes();

}  // namespace hw::os
