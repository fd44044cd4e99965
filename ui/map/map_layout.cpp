#include "ui/map/map_layout.h"

#include <algorithm>
#include <cmath>

#include "core/base/search.h"

namespace hw::ui::map {
namespace {

constexpr double kGap = 4;          // between tiles
constexpr double kTall = 0.5;       // a tile is best twice as high as wide
constexpr double kLeastMark = 2.4;  // smaller squares are not seen one by one
constexpr double kMostMark = 24;

struct Grid {
  int columns = 1;
  double w = 0, h = 0;  // of a tile
};

int linesOf(const Census& c, int columns) {
  int lines = 0;
  for (const Rack& rack : c.racks) lines += (static_cast<int>(rack.brokers.size()) + columns - 1) / columns;
  return lines;
}

/// The largest tiles with which all racks fit.
Grid gridOf(const Census& c, QSizeF room, double rack_head) {
  int most = 1;
  for (const Rack& rack : c.racks) most = std::max(most, static_cast<int>(rack.brokers.size()));
  Grid best;
  double best_score = -1;
  for (int columns = 1; columns <= most; ++columns) {
    const int lines = std::max(1, linesOf(c, columns));
    const double w = room.width() / columns - kGap;
    const double h = (room.height() - rack_head * static_cast<double>(c.racks.size())) / lines - kGap;
    const double score = std::min(w / kTall, h);
    if (w < 3 || h < 3 || score <= best_score) continue;
    best_score = score;
    best = {columns, w, h};
  }
  if (best_score < 0) best = {most, std::max(3.0, room.width() / most - 1), 3};
  return best;
}

/// The widths that texts need. They are the same for all tiles, so that all look alike.
struct TextWidths {
  double worded = 0;  // of a head with "Broker 17" and "102 leaders"
  double count = 0;   // of a leader count with its crown
  double chip = 0;
};

TextWidths textWidthsOf(const Census& c, const canvas::Fonts& f) {
  using canvas::CanvasText;
  using canvas::FontRole;
  const double name = std::min(f.width(FontRole::small_bold, QString::fromStdString(c.longest_name)), f.width(FontRole::small_bold, QStringLiteral("partition-000")));
  return {.worded = f.width(FontRole::small_bold, CanvasText::tr("Broker %1").arg(c.largest_id)) +
                    f.width(FontRole::small, CanvasText::tr("%n leader(s)", nullptr, std::max(10, c.most_leads))) + 20,
          .count = f.width(FontRole::mono_tiny, QString::number(c.most_leads)) + 11,
          .chip = name + f.height(FontRole::small) + 8};
}

void fillTile(TileBox& t, std::size_t marks, const TextWidths& widths, const canvas::Fonts& f) {
  using canvas::FontRole;
  const double line = f.height(FontRole::small), n = static_cast<double>(std::max<std::size_t>(1, marks));
  if (t.rect.height() >= 2.2 * line && t.rect.width() >= f.width(FontRole::small_bold, QStringLiteral("000")))
    t.head = QRectF(t.rect.left(), t.rect.top(), t.rect.width(), line + 4);
  t.worded = t.rect.width() >= widths.worded;
  // A narrow tile has no room for its leader count beside its id.
  if (!t.head.isEmpty() && t.rect.height() >= 4 * line && !t.worded && t.rect.width() >= widths.count) t.head.setHeight(t.head.height() + f.height(FontRole::mono_tiny));
  t.body = t.rect.adjusted(2, t.head.height() + 1, -2, -2);
  // Marks with names, if all have room. There are as few columns as there is height for: longer names are whole.
  const auto arrange = [&](MarkLook look, double wide, double high, double stretch) {
    const int across = static_cast<int>(t.body.width() / wide);
    if (across < 1 || std::ceil(n / across) * high > t.body.height()) return false;
    t.look = look;
    t.columns = std::max(1, static_cast<int>(std::ceil(n / std::floor(t.body.height() / high))));
    t.mark = QSizeF(t.body.width() / t.columns, std::min(t.body.height() / std::ceil(n / t.columns), high * stretch));
    return true;
  };
  if (arrange(MarkLook::cells, 150 * f.scale(), line + 48 * f.scale(), 1.3) || arrange(MarkLook::chips, widths.chip, line + 2, 1.8)) return;
  double side = std::min(kMostMark, std::sqrt(std::max(0.1, t.body.width() * t.body.height() / n)));
  const auto fit = [&](double w) { return std::floor(t.body.width() / w) * std::floor(t.body.height() / w) >= n; };
  // Whole pixels, if they can be: else squares would look like stripes.
  if (const double whole = std::floor(side); whole >= 3 && (fit(whole) || fit(whole - 1))) side = fit(whole) ? whole : whole - 1;
  while (side > kLeastMark && !fit(side)) side -= 0.1;
  t.look = side > kLeastMark ? MarkLook::squares : MarkLook::bands;
  t.columns = std::max(1, static_cast<int>(t.body.width() / side));
  t.mark = QSizeF(side, side);
  t.body.moveLeft(std::round(t.body.left()));
  t.body.moveTop(std::round(t.body.top()));
}

}  // namespace

QRectF TileBox::markRect(std::size_t index) const {
  if (look == MarkLook::bands) return QRectF(body.left(), body.top(), body.width(), 3);
  const auto column = static_cast<double>(index % static_cast<std::size_t>(columns)), row = static_cast<double>(index / static_cast<std::size_t>(columns));
  const double gap = look >= MarkLook::chips ? 2 : mark.height() >= 4 ? 1 : 0;
  return {body.left() + column * mark.width(), body.top() + row * mark.height(), mark.width() - gap, mark.height() - gap};
}

const TileBox* MapLayout::tileAt(QPointF at) const {
  return first_where(tiles, [at](const TileBox& t) { return t.rect.contains(at); });
}

int MapLayout::markAt(const TileBox& t, QPointF at, std::size_t marks) const {
  if (t.look == MarkLook::bands || !t.body.contains(at)) return -1;
  const auto column = static_cast<int>((at.x() - t.body.left()) / t.mark.width()), row = static_cast<int>((at.y() - t.body.top()) / t.mark.height());
  const int index = row * t.columns + column;
  return column < t.columns && index < static_cast<int>(marks) ? index : -1;
}

MapLayout layoutMap(const Census& c, MapView view, const canvas::Fonts& f) {
  MapLayout out;
  view.zoom = std::clamp(view.zoom, 1.0, 40.0);
  out.content = view.size * view.zoom;
  view.scroll.setX(std::clamp(view.scroll.x(), 0.0, out.content.width() - view.size.width()));
  view.scroll.setY(std::clamp(view.scroll.y(), 0.0, out.content.height() - view.size.height()));
  out.view = view;
  const double rack_head = view.size.height() > 120 ? std::ceil(f.height(canvas::FontRole::small)) + 7 : 0;
  const TextWidths widths = textWidthsOf(c, f);
  // As many columns as when all is in sight: nothing jumps while one zooms.
  Grid grid = gridOf(c, view.size, rack_head);
  grid.w = out.content.width() / grid.columns - kGap;
  grid.h = (out.content.height() - rack_head * static_cast<double>(c.racks.size())) / std::max(1, linesOf(c, grid.columns)) - kGap;
  grid = {grid.columns, std::max(3.0, grid.w), std::max(3.0, grid.h)};
  double y = -view.scroll.y();
  for (std::size_t r = 0; r < c.racks.size(); ++r) {
    const Rack& rack = c.racks[r];
    out.racks.push_back({r, QRectF(0, y, view.size.width(), rack_head)});
    y += rack_head;
    for (std::size_t i = 0; i < rack.brokers.size(); ++i) {
      const auto column = static_cast<double>(i % static_cast<std::size_t>(grid.columns)), line = static_cast<double>(i / static_cast<std::size_t>(grid.columns));
      TileBox t;
      t.broker = rack.brokers[i];
      t.rect = QRectF(column * (grid.w + kGap) - view.scroll.x(), y + line * (grid.h + kGap), grid.w, grid.h);
      fillTile(t, c.tiles[static_cast<std::size_t>(t.broker)].size(), widths, f);
      out.tiles.push_back(t);
    }
    y += std::ceil(static_cast<double>(rack.brokers.size()) / grid.columns) * (grid.h + kGap);
  }
  return out;
}

}  // namespace hw::ui::map
