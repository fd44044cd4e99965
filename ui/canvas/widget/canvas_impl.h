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
#include "ui/canvas/layout/offset_motion.h"
#include "ui/canvas/layout/scene.h"
#include "ui/canvas/paint/assignment_motion.h"
#include "ui/canvas/paint/backdrop.h"
#include "ui/canvas/paint/leader_motion.h"
#include "ui/canvas/paint/paint_packets.h"
#include "ui/canvas/paint/paint_traffic.h"
#include "ui/canvas/paint/piece_cache.h"
#include "ui/canvas/paint/row_cache.h"

class QKeyEvent;
class QWheelEvent;

namespace hw::ui {

class ClusterCanvas;
class MarkedScrollBar;

struct CanvasImpl {
  explicit CanvasImpl(ClusterCanvas* canvas);

  ClusterCanvas* q;
  std::shared_ptr<const api::Snapshot> snapshot;  // What is drawn. `newest` can be a little later, if it brings only packets.
  std::shared_ptr<const api::Snapshot> newest;
  std::function<QString(const Command&)> tool_line;
  const api::ClientFaults* client_faults = nullptr;
  canvas::ViewState view;
  canvas::Fonts fonts;
  canvas::Scene scene;
  std::unique_ptr<canvas::Router> router;
  canvas::Traffic traffic;
  canvas::OffsetMotion motion;
  canvas::LeaderMotion crowns;
  canvas::AssignmentMotion assignments;
  canvas::Backdrop backdrop;
  canvas::RowCache cache;
  canvas::PieceCache pieces;
  quint64 made = 0;           // grows with each scene
  Selection selection;
  std::vector<Selection> marked;  // look selected as well
  canvas::Held held;
  double held_since_ms = 0;
  bool reduced_motion = false;
  QTimer halo;  // It runs while the ring around the pointer is shown.
  QPointF pointer{-100, -100};
  bool stale = true;  // the scene must be made anew
  std::vector<TopicPartition> detail;
  api::RecordsWanted looked;  // the core was told of it
  canvas::Compared compared;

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
  QString hovered, pressed, focused;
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
  void invalidate(bool picture = false);
  void wake();
  void awaitFrame();
  void tick();
  void showNewest();
  /// Whether `newest` brings only packets and a few milliseconds, so that the scene can stay (canvas_damage.cpp).
  bool bringsOnlyPackets() const;
  /// The traffic as it is drawn now (canvas_damage.cpp).
  const std::vector<canvas::TrafficMark>& trafficMarks();
  void noteChangedLights();
  canvas::PacketLook packetLook() const;
  struct Placed {
    quint64 scene = 0, traffic = 0;
    std::vector<canvas::TrafficMark> marks;
    std::vector<QRect> rects;  // Where marks may have been painted since the last frame.
    std::map<std::size_t, std::vector<QRectF>> lights;  // Where each lit wire is, by its look.
    std::ptrdiff_t newest_rects = 0;  // This many at the end belong to `marks`.
    bool is_painted = false;   // Whether a frame has had those.
  } placed;
  /// What the last frame showed, as far as takeDamage() compares it.
  struct Painted {
    std::shared_ptr<const api::Snapshot> snapshot;
    std::uint64_t links = 0;
    std::size_t records = 0, producers = 0, consumers = 0, log_dirs = 0, controllers = 0;
    QRectF producers_area, consumers_area;
    std::vector<canvas::RowLook> rows;  // of each row in view
    std::vector<canvas::TextBox> counters;  // of the producers' cards
    quint64 scene = 0;
  } painted;
  Painted shownNow() const;
  /// Whether the routes of the last frame also fit the scene that was just made (canvas_damage.cpp).
  bool keepsRoutes(const canvas::Layout& before) const;
  /// The region that has changed since the last call (canvas_damage.cpp).
  QRegion takeDamage(bool offsets_moved);
  void setOption(bool& option, bool on);
  void refont();
  void zoomAt(double zoom, QPointF anchor);
  void scrollBy(double dx, double dy);
  void tellDetail();
  /// Lays the scene out for a changed view, and asks the core for the details that it shows.
  void showView(bool picture = false);
  /// What a control is called and says, with what differs on the other side.
  QString nameOf(const canvas::Control& c) const;
  Html tipOf(const canvas::Control& c) const;

  const canvas::Control* control(const QString& id);

  void paint(QPainter& p, bool live);
  /// Paints `region` of the widget, with the help of the backdrop.
  void paintFrame(QPainter& p, const QRegion& region);
  /// Paints a part of the picture; live: or draws the one that was kept.
  void piece(QPainter& p, bool live, canvas::Piece kind, int index, const QRectF& rect, const canvas::PieceLook& look, const canvas::PieceCache::Paint& paint_it);
  /// What of a thing is under the pointer, and pressed.
  QString touchOf(const Selection& thing) const;
  void paintUnderPackets(QPainter& p, bool live);
  void paintRecordsScene(QPainter& p, bool live);
  void paintAddButtons(QPainter& p, bool live);
  void paintPacketsAndAbove(QPainter& p, bool live);
  void paintTopicHeadings(QPainter& p, bool live, bool above_brokers);
  void paintLabels(QPainter& p, bool live);
  void paintHeaders(QPainter& p, bool live);
  void paintProducers(QPainter& p, bool live);
  void paintConsumers(QPainter& p, bool live);
  void paintMarkedBrokers(QPainter& p);
  /// Dims every row but that of the followed record.
  void paintVeil(QPainter& p);
  void paintOverlays(QPainter& p);
  void paintDrag(QPainter& p);
  QRectF controllersArea() const { return {scene.layout.strip.topLeft(), QPointF(scene.layout.strip.right(), scene.layout.headers.top())}; }
  /// Shows the what-if card of the broker that this control belongs to, or none.
  void pointAt(const canvas::Control* control);

  void send(Command command);
  void choose(const Selection& s, bool tell = true);
  bool isChosen(const Selection& s) const { return s == selection || is_among(marked, s); }
  void activateControl(const canvas::Control& c, QPointF at);
  void openRackMenu(const canvas::Control& control, QPoint global);
  void sendLag(BrokerId broker, Duration lag, bool final);
  /// A packet, record or link where no control is meant; kind none: nothing.
  Selection hitThing(QPointF at);
  Selection recordAt(const canvas::Control& cell, QPointF at);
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
  Html recordsTipAt(QPointF at);
};

/// Call this at the end of the canvas's constructor (accessible.cpp).
void installCanvasAccessibility(QWidget* canvas);
void notifyCanvasFocus(QWidget* canvas, const QString& id);

}  // namespace hw::ui
