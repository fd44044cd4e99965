// The part of POSIX's <regex.h> that GoogleTest calls, for Windows. Its own matcher there knows neither brackets nor groups.
#pragma once

#include <re2/re2.h>

#include <cstddef>
#include <memory>

// NOLINTBEGIN(readability-identifier-naming): POSIX gives these names.
namespace hw::tests::posix {

struct regex_t {
  std::shared_ptr<const RE2> pattern;
};

struct regmatch_t {};

inline int regcomp(regex_t* out, const char* pattern, int /*flags*/) {
  RE2::Options options(RE2::Latin1);
  options.set_dot_nl(true);
  out->pattern = std::make_shared<const RE2>(pattern, options);
  return out->pattern->ok() ? 0 : 1;
}

inline int regexec(const regex_t* regex, const char* text, std::size_t /*count*/, regmatch_t* /*matches*/, int /*flags*/) {
  return RE2::PartialMatch(text, *regex->pattern) ? 0 : 1;
}

inline void regfree(regex_t* regex) { regex->pattern.reset(); }

}  // namespace hw::tests::posix

#if defined(_WIN32)
constexpr int REG_EXTENDED = 1;
using namespace hw::tests::posix;
#endif
// NOLINTEND(readability-identifier-naming)
