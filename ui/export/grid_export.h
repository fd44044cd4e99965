// The grid of Compare settings as Markdown, an HTML page or a picture, in the window's language. GUI thread.
#pragma once

#include "core/explain/grid_sheet.h"
#include "ui/shared/html.h"

namespace hw::ui {

QString gridMarkdown(const explain::GridSheet& sheet);
/// The grid as a part of a page.
Html gridSection(const explain::GridSheet& sheet);
/// A name that ends in .png gives a picture, and any other a page. Returns why no file was written, or an empty string.
QString writeGrid(const explain::GridSheet& sheet, const QString& path);

}  // namespace hw::ui
