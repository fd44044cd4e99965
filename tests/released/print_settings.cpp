// print_settings: starts the window as the program does, prints what it took from the settings file, and quits.

// The core comes before Qt, which defines `slots` as a macro.
#include "core/server/core_thread.h"

#include <QApplication>
#include <QComboBox>
#include <QSettings>
#include <QTimer>
#include <iostream>

#include "ui/dialogs/attach_dialog.h"
#include "ui/docks/inspector/inspector_panel.h"
#include "ui/language/language.h"
#include "ui/lessons/lesson_library.h"
#include "ui/lessons/lesson_progress.h"
#include "ui/shell/actions.h"
#include "ui/shell/app_window.h"
#include "ui/shell/frames.h"
#include "ui/shell/main_window.h"
#include "ui/theme/theme.h"
#include "ui/timebar/plots.h"

namespace hw::ui {
namespace {

void printLessons(QSettings& settings) {
  const LessonProgress progress(&settings);
  const LessonLibrary library;
  int number = 0;
  for (const auto& lesson : library.lessons()) {
    ++number;
    if (progress.of(QString::fromStdString(lesson.name)) == LessonProgress::State::done) {
      std::cout << "finished lesson: " << number << '\n';
    }
  }
}

void print(MainWindow& window) {
  std::cout << std::boolalpha << "language: " << Language::instance().choice().toStdString() << '\n'
            << "dark theme: " << (Theme::instance().mode() == ThemeMode::dark) << '\n'
            << "high contrast: " << Theme::instance().highContrast() << '\n'
            << "large text: " << window.presenter().largeText() << '\n'
            << "frames per second: " << window.frames().perSecond() << '\n'
            << "window size: " << window.width() << 'x' << window.height() << '\n'
            << "inspector shown: " << window.inspector().isVisible() << '\n'
            << "metrics shown: " << window.plots().isOn() << '\n';
  for (const Curve& curve : window.plots().curves()) std::cout << "metric: " << curve.name << '\n';
  for (const Action& action : window.findChild<Actions*>()->rows()) {
    if (action.own_keys) std::cout << "shortcut: " << action.id << ' ' << action.keys.toString().toStdString() << '\n';
  }
  QSettings settings;
  const AttachDialog attach(&settings, nullptr);
  std::cout << "recent cluster: " << attach.findChild<QComboBox*>()->itemText(0).toStdString() << '\n';
  printLessons(settings);
}

void printOnceRunning() {
  QTimer::singleShot(0, [] {
    for (QWidget* widget : QApplication::topLevelWidgets()) {
      if (auto* window = qobject_cast<MainWindow*>(widget)) print(*window);
    }
    QApplication::exit();
  });
}

}  // namespace
}  // namespace hw::ui

int main(int argc, char** argv) {
  hw::server::CoreThread host(hw::scenario::Session::article(), {.paused = true});
  qAddPreRoutine(hw::ui::printOnceRunning);
  return hw::ui::runWindow(host, argc, argv, {});
}
