// The grid as a document for a design review, with its summary and its assumptions.
#pragma once

#include <functional>
#include <string>

#include "core/explain/grid_sheet.h"

namespace hw::explain {

/// Renders a text in the reader's language.
using Translate = std::function<std::string(const Text&)>;

/// Its columns line up, so a terminal can show it too.
std::string grid_markdown(const GridSheet& sheet, const Translate& translate);
/// The inside of a page's body. It needs no style sheet.
std::string grid_html(const GridSheet& sheet, const Translate& translate);

}  // namespace hw::explain
