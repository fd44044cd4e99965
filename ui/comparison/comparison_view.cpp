#include "ui/comparison/comparison_view.h"

#include <QDoubleSpinBox>
#include <algorithm>
#include <cmath>

#include "ui/language/core_text.h"
#include "ui/language/sentences.h"
#include "ui/shared/style.h"
#include "ui/widgets/builders.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

ComparisonView::ComparisonView(QWidget* parent)
    : QWidget(parent),
      cluster_(new QPushButton(this)),
      added_(new AddedSettings(this)),
      budget_(new QDoubleSpinBox(this)),
      copy_(makeButton(this, [] { return tr("Copy as Markdown"); })),
      save_(makeButton(this, [] { return tr("Save…"); })),
      close_(new QPushButton(this)),
      table_(new GridTable(this)),
      detail_(new QWidget(this)),
      detail_title_(wrappingLabel({}, "section", detail_)),
      detail_text_(wrappingLabel({}, detail_)),
      watch_(makeButton(detail_, [] { return tr("Watch"); })),
      chart_(new WritesChart(detail_)) {
  setFocusPolicy(Qt::ClickFocus);
  // It shares a stack with the canvas, and must take no room from the panels while it is hidden.
  setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
  budget_->setRange(0.01, 600);
  budget_->setSingleStep(0.5);
  budget_->setSuffix(QStringLiteral(" s"));
  budget_->setButtonSymbols(QAbstractSpinBox::PlusMinus);
  budget_->setValue(explain::kDefaultLatencyBudget.seconds());
  setRole(watch_, "primary");
  auto* budget_label = new QLabel(this);
  auto* head = new QHBoxLayout;
  head->addWidget(cluster_);
  head->addWidget(added_, 1);
  for (QWidget* widget : std::initializer_list<QWidget*>{budget_label, budget_, copy_, save_, close_}) head->addWidget(widget);
  auto* words = new QVBoxLayout;
  words->setSpacing(scaled(2));
  words->addWidget(detail_title_);
  words->addWidget(detail_text_);
  words->addStretch(1);
  auto* detail = flushRow(detail_, scaled(12));
  detail->addLayout(words, 2);
  detail->addWidget(watch_, 0, Qt::AlignVCenter);
  detail->addWidget(chart_, 3);
  auto* column = paddedColumn(this, {12, 8, 12, 6}, 8);
  column->addLayout(head);
  column->addWidget(table_, 1);
  column->addWidget(detail_);
  // The rows would move under the pointer if a click made room for the chart.
  detail_->setFixedHeight(scaled(150));

  connect(budget_, &QDoubleSpinBox::valueChanged, this, &ComparisonView::refresh);
  connect(cluster_, &QPushButton::clicked, this, &ComparisonView::newClusterRequested);
  connect(copy_, &QPushButton::clicked, this, &ComparisonView::copyRequested);
  connect(save_, &QPushButton::clicked, this, &ComparisonView::saveRequested);
  connect(close_, &QPushButton::clicked, this, &ComparisonView::closeRequested);
  connect(watch_, &QPushButton::clicked, this, &ComparisonView::watchChosen);
  connect(table_, &GridTable::watchRequested, this, &ComparisonView::watchChosen);
  connect(table_, &GridTable::currentCellChanged, this, &ComparisonView::showChosen);
  inEveryLanguage(this, [this, budget_label] {
    setAccessibleName(tr("Compare settings"));
    table_->setAccessibleName(tr("Settings against failures"));
    setNameAndTip(cluster_, tr("New cluster"), tr("To compare another design, create it as a new cluster"));
    budget_label->setText(tr("Latency budget"));
    setNameAndTip(budget_, budget_label->text(), tr("The longest time for which a write may wait"));
    save_->setToolTip(tr("Saves the grid with its assumptions, as an HTML page or a picture"));
    refresh();
  });
}

void ComparisonView::present(std::shared_ptr<const api::CompareGrid> grid, const std::vector<std::string>& vary,
                             bool offers_apply) {
  grid_ = std::move(grid);
  offers_apply_ = offers_apply;
  added_->present(grid_, vary);
  refresh();
}

void ComparisonView::refresh() {
  const bool is_finished = grid_ && grid_->is_finished();
  const Duration budget = millis(std::llround(budget_->value() * 1000));
  table_->present(grid_ ? explain::sheet_of(*grid_, budget) : explain::GridSheet{}, offers_apply_);
  if (is_finished && !table_->chosen()) chooseWorst();
  setButtonText(close_, is_finished ? tr("Close") : tr("Cancel"));
  cluster_->setVisible(grid_ && offers_apply_);
  if (grid_) {
    cluster_->setText(
        tr("Brokers: %1 · Partitions: %2 · %3/s…").arg(grid_->brokers).arg(grid_->partitions).arg(grid_->records_per_s));
  }
  copy_->setEnabled(is_finished);
  save_->setEnabled(is_finished);
  showChosen();
  emit changed();
}

/// Shows the worst that happens in the row that the summary names, or else with the current settings.
void ComparisonView::chooseWorst() {
  const std::vector<explain::SheetRow>& rows = table_->sheet().rows;
  const std::optional<std::size_t> best = table_->sheet().best_row;
  const auto row =
      best ? rows.begin() + static_cast<std::ptrdiff_t>(*best) : std::ranges::find(rows, true, &explain::SheetRow::is_current);
  if (row == rows.end() || row->cells.empty()) return;
  const auto worst = std::ranges::max_element(row->cells, {}, &explain::SheetCell::outcome);
  table_->choose({static_cast<std::size_t>(row - rows.begin()), static_cast<std::size_t>(worst - row->cells.begin())});
}

void ComparisonView::showChosen() {
  const std::optional<GridTable::Place> place = table_->chosen();
  const bool has_place = grid_ && place && place->row < grid_->rows.size() && place->row < table_->sheet().rows.size();
  const std::shared_ptr<const api::GridCell> cell = has_place ? grid_->rows[place->row].cells.at(place->column) : nullptr;
  chart_->present(cell);
  chart_->setVisible(cell != nullptr);
  watch_->setVisible(cell && cell->script);
  detail_title_->setVisible(cell != nullptr);
  if (!cell) return detail_text_->setText(tr("Click a cell to see its writes over time, and to watch it."));
  const explain::ColumnWords column = explain::words_of(grid_->columns[place->column]);
  detail_title_->setText(coreSaid(Text::of("grid.assumed.column"_msg, table_->sheet().rows[place->row].name, column.title)));
  QStringList figures;
  for (const Text& figure : explain::details_of(*cell)) figures << coreSaid(figure);
  detail_text_->setText(coreSaid(column.rule) + QLatin1Char('\n') + joinedSentences(figures));
}

void ComparisonView::watchChosen() {
  if (const std::optional<GridTable::Place> place = table_->chosen(); place && !watch_->isHidden()) emit watchRequested(*place);
}

}  // namespace hw::ui
