// Cells: one replica each, near enough to see its log.
#include <algorithm>
#include <cmath>

#include "ui/canvas/paint/icons.h"
#include "ui/canvas/paint/paint.h"
#include "ui/canvas/paint/sprite_cache.h"

namespace hw::ui::canvas {

namespace {

void paintFrame(QPainter& p, const CellLayout& c, const api::ReplicaView& r, Level level) {
  const double radius = level == Level::compact ? 4 : 7;
  QPen pen(toneColor(replicaTone(c.state)), 1.2);
  QColor fill = toneColor(Tone::panel);
  switch (c.state) {
    case ReplicaState::leader: pen.setWidthF(1.6); break;
    case ReplicaState::in_sync: pen = c.lagging ? QPen(toneColor(Tone::trouble), 2.4) : QPen(mix(toneColor(Tone::in_sync), toneColor(Tone::panel), 0.7), 1.2); break;
    case ReplicaState::out_of_sync: {
      pen.setWidthF(2.2);
      pen.setDashPattern({4, 2.5});
      fill = mix(toneColor(Tone::panel), toneColor(Tone::out_of_sync), 0.05);
      break;
    }
    case ReplicaState::unknown: pen.setDashPattern({1, 3}); break;
    case ReplicaState::offline: {
      pen.setColor(toneColor(Tone::quiet));
      pen.setDashPattern({3, 3});
      fill = toneColor(Tone::offline_fill);
      break;
    }
  }
  if (c.band_tone == Tone::loss) {
    pen = QPen(toneColor(Tone::loss), 2.6);
  } else if (r.adding || r.removing) {
    pen.setColor(toneColor(Tone::adding));
    pen.setDashPattern({1.5, 2});
  }
  const double in = pen.widthF() / 2;
  const QRectF band = c.band.translated(-c.rect.topLeft());
  const PieceLook look(c.state, r.adding || r.removing, level, pen.color().rgba(), fill.rgba(), bandColor(c.band_tone).rgba(), qRound(band.width()), qRound(band.height()));
  drawSprite(p, c.rect, look, [&](QPainter& painter, const QRectF& rect) {
    paintBox(painter, shrunk(rect, in), radius, pen, fill);
    if (band.isEmpty()) return;
    painter.save();
    painter.setClipRect(band.translated(rect.topLeft()), Qt::IntersectClip);
    paintBox(painter, shrunk(rect, in), radius, pen, bandColor(c.band_tone));
    painter.restore();
  });
}

void paintHighWatermark(QPainter& p, const CellLayout& c, Level level) {
  if (c.hw_x < 0 || (c.hw_x > c.gap_label.rect.left() && c.hw_x < c.gap_label.rect.right())) return;
  const double over = level == Level::compact ? 1 : 3;
  p.fillRect(QRectF(c.hw_x - 1, c.log.lane.top() - over + 1, 2, c.log.lane.height() + 2 * over - 1), toneColor(Tone::high_watermark));
}

}  // namespace

QColor bandColor(Tone tone) { return mix(toneColor(Tone::panel), toneColor(tone), tone == Tone::loss ? 1 : 0.16); }

void paintGroupMark(QPainter& p, const GroupMark& mark, double y) {
  const QColor color = toneColor(Tone::packet_consume);
  if (mark.group_offset >= 0) p.fillRect(QRectF(mark.group_offset - 1, y - 1, 2, 5), color);
  if (mark.position < 0) return;
  // Rows of pixels make a triangle without the cost of antialiasing.
  for (int row = 0; row < 4; ++row) p.fillRect(QRectF(mark.position - 1 - row, y + row, 2 + 2 * row, 1), color);
}

void paintCell(QPainter& p, const Fonts& f, const api::ReplicaView& r, const CellLayout& c, Level level) {
  paintFrame(p, c, r, level);
  const bool offline = c.state == ReplicaState::offline, troubled = explain::holds_up_commits(r.status()) || c.state == ReplicaState::out_of_sync;
  paintLog(p, f, c.log, c.details ? LogColors::by_epoch : LogColors::by_state, offline);
  paintGap(p, c.log.gap, troubled ? Tone::trouble : Tone::quiet, offline);
  paintHighWatermark(p, c, level);
  c.gap_label.tone == Tone::trouble ? paintCoveringText(p, f, c.gap_label, offline) : paintText(p, f, c.gap_label);
  if (level != Level::compact)
    for (const GroupMark& mark : c.groups) paintGroupMark(p, mark, c.log.lane.bottom());
  for (const Glyph& g : c.glyphs) drawIcon(p, g.icon, g.rect, toneColor(g.tone));
  paintTexts(p, f, c.texts);
}

}  // namespace hw::ui::canvas
