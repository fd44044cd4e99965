#include "ui/comparison/writes_chart.h"

#include <QPainter>
#include <algorithm>
#include <array>
#include <cmath>

#include "core/base/search.h"
#include "core/explain/client_claims.h"
#include "ui/comparison/fitted_text.h"
#include "ui/language/language.h"
#include "ui/shared/cost_words.h"
#include "ui/shared/style.h"
#include "ui/shared/words.h"
#include "ui/timebar/bar_marks.h"
#include "ui/timebar/curves.h"

namespace hw::ui {
namespace {

constexpr int kNotePixels = 12;
constexpr int kNoteLine = 17;

double labelWidth(QPainter& painter, const QString& label) {
  setPixelFont(painter, scaled(kNotePixels), true);
  return painter.fontMetrics().horizontalAdvance(label) + 2;
}

QRectF bandOf(const api::StallPeriod& stall, const TimeAxis& axis, const QRectF& chart) {
  const double left = axis.xOf(stall.start);
  return chart & QRectF(left, chart.top(), std::max(2.0, axis.xOf(stall.end) - left), chart.height());
}

/// The highest rate that lasted for a few intervals. The burst after a stall is shorter, and would flatten everything else.
double sustainedRate(const api::RecordFlow& flow) {
  const std::ptrdiff_t length = std::min<std::ptrdiff_t>(3, std::ssize(flow.per_second));
  double rate = 0;
  for (auto first = flow.per_second.begin(); length > 0 && flow.per_second.end() - first >= length; ++first)
    rate = std::max(rate, *std::min_element(first, first + length));
  return rate > 0 || length == 0 ? rate : std::ranges::max(flow.per_second);
}

/// The label of a shaded period, in shorter and shorter forms.
QStringList stallLabels(const api::StallPeriod& stall) {
  const std::optional<explain::claim::Share> share = explain::extent_of(stall).share;
  if (!share) return {WritesChart::tr("Writes stalled"), WritesChart::tr("Stalled")};
  if (share->of != explain::claim::Share::Of::partitions) return {WritesChart::tr("Partly stalled")};
  return {WritesChart::tr("%n partition(s) stalled", nullptr, canvas::pluralOf(share->part)), WritesChart::tr("Partly stalled")};
}

}  // namespace

WritesChart::WritesChart(QWidget* parent) : QWidget(parent) {
  inEveryLanguage(this, [this] { setAccessibleName(tr("Writes per second")); });
}

void WritesChart::present(std::shared_ptr<const api::GridCell> cell) {
  cell_ = cell && cell->script ? std::move(cell) : nullptr;
  update();
  if (!cell_) return;
  // A long quiet time before the first action or after the last effect is left out, or the incident would be a sliver.
  std::vector<Time> moments;
  for (const auto& action : cell_->actions) moments.push_back(action.first);
  for (const api::StallPeriod& stall : cell_->cost.writes.stalls) moments.insert(moments.end(), {stall.start, stall.end});
  for (const api::LossMark& loss : cell_->cost.losses) moments.push_back(loss.at);
  axis_ = {Time{}, cell_->script->end};
  if (moments.empty()) return;
  const auto [first, last] = std::ranges::minmax(moments);
  const Duration margin = std::max({secs(15), (last - first) / 3, cell_->cost.writes.interval * 4});
  axis_ = {std::max(axis_.first, first - margin), std::min(axis_.last, last + margin)};
}

void WritesChart::paintEvent(QPaintEvent* /*event*/) {
  if (!cell_) return;
  QPainter painter(this);
  axis_.left = scaled(84);
  axis_.right = width() - scaled(8);
  const QRectF chart(QPointF(axis_.left, 0), QPointF(axis_.right, height() - scaled(3 * kNoteLine)));
  paintWrites(painter, chart);
  paintTimes(painter, chart);
  paintActions(painter, chart);
}

void WritesChart::paintTimes(QPainter& painter, const QRectF& chart) const {
  const double us_per_pixel = static_cast<double>((axis_.last - axis_.first).us) / std::max(1.0, chart.width());
  const Duration step = std::max(secs(1), timeStep(us_per_pixel, scaled(80)));
  for (Time at = Time{} + step * ((axis_.first - Time{} + step - micros(1)).us / step.us); at <= axis_.last; at = at + step) {
    const QRectF place(axis_.xOf(at) + 3, chart.bottom() + 1, scaled(56), scaled(kNoteLine));
    painter.fillRect(QRectF(std::round(axis_.xOf(at)), chart.bottom(), 1, scaled(6)), toned(Tone::text_dim));
    if (place.right() < width()) drawFitted(painter, place, canvas::wholeSeconds(at), 11, false, toned(Tone::text_dim));
  }
}

/// An action whose label finds no room on either line keeps only its mark.
void WritesChart::paintActions(QPainter& painter, const QRectF& chart) const {
  std::array<double, 2> free_from{};
  for (const auto& [at, commands] : cell_->actions) {
    const double x = std::round(axis_.xOf(at));
    const QString label = QString::fromStdString(commands);
    auto* const line = std::ranges::find_if(free_from, [x](double from) { return from <= x; });
    painter.fillRect(QRectF(x, chart.top() + scaled(kNoteLine), 1, chart.height() - scaled(kNoteLine)), toned(Tone::text_dim, 0.6));
    if (line == free_from.end() || chart.right() - x < scaled(60)) continue;
    const double top = chart.bottom() + scaled(kNoteLine) * static_cast<double>(1 + (line - free_from.begin()));
    const QRectF place(x + scaled(5), top, std::min(labelWidth(painter, label), chart.right() - x), scaled(kNoteLine));
    painter.fillRect(QRectF(x, top + 2, 2, scaled(kNoteLine) - 4), toned(Tone::text));
    drawFitted(painter, place, label, kNotePixels, true, toned(Tone::text));
    *line = place.right() + scaled(6);
  }
}

void WritesChart::paintWrites(QPainter& painter, const QRectF& chart) const {
  const api::RecordFlow& flow = cell_->cost.writes;
  const double usual = sustainedRate(flow);
  // The labels of stalls and losses have a line of their own above the curve.
  const QRectF plot = chart.adjusted(0, scaled(kNoteLine), 0, 0);
  const auto yOf = [&](double rate) { return plot.bottom() - plot.height() * std::min(1.0, rate / std::max(1e-6, usual * 1.2)); };
  for (const api::StallPeriod& stall : flow.stalls) painter.fillRect(bandOf(stall, axis_, chart), toned(Tone::notice, 0.16));
  QPolygonF steps;
  Time at = flow.start;
  for (const double rate : flow.per_second) {
    // The shading stays above the curve, where writes are missing.
    const QRectF bar(QPointF(axis_.xOf(at), yOf(rate)), QPointF(axis_.xOf(at + flow.interval), plot.bottom()));
    painter.fillRect(bar.normalized() & chart, toned(Tone::window));
    steps << QPointF(axis_.xOf(at), yOf(rate));
    at = at + flow.interval;
  }
  if (!steps.isEmpty()) steps << QPointF(axis_.xOf(at), steps.back().y());
  painter.fillRect(QRectF(plot.left(), plot.bottom(), plot.width(), 1), toned(Tone::grid));
  paintSteps(painter, steps, chart.adjusted(0, 0, 0, 2), plot.bottom(), Tone::acks_all);
  paintStallLabels(painter, chart, paintLosses(painter, chart));

  setPixelFont(painter, scaled(kNotePixels), false);
  painter.setPen(toned(Tone::text_dim));
  painter.drawText(QRectF(plot.left() - scaled(80), yOf(usual) - scaled(kNoteLine) / 2.0, scaled(76), scaled(kNoteLine)),
                   Qt::AlignRight | Qt::AlignVCenter, tr("%1/s").arg(canvas::countText(std::llround(usual))));
}

void WritesChart::paintStallLabels(QPainter& painter, const QRectF& chart, const std::vector<QRectF>& taken) const {
  for (const api::StallPeriod& stall : cell_->cost.writes.stalls) {
    const QRectF band = bandOf(stall, axis_, chart);
    for (const QString& label : stallLabels(stall)) {
      const QRectF place(band.left() + scaled(3), band.top(), labelWidth(painter, label), scaled(kNoteLine));
      if (place.right() > band.right() || any_of(taken, [&place](const QRectF& other) { return other.intersects(place); }))
        continue;
      drawFitted(painter, place, label, kNotePixels, true, toned(Tone::notice));
      break;
    }
  }
}

std::vector<QRectF> WritesChart::paintLosses(QPainter& painter, const QRectF& chart) const {
  // Marks that are too close for two labels share one, at the last of them.
  std::vector<std::pair<double, std::int64_t>> groups;
  for (const api::LossMark& loss : cell_->cost.losses) {
    const double x = std::clamp(std::round(axis_.xOf(loss.at)), chart.left(), chart.right());
    painter.fillRect(QRectF(x - 1, chart.top(), 3, chart.height()), toned(Tone::loss));
    if (groups.empty() || x - groups.back().first > scaled(90)) groups.emplace_back();
    groups.back() = {x, groups.back().second + loss.records};
  }
  std::vector<QRectF> labels;
  for (const auto& [x, records] : groups) {
    const QString label = CostWords::tr("%1 lost").arg(canvas::countText(records));
    QRectF place(x + scaled(5), chart.top(), labelWidth(painter, label), scaled(kNoteLine));
    if (place.right() > chart.right() + scaled(12)) place.moveRight(x - scaled(4));
    drawFitted(painter, place, label, kNotePixels, true, toned(Tone::loss));
    labels.push_back(place);
  }
  return labels;
}

}  // namespace hw::ui
