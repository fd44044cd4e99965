// A replica's log: single records, folds, and the gap for what the replica lacks.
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

bool showsAcks(const RecordBox& box, LogColors colors) { return colors == LogColors::by_acks && box.producer.v >= 0; }

QColor ownColorOf(const RecordBox& box, LogColors colors) {
  return toneColor(showsAcks(box, colors) ? acksTone(box.acks) : Tone::high_watermark);
}

LogInk committedInk(const RecordBox& box, LogColors colors, bool offline) {
  const bool of_producer = showsAcks(box, colors);
  // Nobody can read a dead broker's records, but they are there.
  if (offline) {
    const QColor base = of_producer ? ownColorOf(box, colors) : toneColor(Tone::quiet);
    return {mix(toneColor(Tone::offline_fill), base, of_producer ? 0.3 : 0.45), {}, Qt::SolidLine, toneColor(Tone::text)};
  }
  if (of_producer) return {ownColorOf(box, colors), {}, Qt::SolidLine, toneColor(Tone::text_on_accent)};
  const QColor fill =
      colors == LogColors::by_epoch ? Theme::instance().epochColor(std::max(0, box.epoch)) : toneColor(Tone::committed);
  return {fill, {}, Qt::SolidLine, toneColor(Tone::text)};
}

LogInk logInkOf(const RecordBox& box, LogColors colors, bool offline) {
  const QColor panel = toneColor(offline ? Tone::offline_fill : Tone::panel);
  const QColor own = ownColorOf(box, colors);
  const QColor dim = toneColor(Tone::text_dim);
  switch (box.look) {
    case LogLook::committed:
      return committedInk(box, colors, offline);
    case LogLook::uncommitted:
      return {panel, own, Qt::SolidLine, own};
    case LogLook::unknown:
      return {toneColor(Tone::raised), toneColor(Tone::quiet), Qt::SolidLine, dim};
    case LogLook::alone:
      // Dashes would blur a small box, so the matrix uses a red outline.
      if (colors != LogColors::by_acks)
        return {box.committed ? committedInk(box, colors, offline).fill : panel, toneColor(Tone::loss), Qt::SolidLine,
                toneColor(Tone::text)};
      return {box.committed ? mix(panel, own, 0.22) : panel, own, Qt::DashLine, box.committed ? toneColor(Tone::text) : own};
    case LogLook::divergent:
      return {toneColor(Tone::loss_fill), toneColor(Tone::divergent), Qt::SolidLine, toneColor(Tone::divergent)};
    case LogLook::deleted:
    case LogLook::compacted:
      return {panel, toneColor(Tone::quiet), Qt::DotLine, dim};
    case LogLook::lost:
      return {toneColor(Tone::loss_fill), toneColor(Tone::loss), Qt::DotLine, own};
    case LogLook::again:
      return {panel, own, Qt::DotLine, own};
  }
  return {};
}

/// Small boxes are many and change with every record, so they are painted without antialiasing.
void paintLogShape(QPainter& painter, const QRectF& rect, const LogInk& ink) {
  const bool large = rect.height() >= 24 && rect.width() >= 16;
  painter.setRenderHint(QPainter::Antialiasing, large);
  if (large) {
    const double inset = ink.edge.isValid() ? 0.75 : 0;
    const PieceLook look(ink.fill.rgba(), ink.edge.rgba(), inset, ink.line);
    return drawSprite(painter, rect, look, [&](QPainter& target, const QRectF& box) {
      paintBox(target, shrunk(box, inset), 4, ink.edge.isValid() ? QPen(ink.edge, 1.5, ink.line, Qt::FlatCap) : QPen(Qt::NoPen),
               ink.fill);
    });
  }
  painter.fillRect(rect, ink.fill);
  if (!ink.edge.isValid()) return;
  painter.setPen(QPen(ink.edge, 1, ink.line == Qt::DashLine ? Qt::DotLine : ink.line));
  painter.setBrush(Qt::NoBrush);
  painter.drawRect(rect.adjusted(0, 0, -1, -1));
}

/// A fold looks like a stack of records seen from the front. Returns the front.
QRectF paintLogStack(QPainter& painter, const QRectF& rect, const LogInk& ink) {
  constexpr double kSheet = 2;
  if (rect.width() < 16) return rect;
  const QColor color = ink.edge.isValid() ? ink.edge : ink.fill;
  for (const double sheet : {1.0, 2.0}) {
    const double inset = std::min(rect.height() / 6, rect.height() >= 24 ? 3.0 : 1.0) * (3 - sheet);
    painter.fillRect(QRectF(rect.right() - sheet * kSheet + 1, rect.top() + inset, 1, rect.height() - 2 * inset), color);
  }
  return rect.adjusted(0, 0, -2 * kSheet, 0);
}

/// The break of an axis. It shows that the width of a fold says nothing about its size.
void paintFoldBreak(QPainter& painter, const QRectF& fold, bool offline) {
  if (fold.width() < 9) return;
  const QRectF place(std::round(fold.center().x()) - 4, fold.top(), 8, fold.height());
  const QColor ground = toneColor(offline ? Tone::offline_fill : Tone::panel);
  drawSprite(painter, place, PieceLook(ground.rgba()), [&ground](QPainter& target, const QRectF& box) {
    target.setRenderHint(QPainter::Antialiasing);
    target.setPen(QPen(ground, 1.8, Qt::SolidLine, Qt::FlatCap));
    const double third = box.height() / 3;
    target.drawPolyline(QPolygonF({{box.right() - 2, box.top()},
                                   {box.left() + 2, box.top() + third},
                                   {box.right() - 2, box.bottom() - third},
                                   {box.left() + 2, box.bottom()}}));
  });
}

void paintLogTexts(QPainter& painter, const Fonts& fonts, const RecordBox& box, const QRectF& face, const LogInk& ink,
                   bool with_shape) {
  const double first = fonts.height(box.number_font) - 1;
  const double small = fonts.height(FontRole::mono_tiny) - 1;
  const double texts = first + (box.key.isEmpty() ? 0 : small) + (box.value.isEmpty() ? 0 : small);
  const double shape = with_shape ? std::clamp(face.height() - texts - 4, 0.0, 7.0 * fonts.scale()) : 0;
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
  if (shape >= 4) paintProducerSign(painter, box.producer, QRectF(face.center().x() - shape / 2, y + 2, shape, shape), ink.text);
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

void paintRecordBox(QPainter& painter, const Fonts& fonts, const RecordBox& box, LogColors colors, bool offline) {
  const LogInk ink = logInkOf(box, colors, offline);
  const QRectF face = box.count > 1 && colors != LogColors::by_state ? paintLogStack(painter, box.rect, ink) : box.rect;
  paintLogShape(painter, face, ink);
  if (box.count > 1 && colors == LogColors::by_state && !ink.edge.isValid()) paintFoldBreak(painter, face, offline);
  if (box.look == LogLook::divergent)
    drawHatch(painter, face.adjusted(1, 1, -1, -1), withAlpha(ink.edge, box.number.isEmpty() ? 150 : 45), 5);
  if (!box.number.isEmpty()) {
    paintLogTexts(painter, fonts, box, face, ink, showsAcks(box, colors));
  } else if (const double side = std::min({face.width() - 2, face.height() - 2, 13.0}); box.look == LogLook::deleted && side >= 7) {
    drawIcon(painter, Icon::scissors, QRectF(face.center() - QPointF(side, side) / 2, QSizeF(side, side)), ink.text);
  }
  if (box.look != LogLook::lost || box.count > 1) return;
  painter.setPen(QPen(withAlpha(toneColor(Tone::loss), 170), 1.3));
  painter.drawLine(QLineF(face.left() + 2, face.bottom() - 2, face.right() - 2, face.top() + 2));
}

void paintGap(QPainter& painter, const QRectF& gap, Tone tone, bool offline) {
  if (gap.isEmpty()) return;
  const QColor color = toneColor(tone);
  const QColor ground = mix(toneColor(offline ? Tone::offline_fill : Tone::panel), color, 0.07);
  paintLogShape(painter, gap, {ground, withAlpha(color, 190), Qt::DashLine, {}});
  painter.setRenderHint(QPainter::Antialiasing, gap.height() >= 24);
  drawHatch(painter, gap.adjusted(1.5, 1.5, -1.5, -1.5), withAlpha(color, 70), 8);
}

void paintCoveringText(QPainter& painter, const Fonts& fonts, const TextBox& text, bool offline) {
  if (text.text.isEmpty()) return;
  painter.fillRect(text.rect.adjusted(-3, 1, 3, -1), toneColor(offline ? Tone::offline_fill : Tone::panel));
  paintText(painter, fonts, text);
}

void paintLog(QPainter& painter, const Fonts& fonts, const LogLayout& log, LogColors colors, bool offline) {
  for (const RecordBox& box : log.boxes) paintRecordBox(painter, fonts, box, colors, offline);
  if (!log.brace.isEmpty()) painter.fillRect(log.brace, toneColor(Tone::loss));
}

void paintReplicaChip(QPainter& painter, const ReplicaChip& chip) {
  using Role = ReplicaChip::Role;
  if (chip.role == Role::more) return;
  QPen pen(toneColor(Tone::quiet), 1, Qt::DotLine);
  QColor fill = toneColor(Tone::panel);
  if (chip.role == Role::leader || chip.role == Role::unreachable_leader) {
    fill = toneColor(chip.role == Role::leader ? Tone::leader : Tone::loss);
    pen = QPen(fill, 1);
  } else if (chip.role == Role::in_isr || chip.role == Role::holds_up_isr) {
    pen = QPen(toneColor(chip.role == Role::in_isr ? Tone::in_sync : Tone::trouble), 1.2);
    fill = mix(fill, pen.color(), chip.role == Role::in_isr ? 0.18 : 0.3);
  } else if (chip.role == Role::out_of_isr) {
    pen = dashedPen(toneColor(Tone::out_of_sync), 1.2, {2, 2.2});
  }
  paintBox(painter, shrunk(chip.rect, 0.6), chip.rect.height() / 2, pen, fill);
}

}  // namespace hw::ui::canvas
