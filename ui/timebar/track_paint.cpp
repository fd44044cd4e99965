// How the time bar looks.
#include <QPainter>
#include <algorithm>
#include <cmath>

#include "ui/shared/signs.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/timebar/bar_marks.h"
#include "ui/timebar/track.h"

namespace hw::ui {

void TimeTrack::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  picture_.paint(painter, drawn_.end_x);
  painter.fillRect(0, picture_.height(), width(), height() - picture_.height(), toned(Tone::panel));
  if (!time().recorded) return;
  painter.setRenderHint(QPainter::Antialiasing);
  for (const api::BranchView& b : time().branches)
    if (branchRows() > 0 && laneY(b.id) > 0) paintLane(painter, b);
  paintNow(painter);
  // Last, so that no line runs through a name.
  for (const api::BranchView& b : time().branches)
    if (branchRows() > 0 && laneY(b.id) > 0) paintBranchName(painter, b);
  paintHidden(painter);
  if (hasFocus()) {
    painter.setPen(QPen(toned(Tone::focus), 1.5));
    painter.setBrush(Qt::NoBrush);
    painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 3, 3);
  }
}

void TimeTrack::paintLane(QPainter& painter, const api::BranchView& b) const {
  const double y = laneY(b.id);
  const bool shown = b.id == time().branch, beside = b.id == time().beside;
  const double from = xOf(b.parent.v < 0 ? b.begin : b.fork), to = xOf(b.end);
  QPen line(toned(shown ? Tone::accent : Tone::quiet), shown ? 3 : 2, Qt::SolidLine, Qt::RoundCap);
  if (!shown) line.setStyle(beside ? Qt::SolidLine : Qt::DashLine);
  if (b.parent.v >= 0) {
    // From its parent; one that is out of sight is somewhere above.
    painter.setPen(QPen(toned(Tone::quiet), 1.5));
    painter.drawLine(QPointF(from, laneY(b.parent) > 0 ? laneY(b.parent) : y - laneHeight() * 0.5), QPointF(from, y));
  }
  painter.setPen(line);
  // What is still to come from the moment shown is paler.
  if (shown && !time().live) {
    const double now = std::clamp(xOf(this->now()), std::min(from, to), std::max(from, to));
    painter.drawLine(QPointF(from, y), QPointF(now, y));
    line.setColor(toned(Tone::accent, 0.35));
    painter.setPen(line);
    painter.drawLine(QPointF(now, y), QPointF(to, y));
  } else {
    painter.drawLine(QPointF(from, y), QPointF(to, y));
  }
  if (!shown) paintMarks(painter, b, y);
}

void TimeTrack::paintBranchName(QPainter& painter, const api::BranchView& b) const {
  const double y = laneY(b.id);
  const bool shown = b.id == time().branch, beside = b.id == time().beside;
  const double from = xOf(b.parent.v < 0 ? b.begin : b.fork), to = xOf(b.end);
  QFont font = this->font();
  font.setPixelSize(scaled(11));
  font.setBold(shown);
  painter.setFont(font);
  QString name = branchName(b);
  if (beside) name = tr("%1 (beside)").arg(name);
  const double room = std::max(to, from) + scaled(8);
  const double width = QFontMetricsF(font).horizontalAdvance(name);
  const bool right = room + width < this->width() - 4;
  const double before = from - width - scaled(8);
  // Without room at either end it stands on the end of the lane.
  const double x = right ? room : before >= 4 ? before : this->width() - width - 12;
  const QRectF where(x, y - laneHeight() * 0.5, width + 8, laneHeight());
  painter.fillRect(where, toned(Tone::panel));
  painter.setPen(toned(shown ? Tone::text : Tone::text_dim));
  painter.drawText(where, Qt::AlignLeft | Qt::AlignVCenter, name);
}

void TimeTrack::paintHidden(QPainter& painter) const {
  if (hasFocus() && time().branches.size() > 1 && laneY(key_lane_) > 0) {
    painter.setPen(QPen(toned(Tone::focus), 1.2, Qt::DashLine));
    painter.setBrush(Qt::NoBrush);
    painter.drawRoundedRect(QRectF(3, laneY(key_lane_) - laneHeight() / 2.0, width() - 12, laneHeight()), 3, 3);
  }
  if (lanes_.hidden() <= 0) return;
  QFont font = this->font();
  font.setPixelSize(scaled(10));
  painter.setFont(font);
  const QString words = tr("%n more branch(es)", nullptr, lanes_.hidden());
  const double w = QFontMetricsF(font).horizontalAdvance(words) + 8;
  const QRectF where(0, height() - laneHeight(), w, laneHeight());
  painter.fillRect(where, toned(Tone::panel));
  painter.setPen(toned(Tone::text_dim));
  painter.drawText(where, Qt::AlignCenter, words);
}

void TimeTrack::paintMarks(QPainter& painter, const api::BranchView& b, double y) const {
  if (!b.marks) return;
  const double side = scaled(9);
  const auto at = [this](Time t) { return xOf(t); };
  for (const auto& [mark, stands_for] : loudestMarks(*b.marks, first_, last_, at, side * 0.6)) {
    const QRectF where(xOf(mark->at) - side / 2, y - side / 2, side, side);
    if (mark->kind == EventKind::command) {
      painter.setPen(QPen(toned(Tone::text), 1.6));
      painter.drawLine(where.center() + QPointF(0, -side * 0.6), where.center() + QPointF(0, side * 0.6));
    } else {
      paintEventGlyph(painter, where, mark->kind, mark->tone);
    }
  }
}

void TimeTrack::paintNow(QPainter& painter) const {
  const double x = drawn_.now_x, top = StoryPicture::scaleHeight(), w = scaled(5);
  if (x < axis().left || x > width()) return;
  const QColor color = toned(time().live ? Tone::accent : Tone::notice);
  // It passes behind the texts on the lanes, and leaves out the labels below them.
  QRegion line(drawn_.now_x - 1, StoryPicture::scaleHeight(), 2, picture_.lanesBottom() - StoryPicture::scaleHeight());
  for (const QRectF& text : picture_.laneTexts()) line -= text.adjusted(-2, 2, 2, -1).toAlignedRect();
  for (const QRect& part : line) painter.fillRect(part, color);
  painter.fillRect(QRectF(x - 1, picture_.height(), 2, branchRows() * laneHeight()), color);
  painter.setPen(Qt::NoPen);
  painter.setBrush(color);
  painter.drawPolygon(QPolygonF({{x - w, top - 2}, {x + w, top - 2}, {x, top + 4}}));
}

}  // namespace hw::ui
