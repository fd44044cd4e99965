#include "ui/canvas/paint/row_cache.h"

#include <algorithm>
#include <cmath>

#include "core/base/search.h"
#include "ui/canvas/paint/paint.h"
#include "ui/canvas/paint/piece_cache.h"

namespace hw::ui::canvas {

namespace {

std::uint64_t marksOf(const PartitionDifference* d) {
  std::uint64_t h = 0;
  if (!d) return h;
  for (const ReplicaDifference& r : d->replicas) h = h * 1099511628211ULL + (static_cast<std::uint64_t>(r.broker.v) << 8 | r.what) + 1;
  return h;
}

void paintPanels(QPainter& p, const Scene& s, const Selection& selection) {
  const auto [a, b] = s.layout.visibleColumns();
  for (int c = a; c < b; ++c) {
    const api::BrokerView& v = s.layout.brokerAt(c);
    const bool chosen = selection.kind == Selection::Kind::broker && selection.broker == v.id;
    paintColumnPanel(p, v, panelRect(s, c), s.layout.header_mode, chosen);
  }
}

}  // namespace

QRectF panelRect(const Scene& s, int column) {
  const Layout& l = s.layout;
  const double end = l.rows_area.top() - l.view.scroll_y + l.content_h + 4;
  const double bottom = std::min(l.rows_area.bottom(), end);
  const QRectF head = l.headerRect(column);
  const double top = l.header_mode == HeaderMode::tiny ? l.rows_area.top() : head.top();
  QRectF r(head.left(), top, head.width(), bottom - top);
  if (l.header_mode == HeaderMode::tiny && r.width() > 10) r.adjust(-0.5, 0, 0.5, 0);
  return r;
}

RowLook lookOfRow(const Scene& s, int row) {
  const api::PartitionView* p = partitionOf(*s.snapshot, s.layout.rows[static_cast<std::size_t>(row)]);
  if (!p) return {};
  // While every replica keeps up, no text above the logs has a count.
  const auto keeps_up = [&](const api::ReplicaView& r) {
    if (p->last_stable.v >= 0 || !r.online || !r.in_isr || r.throttled || r.adding || r.removing || r.dir_offline) return false;
    const CellNote note = cellNoteOf(*s.snapshot, s.layout.view, *p, r);
    return !note.lagging && note.alone_from < 0 && !note.details;
  };
  const bool has_logs = s.scaleOf(row) != nullptr;
  const bool steady = has_logs && all_of(p->replicas, keeps_up);
  PieceLook states(steady ? 0 : p->version + 1, p->id.topic.v, p->id.partition.v, p->leader.v, p->leader_epoch.v, p->trouble, p->min_isr);
  for (const api::ReplicaView& r : p->replicas) states.add(r.broker.v);
  // The version also counts what a steady row does not show, such as a follower's own high watermark.
  PieceLook logs(steady ? 0 : p->version + 1, has_logs ? s.scaleOf(row)->key(shownAxis(s, row)) : 0);
  for (const api::ReplicaView& r : p->replicas) {
    logs.add(PieceLook(r.leo.v, r.log_start.v, r.divergent_from.v, r.frozen, r.slow.us, r.status()).sum());
    for (const api::RecordCell& record : r.tail) logs.add(record.offset.v * 2 + (record.compacted ? 1 : 0));
  }
  return {states.sum(), logs.sum()};
}

QRectF scaleRect(const Scene& s, const Fonts& f, int row) {
  const Layout& l = s.layout;
  const QRectF cell = l.cellRect(row, 0), lane = cellFrame(cell, l.level, l.view.details, f).lane;
  // The details have offsets above and below the log.
  const QRectF band = l.view.details ? cell : lane.adjusted(0, -6, 0, 6) & cell;
  return QRectF(l.rows_area.left(), band.top(), l.rows_area.width(), band.height()).toAlignedRect();
}

void paintGround(QPainter& p, const Scene& s, const Selection& selection, const Underlay& underlay) {
  const Layout& l = s.layout;
  p.fillRect(QRectF(QPointF(), l.view.size), toneColor(Tone::window));
  p.save();
  p.setClipRect(QRectF(l.headers.left(), 0, l.headers.width(), l.rows_area.bottom()), Qt::IntersectClip);
  paintPanels(p, s, selection);
  p.restore();
  underlay.paint(p);
}

void paintCells(QPainter& p, const Fonts& f, const Scene& s, int first_row, int end_row) {
  const Layout& l = s.layout;
  p.save();
  p.setClipRect(l.rows_area, Qt::IntersectClip);
  const auto [ca, cb] = l.visibleColumns();
  for (int row = first_row; row < end_row; ++row) {
    const api::PartitionView* part = partitionOf(*s.snapshot, l.rows[static_cast<std::size_t>(row)]);
    if (!part) continue;
    const PartitionDifference* difference = s.compared.of(part->id);
    if (l.level == Level::overview) {
      paintFarRow(p, *part, l, row);
      if (difference) paintFarDifference(p, l, row, *difference);
      continue;
    }
    const OffsetScale scale = shownScale(s, row);
    for (const api::ReplicaView& r : part->replicas) {
      const int c = l.columnOf(r.broker);
      if (c < ca || c >= cb) continue;
      const ReplicaDifference* other = difference ? difference->replica(r.broker) : nullptr;
      const CellLayout cell = layoutCell(*part, r, l.cellRect(row, c), l.level, scale, f, other ? other->what : 0, cellNoteOf(*s.snapshot, l.view, *part, r));
      // A second sheet behind it: several partitions in one row.
      if (l.rows[static_cast<std::size_t>(row)].count > 1)
        paintBox(p, cell.rect.translated(3, 3), 7, toneColor(Tone::panel_border), toneColor(Tone::raised));
      paintCell(p, f, r, cell, l.level);
      if (other) paintDifference(p, cell.rect, other->what, l.level);
    }
  }
  p.restore();
}

RowCache::Frame RowCache::frameOf(const Scene& s, const Selection& selection) {
  const Layout& l = s.layout;
  Frame f{l.column_w, l.column_x0, l.row_h, l.view.scroll_y, l.rows_area.top(), l.view.size, 0, l.level,
      Theme::instance().isDark(), {}};
  for (const auto& b : s.snapshot->brokers)
    f.brokers.push_back(static_cast<int>(b->state) * 16 + static_cast<int>(b->registration) * 2 +
                        (selection.kind == Selection::Kind::broker && selection.broker == b->id ? 1 : 0));
  f.brokers.push_back(static_cast<int>(l.rows.size()));
  // A fault changes the look of a follower before it changes its partition.
  f.brokers.push_back(static_cast<int>(s.snapshot->links.size()));
  f.brokers.push_back(static_cast<int>(std::ranges::count_if(s.snapshot->links, &api::LinkView::cut)));
  for (const auto& b : s.snapshot->brokers) f.faults.push_back(*b);
  return f;
}

const QImage& RowCache::update(const Fonts& f, const Scene& s, const Selection& selection, double dpr, const Underlay& underlay) {
  const Layout& l = s.layout;
  const QSize pixels = (l.view.size * dpr).toSize();
  Frame frame = frameOf(s, selection);
  frame.underlay = underlay.key;
  const auto [a, b] = l.visibleRows();
  if (image_.size() != pixels || image_.devicePixelRatio() != dpr) {
    image_ = QImage(pixels, QImage::Format_RGB32);
    image_.setDevicePixelRatio(dpr);
    ground_ = image_;
    whole_ = true;
  }
  if (!(frame == frame_) || a != first_ || keys_.size() != static_cast<std::size_t>(b - a)) whole_ = true;
  std::vector<Key> keys(static_cast<std::size_t>(b - a));
  std::vector<std::pair<int, QRectF>> dirty;
  for (int row = a; row < b; ++row) {
    const api::PartitionView* part = partitionOf(*s.snapshot, l.rows[static_cast<std::size_t>(row)]);
    if (!part) continue;
    Key& k = keys[static_cast<std::size_t>(row - a)];
    k = {lookOfRow(s, row), marksOf(s.compared.of(part->id))};
    if (whole_) continue;
    const Key& old = keys_[static_cast<std::size_t>(row - a)];
    // The same version is the same picture, also where the object is another.
    const bool same = old.look.states == k.look.states && old.differs == k.differs && s.snapshot->now >= now_;
    if (!same || old.look.logs != k.look.logs) dirty.emplace_back(row, same ? scaleRect(s, f, row) : l.rowRect(row));
  }
  painted_ = whole_ ? b - a : static_cast<int>(dirty.size());
  if (whole_) {
    {
      QPainter p(&ground_);
      paintGround(p, s, selection, underlay);
    }
    QPainter p(&image_);
    p.drawImage(QPointF(0, 0), ground_);
    paintCells(p, f, s, a, b);
  } else if (!dirty.empty()) {
    QPainter p(&image_);
    for (const auto& [row, rect] : dirty) {
      p.setClipRect(rect.intersected(l.rows_area));
      p.drawImage(QPointF(0, 0), ground_);
      paintCells(p, f, s, row, row + 1);
    }
  }
  frame_ = std::move(frame);
  first_ = a;
  keys_ = std::move(keys);
  now_ = s.snapshot->now;
  whole_ = false;
  return image_;
}

}  // namespace hw::ui::canvas
