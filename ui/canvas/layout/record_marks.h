// How records look in every view and in the legend.
#pragma once

#include <QRectF>
#include <cstdint>

#include "ui/canvas/layout/picture.h"

namespace hw::ui::canvas {

/// One record or one bar, in the look of the picture's subject. Returns the colour of a text on it.
Tone addRecordMark(Picture& picture, const QRectF& rect);

/// The ring and the star of the followed record, around its tile or token.
void addFollowedMark(Picture& picture, const QRectF& rect);
/// The badge of a duplicate or a reordered record, as the picture's subject says.
void addOddityMark(Picture& picture, const QRectF& rect);

/// The distance from one mark to the next, for marks of this height.
double markPitch(double height);

/// The length of `count` records in a room of this width. It grows with every record, and never reaches the width.
double amountLength(std::int64_t count, double room, double pitch);

/// The subject's records, from the left or the right end of `room`: a mark for each of a few, and one bar for more. Returns the
/// length. A bar that `is_explained` by the words beside it shows only its count.
double addAmount(Picture& picture, const Subject& subject, const QRectF& room, Qt::Alignment from = Qt::AlignLeft,
                 bool is_explained = false);

}  // namespace hw::ui::canvas
