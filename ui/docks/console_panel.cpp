#include "ui/docks/console_panel.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QScrollBar>
#include <QTextBlock>

#include "core/console/paste/command_input.h"
#include "core/base/printable.h"
#include "core/base/search.h"
#include "core/base/secret_lines.h"
#include "core/console/lines/next_words.h"
#include "ui/language/language.h"
#include "ui/language/sentences.h"
#include "ui/shared/text.h"
#include "ui/widgets/builders.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

namespace {
/// A line edit lays out its whole text at each key.
constexpr int kPasteCharactersMax = 200'000;

/// A record reads as it was typed: ">alpha".
QString redactedLine(const QString& line) {
  const QLatin1String record("terminal \">");
  if (!line.startsWith(record)) return text::qs(redact_line(clean_command(line.toStdString())));
  return text::qs(redact_line(line.mid(record.size() - 1).chopped(1).replace(QRegularExpression(QStringLiteral(R"(\\(.))")), QStringLiteral(R"(\1)")).toStdString()));
}

QString echoOf(const QString& line) {
  const QString shown = redactedLine(line);
  return shown.startsWith(QLatin1Char('>')) ? shown : QStringLiteral("› ") + shown;
}

/// The commands of typed or pasted text, with continued lines joined.
QStringList commandsOfInput(const QString& input, bool at_prompt) {
  CommandStream stream(at_prompt);
  std::vector<std::string> commands = stream.feed(input.toStdString());
  for (std::string& command : stream.finish()) commands.push_back(std::move(command));
  // The lines under ---- are expected output and must not run. The parser explains that.
  if (is_among(commands, "----")) return {QStringLiteral("----")};
  QStringList out;
  for (const std::string& command : commands) {
    // The lines after a secret may be the rest of it. As one line, they are refused and stay hidden.
    if (!out.isEmpty() && !secret_tail(out.last().toStdString()).empty()) out.last() += QLatin1Char('\n') + text::qs(command);
    else if (command.front() != '#' || commands.size() == 1 || is_commented_command(command))
      out << text::qs(command);
  }
  return out;
}
}  // namespace

ConsoleEdit::ConsoleEdit(QWidget* parent) : QLineEdit(parent) {
  setFont(Theme::instance().mono());
  setProperty("mono", true);
  // A line edit silently cuts its text at this length, and the rest of a cut command may name another topic.
  setMaxLength(kPasteCharactersMax + 1);
  connect(this, &QLineEdit::textChanged, this, [this](const QString& now) {
    lacks_end_ = false;
    if (now.size() <= kPasteCharactersMax) return void(accepted_ = now);
    setText(QString(accepted_));
    lacks_end_ = accepted_.size() == kPasteCharactersMax;
    emit noted(text::qs(english("console.input.too_long"_msg, kPasteCharactersMax)));
  });
  inEveryLanguage(this, [this] {
    setAtPrompt(at_prompt_);
    setAccessibleName(tr("Console input"));
  });
}

void ConsoleEdit::setAtPrompt(bool at_prompt) {
  at_prompt_ = at_prompt;
  setPlaceholderText(at_prompt ? tr("Each line is a record. Ctrl+C ends the producer.") : tr("Enter a command or a Kafka CLI command. Type help for a list."));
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
      // A tab separates a record's key from its value.
      at_prompt_ ? insert(QStringLiteral("\t")) : complete();
      return true;
    }
  }
  // An empty line has nothing to undo, so the window's Undo gets the key.
  if (const auto* key = dynamic_cast<QKeyEvent*>(event); event->type() == QEvent::ShortcutOverride && text().isEmpty() && !isUndoAvailable() &&
                                                  (key->matches(QKeySequence::Undo) || key->matches(QKeySequence::Redo)))
    return false;
  return QLineEdit::event(event);
}

void ConsoleEdit::keyPressEvent(QKeyEvent* event) {
#ifdef Q_OS_MACOS
  // Qt calls the Control key Meta there. Command+C only copies.
  const bool interrupts = event->key() == Qt::Key_C && event->modifiers() == Qt::MetaModifier;
#else
  const bool interrupts = event->matches(QKeySequence::Copy) && !hasSelectedText();
#endif
  if (interrupts)
    return text().endsWith(QLatin1Char('\n')) ? setText({}) : emit interrupted();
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
      if (lacks_end_) return emit noted(text::qs(english("console.input.too_long"_msg, kPasteCharactersMax)));
      const QStringList lines = commandsOfInput(text(), at_prompt_);
      if (lines.isEmpty()) return;
      // Nothing runs until the last command is complete.
      if (const std::string awaited = awaited_input(lines.last().toStdString()); !awaited.empty()) {
        emit noted(text::qs(english("console.input.continue"_msg, awaited)));
        return setText(text().endsWith(QLatin1Char('\n')) ? text() : text() + QLatin1Char('\n'));
      }
      for (const QString& line : lines) remember(line);
      setText({});  // Unlike clear(), this also empties the undo history, which holds the line.
      emit entered(lines);
      return;
    }
    default: QLineEdit::keyPressEvent(event);
  }
}

ConsolePanel::ConsolePanel(HostBridge& bridge, QWidget* parent) : LivePanel(1000, parent), bridge_(bridge) {
  auto* box = paddedColumn(this, {8, 6, 8, 8}, 6);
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
  edit_->setLanguage([](const QString& line) { return text::qsList(scenario::next_words(line.toStdString())); });
  auto* line = new QHBoxLayout;
  prompt_ = new QLabel(QStringLiteral("›"), this);
  prompt_->setFont(Theme::instance().mono());
  line->addWidget(prompt_);
  line->addWidget(edit_, 1);
  box->addWidget(view_, 1);
  progress_ = roleLabel({}, "notice", this);
  progress_->hide();
  box->addWidget(progress_);
  box->addLayout(line);
  connect(edit_, &ConsoleEdit::entered, this, &ConsolePanel::runAll);
  connect(edit_, &ConsoleEdit::interrupted, this, [this] {
    ++interrupts_;
    edit_->setText({});
    if (!bridge_.current()->source) run(QStringLiteral("^C"));
  });
  connect(&bridge, &HostBridge::snapshot, this, [this] {
    showToolOutput(*bridge_.current());
    showProgress();
  });
  connect(edit_, &ConsoleEdit::noted, this, [this](const QString& sentence) {
    if (view_->document()->lastBlock().text() != sentence) note(sentence, Tone::notice);
  });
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

void ConsolePanel::runAll(QStringList lines) {
  if (lines.isEmpty()) return;
  const QString line = lines.takeFirst();
  follows_end_ = true;
  auto cursor = append(echoOf(line), Tone::text, true);
  if (is_commented_command(line.toStdString())) {
    note(text::qs(english("console.shell.comment"_msg)), Tone::notice);
    return runAll(lines);
  }
  // While the clock stands, `produce` needs the `advance` that follows it. A real cluster confirms each line at once.
  const QStringList waiting = line.startsWith(QLatin1String("produce")) || bridge_.current()->source ? QStringList() : std::exchange(lines, {});
  const auto id = bridge_.submitLine(text::qs(clean_command(line.toStdString())), this, [this, waiting, interrupts = interrupts_](const api::CommandResult& result) {
    answer(result);
    lines_waiting_ -= waiting.size();
    if (interrupts == interrupts_) runAll(waiting);
  });
  lines_waiting_ += waiting.size();
  pending_.insert(id, cursor);
  emit ranLine();
  runAll(lines);
}

void ConsolePanel::showProgress() {
  QStringList parts;
  for (const api::ProducerView& producer : bridge_.current()->producers)
    if (producer.load_test_records > 0 && parts.isEmpty())
      parts << tr("Load test: %1 of %2 records sent.").arg(text::number(producer.ledger.sent), text::number(producer.load_test_records));
  if (!parts.isEmpty() && lines_waiting_ > 0) parts << tr("%n pasted line(s) will run next.", nullptr, static_cast<int>(lines_waiting_));
  showOrHide(progress_, joinedSentences(parts));
}

void ConsolePanel::releaseToolOutput(std::int64_t from, bool removes) {
  for (QTextBlock block = view_->document()->lastBlock(), before; block.isValid(); block = before) {
    before = block.previous();
    if (block.userState() < from) continue;
    block.setUserState(-1);
    if (!removes) continue;
    QTextCursor cursor(block);
    cursor.setPosition(std::max(0, block.position() - 1));
    cursor.setPosition(block.position() + block.length() - 1, QTextCursor::KeepAnchor);
    // Qt can give the joined block the state of the removed one.
    const int state = before.userState();
    cursor.removeSelectedText();
    if (before.isValid()) (before = cursor.block()).setUserState(state);
  }
}

void ConsolePanel::showToolOutput(const api::Snapshot& s) {
  const bool at_prompt = std::ranges::any_of(s.producers, &api::ProducerView::takes_input);
  if (const QString sign = at_prompt ? QStringLiteral(">") : QStringLiteral("›"); sign != prompt_->text()) {
    prompt_->setText(sign);
    edit_->setAtPrompt(at_prompt);
  }
  const auto& texts = s.tool_output.texts;
  if (std::exchange(cluster_, s.cluster) != s.cluster) {
    if (!printed_.empty()) {
      releaseToolOutput(0, false);
      last_of_other_clusters_.push_back(*std::exchange(printed_, {}).back());
    }
    // A cluster that returns after a demo or a lesson has printed its output already.
    const auto seen = std::find_first_of(texts.rbegin(), texts.rend(), last_of_other_clusters_.begin(), last_of_other_clusters_.end(),
                                         [](const auto& text, const api::PrintedText& last) { return *text == last; });
    printed_.assign(texts.begin(), seen.base());
  }
  const std::int64_t first = texts.empty() ? 0 : texts.front()->number;
  const auto has_happened = [&](const api::PrintedText& shown) {
    return shown.number < first || (shown.number < s.tool_output.next_number() && shown == *texts[static_cast<std::size_t>(shown.number - first)]);
  };
  const std::size_t before = printed_.size();
  while (!printed_.empty() && !has_happened(*printed_.back())) printed_.pop_back();
  const std::int64_t next = printed_.empty() ? 0 : printed_.back()->number + 1;
  if (printed_.size() < before) releaseToolOutput(next, true);
  if (next == s.tool_output.next_number()) return;
  // The view keeps only its last lines, and laying out the others would freeze the window.
  std::deque<std::pair<const api::PrintedText*, QString>> lines;
  for (auto each = texts.rbegin(); each != texts.rend() && (*each)->number >= next && std::ssize(lines) < view_->maximumBlockCount(); ++each) {
    QStringList parts = (*each)->is_captured ? QStringList() : text::qs((*each)->text).chopped(1).split(QLatin1Char('\n'));
    while (!parts.isEmpty() && std::ssize(lines) < view_->maximumBlockCount()) lines.emplace_front(each->get(), parts.takeLast());
  }
  QTextCursor batch(view_->document());
  batch.beginEditBlock();
  for (const auto& [from, line] : lines) append(line, from->is_error ? Tone::notice : Tone::packet_consume).block().setUserState(static_cast<int>(from->number));
  batch.endEditBlock();
  printed_.assign(texts.begin(), texts.end());
}

void ConsolePanel::echo(const QString& line, api::CommandId id) {
  pending_.insert(id, append(echoOf(line), Tone::text_dim));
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
  for (const auto& b : s.brokers)
    if (!b->service.empty()) names << text::qs(b->service);
  for (const auto& p : s.producers) names << text::qs(p.name);
  for (const auto& c : s.consumers) names << text::qs(c.name);
  for (const auto& g : s.groups) names << text::qs(g.id);
  edit_->setWords(names);
}

}  // namespace hw::ui
