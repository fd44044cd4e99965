// ClusterCanvas: mouse and wheel. What a hand does becomes a Command or a Selection.
#include <QApplication>
#include <QMouseEvent>
#include <QWheelEvent>
#include <cmath>

#include "core/api/settings.h"
#include "ui/canvas/layout/broker_menu.h"
#include "ui/canvas/layout/menu.h"
#include "ui/canvas/layout/records_layout.h"
#include "ui/canvas/widget/canvas_impl.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/shared/why_not.h"

namespace hw::ui {

using namespace canvas;

/// The halo goes when the pointer has rested for this long.
constexpr int kHaloMs = 1500;

void CanvasImpl::send(Command command) { emit q->commandRequested(std::move(command)); }

void CanvasImpl::choose(const Selection& s, bool tell) {
  if (selection == s && marked.empty()) return;
  marked.clear();
  selection = s;
  invalidate();
  emit q->selectionShown(s);
  if (tell) emit q->selectionChanged(s);
}

void CanvasImpl::sendLag(BrokerId broker, Duration lag, bool final) {
  held = {broker, lag};
  held_since_ms = now();
  invalidate();
  // One drag is one act: to be undone at once, and one line of the journal.
  if (final) send(cmd::LagBroker{broker, lag});
}

void CanvasImpl::activateControl(const Control& c, QPointF at) {
  if (!c.enabled()) {
    emit q->messageRequested(whyNotText(c.why));
    return;
  }
  switch (c.kind) {
    case ControlKind::power:
    case ControlKind::kill:
    case ControlKind::pause: send(brokerAction(c)); break;
    case ControlKind::acks: {
      const api::ProducerView* p = findProducer(*snapshot, c.target.client.producer);
      if (p && !c.on) send(cmd::ProducerSet{p->name, {{"acks", c.value < 0 ? "all" : std::to_string(c.value)}}});
      break;
    }
    case ControlKind::min_isr:
      if (!c.on) send(cmd::SetTopic{partitionName(*snapshot, c.target.partition).topic, setting::kMinIsr, std::to_string(c.value)});
      break;
    case ControlKind::unclean: send(cmd::SetTopic{partitionName(*snapshot, c.target.partition).topic, setting::kUncleanElection, c.on ? "false" : "true"}); break;
    case ControlKind::replication:
      if (!c.on) send(cmd::TopicReplication{partitionName(*snapshot, c.target.partition).topic, c.value, {}});
      break;
    case ControlKind::rack:
    case ControlKind::rack_link: openRackMenu(c, q->mapToGlobal(c.rect.bottomLeft().toPoint())); break;
    case ControlKind::rack_isolate:
    case ControlKind::rack_kill: {
      const std::string rack = scene.layout.racks->all[static_cast<std::size_t>(c.value)].name;
      if (c.kind == ControlKind::rack_kill) send(cmd::RackAction{c.on ? cmd::BrokerVerb::start : cmd::BrokerVerb::kill, rack});
      else send(c.on ? cmd::RackLink::reconnect({.rack = rack}) : cmd::RackLink::isolate({.rack = rack}));
      break;
    }
    case ControlKind::rerun: emit q->comparisonRequested(); break;
    case ControlKind::add_topic: emit q->createTopicRequested(); break;
    case ControlKind::open_records: setRecords(c.target.partition); break;
    case ControlKind::add_broker: send(newBroker(*snapshot)); break;
    case ControlKind::add_producer:
      if (auto command = newProducer(*snapshot)) send(*command);
      else emit q->messageRequested(CanvasText::tr("There is no topic to write to."));
      break;
    case ControlKind::send_record:
      // A stopped producer has no queue and no connections.
      if (const api::ProducerView* p = findProducer(*snapshot, c.target.client.producer))
        send(p->running ? Command{cmd::ProducerQueue{p->name}} : Command{cmd::ProducerSend{p->name, {}}});
      break;
    case ControlKind::add_consumer:
      if (auto command = newConsumer(*snapshot)) send(*command);
      else emit q->messageRequested(CanvasText::tr("There is no topic to read from."));
      break;
    case ControlKind::cell: choose(recordAt(c, at)); break;
    case ControlKind::controller: {
      const Selection target = c.target;  // choosing it may lay the scene out anew
      const QPoint below = q->mapToGlobal(c.rect.bottomLeft().toPoint());
      choose(target);
      q->openMenu(target, below);
      break;
    }
    case ControlKind::records_back: setRecords({}); break;
    case ControlKind::records_row: chooseRecord(c, at); break;
    case ControlKind::records_gone: askWhyGone(); break;
    default: choose(c.target);
  }
}

Selection CanvasImpl::recordAt(const Control& cell, QPointF at) {
  const api::PartitionView* p = findPartition(*snapshot, cell.target.partition);
  const api::ReplicaView* r = p ? findReplica(*p, cell.target.broker) : nullptr;
  if (!r || scene.layout.level != Level::close) return cell.target;
  const QRectF bar = cellFrame(cell.rect, scene.layout.level, view.details, fonts).lane;
  if (!bar.contains(at)) return cell.target;
  const api::OffsetAxis axis = shownScale(scene, scene.layout.rowOf(p->id)).axis;
  const std::int64_t offset = axis.offset_at(at.x() - bar.left());
  if (offset < r->log_start.v || offset >= r->leo.v || !axis.is_open(offset)) return cell.target;
  return Selection::ofRecord(p->id, r->broker, Offset{offset});
}

Selection CanvasImpl::hitThing(QPointF at) {
  ensure();
  const Layout& l = scene.layout;
  if (at.x() < l.left.right() || (!scene.records && at.x() > l.right.left())) return {};
  double best = 8;
  Selection found;
  for (const TrafficMark& mark : trafficMarks()) {
    if (!mark.track) continue;
    const Track& t = *mark.track;
    // A label passes over records and controls, which must stay clickable while time runs.
    const bool on_label = snapshot->paused && mark.rect.contains(at);
    if (on_label && mark.kind == TrafficMark::Kind::token) return Selection::ofPacket(t.packet.id);  // It covers any dot.
    const double d = on_label ? 0 : QLineF(mark.rect.center(), at).length() + (isIdlePacket(t.packet) ? 2 : 0);
    if (d < best) {
      best = d;
      found = Selection::ofPacket(t.packet.id);
    }
  }
  if (found.kind != Selection::Kind::none || scene.records) return found;
  if (scene.at(at)) return {};  // a cell lies over a link
  best = 5;
  for (const Wire& k : scene.wires) {
    const Route* r = k.from.id < 0 || k.to.id < 0 ? nullptr : router->route(k.from, k.to, k.partition);
    if (!r || !r->visible || !r->bounds().adjusted(-6, -6, 6, 6).contains(at)) continue;
    const double d = r->distanceTo(at);
    if (d < best) {
      best = d;
      // A link goes from the node that sends the requests.
      found = k.from.kind == NodeKind::producer ? Selection::ofLink(k.from, k.to) : Selection::ofLink(k.to, k.from);
    }
  }
  for (const api::LinkView& k : l.racks->other_links) {
    const Route* r = router->route(k.from, k.to, {});
    if (r && r->distanceTo(at) < std::max(best, 10.0)) found = Selection::ofLink(k.from, k.to);
  }
  return found;
}

void ClusterCanvas::mousePressEvent(QMouseEvent* e) {
  const QPointF at = e->position();
  d_->focus_visible = false;
  if (e->button() != Qt::LeftButton) return QWidget::mousePressEvent(e);
  d_->ensure();
  // A packet under the hand is meant, also where it lies over a cell.
  const Selection thing = d_->hitThing(at);
  const Control* c = d_->scene.at(at);
  if (thing.kind == Selection::Kind::packet && !(c && c->isButton())) return d_->choose(thing);
  if (!c && thing.kind == Selection::Kind::none && d_->scene.layout.legend.contains(at)) return emit wordsRequested();
  if (!c) {
    const Selection mark = d_->scene.layout.level == Level::overview ? d_->scene.placeAt(at) : Selection();
    return d_->choose(mark.kind != Selection::Kind::none ? mark : thing);
  }
  d_->pressed = c->id;
  d_->focused = c->id;
  if (c->kind == ControlKind::cell) d_->drag = {c->target.partition, c->target.broker, at, at, true, false};
  if (c->kind == ControlKind::lag) {
    d_->lag_dragging = true;
    const Control slider = *c;  // the command may bring a new scene
    d_->sendLag(slider.target.broker, lagFromX(slider.rect, at.x()), false);
  }
  update();
}

void ClusterCanvas::mouseMoveEvent(QMouseEvent* e) {
  const QPointF at = e->position();
  d_->pointer = at;
  if (d_->view.presenting) {
    d_->halo.start(kHaloMs);
    update();
  }
  d_->ensure();
  if (d_->lag_dragging) {
    if (const Control* c = d_->scene.find(d_->pressed)) d_->sendLag(c->target.broker, lagFromX(c->rect, at.x()), false);
    return;
  }
  if (d_->drag.armed) {
    d_->drag.at = at;
    if (!d_->drag.active && (at - d_->drag.start).manhattanLength() > QApplication::startDragDistance()) d_->drag.active = true;
    if (d_->drag.active) {
      setCursor(Qt::ClosedHandCursor);
      update();
    }
    return;
  }
  const Control* c = d_->scene.at(at);
  const QString id = c ? c->id : QString();
  if (id != d_->hovered) {
    d_->hovered = id;
    d_->pointAt(c);
    update();
  }
  const bool button = c && (c->isButton() || c->kind == ControlKind::lag);
  setCursor(button ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void ClusterCanvas::mouseReleaseEvent(QMouseEvent* e) {
  const QPointF at = e->position();
  if (e->button() != Qt::LeftButton) return QWidget::mouseReleaseEvent(e);
  d_->ensure();
  const QString id = std::exchange(d_->pressed, QString());
  const Control* found = d_->scene.find(id);
  if (d_->lag_dragging) {
    d_->lag_dragging = false;
    if (found) d_->sendLag(found->target.broker, lagFromX(found->rect, at.x()), true);
    return;
  }
  const CanvasImpl::Drag drag = std::exchange(d_->drag, CanvasImpl::Drag{});
  unsetCursor();
  update();
  if (drag.active) {
    const BrokerId to = d_->dropTarget(at);
    const api::PartitionView* p = findPartition(*d_->snapshot, drag.partition);
    if (!p || to.v < 0 || to == drag.from) return;
    if (findReplica(*p, to))
      emit messageRequested(
          CanvasText::tr("Broker %1 already has a replica of %2.").arg(to.v).arg(QString::fromStdString(p->name)));
    else d_->send(cmd::Reassign{partitionName(*d_->snapshot, p->id), movedReplicas(*p, drag.from, to), {}});
    return;
  }
  if (!found || !found->rect.contains(at)) return;
  const Control c = *found;
  d_->activateControl(c, at);
}

void ClusterCanvas::mouseDoubleClickEvent(QMouseEvent* e) {
  d_->ensure();
  const Control* c = d_->scene.at(e->position());
  // The first click has turned Start into Stop, or the other way round.
  if (c && (c->kind == ControlKind::power || c->kind == ControlKind::rack_kill || c->kind == ControlKind::rack_isolate)) return;
  if (e->button() != Qt::LeftButton || (c && (c->isButton() || c->kind == ControlKind::lag))) return mousePressEvent(e);
  Selection s = d_->hitThing(e->position());
  if (s.kind == Selection::Kind::none && c) s = c->target;
  if (s.kind == Selection::Kind::none && d_->scene.layout.level == Level::overview)  // a mark is no control there
    if (const Selection mark = d_->scene.placeAt(e->position()); mark.kind != Selection::Kind::none) s = Selection::ofPartition(mark.partition);
  if (s.kind == Selection::Kind::none) return;
  d_->choose(s);
  using K = Selection::Kind;
  if (!d_->scene.records && (s.kind == K::partition || s.kind == K::replica || s.kind == K::record)) return showRecords(s.partition);
  emit activated(s);
  openMenu(s, e->globalPosition().toPoint());
}

void ClusterCanvas::leaveEvent(QEvent*) {
  d_->hovered.clear();
  d_->halo.stop();
  d_->pointAt(nullptr);
  update();
}

void ClusterCanvas::wheelEvent(QWheelEvent* e) {
  const QPointF at = e->position();
  const double steps = e->angleDelta().y() / 120.0;
  e->accept();
  d_->ensure();
  if (d_->scene.records && d_->wheelRecords(*e)) return;
  if (e->modifiers() & Qt::ControlModifier) {
    d_->zoomAt(d_->view.zoom * std::pow(1.18, steps), at);
    return;
  }
  const double pixels = e->pixelDelta().y() != 0 ? -e->pixelDelta().y() : -steps * 60;
  const double across = e->pixelDelta().x() != 0 ? -e->pixelDelta().x() : -e->angleDelta().x() / 2.0;
  if (at.x() < d_->scene.layout.left.right()) {
    d_->view.left_scroll = std::max(0.0, d_->view.left_scroll + pixels);
    d_->invalidate();
  } else if (at.x() > d_->scene.layout.right.left()) {
    d_->view.right_scroll = std::max(0.0, d_->view.right_scroll + pixels);
    d_->invalidate();
  } else if (e->modifiers() & Qt::ShiftModifier) {
    d_->scrollBy(pixels, 0);
  } else {
    d_->scrollBy(across, pixels);
  }
}

}  // namespace hw::ui
