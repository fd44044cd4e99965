#include "ui/lessons/lesson_page.h"

#include <QApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollBar>
#include <QTimer>
#include <utility>

#include "core/explain/partition_flow.h"
#include "ui/caption/narration.h"
#include "ui/language/language.h"
#include "ui/lessons/choice_button.h"
#include "ui/lessons/goal_list.h"
#include "ui/lessons/lesson_words.h"
#include "ui/lessons/results.h"
#include "ui/shared/html.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"
#include "ui/theme/theme.h"
#include "ui/widgets/builders.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

namespace {

constexpr int kOutputLines = 12;
constexpr int kHintMs = 15000;

void say(QPushButton* button, const QString& words, const QString& more) {
  setButtonText(button, words);
  button->setToolTip(more);
}

QLabel* richLabel(QWidget* parent, const char* role = "lesson") {
  auto* label = wrappingLabel({}, parent);
  label->setTextFormat(Qt::RichText);
  letCopy(label);
  label->setFocusPolicy(Qt::NoFocus);
  setRole(label, role);
  return label;
}

}  // namespace

LessonPage::LessonPage(LessonPlayer& player, QWidget* parent) : QWidget(parent), player_(player) {
  build();
  inEveryLanguage(this, [this] {
    retranslate();
    restyle();
  });
  connect(&player_, &LessonPlayer::changed, this, &LessonPage::refresh);
  connect(&player_, &LessonPlayer::entered, this, [this] {
    last_pause_.reset();
    had_pause_ = at_end_page_ = false;
    refresh();
  });
  connect(&player_, &LessonPlayer::progressed, this, &LessonPage::refreshWait);
  connect(&Theme::instance(), &Theme::changed, this, &LessonPage::restyle);
  connect(&player_, &LessonPlayer::otherwise, this, [this](const QString& line) {
    if (line.isEmpty()) return setNote({});
    setNote(tr("You ran \"%1\", but this step needs a different action. Press Ctrl+Z to undo.").arg(line));
  });
  hint_.setSingleShot(true);
  hint_.setInterval(kHintMs);
  connect(&hint_, &QTimer::timeout, this, [this] {
    if (player_.phase() == LessonPlayer::Phase::turn)
      setNote(tr("Use the buttons above the brokers, right-click an item, or enter this command in the console: %1").arg(player_.turnLine()));
  });
}

void LessonPage::build() {
  auto* all = flushColumn(this, 0);
  auto* head = new QHBoxLayout;
  head->setContentsMargins(scaled(8), scaled(4), scaled(12), scaled(2));
  leave_ = new QPushButton(this);
  setRole(leave_, "link");
  position_ = roleLabel({}, "dim", this);
  head->addWidget(leave_);
  edit_ = new QPushButton(this);
  setRole(edit_, "link");
  connect(edit_, &QPushButton::clicked, this, &LessonPage::editRequested);
  head->addWidget(edit_);
  export_ = new QPushButton(this);
  setRole(export_, "link");
  connect(export_, &QPushButton::clicked, this, &LessonPage::exportRequested);
  head->addWidget(export_);
  head->addStretch(1);
  head->addWidget(position_);
  all->addLayout(head);

  area_ = makeScrollArea(this);
  area_->setFocusPolicy(Qt::NoFocus);
  auto* inner = new QWidget(area_);
  auto* box = paddedColumn(inner, {12, 4, 12, 12}, 8);
  title_ = wrappingLabel({}, "name", inner);
  coming_ = roleLabel({}, "notice", inner);
  keepRoomWhenHidden(coming_);
  words_ = richLabel(inner);
  goals_ = new GoalList(player_, inner);
  wait_bar_ = new QProgressBar(inner);
  wait_bar_->setTextVisible(false);
  wait_bar_->setFixedHeight(scaled(4));
  wait_label_ = roleLabel({}, "small", inner);
  question_ = richLabel(inner, "question");
  choices_box_ = new QWidget(inner);
  flushColumn(choices_box_, scaled(6));
  turn_ = richLabel(inner, "turn");
  reveal_ = richLabel(inner);
  take_ = richLabel(inner, "turn");
  take_->hide();
  pause_ = richLabel(inner, "turn");
  pause_->hide();
  record_step_ = wrappingLabel({}, "turn", inner);
  record_step_->hide();
  results_ = richLabel(inner);
  outputs_toggle_ = new QPushButton(inner);
  outputs_toggle_->setCheckable(true);
  outputs_ = new QPlainTextEdit(inner);
  outputs_->setProperty("role", "code");
  outputs_->setReadOnly(true);
  outputs_->setLineWrapMode(QPlainTextEdit::NoWrap);
  outputs_->hide();
  note_ = wrappingLabel({}, "error", this);
  note_->setContentsMargins(scaled(12), scaled(6), scaled(12), scaled(6));
  note_->hide();
  for (QWidget* widget : std::initializer_list<QWidget*>{title_, coming_, words_, goals_, question_, choices_box_})
    box->addWidget(widget);
  for (QWidget* widget : std::initializer_list<QWidget*>{turn_, record_step_, pause_, reveal_, take_, wait_bar_, wait_label_, results_})
    box->addWidget(widget);
  box->addWidget(outputs_toggle_, 0, Qt::AlignLeft);
  box->addWidget(outputs_);
  box->addStretch(1);
  area_->setWidget(inner);
  // When the page scrolls past the question, a copy of it stays above the page.
  pinned_question_ = richLabel(this, "question");
  pinned_question_->setContentsMargins(scaled(12), 0, scaled(12), scaled(6));
  pinned_question_->hide();
  connect(area_->verticalScrollBar(), &QScrollBar::valueChanged, this, &LessonPage::pinQuestion);
  // A layout takes several rounds of the event loop, so the page scrolls again after each, until the learner scrolls it.
  connect(area_->verticalScrollBar(), &QScrollBar::rangeChanged, this, &LessonPage::scrollToFollowed, Qt::QueuedConnection);
  connect(area_->verticalScrollBar(), &QScrollBar::actionTriggered, this, [this] { followed_ = nullptr; });
  question_->installEventFilter(this);
  all->addWidget(pinned_question_);
  all->addWidget(area_, 1);
  // It stays in sight, however long the text above it is.
  all->addWidget(note_);
  all->addWidget(lineOf(this));
  all->addWidget(buildFoot());

  connect(leave_, &QPushButton::clicked, this, &LessonPage::leaveRequested);
  connect(outputs_toggle_, &QPushButton::toggled, this, [this] { refreshOutputs(); });
}

/// Each button has one meaning and one place, so a late click never does something else.
QWidget* LessonPage::buildFoot() {
  auto* foot = new QWidget(this);
  auto* rows = paddedColumn(foot, {12, 8, 12, 8}, 6);
  const auto add = [this, foot](QHBoxLayout* row, int stretch, auto action) {
    auto* button = new QPushButton(foot);
    row->addWidget(button, stretch);
    connect(button, &QPushButton::clicked, this, action);
    return button;
  };
  auto *exercise = new QHBoxLayout, *ways = new QHBoxLayout, *others = new QHBoxLayout;
  for (QHBoxLayout* row : {exercise, ways, others}) rows->addLayout(row);
  hints_ = add(exercise, 1, [this] { player_.showHints(true); });
  solution_ = add(exercise, 1, [this] { player_.forward(); });
  back_ = add(ways, 0, [this] { back(); });
  restart_ = add(ways, 0, [this] { player_.restart(); });
  next_ = add(ways, 1, [this] { goOn(); });
  next_->setProperty("role", "primary");
  explore_ = add(others, 0, [this] { player_.explore(); });
  setRole(explore_, "link");
  others->addStretch(1);
  show_me_ = add(others, 0, [this] { player_.forward(); });
  skip_ = add(others, 0, [this] { player_.skip(); });
  for (QPushButton* button : {explore_, show_me_, skip_}) keepRoomWhenHidden(button);
  return foot;
}

QWidget* LessonPage::focusTarget() { return next_->isEnabled() ? static_cast<QWidget*>(next_) : this; }

void LessonPage::setNote(const QString& sentence) {
  showOrHide(note_, sentence);
  // The note takes room from the page, so the task is brought into view after both have their place.
  if (!sentence.isEmpty() && turn_->isVisible()) QTimer::singleShot(0, this, [this] { follow(turn_); });
}

void LessonPage::setEditable(bool editable) {
  edit_->setVisible(editable);
  export_->setVisible(editable);
}

void LessonPage::retranslate() {
  say(leave_, tr("‹ All lessons"), tr("End this lesson"));
  say(edit_, tr("Edit"), tr("Edit this lesson"));
  edit_->setAccessibleName(edit_->toolTip());
  say(export_, tr("Export…"), tr("Save this lesson as a page that plays in a browser, or as a GIF"));
  say(back_, tr("Back"), tr("Go to the start of the previous step (Page Up)"));
  say(restart_, tr("Restart"), tr("Restart the lesson from the first step"));
  outputs_toggle_->setAccessibleName(tr("Show tool output"));
  coming_->setText(tr("About to happen"));
  say(explore_, tr("Explore freely"),
      tr("Pause the lesson and control the running cluster yourself"));
  setButtonText(next_, tr("Next"));
  say(skip_, tr("Skip ahead"), tr("Skip the animation"));
  say(show_me_, tr("Show me"), tr("Shortcut: Page Down"));
  setButtonText(hints_, tr("Show hints"));
  setButtonText(solution_, tr("Show a solution"));
  sayWays();
  words_->setAccessibleName(tr("Step text"));
  question_->setAccessibleName(tr("Question"));
  reveal_->setAccessibleName(tr("Answer"));
  turn_->setAccessibleName(tr("Your turn"));
  pause_->setAccessibleName(tr("Key moment"));
  record_step_->setAccessibleName(tr("Step of the record"));
  take_->setAccessibleName(tr("Takeaway"));
  results_->setAccessibleName(tr("Delivery results"));
  outputs_->setAccessibleName(tr("Command output"));
  wait_bar_->setAccessibleName(tr("Wait progress"));
}

void LessonPage::restyle() {
  shown_step_ = -1;
  refresh();
}

// --- what a person asks for -----------------------------------------------------------------------------------------------

void LessonPage::forward() {
  for (QPushButton* button : {next_, show_me_, hints_, solution_})
    if (button->isEnabled() && !button->isHidden()) return button->click();
}

void LessonPage::goOn() {
  if (player_.over() && hasEndPage() && !at_end_page_) {
    at_end_page_ = true;
    return refresh();
  }
  if (!player_.forward()) emit leaveRequested();
}

/// The takeaway and the results get a click of their own, so that they do not compete with the last step's text.
bool LessonPage::hasEndPage() const {
  if (!player_.current().goals.empty()) return false;
  return !player_.lesson()->lesson.take.of("en").empty() || !resultsTable(player_.results()).isEmpty();
}

void LessonPage::back() {
  player_.goTo(std::max(0, player_.step() - 1));
}

// --- what is shown --------------------------------------------------------------------------------------------------------

void LessonPage::refresh() {
  if (!player_.lesson()) return;
  const auto& step = player_.current();
  const bool fresh = shown_step_ != player_.step() || shown_lesson_ != player_.opened();
  if (fresh) {
    title_->setText(plainWords(player_.lesson()->lesson.title));
    words_text_ = richWords(step.text);
    reveal_text_ = step.question ? richWords(step.question->reveal) : QString();
    question_->setText(step.question ? richWords(step.question->text) : QString());
    turn_->setText(step.turn ? richWords(step.turn->text) : QString());
    setNote({});
    shown_step_ = player_.step();
    shown_lesson_ = player_.opened();
    shown_question_ = shown_reveal_ = shown_turn_ = false;
    followed_ = nullptr;
    refreshChoices();
    QTimer::singleShot(0, area_, [this] { area_->verticalScrollBar()->setValue(0); });
  }
  position_->setText(tr("Step %1 of %2").arg(player_.step() + 1).arg(player_.steps()));
  refreshTexts();
  const bool asked = !question_->isHidden(), turn = !turn_->isHidden();
  if (turn && !shown_turn_) {
    follow(turn_);
    hint_.start();
  } else if (!turn && shown_turn_) {
    hint_.stop();
    setNote({});
  }
  shown_turn_ = turn;
  refreshChoices();
  refreshOutputs();
  refreshWait();
  refreshEnd();
  back_->setEnabled(player_.step() > 0);
  sayWays();
  if (player_.exercise().outcome != explain::ExerciseState::Outcome::undecided)
    follow(take_->isHidden() ? static_cast<QWidget*>(goals_) : take_);
  if (asked && !shown_question_) follow(choices_box_);
  if (player_.revealed() && !shown_reveal_) follow(reveal_);
  shown_question_ = asked;
  shown_reveal_ = player_.revealed();
}

void LessonPage::showSkip() {
  if (skip_->hasFocus()) setFocus();
  skip_->setVisible(player_.canSkip());
}

void LessonPage::sayWays() {
  using Phase = LessonPlayer::Phase;
  if (!player_.lesson()) return;
  const bool exploring = player_.exploring(), idle = !player_.running() && !exploring;
  const Phase phase = player_.phase();
  const bool is_exercise = !player_.current().goals.empty(), is_unsolved = phase == Phase::exercise && !player_.solved();
  const bool goes_on = exploring || player_.awaitsClick() || (idle && (phase == Phase::done || player_.solved()));
  // Qt would hand the focus of a button that goes away to its neighbor, where the next key would press that one.
  const QWidget* focus = QApplication::focusWidget();
  if (focus == show_me_ || (focus == next_ && !goes_on)) setFocus();
  const bool finishes = player_.isLast() && (is_exercise || at_end_page_ || (player_.over() && !hasEndPage()));
  const QString next = phase == Phase::ready ? tr("Play this step") : finishes ? tr("Finish") : tr("Next");
  say(next_, exploring ? tr("Back to the lesson") : next,
      exploring ? tr("Return to this step. Your changes are kept as a branch.") : tr("Shortcut: Page Down"));
  next_->setEnabled(goes_on);
  showSkip();
  if (goes_on && hasFocus()) next_->setFocus();
  show_me_->setVisible(idle && (phase == Phase::asking || phase == Phase::turn));
  for (QPushButton* button : {hints_, solution_}) button->setVisible(is_exercise);
  hints_->setEnabled(idle && player_.offersHints());
  solution_->setEnabled(idle && is_unsolved && !player_.offersHints());
  explore_->setVisible(phase != Phase::exercise && !exploring);
}

/// Each text replaces the one before it. A question stays with its choices, and with its setup until the answer is revealed.
void LessonPage::refreshTexts() {
  using Phase = LessonPlayer::Phase;
  const Phase phase = player_.phase();
  const api::LessonPause* pause = player_.pause();
  if (pause != nullptr) {
    last_pause_ = pause->text;
    had_pause_ = true;
    // The canvas does not show a rejected command, so its error is what there is to see.
    const bool is_rejected = !player_.outputs().empty() && player_.outputs().back().failed;
    follow(is_rejected ? static_cast<QWidget*>(outputs_) : pause_);
  }
  if (phase == Phase::asking || phase == Phase::turn || phase == Phase::exercise || player_.revealed()) last_pause_.reset();
  const bool asked = player_.current().question && phase != Phase::entering && phase != Phase::ready;
  const bool is_replaced = asked ? player_.revealed() || last_pause_ : had_pause_ && phase != Phase::exercise;
  if (last_pause_ && player_.atPause())
    pause_->setText(withNumbers(richWords(*last_pause_), *player_.atPause(), player_.atPause().get()));
  // The choices stay under the pointer when the text above them goes.
  QSizePolicy policy = words_->sizePolicy();
  policy.setRetainSizeWhenHidden(asked && !at_end_page_);
  words_->setSizePolicy(policy);
  coming_->setVisible(phase == Phase::ready && !player_.exploring());
  words_->setVisible(!is_replaced && !at_end_page_);
  question_->setVisible(asked && !at_end_page_);
  choices_box_->setVisible(asked && !at_end_page_);
  turn_->setVisible(phase == Phase::turn);
  pause_->setVisible(last_pause_ && !at_end_page_);
  reveal_->setVisible(player_.revealed() && !at_end_page_);
}

/// The lesson is over: one sentence to take home, and what its runs had to show for themselves.
void LessonPage::refreshEnd() {
  const api::LessonText& take = player_.lesson()->lesson.take;
  const bool over = player_.over() && (at_end_page_ || !player_.current().goals.empty());
  const bool has_take = over && !take.of("en").empty();
  if (has_take)
    take_->setText(element("b", tr("Takeaway")).toString() +
                   withNumbers(richWords(take), *player_.shown(), player_.atPause().get()));
  take_->setVisible(has_take);
  showOrHide(results_, over ? resultsTable(player_.results()) : QString());
}

void LessonPage::pinQuestion() {
  pinned_question_->setText(question_->text());
  pinned_question_->setVisible(!question_->isHidden() && question_->y() < area_->verticalScrollBar()->value());
}

bool LessonPage::eventFilter(QObject* watched, QEvent* event) {
  if (event->type() == QEvent::Move) QTimer::singleShot(0, this, &LessonPage::pinQuestion);
  return QWidget::eventFilter(watched, event);
}

void LessonPage::follow(QWidget* widget) {
  followed_ = widget;
  // Once the layout has given it its place.
  QTimer::singleShot(0, this, &LessonPage::scrollToFollowed);
}

void LessonPage::scrollToFollowed() {
  // A hidden widget keeps its old position. The choices are then the last thing that the learner has read.
  QWidget* widget = followed_ != nullptr && followed_->isHidden() ? choices_box_ : followed_;
  if (widget != nullptr && !widget->isHidden()) area_->ensureWidgetVisible(widget, 0, scaled(20));
}

void LessonPage::refreshChoices() {
  QTimer::singleShot(0, this, &LessonPage::pinQuestion);
  const auto& step = player_.current();
  const std::size_t count = step.question ? step.question->choices.size() : 0;
  while (choices_.size() > count) {
    delete choices_.back();
    choices_.pop_back();
  }
  while (choices_.size() < count) {
    auto* button = new ChoiceButton(choices_box_);
    const int number = static_cast<int>(choices_.size());
    choices_box_->layout()->addWidget(button);
    connect(button, &QPushButton::clicked, this, [this, number] {
      setFocus();
      player_.answer(number);
    });
    choices_.push_back(button);
  }
  for (std::size_t i = 0; i < count; ++i) {
    const auto& choice = step.question->choices[i];
    ChoiceButton* button = choices_[i];
    const QString letter(QChar(static_cast<char16_t>(u'A' + i)));
    button->setWords(letter, richWords(choice.text), plainWords(choice.text));
    using Verdict = ChoiceButton::Verdict;
    const bool chosen = player_.chosen() == static_cast<int>(i);
    if (!player_.revealed()) button->setVerdict(chosen ? Verdict::chosen : Verdict::open);
    else if (choice.right) button->setVerdict(Verdict::right);
    else button->setVerdict(chosen ? Verdict::wrong : Verdict::rest);
    if (!player_.revealed() && !chosen) button->setEnabled(player_.phase() == LessonPlayer::Phase::asking && !player_.exploring());
  }
}

void LessonPage::refreshOutputs() {
  QString text;
  bool refused = false;
  for (const LessonOutput& output : player_.outputs()) {
    refused = refused || output.failed;
    if (!text.isEmpty()) text += QStringLiteral("\n\n");
    text += QStringLiteral("> %1").arg(output.command);
    if (!output.text.isEmpty()) text += QLatin1Char('\n') + output.text;
  }
  // What is refused is what the step is about: its sentence is shown unasked, and whole.
  if (refused && outputs_->toPlainText() != text && !outputs_toggle_->isChecked()) {
    opened_outputs_ = true;
    outputs_toggle_->setChecked(true);
  }
  if (!refused && std::exchange(opened_outputs_, false)) outputs_toggle_->setChecked(false);
  // The columns of kafka-topics that matter are the last ones, and must not be out of sight.
  const bool wraps = refused || text.contains(QLatin1Char('\t'));
  outputs_->setTabStopDistance(scaled(12));
  outputs_->setLineWrapMode(wraps ? QPlainTextEdit::WidgetWidth : QPlainTextEdit::NoWrap);
  say(outputs_toggle_, outputs_toggle_->isChecked() ? tr("Hide tool output") : tr("Show tool output"),
      tr("Output of the commands that query the cluster in this step"));
  outputs_toggle_->setVisible(!text.isEmpty() && !at_end_page_);
  outputs_->setVisible(!outputs_toggle_->isHidden() && outputs_toggle_->isChecked());
  if (outputs_->toPlainText() == text) return;
  outputs_->setPlainText(text);
  QFont mono = Theme::instance().mono();
  mono.setPixelSize(scaled(12));
  outputs_->setFont(mono);
  const int lines = wraps ? kOutputLines : std::min<int>(kOutputLines, static_cast<int>(text.count(QLatin1Char('\n'))) + 1);
  outputs_->setFixedHeight(QFontMetrics(mono).lineSpacing() * lines + scaled(34));
}

/// Words that have numbers of the run in them follow it.
void LessonPage::sayWithNumbers() {
  for (const auto& [label, text] : {std::pair(words_, &words_text_), std::pair(reveal_, &reveal_text_)}) {
    const QString words = withNumbers(*text, *player_.shown(), player_.atPause().get());
    if (label->text() != words) label->setText(words);
  }
}

void LessonPage::refreshWait() {
  // The text of a pause is true only of its own moment.
  const bool has_moved_on = player_.waiting().us > 0 || (player_.atPause() && player_.shown()->now > player_.atPause()->now);
  if (last_pause_ && player_.pause() == nullptr && has_moved_on) {
    last_pause_.reset();
    had_pause_ = false;
    refreshTexts();
  }
  sayWithNumbers();
  const api::Caption* step = player_.running() && player_.pause() == nullptr ? explain::followed_record(*player_.shown()) : nullptr;
  const CaptionText told = step != nullptr ? narrate(*step, *player_.shown()) : CaptionText{};
  if (step != nullptr && record_step_->isHidden()) follow(record_step_);
  showOrHide(record_step_, (told.headline + told.explanation).join(QLatin1Char('\n')));
  const Duration length = player_.waiting();
  wait_bar_->setVisible(length.us > 0);
  showOrHide(wait_label_, player_.exploring() ? tr("The lesson is paused. The cluster is running, and you control it.")
                          : player_.held()    ? tr("Paused. Press Space to resume.")
                                              : QString());
  showSkip();
  if (length.us <= 0) return;
  wait_bar_->setRange(0, 1000);
  wait_bar_->setValue(static_cast<int>(player_.waited().us * 1000 / length.us));
}

}  // namespace hw::ui
