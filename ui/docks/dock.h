// A dock whose title bar shows only when its tab does not already name it. GUI thread.
#pragma once

#include <QDockWidget>
#include <functional>

#include "ui/language/language.h"

class QLabel;

namespace hw::ui {

class Dock : public QDockWidget {
  Q_OBJECT
 public:
  /// Creates the panel with the dock as its parent. Giving it another parent later would apply the style sheet to all its widgets again.
  using MakePanel = std::function<QWidget*(QWidget* dock)>;
  Dock(const QString& name, const Words& title, const MakePanel& make_panel, QWidget* parent);
  /// Shows the title bar if the dock stands alone or floats, hides it among tabs.
  void fitTitle();
  /// Another title for its bar than for its tab; who sets it says it anew in another language.
  void setTitle(const QString& title);

 signals:
  /// By a person, or by close(); not with the window.
  void closed();

 protected:
  void closeEvent(QCloseEvent* event) override;

 private:
  void showTitle(const QString& title);
  QWidget* bar_;
  QWidget* none_;
  QLabel* label_;
  bool retitled_ = false;
};

}  // namespace hw::ui
