#include "ui/comparison/added_settings.h"

#include <QComboBox>
#include <QCompleter>
#include <QDialog>
#include <QFormLayout>
#include <QLineEdit>
#include <QMenu>
#include <algorithm>
#include <map>

#include "core/api/settings.h"
#include "core/cluster/settings/setting_views.h"
#include "ui/shared/style.h"
#include "ui/widgets/builders.h"

namespace hw::ui {
namespace {

/// The default of each setting, by the name that the grid takes.
std::map<QString, QString> settingsToVary(const std::string& preset) {
  using enum api::SettingOf;
  std::map<QString, QString> defaults;
  for (const auto& [whose, scope] :
       {std::pair(producer, ""), std::pair(topic, ""), std::pair(broker, "brokers:"), std::pair(consumer, "consumers:")}) {
    for (const api::SettingView& setting : api::settings_of(whose, preset)) {
      const QString name = QString::fromStdString(setting.name);
      defaults.emplace(defaults.contains(name) ? QLatin1String(scope) + name : name, QString::fromStdString(setting.standard));
    }
  }
  return defaults;
}

}  // namespace

AddedSettings::AddedSettings(QWidget* parent) : QWidget(parent), menu_(new QMenu(this)), added_(new QHBoxLayout) {
  QPushButton* button = makeButton(this, [] { return tr("Add a setting"); });
  button->setMenu(menu_);
  auto* line = flushRow(this, scaled(6));
  line->addWidget(button);
  line->addLayout(added_);
  line->addStretch(1);
  connect(menu_, &QMenu::aboutToShow, this, &AddedSettings::fillMenu);
}

void AddedSettings::present(std::shared_ptr<const api::CompareGrid> grid, const std::vector<std::string>& vary) {
  if (grid) grid_ = std::move(grid);
  if (std::exchange(vary_, vary) == vary) return;
  while (const QLayoutItem* item = added_->takeAt(0)) {
    item->widget()->hide();
    item->widget()->deleteLater();
    delete item;
  }
  for (const std::string& setting : vary_) {
    const QString text = QString::fromStdString(setting);
    auto* button = new QPushButton(fontMetrics().elidedText(text, Qt::ElideMiddle, scaled(260)) + QStringLiteral(" ✕"), this);
    button->setMinimumWidth(scaled(60));
    setNameAndTip(button, tr("Remove %1").arg(text), tr("Remove %1").arg(text));
    connect(button, &QPushButton::clicked, this, [this, setting] {
      std::vector<std::string> rest = vary_;
      std::erase(rest, setting);
      emit changed(rest);
    });
    added_->addWidget(button);
  }
}

void AddedSettings::add(const QString& setting) {
  std::vector<std::string> vary = vary_;
  const std::string name = setting.section(QLatin1Char('='), 0, 0).toStdString() + "=";
  std::erase_if(vary, [&name](const std::string& each) { return each.starts_with(name); });
  vary.push_back(setting.toStdString());
  emit changed(vary);
}

void AddedSettings::fillMenu() {
  menu_->clear();
  if (!grid_) return;
  const auto offer = [this](const QString& title, const QString& setting) {
    menu_->addAction(title, this, [this, setting] { add(setting); });
  };
  QStringList factors;
  for (int factor = std::max(1, grid_->replication_factor - 1); factor <= std::min(grid_->brokers, grid_->replication_factor + 1);
       ++factor)
    factors << QString::number(factor);
  offer(tr("Replication factor"), QStringLiteral("replication=") + factors.join(QLatin1Char(',')));
  offer(tr("Unclean election"), QLatin1String(setting::kUncleanElection) + QStringLiteral("=false,true"));
  const std::map<QString, QString> known = settingsToVary(grid_->preset);
  for (const QString& name : {QStringLiteral("broker.session.timeout.ms"), QStringLiteral("zookeeper.session.timeout.ms")}) {
    if (!known.contains(name) || grid_->session_timeout <= secs(3)) continue;
    offer(tr("Shorter session timeout"), QStringLiteral("%1=%2,3000").arg(name).arg(grid_->session_timeout.ms()));
    break;
  }
  menu_->addAction(tr("Other setting…"), this, &AddedSettings::askForSetting);
}

void AddedSettings::askForSetting() {
  auto* dialog = new QDialog(this);
  dialog->setAttribute(Qt::WA_DeleteOnClose);
  dialog->setWindowTitle(tr("Add a setting"));
  const std::map<QString, QString> known = settingsToVary(grid_->preset);
  auto* name = new QComboBox(dialog);
  name->setEditable(true);
  name->setInsertPolicy(QComboBox::NoInsert);
  for (const auto& setting : known) name->addItem(setting.first);
  name->completer()->setFilterMode(Qt::MatchContains);
  name->completer()->setCompletionMode(QCompleter::PopupCompletion);
  name->setCurrentIndex(-1);
  auto* values = new QLineEdit(dialog);
  values->setPlaceholderText(tr("separated by commas"));
  connect(name, &QComboBox::currentTextChanged, values, [values, known](const QString& chosen) {
    if (known.contains(chosen)) values->setText(known.at(chosen) + QLatin1Char(','));
  });
  QDialogButtonBox* buttons = makeDialogButtons(dialog, QDialogButtonBox::Cancel, tr("Cancel"));
  buttons->addButton(tr("Add"), QDialogButtonBox::AcceptRole)->setDefault(true);
  connect(buttons, &QDialogButtonBox::accepted, dialog, &QDialog::accept);
  auto* form = new QFormLayout(dialog);
  form->addRow(tr("&Setting"), name);
  form->addRow(tr("&Values"), values);
  form->addRow(buttons);
  connect(dialog, &QDialog::accepted, this, [this, name, values] {
    const QStringList list = values->text().remove(QLatin1Char(' ')).split(QLatin1Char(','), Qt::SkipEmptyParts);
    add(name->currentText().trimmed() + QLatin1Char('=') + list.join(QLatin1Char(',')));
  });
  dialog->open();
}

}  // namespace hw::ui
