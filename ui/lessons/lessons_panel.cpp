#include "ui/lessons/lessons_panel.h"

#include <QEventLoop>
#include <QFile>
#include <QGuiApplication>
#include <QListWidget>
#include <QMessageBox>
#include <QPushButton>
#include <QStackedWidget>
#include <QStyledItemDelegate>

#include "ui/language/core_text.h"
#include "ui/language/language.h"
#include "ui/lessons/lesson_editor.h"
#include "ui/lessons/lesson_page.h"
#include "ui/lessons/lesson_targets.h"
#include "ui/lessons/lesson_words.h"
#include "ui/lessons/own_lessons.h"
#include "ui/shared/signs.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/widgets/builders.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

namespace {
constexpr int kNumber = Qt::UserRole, kOwnPath = Qt::UserRole + 1;

/// Long titles have a second line. A list view forgets the room between its items when it looks whether one is needed.
class Titles : public QStyledItemDelegate {
 public:
  using QStyledItemDelegate::QStyledItemDelegate;
  QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
    QStyleOptionViewItem narrower = option;
    narrower.rect.setWidth(option.rect.width() - scaled(24));
    return QStyledItemDelegate::sizeHint(narrower, index) + QSize(0, scaled(4));  // or the last line would be left out for a part of a pixel
  }
};
}  // namespace

LessonsPanel::LessonsPanel(HostBridge& bridge, QWidget* parent, QSettings* settings)
    : QWidget(parent), bridge_(bridge), progress_(settings), player_(new LessonPlayer(bridge, this)), page_(new LessonPage(*player_, this)),
      editor_(new LessonEditor(bridge, *player_, this)) {
  setProperty("role", "panel");
  setAttribute(Qt::WA_StyledBackground);
  auto* all = flushColumn(this);
  stack_ = new QStackedWidget(this);
  all->addWidget(stack_);
  auto* home = new QWidget(stack_);
  auto* box = paddedColumn(home, {12, 6, 12, 10}, 6);
  intro_ = wrappingLabel({}, "dim", home);
  farewell_ = wrappingLabel({}, home);
  farewell_->hide();
  faults_ = wrappingLabel({}, "error", home);
  list_ = new QListWidget(home);
  list_->setUniformItemSizes(false);
  list_->setWordWrap(true);
  list_->setItemDelegate(new Titles(list_));
  list_->setSpacing(2);
  list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  file_ = makeButton(home, [] { return tr("Open a lesson from a file…"); });
  forget_ = makeButton(home, [] { return tr("Reset progress"); });
  setRole(forget_, "link");
  for (QWidget* widget : std::initializer_list<QWidget*>{farewell_, intro_, faults_}) box->addWidget(widget);
  box->addWidget(list_, 1);
  box->addWidget(forget_, 0, Qt::AlignLeft);
  make_ = makeButton(home, [] { return tr("Make a lesson from this run"); });
  for (QPushButton* button : {make_, file_}) box->addWidget(button, 0, Qt::AlignLeft);
  stack_->addWidget(home);
  stack_->addWidget(page_);
  stack_->addWidget(editor_);
  restyle();
  player_->setPausesAtKeyMoments(false);

  connect(stack_, &QStackedWidget::currentChanged, this, &LessonsPanel::pageChanged);
  connect(list_, &QListWidget::itemClicked, this, &LessonsPanel::chosen);
  connect(list_, &QListWidget::itemActivated, this, &LessonsPanel::chosen);
  connect(file_, &QPushButton::clicked, this, &LessonsPanel::openFileRequested);
  connect(forget_, &QPushButton::clicked, this, [this] {
    progress_.forget();
    sayAll();
    list_->setFocus();
  });
  connect(page_, &LessonPage::leaveRequested, this, &LessonsPanel::leave);
  connect(page_, &LessonPage::exportRequested, this, &LessonsPanel::exportRequested);
  connect(editor_, &LessonEditor::exportRequested, this, &LessonsPanel::exportRequested);
  connect(make_, &QPushButton::clicked, this, &LessonsPanel::makeLesson);
  connect(page_, &LessonPage::editRequested, this, [this] {
    const QString path = text::qs(player_->lesson()->name);
    edit(path, path);
  });
  connect(editor_, &LessonEditor::closeRequested, this, &LessonsPanel::leave);
  connect(editor_, &LessonEditor::reloadRequested, this, [this] {
    const QString path = editor_->path();
    if (edit(path, path)) emit complained(tr("%1 has changed, and was reloaded.").arg(path));
  });
  connect(editor_, &LessonEditor::recordsRequested, this, &LessonsPanel::showRecords);
  connect(editor_, &LessonEditor::playRequested, this, [this] {
    if (QString error; !openFile(QString(editor_->path()), &error)) emit complained(error);
  });
  connect(player_, &LessonPlayer::ran, this, &LessonsPanel::ran);
  connect(player_, &LessonPlayer::complained, this, [this](const QString& sentence) {
    page_->setNote(sentence);
    emit complained(sentence);
  });
  connect(player_, &LessonPlayer::impossible, this, [this] { player_->afterThisStep(this, [this] { leave(); }); });
  connect(player_, &LessonPlayer::setAside, this,
          [this] { emit complained(tr("Your changes are kept as a separate branch. The lesson resumes where it left off.")); });
  // Its subject may come with its first commands.
  connect(player_, &LessonPlayer::entered, this, [this] {
    to_show_ = player_->step();
    shown_ = 0;
  });
  connect(player_, &LessonPlayer::changed, this, &LessonsPanel::seeEnd);
  // After the window has taken note of another cluster, with which what is selected goes away.
  connect(&bridge_, &HostBridge::snapshot, this, &LessonsPanel::pick, Qt::QueuedConnection);
  inEveryLanguage(this, [this] {
    retranslate();
    fill();
  });
}

void LessonsPanel::restyle() {
  setMinimumWidth(scaled(320));  // the longest name of a setting
  page_->restyle();
}

void LessonsPanel::retranslate() {
  intro_->setText(tr("Each lesson sets up a situation, asks you to predict the outcome, and then runs it. A lesson creates its own cluster."));
  make_->setToolTip(tr("Your actions become steps, with a pause at each key moment"));
  forget_->setToolTip(tr("Mark all lessons as not started"));
  list_->setAccessibleName(tr("Lessons"));
  sayFarewell();
}

void LessonsPanel::addHeading(const QString& title) {
  auto* head = new QListWidgetItem(title, list_);
  head->setFlags(Qt::ItemIsEnabled);
  head->setFont(boldFont(font()));
}

/// The user may have copied lessons into the folder meanwhile.
void LessonsPanel::showEvent(QShowEvent* event) {
  QWidget::showEvent(event);
  fill();
}

void LessonsPanel::fill() {
  const int row = list_->currentRow();
  list_->clear();
  QStringList faults{library_.faults()};
  for (const Course& course : ownCourses()) {
    addHeading(course.title.isEmpty() ? tr("My lessons") : course.title);
    for (const api::LessonFile& file : course.library.lessons())
      (new QListWidgetItem(plainWords(file.lesson.title), list_))->setData(kOwnPath, text::qs(file.name));
    faults << course.library.faults().section(QLatin1Char('\n'), 0, 0);
  }
  faults.removeAll(QString());
  showOrHide(faults_, faults.join(QLatin1Char('\n')));
  for (const LessonLibrary::Chapter& chapter : library_.chapters()) {
    if (const QString title = plainWords(chapter.title); !title.isEmpty()) addHeading(title);
    for (const std::size_t number : chapter.lessons) {
      auto* item = new QListWidgetItem(tr("%1. %2").arg(number + 1).arg(plainWords(library_.lessons()[number].lesson.title)), list_);
      item->setData(kNumber, static_cast<int>(number));
    }
  }
  list_->setCurrentRow(row >= 0 ? row : 1);
  sayAll();
}

/// How far a lesson was gone through: a shape beside its title, and words for those who do not see it.
void LessonsPanel::say(QListWidgetItem* item, int number) {
  const LessonProgress::State state = progress_.of(text::qs(library_.lessons()[static_cast<std::size_t>(number)].name));
  QString words = item->text();
  switch (state) {
    case LessonProgress::State::fresh: item->setIcon(signIcon(Sign::untouched, Tone::text_dim)); break;
    case LessonProgress::State::begun:
      item->setIcon(signIcon(Sign::half, Tone::accent));
      words = tr("%1 (started)").arg(words);
      break;
    case LessonProgress::State::done:
      item->setIcon(signIcon(Sign::done, Tone::good));
      words = tr("%1 (completed)").arg(words);
      break;
  }
  item->setData(Qt::AccessibleTextRole, words);
  item->setToolTip(state == LessonProgress::State::fresh ? QString() : words);
}

void LessonsPanel::sayAll() {
  for (int row = 0; row < list_->count(); ++row)
    if (const QVariant number = list_->item(row)->data(kNumber); number.isValid()) say(list_->item(row), number.toInt());
  forget_->setVisible(progress_.any());
}

void LessonsPanel::seeEnd() {
  if (number_ < 0 || !active() || !player_->isLast() || (player_->phase() != LessonPlayer::Phase::done && !player_->solved())) return;
  progress_.finish(text::qs(player_->lesson()->name));
}

bool LessonsPanel::narrates() const {
  return active() && stack_->currentWidget() == page_ && !player_->exploring() && player_->current().goals.empty();
}

QWidget* LessonsPanel::focusTarget() {
  if (editor_->isOpen()) return editor_;
  if (active()) return page_->focusTarget();
  return list_;
}

bool LessonsPanel::takeLetter(int key) {
  const int choice = key - Qt::Key_A;
  if (!active() || player_->exploring() || player_->phase() != LessonPlayer::Phase::asking) return false;
  if (choice < 0 || choice >= static_cast<int>(player_->current().question->choices.size())) return false;
  player_->answer(choice);
  return true;
}

// --- which lesson ---------------------------------------------------------------------------------------------------------

void LessonsPanel::chosen(QListWidgetItem* item) {
  if (const QVariant number = item->data(kNumber); number.isValid() && !active()) start(number.toInt());
  const QString path = item->data(kOwnPath).toString();
  if (QString error; !path.isEmpty() && !active() && !openFile(path, &error)) emit complained(error);
}

void LessonsPanel::start(int number) {
  if (number < 0 || number >= static_cast<int>(library_.lessons().size())) return;
  if (!open(library_.lessons()[static_cast<std::size_t>(number)])) return;
  number_ = number;
  progress_.begin(text::qs(player_->lesson()->name));
}

bool LessonsPanel::openFile(const QString& path, QString* error) {
  api::LessonFile lesson;
  if (!LessonLibrary::read(path, &lesson, error)) return false;
  const Text rules = player_->real() ? Text() : api::fall_back_to_older_rules(lesson);
  if (!open(std::move(lesson))) return true;
  if (!rules.empty()) page_->setNote(coreSaid(rules));
  page_->setEditable(!player_->real());
  return true;
}

std::optional<api::LessonFile> LessonsPanel::shownLesson() const {
  if (!editor_->isOpen()) return active() ? std::optional(*player_->lesson()) : std::nullopt;
  std::optional<api::LessonFile> edited = editor_->lesson();
  if (edited) api::fall_back_to_older_rules(*edited);
  return edited;
}

void LessonsPanel::makeLesson() {
  if (player_->real()) return emit complained(tr("A lesson can only be made from a simulated run."));
  const QString run = kept_.filePath(QStringLiteral("run.hw"));
  bridge_.saveScenario(run, this, [this, run](const api::CommandResult& result) {
    if (result.ok) edit(run, newLessonPath());
    else emit complained(coreSaid(result.error));
  });
}

bool LessonsPanel::edit(const QString& source, const QString& path) {
  const auto refuse = [this](const QString& why) {
    emit complained(why);
    return false;
  };
  QFile file(source);
  if (!file.open(QIODevice::ReadOnly)) return refuse(QStringLiteral("%1: %2").arg(source, file.errorString()));
  const QByteArray bytes = file.readAll();
  const bool is_new = source != path;
  Result<api::LessonFile> read = (is_new ? api::read_script : api::read_lesson)(path.toStdString(), bytes.toStdString());
  if (!read) return refuse(coreSaid(read.error().text));
  if (read.value().commands.empty()) return refuse(tr("%1 has no commands.").arg(source));
  api::fall_back_to_older_rules(read.value());
  if (is_new) api::skip_setup_waits(read.value());
  api::LessonFile whole = LessonEditor::wholeRun(read.value());
  whole.lesson.automatic = true;  // It must not wait for a click.
  if (!open(std::move(whole))) return false;
  player_->skip();
  // The comments of a saved scenario are about that scenario.
  editor_->open(std::move(read.value()), path, is_new ? QByteArray() : bytes);
  stack_->setCurrentWidget(editor_);
  return true;
}

/// A lesson makes clusters of its own; what a person had before is put aside as a session, with all its branches.
void LessonsPanel::keepBefore() {
  not_kept_.clear();
  if (!kept_.isValid()) {
    not_kept_ = kept_.errorString();
    return;
  }
  QEventLoop waiting;
  bool is_answered = false;
  bridge_.saveSession(kept_.filePath(QStringLiteral("before.hwsession")), &waiting, [&](const api::CommandResult& result) {
    not_kept_ = coreSaid(result.ok ? result.warning : result.error);
    is_answered = true;
    waiting.quit();
  });
  bridge_.poll();
  if (is_answered) return;
  QGuiApplication::setOverrideCursor(Qt::WaitCursor);
  waiting.exec(QEventLoop::ExcludeUserInputEvents);
  QGuiApplication::restoreOverrideCursor();
}

/// Saves the user's cluster, and asks if that fails. Returns whether the lesson may replace it.
bool LessonsPanel::putAside() {
  // The ports close first, or the restored cluster would lack writes that it has acknowledged.
  bridge_.host().tell(&api::Sessions::rest_ports, true);
  keepBefore();
  if (not_kept_.isEmpty() || bridge_.host().parts().sessions == nullptr || !bridge_.current()->time.recorded) return true;
  bridge_.host().tell(&api::Sessions::rest_ports, false);
  QMessageBox box(QMessageBox::Warning, QStringLiteral("Highwater"),
                  tr("Your cluster cannot be restored after the lesson. Discard it?"), QMessageBox::NoButton, this);
  box.setObjectName(QStringLiteral("discard_cluster"));
  box.setTextFormat(Qt::PlainText);
  box.setInformativeText(not_kept_);
  const QPushButton* yes = box.addButton(tr("Discard and start the lesson"), QMessageBox::DestructiveRole);
  box.setDefaultButton(box.addButton(tr("Cancel"), QMessageBox::RejectRole));
  box.exec();
  return box.clickedButton() == yes;
}

void LessonsPanel::bringBack() {
  if (!not_kept_.isEmpty()) {
    away_ = false;
    bridge_.setPaused(false);
    bidFarewell(not_kept_);
    return;
  }
  // A session does not open while real clients are connected, and the user may have accepted some during the lesson.
  bridge_.host().tell(&api::Sessions::rest_ports, true);
  bridge_.openSession(kept_.filePath(QStringLiteral("before.hwsession")), false, this, [this, lesson = player_->opened()](const api::CommandResult& result) {
    if (lesson != player_->opened()) return;  // the next lesson has begun
    away_ = false;
    if (result.ok) {
      emit broughtBack(result.moment.cluster);
      restoreTime(result.moment.cluster);
    } else {
      bridge_.setPaused(false);
    }
    bidFarewell(result.ok ? QString() : coreSaid(result.error));
  });
}

/// A session opens paused, at its newest moment.
void LessonsPanel::restoreTime(quint64 cluster) {
  api::Host& host = bridge_.ownHost();
  if (before_.past) {
    before_.past->cluster = cluster;
    host.seek_to(*before_.past);
  }
  if (before_.beside.v >= 0) host.tell(&api::Branches::compare_with, before_.beside);
  host.tell(&api::Playback::set_speed, before_.speed);
  if (!before_.paused) host.resume();
}

void LessonsPanel::bidFarewell(const QString& reason) {
  reason_ = reason;
  sayFarewell();
  farewell_->show();
  emit returned();
}

void LessonsPanel::sayFarewell() {
  farewell_->setText(reason_.isEmpty() ? tr("The lesson has ended. Your previous cluster is restored.")
                                       : tr("The lesson has ended, and you can keep using its cluster. Your previous cluster could not be restored: %1").arg(reason_));
}

bool LessonsPanel::open(api::LessonFile lesson) {
  if (!editor_->mayClose()) return false;
  // Until the previous lesson has restored the user's cluster, the snapshot is still that lesson's. It is read before a demo is left,
  // because the demo has paused the cluster.
  if (const api::Snapshot& own = bridge_.ownSnapshot(); !away_)
    before_ = {own.paused, own.speed, own.time.live ? std::nullopt : std::optional(own.time.moment), own.time.beside};
  bridge_.leaveSandbox();
  if (!away_) {
    emit aboutToOpen();
    if (!putAside()) return false;
  }
  if (!active()) bridge_.host().tell(&api::Sessions::rest_ports, true);
  away_ = true;
  number_ = -1;
  editor_->shut();
  page_->setEditable(false);
  stack_->setCurrentWidget(page_);
  player_->open(std::move(lesson));
  if (const auto source = bridge_.current()->source)
    page_->setNote(tr("This lesson runs on real %1. Waits run in real time, and you cannot rewind.").arg(text::qs(source->software)));
  page_->focusTarget()->setFocus();
  emit opened();
  return true;
}

void LessonsPanel::leave() {
  if (!active() || !editor_->mayClose()) return;
  player_->close();
  to_show_ = -1;
  emit markRequested({});
  showRecords({});
  editor_->shut();
  fill();
  stack_->setCurrentIndex(0);
  bringBack();
  emit lanesRequested(false);
  bridge_.host().tell(&api::Sessions::rest_ports, false);
  for (int row = 0; row < list_->count(); ++row)
    if (list_->item(row)->data(kNumber).isValid() && row > list_->currentRow()) {
      list_->setCurrentRow(row);
      break;
    }
  list_->setFocus();
  emit left();
}

void LessonsPanel::forward() {
  if (active() && !editor_->isOpen()) page_->forward();
}

void LessonsPanel::back() {
  if (active() && !editor_->isOpen()) page_->back();
}

// --- what a step is about -------------------------------------------------------------------------------------------------

/// The first that a step names is selected, and all look so. Those that its commands only make are found as they come.
void LessonsPanel::pick() {
  if (!active() || editor_->isOpen()) return;
  if (bridge_.current()->cluster != shown_cluster_) {
    shown_cluster_ = bridge_.current()->cluster;
    to_show_ = player_->step();
    shown_ = 0;
  }
  if (to_show_ < 0 || to_show_ != player_->step()) return;
  const auto& show = player_->current().show;
  const auto [found, records] = targetsOf(player_->current(), *bridge_.current());
  if (found.size() == show.size()) to_show_ = -1;
  if (!show.empty() && found.size() <= shown_) return;
  shown_ = found.size();
  emit showRequested(found.empty() ? Selection{} : found.front());
  emit markRequested(found);
  showRecords(records);
  emit lanesRequested(std::ranges::any_of(show, &api::LessonTarget::lanes));
}

/// What a person opened stays open; what a step opened goes with it.
void LessonsPanel::showRecords(TopicPartition partition) {
  const bool wanted = partition.topic.v >= 0;
  if (wanted || records_shown_) emit recordsRequested(partition);
  records_shown_ = wanted;
}

}  // namespace hw::ui
