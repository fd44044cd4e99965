#include "ui/bridge/scenario_runner.h"

#include <QFile>
#include <QFileInfo>

#include "ui/language/core_text.h"

namespace hw::ui {

ScenarioRunner::ScenarioRunner(HostBridge& bridge, QObject* parent) : QObject(parent), bridge_(bridge) {}

bool ScenarioRunner::start(const QString& path, QString* error) {
  QFile file(path);
  if (!file.open(QIODevice::ReadOnly)) {
    *error = tr("Cannot read %1: %2").arg(path, file.errorString());
    return false;
  }
  const QString name = QFileInfo(path).fileName();
  const QByteArray bytes = file.readAll();
  auto read = api::read_script(name.toStdString(), std::string_view(bytes.constData(), static_cast<std::size_t>(bytes.size())));
  if (!read.ok()) {
    *error = coreSaid(read.error().text);
    return false;
  }
  if (read.value().commands.empty()) {
    *error = tr("%1 contains no commands.").arg(name);
    return false;
  }
  if (running()) stop();
  else stood_ = bridge_.current()->paused;
  if (const Text rules = bridge_.current()->source ? Text() : api::fall_back_to_older_rules(read.value()); !rules.empty()) emit warned(coreSaid(rules));
  name_ = name;
  refusal_.clear();
  lines_ = std::move(read.value().commands);
  at_ = 0;
  next();
  return true;
}

void ScenarioRunner::stop() {
  if (!running()) return;
  lines_.clear();
  at_ = 0;
  ++run_;
  bridge_.run({}, false, this, [](const api::CommandResult&) {});
}

void ScenarioRunner::end(const QString& sentence, bool ok) {
  lines_.clear();
  at_ = 0;
  ++run_;
  if (!stood_) bridge_.setPaused(false);
  emit finished(sentence, ok);
}

void ScenarioRunner::next() {
  if (!running()) {
    if (!refusal_.isEmpty()) return end(refusal_, false);
    const int count = static_cast<int>(lines_.size());
    return end(tr("%1: %n command(s) completed.", nullptr, count).arg(name_), true);
  }
  const api::LessonCommand& line = lines_[at_];
  // The commands no longer say which cluster a line of Kafka's tools named.
  if (const auto read = bridge_.host().read_line(line.text); !read.ok())
    return end(QStringLiteral("%1:%2: %3").arg(name_, QString::number(line.line), coreSaid(read.error().text)), false);
  const auto id = bridge_.run(line.commands, true, this, [this, run = run_](const api::CommandResult& result) {
    if (run != run_) return;
    const api::LessonCommand& done = lines_[at_];
    emit answered(static_cast<int>(done.line), result);
    if (run != run_) return;
    // A refusal that the file expects is one of its answers.
    if (!result.ok && !done.expected) {
      const QString sentence = QStringLiteral("%1:%2: %3").arg(name_, QString::number(done.line), coreSaid(result.error));
      // A refused shell line's error is its output. A line that was cancelled, as by a rewind, has a message instead.
      const bool is_shell_line = !done.commands.empty() && holds_alternative<cmd::Terminal>(done.commands.front());
      if (!is_shell_line || !result.error.id().empty() || bridge_.current()->source) return end(sentence, false);
      if (refusal_.isEmpty()) refusal_ = sentence;
      emit warned(sentence);
    }
    ++at_;
    next();
  });
  emit ran(QString::fromStdString(line.text), id);
}

}  // namespace hw::ui
