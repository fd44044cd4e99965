// The part of the time bar to the right of now: what comes if nobody acts.
#include <QPainter>
#include <algorithm>
#include <cmath>

#include "ui/shared/coming.h"
#include "ui/shared/signs.h"
#include "ui/shared/style.h"
#include "ui/timebar/bar_marks.h"
#include "ui/timebar/track.h"

namespace hw::ui {

/// Where the past is shown, what is recorded has its own marks; and where somebody acted after that moment, it was another future.
std::vector<const api::Coming*> TimeTrack::coming() const {
  if (!time().live && !time().redo.empty()) return {};
  std::vector<const api::Coming*> out = coming::ahead(*snapshot_);
  std::erase_if(out, [this](const api::Coming* c) { return c->at <= time().end || c->at > last_; });
  return out;
}

/// Marks that would lie on each other are one, the loudest.
std::vector<const api::Coming*> TimeTrack::comingMarks() const {
  std::vector<const api::Coming*> out;
  for (const api::Coming* c : coming()) {
    if (!out.empty() && xOf(c->at) - xOf(out.back()->at) < scaled(9)) {
      if (c->tone > out.back()->tone) out.back() = c;
    } else {
      out.push_back(c);
    }
  }
  return out;
}

const api::Coming* TimeTrack::comingAt(QPointF at) const {
  if (std::abs(at.y() - laneY(time().branch)) > laneHeight() * 0.5) return nullptr;
  const api::Coming* best = nullptr;
  for (const api::Coming* c : comingMarks())
    if (std::abs(xOf(c->at) - at.x()) <= scaled(8) && (best == nullptr || std::abs(xOf(c->at) - at.x()) < std::abs(xOf(best->at) - at.x()))) best = c;
  return best;
}

QString TimeTrack::comingTip(QPointF at) const {
  const bool beyond = at.x() > xOf(time().end) && std::abs(at.y() - laneY(time().branch)) <= laneHeight() * 0.5;
  return beyond && !coming().empty() ? coming::all(*snapshot_) : QString();
}

void TimeTrack::paintFuture(QPainter& painter) const {
  const double y = laneY(time().branch);
  if (y <= 0 || !snapshot_->future || !snapshot_->future->unknown.empty() || (!time().live && !time().redo.empty())) return;
  const double from = xOf(std::max(time().end, first_)), to = xOf(std::min(snapshot_->future->until, last_));
  if (to <= from) return;
  painter.setPen(QPen(toned(Tone::accent, 0.6), 2, Qt::DotLine));
  painter.drawLine(QPointF(from, y), QPointF(to, y));
  const std::vector<const api::Coming*> marks = comingMarks();
  QFont font = this->font();
  font.setPixelSize(scaled(11));
  painter.setFont(font);
  const QFontMetricsF metrics(font);
  const double side = scaled(11);
  for (std::size_t i = 0; i < marks.size(); ++i) {
    const api::Coming& c = *marks[i];
    const QRectF where(xOf(c.at) - side / 2, y - side / 2, side, side);
    painter.setBrush(toned(Tone::panel));
    painter.setPen(QPen(toned(Tone::text_dim), 1, Qt::DashLine));
    painter.drawEllipse(where.adjusted(-2, -2, 2, 2));
    painter.setOpacity(0.8);
    paintEventGlyph(painter, where, c.kind, c.tone);
    painter.setOpacity(1);
    // Its sentence, or at least when, where there is room before the next one.
    const double x = where.right() + 5, end = i + 1 < marks.size() ? xOf(marks[i + 1]->at) - side / 2 - 6 : width() - 6.0;
    const QString left = coming::left(c.at - snapshot_->now);
    if (metrics.horizontalAdvance(left) > end - x) continue;
    const QString words = coming::line(c, snapshot_->now);
    // The caption strip already describes the first one.
    const QString shown = i > 0 && metrics.horizontalAdvance(words) <= end - x ? words : left;
    const QRectF box(x, y - laneHeight() * 0.5, metrics.horizontalAdvance(shown) + 2, laneHeight());
    painter.fillRect(box.adjusted(-2, 1, 2, -1), toned(Tone::panel));
    painter.setPen(toned(Tone::text));
    painter.drawText(box, Qt::AlignLeft | Qt::AlignVCenter, shown);
  }
}

}  // namespace hw::ui
