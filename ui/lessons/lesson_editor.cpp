#include "ui/lessons/lesson_editor.h"

#include <QApplication>
#include <QComboBox>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QVBoxLayout>
#include <algorithm>

#include "core/explain/key_moments.h"
#include "core/explain/outlook.h"
#include "ui/caption/narration.h"
#include "ui/language/language.h"
#include "ui/lessons/action_words.h"
#include "ui/lessons/goal_button.h"
#include "ui/lessons/lesson_words.h"
#include "ui/lessons/question_form.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"
#include "ui/widgets/builders.h"
#include "ui/widgets/controls.h"

namespace hw::ui {
namespace {

constexpr int kPartitionsOffered = 50;

/// The headline of a caption is its first paragraph.
QString gistOf(const api::LessonText& text) { return wordsOf(text).section(QLatin1Char('\n'), 0, 0); }

/// A neighbour takes the step's commands over. If it still has its generated text, that tells them too.
void removeStep(api::LessonDraft& draft, std::size_t removed) {
  api::LessonFile& file = draft.file();
  const std::size_t heir = removed == 0 ? 0 : removed - 1;
  const api::LessonStep& before = file.lesson.steps.at(removed == 0 ? 1 : heir);
  const bool is_generated = wordsOf(before.text) == ActionWords::of(file, before);
  draft.remove_step(removed);
  api::LessonStep& after = file.lesson.steps.at(heir);
  if (is_generated) editedText(after.text) = ActionWords::of(file, after).toStdString();
}

}  // namespace

LessonEditor::LessonEditor(HostBridge& bridge, LessonPlayer& player, QWidget* parent)
    : QWidget(parent), bridge_(bridge), player_(player) {
  build();
  inEveryLanguage(this, [this] { retranslate(); });
  // The events of a snapshot arrive after it.
  connect(&bridge_, &HostBridge::snapshot, this, &LessonEditor::follow, Qt::QueuedConnection);
  connect(&bridge_, &HostBridge::events, this, &LessonEditor::follow, Qt::QueuedConnection);
  connect(&player_, &LessonPlayer::changed, this, &LessonEditor::follow, Qt::QueuedConnection);
  connect(list_, &QListWidget::currentRowChanged, this, &LessonEditor::showPart);
  connect(view_, &QComboBox::activated, this, &LessonEditor::chooseView);
  connect(add_, &QPushButton::clicked, this, &LessonEditor::addPause);
  connect(remove_, &QPushButton::clicked, this, &LessonEditor::removePart);
  connect(save_, &QPushButton::clicked, this, &LessonEditor::save);
  connect(undo_, &QPushButton::clicked, this, [this] { restore(false); });
  connect(redo_, &QPushButton::clicked, this, [this] { restore(true); });
  connect(reload_, &QPushButton::clicked, this, [this] {
    if (!document_->problemOnDisk().isEmpty()) return;
    document_->discard();
    emit reloadRequested();
  });
  connect(play_, &QPushButton::clicked, this, [this] {
    if (!document_->isModified() || save()) emit playRequested();
  });
  connect(export_, &QPushButton::clicked, this, &LessonEditor::exportRequested);
  connect(close_, &QPushButton::clicked, this, &LessonEditor::closeRequested);
  connect(title_, &QLineEdit::textEdited, this, [this](const QString& title) {
    if (!isReady()) return;
    edit(title_).file().lesson.title.in.at(title_language_) = title.toStdString();
    showStatus();
  });
  connect(text_, &QPlainTextEdit::textChanged, this, [this] {
    const std::optional<Part> part = selected();
    if (!part) return;
    textIn(edit(text_), *part).in.at(text_language_) = text_->toPlainText().toStdString();
    list_->currentItem()->setText(rowText(*part));
    showStatus();
  });
  connect(question_, &QuestionForm::clicked, this, &LessonEditor::revealQuestion, Qt::QueuedConnection);
  connect(question_, &QuestionForm::edited, this, [this](const QObject* field) {
    if (const std::optional<Part> part = selected()) edit(field).set_question(part->step, question_->question());
    showStepForms();
    showStatus();
  });
  connect(goals_, &GoalButton::edited, this, [this] {
    if (const std::optional<Part> part = selected()) edit().set_goals(part->step, goals_->goals());
    showStepForms();
    showStatus();
  });
}

api::LessonDraft& LessonEditor::edit(const QObject* field) { return document_->edit(list_->currentRow(), field); }

void LessonEditor::build() {
  form_ = new QWidget(this);
  title_ = new QLineEdit(form_);
  list_ = new QListWidget(form_);
  list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  list_->setMinimumHeight(scaled(110));
  add_ = makeButton(form_, [] { return tr("Add a pause"); });
  remove_ = makeButton(form_, [] { return tr("Remove the step"); });
  text_ = new QPlainTextEdit(form_);
  text_->setTabChangesFocus(true);
  setRole(text_, "code");
  text_->setFixedHeight(scaled(100));
  view_ = new QComboBox(form_);
  question_ = new QuestionForm(form_);
  goals_ = new GoalButton(form_);
  auto* pauses = new QHBoxLayout;
  pauses->addWidget(add_, 1);
  pauses->addWidget(remove_);
  auto* fields = new QVBoxLayout(form_);
  fields->addWidget(title_);
  fields->addWidget(list_, 1);
  fields->addLayout(pauses);
  for (QWidget* field : std::initializer_list<QWidget*>{text_, view_, goals_, question_}) fields->addWidget(field);
  auto* area = makeScrollArea(this);
  area->setFocusPolicy(Qt::NoFocus);
  area->setWidget(form_);

  status_ = wrappingLabel({}, "small", this);
  close_ = makeButton(this, [] { return tr("Close"); });
  export_ = makeButton(this, [] { return tr("Export…"); });
  play_ = makeButton(this, [] { return tr("Play the lesson"); });
  setRole(play_, "primary");
  save_ = makeButton(this, [] { return tr("Save"); });
  undo_ = makeButton(this, [] { return tr("Undo"); });
  redo_ = makeButton(this, [] { return tr("Redo"); });
  reload_ = makeButton(this, [] { return tr("Discard my edits and reload"); });
  auto* file_buttons = new QHBoxLayout;
  for (QPushButton* button : {undo_, redo_, save_, export_}) file_buttons->addWidget(button);
  auto* buttons = new QHBoxLayout;
  buttons->addWidget(close_);
  buttons->addWidget(play_, 1);
  auto* foot = new QVBoxLayout;
  foot->setContentsMargins(scaled(12), 0, scaled(12), scaled(8));
  foot->addWidget(status_);
  foot->addWidget(reload_);
  foot->addLayout(file_buttons);
  foot->addLayout(buttons);
  auto* all = flushColumn(this);
  all->addWidget(area, 1);
  all->addLayout(foot);
}

void LessonEditor::retranslate() {
  close_->setAccessibleName(tr("Close the editor"));
  save_->setAccessibleName(tr("Save the lesson"));
  undo_->setAccessibleName(tr("Undo the last edit"));
  redo_->setAccessibleName(tr("Redo the edit"));
  play_->setToolTip(tr("Saves the lesson, and plays it"));
  add_->setToolTip(tr("Pauses at the moment that the timeline shows"));
  title_->setAccessibleName(tr("Lesson title"));
  title_->setPlaceholderText(title_->accessibleName());
  list_->setAccessibleName(tr("Steps and pauses"));
  text_->setAccessibleName(tr("Text of the step or pause"));
  view_->setAccessibleName(tr("View of the step"));
  status_->setAccessibleName(tr("Editor status"));
}

api::LessonFile LessonEditor::wholeRun(api::LessonFile file) {
  file.lesson.steps = {{.reveal = file.commands.size(), .end = file.commands.size()}};
  return file;
}

void LessonEditor::open(api::LessonFile file, const QString& path, QByteArray source) {
  shut();
  path_ = path;
  opening_.emplace(std::move(file), std::move(source));
  status_->setText(tr("Running the lesson…"));
  setRole(status_, "small");
  for (QWidget* widget : std::initializer_list<QWidget*>{form_, export_, play_, save_, undo_, redo_, reload_})
    enable(widget, false);
  reload_->hide();
  // Otherwise Close would get the focus, as the only enabled button.
  if (!isVisible()) setFocus();
  QCoreApplication::instance()->installEventFilter(this);
}

void LessonEditor::shut() {
  QCoreApplication::instance()->removeEventFilter(this);
  path_.clear();
  opening_.reset();
  document_.reset();
  captions_wanted_.clear();
  parts_.clear();
  list_->clear();
}

void LessonEditor::follow() {
  const api::Snapshot& shown = *bridge_.current();
  if (!isOpen() || player_.running() || shown.time.seeking || !player_.eventLog().has_events_of(shown)) return;
  if (opening_ && shown.now == player_.timeAfter(opening_->first.commands.size() - 1)) beginDraft();
  // An action in the past starts a branch. The lesson's moments are on its own.
  if (document_ && shown.cluster == end_.cluster && shown.time.branch != end_.branch) {
    bridge_.host().seek_to(end_);
    showPart();
    return showStatus(tr("Actions on the cluster do not change this lesson. To add one, close the editor and make a new lesson."));
  }
  if (!captions_wanted_.empty() && shown.now == timeOf(captions_wanted_.back())) takeCaption();
}

void LessonEditor::beginDraft() {
  if (!opening_) return;
  auto [file, source] = std::move(*opening_);
  opening_.reset();
  end_ = bridge_.current()->time.moment;
  std::vector<std::optional<Time>> ends;
  ends.reserve(file.commands.size());
  for (std::size_t i = 0; i < file.commands.size(); ++i) ends.push_back(player_.timeAfter(i));
  is_new_ = file.lesson.steps.empty();
  document_ = std::make_unique<LessonDocument>(api::LessonDraft(std::move(file), std::move(ends), source.toStdString()), path_,
                                               source.toStdString());
  // Reloading deletes the document.
  connect(document_.get(), &LessonDocument::changedOnDisk, this, &LessonEditor::noticeChangeOnDisk, Qt::QueuedConnection);
  if (is_new_) prepareNewLesson();
  showTitle();
  listParts({});
  if (is_new_)
    std::ranges::copy_if(parts_, std::back_inserter(captions_wanted_), [](const Part& part) { return part.pause.has_value(); });
  if (captions_wanted_.empty()) return finishCaptions({});
  bridge_.host().seek(timeOf(captions_wanted_.back()).value_or(Time{}));
}

void LessonEditor::prepareNewLesson() {
  api::LessonDraft& draft = document_->amend();
  draft.make_steps(explain::key_moments_of(player_.eventLog(), *bridge_.current()));
  api::LessonFile& file = draft.file();
  editedText(file.lesson.title) = tr("My lesson").toStdString();
  for (api::LessonStep& step : file.lesson.steps) editedText(step.text) = ActionWords::of(file, step).toStdString();
}

void LessonEditor::showTitle() {
  const api::LessonText& title = document_->draft().file().lesson.title;
  title_language_ = editedLanguage(title);
  title_->setText(QString::fromStdString(title.in.at(title_language_)));
}

void LessonEditor::takeCaption() {
  // The text must not depend on whether the forecast has arrived yet.
  api::Snapshot shown = *bridge_.current();
  explain::remove_forecasts(shown);
  const CaptionText caption = narrate(shown, explain::recent_events_of(player_.eventLog(), shown));
  const Part part = captions_wanted_.back();
  const QString words = QStringLiteral("%1\n\n%2").arg(caption.headline.value(0), caption.explanation.value(0)).trimmed();
  editedText(textIn(document_->amend(), part)) = words.toStdString();
  captions_wanted_.pop_back();
  if (!captions_wanted_.empty()) {
    bridge_.host().seek(timeOf(captions_wanted_.back()).value_or(Time{}));
    return follow();
  }
  finishCaptions(is_new_ ? Part{} : part);
}

void LessonEditor::finishCaptions(const Part& last) {
  // The events of one failure can span several key moments with the same caption. The last of them shows most.
  for (std::size_t i = parts_.size(); is_new_ && i-- > 1;) {
    const Part& before = parts_[i - 1];
    // After a removal, the last of them is in the place of this row's pause.
    if (before.pause && parts_[i].pause && gistOf(textOf(parts_[i])) == gistOf(textOf(before)))
      document_->amend().remove_pause({before.step, *before.pause});
  }
  is_new_ = false;
  form_->setEnabled(true);
  listParts(last);
  showStatus();
}

const api::LessonText& LessonEditor::textOf(const Part& part) const {
  return part.pause ? stepOf(part).pauses.at(*part.pause).text : stepOf(part).text;
}

api::LessonText& LessonEditor::textIn(api::LessonDraft& draft, const Part& part) {
  api::LessonStep& step = draft.file().lesson.steps.at(part.step);
  return part.pause ? step.pauses.at(*part.pause).text : step.text;
}

std::optional<Time> LessonEditor::timeOf(const Part& part) const {
  const api::LessonDraft& draft = document_->draft();
  const api::LessonStep& step = stepOf(part);
  if (part.pause) return draft.time_after(step.pauses.at(*part.pause).after);
  if (part.step > 0) return draft.time_after(step.begin);
  // The first step is about the cluster at work, so it is shown a little after its creation.
  const std::optional<Time> until = draft.time_after(step.pauses.empty() ? step.end : step.pauses.front().after);
  return until ? std::optional(Time{std::min(until->us / 2, secs(5).us)}) : std::nullopt;
}

std::optional<LessonEditor::Part> LessonEditor::selected() const {
  const int row = list_->currentRow();
  return isReady() && row >= 0 ? std::optional(parts_.at(static_cast<std::size_t>(row))) : std::nullopt;
}

QString LessonEditor::rowText(const Part& part) const {
  const std::optional<Time> at = timeOf(part);
  const QString words = plainWords(textOf(part)).simplified();
  if (!part.pause) return tr("Step %1: %2").arg(part.step + 1).arg(words);
  return QStringLiteral("    ") + tr("Pause %1: %2").arg(at ? text::clock(*at) : QString(), words);
}

void LessonEditor::listParts(const Part& select) {
  list_->clear();
  parts_.clear();
  const std::vector<api::LessonStep>& steps = document_->draft().file().lesson.steps;
  for (std::size_t step = 0; step < steps.size(); ++step) {
    parts_.push_back({step, std::nullopt});
    for (std::size_t pause = 0; pause < steps[step].pauses.size(); ++pause) parts_.push_back({step, pause});
  }
  for (const Part& part : parts_) list_->addItem(rowText(part));
  const auto found =
      std::ranges::find_if(parts_, [&](const Part& part) { return part.step == select.step && part.pause == select.pause; });
  list_->setCurrentRow(static_cast<int>(found - parts_.begin()));
}

void LessonEditor::showPart() {
  const std::optional<Part> part = selected();
  if (!part) return;
  const api::LessonStep& step = stepOf(*part);
  const QSignalBlocker quiet(text_);
  text_language_ = editedLanguage(textOf(*part));
  text_->setPlainText(QString::fromStdString(textOf(*part).in.at(text_language_)));
  setButtonText(remove_, part->pause ? tr("Remove the pause") : tr("Remove the step"));
  enable(remove_, part->pause || document_->draft().file().lesson.steps.size() > 1);
  listViews(step);
  question_->setQuestion(step.question);
  goals_->setGoals(step.goals, *bridge_.current());
  showStepForms();
  emit recordsRequested(view_->currentData().value<TopicPartition>());
  if (const std::optional<Time> at = timeOf(*part)) bridge_.host().seek(*at);
}

void LessonEditor::showStepForms() {
  const std::optional<Part> part = selected();
  if (!part) return;
  const api::LessonStep& step = stepOf(*part);
  question_->setVisible(!part->pause && step.goals.empty() && (step.question || !step.turn));
  goals_->setVisible(!part->pause && !step.question && !step.turn);
}

void LessonEditor::listViews(const api::LessonStep& step) {
  const auto records = std::ranges::find(step.show, true, &api::LessonTarget::records);
  view_->clear();
  view_->addItem(tr("View: all partitions"), QVariant::fromValue(TopicPartition{}));
  for (const auto& topic : bridge_.current()->topics) {
    for (const auto& partition : topic->partitions) {
      const bool is_chosen = records != step.show.end() && records->name == partition->name;
      if (!is_chosen && (topic->internal || view_->count() > kPartitionsOffered)) continue;
      view_->addItem(tr("View: the records of %1").arg(text::qs(partition->name)), QVariant::fromValue(partition->id));
      if (is_chosen) view_->setCurrentIndex(view_->count() - 1);
    }
  }
}

void LessonEditor::chooseView() {
  const std::optional<Part> part = selected();
  if (!part) return;
  std::vector<api::LessonTarget>& show = edit().file().lesson.steps.at(part->step).show;
  std::erase_if(show, [](const api::LessonTarget& target) { return target.records; });
  const auto id = view_->currentData().value<TopicPartition>();
  if (const auto partition = findPartition(*bridge_.current(), id))
    show.insert(show.begin(), {.kind = api::LessonTarget::Kind::partition, .name = partition->name, .records = true});
  emit recordsRequested(id);
  showStatus();
}

void LessonEditor::revealQuestion() {
  if (!selected() || !question_->isChecked()) return;
  form_->layout()->activate();
  form_->resize(form_->width(), std::max(form_->height(), form_->minimumSizeHint().height()));
  findChild<QScrollArea*>()->ensureWidgetVisible(question_, 0, 0);
}

void LessonEditor::addPause() {
  if (!isReady()) return;
  api::LessonDraft draft = document_->draft();
  const std::optional<api::LessonDraft::PausePlace> place = draft.add_pause(bridge_.current()->now);
  if (!place) return showStatus(tr("Click another moment on the timeline first. This one has a pause, or is outside the lesson."));
  edit() = std::move(draft);
  captions_wanted_ = {{place->step, place->pause}};
  follow();
}

void LessonEditor::removePart() {
  const std::optional<Part> part = selected();
  if (!part) return;
  const bool is_last_step = part->step + 1 == document_->draft().file().lesson.steps.size();
  part->pause ? edit().remove_pause({part->step, *part->pause}) : removeStep(edit(), part->step);
  listParts({part->pause || part->step == 0 ? part->step : part->step - 1, std::nullopt});
  showStatus(part->pause || is_last_step ? QString()
                                         : tr("Later steps depend on its actions, so the selected step now runs them."));
}

}  // namespace hw::ui
