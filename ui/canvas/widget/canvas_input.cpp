// ClusterCanvas: mouse and wheel. What a hand does becomes a Command or a Selection.
#include <QApplication>
#include <QMouseEvent>
#include <QWheelEvent>
#include <cmath>

#include "core/api/settings.h"
#include "ui/canvas/layout/broker_buttons.h"
#include "ui/canvas/layout/broker_menu.h"
#include "ui/canvas/layout/lag_scale.h"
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
  showClient(s);
  invalidate();
  emit q->selectionShown(s);
  if (tell) emit q->selectionChanged(s);
}

void CanvasImpl::sendLag(BrokerId broker, Duration lag, bool final) {
  view.held = {broker, lag};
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
      if (auto command = newConsumer(*snapshot, {}, QString::fromStdString(scene.group.value_or("")))) send(*command);
      else emit q->messageRequested(CanvasText::tr("There is no topic to read from."));
      break;
    case ControlKind::consumer_power:
    case ControlKind::consumer_kill: {
      const api::ConsumerView& consumer = *findConsumer(*snapshot, c.target.client.consumer);
      if (consumer.running) send(cmd::ConsumerStop{consumer.name, c.kind == ControlKind::consumer_kill});
      else if (auto start = restartOf(*snapshot, consumer)) send(*start);
      break;
    }
    case ControlKind::consumer_speed:
      if (!c.on) send(cmd::ConsumerSet{findConsumer(*snapshot, c.target.client.consumer)->name, {{"work.ms", std::to_string(c.value)}}});
      break;
    case ControlKind::partition: openCloseUp(c.target); break;
    case ControlKind::link:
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
    default:
      // A real client may have taken the place of a client that is still selected.
      showClient(c.target);
      invalidate();
      choose(c.target);
  }
}

Selection CanvasImpl::hitThing(QPointF at) {
  compose(false);
  double best = 8;
  Selection found;
  for (const TrafficMark& mark : marks) {
    // A message passes over records and controls, which must stay clickable while time runs.
    const bool is_on_it = snapshot->paused && mark.rect.contains(at);
    const double distance = (is_on_it ? 0 : QLineF(mark.rect.center(), at).length()) + (isIdlePacket(mark.track.packet) ? 2 : 0);
    if (distance >= best) continue;
    best = distance;
    found = Selection::ofPacket(mark.track.packet.id);
  }
  return found;
}

void ClusterCanvas::mousePressEvent(QMouseEvent* e) {
  const QPointF at = e->position();
  d_->focus_visible = d_->click_changed_view = false;
  if (e->button() != Qt::LeftButton) return QWidget::mousePressEvent(e);
  d_->ensure();
  // A packet under the hand is meant, also where it lies over a cell.
  const Selection thing = d_->hitThing(at);
  const Control* c = d_->scene.at(at);
  if (thing.kind == Selection::Kind::packet && !(c && c->isButton())) return d_->choose(thing);
  if (!c && thing.kind == Selection::Kind::none && d_->scene.legend.contains(at)) return emit wordsRequested();
  if (!c) {
    const Layout& l = d_->scene.layout;
    const Selection row = (l.gutter | l.rows_area).contains(at) ? d_->scene.placeAt(at) : Selection();
    d_->click_changed_view = row.kind != Selection::Kind::none;
    return d_->click_changed_view ? d_->openCloseUp(row) : d_->choose({});
  }
  d_->view.pressed = c->id;
  d_->focused = c->id;
  if (c->kind == ControlKind::cell) d_->drag = {c->target.partition, c->target.broker, at, at, true, false};
  if (c->kind == ControlKind::lag) {
    d_->lag_dragging = true;
    const Control slider = *c;  // the command may bring a new scene
    d_->sendLag(slider.target.broker, lagFromX(slider.rect, at.x()), false);
  }
  d_->invalidate();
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
    if (const Control* c = d_->scene.find(d_->view.pressed)) d_->sendLag(c->target.broker, lagFromX(c->rect, at.x()), false);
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
  if (id != d_->view.hovered) {
    d_->view.hovered = id;
    d_->pointAt(c);
    d_->stale = d_->fresh = true;
    d_->wake();
  }
  const bool button = c && (c->isButton() || c->kind == ControlKind::lag || c->kind == ControlKind::partition || c->kind == ControlKind::cell);
  setCursor(button ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void ClusterCanvas::mouseReleaseEvent(QMouseEvent* e) {
  const QPointF at = e->position();
  if (e->button() != Qt::LeftButton) return QWidget::mouseReleaseEvent(e);
  d_->ensure();
  const QString id = std::exchange(d_->view.pressed, QString());
  const Control* found = d_->scene.find(id);
  if (d_->lag_dragging) {
    d_->lag_dragging = false;
    if (found) d_->sendLag(found->target.broker, lagFromX(found->rect, at.x()), true);
    return;
  }
  const CanvasImpl::Drag drag = std::exchange(d_->drag, CanvasImpl::Drag{});
  unsetCursor();
  d_->invalidate();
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
  const TopicPartition before = d_->view.records;
  // The keyboard only selects a cell, because its arrows go on from there.
  if (c.kind == ControlKind::cell) d_->openCloseUp(c.target);
  else d_->activateControl(c, at);
  d_->click_changed_view = before != d_->view.records;
}

void ClusterCanvas::mouseDoubleClickEvent(QMouseEvent* e) {
  if (d_->click_changed_view) return;
  d_->ensure();
  const Control* c = d_->scene.at(e->position());
  // The first click has turned Start into Stop, or the other way round.
  if (c && (c->kind == ControlKind::power || c->kind == ControlKind::consumer_power || c->kind == ControlKind::rack_kill ||
            c->kind == ControlKind::rack_isolate))
    return;
  if (e->button() != Qt::LeftButton || (c && (c->isButton() || c->kind == ControlKind::lag))) return mousePressEvent(e);
  Selection s = d_->hitThing(e->position());
  if (s.kind == Selection::Kind::none && c) s = c->target;
  if (s.kind == Selection::Kind::none) return;
  d_->choose(s);
  emit activated(s);
  openMenu(s, e->globalPosition().toPoint());
}

void ClusterCanvas::leaveEvent(QEvent*) {
  d_->view.hovered.clear();
  d_->halo.stop();
  d_->pointAt(nullptr);
  d_->invalidate();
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
  if (e->modifiers() & Qt::ShiftModifier) {
    d_->scrollBy(pixels, 0);
  } else {
    d_->scrollBy(across, pixels);
  }
}

}  // namespace hw::ui
