#include "ui/dialogs/attach_dialog.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QFileDialog>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QInputDialog>
#include <QLineEdit>
#include <QPushButton>
#include <QSettings>

#include "ui/shared/style.h"
#include "ui/widgets/builders.h"

namespace hw::ui {
namespace {

const QString kRecent = QStringLiteral("attach/recent");
constexpr int kRecentMost = 10;
// address, file and map of one cluster
const QChar kBetween = QChar(0x1f);

}  // namespace

AttachDialog::AttachDialog(QSettings* settings, QWidget* parent) : QDialog(parent), settings_(settings) {
  setAttribute(Qt::WA_DeleteOnClose);
  setWindowTitle(tr("Attach to a real cluster"));
  resize(scaled(560), sizeHint().height());
  auto* form = new QFormLayout(this);
  address_ = new QComboBox(this);
  address_->setEditable(true);
  address_->setInsertPolicy(QComboBox::NoInsert);
  address_->lineEdit()->setPlaceholderText(QStringLiteral("localhost:9092"));
  for (const QString& one : settings ? settings->value(kRecent).toStringList() : QStringList()) address_->addItem(one.section(kBetween, 0, 0), one);
  config_ = new QLineEdit(this);
  config_->setPlaceholderText(tr("client.properties, as for Kafka's tools: TLS and SASL"));
  auto* file = new QPushButton(tr("&Choose…"), this);
  auto* row = new QHBoxLayout;
  row->addWidget(config_, 1);
  row->addWidget(file);
  token_command_ = new QLineEdit(this);
  token_command_->setObjectName(QStringLiteral("token_command"));
  token_command_->setPlaceholderText(tr("Optional: prints a token for SASL OAUTHBEARER"));
  token_command_->setToolTip(tr("A shell command, such as a signer for Amazon MSK IAM. It is not saved with the recent clusters."));
  map_ = new QLineEdit(this);
  map_->setPlaceholderText(QStringLiteral("broker1:9092=localhost:19092"));
  map_->setToolTip(tr("For tunnels: maps a broker's advertised address to an address that is reachable from this computer"));
  read_only_ = new QCheckBox(tr("&Never allow changes from this window"), this);
  auto* note = wrappingLabel(tr("The cluster opens in a new window. Viewing it does not change it."), this);
  form->addRow(tr("&Address:"), address_);
  form->addRow(labelFor(config_, tr("C&lient config:"), this), row);
  form->addRow(tr("&Token command:"), token_command_);
  form->addRow(tr("Address &mapping:"), map_);
  form->addRow(QString(), read_only_);
  form->addRow(note);
  auto* buttons = makeDialogButtons(this, QDialogButtonBox::Cancel, tr("Cancel"));
  open_ = buttons->addButton(tr("&Open"), QDialogButtonBox::AcceptRole);
  form->addRow(buttons);
  config_->setAccessibleName(tr("Client config file"));
  connect(file, &QPushButton::clicked, this, &AttachDialog::askForFile);
  connect(open_, &QPushButton::clicked, this, &AttachDialog::choose);
  const auto follow = [this] { open_->setEnabled(!address_->currentText().trimmed().isEmpty()); };
  connect(address_, &QComboBox::currentTextChanged, this, follow);
  connect(address_, &QComboBox::activated, this, [this](int at) {
    const QString one = address_->itemData(at).toString();
    config_->setText(one.section(kBetween, 1, 1));
    token_command_->clear();  // A token for one cluster must not be sent to another.
    map_->setText(one.section(kBetween, 2, 2));
  });
  if (address_->count() > 0) emit address_->activated(0);
  follow();
}

void AttachDialog::propose(const QString& address, const QString& map) {
  if (const int known = address_->findText(address); known >= 0) {
    address_->setCurrentIndex(known);
    emit address_->activated(known);
  } else {
    address_->setEditText(address);
    config_->clear();
  }
  map_->setText(map);
}

void AttachDialog::askForFile() {
  const QString path = QFileDialog::getOpenFileName(this, tr("Client config file"), {}, tr("Properties (*.properties);;All files (*)"));
  if (!path.isEmpty()) config_->setText(path);
}

QStringList AttachDialog::arguments() const {
  QStringList out{QStringLiteral("attach"), address_->currentText().trimmed()};
  if (!config_->text().trimmed().isEmpty()) out << QStringLiteral("--config") << config_->text().trimmed();
  if (!token_command_->text().trimmed().isEmpty()) out << QStringLiteral("--token-command") << token_command_->text().trimmed();
  if (!map_->text().trimmed().isEmpty()) out << QStringLiteral("--map") << map_->text().trimmed();
  if (read_only_->isChecked()) out << QStringLiteral("--read-only");
  return out;
}

void AttachDialog::choose() {
  if (settings_) {
    const QString one = address_->currentText().trimmed() + kBetween + config_->text().trimmed() + kBetween + map_->text().trimmed();
    QStringList recent = settings_->value(kRecent).toStringList();
    recent.removeAll(one);
    recent.prepend(one);
    settings_->setValue(kRecent, QStringList(recent.mid(0, kRecentMost)));
  }
  emit chosen(arguments());
  accept();
}

void askForName(const QString& cluster, QWidget* parent, std::function<void(const QString&)> go) {
  auto* ask = new QInputDialog(parent);
  ask->setAttribute(Qt::WA_DeleteOnClose);
  ask->setWindowTitle(QObject::tr("Allow changes to this cluster"));
  ask->setLabelText(QObject::tr("Actions in this window will change the real cluster.\nType its name to continue: %1").arg(cluster));
  QObject::connect(ask, &QInputDialog::textValueSelected, parent, [go = std::move(go)](const QString& typed) { go(typed.trimmed()); });
  ask->open();
}

}  // namespace hw::ui
