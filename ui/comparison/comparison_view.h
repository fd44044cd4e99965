// Compare settings, in the place of the canvas: the grid, and the chart of the chosen cell below it. GUI thread.
#pragma once

#include <QWidget>
#include <memory>

#include "ui/comparison/added_settings.h"
#include "ui/comparison/grid_table.h"
#include "ui/comparison/writes_chart.h"

class QDoubleSpinBox;
class QLabel;
class QPushButton;

namespace hw::ui {

class ComparisonView : public QWidget {
  Q_OBJECT

 public:
  explicit ComparisonView(QWidget* parent);
  /// The grid is null until the core has planned it. `vary` is what was asked for.
  void present(std::shared_ptr<const api::CompareGrid> grid, const std::vector<std::string>& vary, bool offers_apply);

  GridTable& table() const { return *table_; }
  AddedSettings& addedSettings() const { return *added_; }
  WritesChart& chart() const { return *chart_; }
  QDoubleSpinBox* budgetBox() const { return budget_; }
  QPushButton* copyButton() const { return copy_; }
  QPushButton* watchButton() const { return watch_; }
  QPushButton* closeButton() const { return close_; }

 signals:
  /// The table has another sheet.
  void changed();
  void watchRequested(hw::ui::GridTable::Place place);
  void newClusterRequested();
  void copyRequested();
  void saveRequested();
  void closeRequested();

 private:
  void refresh();
  void chooseWorst();
  void showChosen();
  void watchChosen();

  std::shared_ptr<const api::CompareGrid> grid_;
  bool offers_apply_ = false;
  QPushButton* cluster_;
  AddedSettings* added_;
  QDoubleSpinBox* budget_;
  QPushButton* copy_;
  QPushButton* save_;
  QPushButton* close_;
  GridTable* table_;
  QWidget* detail_;
  QLabel* detail_title_;
  QLabel* detail_text_;
  QPushButton* watch_;
  WritesChart* chart_;
};

}  // namespace hw::ui
