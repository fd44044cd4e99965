#include "ui/dialogs/send_record_dialog.h"

#include <QComboBox>
#include <QLineEdit>
#include <QSpinBox>

#include "core/api/client_views.h"
#include "core/base/partitioner.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"
#include "ui/widgets/builders.h"

namespace hw::ui {

SendRecordDialog::SendRecordDialog(const Selection& selected, TopicPartition shown, HostBridge& bridge, QWidget* parent)
    : CommandDialog(tr("Send a record"), tr("Send"), bridge, parent),
      key_(new QLineEdit(this)),
      value_(new QLineEdit(this)),
      topic_(new QComboBox(this)),
      partition_(makeSpinBox(-1, -1, -1, this, QAbstractSpinBox::PlusMinus)),
      acks_(new QComboBox(this)),
      destination_(wrappingLabel({}, "dim", this)) {
  key_->setObjectName(QStringLiteral("key"));
  key_->setPlaceholderText(tr("no key"));
  addField(tr("&Key"), key_, tr("Records with the same key go to the same partition"));
  value_->setObjectName(QStringLiteral("value"));
  addField(tr("&Value"), value_);
  for (const auto& topic : bridge.current()->topics)
    if (!topic->internal) topic_->addItem(text::qs(topic->name));
  addField(tr("&Topic"), topic_);
  partition_->setSpecialValueText(tr("automatic"));
  addField(tr("&Partition"), partition_);
  acks_->addItems({QStringLiteral("all"), QStringLiteral("1"), QStringLiteral("0")});
  addField(QStringLiteral("&acks"), acks_);
  destination_->setObjectName(QStringLiteral("destination"));
  destination_->setAlignment(Qt::AlignTop | Qt::AlignLeft);
  destination_->setMinimumHeight(scaled(40));
  addWide(destination_);
  reservePreview(2);

  preselect(selected, shown);
  for (QLineEdit* edit : {key_, value_}) connect(edit, &QLineEdit::textChanged, this, &SendRecordDialog::refresh);
  for (QComboBox* box : {topic_, acks_}) connect(box, &QComboBox::currentIndexChanged, this, &SendRecordDialog::refresh);
  connect(partition_, &QSpinBox::valueChanged, this, &SendRecordDialog::refresh);
  refresh();
  key_->setFocus();
}

void SendRecordDialog::preselect(const Selection& selected, TopicPartition shown) {
  const api::Snapshot& snapshot = *bridge().current();
  int partition = -1;
  if (const api::ProducerView* producer = findProducer(snapshot, selected.client.producer)) {
    acks_->setCurrentText(canvas::acksWord(producer->acks));
    // The topic may not exist yet. It is still the one that the user means, and problem() says so.
    if (topic_->findText(text::qs(producer->topic)) < 0) topic_->addItem(text::qs(producer->topic));
    topic_->setCurrentText(text::qs(producer->topic));
    partition = producer->partition;
  }
  const TopicPartition target = shown.topic.v >= 0 ? shown : selected.partition;
  if (const auto topic = findTopic(snapshot, target.topic); topic && !topic->internal) {
    topic_->setCurrentText(text::qs(topic->name));
    partition = target.partition.v;
  }
  partition_->setMaximum(partitionCount() - 1);
  partition_->setValue(partition);
}

int SendRecordDialog::partitionCount() const {
  for (const auto& topic : bridge().current()->topics)
    if (text::qs(topic->name) == topic_->currentText()) return static_cast<int>(topic->partitions.size());
  return 0;
}

QString SendRecordDialog::problem() const {
  if (topic_->count() == 0) return tr("There is no topic to write to. Create one first.");
  if (partitionCount() == 0) return tr("Topic %1 does not exist. Choose another topic.").arg(topic_->currentText());
  if (key_->text().isEmpty() && value_->text().isEmpty()) return tr("Type a key or a value.");
  const auto limit = static_cast<qsizetype>(api::kValueBytesMax);
  if (const qsizetype bytes = key_->text().toUtf8().size(); bytes > limit)
    return tr("The key has %1 bytes. Shorten it to %2 bytes.").arg(bytes).arg(limit);
  if (const qsizetype bytes = value_->text().toUtf8().size(); bytes > limit)
    return tr("The value has %1 bytes. Shorten it to %2 bytes.").arg(bytes).arg(limit);
  return {};
}

std::vector<Command> SendRecordDialog::commands() const {
  cmd::Produce record;
  record.topic = topic_->currentText().toStdString();
  if (partition_->value() >= 0) record.partition = partition_->value();
  record.settings = {{"acks", acks_->currentText().toStdString()},
                     {"key", key_->text().isEmpty() ? "none" : "fixed:" + key_->text().toStdString()},
                     {"value", value_->text().toStdString()}};
  return {record};
}

QString SendRecordDialog::destinationText() const {
  const int count = partitionCount();
  if (count == 0) return {};
  const int chosen = count == 1 ? 0 : partition_->value();
  const int by_key = key_->text().isEmpty() ? -1 : partition_for_key(key_->text().toStdString(), count);
  if (chosen >= 0 && by_key >= 0 && by_key != chosen)
    return tr("The record goes to partition %1. By its key alone, it would go to partition %2.").arg(chosen).arg(by_key);
  if (chosen >= 0) return tr("The record goes to partition %1.").arg(chosen);
  if (by_key < 0) return tr("Without a key, the producer chooses any available partition.");
  return tr("This key goes to partition %1: its murmur2 hash modulo %2 partitions.").arg(by_key).arg(count);
}

void SendRecordDialog::refresh() {
  partition_->setMaximum(partitionCount() - 1);
  destination_->setText(destinationText());
  preview();
}

}  // namespace hw::ui
