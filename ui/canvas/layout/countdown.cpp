#include "ui/canvas/layout/countdown.h"

#include <algorithm>

#include "core/explain/outlook.h"
#include "ui/canvas/layout/cell_layout.h"
#include "ui/canvas/layout/scene.h"
#include "ui/shared/coming.h"

namespace hw::ui::canvas {

namespace {

void placeCountdown(std::vector<Countdown>& out, const CellLayout& cell, Duration left, const Fonts& f) {
  if (cell.glyphs.empty()) return;
  const QRectF sign = cell.glyphs.front().rect;
  const double x = sign.right() + 3, room = cell.log.lane.right() - x, h = f.height(FontRole::small);
  for (const QString& words : countdownTexts(left)) {
    if (f.width(FontRole::small_bold, words) > room) continue;
    Countdown one;
    one.text = textAt(f, FontRole::small_bold, Tone::trouble, words, x, sign.center().y() - h / 2, room, h);
    one.rect = one.text.rect;
    // What it covers it covers whole.
    for (const TextBox& t : cell.texts)
      if (t.rect.intersects(one.text.rect.adjusted(0, 2, 6, -2))) one.rect = one.rect.united(t.rect);
    out.push_back(std::move(one));
    return;
  }
}

}  // namespace

QStringList countdownTexts(Duration left) {
  const QString time = coming::left(left);
  return {CanvasText::tr("Leaves the ISR in %1").arg(time), CanvasText::tr("Leaves in %1").arg(time), time};
}

std::optional<Duration> untilOutOfIsr(const api::Snapshot& s, TopicPartition partition, BrokerId broker) {
  for (const api::Coming* c : explain::expected_events(s))
    if (c->kind == EventKind::isr_shrunk && c->broker == broker && std::find(c->out_of_isr.begin(), c->out_of_isr.end(), partition) != c->out_of_isr.end())
      return c->at - s.now;
  return std::nullopt;
}

std::vector<Countdown> layoutCountdowns(const Scene& scene, const Fonts& f) {
  std::vector<Countdown> out;
  const api::Snapshot& s = *scene.snapshot;
  const Layout& l = scene.layout;
  if (l.level != Level::close && l.level != Level::middle) return out;
  std::vector<std::pair<BrokerId, TopicPartition>> told;  // the next time is what counts
  for (const api::Coming* c : explain::expected_events(s)) {
    if (c->kind != EventKind::isr_shrunk) continue;
    for (const TopicPartition tp : c->out_of_isr) {
      const std::pair who{c->broker, tp};
      const int row = l.rowOf(tp), column = l.columnOf(c->broker);
      const OffsetScale* scale = scene.scaleOf(row);
      if (!scale || column < 0 || std::find(told.begin(), told.end(), who) != told.end()) continue;
      told.push_back(who);
      const QRectF rect = l.cellRect(row, column);
      const api::PartitionView* p = findPartition(s, tp);
      const api::ReplicaView* r = p != nullptr ? findReplica(*p, c->broker) : nullptr;
      if (r == nullptr || !rect.intersects(l.rows_area) || replicaState(*r) != ReplicaState::in_sync) continue;
      placeCountdown(out, layoutCell(*p, *r, rect, l.level, *scale, f, 0, cellNoteOf(s, l.view, *p, *r)), c->at - s.now, f);
    }
  }
  return out;
}

}  // namespace hw::ui::canvas
