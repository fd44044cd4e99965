#include "ui/comparison/grid_table.h"

#include <QHeaderView>
#include <QStyledItemDelegate>
#include <algorithm>

#include "core/base/search.h"
#include "ui/comparison/fitted_text.h"
#include "ui/language/core_text.h"
#include "ui/shared/style.h"
#include "ui/timebar/bar_marks.h"

namespace hw::ui {

class GridTable::Painter : public QStyledItemDelegate {
 public:
  explicit Painter(GridTable* table) : QStyledItemDelegate(table), table_(*table) {}

  void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
    const explain::SheetRow& row = table_.sheet_.rows.at(static_cast<std::size_t>(index.row()));
    const QRectF rect = QRectF(option.rect).adjusted(2, 2, -2, -2);
    const int failure = index.column() - table_.firstFailureColumn();
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->fillRect(option.rect, toned(row.is_current ? Tone::accent_soft : Tone::panel));
    if (index.column() == 0) {
      paintName(*painter, rect.adjusted(scaled(6), 0, 0, 0), row);
    } else if (!row.rejection.empty()) {
      drawFitted(*painter, rect, index.data().toString(), 14, false, toned(Tone::text_dim));
    } else if (failure < 0) {
      drawFitted(*painter, rect, index.data().toString(), 15, false, toned(Tone::text), Qt::AlignHCenter);
    } else if (failure < std::ssize(row.cells)) {
      paintCell(*painter, rect, row.cells[static_cast<std::size_t>(failure)]);
    } else {
      paintApply(*painter, rect, index.data().toString(), row.is_current);
    }
    if (index == table_.currentIndex()) {
      painter->setBrush(Qt::NoBrush);
      painter->setPen(QPen(toned(Tone::accent), 4));
      painter->drawRoundedRect(rect, scaled(6), scaled(6));
    }
    painter->restore();
  }

 private:
  static QRectF line(const QRectF& rect, double from_middle, int height) {
    return {rect.left(), rect.center().y() + from_middle, rect.width(), static_cast<double>(scaled(height))};
  }

  static void paintName(QPainter& painter, const QRectF& rect, const explain::SheetRow& row) {
    const QString name = (row.loses_nothing ? QStringLiteral("✓ ") : QString()) + coreSaid(row.name);
    const QColor color = toned(row.loses_nothing ? Tone::good : Tone::text);
    drawFitted(painter, row.others.empty() ? rect : line(rect, -scaled(21), 24), name, 17, true, color);
    drawFitted(painter, line(rect, scaled(2), 18), coreSaid(row.others), 13, false, toned(Tone::text));
  }

  static void paintCell(QPainter& painter, const QRectF& rect, const explain::SheetCell& cell) {
    const explain::OutcomeLook look = explain::look_of(cell.outcome);
    const bool is_empty = cell.outcome < explain::GridOutcome::fine;
    const QColor ink = is_empty ? toned(Tone::text_dim) : QColor(look.ink);
    painter.setPen(
        QPen(toned(Tone::panel_border), 1, cell.outcome == explain::GridOutcome::unfinished ? Qt::DashLine : Qt::SolidLine));
    painter.setBrush(is_empty ? QBrush() : QBrush(QColor(look.fill)));
    painter.drawRoundedRect(rect, scaled(6), scaled(6));
    const QString figure = (QString::fromUtf8(look.symbol) + QLatin1Char(' ') + coreSaid(cell.figure)).trimmed();
    const QRectF inner = rect.adjusted(3, 0, -3, 0);
    const int pixels = std::clamp(static_cast<int>(std::min(rect.width() / 5.6, rect.height() / 2.6) * 100 / scaled(100)), 14, 26);
    drawFitted(painter, line(inner, scaled(-4 - pixels), pixels + 7), figure, pixels, true, ink, Qt::AlignHCenter);
    drawFitted(painter, line(inner, scaled(2), 18), coreSaid(cell.word), 13, false, ink, Qt::AlignHCenter);
  }

  static void paintApply(QPainter& painter, const QRectF& rect, const QString& text, bool is_current) {
    const QRectF button = line(rect.adjusted(2, 0, -2, 0), -scaled(14), 28);
    if (!is_current && !text.isEmpty()) {
      painter.setPen(toned(Tone::panel_border));
      painter.setBrush(toned(Tone::raised));
      painter.drawRoundedRect(button, scaled(6), scaled(6));
    }
    drawFitted(painter, button, text, 13, true, toned(is_current ? Tone::accent : Tone::text), Qt::AlignHCenter);
  }

  const GridTable& table_;
};

GridTable::GridTable(QWidget* parent) : QTableWidget(parent) {
  setItemDelegate(new Painter(this));
  setEditTriggers(NoEditTriggers);
  setSelectionMode(SingleSelection);
  setShowGrid(false);
  setTabKeyNavigation(false);
  setHorizontalScrollMode(ScrollPerPixel);
  setVerticalScrollMode(ScrollPerPixel);
  verticalHeader()->hide();
  horizontalHeader()->setDefaultAlignment(Qt::AlignCenter | Qt::Alignment(Qt::TextWordWrap));
  horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
  horizontalHeader()->setSectionsClickable(false);
  horizontalHeader()->setHighlightSections(false);
  horizontalHeader()->setStyleSheet(QStringLiteral("QHeaderView::section { padding: 0; }"));
  const auto apply = [this](int row, int column) {
    const bool is_button = column == applyColumn() && item(row, column)->flags().testFlag(Qt::ItemIsEnabled);
    if (is_button) emit applyRequested(static_cast<std::size_t>(row));
    return is_button;
  };
  connect(this, &QTableWidget::cellClicked, this, apply);
  connect(this, &QTableWidget::cellActivated, this, [this, apply](int row, int column) {
    // Some styles activate a cell with the click that chooses it.
    const bool is_single_click =
        style()->styleHint(QStyle::SH_ItemView_ActivateItemOnSingleClick, nullptr, this) != 0 && underMouse();
    if (!is_single_click && !apply(row, column)) emit watchRequested();
  });
}

void GridTable::present(explain::GridSheet sheet, bool offers_apply) {
  sheet_ = std::move(sheet);
  offers_apply_ = offers_apply;
  setRowCount(static_cast<int>(sheet_.rows.size()));
  setColumnCount(sheet_.rows.empty() ? 0 : applyColumn() + 1);
  if (sheet_.rows.empty()) return;
  QStringList headings{coreSaid("grid.row.heading"_msg)};
  for (const Text& title : sheet_.cost_titles) headings << coreSaid(title);
  for (const api::GridColumn column : sheet_.columns) headings << coreSaid(explain::words_of(column).title);
  setHorizontalHeaderLabels(headings << QString());
  for (int column = 1; column < applyColumn(); ++column) {
    const int failure = column - firstFailureColumn();
    const TextId rule =
        failure < 0 ? "grid.assumed.costs"_msg : explain::words_of(sheet_.columns[static_cast<std::size_t>(failure)]).rule;
    horizontalHeaderItem(column)->setToolTip(coreSaid(rule));
  }
  clearSpans();
  for (int row = 0; row < rowCount(); ++row) fillRow(row);
  fit();
  viewport()->update();
}

void GridTable::setCell(int row, int column, const QString& text, Qt::ItemFlags flags) {
  if (item(row, column) == nullptr) setItem(row, column, new QTableWidgetItem);
  item(row, column)->setText(text);
  item(row, column)->setFlags(flags);
}

void GridTable::fillRow(int index) {
  const explain::SheetRow& row = sheet_.rows[static_cast<std::size_t>(index)];
  const QString name = (coreSaid(row.name) + QLatin1Char(' ') + coreSaid(row.others)).trimmed();
  setCell(index, 0, name, {});
  item(index, 0)->setToolTip(row.loses_nothing ? tr("%1 lost nothing in these failures.").arg(name) : name);
  if (!row.rejection.empty()) {
    for (int column = 1; column < columnCount(); ++column)
      setCell(index, column, column == 1 ? coreSaid(row.rejection) : QString(), {});
    return setSpan(index, 1, 1, columnCount() - 1);
  }
  int column = 1;
  for (const Text& cost : row.costs) setCell(index, column++, coreSaid(cost), {});
  for (const explain::SheetCell& cell : row.cells) {
    const QString place = name + QStringLiteral(", ") + horizontalHeaderItem(column)->text();
    const QString result = (coreSaid(cell.figure) + QLatin1Char(' ') + coreSaid(cell.word)).trimmed();
    setCell(index, column++, place + QStringLiteral(": ") + result, Qt::ItemIsEnabled | Qt::ItemIsSelectable);
  }
  const bool is_button = offers_apply_ && !row.is_current;
  QString word = is_button ? tr("Apply") : QString();
  if (row.is_current) word = tr("Current");
  setCell(index, column, word, is_button ? Qt::ItemIsEnabled : Qt::NoItemFlags);
  item(index, column)->setToolTip(is_button ? tr("Gives your cluster these settings") : QString());
}

void GridTable::fit() {
  if (sheet_.rows.empty()) return;
  const bool has_others = any_of(sheet_.rows, [](const explain::SheetRow& row) { return !row.others.empty(); });
  const int name = scaled(has_others ? 200 : 176);
  const int cost = scaled(64);
  const int failures = static_cast<int>(sheet_.columns.size());
  const int cell = std::max(scaled(70), (viewport()->width() - name - cost * firstFailureColumn()) / failures);
  for (int column = 1; column < columnCount(); ++column)
    setColumnWidth(column, column < firstFailureColumn() || column == applyColumn() ? cost : cell);
  setColumnWidth(0, std::max(name, viewport()->width() - cost * firstFailureColumn() - cell * failures));
  horizontalHeader()->setFixedHeight(horizontalHeader()->fontMetrics().lineSpacing() * (cell < scaled(112) ? 3 : 2) + scaled(4));
  verticalHeader()->setDefaultSectionSize(std::clamp(viewport()->height() / rowCount(), scaled(46), scaled(96)));
}

void GridTable::resizeEvent(QResizeEvent* event) {
  QTableWidget::resizeEvent(event);
  fit();
}

std::optional<GridTable::Place> GridTable::chosen() const {
  if (currentRow() < 0 || currentColumn() < firstFailureColumn() || currentColumn() >= applyColumn()) return std::nullopt;
  return Place{static_cast<std::size_t>(currentRow()), static_cast<std::size_t>(currentColumn() - firstFailureColumn())};
}

void GridTable::choose(Place place) {
  setCurrentCell(static_cast<int>(place.row), firstFailureColumn() + static_cast<int>(place.column));
}

QRect GridTable::rectOf(Place place) const {
  return visualRect(model()->index(static_cast<int>(place.row), firstFailureColumn() + static_cast<int>(place.column)));
}

QRect GridTable::applyRect(std::size_t row) const { return rectOf({row, sheet_.columns.size()}); }

}  // namespace hw::ui
