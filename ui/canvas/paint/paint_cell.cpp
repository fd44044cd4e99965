// Cells: one replica each, near enough to see its log.
#include <algorithm>
#include <cmath>

#include "ui/canvas/paint/icons.h"
#include "ui/canvas/paint/paint.h"
#include "ui/canvas/paint/sprite_cache.h"

namespace hw::ui::canvas {

namespace {

void paintFrame(QPainter& p, const CellLayout& c, const api::ReplicaView& r, Level level) {
  QPen pen(toneColor(Tone::panel_border), 1);
  if (c.state == ReplicaState::leader) pen = QPen(toneColor(Tone::leader), 1.8);
  if (c.lagging) pen = QPen(toneColor(Tone::trouble), 1.8);
  if (c.state == ReplicaState::out_of_sync) pen = dashedPen(toneColor(Tone::out_of_sync), 1.8, {4, 2.5});
  if (c.state == ReplicaState::unknown) pen = dashedPen(toneColor(Tone::quiet), 1.2, {1, 3});
  if (c.ground == CellGround::unreachable_leader) {
    pen = QPen(toneColor(Tone::loss), 2.6);
  } else if (r.adding || r.removing) {
    pen = dashedPen(toneColor(Tone::adding), 1.8, {1.5, 2});
  }
  const QColor fill = groundColor(c.ground);
  const PieceLook look(c.state, r.adding || r.removing, level, pen.color().rgba(), fill.rgba());
  drawSprite(p, c.rect, look, [&](QPainter& painter, const QRectF& rect) {
    paintBox(painter, shrunk(rect, pen.widthF() / 2), level == Level::compact ? 5 : 8, pen, fill);
  });
}

void paintHighWatermark(QPainter& p, const CellLayout& c) {
  if (c.hw_x < 0) return;
  const QRectF lane = c.log.lane;
  const double over = std::clamp(c.rect.bottom() - lane.bottom() - 2, 1.0, 5.0), above = c.role.bottom() <= lane.top() ? 1 : over;
  p.fillRect(QRectF(c.hw_x - 1.5, lane.top() - above, 2, lane.height() + above + over).toRect(), toneColor(Tone::high_watermark));
}

}  // namespace

QColor groundColor(CellGround ground) {
  switch (ground) {
    case CellGround::leader: return mix(toneColor(Tone::panel), toneColor(Tone::leader), 0.12);
    case CellGround::unreachable_leader: return toneColor(Tone::loss_fill);
    case CellGround::trouble: return mix(toneColor(Tone::panel), toneColor(Tone::trouble), 0.06);
    case CellGround::offline: return toneColor(Tone::offline_fill);
    case CellGround::plain: break;
  }
  return toneColor(Tone::panel);
}

void paintGlyphs(QPainter& p, const std::vector<Glyph>& glyphs) {
  for (const Glyph& g : glyphs) drawIcon(p, g.icon, g.rect, toneColor(g.tone));
}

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
  paintLog(p, f, c.log, {offline, c.details, troubled ? Tone::trouble : Tone::quiet});
  paintHighWatermark(p, c);
  if (level != Level::compact)
    for (const GroupMark& mark : c.groups) paintGroupMark(p, mark, c.log.lane.bottom());
  paintGlyphs(p, c.glyphs);
  paintTexts(p, f, c.texts);
}

}  // namespace hw::ui::canvas
