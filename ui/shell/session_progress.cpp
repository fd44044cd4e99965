#include "ui/shell/session_progress.h"

#include <QCoreApplication>
#include <QDialog>
#include <QDialogButtonBox>
#include <QLabel>
#include <QProgressBar>
#include <QTimer>
#include <QVBoxLayout>

#include "ui/bridge/host_bridge.h"

namespace hw::ui {

void showSessionProgress(HostBridge& bridge, api::CommandId id, const QString& label, QWidget& window) {
  constexpr int kRefreshMs = 250;
  constexpr int kSteps = 1000;
  // Not a QProgressDialog: its setValue() processes events, which could deliver the answer in the middle of an update.
  auto* dialog = new QDialog(&window);
  dialog->setObjectName(QStringLiteral("session_progress"));
  dialog->setWindowTitle(QStringLiteral("Highwater"));
  dialog->setWindowModality(Qt::WindowModal);
  auto* words = new QLabel(label, dialog);
  words->setTextFormat(Qt::PlainText);
  auto* bar = new QProgressBar(dialog);
  bar->setRange(0, kSteps);
  bar->setAccessibleName(label);
  auto* buttons = new QDialogButtonBox(dialog);
  buttons->addButton(QCoreApplication::translate("hw::ui::Work", "Cancel"), QDialogButtonBox::RejectRole);
  auto* box = new QVBoxLayout(dialog);
  box->addWidget(words);
  box->addWidget(bar);
  box->addWidget(buttons);

  auto* timer = new QTimer(dialog);
  QObject::connect(timer, &QTimer::timeout, dialog, [&bridge, id, dialog, bar] {
    api::Sessions* sessions = bridge.ownHost().parts().sessions;
    const std::optional<double> part = sessions != nullptr ? sessions->session_progress(id) : std::nullopt;
    if (!part) return dialog->deleteLater();
    bar->setValue(static_cast<int>(*part * kSteps));
    dialog->show();
  });
  timer->start(kRefreshMs);
  QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
  QObject::connect(dialog, &QDialog::rejected, &bridge,
                   [&bridge, id] { bridge.ownHost().tell(&api::Sessions::cancel_session, id); });
  QObject::connect(&bridge, &HostBridge::result, dialog, [id, dialog, timer](const api::CommandResult& result) {
    if (result.id != id) return;
    timer->stop();
    dialog->hide();
    dialog->deleteLater();
  });
}

bool isCancelled(const api::CommandResult& result) {
  const TextId id = result.error.id();
  return id == "session.file.opening_cancelled"_msg || id == "session.file.saving_cancelled"_msg ||
         id == "session.cancelled.other_session_opened"_msg || id == "session.cancelled.run_replaced"_msg;
}

}  // namespace hw::ui
