#include "core/system/command_line.h"

#include <cstddef>
#include <filesystem>
#include <system_error>

#include "core/base/strings.h"

namespace hw::os {

std::string windows_word(std::string_view word) {
  if (!word.empty() && word.find_first_of(" \t\n\"&|<>^()*?") == std::string_view::npos) return std::string(word);
  std::string out = "\"";
  std::size_t backslashes = 0;
  for (const char c : word) {
    if (c == '"') out.append(backslashes + 1, '\\');
    backslashes = c == '\\' ? backslashes + 1 : 0;
    out += c;
  }
  return out.append(backslashes, '\\') + '"';
}

std::string pasted_word(std::string_view word) { return kShellIsCmd ? windows_word(word) : shell_word(word); }

std::optional<std::string> program_at(const std::string& path) {
  std::error_code ignored;
  // These come first, because a project often has both gradlew and gradlew.bat.
  for (const char* extension : {".exe", ".cmd", ".bat"})
    if (kShellIsCmd && std::filesystem::exists(path + extension, ignored)) return path + extension;
  return std::filesystem::exists(path, ignored) ? std::optional(path) : std::nullopt;
}

}  // namespace hw::os
