#include "ui/timebar/plots.h"

#include <QActionGroup>
#include <QApplication>
#include <QClipboard>
#include <QContextMenuEvent>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QMenu>
#include <QPainter>
#include <QSettings>
#include <QToolButton>
#include <QToolTip>
#include <algorithm>
#include <cmath>

#include "core/base/search.h"
#include "ui/language/language.h"
#include "ui/shared/save_path.h"
#include "ui/shared/signs.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/shared/write_output.h"
#include "ui/timebar/bar_marks.h"
#include "ui/timebar/track.h"

namespace hw::ui {

namespace {
constexpr int kRow = 24, kRowLeast = 20, kRowMost = 90, kEdge = 5;
const QString kShown = QStringLiteral("plots/shown"), kHeight = QStringLiteral("plots/row_height"), kCurves = QStringLiteral("plots/curves");
}  // namespace

Plots::Plots(TimeTrack& track, QSettings* settings, QWidget* parent) : QWidget(parent), track_(track), settings_(settings) {
  setProperty("role", "timebar");
  setAttribute(Qt::WA_StyledBackground);
  setMouseTracking(true);
  setFocusPolicy(Qt::ClickFocus);
  choose_ = signButton(Sign::filter, this);
  connect(choose_, &QToolButton::clicked, this, [this] { openMenu(choose_->mapToGlobal(QPoint(0, choose_->height()))); });
  // It shows the same stretch of time as the bar below.
  track_.installEventFilter(this);
  std::vector<api::Metric> metrics;
  if (settings_) {
    on_ = settings_->value(kShown).toBool();
    row_height_ = settings_->value(kHeight).toInt();
    for (const Curve& c : Curves::all())
      if (settings_->value(kCurves).toStringList().contains(QLatin1String(c.name))) metrics.push_back(c.metric);
  }
  if (metrics.empty())
    for (const Curve& c : Curves::all())
      if (c.at_first) metrics.push_back(c.metric);
  choose(metrics);
  setVisible(on_);
  inEveryLanguage(this, [this] {
    setAccessibleName(tr("Metrics over time"));
    choose_->setAccessibleName(tr("Choose or export metrics"));
    choose_->setToolTip(choose_->accessibleName());
    std::vector<api::Metric> same;
    for (const Curve& c : shown_) same.push_back(c.metric);
    choose(same);
  });
}

void Plots::choose(const std::vector<api::Metric>& metrics) {
  shown_.clear();
  for (Curve& c : Curves::all())
    if (is_among(metrics, c.metric)) shown_.push_back(std::move(c));
  updateGeometry();
  update();
}

void Plots::setOn(bool on) {
  on_ = on;
  setVisible(on);
  if (on && snapshot_) apply(snapshot_);
  keep();
  emit turned();
}

void Plots::keep() const {
  if (!settings_) return;
  QStringList names;
  for (const Curve& c : shown_) names << QLatin1String(c.name);
  settings_->setValue(kShown, on_);
  settings_->setValue(kHeight, row_height_);
  settings_->setValue(kCurves, names);
}

void Plots::apply(const std::shared_ptr<const api::Snapshot>& snapshot) {
  if (snapshot_ && snapshot_->cluster != snapshot->cluster) stretch_.reset();
  snapshot_ = snapshot;
  if (!on_) return;
  samples_ = samplesOf(snapshot->time);
  describe();
  update();
}

void Plots::resizeEvent(QResizeEvent* event) {
  QWidget::resizeEvent(event);
  choose_->setGeometry(width() - scaled(28), scaled(kEdge), scaled(24), scaled(20));
}

void Plots::describe() {
  QStringList all;
  for (std::size_t i = 0; i < shown_.size(); ++i) all << QStringLiteral("%1: %2").arg(QLatin1String(shown_[i].name), told(i));
  setAccessibleDescription(all.join(QStringLiteral("; ")));
}

// --- where things are -------------------------------------------------------------------------------------------------------

QSize Plots::sizeHint() const { return {scaled(400), static_cast<int>(rowHeight() * static_cast<double>(shown_.size())) + scaled(kEdge)}; }

double Plots::rowHeight() const { return std::clamp(row_height_ > 0 ? row_height_ : scaled(kRow), scaled(kRowLeast), scaled(kRowMost)); }

double Plots::xOf(Time at) const { return track_.mapTo(window(), QPoint()).x() - mapTo(window(), QPoint()).x() + track_.xOf(at); }

Time Plots::timeAt(double x) const {
  const double first = xOf(track_.first()), last = xOf(track_.last());
  const double share = (x - first) / std::max(1.0, last - first);
  return track_.first() + micros(static_cast<std::int64_t>(share * static_cast<double>((track_.last() - track_.first()).us)));
}

QRectF Plots::plotOf(std::size_t curve) const {
  const double left = xOf(track_.first()), right = xOf(track_.last());
  return {left, scaled(kEdge) + rowHeight() * static_cast<double>(curve), right - left, rowHeight()};
}

QString Plots::told(std::size_t curve) const {
  const Curve& c = shown_[curve];
  const auto at = [&](Time when) {
    const api::Sample* s = sampleAt(samples_, when);
    return s ? Curves::valueOf(*s, c) : -1;
  };
  if (!stretch_) return Curves::shown(at(pointer_ ? timeAt(*pointer_) : snapshot_ ? snapshot_->now : Time{}), c);
  const double before = at(stretch_->first), after = at(stretch_->second);
  QString out = Curves::shown(before, c) + QStringLiteral(" → ") + Curves::shown(after, c);
  if (before >= 0 && after >= 0 && before != after) out += QStringLiteral(" (%1%2)").arg(after > before ? QStringLiteral("+") : QStringLiteral("−"), Curves::shown(std::abs(after - before), c));
  return out;
}

// --- painting ---------------------------------------------------------------------------------------------------------------

void Plots::paintCurve(QPainter& p, std::size_t curve) {
  const Curve& c = shown_[curve];
  const QRectF row = plotOf(curve), room = row.adjusted(0, 3, 0, -2);
  p.setPen(QPen(toned(Tone::grid), 1));
  p.drawLine(QPointF(0, row.bottom()), QPointF(width(), row.bottom()));
  double most = 0;
  for (const api::Sample& s : samples_)
    if (s.at >= track_.first() && s.at <= track_.last()) most = std::max(most, Curves::valueOf(s, c));
  // These count other things than the canvas does.
  QString name = QLatin1String(c.name);
  if (c.metric <= api::Metric::offline) name = tr("%1 (with internal topics)").arg(name);
  if (c.metric == api::Metric::consumer_lag) name = tr("%1 (from the group offsets)").arg(name);
  if (most > 0) name = tr("%1, max %2").arg(name, Curves::shown(most, c));
  QPolygonF points;
  for (const api::Sample& s : samples_)
    if (const double value = Curves::valueOf(s, c); value >= 0) points << QPointF(xOf(s.at), room.bottom() - (most > 0 ? room.height() * value / most : 0));
  paintSteps(p, points, row, room.bottom(), c.tone);
  // Its name at the left, its value at the right, both over what is drawn there.
  const QFontMetricsF fm(p.font());
  const auto write = [&](const QString& words, bool right, Tone tone) {
    const double w = fm.horizontalAdvance(words) + 6, x = right ? width() - w - scaled(32) : scaled(8);
    const QRectF where(x, row.top() + (row.height() - fm.height()) / 2, w, fm.height());
    p.fillRect(where, toned(Tone::panel, 0.82));
    p.setPen(toned(tone));
    p.drawText(where, Qt::AlignCenter, words);
  };
  write(name, false, Tone::text_dim);
  write(told(curve), true, Tone::text);
}

void Plots::paintEvent(QPaintEvent*) {
  QPainter p(this);
  if (!snapshot_) return;
  if (stretch_) p.fillRect(QRectF(QPointF(xOf(stretch_->first), 0), QPointF(xOf(stretch_->second), height())), toned(Tone::accent_soft));
  QFont font = this->font();
  font.setPixelSize(scaled(11));
  p.setFont(font);
  for (std::size_t i = 0; i < shown_.size(); ++i) paintCurve(p, i);
  const auto upright = [&](double x, Tone tone) {
    p.setPen(QPen(toned(tone), 1));
    p.drawLine(QPointF(x, 0), QPointF(x, height()));
  };
  upright(xOf(snapshot_->now), Tone::accent);
  if (pointer_) upright(*pointer_, Tone::quiet);
}

// --- by hand ----------------------------------------------------------------------------------------------------------------

void Plots::mousePressEvent(QMouseEvent* event) {
  if (event->button() != Qt::LeftButton) return;
  resizing_ = event->position().y() < scaled(kEdge);
  if (!resizing_) pressed_ = event->position().x();
}

void Plots::mouseMoveEvent(QMouseEvent* event) {
  const QPointF at = event->position();
  if (resizing_) {
    row_height_ = std::clamp(static_cast<int>((height() - at.y()) / static_cast<double>(std::max<std::size_t>(1, shown_.size()))), scaled(kRowLeast), scaled(kRowMost));
    return updateGeometry();
  }
  setCursor(at.y() < scaled(kEdge) ? Qt::SizeVerCursor : Qt::ArrowCursor);
  pointer_ = at.x();
  if (pressed_ && std::abs(at.x() - *pressed_) > QApplication::startDragDistance()) {
    const Time a = timeAt(*pressed_), b = timeAt(at.x());
    stretch_ = std::minmax(a, b);
  }
  update();
}

void Plots::mouseReleaseEvent(QMouseEvent* event) {
  if (std::exchange(resizing_, false)) return keep();
  const auto pressed = std::exchange(pressed_, std::nullopt);
  if (!pressed || std::abs(event->position().x() - *pressed) > QApplication::startDragDistance()) return;
  stretch_.reset();
  update();
  const api::TimeView& time = snapshot_->time;
  emit seekRequested(std::clamp(timeAt(event->position().x()), time.begin, std::max(time.begin, time.end)));
}

void Plots::leaveEvent(QEvent*) {
  pointer_.reset();
  update();
}

void Plots::keyPressEvent(QKeyEvent* event) {
  if (event->key() != Qt::Key_Escape || !stretch_) return QWidget::keyPressEvent(event);
  stretch_.reset();
  update();
}

bool Plots::event(QEvent* event) {
  if (event->type() != QEvent::ToolTip) return QWidget::event(event);
  const auto* help = static_cast<QHelpEvent*>(event);
  const auto row = static_cast<std::size_t>(std::max(0.0, (help->pos().y() - scaled(kEdge)) / rowHeight()));
  if (row < shown_.size()) QToolTip::showText(help->globalPos(), QLatin1String(shown_[row].name) + QLatin1Char('\n') + shown_[row].says, this);
  return true;
}

bool Plots::eventFilter(QObject* object, QEvent* event) {
  if (object == &track_ && event->type() == QEvent::Paint && on_) update();
  return false;
}

void Plots::contextMenuEvent(QContextMenuEvent* event) { openMenu(event->globalPos()); }

void Plots::openMenu(QPoint global) {
  auto* menu = new QMenu(this);
  menu->setAttribute(Qt::WA_DeleteOnClose);
  for (const Curve& c : Curves::all()) {
    auto* entry = menu->addAction(QLatin1String(c.name));
    entry->setToolTip(c.says);
    entry->setCheckable(true);
    entry->setChecked(any_of(shown_, [&](const Curve& other) { return other.metric == c.metric; }));
    connect(entry, &QAction::toggled, this, [this, metric = c.metric](bool on) {
      std::vector<api::Metric> now;
      for (const Curve& other : shown_)
        if (other.metric != metric) now.push_back(other.metric);
      if (on) now.push_back(metric);
      if (now.empty()) return emit messageRequested(tr("At least one metric must be selected."));
      choose(now);
      keep();
    });
  }
  menu->setToolTipsVisible(true);
  menu->addSeparator();
  connect(menu->addAction(tr("Copy all as CSV")), &QAction::triggered, this, [this] { QApplication::clipboard()->setText(csv()); });
  connect(menu->addAction(tr("Save all as CSV…")), &QAction::triggered, this, &Plots::saveCsv);
  menu->popup(global);
}

void Plots::saveCsv() {
  const QString path = askSavePath(this, tr("Save all as CSV"), QStringLiteral("metrics.csv"), QStringLiteral("CSV (*.csv)"));
  if (path.isEmpty()) return;
  const QString failure = writeOutput(path, csv().toUtf8());
  emit messageRequested(failure.isEmpty() ? tr("Saved %1").arg(path) : failure);
}

}  // namespace hw::ui
