// Translates the common forms of cmd.exe and PowerShell to those of bash, so that one shell runs them all.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

namespace hw::scenario::shell {

/// Whether the line begins in a way that only a Windows shell knows.
bool is_windows_line(const std::string& line);

/// The name of the variable that `set NAME=VALUE` assigns, or an empty string.
std::string variable_set_by(const std::string& line);

/// Whether only an earlier `set` says that the line is an echo of cmd.exe, which prints its quotes.
bool echoes_quotes_after_set(const std::string& line, const std::set<std::string>& names);

/// A line of bash stays as it is. `names` are those of `variables` that `set` has assigned, and only they replace %NAME%.
std::string as_bash_line(std::string line, const std::map<std::string, std::string>& variables, const std::set<std::string>& names);

/// Doubles the backslashes of a word that is a Windows path.
std::string with_literal_backslashes(const std::string& word);

/// Replaces a Windows program and its arguments, such as `findstr /i leader`, with their equivalent.
std::vector<std::string> as_unix_program(std::vector<std::string> words);

}  // namespace hw::scenario::shell
