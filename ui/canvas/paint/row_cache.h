// The picture of columns and cells, kept between frames: only rows that changed are painted again. GUI thread.
#pragma once

#include <QImage>
#include <functional>
#include <vector>

#include "ui/canvas/layout/cell_layout.h"
#include "ui/canvas/layout/scene.h"

namespace hw::ui::canvas {

/// What lies under the cells and is kept with them: links, the legend.
struct Underlay {
  std::uint64_t key = 0;  // another key: everything is painted again
  std::function<void(QPainter& painter)> paint = [](QPainter&) {};
};

/// A broker's column, head and cells.
QRectF panelRect(const Scene& s, int column);
/// What a row shows, as two hashes. If only `logs` differs, the change lies within scaleRect().
struct RowLook {
  std::uint64_t states = 0, logs = 0;
  bool operator==(const RowLook&) const = default;
};
RowLook lookOfRow(const Scene& s, int row);
/// The part of a row that holds the logs and the labels of their offsets.
QRectF scaleRect(const Scene& s, const Fonts& f, int row);
/// Background, column panels, links.
void paintGround(QPainter& p, const Scene& s, const Selection& selection, const Underlay& underlay);
/// The cells of these rows.
void paintCells(QPainter& p, const Fonts& f, const Scene& s, int first_row, int end_row);

class RowCache {
 public:
  /// The finished picture. Rows whose partition or scale changed since the last call are painted again.
  const QImage& update(const Fonts& f, const Scene& s, const Selection& selection, double dpr,
                       const Underlay& underlay = {});
  void invalidate() { whole_ = true; }
  /// How many rows the last update painted; for tests and the benchmark.
  int painted() const { return painted_; }

 private:
  struct Key {
    RowLook look;
    std::uint64_t differs = 0;  // what its marks of difference tell
  };
  struct Frame {
    double column_w = 0, column_x0 = 0, row_h = 0, scroll_y = 0, top = 0;
    QSizeF size;
    std::uint64_t underlay = 0;
    Level level = Level::middle;
    bool dark = false;
    std::vector<int> brokers;  // state and selection of each column
    std::vector<BrokerFaults> faults;
    bool operator==(const Frame&) const = default;
  };
  static Frame frameOf(const Scene& s, const Selection& selection);
  QImage ground_;  // all but the cells
  QImage image_;   // the finished picture
  Frame frame_;
  int first_ = 0;
  std::vector<Key> keys_;
  Time now_;  // The moment of the last update.
  bool whole_ = true;
  int painted_ = 0;
};

}  // namespace hw::ui::canvas
