#include "core/base/secret_lines.h"

#include <algorithm>
#include <vector>

#include "core/base/secrets.h"

namespace hw {
namespace {

bool is_letter_or_digit(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9'); }
bool continues_setting_name(char c) { return is_letter_or_digit(c) || c == '.' || c == '_' || c == '-'; }

/// Marks each occurrence of `part`. A short one counts only as a whole word, because it also occurs inside other words by chance.
void mark_echoes(std::string_view text, std::string_view part, std::vector<bool>& hidden) {
  constexpr std::size_t kDistinctiveLength = 8;
  if (part.empty()) return;
  for (std::size_t at = text.find(part); at != std::string_view::npos; at = text.find(part, at + 1)) {
    const std::size_t end = at + part.size();
    const bool in_word = (at > 0 && is_letter_or_digit(text[at - 1])) || (end < text.size() && is_letter_or_digit(text[end]));
    if (in_word && part.size() < kDistinctiveLength) continue;
    for (std::size_t i = at; i < end; ++i) hidden[i] = true;
  }
}

}  // namespace

std::string_view secret_tail(std::string_view line) {
  for (std::size_t begin = 0, end = 0; begin < line.size(); begin = end + 1) {
    end = begin;
    while (end < line.size() && continues_setting_name(line[end])) ++end;
    const std::string_view key = line.substr(begin, end - begin);
    if (key.empty() || !is_secret_key(key)) continue;
    const std::size_t next = line.find_first_not_of(" \t\"'", end);
    if (next == std::string_view::npos) break;
    if (line[next] == '=' || line[next] == ':') return line.substr(next + 1);
    // The = may have been forgotten. A topic named auth.token is no setting, and --delete-config takes a key without a value.
    const bool is_security_setting = key.contains("ssl.") || key.contains("sasl.");
    if (is_security_setting && line[next] != ',' && !line.substr(next).starts_with("--")) return line.substr(next);
  }
  return {};
}

std::string redact_line(std::string_view line) {
  const std::string_view tail = secret_tail(line);
  if (tail.empty()) return redact_secrets(line);
  return std::string(line.substr(0, line.size() - tail.size())).append(kHiddenValue);
}

std::string redact_echoes(std::string_view text, std::string_view secret) {
  std::vector<bool> hidden(text.size());
  mark_echoes(text, secret, hidden);
  for (std::size_t begin = 0, end = 0; begin < secret.size(); begin = end + 1) {
    end = std::min(secret.find_first_of(" \t\r\n\"'=,;[]\\", begin), secret.size());
    const std::string_view word = secret.substr(begin, end - begin);
    // The name of an option, such as `password=` in a JAAS entry, is needed to understand the error.
    const bool is_option_name = end < secret.size() && secret[end] == '=' && is_secret_key(word);
    if (!is_option_name && word != "hidden") mark_echoes(text, word, hidden);
  }
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (!hidden[i]) {
      out += text[i];
    } else if (i == 0 || !hidden[i - 1]) {
      out += kHiddenValue;
    }
  }
  return out;
}

}  // namespace hw
