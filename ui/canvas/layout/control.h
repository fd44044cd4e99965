// Everything that can be clicked, focused or read aloud. Values, made anew with each picture. GUI thread.
#pragma once

#include <QRectF>
#include <QString>

#include <utility>

#include "core/api/snapshot.h"
#include "ui/shared/html.h"
#include "ui/shared/selection.h"

namespace hw::ui::canvas {

enum class ControlKind {
  broker, power, kill, pause, lag, topic, partition, cell, producer, acks, consumer, group, died, add_producer, add_consumer, consumer_power, consumer_kill, consumer_speed,
  add_broker, add_topic, replication, min_isr, unclean, send_record, rerun, rack, rack_isolate, rack_kill, rack_link, open_records,
  link, controller, heartbeat, records_row, records_shares, records_head, records_gone, records_back
};

struct Control {
  QString id;
  ControlKind kind = ControlKind::broker;
  QRectF rect;        // widget coordinates
  Selection target;   // what it belongs to
  int value = 0;      // acks: -1, 0 or 1
  bool on = false;    // acks: this one is set; power: the process runs; pause: it is paused
  api::WhyNot why = api::WhyNot::possible;  // why a click would do nothing
  QRectF seen;        // The part of `rect` that is in sight.
  std::pair<std::size_t, std::size_t> shapes;  // Its first shape in the scene's picture, and one past its last.

  bool enabled() const { return why == api::WhyNot::possible; }
  /// Reached by Tab; cells and headers are reached by arrows too.
  bool isButton() const {
    return kind == ControlKind::power || kind == ControlKind::kill || kind == ControlKind::pause || kind == ControlKind::acks || kind == ControlKind::records_back ||
           (kind >= ControlKind::add_producer && kind <= ControlKind::open_records);
  }
  /// One of several values of a setting.
  bool isSegment() const {
    return kind == ControlKind::acks || kind == ControlKind::min_isr || kind == ControlKind::replication || kind == ControlKind::consumer_speed;
  }
};

inline bool isRackControl(const Control& control) { return control.kind >= ControlKind::rack && control.kind <= ControlKind::rack_link; }

/// A broker's button: ControlKind::pause, kill or power.
Control brokerButton(const api::BrokerView& broker, ControlKind kind, const QRectF& rect);

/// The name a screen reader says: "Stop broker 2 (controlled shutdown)".
QString controlName(const api::Snapshot& snapshot, const Control& control);
/// The tooltip: what it is, its state, what a click does or why it does nothing.
Html controlTip(const api::Snapshot& snapshot, const Control& control);

}  // namespace hw::ui::canvas
