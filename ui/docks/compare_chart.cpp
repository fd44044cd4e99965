#include "ui/docks/compare_chart.h"

#include <QHelpEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>
#include <algorithm>
#include <cmath>

#include "ui/language/language.h"
#include "ui/shared/style.h"

namespace hw::ui {

namespace {

constexpr int kLeft = 34, kBottom = 20, kTop = 20, kRight = 16;

std::size_t columnOf(double api::Fared::*field) {
  const auto found = std::find_if(api::kFaredColumns.begin(), api::kFaredColumns.end(), [&](const api::FaredColumn& c) { return c.field == field; });
  return static_cast<std::size_t>(found - api::kFaredColumns.begin());
}

/// A round number at or above it: where an axis ends.
double roundUp(double value) {
  if (value <= 0) return 1;
  const double unit = std::pow(10.0, std::floor(std::log10(value)));
  for (const double step : {1.0, 2.0, 5.0})
    if (value <= step * unit) return step * unit;
  return 10 * unit;
}

}  // namespace

CompareChart::CompareChart(QWidget* parent) : QWidget(parent) {
  setMinimumSize(scaled(180), scaled(60));
  inEveryLanguage(this, [this] {
    setAccessibleName(tr("Chart of availability versus data loss"));
    update();
  });
  connect(&Theme::instance(), &Theme::changed, this, [this] { update(); });
}

QSize CompareChart::sizeHint() const { return {scaled(320), scaled(170)}; }

std::vector<CompareChart::Point> CompareChart::pointsOf(const CompareModel& model) {
  const std::size_t lost = columnOf(&api::Fared::lost), unconfirmed = columnOf(&api::Fared::lost_unconfirmed);
  const std::size_t no_writes = columnOf(&api::Fared::no_writes_s);
  std::vector<Point> out;
  for (int i = 0; i < model.rowCount(); ++i) {
    const CompareRow& r = model.row(i);
    const double x = r.mean[no_writes], y = r.mean[lost] + r.mean[unconfirmed];
    auto found = std::find_if(out.begin(), out.end(), [&](const Point& p) { return std::abs(p.no_writes_s - x) < 0.05 && std::abs(p.lost - y) < 0.05; });
    if (found == out.end()) found = out.insert(out.end(), Point{x, y, {}, CompareModel::settingsOf(r), false});
    found->places.push_back(r.place);
    found->present = found->present || r.present;
  }
  for (Point& p : out)
    if (p.places.size() > 1) p.name = tr("%1 and %2 more").arg(p.name, QString::number(p.places.size() - 1));
  return out;
}

void CompareChart::show(const CompareModel& model) {
  points_ = pointsOf(model);
  QSizeF most;
  for (const Point& p : points_) most = most.expandedTo({p.no_writes_s, p.lost});
  ends_ = {roundUp(most.width()), roundUp(most.height())};
  update();
}

void CompareChart::choose(int place) {
  if (std::exchange(chosen_, place) != place) update();
}

QPointF CompareChart::placeOf(const Point& point) const {
  const double w = width() - scaled(kLeft + kRight), h = height() - scaled(kTop + kBottom);
  return {scaled(kLeft) + w * point.no_writes_s / ends_.width(), scaled(kTop) + h * (1 - point.lost / ends_.height())};
}

const CompareChart::Point* CompareChart::at(QPointF where) const {
  const Point* best = nullptr;
  double nearest = scaled(12);
  for (const Point& p : points_) {
    const QPointF d = placeOf(p) - where;
    if (std::hypot(d.x(), d.y()) >= nearest) continue;
    nearest = std::hypot(d.x(), d.y());
    best = &p;
  }
  return best;
}

void CompareChart::paintEvent(QPaintEvent*) {
  QPainter p(this);
  p.setRenderHint(QPainter::Antialiasing);
  const Theme& theme = Theme::instance();
  const QFontMetricsF fm(font());
  const QRectF area(scaled(kLeft), scaled(kTop), width() - scaled(kLeft + kRight), height() - scaled(kTop + kBottom));
  p.setPen(QPen(theme.color(Tone::grid), 1));
  p.drawLine(area.bottomLeft(), area.bottomRight());
  p.drawLine(area.bottomLeft(), area.topLeft());
  p.setPen(theme.color(Tone::text_dim));
  p.drawText(QRectF(area.left(), area.bottom() + 2, area.width(), scaled(kBottom) - 2), Qt::AlignHCenter | Qt::AlignBottom, tr("seconds without writes →"));
  p.drawText(QRectF(area.left() + scaled(5), 0, area.width(), fm.height()), Qt::AlignLeft | Qt::AlignTop, tr("↑ records lost"));
  p.drawText(QRectF(area.left() - scaled(26), area.bottom() - fm.height() / 2, scaled(22), fm.height()), Qt::AlignRight, QStringLiteral("0"));
  p.drawText(QRectF(area.left() - scaled(30), area.top() - fm.height() / 2, scaled(26), fm.height()), Qt::AlignRight, QString::number(ends_.height()));
  p.drawText(QRectF(area.right() - scaled(30), area.bottom() + 2, scaled(40), fm.height()), Qt::AlignHCenter, QString::number(ends_.width()));
  std::vector<QRectF> taken;  // by points and by names
  for (const Point& point : points_) taken.push_back(QRectF(placeOf(point), QSizeF()).adjusted(-scaled(6), -scaled(4), scaled(6), scaled(4)));
  for (const Point& point : points_) {
    const QPointF c = placeOf(point);
    const bool chosen = std::find(point.places.begin(), point.places.end(), chosen_) != point.places.end();
    const QColor color = theme.color(point.lost > 0 ? Tone::loss : Tone::good);
    p.setPen(QPen(theme.color(chosen ? Tone::selection : Tone::panel), chosen ? 3 : 1));
    p.setBrush(color);
    p.drawEllipse(c, scaled(point.present ? 7 : 5), scaled(point.present ? 7 : 5));
    const double room = area.right() + scaled(kRight) - c.x() - scaled(10), other = c.x() - area.left() - scaled(10);
    const bool right = room >= other;
    const QString name = fm.elidedText(point.name, Qt::ElideRight, std::max(room, other));
    QRectF text(0, c.y() - fm.height() / 2, fm.horizontalAdvance(name), fm.height());
    right ? text.moveLeft(c.x() + scaled(10)) : text.moveRight(c.x() - scaled(10));
    // The nearest height at which it hides nothing, above the point first.
    const auto hides = [&] { return std::any_of(taken.begin(), taken.end(), [&](const QRectF& t) { return t.intersects(text); }); };
    if (hides()) text.translate(0, -fm.height());
    if (hides()) continue;
    taken.push_back(text);
    p.setPen(theme.color(Tone::text));
    p.drawText(text, Qt::AlignLeft | Qt::AlignVCenter, name);
  }
}

void CompareChart::mousePressEvent(QMouseEvent* event) {
  if (const Point* point = at(event->position())) emit chosen(point->places.front());
}

bool CompareChart::event(QEvent* event) {
  if (event->type() != QEvent::ToolTip) return QWidget::event(event);
  const auto* help = static_cast<QHelpEvent*>(event);
  const Point* point = at(help->pos());
  if (point) QToolTip::showText(help->globalPos(), point->name, this);
  else QToolTip::hideText();
  return true;
}

}  // namespace hw::ui
