// The top of the window: the menu bar with listeners and preset, then time controls, demos, Lessons and Present. GUI thread.
#pragma once

#include <QElapsedTimer>
#include <QLabel>
#include <QPushButton>
#include <QSlider>
#include <QToolButton>
#include <QWidget>
#include <optional>

#include "core/api/snapshot.h"
#include "ui/demos/demo_list.h"

class QBoxLayout;
class QMenuBar;

namespace hw::ui {


class TopBar : public QWidget {
  Q_OBJECT
 public:
  explicit TopBar(QWidget* parent = nullptr);
  void apply(const api::Snapshot& snapshot);
  /// Checks the button of the demo that is shown.
  void showDemo(std::optional<Demo> demo);
  /// The slim bar of presentation mode has only pause, speed, the clock, the demos and min ISR.
  void setPresenting(bool presenting);
  /// A lesson has its own Restart. While it narrates, the demos are hidden, and this bar has the exit from presentation mode.
  void setInLesson(bool in_lesson, bool narrates);
  static int speedToTick(double factor);
  static double tickToSpeed(int tick);

  QToolButton* playButton() const { return play_; }
  QToolButton* stepButton() const { return step_; }
  QSlider* speedSlider() const { return speed_; }
  QMenuBar* menuBar() const { return menu_bar_; }
  QPushButton* demoButton(Demo demo) const { return demos_.at(static_cast<std::size_t>(demo)); }
  QPushButton* startOverButton() const { return start_over_; }
  QPushButton* lessonsButton() const { return lessons_; }
  QPushButton* presentButton() const { return present_; }
  /// Shown while the run follows the rules of an earlier release.
  QToolButton* rerunButton() const { return rerun_; }
  QLabel* clockLabel() const { return clock_; }
  QWidget* listeners() const { return listeners_; }

 public slots:
  void slower();
  void faster();
  void normalSpeed();
  void restyle();

 signals:
  void speedChosen(double factor);

 protected:
  void resizeEvent(QResizeEvent* event) override;

 private:
  QPushButton* addButton();
  void retranslate();
  void sayPlay();
  void showPresent();
  void showSpeed(double factor);
  void fitTexts();
  void fitClock();
  QWidget* menu_row_;
  QMenuBar* menu_bar_;
  QToolButton *play_, *step_, *copy_, *rerun_;
  QSlider* speed_;
  QLabel *speed_text_, *clock_, *preset_, *demos_label_, *listen_text_;
  QWidget* listeners_;
  std::array<QPushButton*, kDemos.size()> demos_{};
  bool is_untouched_ = false;
  QPushButton *start_over_, *lessons_, *present_;
  QStringList addresses_;  // The bootstrap servers in a long and a short form.
  QBoxLayout* controls_;
  QElapsedTimer touched_;
  bool paused_ = false;
  bool presenting_ = false;
  bool in_lesson_ = false;
  bool narrates_ = false;
  bool real_ = false;       // a real cluster: its time is the clock's
  bool replay_ = false;     // Its history is played at a chosen speed.
  bool backwards_ = false;  // the slider changes the speed, not the way
};

}  // namespace hw::ui
