#include "ui/timebar/time_bar.h"

#include <QEvent>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QInputDialog>
#include <QMenu>
#include <QVBoxLayout>
#include <cmath>

#include "core/api/source.h"
#include "ui/bridge/rerun_branch.h"
#include "ui/language/language.h"
#include "ui/language/sentences.h"
#include "ui/shared/plain_text.h"
#include "ui/shared/signs.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/timebar/bar_marks.h"
#include "ui/widgets/builders.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

namespace {
// Speeds that "backwards" goes through when it is pressed again.
constexpr double kFasterBack = 2, kFastestBack = 1000;

}  // namespace

TimeBar::TimeBar(HostBridge& bridge, QWidget* parent) : QWidget(parent), bridge_(bridge), snapshot_(bridge.current()) {
  setProperty("role", "timebar");
  setAttribute(Qt::WA_StyledBackground);
  auto* rows = new QVBoxLayout(this);
  rows->setContentsMargins(scaled(8), 1, scaled(8), 0);
  rows->setSpacing(0);
  sentence_ = roleLabel({}, "notice", this);
  sentence_->hide();
  next_ = new NextLine(this);
  outlook_ = new QWidget(this);
  auto* said = flushRow(outlook_, scaled(12));
  said->addWidget(next_, 1);
  said->addWidget(sentence_);
  auto* row = new QHBoxLayout;
  row->setSpacing(scaled(4));
  rows->addLayout(row);
  reverse_ = signButton(Sign::reverse, this);
  back_ = signButton(Sign::step_back, this);
  undo_ = signButton(Sign::undo, this);
  redo_ = signButton(Sign::redo, this);
  track_ = new TimeTrack(this);
  live_ = new QPushButton(this);
  live_->setAutoDefault(false);
  live_->setFocusPolicy(Qt::TabFocus);
  auto* buttons = new QGridLayout;
  buttons->setSpacing(0);
  for (int i = 0; auto* b : {reverse_, back_, undo_, redo_}) {
    buttons->addWidget(b, i / 2, i % 2);
    buttons->setColumnMinimumWidth(i++ % 2, b->sizeHint().width());  // The track stays in place when a button appears.
  }
  buttons->setRowStretch(2, 1);
  row->addLayout(buttons);
  chart_ = new ClientChart(*track_, this);
  auto* on_axis = new QVBoxLayout;
  on_axis->setSpacing(0);
  on_axis->addWidget(chart_);
  on_axis->addWidget(track_);
  row->addLayout(on_axis, 1);
  row->addWidget(live_, 0, Qt::AlignTop);
  // These two come and go. They keep their space, so that the track does not move.
  keepRoomWhenHidden(redo_);
  keepRoomWhenHidden(live_);
  connect(back_, &QToolButton::clicked, this, &TimeBar::stepBack);
  connect(reverse_, &QToolButton::clicked, this, &TimeBar::playBackwards);
  connect(track_, &TimeTrack::seekRequested, this, [this](Time when) { bridge_.host().seek(when); });
  connect(chart_, &ClientChart::seekRequested, track_, &TimeTrack::seekRequested);
  connect(chart_, &ClientChart::messageRequested, this, &TimeBar::messageRequested);
  connect(track_, &TimeTrack::stepBackRequested, this, &TimeBar::stepBack);
  connect(track_, &TimeTrack::stepRequested, this, [this] { bridge_.host().step(); });
  connect(track_, &TimeTrack::liveRequested, this, [this] { bridge_.host().go_live(); });
  connect(track_, &TimeTrack::goToBeforeRequested, this, [this](Time when) { bridge_.host().tell(&api::Forecasts::go_to_before, when); });
  connect(next_, &NextLine::goToBeforeRequested, this, [this](Time when) { bridge_.host().tell(&api::Forecasts::go_to_before, when); });
  connect(track_, &TimeTrack::branchRequested, this, &TimeBar::goTo);
  connect(track_, &TimeTrack::menuRequested, this, [this](BranchId branch, QPoint at) {
    QMenu* menu = makeBranchMenu(branch);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->popup(at);
  });
  restyle();
  inEveryLanguage(this, [this] { retranslate(); });
}

void TimeBar::retranslate() {
  setAccessibleName(tr("Time"));
  setNameAndTip(back_, tr("Step back"), tr("Step back to just before the previous notable event (Left)"));
  setNameAndTip(reverse_, tr("Play backwards"), tr("Play backwards. Click again to speed up."));
  live_->setText(tr("Live"));
  setNameAndTip(live_, tr("Live"), tr("Go to the latest state of this branch (End)"));
  sentence_->setAccessibleName(tr("Timeline status"));
  setNameAndTip(undo_, tr("Undo"), {});
  setNameAndTip(redo_, tr("Redo"), {});
  apply(snapshot_);
}

void TimeBar::restyle() {
  for (auto* b : {back_, reverse_, undo_, redo_}) {
    b->setIconSize(QSize(scaled(16), scaled(16)));
    b->setFixedHeight(scaled(26));
  }
  track_->restyle();
}

void TimeBar::setShowsDetails(bool on) {
  track_->setShowsDetails(on);
  chart_->setShowsDetails(on);
}

bool TimeBar::event(QEvent* event) {
  if (event->type() == QEvent::ParentChange && parentWidget() != nullptr) parentWidget()->installEventFilter(this);
  return QWidget::event(event);
}

bool TimeBar::eventFilter(QObject* object, QEvent* event) {
  if (object != parentWidget() || event->type() != QEvent::Resize) return false;
  track_->setRoom(parentWidget()->height());
  chart_->setRoom(parentWidget()->height());
  return false;
}

void TimeBar::apply(const std::shared_ptr<const api::Snapshot>& snapshot) {
  snapshot_ = snapshot;
  const api::TimeView& time = snapshot->time;
  setVisible(time.recorded);
  next_->setVisible(time.recorded);
  if (!time.recorded) return;
  track_->apply(snapshot);
  chart_->apply(snapshot);
  next_->apply(snapshot);
  const bool begin = snapshot->now <= time.begin;
  back_->setEnabled(!begin);
  reverse_->setEnabled(!begin);
  undo_->setEnabled(!time.undo.empty());
  redo_->setEnabled(!time.redo.empty());
  live_->setEnabled(!time.live && api::has(*snapshot, api::Capability::live));
  reverse_->setVisible(!time.live || !api::has(*snapshot, api::Capability::live));
  undo_->setVisible(time.acts > 0 || !time.undo.empty() || !time.live || time.branches.size() > 1);
  back_->setVisible(!undo_->isHidden() || snapshot->paused || snapshot->source != nullptr);
  redo_->setVisible(redo_->isEnabled());
  live_->setVisible(live_->isEnabled());
  const auto named = [](const std::string& action) { return action == api::kStartOver ? tr("Start over") : text::qs(action); };
  setNameAndTip(undo_, tr("Undo"), time.undo.empty() ? tr("There is no command to undo") : tr("Undo: %1").arg(named(time.undo)));
  setNameAndTip(redo_, tr("Redo"), time.redo.empty() ? tr("There is no command to redo") : tr("Redo: %1").arg(named(time.redo)));
  say();
}

void TimeBar::say() {
  const api::TimeView& time = snapshot_->time;
  QString words;
  if (!time.live && time.real_clients)
    words = tr("History (read-only while real clients are connected)");
  else if (!time.live)
    words = tr("History: an action here starts a new branch");
  if (!time.live && !time.seeking && snapshot_->now <= time.begin)
    words = joinedSentences({tr("Start of the recording."), words});
  if (!api::has(*snapshot_, api::Capability::live)) words.clear();
  showOrHide(sentence_, words);
}

void TimeBar::setShowsLabels(bool on) {
  track_->setShowsLabels(on);
  chart_->update();
}

void TimeBar::stepBack() { bridge_.host().step_back(); }

void TimeBar::playBackwards() {
  const double speed = snapshot_->speed;
  const bool going = speed < 0 && !snapshot_->paused;
  bridge_.host().tell(&api::Playback::set_speed, going ? std::max(speed * kFasterBack, -kFastestBack) : -std::min(std::abs(speed), kFastestBack));
  bridge_.host().resume();
}

void TimeBar::goTo(BranchId branch, Time when) {
  if (snapshot_->time.real_clients) {
    emit messageRequested(tr("Cannot switch branches while real clients are connected."));
    return;
  }
  bridge_.host().tell(&api::Branches::switch_branch, branch);
  bridge_.host().seek(when);
}

// --- branches ---------------------------------------------------------------------------------------------------------------

QMenu* TimeBar::makeBranchMenu(BranchId id) {
  auto* menu = new QMenu(this);
  menu->setToolTipsVisible(true);
  const api::TimeView& time = snapshot_->time;
  const api::BranchView* branch = api::branch_in(time, id);
  const bool has_children = std::ranges::count(time.branches, id, &api::BranchView::parent) > 0;
  if (branch == nullptr) return menu;
  const auto add = [&](const QString& words, auto fn, const QString& whyNot = {}) {
    QAction* action = menu->addAction(words, this, fn);
    action->setEnabled(whyNot.isEmpty());
    action->setToolTip(whyNot);
  };
  const QString here = tr("This is the current branch.");
  const bool shown = id == time.branch;
  menu->addSection(escapeMnemonics(branchName(*branch)));
  add(tr("&Switch to this branch"), [this, id] { bridge_.host().tell(&api::Branches::switch_branch, id); },
      shown ? here : time.real_clients ? tr("Cannot switch branches while real clients are connected.") : QString());
  if (time.beside == id)
    add(tr("Close the side-&by-side view"), [this] { RerunBranch::of(bridge_).closeSideBySide(); });
  else
    add(tr("Show side &by side"), [this, id] { bridge_.host().tell(&api::Branches::compare_with, id); }, shown ? here : QString());
  add(tr("Re&name…"), [this, id] { renameBranch(id); });
  add(tr("&Remove"), [this, id] { bridge_.request(&api::Branches::remove_branch, id); },
      shown                   ? here
      : branch->parent.v < 0  ? tr("The first branch cannot be removed, because all other branches derive from it.")
      : has_children          ? tr("Other branches start from this one. Remove them first.")
                              : QString());
  return menu;
}

void TimeBar::renameBranch(BranchId id) {
  const api::BranchView* branch = api::branch_in(snapshot_->time, id);
  auto* dialog = new QInputDialog(this);
  dialog->setAttribute(Qt::WA_DeleteOnClose);
  dialog->setWindowTitle(tr("Branch name"));
  dialog->setLabelText(tr("Name"));
  dialog->setTextValue(branch ? branchName(*branch) : QString());
  connect(dialog, &QInputDialog::textValueSelected, this,
          [this, id](const QString& words) { bridge_.host().tell(&api::Branches::rename_branch, id, words.trimmed().toStdString()); });
  dialog->open();
}

}  // namespace hw::ui
