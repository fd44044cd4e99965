#include "ui/docks/what_if_panel.h"

#include <QSplitter>
#include <QVBoxLayout>

#include "ui/docks/table_panel.h"
#include "ui/language/language.h"
#include "ui/shared/other_failures.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/widgets/builders.h"

namespace hw::ui {

WhatIfPanel::WhatIfPanel(QWidget* parent) : LivePanel(200, parent) {
  model_ = new WhatIfModel(this);
  partitions_ = new IfDiedPartitionModel(this);
  table_ = makeTable(model_, [] { return tr("Failure impact"); }, this);
  partitions_table_ = makeTable(partitions_, [] { return tr("Affected partitions"); }, this);
  auto* below = new QWidget(this);
  auto* belowLayout = flushColumn(below, scaled(2));
  heading_ = wrappingLabel({}, "section", below);  // it must not hold the table beside it narrow
  belowLayout->addWidget(heading_);
  belowLayout->addWidget(partitions_table_, 1);
  auto* split = makeSplitter(Qt::Horizontal, {table_, below}, this);
  split->setStretchFactor(0, 1);
  split->setStretchFactor(1, 1);
  split->setSizes({110, 100});  // in proportion
  panelLayout(this)->addWidget(split, 1);
  onRowChosen(table_, [this](const QVariant& place) { choose(place.toInt()); });
  onRowOpened(partitions_table_,
              [this](const QModelIndex& index) { emit selectRequested(Selection::ofPartition(partitionOfKey(index.data(SubjectRole).toLongLong()))); });
  inEveryLanguage(this, [this] {
    if (snapshot()) refresh(*snapshot());
  });
}

void WhatIfPanel::choose(int place) {
  by_hand_ = true;
  chosen_ = place;
  if (!snapshot()) return;
  refresh(*snapshot());
  const int row = model_->find(place);
  if (row < 0) return;
  const auto& found = model_->row(row).found;
  emit firstWanted(found.broker, found.broker.v >= 0 ? QString() : text::qs(found.rack));
  if (found.broker.v >= 0) emit selectRequested(Selection::ofBroker(found.broker));
}

void WhatIfPanel::follow(const Selection& selection) {
  BrokerId broker = selection.broker;
  if (selection.kind == Selection::Kind::partition && snapshot())
    if (const auto p = findPartition(*snapshot(), selection.partition)) broker = p->leader;
  if (broker.v >= 0) emit firstWanted(broker, {});
}

void WhatIfPanel::refresh(const api::Snapshot& s) {
  model_->apply(s);
  for (int i = 0; !by_hand_ && i < model_->rowCount(); ++i)
    if (model_->row(i).worst) {
      chosen_ = model_->row(i).place;
      break;
    }
  const int row = model_->find(chosen_);
  partitions_->show(row < 0 ? nullptr : &model_->row(row).found);
  QString text = tr("No results yet.");
  if (row >= 0) text = tr("Partitions affected by losing %1").arg(model_->index(row, WhatIfModel::who).data().toString());
  if (row >= 0 && partitions_->rowCount() == 0) text = tr("No partitions affected by losing %1").arg(model_->index(row, WhatIfModel::who).data().toString());
  if (const QStringList others = row < 0 ? QStringList() : otherFailures(model_->row(row).found.as_set); !others.isEmpty())
    text = tr("Losing %1: %2").arg(model_->index(row, WhatIfModel::who).data().toString(), others.join(QStringLiteral(", ")));
  if (heading_->text() != text) heading_->setText(text);
}

}  // namespace hw::ui
