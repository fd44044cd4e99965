#include "ui/shared/save_path.h"

#include <QFileDialog>
#include <QRegularExpression>

namespace hw::ui {

QString askSavePath(QWidget* parent, const QString& title, const QString& suggested_name, const QString& filters) {
  QFileDialog dialog(parent, title, suggested_name, filters);
  dialog.setAcceptMode(QFileDialog::AcceptSave);
  const auto use_extension_of = [&dialog](const QString& filter) {
    static const QRegularExpression extension(QStringLiteral(R"(\*\.(\w+))"));
    dialog.setDefaultSuffix(extension.match(filter).captured(1));
  };
  use_extension_of(filters);
  QObject::connect(&dialog, &QFileDialog::filterSelected, &dialog, use_extension_of);
  return dialog.exec() == QDialog::Accepted ? dialog.selectedFiles().value(0) : QString();
}

}  // namespace hw::ui
