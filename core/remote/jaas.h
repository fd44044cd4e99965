// Parses the value of sasl.jaas.config. Any thread.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "core/base/result.h"

namespace hw::remote {

struct JaasEntry {
  /// The class name of the login module.
  std::string module;
  std::map<std::string, std::string> options;
};

/// Parses `MODULE FLAG NAME=VALUE...;` as Kafka does, with single or double quotes, Java's escapes, and comments. Two forms that
/// Kafka rejects are accepted, because they are unambiguous: a slash in an unquoted value, and a missing semicolon if the entry
/// has a password. Errors give a position and never quote the text.
Result<JaasEntry> parse_jaas_config(std::string_view text);

}  // namespace hw::remote
