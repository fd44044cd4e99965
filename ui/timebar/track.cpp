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

namespace hw::ui {

namespace {
// The shortest stretch that fills the bar.
constexpr Duration kShortest = millis(50);
// Behind the newest moment there is room for what comes: so much, or a quarter of a long run.
constexpr Duration kAhead = secs(60);
Duration withRoom(const api::Snapshot& snapshot, Duration run) {
  // A replay does not grow.
  return api::is_replay(snapshot) ? std::max(kShortest, run + run / 50) : run + std::max(kAhead, run / 4);
}
constexpr int kMargin = 8;
constexpr double kNear = 6;
constexpr int kScrollBar = 8;
}  // namespace

TimeTrack::TimeTrack(QWidget* parent) : QWidget(parent), snapshot_(std::make_shared<const api::Snapshot>()), last_(Time{} + kAhead) {
  setFocusPolicy(Qt::StrongFocus);
  setMouseTracking(true);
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
    update();
  });
}

int TimeTrack::laneHeight() const { return scaled(17); }
int TimeTrack::scaleHeight() const { return scaled(13); }

QSize TimeTrack::sizeHint() const {
  const int lanes = std::max(1, static_cast<int>(lanes_.shown().size()));
  return {scaled(400), scaleHeight() + lanes * laneHeight() + scaled(4)};
}

QSize TimeTrack::minimumSizeHint() const { return {scaled(160), sizeHint().height()}; }

void TimeTrack::apply(const std::shared_ptr<const api::Snapshot>& snapshot) {
  const bool other = snapshot->cluster != snapshot_->cluster;
  const BranchId shown = time().branch;
  snapshot_ = snapshot;
  if (other) follows_ = true;
  if (other || time().branch != shown || branch(key_lane_) == nullptr) key_lane_ = time().branch;
  const std::size_t lanes = lanes_.shown().size();
  lanes_.apply(time());
  if (lanes_.shown().size() != lanes) updateGeometry();
  followLanes();
  keepInSight();
  describe();
  update();
}

void TimeTrack::describe() {
  QString words = time().live ? tr("Live, at %1").arg(text::clock(now())) : tr("History, at %1").arg(text::clock(now()));
  const api::BranchView* b = time().branches.size() > 1 ? branch(key_lane_) : nullptr;
  if (b != nullptr) words += QStringLiteral(". ") + tr("Lane: %1").arg(branchName(*b));
  setAccessibleDescription(words);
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
  update();
}

double TimeTrack::xOf(Time t) const {
  const double span = std::max<double>(1, static_cast<double>((last_ - first_).us));
  return kMargin + (width() - 2 * kMargin) * static_cast<double>((t - first_).us) / span;
}

Time TimeTrack::timeAt(double x) const {
  const double share = (x - kMargin) / std::max(1, width() - 2 * kMargin);
  return first_ + micros(static_cast<std::int64_t>(std::llround(share * static_cast<double>((last_ - first_).us))));
}

double TimeTrack::laneY(BranchId id) const {
  const int row = lanes_.rowOf(id);
  return row < 0 ? 0 : scaleHeight() + laneHeight() * (row + 0.5);
}

BranchId TimeTrack::laneAt(double y) const {
  const int lane = static_cast<int>((y - scaleHeight()) / laneHeight());
  const auto n = static_cast<int>(lanes_.shown().size());
  return n == 0 ? BranchId{0} : lanes_.shown()[static_cast<std::size_t>(std::clamp(lane, 0, n - 1))];
}

void TimeTrack::followLanes() {
  const int hidden = lanes_.hidden(), shown = static_cast<int>(lanes_.shown().size());
  lanes_bar_->setVisible(hidden > 0);
  if (hidden <= 0) return;
  lanes_bar_->setGeometry(width() - scaled(kScrollBar) - 1, scaleHeight(), scaled(kScrollBar), laneHeight() * shown);
  lanes_bar_->setToolTip(tr("%n more branch(es). Scroll with Ctrl+wheel, or Up and Down.", nullptr, hidden));
  const QSignalBlocker quiet(lanes_bar_);
  lanes_bar_->setRange(0, hidden);
  lanes_bar_->setPageStep(shown);
  lanes_bar_->setValue(lanes_.first());
}

void TimeTrack::resizeEvent(QResizeEvent* event) {
  QWidget::resizeEvent(event);
  followLanes();
}

const api::BranchView* TimeTrack::branch(BranchId id) const {
  for (const api::BranchView& b : time().branches)
    if (b.id == id) return &b;
  return nullptr;
}

void TimeTrack::zoom(double factor, double aroundX) {
  const Time around = timeAt(aroundX);
  const double share = std::clamp((aroundX - kMargin) / std::max(1, width() - 2 * kMargin), 0.0, 1.0);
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
  update();
}

// --- by mouse ---------------------------------------------------------------------------------------------------------------

void TimeTrack::drag(double x) {
  emit seekRequested(std::clamp(timeAt(x), time().begin, std::max(time().begin, time().end)));
}

void TimeTrack::mousePressEvent(QMouseEvent* event) {
  if (event->button() != Qt::LeftButton || !time().recorded) return;
  if (const api::Coming* next = comingAt(event->position())) return emit goToBeforeRequested(next->at);
  const BranchId lane = laneAt(event->position().y());
  if (lane != time().branch && branch(lane) != nullptr) {
    emit branchRequested(lane, timeAt(event->position().x()));
    return;
  }
  dragging_ = true;
  drag(event->position().x());
}

void TimeTrack::mouseMoveEvent(QMouseEvent* event) {
  if (dragging_) return drag(event->position().x());
  const BranchId lane = laneAt(event->position().y());
  setCursor(lane != time().branch || comingAt(event->position()) != nullptr ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void TimeTrack::mouseReleaseEvent(QMouseEvent* event) {
  // Let go at the very end: the newest state is meant, also when it has moved on meanwhile.
  if (dragging_ && event->position().x() >= xOf(time().end) + 1) emit liveRequested();
  dragging_ = false;
}

void TimeTrack::mouseDoubleClickEvent(QMouseEvent*) { showAll(); }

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
    update();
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
      if (key_lane_ != time().branch && branch(key_lane_) != nullptr) emit branchRequested(key_lane_, now());
      return;
    case Qt::Key_Plus:
    case Qt::Key_Equal: return zoomIn();
    case Qt::Key_Minus: return zoomOut();
    default: QWidget::keyPressEvent(event);
  }
}

// --- what is under the pointer ------------------------------------------------------------------------------------------------

QString TimeTrack::tipAt(QPointF at) const {
  if (const QString next = comingTip(at); !next.isEmpty()) return next;
  const api::BranchView* b = branch(laneAt(at.y()));
  if (b == nullptr || !b->marks) return text::clock(timeAt(at.x()));
  const api::Mark* best = nullptr;
  const auto loud = [](const api::Mark& m) { return static_cast<int>(m.tone); };
  for (const api::Mark& m : *b->marks)
    if (std::abs(xOf(m.at) - at.x()) <= kNear && (best == nullptr || loud(m) >= loud(*best))) best = &m;
  if (best == nullptr) return text::clock(timeAt(at.x()));
  QString what = teller_ && b->id == time().branch ? teller_(best->seq) : QString();
  if (what.isEmpty()) what = text::kindLabel(best->kind);
  return text::clock(best->at) + QLatin1Char('\n') + what;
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
