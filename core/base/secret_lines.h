// Hides secrets where their extent is uncertain: in a command line that may be malformed, and in an error that may quote part of
// a value. Any thread.
#pragma once

#include <string>
#include <string_view>

namespace hw {

/// The rest of `line` from the value of its first secret setting, or nothing if it has none.
std::string_view secret_tail(std::string_view line);

/// Returns `line` with its secret_tail() replaced by kHiddenValue. Missing quotes can spread a password over several words, so
/// nothing after it is safe to show.
std::string redact_line(std::string_view line);

/// Returns `text` with `secret`, and each word of it, replaced by kHiddenValue.
std::string redact_echoes(std::string_view text, std::string_view secret);

}  // namespace hw
