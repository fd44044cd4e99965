// The button of the lesson editor whose menu chooses the goals of an exercise. GUI thread.
#pragma once

#include <QPushButton>
#include <vector>

#include "core/api/snapshot.h"
#include "core/scenario/play/lesson_file.h"

namespace hw::ui {

class GoalButton : public QPushButton {
  Q_OBJECT

 public:
  explicit GoalButton(QWidget* parent);
  /// The snapshot has the producers and brokers that a goal can name.
  void setGoals(std::vector<api::LessonGoal> goals, const api::Snapshot& snapshot);
  const std::vector<api::LessonGoal>& goals() const { return goals_; }

 signals:
  void edited();

 private:
  void showCount();

  std::vector<api::LessonGoal> goals_;
};

}  // namespace hw::ui
