#include "core/replay/exception_line.h"

#include <re2/re2.h>

#include <algorithm>

#include "core/base/printable.h"
#include "core/base/secrets.h"
#include "core/base/strings.h"

namespace hw::replay {

std::optional<ExceptionLine> find_exception(std::string_view line) {
  if (!line.contains("Exception") && !line.contains("Error")) return std::nullopt;
  static const RE2 kClassName(R"((?:^|\s)((?:[a-z]\w*\.)+[A-Z][\w$]*(?:Exception|Error))(?::|\s*$|\s+\([\w.$]+\)$))", RE2::Latin1);
  re2::StringPiece name;
  if (!RE2::PartialMatch(re2::StringPiece(line.data(), line.size()), kClassName, &name)) return std::nullopt;
  const auto begin = static_cast<std::size_t>(name.data() - line.data());
  const std::string_view before = line.substr(0, begin);
  if (before.ends_with("Suppressed: ")) return std::nullopt;
  const std::string_view text = trim(line.substr(begin));
  const bool has_message = text.substr(name.size()).starts_with(": ");
  const std::size_t caused_by = before.rfind("Caused by: ");
  const int rank = !has_message ? 0 : caused_by == std::string_view::npos ? 1 : 2;
  return ExceptionLine{before.substr(0, caused_by), has_message ? text : text.substr(0, name.size()), rank};
}

std::string quotable_cause(std::string_view text) {
  constexpr std::size_t kLengthMax = 600;
  static const RE2 kLogger(R"( \((?:kafka|org|state)\.[\w.$]+\)$)", RE2::Latin1);
  // What follows the name of the setting can repeat its value.
  static const RE2 kInvalidSetting(R"(Invalid value .* for configuration ([\w.-]+).*)", RE2::Latin1);
  static const RE2 kInvalidValue(R"(Invalid value .*)", RE2::Latin1);
  // The value can contain quotes itself, and its line can end before it does.
  static const RE2 kQuoted(R"((^|\W)['"](?:.*['"]\B|.*))", RE2::Latin1);
  // The JDK's parser of JAAS files puts it in brackets.
  static const RE2 kFound(R"(found \[.*)", RE2::Latin1);
  std::string cause = redact_secrets(text);
  RE2::Replace(&cause, kLogger, "");
  if (!RE2::Replace(&cause, kInvalidSetting, "Invalid value [hidden] for configuration \\1"))
    RE2::Replace(&cause, kInvalidValue, "Invalid value [hidden]");
  RE2::Replace(&cause, kQuoted, "\\1[hidden]");
  RE2::Replace(&cause, kFound, "found [hidden]");
  cause.resize(std::min(cause.size(), kLengthMax));
  return printable(cause);
}

}  // namespace hw::replay
