// The window on a stage: large records, a slim bar, the caption strip, a ring around the pointer, and time that stands
// still at what matters. Leaving it puts everything back. GUI thread.
#pragma once

#include <QObject>
#include <memory>
#include <optional>

#include "core/api/snapshot.h"

class QMainWindow;

namespace hw::ui {

class ClusterCanvas;
class HostBridge;
class LessonsPanel;
class Presenter;
class TopBar;

class Stage : public QObject {
  Q_OBJECT
 public:
  Stage(QMainWindow& window, HostBridge& bridge, ClusterCanvas& canvas, Presenter& presenter, TopBar& top_bar, LessonsPanel& lessons);
  bool on() const { return before_.has_value(); }
  void toggle() { on() ? leave() : enter(); }
  void enter();
  void leave();

 signals:
  /// Emitted before the panels are hidden, and after they are restored.
  void presentingChanged(bool on);

 private:
  struct Before {
    QByteArray layout;
    Qt::WindowStates state;
    bool status = true;
  };
  void followActions(const api::Snapshot& snapshot);

  QMainWindow& window_;
  HostBridge& bridge_;
  ClusterCanvas& canvas_;
  Presenter& presenter_;
  TopBar& top_bar_;
  LessonsPanel& lessons_;
  std::uint64_t cluster_ = 0;
  std::int64_t inputs_ = 0;
  std::optional<Before> before_;
};

}  // namespace hw::ui
