// A replica's log in every view: numbered tiles, folds, and empty slots for what the replica lacks.
#include <algorithm>
#include <cmath>

#include "ui/canvas/paint/paint.h"
#include "ui/canvas/paint/sprite_cache.h"

namespace hw::ui::canvas {
namespace {

using LogLook = RecordBox::Look;

struct LogInk {
  QColor fill;
  /// It is invalid for a box without an outline.
  QColor edge;
  Qt::PenStyle line = Qt::SolidLine;
  QColor text;
};

QColor committedFill(const RecordBox& box, const LogStyle& style) {
  // Nobody can read a dead broker's records, but they are there.
  if (style.offline) return mix(toneColor(Tone::offline_fill), toneColor(Tone::quiet), 0.35);
  return style.by_epoch ? Theme::instance().epochColor(std::max(0, box.epoch)) : toneColor(Tone::committed);
}

LogInk logInkOf(const RecordBox& box, const LogStyle& style) {
  const QColor panel = toneColor(style.offline ? Tone::offline_fill : Tone::panel);
  const QColor text = toneColor(Tone::text);
  const QColor dim = toneColor(Tone::text_dim);
  const QColor blue = toneColor(Tone::high_watermark);
  switch (box.look) {
    case LogLook::committed:
      return {committedFill(box, style), {}, Qt::SolidLine, text};
    case LogLook::uncommitted:
      return {panel, blue, Qt::SolidLine, blue};
    case LogLook::unknown:
      return {toneColor(Tone::raised), toneColor(Tone::quiet), Qt::SolidLine, dim};
    case LogLook::alone:
      return {box.committed ? committedFill(box, style) : panel, toneColor(Tone::loss), Qt::SolidLine, text};
    case LogLook::divergent:
      return {toneColor(Tone::loss_fill), toneColor(Tone::divergent), Qt::SolidLine, toneColor(Tone::divergent)};
    case LogLook::deleted:
    case LogLook::compacted:
      return {panel, toneColor(Tone::quiet), Qt::DotLine, dim};
    case LogLook::lost:
      return {toneColor(Tone::loss_fill), toneColor(Tone::loss), Qt::DotLine, text};
    case LogLook::again:
      return {panel, blue, Qt::DotLine, blue};
    case LogLook::missing:
      return {panel, toneColor(style.gap), Qt::DashLine, style.gap == Tone::quiet ? dim : toneColor(style.gap)};
  }
  return {};
}

/// A fold looks like a stack of tiles. Returns its front, which is empty if there is room only for the edges.
QRectF paintLogStack(QPainter& painter, const QRectF& rect, const LogInk& ink, bool has_text) {
  constexpr double kSheet = 3;
  const QColor color = ink.edge.isValid() ? ink.edge : ink.fill;
  const int sheets = has_text ? (rect.width() < 44 ? 0 : 2) : std::min(12, static_cast<int>((rect.width() + 1) / kSheet));
  const double right = has_text ? rect.left() + sheets * kSheet : rect.right() + 1;
  for (int sheet = 1; sheet <= sheets; ++sheet) {
    const double inset = std::min(rect.height() / 4, std::round(rect.height() * 0.05 * sheet));
    painter.fillRect(QRectF(right - sheet * kSheet, rect.top() + inset, 2, rect.height() - 2 * inset), color);
  }
  return has_text ? rect.adjusted(sheets * kSheet, 0, 0, 0) : QRectF();
}

void paintLogTexts(QPainter& painter, const Fonts& fonts, const RecordBox& box, const QRectF& face, const LogInk& ink) {
  const double first = fonts.height(box.number_font) - 1;
  const double small = fonts.height(FontRole::mono_tiny) - 1;
  const double texts = first + (box.key.isEmpty() ? 0 : small) + (box.value.isEmpty() ? 0 : small);
  const double shape = box.acks ? std::clamp(face.height() - texts - 4, 0.0, 10.0 * fonts.scale()) : 0;
  double y = face.center().y() - (texts + (shape >= 4 ? shape + 1 : 0)) / 2 - 0.5;
  painter.setPen(ink.text);
  const auto put = [&](FontRole font, const QString& text, double height) {
    if (text.isEmpty()) return;
    fonts.draw(painter, font, {std::round(face.center().x() - fonts.width(font, text) / 2), std::round(y)}, text);
    y += height;
  };
  put(box.number_font, box.number, first);
  put(FontRole::mono_tiny, box.key, small);
  put(FontRole::mono_tiny, box.value, small);
  if (box.acks && shape >= 4)
    paintProducerSign(painter, box.producer, QRectF(face.center().x() - shape / 2, y + 2, shape, shape),
                      toneColor(acksTone(*box.acks)));
}

void paintTile(QPainter& painter, const Fonts& fonts, const RecordBox& box, const QRectF& rect, const LogInk& ink) {
  const bool is_stack = box.count > 1 && box.look != LogLook::missing && box.look != LogLook::deleted;
  const QRectF face = is_stack ? paintLogStack(painter, rect, ink, !box.number.isEmpty()) : rect;
  if (face.isEmpty()) return;
  const double edge = !ink.edge.isValid() ? 0 : face.height() >= 20 && ink.line == Qt::SolidLine ? 1.5 : 1;
  const QPen pen = edge > 0 ? QPen(ink.edge, edge, ink.line, Qt::FlatCap) : QPen(Qt::NoPen);
  paintBox(painter, shrunk(face, edge / 2), std::min(4.0, face.width() / 5), pen, ink.fill);
  if (box.look == LogLook::divergent)
    drawHatch(painter, face.adjusted(1, 1, -1, -1), withAlpha(ink.edge, box.number.isEmpty() ? 150 : 45), 5);
  if (!box.number.isEmpty()) {
    paintLogTexts(painter, fonts, box, face, ink);
  } else if (const double side = std::min({face.width() - 2, face.height() - 2, 13.0}); box.look == LogLook::deleted && side >= 7) {
    drawIcon(painter, Icon::scissors, QRectF(face.center() - QPointF(side, side) / 2, QSizeF(side, side)), ink.text);
  }
  if (box.look != LogLook::lost || box.count > 1) return;
  painter.setPen(QPen(withAlpha(toneColor(Tone::loss), 170), 1.3));
  painter.drawLine(QLineF(face.left() + 2, face.bottom() - 2, face.right() - 2, face.top() + 2));
}

}  // namespace

void paintProducerSign(QPainter& painter, ProducerIndex producer, const QRectF& box, const QColor& color) {
  if (producer.v < 0) return;
  const bool hollow = producer.v / 4 % 2 == 1;
  const QRectF r = hollow ? box.adjusted(0.5, 0.5, -0.5, -0.5) : box;
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setPen(hollow ? QPen(color, 1.2) : QPen(Qt::NoPen));
  painter.setBrush(hollow ? QBrush(Qt::NoBrush) : QBrush(color));
  const QPointF c = r.center();
  switch (producer.v % 4) {
    case 0:
      return painter.drawEllipse(r);
    case 1:
      return painter.drawRect(r.adjusted(0.4, 0.4, -0.4, -0.4));
    case 2:
      return painter.drawPolygon(QPolygonF({{c.x(), r.top()}, r.bottomRight(), r.bottomLeft()}));
    default:
      return painter.drawPolygon(QPolygonF({{c.x(), r.top()}, {r.right(), c.y()}, {c.x(), r.bottom()}, {r.left(), c.y()}}));
  }
}

void paintRecordBox(QPainter& painter, const Fonts& fonts, const RecordBox& box, const LogStyle& style) {
  const LogInk ink = logInkOf(box, style);
  // The replicas of a partition have the same tiles, frame after frame.
  PieceLook look(box.look, box.count > 1, box.number, box.key, box.value, fonts.font(box.number_font).pixelSize(), box.number_font);
  look.add(PieceLook(ink.fill.rgba(), ink.edge.rgba(), ink.text.rgba(), box.acks ? box.producer.v : -1,
                     box.acks.value_or(api::Acks::all))
               .sum());
  drawSprite(painter, box.rect, look, [&](QPainter& target, const QRectF& rect) { paintTile(target, fonts, box, rect, ink); });
}

void paintCoveringText(QPainter& painter, const Fonts& fonts, const TextBox& text, bool offline) {
  if (text.text.isEmpty()) return;
  painter.fillRect(text.rect.adjusted(-3, 1, 3, -1), toneColor(offline ? Tone::offline_fill : Tone::panel));
  paintText(painter, fonts, text);
}

void paintLog(QPainter& painter, const Fonts& fonts, const LogLayout& log, const LogStyle& style) {
  for (const auto* boxes : {&log.boxes, &log.empty_slots})
    for (const RecordBox& box : *boxes) paintRecordBox(painter, fonts, box, style);
  if (!log.brace.isEmpty()) painter.fillRect(log.brace, toneColor(Tone::loss));
}

}  // namespace hw::ui::canvas
