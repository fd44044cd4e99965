// Reduces a picture to a palette, for GIF frames and the bitmaps of HTML pages. Any thread.
#pragma once

#include <QImage>

namespace hw::ui {

/// The index of a pixel that has not changed. The colour table does not include it.
inline constexpr int kUnchangedColour = 255;

/// The part of `now` that differs from `before`, at QImage::offset(), in at most 255 colours. Both are in Format_RGB32. Without
/// `before`, it is the whole picture.
QImage indexedImage(const QImage& now, const QImage& before = {});

}  // namespace hw::ui
