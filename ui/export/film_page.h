// A film as one HTML file that plays it offline. The page has no renderer: it shows the canvas's own SVG. GUI thread.
#pragma once

#include <QHash>
#include <QImage>
#include <QJsonArray>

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
  QJsonArray piecesOf(FilmScene& scene);
  /// Each returns the number of a piece.
  int numberOf(const QByteArray& piece);
  int bitmapOf(FilmScene& scene);

  QSize size_;
  /// Most of a picture is the same as in the frame before, so each distinct piece of SVG is stored once.
  QJsonArray pieces_;
  QHash<QByteArray, int> piece_numbers_;
  /// The newest bitmap. Encoding one takes far longer than noticing that it has not changed.
  QImage bitmap_;
  int bitmap_number_ = -1;
  QJsonArray frames_;
};

}  // namespace hw::ui
