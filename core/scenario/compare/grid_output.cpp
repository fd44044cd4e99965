#include "core/scenario/compare/grid_output.h"

#include "core/api/settings.h"
#include "core/base/html_writer.h"
#include "core/base/json.h"
#include "core/explain/grid_document.h"
#include "core/scenario/compare/grid_plan.h"
#include "core/system/output_file.h"

namespace hw::scenario {
namespace {

using GridJson = nlohmann::ordered_json;

double milliseconds_of(Duration span) { return static_cast<double>(span.us) / 1000; }

GridJson cell_json(const api::GridCell& cell, api::GridColumn column, Duration budget) {
  GridJson out;
  out["outcome"] = explain::look_of(explain::outcome_of(&cell, budget)).name;
  if (!cell.not_run.empty()) {
    out["reason"] = cell.not_run.english();
    return out;
  }
  const auto count = [](double records) { return static_cast<std::int64_t>(records); };
  out["sent"] = count(cell.fared.sent);
  out["lost"] = count(cell.fared.lost + cell.fared.lost_unconfirmed);
  out["failed"] = count(cell.fared.refused);
  out["undelivered"] = count(cell.fared.undelivered);
  out["duplicated"] = count(cell.fared.twice);
  out["longest_wait_ms"] = milliseconds_of(cell.cost.longest_wait.time);
  out["still_waiting"] = cell.cost.longest_wait.is_lower_bound;
  out["leaders_moved"] = column == api::GridColumn::own_run ? GridJson() : GridJson(cell.has_failover);
  out["scenario"] = scenario_text(*cell.script);
  return out;
}

GridJson row_json(const api::CompareGrid& grid, const api::GridRow& row, Duration budget) {
  GridJson out;
  out["settings"]["acks"] = row.acks;
  out["settings"][setting::kMinIsr] = std::to_string(row.min_isr);
  for (const auto& [name, value] : row.others) out["settings"][name] = value;
  out["current"] = row.is_current;
  if (const Text rejection = explain::rejection_of(grid, row); !rejection.empty()) {
    out["rejected"] = rejection.english();
    return out;
  }
  const api::GridCell& healthy = *grid.cell(row, api::GridColumn::no_failure);
  const std::optional<api::Waited>& latency = healthy.cost.usual_latency;
  out["lost_nothing"] = explain::loses_nothing(row);
  out["latency_ms"] = latency ? GridJson(milliseconds_of(latency->time)) : GridJson();
  out["copies"] = row.copies;
  out["bytes_per_s_between_racks"] = grid.racks > 1 ? GridJson(static_cast<std::int64_t>(healthy.rack_bytes_per_s)) : GridJson();
  for (std::size_t i = 0; i < grid.columns.size(); ++i)
    out["cells"][explain::words_of(grid.columns[i]).name] = cell_json(*row.cells[i], grid.columns[i], budget);
  return out;
}

}  // namespace

std::string show_grid(const api::CompareGrid& grid, Duration budget) {
  return explain::grid_markdown(explain::sheet_of(grid, budget), &Text::english);
}

std::string grid_json(const api::CompareGrid& grid, Duration budget) {
  const explain::GridSheet sheet = explain::sheet_of(grid, budget);
  GridJson out;
  out["topic"] = grid.topic;
  out["budget_ms"] = milliseconds_of(budget);
  for (const Text& sentence : sheet.summary) out["summary"].push_back(sentence.english());
  for (const Text& sentence : sheet.assumptions) out["assumptions"].push_back(sentence.english());
  for (const api::GridRow& row : grid.rows) out["rows"].push_back(row_json(grid, row, budget));
  return json_text(out, 2);
}

Status write_grid_page(const std::string& path, const api::CompareGrid& grid, Duration budget) {
  const explain::GridSheet sheet = explain::sheet_of(grid, budget);
  return os::replace_file(path, html_page(sheet.title.english(), "<main>" + explain::grid_html(sheet, &Text::english) + "</main>"));
}

}  // namespace hw::scenario
