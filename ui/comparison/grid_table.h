// The table of Compare settings: a row for each combination of settings, and a column for each failure. GUI thread.
#pragma once

#include <QTableWidget>
#include <optional>

#include "core/explain/grid_sheet.h"

namespace hw::ui {

class GridTable : public QTableWidget {
  Q_OBJECT

 public:
  /// The indexes of a row and of a failure's column in the grid.
  struct Place {
    std::size_t row = 0;
    std::size_t column = 0;
  };

  explicit GridTable(QWidget* parent);
  /// The chosen cell stays, if the table keeps its shape.
  void present(explain::GridSheet sheet, bool offers_apply);
  const explain::GridSheet& sheet() const { return sheet_; }
  std::optional<Place> chosen() const;
  void choose(Place place);
  QRect rectOf(Place place) const;
  QRect applyRect(std::size_t row) const;

 signals:
  void applyRequested(std::size_t row);
  void watchRequested();

 protected:
  void resizeEvent(QResizeEvent* event) override;

 private:
  class Painter;
  int firstFailureColumn() const { return 1 + static_cast<int>(sheet_.cost_titles.size()); }
  int applyColumn() const { return firstFailureColumn() + static_cast<int>(sheet_.columns.size()); }
  void fillRow(int index);
  void setCell(int row, int column, const QString& text, Qt::ItemFlags flags);
  void fit();

  explain::GridSheet sheet_;
  bool offers_apply_ = false;
};

}  // namespace hw::ui
