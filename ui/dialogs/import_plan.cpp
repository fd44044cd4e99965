#include "ui/dialogs/import_plan.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QGridLayout>
#include <QGuiApplication>
#include <QHeaderView>
#include <QLineEdit>
#include <QLocale>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRegularExpressionValidator>
#include <QSpinBox>
#include <QTreeWidget>
#include <QVBoxLayout>
#include <algorithm>
#include <initializer_list>

#include "ui/language/core_text.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/theme/theme.h"
#include "ui/widgets/builders.h"

namespace hw::ui {

ImportPlan::ImportPlan(QWidget* parent) : QWidget(parent) {
  new QVBoxLayout(this);
  buildGoals();
  buildPlan();
  tell({});
}

void ImportPlan::buildGoals() {
  auto* grid = new QGridLayout;
  static_cast<QVBoxLayout*>(layout())->addLayout(grid);
  drain_ = new QLineEdit(this);
  drain_->setPlaceholderText(QStringLiteral("3, 4"));
  drain_->setValidator(new QRegularExpressionValidator(QRegularExpression(QStringLiteral("[0-9, ]*")), drain_));
  spread_ = new QCheckBox(tr("A&t most one replica per rack"), this);
  balance_ = new QCheckBox(tr("Even out replicas and leaders"), this);
  replicas_ = makeSpinBox(0, 1000, 0, this, QSpinBox::UpDownArrows);
  replicas_->setSpecialValueText(tr("current"));
  batch_ = makeSpinBox(0, 1000000, 0, this, QSpinBox::UpDownArrows);
  batch_->setSpecialValueText(tr("all"));
  throttle_ = makeSpinBox(0, 1000000, 0, this, QSpinBox::UpDownArrows);
  throttle_->setAccessibleName(tr("Throttle"));
  throttle_->setSpecialValueText(tr("none"));
  throttle_->setSuffix(tr(" MB/s"));
  throttle_->setToolTip(tr("Replication throttle, used in both the generated commands and the simulation"));
  const auto add = [&](const QString& text, QWidget* field, int row, int column) {
    grid->addWidget(labelFor(field, text, this), row, column);
    grid->addWidget(field, row, column + 1);
  };
  add(tr("Brok&ers to drain:"), drain_, 0, 0);
  add(tr("Replication &factor:"), replicas_, 0, 2);
  grid->addWidget(spread_, 1, 0, 1, 2);
  add(tr("Part&itions per batch:"), batch_, 1, 2);
  grid->addWidget(balance_, 2, 0, 1, 2);
  add(tr("Thr&ottle:"), throttle_, 2, 2);
  grid->setColumnStretch(1, 1);
  connect(drain_, &QLineEdit::textChanged, this, &ImportPlan::changed);
  for (QCheckBox* box : {spread_, balance_}) connect(box, &QCheckBox::toggled, this, &ImportPlan::changed);
  for (QSpinBox* box : {replicas_, batch_, throttle_}) connect(box, &QSpinBox::valueChanged, this, &ImportPlan::changed);
}

void ImportPlan::buildPlan() {
  auto* box = static_cast<QVBoxLayout*>(layout());
  sum_ = wrappingLabel({}, this);
  brokers_ = new QTreeWidget(this);
  brokers_->setAccessibleName(tr("Brokers before and after"));
  brokers_->setHeaderLabels({tr("Broker"), tr("Rack"), tr("Leaders"), tr("Replicas")});
  brokers_->setRootIsDecorated(false);
  brokers_->header()->setMinimumSectionSize(scaled(64));
  text_ = makeOutputView(QPlainTextEdit::NoWrap, this);
  text_->setAccessibleName(tr("Commands"));
  auto* both = new QHBoxLayout;
  both->addWidget(brokers_, 2);
  both->addWidget(text_, 3);
  part_ = new QComboBox(this);
  part_->setAccessibleName(tr("Reassignment batch"));
  copy_json_ = new QPushButton(tr("Copy &JSON"), this);
  copy_ = new QPushButton(tr("Copy comma&nds"), this);
  run_ = new QPushButton(tr("&Simulate"), this);
  run_->setToolTip(tr("Opens the cluster with this reassignment in progress"));
  auto* row = new QHBoxLayout;
  for (QWidget* w : std::initializer_list<QWidget*>{part_, copy_json_, copy_}) row->addWidget(w);
  row->addStretch();
  row->addWidget(run_);
  for (QPushButton* button : {copy_json_, copy_, run_}) button->setAutoDefault(false);
  box->addWidget(sum_);
  box->addLayout(both, 1);
  box->addLayout(row);
  const auto copied = [this](std::string api::Imported::Part::* what) {
    const auto i = static_cast<std::size_t>(std::max(0, part_->currentIndex()));
    if (i < parts_.size()) QGuiApplication::clipboard()->setText(text::qs(parts_[i].*what));
  };
  connect(copy_json_, &QPushButton::clicked, this, [copied] { copied(&api::Imported::Part::json); });
  connect(copy_, &QPushButton::clicked, this, [copied] { copied(&api::Imported::Part::commands); });
  connect(run_, &QPushButton::clicked, this, &ImportPlan::runRequested);
  connect(part_, &QComboBox::activated, this, &ImportPlan::showPart);
}

void ImportPlan::ask(api::ImportWanted& wanted) const {
  // First how many, so that who goes gives no more away than there are to be.
  if (replicas_->value() > 0) wanted.goals.push_back("rf=" + std::to_string(replicas_->value()));
  if (drain_->text().contains(QRegularExpression(QStringLiteral("[0-9]")))) wanted.goals.push_back("drain=" + drain_->text().toStdString());
  if (spread_->isChecked()) wanted.goals.emplace_back("racks");
  if (balance_->isChecked()) wanted.goals.emplace_back("balance");
  wanted.batch = static_cast<std::size_t>(batch_->value());
  wanted.throttle_bytes_per_s = std::int64_t{throttle_->value()} * 1000 * 1000;
}

void ImportPlan::tell(const api::Imported& found) {
  tellSum(found.plan);
  tellBrokers(found);
  parts_ = found.plan.parts;
  const int before = part_->currentIndex();
  part_->clear();
  for (std::size_t i = 0; i < parts_.size(); ++i) part_->addItem(tr("Batch %1 of %2").arg(i + 1).arg(parts_.size()));
  part_->setCurrentIndex(std::clamp(before, parts_.empty() ? -1 : 0, part_->count() - 1));
  part_->setVisible(parts_.size() > 1);
  for (QPushButton* button : {copy_json_, copy_}) button->setEnabled(!parts_.empty());
  run_->setEnabled(!parts_.empty() && found.can_be_opened);
  showPart();
}

void ImportPlan::showPart() {
  const auto i = static_cast<std::size_t>(std::max(0, part_->currentIndex()));
  text_->setPlainText(i < parts_.size() ? text::qs(parts_[i].commands) : QString());
}

void ImportPlan::tellSum(const api::Imported::Plan& plan) {
  if (!plan.impossible.empty() && plan.impossible.front().kind == api::Imported::Remark::Kind::error) {
    sum_->setText(coreSaid(plan.impossible.front().text));
    sum_->setToolTip({});
    return;
  }
  QStringList words;
  if (plan.partitions == 0 && plan.impossible.empty()) {
    words << tr("No replicas need to move.");
  } else {
    words << tr("%n partition(s) to reassign", nullptr, text::plural(static_cast<std::int64_t>(plan.partitions))) << tr("%n replica(s) to create", nullptr, text::plural(plan.copies));
    if (plan.bytes) words << tr("%1 of data").arg(QLocale().formattedDataSize(*plan.bytes));
  }
  QStringList stuck;
  for (const api::Imported::Remark& r : plan.impossible) stuck << QStringLiteral("%1: %2").arg(text::qs(r.where), coreSaid(r.text));
  if (!stuck.isEmpty()) words << tr("%n partition(s) cannot be reassigned", nullptr, text::plural(stuck.size()));
  sum_->setText(words.join(QStringLiteral("  ·  ")) + (stuck.isEmpty() ? QString() : QStringLiteral("\n") + stuck.front()));
  sum_->setToolTip(stuck.mid(0, 30).join(QLatin1Char('\n')));
}

void ImportPlan::tellBrokers(const api::Imported& found) {
  const auto change = [](std::int64_t now, std::int64_t then) {
    return now == then ? text::number(now) : QStringLiteral("%1 \u2192 %2").arg(text::number(now), text::number(then));
  };
  QList<QTreeWidgetItem*> rows;
  for (const api::Imported::Broker& b : found.each)
    rows << new QTreeWidgetItem({b.down ? tr("%1 (down)").arg(text::broker(b.id)) : text::broker(b.id), text::qs(b.rack), change(b.now.leaders, b.then.leaders),
                                 change(b.now.replicas, b.then.replicas)});
  brokers_->clear();
  brokers_->addTopLevelItems(rows);
  for (int column = 0; column < 4; ++column) brokers_->resizeColumnToContents(column);
}

}  // namespace hw::ui
