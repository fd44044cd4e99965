// The question before a real client's records leave the window in a link or an export. GUI thread.
#pragma once

#include <QCoreApplication>

class QWidget;

namespace hw::ui {

class RecordsQuestion {
  Q_DECLARE_TR_FUNCTIONS(hw::ui::RecordsQuestion)

 public:
  /// Both wait for the user, and return whether to go on.
  static bool mayCopyLink(QWidget& parent);
  static bool mayExport(QWidget& parent);

 private:
  static bool ask(QWidget& parent, const QString& question, const QString& detail, const QString& action);
};

}  // namespace hw::ui
