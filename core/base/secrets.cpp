#include "core/base/secrets.h"

#include <re2/re2.h>

#include <algorithm>
#include <array>

#include "core/base/search.h"
#include "core/base/strings.h"

namespace hw {
namespace {

bool is_setting_key_character(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' || c == '_' || c == '-';
}

/// Where a value that begins at `from` ends. Without quotes or brackets only a blank ends it, because a password may contain a
/// comma.
std::size_t end_of_secret(std::string_view text, std::size_t from) {
  std::size_t at = text[from] == '[' ? std::min(text.find(']', from), text.size()) : from;
  for (char quote = '\0'; at < text.size() && text[at] != '\n'; ++at) {
    const char c = text[at];
    if (c == '\\' && at + 1 < text.size()) {
      ++at;
    } else if (quote != '\0') {
      if (c == quote) quote = '\0';
    } else if (c == '"' || c == '\'') {
      quote = c;
    } else if (c == ' ' || c == '\t') {
      break;
    }
  }
  return at;
}

/// The end of the line at `from`, including the lines that continue it after a backslash.
std::size_t end_of_logical_line(std::string_view text, std::size_t from) {
  std::size_t end = text.find('\n', from);
  while (end != std::string_view::npos && trim(text.substr(from, end - from)).ends_with('\\')) end = text.find('\n', end + 1);
  return std::min(end, text.size());
}

std::string without_private_keys(std::string_view text) {
  constexpr std::string_view kMark = "PRIVATE KEY-----";
  std::string out;
  for (std::size_t begin = text.find(kMark); begin != std::string_view::npos; begin = text.find(kMark)) {
    out.append(text.substr(0, begin + kMark.size())).append(kHiddenValue);
    const std::size_t end = text.find(kMark, begin + kMark.size());
    text.remove_prefix(end == std::string_view::npos ? text.size() : end + kMark.size());
  }
  return out.append(text);
}

/// Hides the credentials that no `key=value` names: those in a URL, in an HTTP header, and after an option.
std::string without_credentials(std::string text) {
  static const RE2 in_url(R"((\w://[^\s/:@]*:)[^\s/]+@)", RE2::Latin1);
  static const RE2 in_header(R"((?i)(\bauthorization["']?\s*[:=]\s*["']?(?:bearer|basic|token) +)[^\s"']+)", RE2::Latin1);
  static const RE2 after_option(
      R"re((?i)((?:^|[\s"'])(?:--?[\w.-]*(?:password|passwd|passphrase|secret|token|api-key) +|(?:-u|--user) +["']?[^\s:]+:))("[^"]*"|'[^']*'|[^\s"'-][^\s"']*))re",
      RE2::Latin1);
  RE2::GlobalReplace(&text, in_url, "\\1[hidden]@");
  RE2::GlobalReplace(&text, in_header, "\\1[hidden]");
  RE2::GlobalReplace(&text, after_option, "\\1[hidden]");
  return text;
}

}  // namespace

bool is_secret_key(std::string_view key) {
  std::string name = to_lower(key);
  std::replace_if(
      name.begin(), name.end(), [](char c) { return c == '_' || c == '-'; }, '.');
  static constexpr std::array<std::string_view, 24> kEndings = {
      "password",     "passwords",  "passwd",      "passphrase",  "secret",      "secret.key",     "secretkey",   "jaas.config",
      "keystore.key", "key.pem",    "private.key", "access.key",  "account.key", "encryption.key", "api.key",     "user.info",
      "token",        "master.key", "license",     "license.key", "licensekey",  "licence",        "licence.key", "licencekey"};
  return any_of(kEndings, [&](std::string_view ending) { return name.ends_with(ending); });
}

std::string redact_secrets(std::string_view text) {
  const std::string without_keys = without_credentials(without_private_keys(text));
  text = without_keys;
  std::string out;
  std::size_t copied = 0;
  for (std::size_t sign = text.find_first_of("=:"); sign != std::string::npos;
       sign = text.find_first_of("=:", std::max(sign + 1, copied))) {
    std::size_t key_end = sign;
    while (key_end > copied && (text[key_end - 1] == ' ' || text[key_end - 1] == '"' || text[key_end - 1] == '\'')) --key_end;
    std::size_t key_begin = key_end;
    while (key_begin > copied && is_setting_key_character(text[key_begin - 1])) --key_begin;
    const std::string_view key = text.substr(key_begin, key_end - key_begin);
    // PlainLoginModule lists the passwords of a broker's users as user_NAME="password".
    const bool is_user_password = key.starts_with("user_") && text[sign] == '=';
    if (!is_secret_key(key) && !is_user_password) continue;
    const std::size_t value = text.find_first_not_of(" \t", sign + 1);
    if (value == std::string::npos || text[value] == '\n') continue;
    // A value may contain blanks if it is a JAAS entry, if quotes enclose the whole pair, or if it has a line of its own as in a
    // file.
    const std::size_t before = key_begin == 0 ? std::string::npos : text.find_last_not_of(" \t-", key_begin - 1);
    const bool to_line_end = before == std::string::npos || text[before] == '\n' || text[before] == '"' || text[before] == '\'' ||
                             to_lower(key).contains("jaas");
    out.append(text, copied, value - copied).append(kHiddenValue);
    copied = to_line_end ? end_of_logical_line(text, value) : end_of_secret(text, value);
  }
  return out.append(text, copied);
}

}  // namespace hw
