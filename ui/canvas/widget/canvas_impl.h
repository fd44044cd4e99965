// The insides of ClusterCanvas, shared by its painting and input files. GUI thread.
#pragma once

#include <QElapsedTimer>
#include <QRegion>
#include <QTimer>
#include <functional>
#include <memory>
#include <vector>

#include "core/api/command.h"
#include "core/api/host_parts.h"
#include "core/api/records.h"
#include "core/api/snapshot.h"
#include "core/base/search.h"
#include "ui/canvas/layout/leader_motion.h"
#include "ui/canvas/layout/offset_motion.h"
#include "ui/canvas/layout/scene.h"
#include "ui/canvas/layout/traffic_marks.h"
#include "ui/shared/words.h"

class QKeyEvent;
class QPainter;
class QWheelEvent;

namespace hw::ui {

class ClusterCanvas;
class MarkedScrollBar;

struct CanvasImpl {
  explicit CanvasImpl(ClusterCanvas* canvas);

  ClusterCanvas* q;
  std::shared_ptr<const api::Snapshot> snapshot;
  std::function<QString(const Command&)> tool_line;
  const api::ClientFaults* client_faults = nullptr;
  canvas::ViewState view;
  canvas::Fonts fonts;
  canvas::Scene scene;
  canvas::Traffic traffic;
  canvas::OffsetMotion motion;
  canvas::LeaderMotion crowns;
  canvas::Picture frame;                   // The frame that is being composed.
  std::vector<canvas::TrafficMark> marks;  // Its messages.
  std::vector<canvas::Shape> painted;      // The frame that the widget shows.
  QRegion expected;                        // What the timer has asked to have painted.
  /// The zoom from a row into the close-up.
  struct Opening {
    double progress = 1;
    QRectF row;
    std::vector<canvas::Shape> matrix;
  } opening;
  bool click_changed_view = false;  // The second click of a double click would hit whatever is there now.
  Selection selection;
  std::vector<Selection> marked;  // look selected as well
  double held_since_ms = 0;
  bool reduced_motion = false;
  QTimer halo;  // It runs while the ring around the pointer is shown.
  QPointF pointer{-100, -100};
  bool stale = true;  // the scene must be made anew
  api::RecordsWanted looked;  // the core was told of it

  struct Bars {
    MarkedScrollBar *rows, *columns, *records;
  } bars;

  QTimer timer;
  QElapsedTimer clock;
  std::optional<double> film_ms;  // If it is set, it replaces the clock.
  int frame_ms;
  double last_tick_ms = 0, next_tick_ms = 0;
  bool fresh = false;  // another picture came since the last tick

  // Input.
  QString focused;
  bool focus_visible = false;
  bool lag_dragging = false;
  struct Drag {
    TopicPartition partition;
    BrokerId from{-1};
    QPointF start, at;
    bool armed = false, active = false;
  } drag;

  double now() const { return film_ms.value_or(static_cast<double>(clock.nsecsElapsed()) / 1e6); }
  void remake();
  void makeBars();
  void placeBars();
  void ensure() {
    if (stale) remake();
  }
  void invalidate();
  void wake();
  void awaitFrame();
  void tick();
  void setOption(bool& option, bool on);
  void refont();
  void zoomAt(double zoom, QPointF anchor);
  void scrollBy(double dx, double dy);
  void tellDetail();
  /// Lays the scene out for a changed view, and asks the core for the details that it shows.
  void showView();
  /// What a control is called and says, with what differs on the other side.
  QString nameOf(const canvas::Control& c) const;
  Html tipOf(const canvas::Control& c) const;

  const canvas::Control* control(const QString& id);

  /// Fills `frame` and `marks`. A picture for a file has nothing that `moves` with the wall clock or the hand.
  void compose(bool moves);
  /// Makes the next frame the painted one, and returns the region in which it differs from the last.
  QRegion nextFrame();
  void paintFrame(QPainter& p, const QRegion& region);
  void paintOpening(QPainter& p);
  void addDrag();
  /// Shows the producer or the group of this client.
  void showClient(const Selection& client);
  void openCloseUp(const Selection& place);
  /// Shows the what-if card of the broker that this control belongs to, or none.
  void pointAt(const canvas::Control* control);

  void send(Command command);
  void choose(const Selection& s, bool tell = true);
  bool isChosen(const Selection& s) const { return s == selection || is_among(marked, s); }
  void activateControl(const canvas::Control& c, QPointF at);
  void openRackMenu(const canvas::Control& control, QPoint global);
  void sendLag(BrokerId broker, Duration lag, bool final);
  /// The message there; kind none: nothing.
  Selection hitThing(QPointF at);
  Html tipAt(QPointF at);
  void moveFocus(Qt::Key key);
  std::vector<QString> tabStops() const;
  bool tabTo(bool next);
  BrokerId dropTarget(QPointF at) const;

  // One partition's records in the place of the table (canvas_records.cpp). Where they return a bool: whether it was theirs.
  void setRecords(TopicPartition partition);
  void scrollRecords(double records);
  /// Opens the fold that contains this offset.
  void revealRecord(Offset offset);
  void zoomRecords(double factor);
  void fitRecords();
  bool wheelRecords(QWheelEvent& e);
  bool keyRecords(QKeyEvent& e);
  void chooseRecord(const canvas::Control& row, QPointF at);
  void askWhyGone();
  Html recordTipAt(QPointF at);
};

/// Call this at the end of the canvas's constructor (accessible.cpp).
void installCanvasAccessibility(QWidget* canvas);
void notifyCanvasFocus(QWidget* canvas, const QString& id);

}  // namespace hw::ui
