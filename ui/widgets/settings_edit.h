// Settings as lines of key=value, and a line to look for one by its name, which says what it does. GUI thread.
#pragma once

#include <QWidget>
#include <vector>

#include "core/api/settings.h"
#include "core/cluster/settings/setting_views.h"

class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QStandardItemModel;

namespace hw::ui {

class SettingsEdit : public QWidget {
  Q_OBJECT
 public:
  SettingsEdit(api::SettingOf whose, const QString& placeholder, QWidget* parent);
  /// Whose defaults hold, and which settings there are.
  void setPreset(const std::string& preset);
  QPlainTextEdit* lines() const { return lines_; }

  /// Adds it with its default, to be changed; where it stands already, goes there.
  void add(const QString& name);

 private:
  void sayAbout();
  const api::SettingView* find(const QString& name) const;

  api::SettingOf whose_;
  std::vector<api::SettingView> all_;
  QLineEdit* search_;
  QStandardItemModel* model_;
  QPlainTextEdit* lines_;
  QLabel* about_;
};

}  // namespace hw::ui
