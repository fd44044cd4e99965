// Hides passwords, keys and tokens. Every text that is shown, logged or stored and may hold a setting passes through here. Any
// thread.
#pragma once

#include <string>
#include <string_view>

namespace hw {

/// What Kafka prints in place of a value of type PASSWORD.
inline constexpr std::string_view kHiddenValue = "[hidden]";

/// Whether the value of a setting is secret. `key` may have any letter case, a listener's prefix, or the form of an environment
/// variable.
bool is_secret_key(std::string_view key);

/// Returns `text` with the value of each secret `key=value`, `key: value` or `"key": "value"` replaced by kHiddenValue. A JAAS
/// entry is hidden to the end of its line, and a PEM private key to its last line. Passwords in URLs, in
/// Authorization headers and after options such as --password are hidden too.
std::string redact_secrets(std::string_view text);

}  // namespace hw
