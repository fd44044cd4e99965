// Which real cluster to look at, and how one is let in. GUI thread.
#pragma once

#include <QDialog>
#include <QStringList>
#include <functional>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QSettings;

namespace hw::ui {

class AttachDialog : public QDialog {
  Q_OBJECT
 public:
  /// `settings`: where addresses that were used are kept (no passwords: those stand in the file that is named); may be null.
  AttachDialog(QSettings* settings, QWidget* parent);
  /// As the command line has it: attach ADDRESS [--config FILE] [--token-command COMMAND] [--map ...] [--read-only].
  QStringList arguments() const;
  /// That cluster, if it was used before with the login file of then, and where its brokers may be.
  void propose(const QString& address, const QString& map);

 signals:
  void chosen(const QStringList& arguments);

 private:
  void askForFile();
  void choose();

  QSettings* settings_;
  QComboBox* address_;
  QLineEdit *config_, *token_command_, *map_;
  QCheckBox* read_only_;
  QPushButton* open_;
};

/// Asks for the cluster's name before it may be changed; calls `go` with what was typed.
void askForName(const QString& cluster, QWidget* parent, std::function<void(const QString&)> go);

}  // namespace hw::ui
