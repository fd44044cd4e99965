#include "ui/timebar/track.h"

#include <QContextMenuEvent>
#include <QEvent>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QScrollBar>
#include <QSignalBlocker>
#include <QToolTip>
#include <QWheelEvent>
#include <algorithm>
#include <cmath>

#include "core/api/source.h"
#include "ui/language/language.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/timebar/bar_marks.h"
#include "ui/timebar/story_text.h"

namespace hw::ui {

namespace {
// The shortest stretch that fills the bar.
constexpr Duration kShortest = millis(50);
// After the newest moment there is room for what comes: so much, or a quarter of a long run.
constexpr Duration kAhead = secs(45), kGrowth = secs(15);
Duration withRoom(const api::Snapshot& snapshot, Duration run) {
  // A replay does not grow.
  if (!api::has(snapshot, api::Capability::live)) return std::max(kShortest, run + run / 50);
  // The axis grows in steps. In between, nothing moves but the moment shown.
  Duration step = kGrowth;
  while (step * 16 < run) step = step * 2;
  return step * ((run + std::max(kAhead, run / 4)).us / step.us + 1);
}
constexpr int kMargin = 8;
constexpr double kNear = 6;
constexpr int kScrollBar = 8;
}  // namespace

TimeTrack::TimeTrack(QWidget* parent) : QWidget(parent), snapshot_(std::make_shared<const api::Snapshot>()), last_(Time{} + kAhead) {
  setFocusPolicy(Qt::StrongFocus);
  setMouseTracking(true);
  setAttribute(Qt::WA_OpaquePaintEvent);
  setObjectName(QStringLiteral("TimeTrack"));
  lanes_bar_ = new QScrollBar(Qt::Vertical, this);
  lanes_bar_->hide();
  connect(lanes_bar_, &QScrollBar::valueChanged, this, [this](int first) {
    if (lanes_.scrollTo(first)) update();
  });
  inEveryLanguage(this, [this] {
    lanes_bar_->setAccessibleName(tr("Scroll the branches"));
    setAccessibleName(tr("Timeline"));
    setWhatsThis(tr("Drag to move through time. Scroll to zoom. An action in the history starts a new branch."));
    restyle();
  });
}

int TimeTrack::laneHeight() const { return scaled(16); }

QSize TimeTrack::sizeHint() const { return {scaled(400), picture_.height() + branchRows() * laneHeight()}; }

QSize TimeTrack::minimumSizeHint() const { return {scaled(260), sizeHint().height()}; }

void TimeTrack::apply(const std::shared_ptr<const api::Snapshot>& snapshot) {
  const bool other = snapshot->cluster != snapshot_->cluster;
  const BranchId shown = time().branch;
  snapshot_ = snapshot;
  if (other) follows_ = true;
  if (other || time().branch != shown || api::branch_in(time(), key_lane_) == nullptr) key_lane_ = time().branch;
  const std::size_t lanes = lanes_.shown().size();
  lanes_.apply(time());
  if (lanes_.shown().size() != lanes) updateGeometry();
  keepInSight();
  refresh();
}

void TimeTrack::describe() {
  QString words = time().live ? tr("Live, at %1").arg(text::clock(now())) : tr("History, at %1").arg(text::clock(now()));
  const api::BranchView* b = time().branches.size() > 1 ? api::branch_in(time(), key_lane_) : nullptr;
  if (b != nullptr) words += QStringLiteral(". ") + tr("Lane: %1").arg(branchName(*b));
  words += QStringLiteral(". ") + StoryText::description(picture_.rows(), now());
  if (words != accessibleDescription()) setAccessibleDescription(words);
}

void TimeTrack::moveLane(int by) {
  const auto& all = time().branches;
  const auto at = std::find_if(all.begin(), all.end(), [this](const api::BranchView& b) { return b.id == key_lane_; }) - all.begin();
  if (all.empty()) return;
  key_lane_ = all[static_cast<std::size_t>(std::clamp<std::ptrdiff_t>(at + by, 0, static_cast<std::ptrdiff_t>(all.size()) - 1))].id;
  lanes_.reveal(key_lane_);
  followLanes();
  describe();
  update();
}

void TimeTrack::keepInSight() {
  Time begin = time().begin, end = time().end;
  for (const api::BranchView& b : time().branches) {
    begin = std::min(begin, b.begin);
    end = std::max(end, b.end);
  }
  if (follows_) {
    first_ = begin;
    last_ = begin + withRoom(*snapshot_, end - begin);
    return;
  }
  // The moment shown stays in sight while it moves; whoever looks elsewhere while it stands still may.
  const Duration span = last_ - first_;
  if (!snapshot_->paused && !dragging_ && now() > last_) {
    last_ = now() + span / 4;
    first_ = last_ - span;
  } else if (!snapshot_->paused && !dragging_ && now() < first_) {
    first_ = std::max(begin, now() - span / 4);
    last_ = first_ + span;
  }
}

void TimeTrack::showAll() {
  follows_ = true;
  keepInSight();
  refresh();
}

TimeAxis TimeTrack::axis() const { return {first_, last_, static_cast<double>(StoryPicture::gutter()), static_cast<double>(width() - kMargin)}; }

double TimeTrack::laneY(BranchId id) const {
  const int row = lanes_.rowOf(id);
  if (row < 0) return 0;
  return branchRows() == 0 ? picture_.rowRect(0).center().y() : picture_.height() + laneHeight() * (row + 0.5);
}

BranchId TimeTrack::laneAt(double y) const {
  if (branchRows() == 0 || y < picture_.height()) return time().branch;
  const int lane = static_cast<int>((y - picture_.height()) / laneHeight());
  return lanes_.shown()[static_cast<std::size_t>(std::min(lane, branchRows() - 1))];
}

void TimeTrack::followLanes() {
  const int hidden = lanes_.hidden(), shown = static_cast<int>(lanes_.shown().size());
  lanes_bar_->setVisible(hidden > 0);
  if (hidden <= 0) return;
  lanes_bar_->setGeometry(width() - scaled(kScrollBar) - 1, picture_.height(), scaled(kScrollBar), laneHeight() * shown);
  lanes_bar_->setToolTip(tr("%n more branch(es). Scroll with Ctrl+wheel, or Up and Down.", nullptr, hidden));
  const QSignalBlocker quiet(lanes_bar_);
  lanes_bar_->setRange(0, hidden);
  lanes_bar_->setPageStep(shown);
  lanes_bar_->setValue(lanes_.first());
}

void TimeTrack::resizeEvent(QResizeEvent* event) {
  QWidget::resizeEvent(event);
  refresh();
}

void TimeTrack::zoom(double factor, double aroundX) {
  const Time around = timeAt(aroundX);
  const double share = std::clamp((aroundX - axis().left) / std::max(1.0, axis().right - axis().left), 0.0, 1.0);
  Duration run{};
  for (const api::BranchView& b : time().branches) run = std::max(run, b.end - time().begin);
  const Duration whole = withRoom(*snapshot_, run);
  const auto wanted = static_cast<std::int64_t>(static_cast<double>((last_ - first_).us) * factor);
  const Duration span{std::clamp(wanted, kShortest.us, whole.us)};
  follows_ = span == whole;
  first_ = around - micros(static_cast<std::int64_t>(static_cast<double>(span.us) * share));
  if (first_ < time().begin) first_ = time().begin;
  last_ = first_ + span;
  if (follows_) keepInSight();
  refresh();
}

// --- by mouse ---------------------------------------------------------------------------------------------------------------

void TimeTrack::drag(double x) {
  emit seekRequested(std::clamp(timeAt(x), time().begin, std::max(time().begin, time().end)));
}

void TimeTrack::mousePressEvent(QMouseEvent* event) {
  if (event->button() != Qt::LeftButton || !time().recorded) return;
  if (isOnNames(event->position())) return setExpanded(!isExpanded());
  if (const StoryMarker* marker = picture_.markerAt(event->position())) {
    // The notes are in one array, oldest first.
    if (marker->is_forecast) return emit goToBeforeRequested((*std::min_element(marker->notes.begin(), marker->notes.end()))->at);
    return emit seekRequested(marker->notes.front()->at);
  }
  const BranchId lane = laneAt(event->position().y());
  if (lane != time().branch && api::branch_in(time(), lane) != nullptr) {
    emit branchRequested(lane, timeAt(event->position().x()));
    return;
  }
  dragging_ = true;
  drag(event->position().x());
}

void TimeTrack::mouseMoveEvent(QMouseEvent* event) {
  if (dragging_) return drag(event->position().x());
  const BranchId lane = laneAt(event->position().y());
  setCursor(lane != time().branch || isOnNames(event->position()) || picture_.markerAt(event->position()) != nullptr ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void TimeTrack::mouseReleaseEvent(QMouseEvent* event) {
  // Let go at the very end: the newest state is meant, also when it has moved on meanwhile.
  if (dragging_ && event->position().x() >= xOf(time().end) + 1) emit liveRequested();
  dragging_ = false;
}

void TimeTrack::mouseDoubleClickEvent(QMouseEvent* event) {
  if (!isOnNames(event->position())) showAll();
}

void TimeTrack::wheelEvent(QWheelEvent* event) {
  const QPoint turn = event->angleDelta();
  const bool along = (event->modifiers() & Qt::ShiftModifier) || std::abs(turn.x()) > std::abs(turn.y());
  if (lanes_.hidden() > 0 && (event->modifiers() & Qt::ControlModifier)) {
    if (turn.y() != 0 && lanes_.scrollBy(turn.y() > 0 ? -1 : 1)) followLanes(), update();
  } else if (along) {
    const int by = std::abs(turn.x()) > std::abs(turn.y()) ? turn.x() : turn.y();
    const Duration span = last_ - first_, move{-span.us * by / 1200};
    follows_ = false;
    first_ = std::max(time().begin, first_ + move);
    last_ = first_ + span;
    refresh();
  } else if (turn.y() != 0) {
    zoom(std::pow(0.8, turn.y() / 120.0), event->position().x());
  }
  event->accept();
}

void TimeTrack::contextMenuEvent(QContextMenuEvent* event) {
  const bool keys = event->reason() == QContextMenuEvent::Keyboard;
  const QPoint lane(width() / 2, static_cast<int>(laneY(key_lane_)));
  emit menuRequested(keys ? key_lane_ : laneAt(event->pos().y()), keys ? mapToGlobal(lane) : event->globalPos());
}

// --- by keys ----------------------------------------------------------------------------------------------------------------

void TimeTrack::keyPressEvent(QKeyEvent* event) {
  const bool one = event->modifiers() & Qt::ControlModifier, ten = event->modifiers() & Qt::ShiftModifier;
  const auto move = [&](int sign) {
    const Duration by = ten ? secs(10) : secs(1);
    emit seekRequested(std::clamp(now() + by * sign, time().begin, std::max(time().begin, time().end)));
  };
  switch (event->key()) {
    case Qt::Key_Left: return one || ten ? move(-1) : emit stepBackRequested();
    case Qt::Key_Right: return one || ten ? move(1) : emit stepRequested();
    case Qt::Key_Home: emit seekRequested(time().begin); return;
    case Qt::Key_End: emit liveRequested(); return;
    case Qt::Key_Up: return moveLane(-1);
    case Qt::Key_Down: return moveLane(1);
    case Qt::Key_Return:
    case Qt::Key_Enter:
      if (key_lane_ != time().branch && api::branch_in(time(), key_lane_) != nullptr) emit branchRequested(key_lane_, now());
      return;
    case Qt::Key_Plus:
    case Qt::Key_Equal: return zoomIn();
    case Qt::Key_Minus: return zoomOut();
    default: QWidget::keyPressEvent(event);
  }
}

// --- what is under the pointer ------------------------------------------------------------------------------------------------

QString TimeTrack::tipAt(QPointF at) const {
  const StoryRow* row = picture_.rowAt(at);
  if (isOnNames(at)) {
    const QString name = row != nullptr ? row->name : picture_.rows().title();
    return name + QLatin1Char('\n') + (isExpanded() ? tr("Click to collapse the lanes.") : tr("Click to expand the lanes."));
  }
  if (const StoryMarker* marker = picture_.markerAt(at)) return picture_.markerTip(*marker);
  const Time when = timeAt(at.x());
  if (row != nullptr && when <= std::max(time().end, picture_.rows().forecastUntil()))
    if (QString tip = StoryText::rowTip(picture_.rows(), *row, when, time().end); !tip.isEmpty()) return tip;
  const api::BranchView* b = api::branch_in(time(), laneAt(at.y()));
  if (b == nullptr || b->id == time().branch || !b->marks) return text::clock(timeAt(at.x()));
  const api::Mark* best = nullptr;
  for (const api::Mark& m : *b->marks)
    if (std::abs(xOf(m.at) - at.x()) <= kNear && (best == nullptr || m.tone >= best->tone)) best = &m;
  if (best == nullptr) return text::clock(timeAt(at.x()));
  return text::clock(best->at) + QLatin1Char('\n') + text::kindLabel(best->kind);
}

bool TimeTrack::event(QEvent* event) {
  if (event->type() == QEvent::ToolTip) {
    auto* help = static_cast<QHelpEvent*>(event);
    QToolTip::showText(help->globalPos(), tipAt(help->pos()), this);
    return true;
  }
  return QWidget::event(event);
}

}  // namespace hw::ui
