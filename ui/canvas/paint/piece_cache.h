// Parts of the picture that look the same for many frames (a header, a card, a label), kept as small pictures: shaping and drawing letters is
// what a frame costs most for. GUI thread.
#pragma once

#include <QHash>
#include <QImage>
#include <functional>
#include <map>
#include <type_traits>
#include <utility>
#include <vector>

#include "ui/canvas/layout/fonts.h"
#include "ui/canvas/layout/indicators.h"

class QPainter;

namespace hw::ui::canvas {

/// All that the look of a part depends on, as one number.
class PieceLook {
 public:
  template <class... Things>
  explicit PieceLook(const Things&... things) {
    (add(things), ...);
  }
  template <class T>
  void add(const T& thing) {
    if constexpr (std::is_enum_v<T>) sum_ = qHashMulti(sum_, static_cast<qint64>(thing));
    else sum_ = qHashMulti(sum_, thing);
  }
  void add(const QRectF& r) { sum_ = qHashMulti(sum_, r.x(), r.y(), r.width(), r.height()); }
  void add(const TextBox& t) {
    add(t.rect);
    add(t.text);
    sum_ = qHashMulti(sum_, static_cast<int>(t.font), static_cast<int>(t.tone), t.align.toInt());
  }
  void add(const std::vector<TextBox>& texts) {
    for (const TextBox& t : texts) add(t);
  }
  void add(const Indicators& indicators) {
    for (const Gauge& gauge : indicators.gauges) add(PieceLook(gauge.rect, gauge.fraction, gauge.tone, gauge.broken).sum());
    for (const Chip& chip : indicators.chips) add(PieceLook(chip.rect, chip.tone, chip.dashed).sum());
  }
  std::size_t sum() const { return sum_; }

 private:
  std::size_t sum_ = 0;
};

enum class Piece : std::uint8_t { heading, labels, header, producer, group, consumer, died, add, controllers };

class PieceCache {
 public:
  using Paint = std::function<void(QPainter& painter)>;
  /// What `paint` paints within `rect`; from its kept picture where that looks the same. `index`: which of its kind.
  void draw(QPainter& p, Piece kind, int index, const QRectF& rect, const PieceLook& look, const Paint& paint);
  /// Those that the last frame did not need are forgotten.
  void endFrame();
  void clear() { pieces_.clear(); }

 private:
  struct Kept {
    std::size_t look = 0;
    QImage image;
    QPointF at;
    bool needed = false;
  };
  std::map<std::pair<Piece, int>, Kept> pieces_;
};

}  // namespace hw::ui::canvas
