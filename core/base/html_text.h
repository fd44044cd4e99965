// Escapes text for HTML content and attributes. Any thread.
#pragma once

#include <string>
#include <string_view>

namespace hw {

inline std::string html_text(std::string_view text) {
  std::string out;
  for (const char c : text) {
    if (c == '<' || c == '>' || c == '&' || c == '"') {
      out += "&#" + std::to_string(static_cast<int>(c)) + ';';
    } else {
      out += c;
    }
  }
  return out;
}

}  // namespace hw
