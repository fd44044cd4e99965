// Command lines as this system's shell reads them.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hw::os {

#if defined(_WIN32)
inline constexpr bool kShellIsCmd = true;
#else
inline constexpr bool kShellIsCmd = false;
#endif

/// Quotes the word, if necessary, for cmd.exe and for the C library of Windows, with which a program splits its command line.
std::string windows_word(std::string_view word);

/// For each word of a Windows command line, whether it is a pattern of file names: it has a wildcard outside quotes. The words
/// after
/// "--" belong to another program, which expands them itself.
std::vector<bool> wildcard_words(std::string_view line);

/// Quotes the word, if necessary, so that a user can paste it into this system's shell.
std::string pasted_word(std::string_view word);

/// The program at this path. On Windows, the path may omit the extension.
std::optional<std::string> program_at(const std::string& path);

}  // namespace hw::os
