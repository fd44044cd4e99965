#include "ui/map/link_overlay.h"

#include <QPainter>
#include <algorithm>
#include <cmath>
#include <utility>

#include "ui/canvas/paint/paint.h"
#include "ui/shared/style.h"

namespace hw::ui {
namespace {

void paintClientLink(QPainter& painter, const LinkOverlay::Link& link, const QRect& map) {
  const double trunk = map.left() - scaled(link.writes ? 3 : 8);
  const double edge = std::round(link.writes ? link.tile.top() : link.tile.bottom());
  const double lane = edge + (link.writes ? -3 : 2);
  const double x = std::round(link.tile.left() + std::min<double>(link.tile.width() / 2, scaled(30)));
  // A tile that is scrolled out of view has no arrow.
  if (x < map.left() || x > map.right() || edge < map.top() || edge > map.bottom() + 1) return;
  const QColor color = canvas::toneColor(link.tone);
  painter.setPen(QPen(color, 2, Qt::SolidLine, Qt::FlatCap, Qt::RoundJoin));
  painter.drawPolyline(QPolygonF{link.client, {trunk, link.client.y()}, {trunk, lane}, {x, lane}});
  painter.setPen(Qt::NoPen);
  painter.setBrush(color);
  if (link.writes) {
    painter.drawPolygon(QPolygonF{{x - 6, lane - 1}, {x + 6, lane - 1}, {x, lane + 8}});
  } else {
    painter.drawEllipse(QPointF(x, edge + 1), 3.5, 3.5);
    painter.drawPolygon(QPolygonF{link.client + QPointF(-6, 0), link.client + QPointF(3, -5), link.client + QPointF(3, 5)});
  }
}

}  // namespace

LinkOverlay::LinkOverlay(QWidget* parent) : QWidget(parent) {
  setAttribute(Qt::WA_TransparentForMouseEvents);
  hide();
}

void LinkOverlay::display(Picture picture) {
  if (picture == picture_) return;
  picture_ = std::move(picture);
  setGeometry(parentWidget()->rect());
  setVisible(!picture_.links.empty());
  raise();
  update();
}

void LinkOverlay::paintEvent(QPaintEvent* /*event*/) {
  QPainter painter(this);
  painter.setClipRect(picture_.map);
  const QColor veil = canvas::withAlpha(canvas::toneColor(Tone::panel), 160);
  for (const QRectF& tile : picture_.faded) painter.fillRect(tile, veil);
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setClipRegion(QRegion(rect()).subtracted(picture_.covered));
  for (const Link& link : picture_.links) paintClientLink(painter, link, picture_.map);
}

}  // namespace hw::ui
