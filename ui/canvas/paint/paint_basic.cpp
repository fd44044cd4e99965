#include "ui/canvas/layout/caption_layout.h"
#include "ui/canvas/paint/icons.h"
#include "ui/canvas/paint/paint.h"

#include <cmath>

namespace hw::ui::canvas {

QColor toneColor(Tone tone) { return Theme::instance().color(tone); }

QColor withAlpha(QColor c, int alpha) {
  c.setAlpha(alpha);
  return c;
}

QColor mix(const QColor& a, const QColor& b, double t) {
  const auto part = [t](int x, int y) { return static_cast<int>(std::lround(x + (y - x) * t)); };
  return QColor(part(a.red(), b.red()), part(a.green(), b.green()), part(a.blue(), b.blue()));
}

QPen dashedPen(const QColor& color, double width, const QList<qreal>& pattern) {
  QPen pen(color, width);
  pen.setDashPattern(pattern);
  return pen;
}

void paintBox(QPainter& p, const QRectF& rect, double radius, const QPen& pen, const QBrush& fill) {
  p.setRenderHint(QPainter::Antialiasing);
  p.setPen(pen);
  p.setBrush(fill);
  p.drawRoundedRect(rect, radius, radius);
}

void paintPill(QPainter& p, const QRectF& rect, const QPen& pen, const QBrush& fill) { paintBox(p, rect, rect.height() / 2, pen, fill); }

void fillOutline(QPainter& p, const QRectF& r, const QColor& color) {
  for (const double y : {r.top(), r.bottom() - 1}) p.fillRect(QRectF(r.left(), y, r.width(), 1), color);
  for (const double x : {r.left(), r.right() - 1}) p.fillRect(QRectF(x, r.top(), 1, r.height()), color);
}

void paintText(QPainter& p, const Fonts& f, const TextBox& box) {
  p.setPen(toneColor(box.tone));
  double x = box.rect.left();
  if (box.align & Qt::AlignHCenter) x = box.rect.center().x() - f.width(box.font, box.text) / 2;
  f.draw(p, box.font, QPointF(x, box.rect.center().y() - f.height(box.font) / 2), box.text);
}

void paintTexts(QPainter& p, const Fonts& f, const std::vector<TextBox>& boxes) {
  // Qt looks up every glyph of a text before it finds that the text is clipped away.
  const QRectF clip = p.hasClipping() ? p.clipBoundingRect().adjusted(-4, -4, 4, 4) : QRectF();
  for (const TextBox& b : boxes)
    if (clip.isNull() || clip.intersects(b.rect)) paintText(p, f, b);
}

void paintSegment(QPainter& p, const Fonts& f, const QRectF& rect, const QString& word, Tone tone, bool on, bool hovered) {
  if (on || hovered) paintPill(p, shrunk(rect, 1), Qt::NoPen, toneColor(on ? tone : Tone::accent_soft));
  paintText(p, f, {rect, word, on ? FontRole::control_bold : FontRole::control, on ? Tone::panel : Tone::text_dim, Qt::AlignCenter});
}

void paintIconButton(QPainter& p, const QRectF& r, Icon icon, bool hovered) {
  if (r.isEmpty()) return;
  if (hovered) paintBox(p, shrunk(r, 0.5), 6, toneColor(Tone::panel_border), toneColor(Tone::accent_soft));
  const double inset = std::round(r.height() * 0.2);
  drawIcon(p, icon, QRectF(r.topLeft(), QSizeF(r.height(), r.height())).adjusted(inset, inset, -inset, -inset), toneColor(hovered ? Tone::accent : Tone::text_dim));
}

void paintFocus(QPainter& p, const QRectF& r, bool round) {
  const QRectF o = grown(r, 3);
  const double radius = round ? o.height() / 2 : 8;
  paintBox(p, o, radius, QPen(toneColor(Tone::window), 4));
  paintBox(p, o, radius, QPen(toneColor(Tone::focus), 2));
}

void paintCaption(QPainter& p, const CaptionBox& box) {
  if (box.place.isEmpty()) return;
  paintBox(p, box.place, 9, QPen(withAlpha(toneColor(box.tone), 70), 9));
  paintBox(p, box.place, 9, QPen(toneColor(box.tone), 3));
}

}  // namespace hw::ui::canvas
