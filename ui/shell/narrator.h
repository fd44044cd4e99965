// While a lesson or a demo plays, its text is the only prose in the window, and the controls that its step does not need go.
// GUI thread.
#pragma once

#include <QObject>
#include <memory>
#include <tuple>

#include "core/api/snapshot.h"

namespace hw::ui {

class LessonPlayer;
class MainWindow;

class Narrator : public QObject {
  Q_OBJECT

 public:
  /// The window's parts must exist. The window owns this.
  explicit Narrator(MainWindow& window);

  /// False in an exercise, in the editor, while the learner explores, and after a demo has ended or was taken over.
  bool speaks() const { return std::get<0>(shown_) != nullptr; }
  /// The snapshot for the timeline, whose labels would name the fault that an exercise asks for.
  static std::shared_ptr<const api::Snapshot> withoutStory(const api::Snapshot& snapshot);

 private:
  void refresh();

  MainWindow& window_;
  /// What the canvas shows: the player that speaks, its lesson and step, and whether it is the learner's turn.
  std::tuple<const LessonPlayer*, int, int, bool> shown_{};
};

}  // namespace hw::ui
