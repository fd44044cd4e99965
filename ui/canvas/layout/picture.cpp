#include "ui/canvas/layout/picture.h"

#include <algorithm>
#include <cmath>

namespace hw::ui::canvas {

QRectF takeLeft(QRectF& rect, double width) {
  const QRectF part(rect.left(), rect.top(), width, rect.height());
  rect.setLeft(part.right());
  return part;
}

QRectF takeRight(QRectF& rect, double width) {
  rect.setRight(rect.right() - width);
  return {rect.right(), rect.top(), width, rect.height()};
}

QRectF takeTop(QRectF& rect, double height) {
  const QRectF part(rect.left(), rect.top(), rect.width(), height);
  rect.setTop(part.bottom());
  return part;
}

QRectF Shape::bounds() const {
  // Letters can hang over their box, and a line's width is around its points.
  const QRectF all = grown(rect, kind == Kind::text ? 3 : kind == Kind::line ? line / 2 + 1 : 1);
  return clip.isNull() ? all : all & clip;
}

Shape& Shape::edged(Tone tone, double width, Qt::PenStyle pen) {
  edge = tone;
  line = width;
  style = pen;
  return *this;
}

Shape& Picture::add(Shape::Kind kind, const QRectF& rect) {
  Shape& shape = shapes.emplace_back();
  shape.kind = kind;
  shape.rect = rect;
  shape.clip = clip;
  shape.subject = subject;
  return shape;
}

Tone Picture::ink(Tone tone) const {
  // The words that the canvas shares with the tables have more tones than its four colours.
  if (tone == Tone::notice || tone == Tone::out_of_sync || tone == Tone::adding) tone = Tone::trouble;
  if (tone == Tone::good || tone == Tone::in_sync) tone = Tone::leader;
  if (tone == Tone::offline) tone = Tone::text_dim;
  if (ground == Ground::plain || tone >= Tone::healthy || tone == Tone::text_on_accent) return tone;
  if (ground == Ground::slow) return Tone::text;
  if (tone == Tone::loss) return Tone::on_slab_loss;
  return tone == Tone::trouble ? Tone::waiting : tone == Tone::text ? Tone::on_solid : Tone::on_slab_dim;
}

Shape& Picture::box(const QRectF& rect, double radius, std::optional<Tone> fill) {
  // Edges are sharp only on whole pixels.
  Shape& shape = add(Shape::Kind::box, QRectF(rect.topLeft().toPoint(), rect.bottomRight().toPoint()));
  shape.radius = radius;
  shape.fill = fill;
  return shape;
}

Shape& Picture::icon(Icon icon, const QRectF& rect, Tone tone) {
  Shape& shape = add(Shape::Kind::icon, rect);
  shape.icon = icon;
  shape.fill = ink(tone);
  return shape;
}

Shape& Picture::line(QPointF from, QPointF to, Tone tone, double width, Qt::PenStyle style) {
  Shape& shape = add(Shape::Kind::line, QRectF(from, to).normalized());
  shape.points = {from, to};
  return shape.edged(tone, width, style);
}

Shape& Picture::arrowHead(QPointF tip, QPointF direction, Tone tone, double size) {
  const QPointF across(-direction.y() * size * 0.65, direction.x() * size * 0.65);
  return polygon({tip, tip - direction * size + across, tip - direction * size - across}, tone);
}

Shape& Picture::polygon(const QPolygonF& points, Tone tone) {
  Shape& shape = add(Shape::Kind::polygon, points.boundingRect());
  shape.points = points;
  shape.fill = tone;
  return shape;
}

void Picture::ring(const QRectF& rect, double fraction, Tone tone) {
  const double width = std::max(3.0, rect.width() / 9);
  add(Shape::Kind::arc, rect).edged(ground == Ground::slab ? Tone::slab_mark : Tone::panel_border, width).fraction = 1;
  // Steps of four degrees look smooth, and spare most frames a repaint.
  add(Shape::Kind::arc, rect).edged(ink(tone), width).fraction = std::round(std::clamp(fraction, 0.0, 1.0) * 90) / 90;
}

void Picture::gauge(const QRectF& rect, double fraction, Tone tone) {
  pill(rect, ground == Ground::slab ? Tone::slab_mark : Tone::panel_border);
  if (fraction > 0)
    pill(QRectF(rect.topLeft(), QSizeF(std::max(rect.height(), rect.width() * std::min(fraction, 1.0)), rect.height())), ink(tone));
}

Shape& Picture::text(const TextBox& text) {
  const double width = fonts_->width(text.font, text.text);
  const double height = fonts_->height(text.font);
  double left = text.align.testFlag(Qt::AlignRight) ? text.rect.right() - width : text.rect.left();
  if (text.align.testFlag(Qt::AlignHCenter)) left = text.rect.center().x() - width / 2;
  Shape& shape = add(Shape::Kind::text, QRectF(std::round(left), std::round(text.rect.center().y() - height / 2), width, height));
  shape.text = text.text;
  shape.font = text.font;
  shape.fill = ink(text.tone);
  return shape;
}

void Picture::texts(const std::vector<TextBox>& texts) {
  for (const TextBox& each : texts) text(each);
}

QRectF Picture::words(const QStringList& forms, FontRoles roles, Tone tone, const QRectF& room, Qt::Alignment align) {
  for (const QString& form : forms) {
    for (const FontRole role : roles) {
      const bool fits = fonts_->width(role, form) <= room.width() && fonts_->height(role) * 0.7 <= room.height();
      if (fits && !form.isEmpty()) return text({room, form, role, tone, align}).rect;
    }
  }
  return {room.left(), room.top(), 0, room.height()};
}

QRectF Picture::name(const QString& name, FontRoles roles, Tone tone, const QRectF& room) {
  const QRectF whole = words({name}, roles, tone, room);
  const FontRole smallest = *std::prev(roles.end());
  return whole.isEmpty() ? words({fonts_->fit(smallest, name, room.width() - 1)}, {smallest}, tone, room) : whole;
}

void Picture::hideTextsUnder(const QRectF& rect) {
  for (Shape& shape : shapes)
    if (shape.kind == Shape::Kind::text && shape.rect.adjusted(0, 2, 0, -2).intersects(rect)) shape.opacity = 0;
}

std::vector<QRectF> changedRects(const std::vector<Shape>& before, const std::vector<Shape>& after) {
  // Shapes are matched in their order, so those that stay also keep what lies on top. A missed match only costs a repaint.
  constexpr std::ptrdiff_t kLookAhead = 128;
  std::vector<QRectF> changed;
  auto old = before.begin();
  for (const Shape& shape : after) {
    const auto limit = old + std::min(kLookAhead, before.end() - old);
    const auto same = std::find(old, limit, shape);
    if (same == limit) {
      changed.push_back(shape.bounds());
      continue;
    }
    for (; old != same; ++old) changed.push_back(old->bounds());
    ++old;
  }
  for (; old != before.end(); ++old) changed.push_back(old->bounds());
  return changed;
}

}  // namespace hw::ui::canvas
