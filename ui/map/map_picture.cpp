#include "ui/map/map_picture.h"

#include <QContextMenuEvent>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QWheelEvent>
#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/search.h"
#include "ui/canvas/layout/control.h"
#include "ui/canvas/layout/layout.h"
#include "ui/shared/plain_text.h"

namespace hw::ui {

using namespace map;

MapPicture::MapPicture(QWidget* parent) : QWidget(parent), fonts_(font()) {
  setFocusPolicy(Qt::StrongFocus);
  setAttribute(Qt::WA_OpaquePaintEvent);
  setMouseTracking(true);
  clock_.start();
  crown_timer_.setInterval(16);
  connect(&crown_timer_, &QTimer::timeout, this, [this] {
    if (!crowns_.advance(static_cast<double>(clock_.elapsed()))) crown_timer_.stop();
    update();
  });
}

void MapPicture::setRecentChanges(std::shared_ptr<const explain::RecentChanges> changes, bool animate) {
  if (animate && changes && !changes->leaders.empty() && isVisible()) {
    crowns_.start(changes_.get(), *changes, static_cast<double>(clock_.elapsed()));
    crown_timer_.start();
  }
  changes_ = std::move(changes);
  stale();
}

void MapPicture::show(std::shared_ptr<const api::Snapshot> snapshot, Census census) {
  const bool other = !snapshot_ || snapshot_->cluster != snapshot->cluster;
  // Where names stand offsets stand too, and those go on.
  const bool chips = layout_ && any_of(layout_->tiles, [](const TileBox& t) { return t.look >= MarkLook::chips; });
  const bool same = snapshot_ && !other && census.look == census_.look && !chips;
  snapshot_ = std::move(snapshot);
  census_ = std::move(census);
  if (other) view_.zoom = 1, view_.scroll = {};
  describeSelection();
  if (!same) stale();
}

void MapPicture::stale() {
  layout_.reset();
  still_ = {};
  update();
  emit placesChanged();
}

void MapPicture::select(const Selection& selection) {
  if (selection == selection_) return;
  selection_ = selection;
  describeSelection();
  update();
}

void MapPicture::outline(BrokerId broker) {
  if (std::exchange(outlined_, broker) != broker) update();
}

/// Screen readers say this when the arrow keys select another tile.
void MapPicture::describeSelection() {
  const bool broker = snapshot_ && selection_.kind == Selection::Kind::broker;
  const QString words = broker ? canvas::controlName(*snapshot_, {.kind = canvas::ControlKind::broker, .target = selection_}) : QString();
  if (words != accessibleDescription()) setAccessibleDescription(words);
}

void MapPicture::setOnly(Only only) {
  if (only == only_) return;
  only_ = only;
  still_ = {};
  update();
}

bool MapPicture::isMeant(const Mark& m) const {
  switch (only_) {
    case Only::all: return true;
    case Only::offline: return m.trouble == explain::PartitionStatus::offline || m.trouble == explain::PartitionStatus::unreachable_leader;
    case Only::refusing: return m.trouble == explain::PartitionStatus::under_min_isr;
    case Only::under_replicated: return m.trouble == explain::PartitionStatus::under_replicated;
    case Only::at_floor: return m.at_floor;
    case Only::unclean: return m.trouble == explain::PartitionStatus::unclean;
    case Only::not_preferred: return m.partition->leader.v >= 0 && m.partition->preferred.v >= 0 && m.partition->leader != m.partition->preferred;
  }
  return true;
}

void MapPicture::setZoom(double zoom, QPointF at) {
  zoom = std::clamp(zoom, 1.0, 40.0);
  if (zoom == view_.zoom) return;
  const double by = zoom / view_.zoom;
  view_.scroll = (view_.scroll + at) * by - at;
  view_.zoom = zoom;
  stale();
}

const MapLayout& MapPicture::places() {
  view_.size = size();
  if (!layout_ || layout_->view.size != view_.size) {
    layout_ = layoutMap(census_, view_, fonts_);
    view_ = layout_->view;
  }
  return *layout_;
}

// --- where things are -----------------------------------------------------------------------------------------------------

const TileBox* MapPicture::findTile(BrokerId broker) {
  if (!snapshot_) return nullptr;
  for (const TileBox& tile : places().tiles)
    if (snapshot_->brokers[static_cast<std::size_t>(tile.broker)]->id == broker) return &tile;
  return nullptr;
}

QRectF MapPicture::tileOf(BrokerId broker) {
  const TileBox* tile = findTile(broker);
  return tile ? tile->rect : QRectF();
}

QRectF MapPicture::markOf(TopicPartition partition, BrokerId broker) {
  const TileBox* tile = findTile(broker);
  if (!tile || tile->look == MarkLook::bands) return {};
  const std::vector<Mark>& marks = census_.tiles[static_cast<std::size_t>(tile->broker)];
  const auto found = std::find_if(marks.begin(), marks.end(), [&](const Mark& m) { return m.partition->id == partition; });
  return found == marks.end() ? QRectF() : tile->markRect(static_cast<std::size_t>(found - marks.begin()));
}

std::vector<QRectF> MapPicture::otherNamedMarks(BrokerId broker, const std::vector<TopicPartition>& partitions) {
  const TileBox* tile = findTile(broker);
  if (!tile || tile->look < MarkLook::chips || !tile->rect.intersects(QRectF(rect()))) return {};
  std::vector<QRectF> out;
  const std::vector<Mark>& marks = census_.tiles[static_cast<std::size_t>(tile->broker)];
  for (std::size_t i = 0; i < marks.size(); ++i)
    if (!is_among(partitions, marks[i].partition->id)) out.push_back(tile->markRect(i));
  return out;
}

bool MapPicture::hasBareNumbers() { return !places().tiles.empty() && !places().tiles.front().head.isEmpty() && !places().tiles.front().worded; }

Selection MapPicture::thingAt(QPointF at) {
  const TileBox* tile = snapshot_ ? places().tileAt(at) : nullptr;
  if (!tile) return {};
  const BrokerId broker = snapshot_->brokers[static_cast<std::size_t>(tile->broker)]->id;
  const std::vector<Mark>& marks = census_.tiles[static_cast<std::size_t>(tile->broker)];
  const int mark = places().markAt(*tile, at, marks.size());
  return mark < 0 ? Selection::ofBroker(broker) : Selection::ofReplica(marks[static_cast<std::size_t>(mark)].partition->id, broker);
}

Html MapPicture::tipAt(QPointF at) {
  const Selection thing = thingAt(at);
  canvas::Control control;
  control.kind = thing.kind == Selection::Kind::broker ? canvas::ControlKind::broker : canvas::ControlKind::cell;
  control.target = thing;
  return thing.kind == Selection::Kind::none ? Html() : canvas::controlTip(*snapshot_, control);
}

// --- mouse and keys -------------------------------------------------------------------------------------------------------

void MapPicture::choose(const Selection& selection) {
  select(selection);
  emit selectionChanged(selection);
}

void MapPicture::mousePressEvent(QMouseEvent* event) {
  dragged_from_ = event->position();
  if (event->button() != Qt::LeftButton) return;
  held_ = thingAt(event->position());
  held_at_ = {-1, -1};
  choose(held_);
}

/// Where the replica would go; none: the broker under the pointer has one, or there is none.
BrokerId MapPicture::dropBroker() {
  const TileBox* tile = held_.kind == Selection::Kind::replica && held_at_.x() >= 0 ? places().tileAt(held_at_) : nullptr;
  const api::PartitionView* part = tile ? canvas::findPartition(*snapshot_, held_.partition) : nullptr;
  if (!part) return BrokerId{-1};
  const BrokerId to = snapshot_->brokers[static_cast<std::size_t>(tile->broker)]->id;
  return canvas::findReplica(*part, to) ? BrokerId{-1} : to;
}

void MapPicture::mouseReleaseEvent(QMouseEvent*) {
  const BrokerId to = dropBroker();
  const Selection held = std::exchange(held_, {});
  held_at_ = {-1, -1};
  update();
  if (to.v >= 0) emit moveWanted(held.partition, held.broker, to);
}

void MapPicture::mouseMoveEvent(QMouseEvent* event) {
  if (event->buttons() == Qt::NoButton) {
    // In the gap between two tiles nothing changes, so that the pointer can travel to the broker's controls.
    const Selection thing = thingAt(event->position());
    if (thing.kind != Selection::Kind::none) emit pointedAt(Selection::ofBroker(thing.broker));
    return;
  }
  const bool left = event->buttons() & Qt::LeftButton;
  if (left && held_.kind == Selection::Kind::replica) {
    const bool is_drag = (event->position() - dragged_from_).manhattanLength() > 8;
    if (held_at_.x() >= 0 || is_drag) held_at_ = event->position();
    return update();
  }
  if (!(left || event->buttons() & Qt::MiddleButton) || view_.zoom <= 1) return;
  view_.scroll -= event->position() - dragged_from_;
  dragged_from_ = event->position();
  stale();
}

void MapPicture::leaveEvent(QEvent*) { emit pointedAt({}); }

void MapPicture::mouseDoubleClickEvent(QMouseEvent* event) {
  if (const Selection thing = thingAt(event->position()); thing.kind != Selection::Kind::none) emit activated(thing);
}

void MapPicture::contextMenuEvent(QContextMenuEvent* event) {
  const bool by_key = event->reason() == QContextMenuEvent::Keyboard;
  const Selection thing = by_key ? selection_ : thingAt(event->pos());
  if (thing.kind != Selection::Kind::none) emit menuWanted(thing, by_key ? mapToGlobal(tileOf(thing.broker).center().toPoint()) : event->globalPos());
}

void MapPicture::wheelEvent(QWheelEvent* event) {
  const double turns = event->angleDelta().y() / 120.0;
  if (turns != 0) setZoom(view_.zoom * std::pow(1.25, turns), event->position());
  event->accept();
}

/// To the next tile in that direction.
void MapPicture::step(int across, int down) {
  if (!snapshot_ || places().tiles.empty()) return;
  const QRectF from = selection_.broker.v >= 0 ? tileOf(selection_.broker) : QRectF();
  if (from.isEmpty()) return choose(Selection::ofBroker(snapshot_->brokers[static_cast<std::size_t>(places().tiles.front().broker)]->id));
  const TileBox* best = nullptr;
  double nearest = 1e18;
  for (const TileBox& tile : places().tiles) {
    const QPointF way = tile.rect.center() - from.center();
    const double along = way.x() * across + way.y() * down, aside = std::abs(across != 0 ? way.y() : way.x());
    if (along < 1 || along + 3 * aside >= nearest) continue;
    nearest = along + 3 * aside;
    best = &tile;
  }
  if (best) choose(Selection::ofBroker(snapshot_->brokers[static_cast<std::size_t>(best->broker)]->id));
}

void MapPicture::keyPressEvent(QKeyEvent* event) {
  switch (event->key()) {
    case Qt::Key_Left: return step(-1, 0);
    case Qt::Key_Right: return step(1, 0);
    case Qt::Key_Up: return step(0, -1);
    case Qt::Key_Down: return step(0, 1);
    case Qt::Key_Return:
    case Qt::Key_Enter:
      if (selection_.kind != Selection::Kind::none) emit activated(selection_);
      return;
    default: QWidget::keyPressEvent(event);
  }
}

bool MapPicture::event(QEvent* e) {
  if (e->type() == QEvent::ToolTip) {
    auto* help = static_cast<QHelpEvent*>(e);
    showRichToolTip(help->globalPos(), tipAt(help->pos()), this);
    return true;
  }
  return QWidget::event(e);
}

void MapPicture::resizeEvent(QResizeEvent*) { stale(); }

void MapPicture::changeEvent(QEvent* event) {
  if (event->type() == QEvent::FontChange || event->type() == QEvent::PaletteChange || event->type() == QEvent::StyleChange) {
    fonts_ = canvas::Fonts(font());
    stale();
  }
  QWidget::changeEvent(event);
}

}  // namespace hw::ui
