#include "ui/canvas/paint/icons.h"

#include <QPainter>
#include <algorithm>
#include <cmath>

namespace hw::ui::canvas {

namespace {

// Signs are given on a square from (0,0) to (16,16).
QPainterPath closedPath(const QPolygonF& corners) {
  QPainterPath path;
  path.addPolygon(corners);
  path.closeSubpath();
  return path;
}

QPainterPath crownPath() {
  QPainterPath p = closedPath({{2, 12.2}, {1.2, 4.6}, {5, 8}, {8, 2.6}, {11, 8}, {14.8, 4.6}, {14, 12.2}});
  p.addRect(2, 13, 12, 1.6);
  return p;
}

QPainterPath trianglePath() { return closedPath({{8, 1.8}, {15, 14.2}, {1, 14.2}}); }

/// What follows is drawn as a line with round ends, and is not filled.
void useLine(QPainter& p, const QColor& c, double w, Qt::PenJoinStyle join = Qt::BevelJoin) {
  p.setPen(QPen(c, w, Qt::SolidLine, Qt::RoundCap, join));
  p.setBrush(Qt::NoBrush);
}

void strokes(QPainter& p, const QColor& c, double w, std::initializer_list<QLineF> lines) {
  useLine(p, c, w);
  for (const QLineF& l : lines) p.drawLine(l);
}

void drawSnowflake(QPainter& p, const QColor& c) {
  for (int i = 0; i < 6; ++i) {
    p.save();
    p.translate(8, 8);
    p.rotate(60 * i);
    strokes(p, c, 1.4, {QLineF(0, 0, 0, -6.6), QLineF(0, -4, 2, -5.8), QLineF(0, -4, -2, -5.8)});
    p.restore();
  }
}

void drawSign(QPainter& p, Icon icon, const QColor& c) {
  p.setPen(Qt::NoPen);
  p.setBrush(c);
  switch (icon) {
    case Icon::crown: p.drawPath(crownPath()); break;
    case Icon::power:
      useLine(p, c, 1.9);
      p.drawArc(QRectF(2.6, 3.2, 10.8, 10.8), 128 * 16, 284 * 16);
      p.drawLine(QLineF(8, 1.6, 8, 7.2));
      break;
    case Icon::kill: strokes(p, c, 2.2, {QLineF(3.6, 3.6, 12.4, 12.4), QLineF(12.4, 3.6, 3.6, 12.4)}); break;
    case Icon::pause:
      p.drawRoundedRect(QRectF(3.6, 2.6, 3, 10.8), 1, 1);
      p.drawRoundedRect(QRectF(9.4, 2.6, 3, 10.8), 1, 1);
      break;
    case Icon::play: p.drawPath(closedPath({{4.5, 2.5}, {13.5, 8}, {4.5, 13.5}})); break;
    case Icon::snowflake: drawSnowflake(p, c); break;
    case Icon::hourglass:
      useLine(p, c, 1.4, Qt::RoundJoin);
      p.drawPath(closedPath({{3.5, 2}, {12.5, 2}, {3.5, 14}, {12.5, 14}}));
      break;
    case Icon::scissors:
      useLine(p, c, 1.6);
      for (const double x : {3.6, 12.4}) p.drawEllipse(QPointF(x, 12.2), 2.3, 2.3);
      strokes(p, c, 1.6, {QLineF(4.9, 10.3, 11.2, 1.6), QLineF(11.1, 10.3, 4.8, 1.6)});
      break;
    case Icon::tick:
      useLine(p, c, 2.4, Qt::RoundJoin);
      p.drawPolyline(QPolygonF({{2.6, 8.6}, {6.4, 12.4}, {13.4, 3.8}}));
      break;
    case Icon::cross: strokes(p, c, 2.6, {QLineF(3, 3, 13, 13), QLineF(13, 3, 3, 13)}); break;
    case Icon::warning:
      useLine(p, c, 1.6, Qt::RoundJoin);
      p.drawPath(trianglePath());
      strokes(p, c, 1.7, {QLineF(8, 6.6, 8, 9.8), QLineF(8, 12, 8, 12.1)});
      break;
    case Icon::bang:
      p.setPen(QPen(c, 1.5, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
      p.drawPath(trianglePath());
      break;
    case Icon::circle: p.drawEllipse(QPointF(8, 8), 6, 6); break;
    case Icon::ring:
      p.setPen(QPen(c, 2.2));
      p.setBrush(Qt::NoBrush);
      p.drawEllipse(QPointF(8, 8), 5.4, 5.4);
      break;
    case Icon::diamond: p.drawPolygon(QPolygonF({{8, 1.2}, {14.8, 8}, {8, 14.8}, {1.2, 8}})); break;
    case Icon::plus: strokes(p, c, 1.9, {QLineF(8, 3, 8, 13), QLineF(3, 8, 13, 8)}); break;
    case Icon::arrow_left: p.drawPolygon(QPolygonF({{11, 2.6}, {4, 8}, {11, 13.4}})); break;
    case Icon::broken:
      useLine(p, c, 2);
      p.drawEllipse(QPointF(8, 8), 5.8, 5.8);
      p.drawLine(QLineF(4, 12, 12, 4));
      break;
    case Icon::differs: strokes(p, c, 1.9, {QLineF(2.6, 5.8, 13.4, 5.8), QLineF(2.6, 10.4, 13.4, 10.4), QLineF(11, 2.2, 5, 14)}); break;
    case Icon::question:
      strokes(p, c, 1.8, {QLineF(4.6, 5, 6.2, 2.8), QLineF(6.2, 2.8, 9.8, 2.8), QLineF(9.8, 2.8, 11.4, 5.2), QLineF(11.4, 5.2, 8, 8.4),
                          QLineF(8, 8.4, 8, 10), QLineF(8, 13.2, 8, 13.4)});
      break;
    case Icon::magnifier:
      strokes(p, c, 2, {QLineF(10.2, 10.2, 14.4, 14.4)});
      p.drawEllipse(QPointF(6.6, 6.6), 4.8, 4.8);
      break;
    case Icon::swap:
      strokes(p, c, 1.6, {QLineF(2.5, 5.2, 13, 5.2), QLineF(10.4, 2.6, 13, 5.2), QLineF(10.4, 7.8, 13, 5.2),
                          QLineF(13.5, 11, 3, 11), QLineF(5.6, 8.4, 3, 11), QLineF(5.6, 13.6, 3, 11)});
      break;
  }
}

}  // namespace

void drawIcon(QPainter& p, Icon icon, const QRectF& box, const QColor& color) {
  const double side = std::min(box.width(), box.height());
  p.save();
  p.setRenderHint(QPainter::Antialiasing);
  p.translate(box.center().x() - side / 2, box.center().y() - side / 2);
  p.scale(side / 16, side / 16);
  drawSign(p, icon, color);
  p.restore();
}

}  // namespace hw::ui::canvas
