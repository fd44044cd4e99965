// One partition, record by record. Who wrote a record is told by colour and by a sign of its own; what became of it by its edge.
#include <algorithm>
#include <cmath>

#include "ui/canvas/layout/records_layout.h"
#include "ui/canvas/layout/records_words.h"
#include "ui/canvas/paint/icons.h"
#include "ui/canvas/paint/paint.h"

namespace hw::ui::canvas {

namespace {

using Look = RecordBox::Look;

QColor producerColor(ProducerIndex producer) { return Theme::instance().clientColor(producer.v); }

/// Four shapes, full and then hollow.
void paintProducerSign(QPainter& p, ProducerIndex producer, const QRectF& box, const QColor& color) {
  if (producer.v < 0) return;
  const bool hollow = producer.v / 4 % 2 == 1;
  const QRectF r = hollow ? box.adjusted(0.5, 0.5, -0.5, -0.5) : box;
  p.setRenderHint(QPainter::Antialiasing);
  p.setPen(hollow ? QPen(color, 1.2) : QPen(Qt::NoPen));
  p.setBrush(hollow ? QBrush(Qt::NoBrush) : QBrush(color));
  switch (producer.v % 4) {
    case 0: p.drawEllipse(r); break;
    case 1: p.drawRect(r.adjusted(0.4, 0.4, -0.4, -0.4)); break;
    case 2: p.drawPolygon(QPolygonF({{r.center().x(), r.top()}, r.bottomRight(), r.bottomLeft()})); break;
    default: p.drawPolygon(QPolygonF({{r.center().x(), r.top()}, {r.right(), r.center().y()}, {r.center().x(), r.bottom()}, {r.left(), r.center().y()}}));
  }
}

struct BoxInk {
  QColor fill, edge, text;
  QPen pen{Qt::NoPen};
};

BoxInk inkOfBox(const RecordBox& b, bool offline) {
  const QColor panel = toneColor(offline ? Tone::offline_fill : Tone::panel), color = producerColor(b.producer);
  BoxInk ink{panel, color, color};
  switch (b.look) {
    case Look::committed:
      // Nobody can read what lies on a dead broker: its records are there, and pale.
      ink.fill = offline ? mix(color, panel, 0.74) : b.producer.v < 0 ? mix(color, panel, 0.55) : color;
      ink.text = toneColor(offline ? Tone::offline : b.producer.v < 0 ? Tone::text : Tone::text_on_accent);
      break;
    case Look::uncommitted: ink.pen = QPen(color, 1.6); break;
    case Look::alone:
      if (b.committed) ink.fill = mix(color, panel, 0.74);
      ink.pen = QPen(color, 2);
      ink.pen.setDashPattern({2.2, 1.6});
      break;
    case Look::lost:
      ink.fill = toneColor(Tone::loss_fill);
      ink.pen = QPen(toneColor(Tone::loss), 1.2, Qt::DotLine);
      break;
    case Look::again: ink.pen = QPen(color, 1.2, Qt::DotLine); break;
    case Look::compacted:
      ink.edge = ink.text = toneColor(Tone::text_dim);
      ink.pen = QPen(toneColor(Tone::panel_border), 1.2, Qt::DotLine);
      break;
  }
  return ink;
}

void paintRecordBox(QPainter& p, const Fonts& f, const RecordBox& b, bool offline) {
  const BoxInk ink = inkOfBox(b, offline);
  const bool small = b.rect.width() < 12;
  p.setRenderHint(QPainter::Antialiasing, !small);
  if (small) {
    p.fillRect(b.rect, ink.fill);
    p.setPen(QPen(ink.edge, 1, ink.pen.style() == Qt::NoPen ? Qt::SolidLine : Qt::DotLine));
    p.setBrush(Qt::NoBrush);
    if (b.look != Look::committed) p.drawRect(b.rect.adjusted(0.5, 0.5, -0.5, -0.5));
    return;
  }
  const double in = ink.pen.style() == Qt::NoPen ? 0 : ink.pen.widthF() / 2;
  p.setPen(ink.pen);
  p.setBrush(ink.fill);
  p.drawRoundedRect(b.rect.adjusted(in, in, -in, -in), 3.5, 3.5);
  const double line = f.height(FontRole::mono_tiny), sign = std::min(6.0, b.rect.height() - line - 2);
  const bool signs = sign >= 4 && !b.number.isEmpty();
  const double top = b.rect.center().y() - (line + (!b.key.isEmpty() ? line - 2 : signs ? sign : 0)) / 2;
  if (!b.number.isEmpty()) {
    p.setPen(ink.text);
    f.draw(p, FontRole::mono_tiny, {b.rect.center().x() - f.width(FontRole::mono_tiny, b.number) / 2, top}, b.number);
  }
  if (signs && b.key.isEmpty()) paintProducerSign(p, b.producer, QRectF(b.rect.center().x() - sign / 2, top + line - 1.5, sign, sign), ink.text);
  if (!b.key.isEmpty()) {
    p.setPen(ink.text);
    f.draw(p, FontRole::mono_tiny, {b.rect.center().x() - f.width(FontRole::mono_tiny, b.key) / 2, top + line - 2}, b.key);
  }
  if (b.look != Look::lost) return;
  p.setPen(QPen(withAlpha(toneColor(Tone::loss), 170), 1.3));
  p.drawLine(QLineF(b.rect.left() + 3, b.rect.bottom() - 3, b.rect.right() - 3, b.rect.top() + 3));
}

void paintRecordsBar(QPainter& p, const RecordsBar& b, bool offline) {
  p.setRenderHint(QPainter::Antialiasing, false);
  const QColor epoch = Theme::instance().epochColor(std::max(0, b.epoch));
  p.fillRect(b.rect, b.alone ? toneColor(Tone::loss_fill) : offline ? mix(epoch, toneColor(Tone::offline_fill), 0.6) : epoch);
  if (!b.alone) return;
  drawHatch(p, b.rect, withAlpha(toneColor(Tone::divergent), 150), 6);
  p.setPen(QPen(toneColor(Tone::divergent), 1));
  p.setBrush(Qt::NoBrush);
  p.drawRect(b.rect.adjusted(0.5, 0.5, -0.5, -0.5));
}

void paintRecordsFrame(QPainter& p, const RecordsRow& r, bool chosen) {
  QPen pen(toneColor(r.leader && !r.offline ? Tone::leader : Tone::panel_border), r.leader && !r.offline ? 2.2 : 1.2);
  if (r.offline) {
    pen = QPen(toneColor(Tone::quiet), 1.4);
    pen.setDashPattern({4, 3});
  } else if (r.tone == Tone::out_of_sync) {
    pen = QPen(toneColor(Tone::out_of_sync), 1.4);
    pen.setDashPattern({6, 2.5});
  }
  if (chosen) pen = QPen(toneColor(Tone::selection), 2.2);
  p.setRenderHint(QPainter::Antialiasing);
  p.setPen(pen);
  p.setBrush(toneColor(r.offline ? Tone::offline_fill : Tone::panel));
  p.drawRoundedRect(r.rect.adjusted(1, 1, -1, -1), 9, 9);
}

void paintRecordsMarks(QPainter& p, const RecordsRow& r) {
  p.setRenderHint(QPainter::Antialiasing);
  for (const double x : r.epochs) {
    p.setPen(QPen(toneColor(Tone::text_dim), 1.2, Qt::DotLine));
    p.drawLine(QLineF(x, r.lane.top() - 5, x, r.lane.bottom() + 3));
  }
  if (r.hw_x >= 0) {
    const QColor color = withAlpha(toneColor(Tone::high_watermark), r.leader ? 255 : 150);
    p.fillRect(QRectF(r.hw_x - 1.2, r.lane.top() - 5, 2.4, r.lane.height() + 9), color);
    p.setPen(Qt::NoPen);
    p.setBrush(color);
    const double y = r.lane.bottom() + 4;
    p.drawPolygon(QPolygonF({{r.hw_x - 4.5, y + 1}, {r.hw_x + 4.5, y + 1}, {r.hw_x, y - 5}}));
  }
  if (r.brace.isEmpty()) return;
  p.setPen(QPen(toneColor(Tone::loss), 1.8));
  p.setBrush(Qt::NoBrush);
  p.drawPolyline(QPolygonF({r.brace.topLeft(), r.brace.bottomLeft(), r.brace.bottomRight(), r.brace.topRight()}));
}

void paintRecordsRow(QPainter& p, const Fonts& f, const Scene& s, const RecordsRow& r, const Control* hovered, const Control* pressed, bool chosen) {
  paintRecordsFrame(p, r, chosen);
  for (const RecordBox& b : r.boxes) paintRecordBox(p, f, b, r.offline && b.look == Look::committed);
  for (const RecordsBar& b : r.bars) paintRecordsBar(p, b, r.offline);
  paintRecordsMarks(p, r);
  drawIcon(p, r.icon, r.glyph, toneColor(r.tone));
  paintTexts(p, f, r.texts);
  const api::BrokerView* b = findBroker(*s.snapshot, r.broker);
  if (!b) return;
  for (const Control& button : brokerButtonControls(*b, r.buttons)) paintBrokerButton(p, f, button, hovered, pressed);
}

void paintReaders(QPainter& p, const Fonts& f, const RecordsLayout& l) {
  const QColor color = toneColor(Tone::packet_consume);
  for (const ReadingMark& m : l.marks) {
    const double y = l.readers.bottom() - 1, size = 5;
    p.setRenderHint(QPainter::Antialiasing);
    p.setPen(QPen(color, 1.4));
    p.setBrush(m.committed ? toneColor(Tone::window) : color);
    if (m.beyond != 0) p.drawPolygon(QPolygonF({{m.x, y - 2 * size}, {m.x + m.beyond * size * 1.3, y - size}, {m.x, y}}));
    else p.drawPolygon(QPolygonF({{m.x - size, y - 2 * size}, {m.x + size, y - 2 * size}, {m.x, y}}));
    if (!m.text.text.isEmpty()) paintText(p, f, m.text);
  }
}

void paintSharedBox(QPainter& p, const Fonts& f, const SharedBox& b) {
  const QColor color = toneColor(b.tone), panel = toneColor(Tone::window);
  const bool small = b.rect.width() < 12;
  p.setRenderHint(QPainter::Antialiasing, !small);
  p.setPen(b.full ? QPen(Qt::NoPen) : QPen(mix(panel, color, 0.6), 1));
  p.setBrush(b.full ? color : mix(panel, color, 0.12));
  if (small) p.drawRect(b.rect);
  else p.drawRoundedRect(b.rect.adjusted(0.5, 0.5, -0.5, -0.5), 3.5, 3.5);
  if (!b.sign.isEmpty()) drawIcon(p, b.icon, b.sign, b.full ? toneColor(Tone::text_on_accent) : color);
  if (!b.text.text.isEmpty()) paintText(p, f, b.text);
}

/// Its start offset is a line: what is left of it is done.
void paintShares(QPainter& p, const Fonts& f, const SharesRow& r, bool hot, bool chosen) {
  p.setRenderHint(QPainter::Antialiasing);
  p.setPen(chosen ? QPen(toneColor(Tone::selection), 2.2) : QPen(toneColor(hot ? Tone::accent : Tone::panel_border), 1));
  p.setBrush(Qt::NoBrush);
  p.drawRoundedRect(r.rect.adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);
  paintTexts(p, f, r.texts);
  for (const SharedBox& b : r.boxes) paintSharedBox(p, f, b);
  if (r.start_x >= 0) p.fillRect(QRectF(r.start_x - 1.2, r.lane.top() - 2, 2.4, r.lane.height() + 4), toneColor(Tone::packet_consume));
}

void paintGone(QPainter& p, const Fonts& f, const RecordsLayout& l, bool hot) {
  if (l.gone.isEmpty()) return;
  const Tone tone = l.loses ? Tone::loss : Tone::good;
  QPen pen(toneColor(tone), hot ? 2 : 1.3);
  pen.setDashPattern({2, 2.5});
  p.setRenderHint(QPainter::Antialiasing);
  p.setPen(pen);
  p.setBrush(l.loses ? mix(toneColor(Tone::panel), toneColor(Tone::loss_fill), 0.6) : mix(toneColor(Tone::panel), toneColor(Tone::good), 0.07));
  p.drawRoundedRect(l.gone.adjusted(1, 1, -1, -1), 9, 9);
  drawIcon(p, l.loses ? Icon::cross : Icon::tick, l.gone_glyph, toneColor(tone));
  for (const RecordBox& b : l.gone_boxes) paintRecordBox(p, f, b, false);
  paintTexts(p, f, l.gone_texts);
}

void paintRecordsHead(QPainter& p, const Fonts& f, const RecordsLayout& l, const Control* hovered) {
  const bool hot = hovered && hovered->kind == ControlKind::records_back;
  p.setRenderHint(QPainter::Antialiasing);
  p.setPen(QPen(toneColor(Tone::panel_border), 1));
  p.setBrush(toneColor(hot ? Tone::accent_soft : Tone::panel));
  p.drawRoundedRect(l.back.adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);
  drawIcon(p, Icon::arrow_left, l.back.adjusted(5, 5, -5, -5), toneColor(hot ? Tone::accent : Tone::text_dim));
  p.setPen(QPen(withAlpha(toneColor(l.isr_tone), 130), 1));
  p.setBrush(mix(toneColor(Tone::panel), toneColor(l.isr_tone), 0.08));
  p.drawRoundedRect(l.isr, l.isr.height() / 2, l.isr.height() / 2);
  paintTexts(p, f, l.texts);
}

}  // namespace

void paintRecords(QPainter& p, const Fonts& f, const Scene& s, const Control* hovered, const Control* pressed,
                  const std::function<bool(const Selection&)>& chosen) {
  const RecordsLayout& l = *s.records;
  const TopicPartition id = l.wanted.partition;
  paintRecordsHead(p, f, l, hovered);
  paintReaders(p, f, l);
  for (const SharesRow& r : l.shares) {
    const QString group = QString::fromStdString(s.snapshot->records->shares[static_cast<std::size_t>(r.index)].group);
    const bool hot = hovered && hovered->kind == ControlKind::records_shares && hovered->target.group == group;
    paintShares(p, f, r, hot, chosen(Selection::ofGroup(group)));
  }
  for (const RecordsRow& r : l.rows) {
    paintRecordsRow(p, f, s, r, hovered, pressed, chosen(Selection::ofReplica(id, r.broker)));
    for (const RecordBox& b : r.boxes) {
      if (!chosen(Selection::ofRecord(id, r.broker, Offset{b.offset}))) continue;
      p.setRenderHint(QPainter::Antialiasing);
      p.setPen(QPen(toneColor(Tone::selection), 2.4));
      p.setBrush(Qt::NoBrush);
      p.drawRoundedRect(b.rect.adjusted(-2, -2, 2, 2), 5, 5);
    }
  }
  paintGone(p, f, l, hovered && hovered->kind == ControlKind::records_gone);
}

void paintRecordTerm(QPainter& p, const Fonts& f, const LegendEntry& e) {
  if (e.term == Term::producer) return paintProducerSign(p, e.producer, e.sign.adjusted(0.5, 1, -0.5, -1), producerColor(e.producer));
  if (const auto state = sharedOf(e.term)) return paintSharedBox(p, f, sharedSign(*state, e.sign.adjusted(0, -1, 0, 1)));
  const Look look = e.term == Term::record_committed   ? Look::committed
                    : e.term == Term::record_alone     ? Look::alone
                    : e.term == Term::record_compacted ? Look::compacted
                                                       : Look::uncommitted;
  paintRecordBox(p, f, {e.sign.adjusted(0, -0.5, 0, 0.5), 0, -1, ProducerIndex{-1}, look, {}}, false);
}

}  // namespace hw::ui::canvas
