// Command lines as this system's shell reads them.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace hw::os {

#if defined(_WIN32)
inline constexpr bool kShellIsCmd = true;
#else
inline constexpr bool kShellIsCmd = false;
#endif

/// Quotes the word, if necessary, for cmd.exe and for the C library of Windows, with which a program splits its command line.
std::string windows_word(std::string_view word);

/// Quotes the word, if necessary, so that a user can paste it into this system's shell.
std::string pasted_word(std::string_view word);

/// The program at this path. On Windows, the path may omit the extension.
std::optional<std::string> program_at(const std::string& path);

}  // namespace hw::os
