#include "core/lab/work_folder.h"

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <utility>

#include <fmt/format.h>

#include "core/system/system.h"

namespace hw::lab {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kBegin = "highwater-lab-";
constexpr const char* kLock = "/in-use";

void sweep(const fs::path& among) {
  std::error_code ignored;
  for (const fs::directory_entry& entry : fs::directory_iterator(among, ignored)) {
    const std::string path = entry.path().string();
    if (!entry.path().filename().string().starts_with(kBegin)) continue;
    const int held = os::lock(path + kLock, false);
    if (held < 0) continue;
    os::unlock(held);
    fs::remove_all(path, ignored);
  }
}

}  // namespace

Result<WorkFolder> WorkFolder::make(const std::string& path) {
  std::error_code error;
  const auto cannot = [](const std::string& where, const std::string& why) { return Error{ErrorCode::INVALID_REQUEST, fmt::format("{}: {}", where, why)}; };
  if (!path.empty()) {
    fs::create_directories(path, error);
    if (error) return cannot(path, error.message());
    if (!fs::is_empty(path, error) || error) return cannot(path, "the directory must be empty, because the brokers write their data there");
    return WorkFolder(fs::absolute(path).string(), -1);
  }
  const fs::path among = fs::temp_directory_path(error);
  if (error) return cannot("TMPDIR", error.message());
  sweep(among);
  const Result<std::string> made = os::make_folder((among / kBegin).string());
  if (!made.ok()) return cannot(among.string(), made.error().text);
  const int held = os::lock(made.value() + kLock, true);
  if (held < 0) return cannot(made.value(), std::strerror(errno));
  return WorkFolder(made.value(), held);
}

WorkFolder::WorkFolder(WorkFolder&& other) noexcept : path_(std::move(other.path_)), lock_(std::exchange(other.lock_, -1)) {}

WorkFolder::~WorkFolder() {
  if (lock_ < 0) return;
  std::error_code ignored;
  // Windows cannot delete an open file.
  os::unlock(lock_);
  fs::remove_all(path_, ignored);
}

}  // namespace hw::lab
