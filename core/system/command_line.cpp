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

std::vector<bool> wildcard_words(std::string_view line) {
  std::vector<bool> patterns;
  bool is_own = true;
  for (std::size_t at = 0; (at = line.find_first_not_of(" \t", at)) != std::string_view::npos;) {
    const std::size_t begin = at;
    bool quoted = false;
    bool escaped = false;
    bool has_wildcard = false;
    for (; at < line.size() && (quoted || (line[at] != ' ' && line[at] != '\t')); ++at) {
      quoted ^= line[at] == '"' && !escaped;
      escaped = line[at] == '\\' && !escaped;
      has_wildcard |= !quoted && (line[at] == '*' || line[at] == '?');
    }
    is_own &= line.substr(begin, at - begin) != "--";
    patterns.push_back(is_own && has_wildcard);
  }
  return patterns;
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
