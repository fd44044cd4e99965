// The window before an audience: its keys without Ctrl, full screen, the blank window, large text. GUI thread.
#pragma once

#include <QObject>
#include <functional>

#include "core/api/snapshot.h"

class QKeyEvent;
class QMainWindow;

namespace hw::ui {

class ClusterCanvas;

class Presenter : public QObject {
  Q_OBJECT
 public:
  /// Does what the key stands for; false: it stands for nothing.
  using Press = std::function<bool(const QKeyEvent& key)>;

  Presenter(QMainWindow& window, ClusterCanvas& canvas);
  ~Presenter() override;
  void setKeys(Press press) { press_ = std::move(press); }

  bool isBlank() const;
  void setBlank(bool blank);
  void toggleFullScreen();
  bool largeText() const { return large_; }
  void setLargeText(bool large);
  /// The factor of all sizes.
  double scale() const;

  /// A key that nobody else had a use for. True: it was one of the window's own.
  bool takeLeftKey(const QKeyEvent& key);

 signals:
  void largeTextChanged();

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  /// `at` has the keyboard.
  bool take(const QKeyEvent& key, const QWidget* at);

  QMainWindow& window_;
  ClusterCanvas& canvas_;
  Press press_;
  QWidget* blank_ = nullptr;
  bool large_ = false;
  bool is_keyboard_focus_ = false;
};

}  // namespace hw::ui
