// The real window on the real core, whose clock the test turns: nothing happens but what the test does, and nothing is waited for
// but the window's own timers. Include it first: Qt's keywords (slots, signals) are ordinary names in core.
#pragma once

#include "core_by_hand.h"
#include "lines.h"

#include <QtTest/QtTest>

#include <QAction>
#include <QMenuBar>
#include <functional>
#include <memory>
#include <optional>

#include "ui/docks/live_panel.h"
#include "ui/shared/style.h"
#include "ui/shell/main_window.h"

namespace hw::ui {

/// Does what waits in the event loop: layouts, paintings, what was to be done a moment later, what was to be deleted.
inline void doWhatIsPosted() {
  for (int i = 0; i < 3; ++i) {
    QCoreApplication::processEvents();
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
  }
}

class HandWindow {
 protected:
  std::unique_ptr<QObject> loop_;  // outlives the core: what-if posts to it
  std::unique_ptr<tests::CoreByHand> core_;
  std::unique_ptr<MainWindow> window_;
  /// Most tests are about a panel, so all are open. Tests of the first screen turn this off.
  bool with_panels_ = true;

  struct How {
    bool paused = false;
    double speed = 1;
    bool what_if = false;  // found out on its thread: wait for it with QTRY_VERIFY
    bool foresight = false;  // what comes if nobody acts is known at once
  };
  void startCore(scenario::Session session, How how) {
    closeAll();
    loop_ = std::make_unique<QObject>();
    tests::CoreByHand::Options options{.paused = how.paused, .speed = how.speed, .foresight = how.foresight};
    if (how.what_if) options.poke = [this, to = loop_.get()] { QMetaObject::invokeMethod(to, [this] { core_->work(); }, Qt::QueuedConnection); };
    core_ = std::make_unique<tests::CoreByHand>(std::move(session), std::move(options));
  }
  void openWindow(QSize size = {1440, 900}, QSettings* settings = nullptr) {
    window_ = std::make_unique<MainWindow>(*core_, settings);
    window_->resize(size);
    window_->show();
    if (with_panels_ && !settings) window_->panels().showAll();
    QVERIFY(QTest::qWaitForWindowExposed(window_.get()));
    settle();
  }
  void start(scenario::Session session, How how, QSize size = {1440, 900}) {
    startCore(std::move(session), how);
    openWindow(size);
  }
  void closeAll() {
    window_.reset();
    core_.reset();
    loop_.reset();
  }

  /// The window takes over what the core has, and does what follows from it.
  void show() {
    window_->bridge().poll();
    window_->showAll();
    QCoreApplication::processEvents();
  }
  /// The same, and panels that refresh a few times a second do it now.
  void settle() {
    show();
    for (auto* panel : window_->findChildren<LivePanel*>())
      if (panel->isVisible()) panel->refreshNow();
    doWhatIsPosted();
    show();
  }
  const api::Snapshot& shown() { return *window_->bridge().current(); }
  /// So many milliseconds of the clock.
  void pass(int ms) {
    core_->pass(std::chrono::milliseconds{ms});
    show();
  }
  /// Turns the clock until that holds; false: it does not within so many of its milliseconds.
  bool until(const std::function<bool()>& holds, int limit_ms = 60000) {
    return core_->pass_until(
        [&] {
          show();
          return holds();
        },
        std::chrono::seconds{(limit_ms + 999) / 1000});
  }
  bool becomes(const std::function<bool(const api::Snapshot&)>& holds, int limit_ms = 60000) {
    return until([&] { return holds(shown()); }, limit_ms);
  }
  /// The menu entry with this action id.
  QAction* action(const char* id) { return window_->findChildren<QAction*>(QLatin1String(id)).last(); }
  /// Executes a line as the console does; the window then shows what came of it.
  void run(const std::string& line) {
    std::optional<api::CommandResult> answer;
    window_->bridge().submitLine(QString::fromStdString(line), window_.get(), [&](const api::CommandResult& r) { answer = r; });
    QVERIFY2(until([&] { return answer.has_value(); }), line.c_str());
    QVERIFY2(answer->ok, (line + ": " + answer->error).c_str());
    settle();
  }
};

}  // namespace hw::ui
