#include "ui/docks/compare_chart.h"

#include <QHelpEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>
#include <algorithm>
#include <cmath>

#include "core/api/settings.h"
#include "core/base/search.h"
#include "ui/language/language.h"
#include "ui/shared/style.h"

namespace hw::ui {

namespace {

constexpr int kRight = 16;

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

/// "acks=all, min ISR=2"
QString shortSettingsOf(const CompareRow& row) {
  QString out = CompareModel::settingsOf(row);
  out.replace(QLatin1String(setting::kMinIsr) + QLatin1Char('='), CompareChart::tr("min ISR") + QLatin1Char('='));
  return out.replace(QLatin1String(setting::kUncleanElection), QLatin1String("unclean"));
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
    if (found == out.end()) found = out.insert(out.end(), Point{x, y, {}, CompareModel::settingsOf(r), false, shortSettingsOf(r)});
    found->places.push_back(r.place);
    found->present = found->present || r.present;
  }
  for (Point& p : out)
    for (QString* name : {&p.name, &p.short_name})
      if (p.places.size() > 1) *name = tr("%1 and %2 more").arg(*name, QString::number(p.places.size() - 1));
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

QRectF CompareChart::plotArea() const {
  const QFontMetricsF metrics(font());
  const double left = metrics.horizontalAdvance(QString::number(ends_.height())) + scaled(16);
  return QRectF(rect()).adjusted(left, 1.5 * metrics.height(), -scaled(kRight), -metrics.height() - scaled(9));
}

QPointF CompareChart::placeOf(const Point& point) const {
  const QRectF area = plotArea();
  return {area.left() + area.width() * point.no_writes_s / ends_.width(), area.bottom() - area.height() * point.lost / ends_.height()};
}

std::vector<CompareChart::Label> CompareChart::axisLabels() const {
  const QFontMetricsF metrics(font());
  const QRectF area = plotArea();
  const double line = metrics.height();
  const auto endingAt = [&](const QString& text, double right, double top) {
    const double length = metrics.horizontalAdvance(text);
    return Label{text, {QRectF(right - length, top, length, line), {}}};
  };
  const double numbers = area.left() - scaled(10);
  const Label x_end = endingAt(QString::number(ends_.width()), width() - scaled(kRight) / 2.0, height() - line);
  const double title_end = x_end.place.rect.left() - scaled(8);
  const QString y_title = tr("↑ records lost");
  return {endingAt(y_title, scaled(4) + metrics.horizontalAdvance(y_title), 0),
          endingAt(QString::number(ends_.height()), numbers, area.top() - line / 2),
          endingAt(QStringLiteral("0"), numbers, area.bottom() - line / 2),
          endingAt(metrics.elidedText(tr("outage (s) →"), Qt::ElideRight, title_end - area.left()), title_end, height() - line),
          x_end};
}

std::vector<CompareChart::Label> CompareChart::labels() const {
  const QFontMetricsF metrics(font());
  const QRectF room = plotArea().adjusted(scaled(3), -metrics.height() / 2, scaled(kRight), -1);
  std::vector<Label> out;
  std::vector<LabelledPoint> wanted;
  for (const Point& point : points_) {
    out.push_back({metrics.elidedText(point.short_name, Qt::ElideRight, room.width() - 1), {}});
    wanted.push_back({placeOf(point), static_cast<double>(scaled(point.present ? 7 : 5)), {metrics.horizontalAdvance(out.back().text), metrics.height()}});
  }
  const std::vector<PointLabel> places = placePointLabels(wanted, room);
  for (std::size_t i = 0; i < out.size(); ++i) out[i].place = places[i];
  return out;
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
  const QRectF area = plotArea();
  p.setPen(QPen(theme.color(Tone::grid), 1));
  p.drawLine(area.bottomLeft(), area.bottomRight());
  p.drawLine(area.bottomLeft(), area.topLeft());
  const auto write = [&](const std::vector<Label>& all, Tone tone) {
    for (const Label& label : all) {
      if (label.place.rect.isEmpty()) continue;
      p.setPen(theme.color(Tone::text_dim));
      if (!label.place.leader.isNull()) p.drawLine(label.place.leader);
      p.setPen(theme.color(tone));
      p.drawText(label.place.rect, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextDontClip, label.text);
    }
  };
  write(axisLabels(), Tone::text_dim);
  write(labels(), Tone::text);
  for (const Point& point : points_) {
    const bool chosen = is_among(point.places, chosen_);
    p.setPen(QPen(theme.color(chosen ? Tone::selection : Tone::panel), chosen ? 3 : 1));
    p.setBrush(theme.color(point.lost > 0 ? Tone::loss : Tone::good));
    p.drawEllipse(placeOf(point), scaled(point.present ? 7 : 5), scaled(point.present ? 7 : 5));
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
