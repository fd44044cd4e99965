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

/// Writes over the state in the line of the details. It has no text if the cell has no such line, or the words do not fit.
Countdown countdownIn(const CellLayout& cell, const QStringList& forms, Tone tone, const Fonts& f) {
  Countdown one{.ground = cell.ground, .tone = tone};
  const double x = cell.role.left() + cell.role.height() + 2, room = cell.role.right() - x;
  const QString words = f.fitting(FontRole::small_bold, forms, room);
  if (!cell.details || cell.role.bottom() > cell.log.lane.top() || words.isEmpty()) return one;
  one.rect =
      one.texts.emplace_back(textAt(f, FontRole::small_bold, tone, words, x, cell.role.top(), room, cell.role.height())).rect;
  // What it covers it covers whole.
  for (const TextBox& t : cell.texts)
    if (t.rect.intersects(one.texts.front().rect.adjusted(0, 2, 6, -2))) one.rect |= t.rect;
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
  std::set<std::pair<BrokerId, TopicPartition>> told;  // the next time is what counts
  for (const explain::ComingLeader& next : explain::coming_leaders(s)) {
    const std::optional<CellLayout> cell = cellOf(scene, next.partition, next.broker, f);
    if (!cell) continue;
    told.emplace(next.broker, next.partition);
    const Tone tone = cell->state == ReplicaState::out_of_sync ? Tone::loss : Tone::leader;
    Countdown& one = out.emplace_back(countdownIn(*cell, comingLeaderTexts(next.time_left), tone, f));
    one.cell = cell->rect;
    const QRectF sign(cell->role.topLeft(), QSizeF(cell->role.height(), cell->role.height()));
    const QRectF place = one.texts.empty() ? cell->role : sign;
    one.rect |= place;
    layoutRole({{CanvasText::tr("Next")}, tone, Icon::crown}, place, f, one.texts, one.glyphs);
  }
  if (!scene.layout.view.details) return out;
  for (const api::Coming* c : explain::next_events(s)) {
    if (c->kind != EventKind::isr_shrunk) continue;
    for (const TopicPartition tp : c->out_of_isr) {
      const std::optional<CellLayout> cell = told.emplace(c->broker, tp).second ? cellOf(scene, tp, c->broker, f) : std::nullopt;
      if (!cell || cell->state != ReplicaState::in_sync) continue;
      out.push_back(countdownIn(*cell, countdownTexts(c->at - s.now), Tone::trouble, f));
    }
  }
  return out;
}

}  // namespace hw::ui::canvas
