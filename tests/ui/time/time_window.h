// The window on the article's cluster, paused, for tests of the time bar and of two branches beside each other.
#pragma once

#include "tests/ui/hand_window.h"

#include "ui/theme/theme.h"
#include "ui/timebar/time_bar.h"

namespace hw::ui {

class TimeWindow : protected HandWindow {
 protected:
  void open(bool foresight = false) {
    start(scenario::Session::article(), {.paused = true, .foresight = foresight});
    window_->canvas().setShowDetails(true);
    settle();
    QVERIFY(shown().time.recorded && window_->timeBar().isVisible());
  }
  TimeBar& bar() { return window_->timeBar(); }
  TimeTrack& track() { return *bar().track(); }
  void lightWindow() {
    Theme::instance().setMode(ThemeMode::light);
    applyStyle(*qApp, {});
  }
};

}  // namespace hw::ui
