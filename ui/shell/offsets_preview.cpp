#include "ui/shell/offsets_preview.h"

#include <QCoreApplication>
#include <QTextEdit>

#include "ui/language/core_text.h"
#include "ui/theme/theme.h"

namespace hw::ui {

void addOffsetsPreview(QMessageBox& box, QAbstractButton& confirm, HostBridge& bridge, const cmd::ResetOffsets& reset) {
  constexpr int kTableColumns = 90;
  confirm.setEnabled(false);
  // The details pane scrolls, so a topic with many partitions fits.
  box.setDetailedText(QCoreApplication::translate("hw::ui::MainWindow", "Fetching offsets…"));
  if (auto* table = box.findChild<QTextEdit*>()) {
    table->setFont(Theme::instance().mono());
    table->setMinimumWidth(table->fontMetrics().horizontalAdvance(QLatin1Char('0')) * kTableColumns);
  }
  // Only its "Show Details" button can open that pane.
  for (QAbstractButton* button : box.buttons()) {
    if (box.buttonRole(button) == QMessageBox::ActionRole) button->click();
  }
  bridge.ask(cmd::PreviewOffsets{reset.group, reset.topic, reset.to}, &box, [&box, &confirm](const api::CommandResult& preview) {
    box.setDetailedText(preview.ok ? QString::fromStdString(preview.output) : coreSaid(preview.error));
    confirm.setEnabled(preview.ok);
  });
}

}  // namespace hw::ui
