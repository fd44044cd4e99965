#include "ui/docks/tables_view.h"

#include <QPushButton>
#include <QSplitter>

#include "ui/docks/table_panel.h"
#include "ui/language/language.h"
#include "ui/shared/selected.h"
#include "ui/shared/style.h"
#include "ui/widgets/builders.h"

namespace hw::ui {

TablesView::TablesView(QWidget* parent) : QWidget(parent) {
  auto* box = flushColumn(this);
  auto* split = makeSplitter(Qt::Horizontal, {}, this);
  brokers_ = new BrokersPanel(split);
  auto* right = new QWidget(split);
  auto* column = flushColumn(right, 0);
  all_ = new QPushButton(right);
  all_->hide();
  column->addWidget(all_, 0, Qt::AlignLeft);
  partitions_ = new PartitionsPanel(right);
  column->addWidget(partitions_, 1);
  split->setStretchFactor(0, 5);
  split->setStretchFactor(1, 7);
  box->addWidget(split);
  connect(all_, &QPushButton::clicked, this, [this] { only(BrokerId{-1}); });
  inEveryLanguage(this, [this] { only(partitions_->model()->only()); });
}

void TablesView::apply(const std::shared_ptr<const api::Snapshot>& snapshot) {
  brokers_->apply(snapshot);
  partitions_->apply(snapshot);
}

void TablesView::share(Selected& selected) {
  connect(&selected, &Selected::changed, this, [this](const Selection& thing) {
    if (thing.kind == Selection::Kind::broker) only(thing.broker);
    if (thing.kind == Selection::Kind::none) only(BrokerId{-1});
  });
  brokers_->share(selected);
  partitions_->share(selected);
}

void TablesView::setShowInternal(bool on) { partitions_->setShowInternal(on); }

void TablesView::only(BrokerId broker) {
  all_->setVisible(broker.v >= 0);
  setButtonText(all_, tr("Partitions on broker %1: show all").arg(broker.v));
  partitions_->showThoseOn(broker);
}

}  // namespace hw::ui
