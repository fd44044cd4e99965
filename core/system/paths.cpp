#include "core/system/paths.h"

#include <algorithm>
#include <fstream>
#include <string>
#include <system_error>

namespace hw::os {

bool names_descriptor(const std::filesystem::path& path) {
  const std::string folder = path.parent_path().lexically_normal().string();
  return folder == "/dev/fd" || (folder.starts_with("/proc/") && folder.ends_with("/fd"));
}

std::filesystem::path follow_symbolic_links(std::filesystem::path path) {
  constexpr int kLinksMax = 40;  // Linux's own limit.
  std::error_code error;
  for (int i = 0; i < kLinksMax && !names_descriptor(path) && std::filesystem::is_symlink(path, error); ++i)
    path = path.parent_path() / std::filesystem::read_symlink(path, error);
  return path;
}

std::int64_t size_of_open_file(const std::filesystem::path& path) {
  return std::max<std::int64_t>(0, std::ifstream(path, std::ios::binary | std::ios::ate).tellg());
}

}  // namespace hw::os
