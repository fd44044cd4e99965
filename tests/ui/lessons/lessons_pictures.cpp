// Paints the window at every step of a lesson, before and after the reveal, or at the pauses of all lessons. Says which texts are cut or covered. Not a test: for eyes.
#include "core/scenario/session/session.h"
#include "core/server/core_thread.h"

#include <QApplication>
#include <QDir>
#include <QElapsedTimer>
#include <QPushButton>
#include <QThread>

#include <cstdio>

#include "painted_texts.h"
#include "tests/ui/window_program.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/export/shot.h"
#include "ui/language/language.h"
#include "ui/lessons/lesson_page.h"
#include "ui/lessons/lessons_panel.h"
#include "ui/shared/style.h"
#include "ui/shell/main_window.h"
#include "ui/theme/theme.h"

namespace lessons_pictures_tool {

using namespace hw::ui;

namespace {

void wait(MainWindow& window, int ms) {
  QElapsedTimer passed;
  passed.start();
  do {
    QApplication::processEvents(QEventLoop::AllEvents, 10);
    window.bridge().poll();
    QThread::msleep(5);  // The forecasts are computed at a low priority.
  } while (passed.elapsed() < ms);
}

/// Waits until the lesson needs the learner.
void settle(MainWindow& window) {
  const LessonPlayer& player = window.lessons().player();
  do wait(window, 20);
  while (player.running() && player.pause() == nullptr);
}

}  // namespace

int run(int argc, char** argv) {
  if (!qEnvironmentVariableIsSet("QT_QPA_PLATFORM")) qputenv("QT_QPA_PLATFORM", "offscreen");
  QApplication app(argc, argv);
  const QStringList args = QApplication::arguments();
  if (args.size() < 2) {
    std::fputs("lessons_pictures FOLDER [NUMBER|pauses[:NUMBER,...]] [WIDTHxHEIGHT,...] [light|dark,...] [LANGUAGE,...]\n"
               "NUMBER paints every step of that lesson, 0 the list, and pauses each @pause of all lessons or of those given.\n"
               "Of several sizes and themes each picture takes the next; each step is painted in every language.\n", stderr);
    return 2;
  }
  QDir().mkpath(args[1]);
  const QString which = args.value(2, QStringLiteral("1"));
  int number = which.toInt();
  const QStringList sizes = args.value(3, QStringLiteral("1280x720")).split(QLatin1Char(','));
  const QStringList themes = args.value(4, QStringLiteral("light")).split(QLatin1Char(','));
  const QStringList languages = args.value(5, QStringLiteral("en")).split(QLatin1Char(','));
  Language::instance().choose(languages.first());
  Theme::instance().setMode(ThemeMode::light);
  applyStyle(app, {});
  hw::server::CoreThread core(hw::scenario::Session::article());
  MainWindow window(core);
  window.resize(sizes[0].section(QLatin1Char('x'), 0, 0).toInt(), sizes[0].section(QLatin1Char('x'), 1).toInt());
  window.show();
  window.canvas().setReducedMotion(true);
  if (qEnvironmentVariableIntValue("HW_LARGE") > 0) window.presenter().setLargeText(true);
  wait(window, 300);
  qsizetype turn = 0;
  const auto shoot = [&](const QString& what) {
    for (const QString& language : languages) {
      const QString size = sizes[turn % sizes.size()], theme = themes[turn / sizes.size() % themes.size()];
      ++turn;
      const QStringList sides = size.split(QLatin1Char('x'));
      Language::instance().choose(language);
      Theme::instance().setMode(theme == QLatin1String("dark") ? ThemeMode::dark : ThemeMode::light);
      window.resize(sides.value(0).toInt(), sides.value(1).toInt());
      wait(window, 400);
      const QString path = QStringLiteral("%1/%2-%3-%4-%5-%6.png").arg(args[1]).arg(number, 2, 10, QLatin1Char('0')).arg(what, language, theme, size);
      QString error;
      if (!saveShot(window, path, window.size(), &error)) std::fputs(qPrintable(error), stderr);
      for (const QString& fault : textFaults(window)) std::printf("%s: %s\n", qPrintable(path.section(QLatin1Char('/'), -1)), qPrintable(fault));
    }
  };
  auto& lessons = window.lessons();
  lessons.player().setWatchSeconds(0);
  if (which.startsWith(QLatin1String("pauses"))) {
    const QStringList chosen = which.section(QLatin1Char(':'), 1).split(QLatin1Char(','), Qt::SkipEmptyParts);
    const int count = static_cast<int>(LessonLibrary().lessons().size());
    for (number = 1; number <= count; ++number) {
      if (!chosen.isEmpty() && !chosen.contains(QString::number(number))) continue;
      lessons.start(number - 1);
      int pauses = 0;
      do {
        settle(window);
        if (lessons.player().pause() != nullptr) shoot(QStringLiteral("pause%1").arg(++pauses));
      } while (lessons.player().forward());
    }
    return 0;
  }
  if (number == 0) {
    window.panels().showLessons();
    wait(window, 300);
    shoot(QStringLiteral("list"));
    return 0;
  }
  int pauses = 0;
  const auto finishCommands = [&] {
    for (settle(window); lessons.player().pause() != nullptr; settle(window)) {
      shoot(QStringLiteral("pause%1").arg(++pauses));
      lessons.forward();
    }
  };
  lessons.start(number - 1);
  // Larger than 0 in the environment: the first wait is painted while it runs.
  if (qEnvironmentVariableIntValue("HW_WAIT") > 0) {
    lessons.player().setWatchSeconds(5);
    lessons.player().restart();
    settle(window);
    lessons.forward();
    wait(window, 2500);
    shoot(QStringLiteral("wait"));
    lessons.player().setWatchSeconds(0);
    lessons.player().skip();
  }
  for (int step = 1;; ++step) {
    settle(window);
    if (lessons.player().phase() == LessonPlayer::Phase::ready) {
      shoot(QString::number(step) + QLatin1Char('a'));
      lessons.forward();
    }
    finishCommands();
    shoot(QString::number(step));
    if (lessons.player().phase() == LessonPlayer::Phase::asking) {
      lessons.player().answer(0);
      finishCommands();
      shoot(QString::number(step) + QLatin1Char('r'));
    }
    if (lessons.player().phase() == LessonPlayer::Phase::turn) {
      lessons.forward();  // the lesson does it
      finishCommands();
      shoot(QString::number(step) + QLatin1Char('t'));
    }
    if (lessons.player().isLast()) {
      lessons.page().outputsToggle()->setChecked(true);
      finishCommands();
      shoot(QStringLiteral("tools"));
      lessons.forward();
      shoot(QStringLiteral("end"));
      break;
    }
    lessons.forward();
  }
  // The list afterwards: this one gone through, another begun.
  lessons.leave();
  wait(window, 300);
  lessons.start(number == 1 ? 1 : 0);
  settle(window);
  lessons.leave();
  wait(window, 300);
  shoot(QStringLiteral("list"));
  return 0;
}

const hw::tests::WindowCommand kTool("lessons_pictures", run);

}  // namespace lessons_pictures_tool
