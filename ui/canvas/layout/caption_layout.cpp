#include "ui/canvas/layout/caption_layout.h"

#include <algorithm>

#include "ui/canvas/layout/records_layout.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

namespace {

Tone toneOf(const api::Caption& c) {
  switch (c.what.tone) {
    case EventTone::good: return Tone::good;
    case EventTone::trouble:
    case EventTone::loss: return Tone::loss;
    default: return Tone::accent;
  }
}

QRectF clientPlace(const Scene& scene, ClientIndex client) {
  const QRectF producer = scene.cardOf(node(client.producer));
  return producer.isEmpty() ? scene.cardOf(node(client.consumer)) & scene.sides.right_clip : producer & scene.sides.left_clip;
}

/// A replica, a broker, a client, a partition's leader: whichever of them it names.
QRectF placeOf(const Scene& scene, const api::Coming& c) {
  const Layout& l = scene.layout;
  if (scene.records) {
    const RecordsRow* row = scene.records->row(c.broker);
    return row ? row->rect.intersected(scene.records->area) : c.client.any() ? clientPlace(scene, c.client) : QRectF();
  }
  if (c.broker.v < 0 && c.client.any()) return clientPlace(scene, c.client);
  const int row = l.rowOf(c.partition);
  const api::PartitionView* p = row >= 0 ? findPartition(*scene.snapshot, c.partition) : nullptr;
  const int column = l.columnOf(c.broker.v < 0 && p ? p->leader : c.broker);
  if (column < 0) return row >= 0 ? l.rowRect(row).intersected(l.gutter) : QRectF();
  return row >= 0 ? l.cellRect(row, column).intersected(l.rows_area) : l.headerRect(column).intersected(l.headers);
}

}  // namespace

CaptionBox layoutCaption(const Scene& scene) {
  const api::Caption* caption = scene.snapshot->caption.get();
  // New leaders have their own marks, and a frame around the old cell would point the wrong way.
  const bool leaders_moved = scene.layout.view.changes && !scene.layout.view.changes->leaders.empty();
  if (!caption || !(caption->waits || caption->step > 0 || (scene.snapshot->paused && !leaders_moved))) return {};
  return {placeOf(scene, caption->what), toneOf(*caption)};
}

}  // namespace hw::ui::canvas
