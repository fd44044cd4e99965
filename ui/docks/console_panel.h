// The console: lines of the scenario language or of Kafka's own tools in, answers out. GUI thread.
#pragma once

#include <QHash>
#include <QLineEdit>
#include <QStringList>
#include <QTextCursor>
#include <deque>
#include <functional>

#include "ui/bridge/host_bridge.h"
#include "ui/docks/live_panel.h"
#include "ui/theme/theme.h"

class QLabel;
class QPlainTextEdit;

namespace hw::ui {

/// A line edit with a history (Up, Down) and completion of words (Tab).
class ConsoleEdit : public QLineEdit {
  Q_OBJECT
 public:
  explicit ConsoleEdit(QWidget* parent = nullptr);
  /// What may take the place of the last word of a line: words of the language.
  void setLanguage(std::function<QStringList(const QString& line)> words) { language_ = std::move(words); }
  /// The names of the cluster's things, which may stand behind any first word.
  void setWords(QStringList names) { names_ = std::move(names); }
  void remember(const QString& typed);
  const QStringList& history() const { return history_; }
  /// At a console producer's prompt, a line is a record.
  void setAtPrompt(bool at_prompt);
  /// What could stand for the last word of `line`, in order.
  QStringList candidates(const QString& line) const;

 signals:
  void entered(const QStringList& lines);
  /// Ctrl+C without a selection.
  void interrupted();
  /// The input is incomplete or too long.
  void noted(const QString& sentence);
  /// Tab met more than one candidate.
  void choices(const QStringList& words);

 protected:
  bool event(QEvent* event) override;
  void keyPressEvent(QKeyEvent* event) override;

 private:
  void complete();
  std::function<QStringList(const QString&)> language_;
  QStringList history_, names_;
  int at_ = 0;
  bool at_prompt_ = false;
  QString draft_;
  QString accepted_;  // The last text that was within the limit.
  bool lacks_end_ = false;  // The line is full, and further keys were refused.
};

class ConsolePanel : public LivePanel {
  Q_OBJECT
 public:
  explicit ConsolePanel(HostBridge& bridge, QWidget* parent = nullptr);
  QWidget* focusTarget() override { return edit_; }
  ConsoleEdit* edit() const { return edit_; }
  QString output() const;

  /// Submits a line as if it had been typed.
  void run(const QString& line) { runAll({line}); }
  /// The line begins so, and the person goes on.
  void begin(const QString& words);
  /// Shows a command that came from a click, with its answer when it comes.
  void echo(const QString& line, api::CommandId id);
  /// Shows an answer at its line; true if the id was one of ours.
  bool answer(const api::CommandResult& result);
  void note(const QString& text, Tone tone = Tone::text_dim);

 signals:
  void ranLine();

 protected:
  void refresh(const api::Snapshot& snapshot) override;

 private:
  QTextCursor append(const QString& text, Tone tone, bool bold = false);
  void followEnd();
  /// Each line of a paste waits for the answer to the one before.
  void runAll(QStringList lines);
  void showToolOutput(const api::Snapshot& snapshot);
  void showProgress();
  /// Removes the lines of the PrintedTexts from that number on, or makes them permanent.
  void releaseToolOutput(std::int64_t from, bool removes);
  QPlainTextEdit* view_;
  bool follows_end_ = true;  // False after the user has scrolled up, until the next command.
  ConsoleEdit* edit_;
  HostBridge& bridge_;
  QHash<quint64, QTextCursor> pending_;
  QLabel* prompt_;
  QLabel* progress_;
  qsizetype lines_waiting_ = 0;  // Of a paste.
  int interrupts_ = 0;
  std::uint64_t cluster_ = 0;
  std::deque<std::shared_ptr<const api::PrintedText>> printed_;  // The newest that the view has.
  std::vector<api::PrintedText> last_of_other_clusters_;
};

}  // namespace hw::ui
