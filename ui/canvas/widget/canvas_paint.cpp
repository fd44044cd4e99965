// ClusterCanvas: a frame is the scene's picture, with what moves and what is selected on top. Only what differs from the last frame
// is painted.
#include <QBackingStore>
#include <QEasingCurve>
#include <QPaintEngine>
#include <QPainter>
#include <algorithm>
#include <cmath>
#include <utility>

#include "core/explain/partition_flow.h"
#include "ui/canvas/layout/menu.h"
#include "ui/canvas/layout/records_layout.h"
#include "ui/canvas/layout/spotlight.h"
#include "ui/canvas/paint/paint.h"
#include "ui/canvas/widget/canvas_impl.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/shared/broker_words.h"

namespace hw::ui {

using namespace canvas;

namespace {

/// The place of a replica, a partition, a record, a broker or a client.
QRectF placeOf(const Scene& scene, const Selection& thing) {
  using Kind = Selection::Kind;
  const Layout& l = scene.layout;
  if (const RecordsRow* row = scene.records && thing.kind == Kind::record ? scene.records->row(thing.broker) : nullptr;
      row != nullptr)
    for (const RecordBox& box : row->boxes)
      if (box.count == 1 && box.offset == thing.offset.v && thing.partition == scene.records->wanted.partition)
        return grown(box.rect, 2);
  if (thing.kind == Kind::replica || thing.kind == Kind::record) return scene.replicaRect(thing.partition, thing.broker);
  if (thing.kind == Kind::partition)
    return l.rowOf(thing.partition) >= 0 ? l.rowRect(l.rowOf(thing.partition)) & (l.gutter | l.rows_area) : QRectF();
  if (thing.kind == Kind::broker && l.columnOf(thing.broker) >= 0)
    return l.columnRect(l.columnOf(thing.broker)) & (l.headers | l.rows_area);
  return thing.kind == Kind::none ? QRectF() : scene.rectOf(thing);
}

/// Frames what the caption is about, while time stands still for it.
void addCaptionFrame(Picture& picture, const Scene& scene) {
  const api::Caption* caption = scene.snapshot->caption.get();
  // New leaders have their own marks, and a frame around the old cell would point the wrong way.
  const bool leaders_moved = scene.layout.view.changes && !scene.layout.view.changes->leaders.empty();
  if (!caption || caption->step > 0) return;
  if (caption->waits ? scene.layout.view.hides_predictions : !scene.snapshot->paused || leaders_moved) return;
  const api::Coming& what = caption->what;
  const api::PartitionView* partition = findPartition(*scene.snapshot, what.partition);
  Selection about = partition ? Selection::ofReplica(what.partition, what.broker.v < 0 ? partition->leader : what.broker)
                              : Selection::ofBroker(what.broker);
  if (what.broker.v < 0 && what.client.any())
    about = what.client.producer.v >= 0 ? Selection::ofProducer(what.client.producer) : Selection::ofConsumer(what.client.consumer);
  if (const QRectF place = placeOf(scene, about); !place.isEmpty())
    picture.box(grown(place, 2), 13).edged(what.tone == EventTone::loss ? Tone::lost : Tone::accent, 3);
}

/// Dims every row but that of the followed record.
void addVeil(Picture& picture, const Scene& scene) {
  const Layout& l = scene.layout;
  const api::Caption* followed = explain::followed_record(*scene.snapshot);
  const int row = followed != nullptr ? l.rowOf(followed->what.partition) : -1;
  if (row < 0) return;
  const QRectF all = l.gutter | l.rows_area | l.unread;
  for (const QRectF& others : {QRectF(all.topLeft(), QPointF(all.right(), l.rowY(row))),
                               QRectF(QPointF(all.left(), l.rowY(row) + l.row_h), all.bottomRight())})
    if (others.height() > 0) picture.box(others & all, 0, Tone::canvas).opacity = 0.72;
}

void addSpotlight(Picture& picture, const Scene& scene) {
  const Emphasis emphasis = emphasisOf(scene);
  for (const Control* control : emphasis.dimmed)
    for (std::size_t i = control->shapes.first; i < control->shapes.second; ++i) picture.shapes[i].opacity = 0.35;
  for (const QRectF& setting : emphasis.settings) picture.pill(grown(setting, 3)).edged(Tone::accent, 2);
  for (const Control* control : emphasis.asked) {
    picture.box(grown(control->seen, 7), 11).edged(Tone::accent, 5).opacity = 0.3;
    picture.box(grown(control->seen, 3), 8).edged(Tone::accent, 3);
  }
}

}  // namespace

void CanvasImpl::compose(bool moves) {
  ensure();
  frame.shapes.reserve(scene.picture.shapes.size() + 64);
  frame = scene.picture;
  addSpotlight(frame, scene);
  addVeil(frame, scene);
  if (const Control* hot = scene.find(view.hovered); hot && (hot->kind == ControlKind::cell || hot->kind == ControlKind::partition))
    frame.box(placeOf(scene, Selection::ofPartition(hot->target.partition)), 13).edged(Tone::accent, 1);
  const auto outline = [this](const Selection& thing) {
    if (const QRectF place = placeOf(scene, thing); !place.isEmpty())
      frame.box(grown(place, 1), std::min(13.0, place.height() / 4)).edged(Tone::selection, 2);
  };
  outline(selection);
  for (const Selection& thing : marked) outline(thing);
  addCaptionFrame(frame, scene);
  marks = addTraffic(frame, scene, traffic, reduced_motion);
  for (const TrafficMark& mark : marks)
    if (selection == Selection::ofPacket(mark.track.packet.id)) frame.pill(grown(mark.rect, 5)).edged(Tone::selection, 2);
  if (!moves) return;
  const auto locate = [this](TopicPartition partition, BrokerId broker) { return scene.replicaRect(partition, broker); };
  crowns.addReleasesAndCopies(frame, *snapshot, locate);
  crowns.addCrowns(frame, locate, scene.records ? 26 : std::clamp(scene.layout.row_h * 0.4, 10.0, 26.0));
  crowns.addHandovers(frame, scene);
  if (const Control* c = focus_visible && q->hasFocus() ? scene.find(focused) : nullptr; c && !c->seen.isEmpty()) {
    const double radius = c->isSegment() || c->kind == ControlKind::unclean ? c->seen.height() / 2 + 4 : 9;
    frame.box(grown(c->seen, 5), radius + 1).edged(Tone::canvas, 4);
    frame.box(grown(c->seen, 4), radius).edged(Tone::focus, 2);
  }
  if (drag.active) addDrag();
  if (!halo.isActive()) return;
  frame.pill(centered(pointer, 54, 54), Tone::accent).opacity = 0.16;
  frame.pill(centered(pointer, 54, 54)).edged(Tone::accent, 3);
}

QRegion CanvasImpl::nextFrame() {
  compose(true);
  const QRegion changed = regionOf(changedRects(painted, frame.shapes), q->rect());
  std::swap(painted, frame.shapes);
  return changed;
}

void CanvasImpl::paintFrame(QPainter& p, const QRegion& region) {
  // A screenshot paints the widget too, but leaves the screen as it is.
  const bool is_on_screen = q->backingStore() && q->backingStore()->paintDevice() == p.paintEngine()->paintDevice();
  // Anything but the timer's own frame can have another cause, such as the pointer.
  if (!(region - std::exchange(expected, {})).isEmpty() || stale || region == q->rect())
    if (const QRegion rest = nextFrame() - (is_on_screen ? region : QRegion()); !rest.isEmpty()) q->update(expected += rest);
  if (opening.progress < 1) return paintOpening(p);
  // Qt has fast paths for a clip of one rectangle, and none for a region.
  const QRegion parts = region.rectCount() > 64 ? QRegion(region.boundingRect()) : region;
  for (const QRect& rect : parts) {
    p.setClipRect(rect);
    p.fillRect(rect, toneColor(Tone::canvas));
    paintShapes(p, fonts, painted, rect);
  }
}

/// The close-up grows out of its row.
void CanvasImpl::paintOpening(QPainter& p) {
  const double t = QEasingCurve(QEasingCurve::OutCubic).valueForProgress(opening.progress);
  const QRectF all = q->rect();
  const QRectF shown(opening.row.topLeft() * (1 - t), opening.row.size() + (all.size() - opening.row.size()) * t);
  p.fillRect(all, toneColor(Tone::canvas));
  paintShapes(p, fonts, opening.matrix);
  paintBox(p, shown, 13 * (1 - t), QPen(toneColor(Tone::accent), 2), toneColor(Tone::canvas));
  p.setClipRect(shown);
  p.translate(shown.center());
  p.scale(shown.width() / all.width(), shown.width() / all.width());
  p.translate(-all.center());
  paintShapes(p, fonts, painted);
}

BrokerId CanvasImpl::dropTarget(QPointF at) const {
  const int col = scene.layout.columnAt(at.x());
  return col < 0 ? BrokerId{-1} : scene.layout.brokerAt(col).id;
}

void CanvasImpl::addDrag() {
  const api::PartitionView* part = findPartition(*snapshot, drag.partition);
  const QRectF cell = scene.replicaRect(drag.partition, drag.from);
  if (cell.isEmpty() || !part) return;
  const BrokerId to = dropTarget(drag.at);
  const bool taken = to.v >= 0 && findReplica(*part, to);
  if (to.v >= 0 && !taken)
    frame.box(scene.replicaRect(drag.partition, to), 13, Tone::accent_soft).edged(Tone::accent, 2, Qt::DashLine);
  const QRectF ghost = cell.translated(drag.at - drag.start);
  frame.box(ghost, 13, Tone::panel).edged(Tone::accent, 2).opacity = 0.75;
  QString text = CanvasText::tr("Replicas: %1").arg(brokersPhrase(replicaBrokers(*part)));
  if (taken && to != drag.from)
    text = CanvasText::tr("Broker %1 already has a replica").arg(to.v);
  else if (to.v >= 0 && !taken)
    text += QStringLiteral("  →  ") + brokersPhrase(movedReplicas(*part, drag.from, to));
  else
    text += QStringLiteral("  ·  ") + CanvasText::tr("drop it on another broker");
  const double w = fonts.width(FontRole::body_bold, text) + 24, h = fonts.height(FontRole::body_bold) + 10;
  const QRectF chip(std::max(4.0, std::min(drag.at.x() - w / 2, q->width() - w - 4)), ghost.top() - h - 6, w, h);
  frame.pill(chip, Tone::accent);
  frame.text({chip, text, FontRole::body_bold, Tone::text_on_accent, Qt::AlignHCenter});
}

}  // namespace hw::ui
