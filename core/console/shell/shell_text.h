// The small languages that echo, printf, grep and awk share. A form that could differ from the real program is a Refusal.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>

namespace re2 {
class RE2;
}

namespace hw::scenario::shell {

/// `echo -e` keeps the backslash before a quote. printf and $'...' remove it.
enum class Escapes : std::uint8_t { echo, quoted };
std::string unescaped(const std::string& text, Escapes escapes);

/// Applies a format of printf once, and removes the values that it has used. A missing value is empty or 0.
std::string formatted(const std::string& format, std::span<const std::string>& values);

/// RE2's form of a POSIX regular expression.
std::string translated_pattern(const std::string& pattern, bool is_extended);
/// It finds the longest match, as POSIX demands.
std::shared_ptr<const re2::RE2> compiled_pattern(const std::string& translated);

}  // namespace hw::scenario::shell
