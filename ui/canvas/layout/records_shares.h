// Share groups over the records of one partition: who holds what, and what is done.
#pragma once

#include "core/api/records.h"
#include "ui/canvas/layout/log_layout.h"
#include "ui/canvas/layout/scene.h"

namespace hw::ui::canvas {

/// One line for each group at the top of `room`, whose room they take. They use at most a quarter of it.
void addShares(Scene& scene, const api::RecordsView& seen, const LogScale& scale, QRectF& room);
/// The mark of a state without words. It adds nothing for another term.
void addSharedSign(Picture& picture, Term term, const QRectF& rect);

/// "Share group work: start offset 4; 4 to 6 held by w1; 7 acknowledged": what a screen reader says of a row.
QString sharesSentence(const api::ShareGroupView& group);
/// What a share group says of one record: "group work: held by w1, delivery 2 of 5".
QString sharedLine(const api::ShareGroupView& group, Offset record);

}  // namespace hw::ui::canvas
