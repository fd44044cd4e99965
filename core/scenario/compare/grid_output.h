// The JSON and the HTML page of `compare --grid`. docs/acks.md describes the fields of the JSON.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/explain/grid_sheet.h"

namespace hw::scenario {

/// The grid is finished.
std::string grid_json(const api::CompareGrid& grid, Duration budget);
Status write_grid_page(const std::string& path, const explain::GridSheet& sheet);

}  // namespace hw::scenario
