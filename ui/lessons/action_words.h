// Words the actions of a generated step. GUI thread.
#pragma once

#include <QCoreApplication>

#include "core/scenario/play/lesson_file.h"

namespace hw::ui {

class ActionWords {
  Q_DECLARE_TR_FUNCTIONS(hw::ui::ActionWords)

 public:
  /// One sentence for each action. A step's text is on the page before and while its commands run, so it names no state or result.
  static QString of(const api::LessonFile& file, const api::LessonStep& step);

 private:
  /// These are empty for a command without a sentence of its own.
  static QString ofCommand(const Command& command);
  static QString ofBroker(const cmd::BrokerAction& action);
  static QString ofClient(const Command& command);
};

}  // namespace hw::ui
