#include "core/system/private_files.h"

#include <filesystem>
#include <system_error>

#include "core/system/system.h"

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

}  // namespace

Status make_file_private(const std::string& path) {
  std::error_code error;
  const std::filesystem::file_status status = std::filesystem::status(path, error);
  if (status.type() == std::filesystem::file_type::not_found) return write_file(path, "", true);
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
