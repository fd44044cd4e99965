// The settings of a client.properties file, with a record of which ones were read. A security setting that nothing reads is an
// error, because ignoring it could weaken the connection.
#pragma once

#include <initializer_list>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/result.h"

namespace hw::remote {

struct ClientSetting {
  /// The name that the file uses, in lowercase.
  std::string key;
  /// Empty if the setting is absent.
  std::string value;

  explicit operator bool() const { return !value.empty(); }
  /// The setting as an error may show it, up to the end of the value's first word. A stray backslash joins the next line to a
  /// value, and that line may hold a secret. Not for settings that are secret themselves.
  std::string shown() const;
};

class ClientConfig {
 public:
  /// Keys may have any letter case. Fails if two names of one setting have different values.
  static Result<ClientConfig> from(const std::map<std::string, std::string>& values);

  /// Whether the key is present, even with an empty value.
  bool contains(const std::string& key) const { return values_.contains(key); }
  /// Returns the first of `keys` that has a value, and marks all of them as read.
  ClientSetting take(std::initializer_list<const char*> keys);
  /// Reads true or false.
  Result<bool> take_boolean(const char* key, bool fallback);
  /// Marks the keys that start with one of `prefixes` as read.
  void ignore(std::initializer_list<std::string_view> prefixes);
  /// The keys that have a value and were not read.
  std::vector<std::string> unread() const;
  /// Fails if an unread key starts with one of `prefixes`.
  Status reject_unread(std::initializer_list<std::string_view> prefixes) const;
  /// Adds a warning for each such key instead. Kafka's clients connect despite them.
  void warn_of_unread(std::initializer_list<std::string_view> prefixes);

  Texts warnings;

 private:
  std::map<std::string, std::string> values_;
  std::set<std::string> read_;
};

inline Error invalid_config(Text text) { return {ErrorCode::INVALID_CONFIG, std::move(text)}; }
/// The error for a value that is not one of `expected`.
Error unexpected_value(const ClientSetting& setting, const char* expected);

/// Reads the file that a setting names. Errors name the setting.
Result<std::string> read_setting_file(const ClientSetting& location);

/// Splits a comma-separated value, trims the items and drops empty ones.
std::vector<std::string> split_setting_list(std::string_view value);

}  // namespace hw::remote
