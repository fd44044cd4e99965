#include "ui/canvas/layout/countdown.h"

#include <set>

#include "core/base/search.h"
#include "core/explain/outlook.h"
#include "ui/canvas/layout/cell_layout.h"
#include "ui/canvas/layout/scene.h"
#include "ui/shared/coming.h"

namespace hw::ui::canvas {

namespace {

/// Returns nothing if the replica has no cell in sight.
std::optional<CellLayout> cellOf(const Scene& scene, TopicPartition partition, BrokerId broker, const Fonts& f) {
  const Layout& l = scene.layout;
  const int row = l.rowOf(partition), column = l.columnOf(broker);
  const api::PartitionView* p = findPartition(*scene.snapshot, partition);
  const api::ReplicaView* r = p != nullptr ? findReplica(*p, broker) : nullptr;
  if (r == nullptr || !scene.scaleOf(row) || column < 0 || !l.cellRect(row, column).intersects(l.rows_area)) return std::nullopt;
  return layoutCell(*p, *r, l.cellRect(row, column), l.level, *scene.scaleOf(row), f, 0, cellNoteOf(*scene.snapshot, l.view, *p, *r));
}

Countdown countdownIn(const CellLayout& cell, const QStringList& forms, Tone tone, Level level, const Fonts& f) {
  Countdown one;
  if (!cell.band.isEmpty()) one.band = cell.band_tone;
  const QRectF sign = cell.glyphs.front().rect;
  const double x = sign.right() + 3, room = level == Level::compact ? 0 : cell.log.lane.right() - x, h = f.height(FontRole::small);
  const QString words = f.first(FontRole::small_bold, forms, room);
  if (f.width(FontRole::small_bold, words) > room) return one;
  one.text = textAt(f, FontRole::small_bold, tone, words, x, sign.center().y() - h / 2, room, h);
  one.rect = one.text.rect;
  // What it covers it covers whole.
  for (const TextBox& t : cell.texts)
    if (t.rect.intersects(one.text.rect.adjusted(0, 2, 6, -2))) one.rect = one.rect.united(t.rect);
  return one;
}

}  // namespace

QStringList countdownTexts(Duration left) {
  const QString time = coming::left(left);
  return {CanvasText::tr("Leaves the ISR in %1").arg(time), CanvasText::tr("Leaves in %1").arg(time), time};
}

QStringList comingLeaderTexts(Duration left) {
  const QString time = coming::left(left);
  return {CanvasText::tr("Becomes leader in %1").arg(time), CanvasText::tr("Leader in %1").arg(time), CanvasText::tr("in %1").arg(time), time};
}

std::optional<Duration> untilOutOfIsr(const api::Snapshot& s, TopicPartition partition, BrokerId broker) {
  for (const api::Coming* c : explain::expected_events(s))
    if (c->kind == EventKind::isr_shrunk && c->broker == broker && is_among(c->out_of_isr, partition))
      return c->at - s.now;
  return std::nullopt;
}

std::vector<Countdown> layoutCountdowns(const Scene& scene, const Fonts& f) {
  std::vector<Countdown> out;
  const api::Snapshot& s = *scene.snapshot;
  const Level level = scene.layout.level;
  std::set<std::pair<BrokerId, TopicPartition>> told;  // the next time is what counts
  for (const explain::ComingLeader& next : explain::coming_leaders(s)) {
    const std::optional<CellLayout> cell = cellOf(scene, next.partition, next.broker, f);
    if (!cell) continue;
    told.emplace(next.broker, next.partition);
    const Tone tone = cell->state == ReplicaState::out_of_sync ? Tone::loss : Tone::leader;
    Countdown& one = out.emplace_back(countdownIn(*cell, comingLeaderTexts(next.time_left), tone, level, f));
    one.text.tone = tone;
    one.cell = cell->rect;
    one.crown = cell->glyphs.front().rect;
  }
  for (const api::Coming* c : explain::next_events(s)) {
    if (c->kind != EventKind::isr_shrunk || level == Level::compact) continue;
    for (const TopicPartition tp : c->out_of_isr) {
      const std::optional<CellLayout> cell = told.emplace(c->broker, tp).second ? cellOf(scene, tp, c->broker, f) : std::nullopt;
      if (!cell || cell->state != ReplicaState::in_sync) continue;
      QStringList forms = countdownTexts(c->at - s.now);
      // It covers the state, which had the count if the gap is too small for it.
      const QString behind = QStringLiteral(" · ") + CanvasText::tr("%1 behind").arg(countText(cell->log.missing));
      if (cell->gap_label.text.isEmpty() && cell->log.missing > 0) forms = QStringList{forms[0] + behind, forms[1] + behind} + forms;
      out.push_back(countdownIn(*cell, forms, Tone::trouble, level, f));
    }
  }
  return out;
}

}  // namespace hw::ui::canvas
