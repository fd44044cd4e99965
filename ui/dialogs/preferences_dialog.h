// The Preferences dialog. Each choice is an action of the window, which applies it at once and saves it. GUI thread.
#pragma once

#include <QString>
#include <functional>
#include <vector>

class QDialog;
class QWidget;

namespace hw::ui {

struct Preference {
  struct Choice {
    QString text;
    bool is_chosen = false;
    std::function<void()> choose;
  };

  /// Without a label, each choice is a check box.
  QString label;
  std::vector<Choice> choices;
};

/// `preferences` is called again when the language changes. The dialog deletes itself.
QDialog* showPreferences(QWidget* parent, const std::function<std::vector<Preference>()>& preferences);

}  // namespace hw::ui
