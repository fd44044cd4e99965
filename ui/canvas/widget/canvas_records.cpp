// ClusterCanvas: the close-up of one partition, in the place of the matrix.
#include <QKeyEvent>
#include <QWheelEvent>
#include <algorithm>
#include <cmath>

#include "ui/canvas/layout/menu.h"
#include "ui/canvas/layout/records_layout.h"
#include "ui/canvas/layout/records_words.h"
#include "ui/canvas/widget/canvas_impl.h"
#include "ui/canvas/widget/cluster_canvas.h"

namespace hw::ui {

using namespace canvas;

constexpr double kRecordsZoomLeast = 0.15;

void ClusterCanvas::showRecords(TopicPartition partition) { d_->setRecords(partition); }

void ClusterCanvas::showRecord(TopicPartition partition, Offset offset) {
  d_->setRecords(partition);
  if (d_->scene.records) d_->revealRecord(offset);
}

TopicPartition ClusterCanvas::recordsShown() const {
  if (d_->view.records.topic.v < 0) return {};
  d_->ensure();
  return d_->scene.records ? d_->view.records : TopicPartition{};
}

void CanvasImpl::openCloseUp(const Selection& place) {
  const Selection target = place;  // Choosing it lays the scene out again.
  choose(target);
  q->zoomInto(target.partition);
}

void ClusterCanvas::zoomInto(TopicPartition partition) {
  d_->ensure();
  const int row = d_->scene.layout.rowOf(partition);
  const QRectF place = row >= 0 ? d_->scene.layout.rowRect(row) & rect() : QRectF();
  std::vector<Shape> matrix = d_->painted;
  d_->setRecords(partition);
  if (!d_->reduced_motion && d_->timer.isActive() && !place.isEmpty()) d_->opening = {0, place, std::move(matrix)};
}

void CanvasImpl::setRecords(TopicPartition partition) {
  if (view.records == partition) return;
  view.records = partition;
  view.records_from = -1;
  view.records_zoom = 1;
  view.pressed.clear();
  view.hovered.clear();
  view.pointed = kNoBroker;
  opening = {};
  drag = {};
  showView();
  emit q->viewChanged();
}

// --- where in the log -------------------------------------------------------------------------------------------------------

void CanvasImpl::scrollRecords(double records) {
  const RecordsLayout& r = *scene.records;
  const AxisSpan window = r.scale.axis.window();
  const auto by = static_cast<std::int64_t>(records < 0 ? std::floor(records) : std::ceil(records));
  const std::int64_t first = std::max(window.first + by, r.start);
  if (first == window.first && by <= 0) return;
  // At the end of the log, the window follows it again.
  view.records_from = by > 0 && window.end + by >= r.end ? -1 : first;
  scrollBy(0, 0);
}

void CanvasImpl::revealRecord(Offset offset) {
  const OffsetAxis& axis = scene.records->scale.axis;
  if (axis.is_open(offset.v) || offset.v < scene.records->start) return;
  // A window away from the end of the log is smaller, so the record goes near its start.
  view.records_from = std::max(scene.records->start, offset.v - (axis.window().end - axis.window().first) / 6);
  scrollBy(0, 0);
}

void CanvasImpl::zoomRecords(double factor) {
  view.records_zoom = std::clamp(view.records_zoom * factor, kRecordsZoomLeast, 3.0);
  scrollBy(0, 0);
}

void CanvasImpl::fitRecords() {
  view.records_zoom = view.records_zoom == 1 ? kRecordsZoomLeast : 1;
  view.records_from = -1;
  scrollBy(0, 0);
}

bool CanvasImpl::wheelRecords(QWheelEvent& e) {
  const double steps = e.angleDelta().y() / 120.0;
  if (e.modifiers() & Qt::ControlModifier) {
    zoomRecords(std::pow(1.18, steps));
  } else {
    const double across = e.pixelDelta().isNull() ? (e.angleDelta().x() + e.angleDelta().y()) / 120.0 * 90 : e.pixelDelta().x() + e.pixelDelta().y();
    scrollRecords(-across / std::max(scene.records->scale.axis.record_width(), 1.0));
  }
  return true;
}

// --- keys and clicks --------------------------------------------------------------------------------------------------------

bool CanvasImpl::keyRecords(QKeyEvent& e) {
  switch (e.key()) {
    case Qt::Key_Escape:
      // The window ends the steps of a record, which also closes their close-up.
      if (snapshot->caption && snapshot->caption->steps > 0 && !snapshot->caption->is_scripted) return false;
      setRecords({});
      return true;
    case Qt::Key_Home: return scrollRecords(-1e15), true;
    case Qt::Key_End: return scrollRecords(1e15), true;
    case Qt::Key_Left:
    case Qt::Key_Right: break;
    default: return false;
  }
  // Along the records of the row that has the keyboard's mark.
  const Control* c = scene.find(focused);
  const RecordsRow* row = c && focus_visible && c->kind == ControlKind::records_row ? scene.records->row(c->target.broker) : nullptr;
  const api::PartitionView* p = row ? findPartition(*snapshot, view.records) : nullptr;
  const api::ReplicaView* r = p ? findReplica(*p, row->broker) : nullptr;
  if (!r || r->leo <= r->log_start) return false;
  const bool inside = selection.kind == Selection::Kind::record && selection.partition == p->id;
  const std::int64_t next = inside ? selection.offset.v + (e.key() == Qt::Key_Right ? 1 : -1) : r->leo.v - 1;
  const Offset offset{std::clamp(next, r->log_start.v, r->leo.v - 1)};
  const BrokerId broker = r->broker;
  revealRecord(offset);
  choose(Selection::ofRecord(view.records, broker, offset));
  return true;
}

void CanvasImpl::chooseRecord(const Control& row, QPointF at) {
  BrokerId broker{-1};
  const RecordBox* box = scene.records->boxAt(at, &broker);
  if (box && box->look == Term::deleted) box = nullptr;
  if (box && box->count > 1) return revealRecord(Offset{scene.records->scale.axis.offset_at(at.x() - scene.records->scale.left)});
  choose(box && broker == row.target.broker ? Selection::ofRecord(view.records, broker, Offset{box->offset}) : row.target);
  if (view.details && selection.kind == Selection::Kind::record) emit q->activated(selection);
}

void CanvasImpl::askWhyGone() {
  const api::PartitionView* p = findPartition(*snapshot, view.records);
  if (!p) return;
  cmd::Why question;
  question.about = cmd::Why::About::lost;
  question.partition = partitionName(*snapshot, p->id);
  send(question);
}

Html CanvasImpl::recordTipAt(QPointF at) {
  const api::PartitionView* p = findPartition(*snapshot, view.records);
  const api::RecordsView* seen = p ? recordsOf(*snapshot, *p) : nullptr;
  BrokerId broker{-1};
  const RecordBox* box = seen ? scene.records->boxAt(at, &broker) : nullptr;
  const auto index = static_cast<std::size_t>(box && box->index >= 0 ? box->index : 0);
  if (box && box->index >= 0 && broker.v >= 0 && index < seen->records.size()) return recordTip(*snapshot, *p, seen->records[index]);
  if (box && box->index >= 0 && broker.v < 0 && seen->left_out && index < seen->left_out->seen.size()) return goneTip(*snapshot, seen->left_out->seen[index]);
  return box ? barTip(*box) : Html();
}

}  // namespace hw::ui
