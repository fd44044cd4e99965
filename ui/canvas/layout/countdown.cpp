#include "ui/canvas/layout/countdown.h"

#include <algorithm>

#include "ui/canvas/layout/cell_layout.h"
#include "ui/shared/coming.h"

namespace hw::ui::canvas {

namespace {

/// Beside the word for its state, where the log's end stands otherwise.
void placeCountdown(std::vector<Countdown>& out, const api::Snapshot& s, const api::PartitionView& p, const api::ReplicaView& r, const QRectF& rect,
                    const QString& left, const Layout& l, const Fonts& f) {
  const OffsetScale scale = offsetScale(p, barRect(rect, l.level, f).width(), l.level, f);
  const CellLayout cell = layoutCell(p, r, rect, l.level, scale, f, 0, cellNoteOf(s, l.view, p, r));
  if (cell.texts.empty()) return;
  QRectF state = cell.texts[0].rect;
  const double right = cell.bar.right() - 2;
  double room = right - state.right() - 12;
  bool covers_state = false;
  if (room < f.width(FontRole::small_bold, CanvasText::tr("out in %1").arg(QStringLiteral("00.0 s")))) {
    // Beside a long state it goes over the end of the log, which is empty for a follower that is behind.
    // In a cell with only one line it takes the place of the state.
    covers_state = state.bottom() + state.height() + 3 > rect.bottom();
    if (!covers_state) state.moveTop(std::max(state.bottom() + 1, cell.bar.center().y() - state.height() / 2));
    room = covers_state ? right - state.left() : cell.bar.width() - 12;
  }
  for (const QString& words : {CanvasText::tr("leaves the ISR in %1").arg(left), CanvasText::tr("out in %1").arg(left), left}) {
    if (f.width(FontRole::small_bold, words) > room) continue;
    Countdown one;
    one.text = textEndingAt(f, FontRole::small_bold, Tone::trouble, words, right, state.top(), room, state.height());
    one.rect = one.text.rect.adjusted(-5, 0, 5, 0);
    // What it covers it covers whole.
    for (std::size_t i = covers_state ? 0 : 1; i < cell.texts.size(); ++i)
      if (cell.texts[i].rect.intersects(one.rect)) one.rect = one.rect.united(cell.texts[i].rect);
    out.push_back(std::move(one));
    return;
  }
}

}  // namespace

std::vector<Countdown> layoutCountdowns(const api::Snapshot& s, const Layout& l, const Fonts& f) {
  std::vector<Countdown> out;
  if (l.level != Level::close && l.level != Level::middle) return out;
  std::vector<std::pair<BrokerId, TopicPartition>> told;  // the next time is what counts
  for (const api::Coming* c : coming::ahead(s)) {
    if (c->kind != EventKind::isr_shrunk) continue;
    const QString left = coming::left(c->at - s.now);
    for (const TopicPartition tp : c->out_of_isr) {
      const std::pair who{c->broker, tp};
      const int row = l.rowOf(tp), column = l.columnOf(c->broker);
      if (row < 0 || column < 0 || std::find(told.begin(), told.end(), who) != told.end()) continue;
      told.push_back(who);
      const QRectF rect = l.cellRect(row, column);
      const api::PartitionView* p = findPartition(s, tp);
      const api::ReplicaView* r = p != nullptr ? findReplica(*p, c->broker) : nullptr;
      if (r != nullptr && rect.intersects(l.rows_area)) placeCountdown(out, s, *p, *r, rect, left, l, f);
    }
  }
  return out;
}

}  // namespace hw::ui::canvas
