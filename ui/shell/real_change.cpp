#include "ui/shell/real_change.h"

#include <QMessageBox>
#include <QPushButton>
#include <QTextEdit>

#include "core/api/source.h"
#include "core/console/lines/host_words.h"
#include "ui/language/core_text.h"
#include "ui/shared/text.h"
#include "ui/shell/main_window.h"
#include "ui/theme/theme.h"

namespace hw::ui {
namespace {

/// `confirm` stays disabled until the preview has arrived, and also if the preview fails.
void addOffsetsPreview(QMessageBox& box, QAbstractButton& confirm, HostBridge& bridge, const cmd::ResetOffsets& reset) {
  constexpr int kTableColumns = 90;
  confirm.setEnabled(false);
  // The details pane scrolls, so a topic with many partitions fits.
  box.setDetailedText(MainWindow::tr("Fetching offsets…"));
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

}  // namespace

bool confirmRealChange(QWidget& parent, HostBridge& bridge, const std::vector<Command>& line) {
  const Command& command = line.front();
  const auto source = bridge.current()->source;
  // An impossible command is rejected later, with its reason. The brokers of a lab exist to be changed.
  if (api::has(*bridge.current(), api::Capability::processes) || api::can_do(source.get(), command) != api::WhyNot::possible)
    return true;
  QMessageBox box(QMessageBox::Warning, MainWindow::tr("Highwater"),
                  MainWindow::tr("Change the real cluster %1?").arg(text::qs(source->name)), QMessageBox::NoButton, &parent);
  box.setTextFormat(Qt::PlainText);
  const QString tool = bridge.toolLines(line);
  box.setInformativeText(tool.isEmpty() ? text::qs(scenario::command_text(bridge.host(), command)) : tool);
  auto* yes = box.addButton(MainWindow::tr("Change"), QMessageBox::AcceptRole);
  auto* no = box.addButton(MainWindow::tr("Cancel"), QMessageBox::RejectRole);
  box.setDefaultButton(no);
  box.setEscapeButton(no);
  if (const auto* reset = get_if<cmd::ResetOffsets>(&command)) addOffsetsPreview(box, *yes, bridge, *reset);
  box.exec();
  return box.clickedButton() == yes;
}

}  // namespace hw::ui
