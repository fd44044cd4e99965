// The limits of the console's shell lines, and its refusals. docs/limits.md lists the values.
#pragma once

#include <cstddef>
#include <string>
#include <utility>

#include "core/base/text.h"
#include "core/language/reader.h"

namespace hw::scenario::shell {

inline constexpr std::size_t kCommandsMax = 30'000;
inline constexpr std::size_t kWordsMax = 100'000;
inline constexpr std::size_t kNestingMax = 16;
inline constexpr std::size_t kWordBytesMax = 1U << 20U;
inline constexpr std::size_t kPipeBytesMax = 32U << 20U;
inline constexpr std::size_t kStoredBytesMax = 64U << 20U;
inline constexpr std::size_t kLineTextBytesMax = 256U << 20U;
/// A saved run has a line for each input of a producer, and a line's length is limited.
inline constexpr std::size_t kRecordBytesMax = 200'000;

/// The line cannot give the result that a shell would. Unlike after a program's error, no further part of it runs.
struct Refusal : ParseFault {};

[[noreturn]] inline void refuse(std::string sentence) { throw Refusal{{std::move(sentence)}}; }

[[noreturn]] inline void refuse_argument(const std::string& program, const std::string& argument) {
  refuse(english("console.shell.unsupported_argument"_msg, program, argument));
}

/// `name` describes the limit, with its value as the argument.
inline void check_count(std::size_t count, std::size_t limit, TextId name) {
  if (count > limit) refuse(english("console.shell.too_much"_msg, english(name, limit)));
}

/// The same for a limit in bytes, which is named in MiB.
inline void check_bytes(std::size_t bytes, std::size_t limit, TextId name) {
  if (bytes > limit) refuse(english("console.shell.too_much"_msg, english(name, limit >> 20U)));
}

}  // namespace hw::scenario::shell
