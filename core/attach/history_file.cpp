#include "core/attach/history_file.h"

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <optional>
#include <system_error>
#include <utility>

#include "core/base/json.h"
#include "core/system/private_files.h"

namespace hw::attach {
namespace {

constexpr const char* kHistoryFormat = "hwhistory";
constexpr std::uintmax_t kLongestFile = 32 << 20;

/// Returns nothing if the line is not a header, and null if the header has no version.
std::optional<nlohmann::json> version_in_header(const std::string& line) {
  if (!line.contains(kHistoryFormat)) return std::nullopt;
  const nlohmann::json header = parse_json(line);
  if (!header.contains("format") || header.at("format") != kHistoryFormat) return std::nullopt;
  return std::make_optional(header.value("version", nlohmann::json()));
}

/// A later release may continue an older file after a header of its own, so every line counts.
Status check_history_version(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  for (std::string line; std::getline(file, line);)
    if (const std::optional<nlohmann::json> version = version_in_header(line); version && *version != kHistoryVersion)
      return Error{ErrorCode::UNSUPPORTED_VERSION,
                   Text::of("attach.history.unknown_version"_msg, path, version->dump(), kHistoryVersion)};
  return Done{};
}

/// A rename would replace the history that was moved aside before.
std::string unused_old_name(const std::string& path) {
  std::string name = path + ".old";
  std::error_code ignored;
  for (int number = 2; std::filesystem::exists(name, ignored); ++number) name = path + ".old." + std::to_string(number);
  return name;
}

Error history_not_writable(const std::string& path, const Text& cause) {
  return {ErrorCode::UNKNOWN_SERVER_ERROR, Text::of("file.error.cannot_write_reason"_msg, path, cause)};
}

}  // namespace

Result<StoredHistory> read_history(const std::string& path) {
  // Earlier versions wrote passwords to these files. The folder's mode also protects the files of clusters that are not attached
  // again.
  (void)os::make_folder_private(std::filesystem::path(path).parent_path().string());
  if (const Status known = check_history_version(path); !known) return known.error();
  std::error_code error;
  if (std::filesystem::file_size(path, error) > kLongestFile && !error) {
    (void)os::make_file_private(path);
    std::filesystem::rename(path, unused_old_name(path), error);
  }
  if (std::filesystem::exists(path + ".old", error)) (void)os::make_file_private(path + ".old");
  StoredHistory history;
  std::ifstream file(path, std::ios::binary);
  for (std::string text; std::getline(file, text);) {
    if (version_in_header(text)) continue;
    if (Result<Line> line = from_json(text); line.ok())
      history.lines.push_back(std::move(line.value()));
    else
      ++history.unreadable_lines;
  }
  return history;
}

Status open_history(const std::string& path, std::ofstream& file) {
  if (const Status made = os::make_file_private(path); !made) return history_not_writable(path, made.error().text);
  std::ifstream old(path, std::ios::binary);
  char last = '\n';
  const bool is_new = !old.seekg(-1, std::ios::end).get(last);
  file.open(path, std::ios::binary | std::ios::app);
  if (!file) return history_not_writable(path, std::strerror(errno));
  if (is_new) file << json_text(nlohmann::json{{"format", kHistoryFormat}, {"version", kHistoryVersion}}) << '\n';
  if (last != '\n') file << '\n';
  if (const Status flushed = flush_history(file); !flushed) return history_not_writable(path, flushed.error().text);
  return Done{};
}

Status flush_history(std::ofstream& file) {
  if (!file.is_open() || file.flush()) return Done{};
  const Error error{ErrorCode::UNKNOWN_SERVER_ERROR, std::strerror(errno)};
  file.close();
  return error;
}

}  // namespace hw::attach
