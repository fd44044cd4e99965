#include "core/tool_text/transactions_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/tool_text/tool_table.h"
#include "core/base/printable.h"
#include "core/base/sort.h"

namespace hw::api {

std::string transactions_text(std::vector<TransactionLine> lines) {
  if (lines.empty()) return {};
  stable_sort(lines, [](const TransactionLine& a, const TransactionLine& b) { return a.id < b.id; });
  ToolRows rows;
  for (const TransactionLine& t : lines) {
    // A coordinator keeps the start time of a transaction that has ended.
    const bool is_open = t.open_for && (t.state == "Ongoing" || t.state.starts_with("Prepare"));
    rows.push_back({printable(t.id), std::to_string(t.coordinator.v), std::to_string(t.producer), std::to_string(t.epoch), t.state,
                    is_open ? fmt::format("{:.1f} s", t.open_for->seconds()) : "-", t.partitions.empty() ? "-" : fmt::format("{}", fmt::join(t.partitions, ","))});
  }
  return tool_table({growing_column("TRANSACTIONAL-ID", 16), {"COORDINATOR", 12}, {"PRODUCER-ID", 11}, {"EPOCH", 6}, {"STATE", 18}, {"OPEN-FOR", 9}, {"PARTITIONS"}}, rows);
}

}  // namespace hw::api
