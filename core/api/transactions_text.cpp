#include "core/api/transactions_text.h"

#include <algorithm>

#include <fmt/format.h>

#include "core/base/printable.h"
#include "core/base/sort.h"

namespace hw::api {

std::string transactions_text(std::vector<TransactionLine> lines) {
  if (lines.empty()) return {};
  stable_sort(lines, [](const TransactionLine& a, const TransactionLine& b) { return a.id < b.id; });
  for (TransactionLine& t : lines) {
    t.id = printable(t.id);
    // A coordinator keeps the start time of a transaction that has ended.
    if (t.state != "Ongoing" && !t.state.starts_with("Prepare")) t.open_for.reset();
  }
  std::size_t width = 16;
  for (const TransactionLine& t : lines) width = std::max(width, t.id.size());
  const auto row = [&](std::string_view id, std::string_view coordinator, std::string_view producer, std::string_view epoch, std::string_view state, std::string_view open,
                       std::string_view partitions) { return fmt::format("{:<{}} {:<12} {:<11} {:<6} {:<18} {:<9} {}\n", id, width, coordinator, producer, epoch, state, open, partitions); };
  std::string out = row("TRANSACTIONAL-ID", "COORDINATOR", "PRODUCER-ID", "EPOCH", "STATE", "OPEN-FOR", "PARTITIONS");
  for (const TransactionLine& t : lines)
    out += row(t.id, std::to_string(t.coordinator.v), std::to_string(t.producer), std::to_string(t.epoch), t.state, t.open_for ? fmt::format("{:.1f} s", t.open_for->seconds()) : "-",
               t.partitions.empty() ? "-" : fmt::format("{}", fmt::join(t.partitions, ",")));
  out.pop_back();
  return out;
}

}  // namespace hw::api
