// Arrows between the client list and the map's tiles. They run in the gaps between the tiles, so they never cover a text. GUI
// thread.
#pragma once

#include <QWidget>
#include <vector>

#include "core/base/types.h"
#include "ui/theme/theme.h"

namespace hw::ui {

class LinkOverlay : public QWidget {
 public:
  /// Every place is in the coordinates of the parent, which the overlay covers.
  struct Link {
    BrokerId broker;
    bool writes = false;  // The arrow enters the tile at its top. Otherwise it leaves at the bottom and ends at the client.
    QPointF client;
    QRectF tile;
    Tone tone = Tone::link;
    bool operator==(const Link&) const = default;
  };
  struct Picture {
    std::vector<Link> links;
    std::vector<QRectF> faded;  // tiles and replicas that the client does not use
    QRect map;                  // where the tiles are visible
    QRect covered;              // what stays in front of the arrows
    bool operator==(const Picture&) const = default;
  };

  explicit LinkOverlay(QWidget* parent);
  void display(Picture picture);
  const Picture& picture() const { return picture_; }

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  Picture picture_;
};

}  // namespace hw::ui
