// Wraps long text in a tree view. QTreeView itself measures a row without the width of its columns, and then elides. GUI thread.
#pragma once

#include <QHeaderView>
#include <QStyledItemDelegate>
#include <QTreeView>

namespace hw::ui {

class WrappingDelegate : public QStyledItemDelegate {
 public:
  /// Installs itself for `column`. The view owns it.
  WrappingDelegate(QTreeView& view, int column) : QStyledItemDelegate(&view), view_(view) {
    view.setWordWrap(true);
    view.setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    view.setItemDelegateForColumn(column, this);
    connect(view.header(), &QHeaderView::sectionResized, this, [this] { emit sizeHintChanged({}); });
  }

  QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
    QStyleOptionViewItem in_column = option;
    in_column.rect = QRect(0, 0, view_.columnWidth(index.column()), view_.fontMetrics().height());
    return QStyledItemDelegate::sizeHint(in_column, index);
  }

 private:
  const QTreeView& view_;
};

}  // namespace hw::ui
