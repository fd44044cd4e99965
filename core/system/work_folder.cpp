#include "core/system/work_folder.h"

#include <fmt/format.h>

#include <cerrno>
#include <filesystem>
#include <string_view>
#include <system_error>

#include "core/system/system.h"

namespace hw::os {
namespace {

constexpr std::string_view kWorkFolderPrefix = "highwater-work-";
constexpr const char* kLockFile = "/in-use";
/// It is created after the lock is taken, so that a sweep never takes the lock of a folder that is just being made.
constexpr const char* kLockedMark = "/was-locked";

void delete_abandoned_folders(const std::filesystem::path& parent) {
  std::error_code ignored;
  std::error_code failed;
  for (std::filesystem::directory_iterator entry(parent, failed), end; !failed && entry != end; entry.increment(failed)) {
    const std::string path = entry->path().string();
    if (!entry->path().filename().string().starts_with(kWorkFolderPrefix)) continue;
    const int held = std::filesystem::exists(path + kLockedMark, ignored) ? lock(path + kLockFile, false) : -1;
    if (held < 0) continue;
    unlock(held);
    std::filesystem::remove_all(path, ignored);
  }
}

}  // namespace

Result<WorkFolder> WorkFolder::make_temporary() {
  const auto cannot = [](const std::string& where, const std::string& why) {
    return Error{ErrorCode::INVALID_REQUEST, fmt::format("{}: {}", where, why)};
  };
  std::error_code error;
  const std::filesystem::path parent = std::filesystem::temp_directory_path(error);
  if (error) return cannot("TMPDIR", error.message());
  delete_abandoned_folders(parent);
  const Result<std::string> made = make_folder((parent / kWorkFolderPrefix).string());
  if (!made.ok()) return cannot(parent.string(), made.error().text);
  const int held = lock(made.value() + kLockFile, true);
  if (held < 0) return cannot(made.value(), std::generic_category().message(errno));
  WorkFolder folder(made.value(), held);
  std::filesystem::create_directory(made.value() + kLockedMark, error);
  if (error) return cannot(made.value(), error.message());
  return folder;
}

WorkFolder::WorkFolder(WorkFolder&& other) noexcept : path_(std::move(other.path_)), lock_(std::exchange(other.lock_, -1)) {}

WorkFolder::~WorkFolder() {
  if (lock_ < 0) return;
  std::error_code ignored;
  // Windows cannot delete an open file.
  unlock(lock_);
  std::filesystem::remove_all(path_, ignored);
}

}  // namespace hw::os
