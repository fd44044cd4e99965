#include "ui/timebar/other_settings_dialog.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QPushButton>
#include <algorithm>

#include "core/api/settings.h"
#include "core/base/sort.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

namespace {

constexpr api::SettingOf kOwners[] = {api::SettingOf::producer, api::SettingOf::topic, api::SettingOf::broker};

// Those that decide about loss first, then those with a value worth trying, then all others.
int rank(const api::SettingView& s) {
  if (s.name == setting::kMinIsr || s.name == setting::kUncleanElection) return 0;
  return s.other.empty() ? 2 : 1;
}

}  // namespace

OtherSettingsDialog::OtherSettingsDialog(HostBridge& bridge, QWidget* parent) : QDialog(parent), bridge_(bridge) {
  setWindowTitle(tr("Replay with other settings"));
  auto* form = new QFormLayout(this);
  auto* about = new QLabel(tr("Replays every command of this branch at its original time, with one producer, topic or broker "
                              "setting changed. The result is a new branch. The current branch is kept and shown side by side."),
                           this);
  about->setWordWrap(true);
  form->addRow(about);
  owner_ = new QComboBox(this);
  owner_->addItem(tr("Producers"), QStringLiteral("producers:"));
  owner_->addItem(tr("Topics"), QStringLiteral("topics:"));
  owner_->addItem(tr("Brokers"), QStringLiteral("brokers:"));
  owner_->setAccessibleName(tr("Setting scope"));
  key_ = new QComboBox(this);
  key_->setEditable(true);
  key_->setAccessibleName(tr("Setting"));
  key_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
  value_ = new QLineEdit(this);
  value_->setAccessibleName(tr("Value"));
  form->addRow(tr("Scope"), owner_);
  form->addRow(tr("Setting"), key_);
  form->addRow(tr("Value"), value_);
  error_ = new QLabel(this);
  error_->setWordWrap(true);
  error_->setProperty("role", "error");
  error_->setAccessibleName(tr("Error"));
  error_->hide();
  form->addRow(error_);
  buttons_ = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this);
  form->addRow(buttons_);
  fillKeys();
  connect(owner_, &QComboBox::currentIndexChanged, this, &OtherSettingsDialog::fillKeys);
  connect(key_, &QComboBox::currentIndexChanged, this, [this](int i) {
    if (i >= 0) value_->setText(key_->itemData(i).toString());
  });
  connect(buttons_, &QDialogButtonBox::accepted, this, &OtherSettingsDialog::run);
  connect(buttons_, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

void OtherSettingsDialog::fillKeys() {
  const QSignalBlocker quiet(key_);
  key_->clear();
  std::vector<api::SettingView> known = api::settings_of(kOwners[owner_->currentIndex()], bridge_.current()->preset);
  stable_sort(known, [](const auto& a, const auto& b) { return rank(a) < rank(b); });
  for (const api::SettingView& s : known) key_->addItem(text::qs(s.name), text::qs(s.other.empty() ? s.standard : s.other));
  value_->setText(key_->itemData(0).toString());
}

void OtherSettingsDialog::run() {
  const QString key = key_->currentText().trimmed(), value = value_->text().trimmed();
  buttons_->button(QDialogButtonBox::Ok)->setEnabled(false);
  bridge_.replayWith(owner_->currentData().toString() + key, value, this, [this, key, value](const api::CommandResult& r) {
    buttons_->button(QDialogButtonBox::Ok)->setEnabled(true);
    if (!r.ok) {
      error_->setText(text::qs(r.error));
      error_->show();
      return;
    }
    emit ran(r.output.empty() ? tr("New branch: replayed with %1").arg(key + QLatin1Char('=') + value) : text::qs(r.output));
    accept();
  });
}

}  // namespace hw::ui
