// A window with a lesson in it, on the real core, whose clock the test turns.
#pragma once

#include "core/scenario/play/play.h"
#include "tests/ui/hand_window.h"

#include <QDockWidget>
#include <QLabel>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QSettings>
#include <QTemporaryDir>

#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/language/language.h"
#include "ui/lessons/choice_button.h"
#include "ui/lessons/lesson_page.h"
#include "ui/lessons/lesson_words.h"
#include "ui/lessons/lessons_panel.h"
#include "ui/theme/theme.h"

namespace hw::ui::lesson_test {

using api::Snapshot;
using Phase = LessonPlayer::Phase;
using Verdict = ChoiceButton::Verdict;

inline QString words(const char* directive, const char* text) {
  return QStringLiteral("%1\n  en: %2\n  zh_TW: %2 (TW)\n  zh_CN: %2 (CN)\n").arg(QLatin1String(directive), QLatin1String(text));
}

/// Two waits, and a broker that is killed between them. `producer set` ends the setup, so the first wait is animated.
inline QString shortLesson() {
  return words("@lesson", "Short") + words("@step", "First `code` and *stress*") +
         "cluster brokers=3\ntopic create t assignment=0:1:2\nproducer start p topic=t rate=20/s\n"
         "producer set p acks=all\nadvance 10s\n" + words("@step", "Second") +
         "@show broker 1\n" + words("@ask", "Who?") + words("@choice", "Nobody") + words("@choice right", "Broker 1") +
         words("@reveal", "One it is") + "kill broker 0\nadvance 12s\ndescribe t\n" + words("@step", "Third") + "start broker 0\nadvance 5s\n";
}

inline const api::PartitionView& first(const Snapshot& s) { return *s.topics.front()->partitions.front(); }

class LessonWindow : public QObject, protected HandWindow {
 protected:
  QTemporaryDir folder_;

  LessonsPanel& panel() { return window_->lessons(); }
  LessonPage& page() { return panel().page(); }
  LessonPlayer& player() { return panel().player(); }
  std::shared_ptr<const Snapshot> now() { return window_->bridge().current(); }
  QString write(const QString& name, const QString& text) {
    QFile file(folder_.filePath(name));
    if (file.open(QIODevice::WriteOnly)) file.write(text.toUtf8());
    return file.fileName();
  }
  void openShort(double watch_s) {
    player().setWatchSeconds(watch_s);
    window_->files().openLesson(write(QStringLiteral("short.hw"), shortLesson()));
    QVERIFY(panel().active());
    startStep();
  }
  void startStep() {
    QVERIFY(until([&] { return player().awaitsClick(); }));
    player().forward();
  }
  void press(Qt::Key key) {
    QWidget* at = QApplication::focusWidget();
    QTest::keyClick(at != nullptr ? at : window_.get(), key);
  }
  /// Starts the step, and continues from each `@pause` until the step's commands are done.
  bool idle() {
    return until([&] {
      if (player().awaitsClick()) player().forward();
      return !player().running();
    });
  }
  bool isAsked() {
    return until([&] {
      if (player().phase() == Phase::ready && player().awaitsClick()) player().forward();
      return player().phase() == Phase::asking;
    });
  }

  void openArticle() {
    Theme::instance().setMode(ThemeMode::light);
    Language::instance().choose(QStringLiteral("en"));
    applyStyle(*qApp, {});
    start(scenario::Session::article(), {}, {1280, 720});
    window_->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(window_.get()));
  }
};

}  // namespace hw::ui::lesson_test
