#include "ui/shared/client_records.h"

#include <QMessageBox>
#include <QPushButton>

namespace hw::ui {

bool RecordsQuestion::mayCopyLink(QWidget& parent) {
  return ask(parent, tr("This link contains records from real clients. Copy it?"),
             tr("Anyone who has the link can read their keys, values and headers."), tr("Copy link"));
}

bool RecordsQuestion::mayExport(QWidget& parent) {
  return ask(parent, tr("This export can show records from real clients. Save it?"),
             tr("Anyone who has the file can read the keys and values that it shows."), tr("Save"));
}

bool RecordsQuestion::ask(QWidget& parent, const QString& question, const QString& detail, const QString& action) {
  QMessageBox box(QMessageBox::Warning, QStringLiteral("Highwater"), question, QMessageBox::NoButton, &parent);
  box.setObjectName(QStringLiteral("client_records"));
  box.setInformativeText(detail);
  const QPushButton* yes = box.addButton(action, QMessageBox::AcceptRole);
  box.setDefaultButton(box.addButton(tr("Cancel"), QMessageBox::RejectRole));
  box.exec();
  return box.clickedButton() == yes;
}

}  // namespace hw::ui
