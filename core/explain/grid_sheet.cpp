#include "core/explain/grid_sheet.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <tuple>

#include "core/api/settings.h"
#include "core/base/duration_text.h"
#include "core/base/search.h"

namespace hw::explain {
namespace {

constexpr std::array kColumnWords = std::to_array<ColumnWords>({
    {"own_run", "grid.column.own_run"_msg, "grid.rule.own_run"_msg},
    {"no_failure", "grid.column.no_failure"_msg, "grid.rule.no_failure"_msg},
    {"rolling_restart", "grid.column.rolling_restart"_msg, "grid.rule.rolling_restart"_msg},
    {"brief_pause", "grid.column.brief_pause"_msg, "grid.rule.brief_pause"_msg},
    {"killed_leader", "grid.column.killed_leader"_msg, "grid.rule.killed_leader"_msg},
    {"slow_follower", "grid.column.slow_follower"_msg, "grid.rule.slow_follower"_msg},
    {"lagging_followers", "grid.column.lagging_followers"_msg, "grid.rule.lagging_followers"_msg},
    {"two_brokers", "grid.column.two_brokers"_msg, "grid.rule.two_brokers"_msg},
    {"last_replica", "grid.column.last_replica"_msg, "grid.rule.last_replica"_msg},
    {"lost_rack", "grid.column.lost_rack"_msg, "grid.rule.lost_rack"_msg},
    {"isolated_rack", "grid.column.isolated_rack"_msg, "grid.rule.isolated_rack"_msg},
});

constexpr std::array kOutcomeLooks = std::to_array<OutcomeLook>({
    {"unfinished", "…", "#e6ebf1", "#4a5568"},
    {"not_run", "–", "#e6ebf1", "#4a5568"},
    {"fine", "✓", "#cdeee3", "#0b4a3c"},
    {"over_budget", "△", "#fff3d9", "#141b28"},
    {"stalled", "▲", "#fbcb66", "#141b28"},
    {"blocked", "■", "#232936", "#ffffff"},
    {"failed", "!", "#6d2a8c", "#ffffff"},
    {"lost", "✕", "#cf2a2a", "#ffffff"},
});

/// It rounds up, so that a wait above the budget never reads as equal to it.
Text waited_text(const api::Waited& waited) {
  const std::int64_t unit = waited.time < secs(1) ? 1000 : 100'000;
  const Text time = duration_text(micros((waited.time.us + unit - 1) / unit * unit), Precision::rounded);
  return waited.is_lower_bound ? Text::of("≥ {0}"_msg, time) : time;
}

Text records_text(double records) { return std::to_string(std::llround(records)); }

SheetCell sheet_cell(const api::GridCell* cell, api::GridColumn column, Duration budget) {
  using enum GridOutcome;
  const GridOutcome outcome = outcome_of(cell, budget);
  if (cell == nullptr) return {outcome, {}, "grid.cell.unfinished"_msg};
  const Text wait = waited_text(cell->cost.longest_wait);
  switch (outcome) {
    case lost:
      return {outcome, records_text(cell->fared.lost + cell->fared.lost_unconfirmed), "grid.cell.lost"_msg};
    case failed:
      return {outcome, records_text(cell->fared.refused), "grid.cell.failed"_msg};
    case blocked:
      if (cell->fared.undelivered > 0) return {outcome, records_text(cell->fared.undelivered), "grid.cell.undelivered"_msg};
      return {outcome, wait, "grid.cell.blocked"_msg};
    case unfinished:
    case not_run:
      return {outcome, {}, "grid.cell.not_run"_msg};
    case stalled:
    case slow:
    case fine:
      break;
  }
  // This is the risk of a short session timeout, and the wait alone would not show it.
  if (column == api::GridColumn::brief_pause && cell->has_failover) return {outcome, wait, "grid.cell.failover"_msg};
  if (outcome == fine) return {outcome, wait, "grid.cell.fine"_msg};
  return {outcome, wait, outcome == slow ? "grid.cell.slow"_msg : "grid.cell.stalled"_msg};
}

Text others_text(const api::GridRow& row) {
  Text all;
  for (const auto& [name, value] : row.others) {
    Text one = fmt::format("{}={}", name, value);
    if (name == "replication") one = Text::of("grid.row.replicas"_msg, value);
    if (name == setting::kUncleanElection) one = value == "true" ? "grid.row.unclean"_msg : "grid.row.clean"_msg;
    all = all.empty() ? one : Text::of("{0}, {1}"_msg, all, one);
  }
  return all;
}

Texts costs_of(const api::CompareGrid& grid, const api::GridRow& row) {
  const api::GridCell* healthy = grid.cell(row, api::GridColumn::no_failure);
  Texts costs{"…", std::to_string(row.copies)};
  if (grid.racks > 1) costs.emplace_back("…");
  if (healthy == nullptr) return costs;
  costs.front() = healthy->cost.usual_latency ? waited_text(*healthy->cost.usual_latency) : Text("grid.cost.no_ack"_msg);
  if (grid.racks > 1) costs.back() = shown(ByteCount{std::llround(healthy->rack_bytes_per_s)}) + "/s";
  return costs;
}

SheetRow sheet_row(const api::CompareGrid& grid, const api::GridRow& row, Duration budget) {
  SheetRow out{Text::of("grid.row.name"_msg, row.acks, row.min_isr), others_text(row), row.is_current, loses_nothing(row)};
  if (const Text why = rejection_of(grid, row); !why.empty()) {
    out.rejection = Text::of("grid.row.rejected"_msg, why);
    return out;
  }
  out.costs = costs_of(grid, row);
  for (std::size_t i = 0; i < grid.columns.size(); ++i)
    out.cells.push_back(sheet_cell(row.cells[i].get(), grid.columns[i], budget));
  return out;
}

std::ptrdiff_t cells_from(const SheetRow& row, GridOutcome least) {
  return count_if(row.cells, [least](const SheetCell& cell) { return cell.outcome >= least; });
}

/// `safe` holds the indexes of the rows that lose nothing.
Text safe_rows_sentence(const api::CompareGrid& grid, const GridSheet& sheet, const std::vector<std::size_t>& safe) {
  if (safe.empty()) return "grid.summary.none_safe"_msg;
  const api::GridRow& first = grid.rows[safe.front()];
  const bool differ_in_min_isr =
      all_of(safe, [&](std::size_t i) { return grid.rows[i].acks == first.acks && grid.rows[i].others == first.others; });
  if (!differ_in_min_isr) return Text::of("grid.summary.several_safe"_msg, safe.size(), grid.rows.size());
  Text min_isrs = std::to_string(first.min_isr);
  for (std::size_t i = 1; i < safe.size(); ++i) min_isrs = Text::of("grid.summary.or"_msg, min_isrs, grid.rows[safe[i]].min_isr);
  SheetRow merged = sheet.rows[safe.front()];
  merged.name = Text::of("grid.row.name"_msg, first.acks, min_isrs);
  return Text::of("grid.summary.safe"_msg, full_name(merged));
}

std::vector<std::size_t> safe_rows(const GridSheet& sheet) {
  std::vector<std::size_t> safe;
  for (std::size_t i = 0; i < sheet.rows.size(); ++i)
    if (sheet.rows[i].loses_nothing) safe.push_back(i);
  return safe;
}

std::optional<std::size_t> best_row_of(const api::CompareGrid& grid, const GridSheet& sheet) {
  const std::vector<std::size_t> safe = safe_rows(sheet);
  if (safe.empty() || !grid.is_finished()) return std::nullopt;
  const auto price = [&](std::size_t i) {
    const auto& latency = grid.cell(grid.rows[i], api::GridColumn::no_failure)->cost.usual_latency;
    return std::tuple(cells_from(sheet.rows[i], GridOutcome::blocked), cells_from(sheet.rows[i], GridOutcome::slow),
                      grid.rows[i].copies, !grid.rows[i].is_current, latency.value_or(api::Waited{}).time);
  };
  return *std::ranges::min_element(safe, {}, price);
}

Text price_sentence(const api::CompareGrid& grid, const GridSheet& sheet, std::size_t best) {
  const SheetRow& row = sheet.rows[best];
  const std::ptrdiff_t stops = cells_from(row, GridOutcome::blocked);
  if (stops > 1) return Text::of("grid.summary.price_stops"_msg, full_name(row), row.costs.front(), stops);
  if (stops == 1) {
    const auto column = static_cast<std::size_t>(std::ranges::max_element(row.cells, {}, &SheetCell::outcome) - row.cells.begin());
    return Text::of("grid.summary.price_stops_in"_msg, full_name(row), row.costs.front(), words_of(sheet.columns[column]).title);
  }
  api::Waited longest;
  for (const auto& cell : grid.rows[best].cells)
    if (cell->cost.longest_wait.time > longest.time) longest = cell->cost.longest_wait;
  return Text::of("grid.summary.price_waits"_msg, full_name(row), row.costs.front(), waited_text(longest));
}

/// It is empty unless some rows lost records in just one column.
Text nearly_safe_sentence(const GridSheet& sheet) {
  std::map<std::size_t, int> rows_by_column;
  for (const SheetRow& row : sheet.rows)
    if (cells_from(row, GridOutcome::lost) == 1)
      ++rows_by_column[static_cast<std::size_t>(std::ranges::find(row.cells, GridOutcome::lost, &SheetCell::outcome) -
                                                row.cells.begin())];
  const auto most = std::ranges::max_element(rows_by_column, {}, &std::pair<const std::size_t, int>::second);
  if (most == rows_by_column.end()) return {};
  return Text::of("grid.summary.nearly_safe"_msg, most->second, words_of(sheet.columns[most->first]).title);
}

Text budget_sentence(const api::CompareGrid& grid, const GridSheet& sheet, Duration budget) {
  const Text limit = duration_text(budget, Precision::rounded);
  if (!sheet.best_row) return Text::of("grid.summary.budget_moot"_msg, limit);
  if (cells_from(sheet.rows[*sheet.best_row], GridOutcome::slow) == 0) return Text::of("grid.summary.budget_met"_msg, limit);
  const api::GridCell* killed = grid.cell(grid.rows[*sheet.best_row], api::GridColumn::killed_leader);
  if (outcome_of(killed, budget) != GridOutcome::stalled) return Text::of("grid.summary.budget_missed"_msg, limit);
  return Text::of("grid.summary.budget_missed_in_failover"_msg, limit, waited_text(killed->cost.longest_wait));
}

Texts summary_of(const api::CompareGrid& grid, const GridSheet& sheet, Duration budget) {
  if (!grid.is_finished())
    return {Text::of("grid.summary.running"_msg, grid.finished_cells(), grid.rows.size() * grid.columns.size())};
  if (none_of(sheet.rows, [](const SheetRow& row) { return row.rejection.empty(); })) return {"grid.summary.all_rejected"_msg};
  Texts summary{safe_rows_sentence(grid, sheet, safe_rows(sheet)),
                sheet.best_row ? price_sentence(grid, sheet, *sheet.best_row) : nearly_safe_sentence(sheet),
                budget_sentence(grid, sheet, budget)};
  std::erase(summary, Text());
  if (grid.omits_real_clients) summary.emplace_back("grid.summary.real_clients"_msg);
  if (!grid.warning.empty()) summary.push_back(Text::of("grid.summary.warning"_msg, grid.warning));
  return summary;
}

Texts assumptions_of(const api::CompareGrid& grid, Duration budget) {
  const Text brokers = grid.racks > 0 ? Text::of("grid.assumed.brokers_in_racks"_msg, grid.brokers, grid.racks)
                                      : Text::of("grid.assumed.brokers"_msg, grid.brokers);
  Texts all{Text::of("grid.assumed.cluster"_msg, grid.preset, brokers, duration_text(grid.session_timeout, Precision::rounded),
                     grid.seed),
            Text::of("grid.assumed.topic"_msg, grid.topic, grid.partitions, grid.replication_factor, grid.records_per_s)};
  if (grid.has_added_producer) all.emplace_back("grid.assumed.added_producer"_msg);
  all.push_back(Text::of("grid.assumed.budget"_msg, duration_text(budget, Precision::rounded)));
  all.emplace_back("grid.assumed.costs"_msg);
  all.emplace_back("grid.assumed.target"_msg);
  for (const api::GridColumn column : grid.columns)
    all.push_back(Text::of("grid.assumed.column"_msg, words_of(column).title, words_of(column).rule));
  all.emplace_back("grid.assumed.limits"_msg);
  return all;
}

}  // namespace

ColumnWords words_of(api::GridColumn column) { return kColumnWords.at(static_cast<std::size_t>(column)); }

OutcomeLook look_of(GridOutcome outcome) { return kOutcomeLooks.at(static_cast<std::size_t>(outcome)); }

Text full_name(const SheetRow& row) { return row.others.empty() ? row.name : Text::of("{0}, {1}"_msg, row.name, row.others); }

GridSheet sheet_of(const api::CompareGrid& grid, Duration budget) {
  GridSheet sheet{Text::of("grid.title"_msg, grid.topic), {"grid.cost.latency"_msg, "grid.cost.copies"_msg}, grid.columns};
  if (grid.racks > 1) sheet.cost_titles.emplace_back("grid.cost.racks"_msg);
  for (const api::GridRow& row : grid.rows) sheet.rows.push_back(sheet_row(grid, row, budget));
  sheet.best_row = best_row_of(grid, sheet);
  sheet.summary = summary_of(grid, sheet, budget);
  sheet.assumptions = assumptions_of(grid, budget);
  return sheet;
}

Texts details_of(const api::GridCell& cell) {
  if (!cell.not_run.empty()) return {cell.not_run};
  const api::Fared& fared = cell.fared;
  Texts details{Text::of("grid.detail.lost"_msg, records_text(fared.lost + fared.lost_unconfirmed), records_text(fared.sent))};
  for (const auto& [id, records] :
       {std::pair("grid.detail.failed"_msg, fared.refused), std::pair("grid.detail.duplicated"_msg, fared.twice),
        std::pair("grid.detail.undelivered"_msg, fared.undelivered)})
    if (records > 0) details.push_back(Text::of(id, records_text(records)));
  details.push_back(Text::of("grid.detail.longest_wait"_msg, waited_text(cell.cost.longest_wait)));
  if (cell.cost.read_delay) details.push_back(Text::of("grid.detail.read_delay"_msg, waited_text(*cell.cost.read_delay)));
  return details;
}

}  // namespace hw::explain
