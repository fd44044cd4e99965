#include "ui/docks/table_columns.h"

#include <QApplication>
#include <QEvent>
#include <QFontMetrics>
#include <QHeaderView>
#include <QMenu>
#include <QTableView>
#include <algorithm>

#include "ui/models/cluster_models.h"
#include "ui/shared/style.h"

namespace hw::ui {

TableColumns::TableColumns(QTableView& table, const TableModel& model) : QObject(&table), table_(table), model_(model) {
  table.viewport()->installEventFilter(this);
  table.horizontalHeader()->setContextMenuPolicy(Qt::CustomContextMenu);
  connect(table.horizontalHeader(), &QWidget::customContextMenuRequested, this, &TableColumns::showMenu);
}

int TableColumns::widthOf(int column) const {
  const Column& c = model_.columns()[static_cast<std::size_t>(column)];
  // A heading is never cut off; the rest is room for the padding and the sort arrow.
  const int heading = c.title.isEmpty() ? 0 : QFontMetrics(QApplication::font()).horizontalAdvance(c.title) + scaled(30);
  return std::max(scaled(c.width), heading);
}

void TableColumns::restyle() {
  for (int i = 0; i < model_.columnCount(); ++i) table_.setColumnWidth(i, widthOf(i));
  fit();
}

void TableColumns::fit() {
  if (chosen_) return;
  const QHeaderView& header = *table_.horizontalHeader();
  int room = table_.viewport()->width();
  bool hidden = false;
  for (int place = 0; place < header.count(); ++place) {
    const int column = header.logicalIndex(place), width = widthOf(column);
    hidden = hidden || (place > 0 && width > room);
    room -= width;
    if (table_.isColumnHidden(column) == hidden) continue;
    table_.setColumnHidden(column, hidden);
    if (!hidden) table_.setColumnWidth(column, width);
  }
}

bool TableColumns::eventFilter(QObject*, QEvent* event) {
  if (event->type() == QEvent::Resize) fit();
  return false;
}

void TableColumns::showMenu(const QPoint& at) {
  auto* menu = new QMenu(&table_);
  menu->setAttribute(Qt::WA_DeleteOnClose);
  for (int i = 0; i < model_.columnCount(); ++i) {
    const Column& c = model_.columns()[static_cast<std::size_t>(i)];
    if (c.title.isEmpty()) continue;
    QAction* one = menu->addAction(c.title);
    one->setCheckable(true);
    one->setChecked(!table_.isColumnHidden(i));
    one->setToolTip(c.tip);
    connect(one, &QAction::toggled, this, [this, i](bool on) {
      chosen_ = true;
      table_.setColumnHidden(i, !on);
      if (on) table_.setColumnWidth(i, widthOf(i));
    });
  }
  menu->addSeparator();
  connect(menu->addAction(tr("Show columns that fit")), &QAction::triggered, this, [this] {
    chosen_ = false;
    fit();
  });
  menu->popup(table_.horizontalHeader()->mapToGlobal(at));
}

}  // namespace hw::ui
