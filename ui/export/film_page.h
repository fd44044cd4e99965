// A film as one HTML file that plays it offline. The page has no renderer: it shows the canvas's own SVG. GUI thread.
#pragma once

#include <QHash>
#include <QImage>
#include <QJsonArray>
#include <QTransform>

#include "ui/canvas/layout/picture.h"
#include "ui/export/film.h"
#include "ui/shared/html.h"

namespace hw::ui {

class FilmPage {
  Q_DECLARE_TR_FUNCTIONS(hw::ui::FilmPage)

 public:
  void add(const FilmFrame& frame, FilmScene& scene);
  /// The player with its style, script and data. A page can have one.
  Html player() const;

 private:
  /// All that decides a shape's piece.
  struct PlacedShape {
    canvas::Shape shape;
    QFont font;
    QTransform transform;
    QSize scene;

    bool operator==(const PlacedShape&) const = default;
    friend std::size_t qHash(const PlacedShape& placed, std::size_t seed) {
      const QRectF& rect = placed.shape.rect;
      return qHashMulti(seed, rect.x(), rect.y(), rect.width(), rect.height(), placed.shape.fraction, placed.shape.text);
    }
  };

  QJsonArray piecesOf(FilmScene& scene);
  /// Each returns the number of a piece.
  int numberOf(const QByteArray& piece);
  int numberOf(const PlacedShape& placed, const canvas::Fonts& fonts);
  int bitmapOf(FilmScene& scene);

  QSize size_;
  /// Most of a picture is the same as in the frame before, so each distinct piece of SVG is stored once.
  QJsonArray pieces_;
  QHash<QByteArray, int> piece_numbers_;
  /// Writing a shape as SVG takes far longer than recognizing it.
  QHash<PlacedShape, int> shape_numbers_;
  /// The newest bitmap. Encoding one takes far longer than noticing that it has not changed.
  QImage bitmap_;
  int bitmap_number_ = -1;
  QJsonArray frames_;
};

}  // namespace hw::ui
