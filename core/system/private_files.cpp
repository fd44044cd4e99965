#include "core/system/private_files.h"

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <system_error>

#include "core/system/file_calls.h"
#include "core/system/paths.h"

namespace hw::os {
namespace {

Status restrict_to_owner(const std::string& path, std::filesystem::perms current) {
  using std::filesystem::perms;
  const perms restricted = current & perms::owner_all;
  std::error_code error;
  if (restricted != current) std::filesystem::permissions(path, restricted, error);
  if (error) return Error{ErrorCode::INVALID_REQUEST, error.message()};
  return Done{};
}

Status create_private(const std::string& path) {
  std::FILE* file = create_new_file(follow_symbolic_links(path).string(), true);
  // Another window may have created it meanwhile.
  if (file == nullptr && errno != EEXIST) return Error{ErrorCode::INVALID_REQUEST, std::strerror(errno)};
  if (file != nullptr) (void)std::fclose(file);
  return Done{};
}

}  // namespace

Status make_file_private(const std::string& path) {
  std::error_code error;
  const std::filesystem::file_status status = std::filesystem::status(path, error);
  if (status.type() == std::filesystem::file_type::not_found) return create_private(path);
  if (error) return Error{ErrorCode::INVALID_REQUEST, error.message()};
  if (!std::filesystem::is_regular_file(status)) return Done{};
  return restrict_to_owner(path, status.permissions());
}

Status make_folder_private(const std::string& path) {
  using std::filesystem::perms;
  std::error_code error;
  std::filesystem::create_directories(path, error);
  if (error) return Error{ErrorCode::INVALID_REQUEST, error.message()};
  const perms current = std::filesystem::status(path, error).permissions();
  if (error) return Error{ErrorCode::INVALID_REQUEST, error.message()};
  if ((current & perms::sticky_bit) != perms::none) return Done{};
  return restrict_to_owner(path, current);
}

}  // namespace hw::os
