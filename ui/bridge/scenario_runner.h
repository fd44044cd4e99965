// Runs the lines of a .hw file in the window, one after the other's answer. GUI thread.
#pragma once

#include <QObject>
#include <vector>

#include "core/scenario/play/lesson_file.h"
#include "ui/bridge/host_bridge.h"

namespace hw::ui {

/// The core reads the file and carries its lines out as `highwater play` does, so that they have the same answers; but spans of time are
/// watched: they pass at the speed that is set. What the file expects is not compared.
class ScenarioRunner : public QObject {
  Q_OBJECT
 public:
  explicit ScenarioRunner(HostBridge& bridge, QObject* parent = nullptr);
  /// False, with the sentence in `error`, when the file cannot be read, or a line of it.
  bool start(const QString& path, QString* error);
  /// What waits is given up; time stands where it is.
  void stop();
  bool running() const { return at_ < lines_.size(); }

 signals:
  void ran(const QString& line, quint64 id);
  /// The file does not fit today's rules, or the run goes on after a refused line.
  void warned(const QString& sentence);
  /// The answer to the command in that line of the file.
  void answered(int line, const hw::api::CommandResult& result);
  /// Time goes on as before, or stands.
  void finished(const QString& sentence, bool ok);

 private:
  void next();
  void end(const QString& sentence, bool ok);

  HostBridge& bridge_;
  QString name_;
  /// The sentence about the first line that was refused without ending the run.
  QString refusal_;
  std::vector<api::LessonCommand> lines_;
  std::size_t at_ = 0;
  bool stood_ = false;  // before the run
  quint64 run_ = 0;     // answers of an earlier one are passed over
};

}  // namespace hw::ui
