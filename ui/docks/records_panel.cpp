#include "ui/docks/records_panel.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTableView>
#include <algorithm>

#include "ui/docks/table_panel.h"
#include "ui/language/language.h"
#include "ui/models/record_table_model.h"
#include "ui/shared/text.h"
#include "ui/widgets/builders.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

RecordsPanel::RecordsPanel(QWidget* parent)
    : LivePanel(250, parent),
      model_(new RecordTableModel(this)),
      topic_(new QComboBox(this)),
      partition_(new QComboBox(this)),
      older_(makeButton(this, [] { return tr("Older"); })),
      newer_(makeButton(this, [] { return tr("Newer"); })),
      range_(roleLabel({}, "dim", this)) {
  auto* proxy = new TableProxy(this);
  table_ = makeTable(
      model_, [] { return tr("Records"); }, this, proxy);
  auto* tools = new QHBoxLayout;
  for (QComboBox* box : {topic_, partition_}) box->setSizeAdjustPolicy(QComboBox::AdjustToContents);
  tools->addWidget(topic_);
  tools->addWidget(partition_);
  tools->addWidget(makeFilter(
      proxy, [] { return tr("Filter records"); }, this));
  range_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
  tools->addWidget(range_, 1);
  tools->addWidget(older_);
  tools->addWidget(newer_);
  auto* rows = paddedColumn(this, {8, 6, 4, 0});
  rows->addLayout(tools);
  rows->addWidget(table_);

  connect(topic_, &QComboBox::activated, this, [this] {
    choose({TopicIndex{topic_->currentData().toInt()}, PartitionIndex{0}}, kNoOffset);
  });
  connect(partition_, &QComboBox::activated, this, [this](int index) {
    choose({wanted_.partition.topic, PartitionIndex{index}}, kNoOffset);
  });
  connect(older_, &QPushButton::clicked, this,
          [this] { choose(wanted_.partition, Offset{std::max<std::int64_t>(0, first_shown_.v - api::kPlacesMax)}); });
  connect(newer_, &QPushButton::clicked, this, [this] { choose(wanted_.partition, first_shown_ + api::kPlacesMax); });
  connect(table_, &QTableView::clicked, this, [this, proxy](const QModelIndex& index) {
    emit selectRequested(
        Selection::ofRecord(model_->partition(), model_->broker(), model_->row(proxy->mapToSource(index).row()).offset));
  });
  inEveryLanguage(this, [this] {
    topic_->setAccessibleName(tr("Topic"));
    partition_->setAccessibleName(tr("Partition"));
    if (snapshot()) refreshNow();
  });
}

QWidget* RecordsPanel::focusTarget() { return table_; }

api::RecordsWanted RecordsPanel::wanted() const { return in_front_ ? wanted_ : api::RecordsWanted{}; }

void RecordsPanel::setFollowsCanvas(bool follows) {
  follows_canvas_ = follows;
  topic_->setEnabled(!follows);
  partition_->setEnabled(!follows);
}

void RecordsPanel::choose(TopicPartition partition, Offset from) {
  const api::RecordsWanted next{partition, from, api::kPlacesMax, {}};
  if (std::exchange(wanted_, next) != next) emit wantedChanged();
}

void RecordsPanel::follow(const Selection& thing) {
  const bool names_partition = thing.kind == Selection::Kind::partition || thing.kind == Selection::Kind::replica;
  if (names_partition) choose(thing.partition, kNoOffset);
}

void RecordsPanel::refresh(const api::Snapshot& snapshot) {
  if (!findPartition(snapshot, wanted_.partition)) {
    const auto first = firstUserTopic(snapshot);
    choose(first && !first->partitions.empty() ? first->partitions.front()->id : TopicPartition{}, kNoOffset);
  }
  model_->apply(snapshot);
  const TopicPartition shown = follows_canvas_ ? model_->partition() : wanted_.partition;

  // The lists are changed in place, so that an open one stays open.
  int count = 0;
  for (const auto& each : snapshot.topics) {
    if (each->internal && each->index != shown.topic) continue;
    if (count == topic_->count()) topic_->addItem(QString());
    topic_->setItemText(count, text::qs(each->name));
    topic_->setItemData(count++, each->index.v);
  }
  while (topic_->count() > count) topic_->removeItem(count);
  topic_->setCurrentIndex(topic_->findData(shown.topic.v));
  const auto topic = findTopic(snapshot, shown.topic);
  const int partitions = topic ? static_cast<int>(topic->partitions.size()) : 0;
  while (partition_->count() < partitions) partition_->addItem(QString::number(partition_->count()));
  while (partition_->count() > partitions) partition_->removeItem(partitions);
  partition_->setCurrentIndex(shown.partition.v);

  const auto partition = findPartition(snapshot, model_->partition());
  const api::ReplicaView* replica = partition ? findReplica(*partition, model_->broker()) : nullptr;
  first_shown_ = snapshot.records ? snapshot.records->from : Offset{0};
  const bool at_end = !replica || first_shown_.v + api::kPlacesMax >= replica->leo.v;
  older_->setEnabled(!follows_canvas_ && replica && first_shown_ > replica->log_start);
  newer_->setEnabled(!follows_canvas_ && !at_end);
  // The last page follows the log as it grows.
  if (at_end && replica && first_shown_ == wanted_.from && first_shown_ > replica->log_start) choose(wanted_.partition, kNoOffset);
  const int rows = model_->rowCount();
  range_->setText(rows == 0 ? tr("No records")
                            : tr("Offsets %1 to %2").arg(model_->row(0).offset.v).arg(model_->row(rows - 1).offset.v));
}

void RecordsPanel::setInFront(bool in_front) {
  if (std::exchange(in_front_, in_front) != in_front) emit wantedChanged();
}

}  // namespace hw::ui
