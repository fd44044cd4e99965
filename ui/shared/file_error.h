// Tells the user that a file could not be opened or saved. GUI thread.
#pragma once

#include <QMessageBox>
#include <QString>

namespace hw::ui {

/// Stays open until the user closes it, because a line in the status bar is easy to take for success.
inline void showFileError(QWidget& window, const QString& message) {
  auto* box = new QMessageBox(QMessageBox::Warning, QStringLiteral("Highwater"), message, QMessageBox::Close, &window);
  box->setObjectName(QStringLiteral("file_error"));
  box->setTextFormat(Qt::PlainText);
  box->setAttribute(Qt::WA_DeleteOnClose);
  box->open();
}

}  // namespace hw::ui
