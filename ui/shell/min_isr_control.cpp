#include "ui/shell/min_isr_control.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <algorithm>

#include "core/api/settings.h"
#include "core/api/source.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

MinIsrControl::MinIsrControl(QWidget* parent) : QWidget(parent), label_(roleLabel({}, "dim", this)) {
  auto* row = new QHBoxLayout(this);
  row->setContentsMargins(0, 0, 0, 0);
  row->setSpacing(scaled(2));
  row->addWidget(label_);
  row->addSpacing(scaled(4));
  int value = 0;
  for (QPushButton*& each : buttons_) {
    each = new QPushButton(QString::number(++value), this);
    each->setCheckable(true);
    each->setAutoDefault(false);
    each->setFocusPolicy(Qt::TabFocus);
    each->setAccessibleName(QStringLiteral("%1=%2").arg(QLatin1String(setting::kMinIsr)).arg(value));
    connect(each, &QPushButton::clicked, this, [this, value] { choose(value); });
    row->addWidget(each);
  }
}

void MinIsrControl::setRoomy(bool roomy) { label_->setText(roomy ? QString::fromLatin1(setting::kMinIsr) : tr("min ISR")); }

void MinIsrControl::apply(const api::Snapshot& snapshot, TopicPartition partition) {
  const auto topic = findTopic(snapshot, partition.topic);
  const bool known = topic && !topic->partitions.empty();
  topic_ = known ? topic->name : std::string();
  min_isr_ = known ? topic->partitions.front()->min_isr : 0;
  const int count = known ? std::max(topic->replication_factor, min_isr_) : 1;
  const QString why_not =
      known ? text::reason(api::can_do(snapshot.source.get(), Command{cmd::SetTopic{}})) : tr("There is no topic yet.");
  for (int value = 1; value <= kMostButtons; ++value) {
    button(value)->setHidden(value > count);
    button(value)->setEnabled(why_not.isEmpty());
  }
  setToolTip(why_not.isEmpty() ? tr("Set min.insync.replicas of the topic %1").arg(text::qs(topic_)) : why_not);
  showChosen();
}

void MinIsrControl::choose(int min_isr) {
  // The click has toggled the button, but only the cluster says whether the setting has changed.
  showChosen();
  if (min_isr != min_isr_) emit commandRequested(cmd::SetTopic{topic_, setting::kMinIsr, std::to_string(min_isr)});
}

void MinIsrControl::showChosen() const {
  for (int value = 1; value <= kMostButtons; ++value) button(value)->setChecked(value == min_isr_);
}

}  // namespace hw::ui
