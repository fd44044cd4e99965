// The fixed-width tables of Kafka's tools for groups and transactions. Any thread.
#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

namespace hw::api {

struct ToolColumn {
  std::string title;
  /// A longer cell shifts the rest of its row, unless the column grows.
  std::size_t width = 0;
  bool grows = false;
};

using ToolRows = std::vector<std::vector<std::string>>;

inline ToolColumn growing_column(std::string title, std::size_t least = 15) { return {std::move(title), least, true}; }
/// It fits the id even in a table without rows.
inline ToolColumn group_column(const std::string& id) { return {"GROUP", std::max<std::size_t>(15, id.size())}; }
inline std::string number_or_dash(std::int64_t n) { return n < 0 ? "-" : std::to_string(n); }

/// The titles and the rows, with one blank between columns and no trailing newline.
inline std::string tool_table(std::vector<ToolColumn> columns, const ToolRows& rows) {
  std::string out;
  for (std::size_t i = 0; i < columns.size(); ++i) {
    for (const auto& row : rows)
      if (columns[i].grows) columns[i].width = std::max(columns[i].width, row[i].size());
    out += fmt::format("{}{:<{}}", i == 0 ? "" : " ", columns[i].title, columns[i].width);
  }
  for (const auto& row : rows)
    for (std::size_t i = 0; i < columns.size(); ++i) out += fmt::format("{}{:<{}}", i == 0 ? "\n" : " ", row[i], columns[i].width);
  return out;
}

}  // namespace hw::api
