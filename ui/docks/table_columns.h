// The columns of a table: as many from the left as have room, so that it never scrolls sideways. Whoever wants others chooses them in the menu of the
// headings, and they stay. GUI thread.
#pragma once

#include <QObject>

class QTableView;

namespace hw::ui {

class TableModel;

class TableColumns : public QObject {
  Q_OBJECT
 public:
  /// Of a table that shows `model` through a proxy; belongs to the table.
  TableColumns(QTableView& table, const TableModel& model);
  /// The widths anew: the size of the text, or the language, is another.
  void restyle();
  /// Stops hiding the columns that do not fit, for a table whose owner chooses them.
  void keepAll() { chosen_ = true; }

 protected:
  bool eventFilter(QObject* object, QEvent* event) override;

 private:
  int widthOf(int column) const;
  void fit();
  void showMenu(const QPoint& at);

  QTableView& table_;
  const TableModel& model_;
  bool chosen_ = false;  // by a person
};

}  // namespace hw::ui
