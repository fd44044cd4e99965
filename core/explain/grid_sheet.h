// The grid in words, which the window, Markdown, HTML and JSON share.
#pragma once

#include <optional>
#include <vector>

#include "core/explain/grid_outcome.h"

namespace hw::explain {

struct ColumnWords {
  /// The key in JSON.
  const char* name = "";
  TextId title;
  /// What is done, and to which target.
  TextId rule;
};
ColumnWords words_of(api::GridColumn column);

struct OutcomeLook {
  /// The value in JSON.
  const char* name = "";
  const char* symbol = "";
  /// They keep their contrast on a light page and on a dark one.
  const char* fill = "";
  const char* ink = "";
};
OutcomeLook look_of(GridOutcome outcome);

struct SheetCell {
  GridOutcome outcome = GridOutcome::unfinished;
  /// Such as "17" and "lost".
  Text figure;
  Text word;
};

struct SheetRow {
  /// The acks value and min ISR.
  Text name;
  /// The added settings.
  Text others;
  bool is_current = false;
  bool loses_nothing = false;
  /// If it is not empty, the row has no figures.
  Text rejection;
  /// By GridSheet::cost_titles.
  Texts costs;
  std::vector<SheetCell> cells;
};

struct GridSheet {
  Text title;
  Texts cost_titles;
  std::vector<api::GridColumn> columns;
  std::vector<SheetRow> rows;
  /// Of the rows that lose nothing, the one whose writes stop or wait in the fewest columns, and then the cheapest.
  std::optional<std::size_t> best_row;
  /// The first sentence says which rows lose nothing. It is never empty.
  Texts summary;
  Texts assumptions;
};

GridSheet sheet_of(const api::CompareGrid& grid, Duration budget);
Text full_name(const SheetRow& row);
/// All figures of a finished cell, or why it has none.
Texts details_of(const api::GridCell& cell);

}  // namespace hw::explain
