// Splits a row of CSV, with the quoting of RFC 4180. Any thread.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/strings.h"

namespace hw {

/// Returns nothing while a quoted field is open.
inline std::optional<std::vector<std::string>> csv_fields(std::string_view row, char separator) {
  std::vector<std::string> fields(1);
  bool is_quoted = false;
  for (std::size_t i = 0; i < row.size(); ++i) {
    if (is_quoted && row.substr(i).starts_with("\"\"")) {
      fields.back() += row[i++];
    } else if (row[i] == '"' && (is_quoted || trim(fields.back()).empty())) {
      is_quoted = !is_quoted;
    } else if (row[i] == separator && !is_quoted) {
      fields.emplace_back();
    } else {
      fields.back() += row[i];
    }
  }
  return is_quoted ? std::nullopt : std::optional(fields);
}

}  // namespace hw
