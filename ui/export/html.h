// What the report's pages look like: signs and tables. core/base/html_writer.h has the page and its style. They refer to nothing outside the file. GUI thread.
#pragma once

#include <QImage>
#include <QString>
#include <climits>
#include <functional>

#include "core/api/event.h"
#include "ui/models/keyed_model.h"
#include "ui/shared/html.h"
#include "ui/theme/theme.h"

namespace hw::ui::html {

/// "t-loss": the class that colours a text or a drawing.
QString toneClass(Tone tone);
/// The sign of an event, as the window draws it; it refers to a symbol that page() defines.
Html glyph(EventKind kind, EventTone tone);
QString symbolOf(EventKind kind, EventTone tone);

/// The image, which is in Format_RGB32, as a PNG of at most 255 colours within the page.
QString dataUrl(const QImage& image);

struct TableOptions {
  std::function<QString(int row)> link;  // the href of a row's first cell; empty: none
  int most = 600;                        // rows
  int columns = INT_MAX;                 // the later ones are left out
  int first_by = -1;                     // where there are more: the highest of this column come first
};
/// A whole page. `body` stands in its body as it is.
QString page(const QString& title, const Html& body);
/// A table that may be wider than the page.
Html wideTable(const Html& rows);
/// The same with a row of headings above `rows`.
Html wideTable(const std::vector<Column>& columns, const Html& rows);
/// A table of what a model shows. Nothing for a model without rows.
Html table(const TableModel& model, const TableOptions& options = {});

}  // namespace hw::ui::html
