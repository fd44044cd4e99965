#include "ui/docks/console_panel.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QPlainTextEdit>
#include <QScrollBar>
#include <QTextBlock>
#include <QVBoxLayout>

#include "core/base/command_input.h"
#include "core/base/printable.h"
#include "core/base/secret_lines.h"
#include "ui/language/language.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/widgets/builders.h"

namespace hw::ui {

namespace {
QString redactedLine(const QString& line) { return text::qs(redact_line(clean_command(line.toStdString()))); }

/// The commands of typed or pasted text, with continued lines joined.
QStringList commandsOfInput(const QString& input) {
  CommandStream stream;
  std::vector<std::string> commands = stream.feed(input.toStdString());
  for (std::string& command : stream.finish()) commands.push_back(std::move(command));
  // The lines under ---- are expected output and must not run. The parser explains that.
  if (std::find(commands.begin(), commands.end(), "----") != commands.end()) return {QStringLiteral("----")};
  QStringList out;
  for (const std::string& command : commands) {
    // The lines after a secret may be the rest of it. As one line, they are refused and stay hidden.
    if (!out.isEmpty() && !secret_tail(out.last().toStdString()).empty()) out.last() += QLatin1Char('\n') + text::qs(command);
    else if (command.front() != '#' || commands.size() == 1) out << text::qs(command);
  }
  return out;
}
}  // namespace

ConsoleEdit::ConsoleEdit(QWidget* parent) : QLineEdit(parent) {
  setFont(Theme::instance().mono());
  setProperty("mono", true);
  inEveryLanguage(this, [this] {
    setPlaceholderText(tr("Enter a command or a Kafka CLI command. Type help for a list."));
    setAccessibleName(tr("Console input"));
  });
}

void ConsoleEdit::remember(const QString& typed) {
  const QString line = redactedLine(typed);
  if (history_.isEmpty() || history_.last() != line) history_ << line;
  if (history_.size() > 500) history_.removeFirst();
  at_ = static_cast<int>(history_.size());
  draft_.clear();
}

QStringList ConsoleEdit::candidates(const QString& line) const {
  const auto cut = line.lastIndexOf(QLatin1Char(' ')) + 1;
  const QString prefix = line.mid(cut);
  QStringList pool = language_ ? language_(line) : QStringList();
  if (!line.left(cut).trimmed().isEmpty()) {
    const auto eq = prefix.indexOf(QLatin1Char('=')) + 1;
    for (const auto& name : names_) pool << prefix.left(eq) + name;
  }
  QStringList out;
  for (const auto& word : pool)
    if (word.startsWith(prefix) && word != prefix && !out.contains(word)) out << word;
  out.sort();
  return out;
}

void ConsoleEdit::complete() {
  const QString line = text().left(cursorPosition());
  const QString rest = text().mid(cursorPosition());
  const auto words = candidates(line);
  if (words.isEmpty()) return;
  QString common = words.first();
  for (const auto& word : words) {
    int n = 0;
    while (n < common.size() && n < word.size() && common[n] == word[n]) ++n;
    common.truncate(n);
  }
  const auto cut = line.lastIndexOf(QLatin1Char(' ')) + 1;
  QString done = line.left(cut) + common;
  if (words.size() == 1 && !common.endsWith(QLatin1Char('='))) done += QLatin1Char(' ');
  if (words.size() > 1 && done == line) emit choices(words);
  setText(done + rest);
  setCursorPosition(static_cast<int>(done.size()));
}

bool ConsoleEdit::event(QEvent* event) {
  // Tab completes while something is typed; on an empty line it goes on to the next control, so that nobody is caught here.
  if (event->type() == QEvent::KeyPress) {
    auto* key = static_cast<QKeyEvent*>(event);
    if (key->key() == Qt::Key_Tab && key->modifiers() == Qt::NoModifier && !text().isEmpty()) {
      complete();
      return true;
    }
  }
  return QLineEdit::event(event);
}

void ConsoleEdit::keyPressEvent(QKeyEvent* event) {
  const int last = static_cast<int>(history_.size());
  switch (event->key()) {
    case Qt::Key_Up:
      if (at_ == 0) return;
      if (at_ == last) draft_ = text();
      setText(history_[--at_]);
      return;
    case Qt::Key_Down:
      if (at_ == last) return;
      ++at_;
      setText(at_ == last ? draft_ : history_[at_]);
      return;
    case Qt::Key_Return:
    case Qt::Key_Enter: {
      const QStringList lines = commandsOfInput(text().trimmed());
      if (lines.isEmpty()) return;
      // Nothing runs until the last command is complete.
      if (is_continued(lines.last().toStdString())) return setText(text().trimmed() + QLatin1Char('\n'));
      for (const QString& line : lines) remember(line);
      setText({});  // Unlike clear(), this also empties the undo history, which holds the line.
      for (const QString& line : lines) emit entered(line);
      return;
    }
    default: QLineEdit::keyPressEvent(event);
  }
}

ConsolePanel::ConsolePanel(HostBridge& bridge, QWidget* parent) : LivePanel(1000, parent), bridge_(bridge) {
  auto* box = new QVBoxLayout(this);
  box->setContentsMargins(scaled(8), scaled(6), scaled(8), scaled(8));
  box->setSpacing(scaled(6));
  view_ = makeOutputView(QPlainTextEdit::WidgetWidth, this);
  view_->setMaximumBlockCount(5000);
  view_->setUndoRedoEnabled(false);
  inEveryLanguage(view_, [this] { view_->setAccessibleName(tr("Console output")); });
  view_->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
  view_->setTabChangesFocus(true);
  // The range changes when the panel is laid out, which for a hidden panel is long after a line was added.
  QScrollBar* bar = view_->verticalScrollBar();
  connect(bar, &QScrollBar::rangeChanged, this, &ConsolePanel::followEnd);
  connect(bar, &QScrollBar::actionTriggered, this, [this, bar] { follows_end_ = bar->sliderPosition() >= bar->maximum(); });
  view_->setTabStopDistance(QFontMetricsF(view_->font()).horizontalAdvance(QLatin1Char(' ')) * 4);
  edit_ = new ConsoleEdit(this);
  edit_->setLanguage([](const QString& line) { return text::qsList(api::Host::next_words(line.toStdString())); });
  auto* line = new QHBoxLayout;
  auto* prompt = new QLabel(QStringLiteral("›"), this);
  prompt->setFont(Theme::instance().mono());
  line->addWidget(prompt);
  line->addWidget(edit_, 1);
  box->addWidget(view_, 1);
  box->addLayout(line);
  connect(edit_, &ConsoleEdit::entered, this, &ConsolePanel::run);
  connect(edit_, &ConsoleEdit::choices, this, [this](const QStringList& words) { note(words.join(QStringLiteral("  "))); });
}

void ConsolePanel::begin(const QString& words) {
  edit_->setText(words);
  edit_->setFocus();
}

QString ConsolePanel::output() const { return view_->toPlainText(); }

void ConsolePanel::followEnd() {
  if (follows_end_) view_->verticalScrollBar()->setValue(view_->verticalScrollBar()->maximum());
}

QTextCursor ConsolePanel::append(const QString& text, Tone tone, bool bold) {
  QTextCursor cursor(view_->document());
  cursor.movePosition(QTextCursor::End);
  if (!view_->document()->isEmpty()) cursor.insertBlock();
  QTextCharFormat format;
  format.setForeground(Theme::instance().color(tone));
  if (bold) format.setFontWeight(QFont::Bold);
  cursor.insertText(text::qs(printable_lines(text.toStdString())), format);
  // Stays at the end of this line when more is added behind it.
  cursor.setKeepPositionOnInsert(true);
  followEnd();
  return cursor;
}

void ConsolePanel::run(const QString& line) {
  follows_end_ = true;
  auto cursor = append(QStringLiteral("› ") + redactedLine(line), Tone::text, true);
  const auto id = bridge_.submitLine(text::qs(clean_command(line.toStdString())), this, [this](const api::CommandResult& result) { answer(result); });
  pending_.insert(id, cursor);
  emit ranLine();
}

void ConsolePanel::echo(const QString& line, api::CommandId id) {
  pending_.insert(id, append(QStringLiteral("› ") + redactedLine(line), Tone::text_dim));
}

bool ConsolePanel::answer(const api::CommandResult& result) {
  const auto it = pending_.find(result.id);
  if (it == pending_.end()) return false;
  QTextCursor cursor = it.value();
  pending_.erase(it);
  QString text = text::qs(printable_lines(result.ok ? result.output : result.error.english()));
  while (text.endsWith(QLatin1Char('\n'))) text.chop(1);
  if (!result.warning.empty()) text = (text + QLatin1Char('\n') + text::qs(result.warning.english())).trimmed();
  if (text.isEmpty()) return true;
  QTextCharFormat format;
  format.setForeground(Theme::instance().color(result.ok ? Tone::text : Tone::trouble));
  cursor.setKeepPositionOnInsert(false);
  cursor.setPosition(cursor.position());  // its anchor went along with the later lines; they must not count as selected
  cursor.insertBlock();
  cursor.insertText(text, format);
  followEnd();
  return true;
}

void ConsolePanel::note(const QString& text, Tone tone) { append(text, tone); }

void ConsolePanel::refresh(const api::Snapshot& s) {
  QStringList names;
  for (const auto& t : s.topics) {
    names << text::qs(t->name);
    // A thousand partition names would bury the rest.
    if (t->partitions.size() <= 32)
      for (const auto& p : t->partitions) names << text::qs(p->name);
  }
  for (const auto& b : s.brokers) names << QString::number(b->id.v);
  for (const auto& p : s.producers) names << text::qs(p.name);
  for (const auto& c : s.consumers) names << text::qs(c.name);
  for (const auto& g : s.groups) names << text::qs(g.id);
  edit_->setWords(names);
}

}  // namespace hw::ui
