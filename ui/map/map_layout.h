// Where tiles and marks stand. Pure geometry from a Census and a view. GUI thread (asks for widths of texts).
#pragma once

#include <QPointF>
#include <QRectF>
#include <vector>

#include "ui/canvas/layout/fonts.h"
#include "ui/map/census.h"

namespace hw::ui::map {

struct MapView {
  QSizeF size;           // of the widget
  double zoom = 1;       // 1: the whole cluster
  QPointF scroll;        // of what is larger than the widget
};

/// What stands for a replica: a part of a band where there are more than pixels; a small square; a chip with its name; the matrix's cell with its
/// records, under its name.
enum class MarkLook { bands, squares, chips, cells };

struct TileBox {
  std::int32_t broker = 0;  // place in Snapshot::brokers
  QRectF rect, head, body;  // no head: too low for one
  bool worded = false;      // The head has room for "Broker 17" and "102 leaders".
  MarkLook look = MarkLook::squares;
  QSizeF mark;              // with the gap behind it
  int columns = 1;
  QRectF markRect(std::size_t index) const;
};

struct RackBox {
  std::size_t rack = 0;     // place in Census::racks
  QRectF head;
};

struct MapLayout {
  MapView view;             // scrolled no further than there is something
  QSizeF content;
  std::vector<TileBox> tiles;
  std::vector<RackBox> racks;

  const TileBox* tileAt(QPointF at) const;
  /// The mark at that place of the tile, or -1.
  int markAt(const TileBox& tile, QPointF at, std::size_t marks) const;
};

MapLayout layoutMap(const Census& census, MapView view, const canvas::Fonts& fonts);

}  // namespace hw::ui::map
