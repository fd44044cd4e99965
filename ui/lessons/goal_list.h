// The conditions of an exercise as they stand now, with their hints and the outcome. GUI thread.
#pragma once

#include <QWidget>

#include "ui/lessons/lesson_player.h"

class QLabel;
class QPushButton;

namespace hw::ui {

class GoalList : public QWidget {
  Q_OBJECT

 public:
  GoalList(LessonPlayer& player, QWidget* parent);
  static QString conditionText(const api::GoalCondition& condition);

  QLabel* conditions() const { return conditions_; }
  QLabel* outcome() const { return outcome_; }
  QPushButton* whyButton() const { return why_; }
  QPushButton* retryButton() const { return retry_; }

 signals:
  void whyRequested(hw::EventSeq event);

 private:
  void refresh();

  LessonPlayer& player_;
  QLabel* conditions_;
  QLabel* outcome_;
  QPushButton* hints_;
  QPushButton* why_;
  QPushButton* retry_;
};

}  // namespace hw::ui
