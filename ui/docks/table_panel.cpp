#include "ui/docks/table_panel.h"

#include <QAction>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QSplitter>

#include "ui/docks/table_columns.h"
#include "ui/shared/signs.h"
#include "ui/shared/style.h"
#include "ui/widgets/builders.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

void restyleTable(QTableView* table) {
  table->verticalHeader()->setDefaultSectionSize(scaled(26));
  if (auto* columns = table->findChild<TableColumns*>()) columns->restyle();
}

QTableView* makeTable(TableModel* model, const Words& name, QWidget* parent, TableProxy* proxy) {
  if (proxy == nullptr) proxy = new TableProxy(parent);
  auto* table = new QTableView(parent);
  proxy->setSourceModel(model);
  table->setModel(proxy);
  inEveryLanguage(table, [table, name] { table->setAccessibleName(name()); });
  table->setSelectionBehavior(QAbstractItemView::SelectRows);
  table->setSelectionMode(QAbstractItemView::SingleSelection);
  table->setEditTriggers(QAbstractItemView::NoEditTriggers);
  table->setShowGrid(false);
  table->setWordWrap(false);
  table->setTabKeyNavigation(false);
  table->setVerticalScrollMode(QAbstractItemView::ScrollPerItem);
  table->setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
  table->verticalHeader()->hide();
  table->verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
  table->verticalHeader()->setMinimumSectionSize(10);
  table->horizontalHeader()->setHighlightSections(false);
  table->horizontalHeader()->setStretchLastSection(true);
  table->horizontalHeader()->setSortIndicatorClearable(true);
  table->horizontalHeader()->setSectionsMovable(true);
  table->setSortingEnabled(true);
  table->horizontalHeader()->setSortIndicator(-1, Qt::AscendingOrder);
  proxy->sort(-1);
  new TableColumns(*table, *model);
  restyleTable(table);
  return table;
}

QLineEdit* makeFilter(TableProxy* proxy, const Words& name, QWidget* parent) {
  auto* filter = new QLineEdit(parent);
  filter->setProperty("role", "filter");
  filter->addAction(signIcon(Sign::search, Tone::text_dim), QLineEdit::LeadingPosition);
  filter->setMaximumWidth(scaled(240));
  QObject::connect(filter, &QLineEdit::textChanged, proxy, &TableProxy::setFilterText);
  letClear(filter);
  inEveryLanguage(filter, [filter, name] {
    filter->setPlaceholderText(QCoreApplication::translate("hw::ui::LivePanel", "Filter"));
    filter->setAccessibleName(name());
  });
  return filter;
}

QVBoxLayout* panelLayout(QWidget* panel) { return paddedColumn(panel, {8, 6, 4, 0}, 4); }

void onRowOpened(QTableView* table, const std::function<void(const QModelIndex&)>& opened) {
  for (const auto signal : {&QTableView::clicked, &QTableView::activated})
    QObject::connect(table, signal, table, [opened](const QModelIndex& index) {
      if (index.isValid()) opened(index);
    });
}

void onRowChosen(QTableView* table, const std::function<void(const QVariant&)>& chosen) {
  onRowOpened(table, [chosen](const QModelIndex& index) { chosen(index.data(SubjectRole)); });
  QObject::connect(table->selectionModel(), &QItemSelectionModel::currentRowChanged, table, [table, chosen](const QModelIndex& now) {
    if (table->hasFocus() && now.isValid()) chosen(now.data(SubjectRole));
  });
}

template <class Model>
QTableView* TablePanel::addTable(Model* model, const Words& name, const ThingOf& thing_of, RowOf row_of) {
  QTableView* view = makeTable(model, name, this);
  if (thing_of) onRowChosen(view, [this, thing_of](const QVariant& subject) { emit selectRequested(thing_of(subject)); });
  tables_.push_back({view, [model](const api::Snapshot& snapshot) { model->apply(snapshot); }, std::move(row_of)});
  return view;
}

void TablePanel::arrange(QWidget* body, const Words& filter_name, const std::optional<Words>& button) {
  auto* box = panelLayout(this);
  auto* filter = makeFilter(proxyOf(tables_.front().view), filter_name, this);
  for (std::size_t i = 1; i < tables_.size(); ++i) connect(filter, &QLineEdit::textChanged, proxyOf(tables_[i].view), &TableProxy::setFilterText);
  if (button) {
    auto* add = makeButton(this, *button);
    add->setIcon(signIcon(Sign::add));
    connect(add, &QPushButton::clicked, this, &TablePanel::addRequested);
    auto* head = new QHBoxLayout;
    head->addWidget(filter, 1);
    head->addStretch(1);
    head->addWidget(add);
    box->addLayout(head);
  } else {
    box->addWidget(filter);
  }
  box->addWidget(body, 1);
}

void TablePanel::refresh(const api::Snapshot& snapshot) {
  for (const Table& table : tables_) table.apply(snapshot);
}

/// The thing's row becomes the current one; none where it is not listed, or where something else is selected.
void TablePanel::markListed(const Selection& thing) {
  for (const Table& table : tables_) {
    if (!table.row_of) continue;
    const TableProxy* proxy = proxyOf(table.view);
    const QModelIndex index = proxy->mapFromSource(proxy->sourceModel()->index(table.row_of(thing), 0));
    if (index.isValid() && index.row() == table.view->currentIndex().row()) continue;
    if (!index.isValid()) table.view->clearSelection();
    table.view->setCurrentIndex(index);
  }
}

BrokersPanel::BrokersPanel(QWidget* parent) : TablePanel(150, parent), model_(new BrokerModel(this)) {
  auto* table = addTable(model_, [] { return tr("Brokers"); },
                         [](const QVariant& id) { return Selection::ofBroker(BrokerId{id.toInt()}); },
                         [this](const Selection& thing) { return thing.broker != kNoBroker ? model_->find(thing.broker.v) : -1; });
  arrange(table, [] { return tr("Filter brokers"); });
}

PartitionsPanel::PartitionsPanel(QWidget* parent) : TablePanel(200, parent), model_(new PartitionModel(this)) {
  auto* table = addTable(model_, [] { return tr("Partitions"); },
                         [](const QVariant& key) { return Selection::ofPartition(partitionOfKey(key.toLongLong())); },
                         [this](const Selection& thing) { return thing.partition.partition.v >= 0 ? model_->find(partitionKey(thing.partition)) : -1; });
  arrange(table, [] { return tr("Filter partitions"); });
}

void PartitionsPanel::showThoseOn(BrokerId broker) {
  if (model_->only() == broker) return;
  model_->setOnly(broker);
  refreshNow();
}

void PartitionsPanel::setShowInternal(bool show) {
  model_->setShowInternal(show);
  refreshNow();
}

TopicsPanel::TopicsPanel(QWidget* parent) : TablePanel(200, parent), model_(new TopicModel(this)) {
  auto* table = addTable(model_, [] { return tr("Topics"); },
                         [](const QVariant& index) { return Selection::ofTopic(TopicIndex{index.toInt()}); },
                         [this](const Selection& thing) { return thing.partition.topic.v >= 0 ? model_->find(thing.partition.topic.v) : -1; });
  arrange(table, [] { return tr("Filter topics"); }, [] { return tr("Create topic…"); });
}

void TopicsPanel::setShowInternal(bool show) {
  model_->setShowInternal(show);
  refreshNow();
}

GroupsPanel::GroupsPanel(QWidget* parent) : TablePanel(200, parent) {
  auto* groups = new GroupModel(this);
  auto* members = new MemberModel(this);
  auto* groups_table = addTable(groups, [] { return tr("Consumer groups"); },
                                [](const QVariant& id) { return Selection::ofGroup(id.toString()); },
                                [groups](const Selection& thing) { return thing.kind == Selection::Kind::group ? groups->find(thing.group.toStdString()) : -1; });
  auto* members_table = addTable(members, [] { return tr("Consumers"); },
                                 [](const QVariant& id) { return Selection::ofConsumer(ConsumerIndex{id.toInt()}); },
                                 [members](const Selection& thing) { return thing.kind == Selection::Kind::consumer ? members->find(thing.client.consumer.v) : -1; });
  auto* split = makeSplitter(Qt::Vertical, {groups_table, members_table}, this);
  split->setStretchFactor(0, 2);
  split->setStretchFactor(1, 3);
  arrange(split, [] { return tr("Filter groups and consumers"); }, [] { return tr("Start consumer…"); });
}

LedgerPanel::LedgerPanel(QWidget* parent) : TablePanel(150, parent), lost_(new LostModel(this)), processing_(new ProcessingModel(this)) {
  auto* ledger = new LedgerModel(this);
  const auto producer_of = [](const QVariant& id) {
    return id.toInt() < 0 ? Selection() : Selection::ofProducer(ProducerIndex{id.toInt()});
  };
  auto* ledger_table = addTable(ledger, [] { return tr("Producer delivery report"); }, producer_of,
                                [ledger](const Selection& thing) { return thing.kind == Selection::Kind::producer ? ledger->find(thing.client.producer.v) : -1; });
  auto* lost_table = addTable(lost_, [] { return tr("Lost records"); });
  processing_table_ = addTable(processing_, [] { return tr("Consumer delivery report"); },
                               [](const QVariant& id) { return Selection::ofGroup(id.toString()); },
                               [this](const Selection& thing) { return thing.kind == Selection::Kind::group ? processing_->find(thing.group.toStdString()) : -1; });
  processing_table_->setMinimumHeight(scaled(56));  // The headings and one group.
  lost_box_ = new QWidget(this);
  auto* lostLayout = flushColumn(lost_box_, scaled(2));
  auto* lostHead = roleLabel({}, "section", lost_box_);
  inEveryLanguage(lostHead, [lostHead] { lostHead->setText(tr("Lost records: click a row to see the election that caused the loss")); });
  lostLayout->addWidget(lostHead);
  lostLayout->addWidget(lost_table, 1);
  auto* split = makeSplitter(Qt::Vertical, {ledger_table, lost_box_, processing_table_}, this);
  split->setStretchFactor(0, 3);
  split->setStretchFactor(1, 2);
  arrange(split, [] { return tr("Filter the report"); }, [] { return tr("Start producer…"); });
  lost_box_->hide();
  processing_table_->hide();
  onRowOpened(lost_table, [this, lost_table](const QModelIndex& index) {
    const qint64 seq = index.data(SubjectRole).toLongLong();
    if (seq > 0) emit eventRequested(EventSeq{seq});
    const auto& row = lost_->row(proxyOf(lost_table)->mapToSource(index).row());
    emit lostRequested(row.where, Offset{row.first});
  });
}

void LedgerPanel::refresh(const api::Snapshot& snapshot) {
  TablePanel::refresh(snapshot);
  lost_box_->setVisible(lost_->rowCount() > 0);
  processing_table_->setMaximumHeight(scaled(34 + 26 * std::max(1, processing_->rowCount())));
  processing_table_->setVisible(processing_->rowCount() > 0);
}

}  // namespace hw::ui
