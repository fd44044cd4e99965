// A frame of a film as one picture: the caption above the canvas. GUI thread.
#pragma once

#include "ui/export/film.h"

namespace hw::ui {

/// The part of a picture of this size that the canvas gets.
QSize filmCanvasSize(QSize picture);
void paintFilmFrame(QPainter& painter, QSize picture, const FilmFrame& frame, FilmScene& scene);
/// How long a GIF shows the frame. A pause is long enough to read its caption.
int hundredthsOf(const FilmFrame& frame, int already_shown);

/// How long a step's text stays, even if a pause follows at once.
int leastHundredthsOf(const FilmFrame& frame);

}  // namespace hw::ui
