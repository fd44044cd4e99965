#include "core/remote/client_config.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <fstream>

#include "core/base/search.h"
#include "core/base/secrets.h"
#include "core/base/strings.h"

namespace hw::remote {
namespace {

constexpr std::size_t kMaxSettingFileBytes = 16U << 20U;

/// Kafka's name of a setting, and librdkafka's.
constexpr std::array<std::pair<const char*, const char*>, 4> kSettingAliases = {{
    {"bootstrap.servers", "metadata.broker.list"},
    {"sasl.mechanism", "sasl.mechanisms"},
    {"sasl.oauthbearer.client.credentials.client.id", "sasl.oauthbearer.client.id"},
    {"sasl.oauthbearer.client.credentials.client.secret", "sasl.oauthbearer.client.secret"},
}};

bool has_any_prefix(std::string_view key, std::initializer_list<std::string_view> prefixes) {
  return any_of(prefixes, [&](std::string_view prefix) { return key.starts_with(prefix); });
}

/// Replaces everything after the first word with an ellipsis.
std::string first_word_only(const std::string& text) {
  const std::size_t end = to_lower(text).find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789._-");
  return end == std::string::npos ? text : text.substr(0, end) + "...";
}

}  // namespace

std::string ClientSetting::shown() const { return key + "=" + first_word_only(value); }

Result<ClientConfig> ClientConfig::from(const std::map<std::string, std::string>& values) {
  ClientConfig out;
  const bool has_providers = values.contains("config.providers");
  for (const auto& [written, value] : values) {
    const std::string key = to_lower(written);
    const auto [entry, is_new] = out.values_.emplace(key, trim(value));
    if (!has_any_prefix(key, {"bootstrap.", "security.", "ssl.", "sasl.", "enable.ssl.", "https."})) continue;
    if (!is_new && entry->second != trim(value))
      return invalid_config(Text::of("attach.config.set_twice"_msg, first_word_only(key)));
    if (has_providers && value.contains("${"))
      return invalid_config(Text::of("attach.config.provider_unsupported"_msg, first_word_only(key)));
  }
  for (const auto& [key, alias] : kSettingAliases) {
    if (out.contains(key) && out.contains(alias) && to_lower(out.values_[key]) != to_lower(out.values_[alias]))
      return invalid_config(Text::of("attach.config.conflict"_msg, key, alias));
  }
  return out;
}

ClientSetting ClientConfig::take(std::initializer_list<const char*> keys) {
  read_.insert(keys.begin(), keys.end());
  for (const char* key : keys) {
    const auto found = values_.find(key);
    if (found != values_.end() && !found->second.empty()) return {key, found->second};
  }
  return {*keys.begin(), {}};
}

Result<bool> ClientConfig::take_boolean(const char* key, bool fallback) {
  const ClientSetting setting = take({key});
  const std::string value = to_lower(setting.value);
  if (!setting) return fallback;
  if (value == "true" || value == "t" || value == "1") return true;
  if (value == "false" || value == "f" || value == "0") return false;
  return unexpected_value(setting, "true, false");
}

void ClientConfig::ignore(std::initializer_list<std::string_view> prefixes) {
  for (const auto& [key, value] : values_) {
    if (has_any_prefix(key, prefixes)) read_.insert(key);
  }
}

std::vector<std::string> ClientConfig::unread() const {
  std::vector<std::string> out;
  for (const auto& [key, value] : values_) {
    if (!value.empty() && !read_.contains(key)) out.push_back(first_word_only(key));
  }
  return out;
}

Status ClientConfig::reject_unread(std::initializer_list<std::string_view> prefixes) const {
  for (const std::string& key : unread()) {
    if (has_any_prefix(key, prefixes)) return invalid_config(Text::of("attach.config.setting_unsupported"_msg, key));
  }
  return Done{};
}

void ClientConfig::warn_of_unread(std::initializer_list<std::string_view> prefixes) {
  for (const std::string& key : unread()) {
    if (has_any_prefix(key, prefixes)) warnings.push_back(Text::of("attach.config.setting_ignored"_msg, key));
  }
}

Error unexpected_value(const ClientSetting& setting, const char* expected) {
  return invalid_config(Text::of("attach.config.unexpected_value"_msg, setting.shown(), expected));
}

Result<std::string> read_setting_file(const ClientSetting& location) {
  std::ifstream file(location.value, std::ios::binary);
  std::string bytes;
  std::array<char, 4096> block{};
  while (file && bytes.size() <= kMaxSettingFileBytes) {
    file.read(block.data(), block.size());
    bytes.append(block.data(), static_cast<std::size_t>(file.gcount()));
  }
  const int cause = errno;
  const std::string path = redact_secrets(location.value);
  if (bytes.size() > kMaxSettingFileBytes) return invalid_config(Text::of("attach.config.file_too_large"_msg, location.key, path));
  if (!file.eof()) return invalid_config(Text::of("attach.config.file_unreadable"_msg, location.key, path, std::strerror(cause)));
  return bytes;
}

std::vector<std::string> split_setting_list(std::string_view value) {
  std::vector<std::string> out;
  for (const std::string_view part : split_at(value, ',')) {
    if (const std::string_view item = trim(part); !item.empty()) out.emplace_back(item);
  }
  return out;
}

}  // namespace hw::remote
