// The Markdown, the JSON and the HTML page of `compare --grid`. docs/acks.md describes the fields of the JSON.
#pragma once

#include <string>

#include "core/api/compare_grid.h"
#include "core/base/result.h"

namespace hw::scenario {

// These take a finished grid.
std::string show_grid(const api::CompareGrid& grid, Duration budget);
std::string grid_json(const api::CompareGrid& grid, Duration budget);
Status write_grid_page(const std::string& path, const api::CompareGrid& grid, Duration budget);

}  // namespace hw::scenario
