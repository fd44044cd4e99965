#include <QPainter>
#include <algorithm>
#include <cmath>

#include "ui/canvas/paint/paint.h"

namespace hw::ui::canvas {

namespace {

/// Where a part of a large box has no corner, rectangles paint it many times faster than a path.
bool fillPlainPart(QPainter& p, const Shape& box, const QRectF& area) {
  const double corner = std::max(box.radius, box.line) + 1;
  const QRectF part = area.isNull() ? box.rect : area & box.rect;
  const bool is_plain = box.radius == 0 || box.rect.adjusted(corner, -1, -corner, 1).contains(part) ||
                        box.rect.adjusted(-1, corner, 1, -corner).contains(part);
  const bool is_solid = !box.edge || (box.style == Qt::SolidLine && box.line == std::round(box.line) && box.opacity == 1);
  if (!is_plain || !is_solid || !box.fill) return false;
  p.setRenderHint(QPainter::Antialiasing, p.deviceTransform().isScaling());
  const QRectF inside = shrunk(box.rect, box.edge ? box.line : 0);
  if (box.edge && !inside.contains(part)) p.fillRect(part, toneColor(*box.edge));
  p.fillRect(part & inside, toneColor(*box.fill));
  return true;
}

void paintShape(QPainter& p, const Fonts& f, const Shape& shape, const QRectF& area) {
  const QPen pen =
      shape.edge && shape.line > 0 ? QPen(toneColor(*shape.edge), shape.line, shape.style, Qt::FlatCap) : QPen(Qt::NoPen);
  p.setRenderHint(QPainter::Antialiasing);
  switch (shape.kind) {
    case Shape::Kind::box: {
      if (fillPlainPart(p, shape, area)) return;
      // Two fills cost less than a fill and a stroke.
      if (shape.fill && shape.edge && shape.style == Qt::SolidLine && shape.opacity == 1) {
        paintBox(p, shape.rect, shape.radius, Qt::NoPen, toneColor(*shape.edge));
        return paintBox(p, shrunk(shape.rect, shape.line), std::max(0.0, shape.radius - shape.line), Qt::NoPen,
                        toneColor(*shape.fill));
      }
      return paintBox(p, shrunk(shape.rect, shape.line / 2), std::max(0.0, shape.radius - shape.line / 2), pen,
                      shape.fill ? QBrush(toneColor(*shape.fill)) : QBrush());
    }
    case Shape::Kind::text:
      p.setPen(toneColor(*shape.fill));
      return f.draw(p, shape.font, shape.rect.topLeft(), shape.text);
    case Shape::Kind::icon:
      return drawIcon(p, shape.icon, shape.rect, toneColor(*shape.fill));
    case Shape::Kind::line:
      p.setPen(pen);
      return p.drawLine(shape.points[0], shape.points[1]);
    case Shape::Kind::polygon:
      p.setPen(Qt::NoPen);
      p.setBrush(toneColor(*shape.fill));
      return p.drawConvexPolygon(shape.points);
    case Shape::Kind::arc:
      p.setPen(pen);
      return p.drawArc(shrunk(shape.rect, shape.line / 2), 90 * 16, -qRound(shape.fraction * 360 * 16));
  }
}

}  // namespace

void paintShapes(QPainter& p, const Fonts& f, const std::vector<Shape>& shapes, const QRectF& area) {
  p.save();
  p.setRenderHint(QPainter::TextAntialiasing);
  const double opacity = p.opacity();
  for (const Shape& shape : shapes) {
    const QRectF bounds = shape.bounds();
    if (shape.opacity <= 0 || bounds.isEmpty() || (!area.isNull() && !area.intersects(bounds))) continue;
    const bool is_cut = !shape.clip.isNull() && !shape.clip.contains(shape.rect);
    if (is_cut) {
      p.save();
      p.setClipRect(shape.clip.toAlignedRect(), Qt::IntersectClip);
    }
    if (p.opacity() != opacity * shape.opacity) p.setOpacity(opacity * shape.opacity);
    paintShape(p, f, shape, area);
    if (is_cut) p.restore();
  }
  p.restore();
}

QRegion regionOf(const std::vector<QRectF>& changed, const QRect& all) {
  constexpr std::size_t kRectsMax = 48;
  constexpr int kSparePixels = 3000;
  const auto area = [](const QRect& rect) { return rect.width() * rect.height(); };
  std::vector<QRect> merged;
  for (const QRectF& each : changed) {
    const QRect rect = each.toAlignedRect() & all;
    if (rect.isEmpty()) continue;
    const auto near = std::ranges::find_if(
        merged, [&](const QRect& other) { return area(other | rect) <= area(other) + area(rect) + kSparePixels; });
    if (near != merged.end())
      *near |= rect;
    else
      merged.push_back(rect);
    if (merged.size() > kRectsMax) return all;
  }
  QRegion region;
  for (const QRect& rect : merged) region += rect;
  return region;
}

QColor toneColor(Tone tone) { return Theme::instance().color(tone); }

QColor withAlpha(QColor c, int alpha) {
  c.setAlpha(alpha);
  return c;
}

QColor mix(const QColor& a, const QColor& b, double t) {
  const auto part = [t](int x, int y) { return static_cast<int>(std::lround(x + (y - x) * t)); };
  return QColor(part(a.red(), b.red()), part(a.green(), b.green()), part(a.blue(), b.blue()));
}

void paintBox(QPainter& p, const QRectF& rect, double radius, const QPen& pen, const QBrush& fill) {
  p.setRenderHint(QPainter::Antialiasing);
  p.setPen(pen);
  p.setBrush(fill);
  p.drawRoundedRect(rect, radius, radius);
}

void paintText(QPainter& p, const Fonts& f, const TextBox& box) {
  p.setPen(toneColor(box.tone));
  double x = box.rect.left();
  if (box.align & Qt::AlignHCenter) x = box.rect.center().x() - f.width(box.font, box.text) / 2;
  f.draw(p, box.font, QPointF(x, box.rect.center().y() - f.height(box.font) / 2), box.text);
}

}  // namespace hw::ui::canvas
