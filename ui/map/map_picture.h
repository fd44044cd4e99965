// The tiles of the map, painted; hears mouse and keys. GUI thread.
#pragma once

#include <QElapsedTimer>
#include <QPixmap>
#include <QTimer>
#include <QWidget>
#include <functional>
#include <memory>
#include <optional>

#include "core/explain/recent_events.h"
#include "ui/canvas/layout/leader_motion.h"
#include "ui/map/census.h"
#include "ui/map/map_layout.h"
#include "ui/shared/html.h"
#include "ui/shared/selection.h"

namespace hw::ui {

namespace map {
/// A replica's square. What is wrong is told by its shape too: a corner is missing where a copy is; who refuses writes has the bar of "no entry".
void paintSquare(QPainter& painter, const QRectF& rect, explain::PartitionStatus trouble, const QColor& colour, const QColor& ground);
/// A ring, and a star at the corner of a mark that has room for one. The star tells it from the other outlines without colour.
void paintNewLeader(QPainter& painter, const QRectF& rect, bool star);
}  // namespace map

class MapPicture : public QWidget {
  Q_OBJECT
 public:
  explicit MapPicture(QWidget* parent = nullptr);
  /// `census` is of this snapshot.
  void show(std::shared_ptr<const api::Snapshot> snapshot, map::Census census);
  /// The marks of new leaders get a ring. With `animate`, a crown also travels to each from the old leader.
  void setRecentChanges(std::shared_ptr<const explain::RecentChanges> changes, bool animate);
  bool crownsTravel() const { return crown_timer_.isActive(); }
  void select(const Selection& selection);
  /// Outlines the tile that the broker controls belong to.
  void outline(BrokerId broker);
  const Selection& selection() const { return selection_; }
  /// All others become faint.
  enum class Only { all, offline, refusing, under_replicated, at_floor, unclean, not_preferred };
  void setOnly(Only only);

  /// 1: the whole cluster is in sight. What is under `at`, in the widget's coordinates, stays there.
  void setZoom(double zoom, QPointF at);
  void setZoom(double zoom) { setZoom(zoom, QRectF(rect()).center()); }
  double zoom() const { return view_.zoom; }

  const map::MapLayout& places();
  /// Where a replica stands, in the widget's coordinates; empty: it has no mark of its own.
  QRectF markOf(TopicPartition partition, BrokerId broker);
  QRectF tileOf(BrokerId broker);
  /// Where that broker's replicas of all other partitions are. It is empty unless the tile is in view and shows names.
  std::vector<QRectF> otherNamedMarks(BrokerId broker, const std::vector<TopicPartition>& partitions);
  /// Whether the tiles are too narrow for the words "Broker" and "leaders".
  bool hasBareNumbers();
  const map::Census& census() const { return census_; }
  const canvas::Fonts& fonts() const { return fonts_; }
  QSize minimumSizeHint() const override { return {300, 120}; }

 signals:
  void selectionChanged(hw::ui::Selection selection);
  /// The broker under the pointer, or none.
  void pointedAt(hw::ui::Selection broker);
  /// The tiles were laid out again.
  void placesChanged();
  /// A double click or Enter.
  void activated(hw::ui::Selection selection);
  void menuWanted(hw::ui::Selection selection, QPoint global);
  /// A replica was dragged onto another broker.
  void moveWanted(hw::TopicPartition partition, hw::BrokerId from, hw::BrokerId to);

 protected:
  void paintEvent(QPaintEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;
  void changeEvent(QEvent* event) override;
  bool event(QEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;
  void mouseReleaseEvent(QMouseEvent* event) override;
  void mouseDoubleClickEvent(QMouseEvent* event) override;
  void contextMenuEvent(QContextMenuEvent* event) override;
  void leaveEvent(QEvent* event) override;
  void wheelEvent(QWheelEvent* event) override;
  void keyPressEvent(QKeyEvent* event) override;

 private:
  const map::TileBox* findTile(BrokerId broker);
  Selection thingAt(QPointF at);
  void choose(const Selection& selection);
  void step(int across, int down);
  Html tipAt(QPointF at);
  void stale();
  void describeSelection();
  void paintStill(QPainter& painter);
  void paintTile(QPainter& painter, const map::TileBox& tile);
  void paintHead(QPainter& painter, const map::TileBox& tile);
  void paintMarks(QPainter& painter, const map::TileBox& tile);
  void paintBands(QPainter& painter, const map::TileBox& tile);
  void paintChip(QPainter& painter, const QRectF& rect, const map::Mark& mark, const map::TileBox& tile);
  void paintReplica(QPainter& painter, const QRectF& rect, const map::Mark& mark, const map::TileBox& tile);
  void paintAlarms(QPainter& painter);
  void paintSelection(QPainter& painter);
  void paintCrowns(QPainter& painter);
  QColor colourOf(const map::Mark& mark, const map::TileBox& tile) const;
  void paintHeld(QPainter& painter);
  BrokerId dropBroker();
  bool isMeant(const map::Mark& mark) const;

  std::shared_ptr<const api::Snapshot> snapshot_;
  std::shared_ptr<const explain::RecentChanges> changes_;
  canvas::LeaderMotion crowns_;
  QElapsedTimer clock_;
  QTimer crown_timer_;
  map::Census census_;
  map::MapView view_;
  canvas::Fonts fonts_;
  std::optional<map::MapLayout> layout_;
  QPixmap still_;            // what does not change with the selection
  Selection selection_;
  BrokerId outlined_{-1};
  Only only_ = Only::all;
  QPointF dragged_from_;
  Selection held_;           // the replica that is dragged
  QPointF held_at_{-1, -1};  // where the pointer has it; negative: it was only pressed
};

}  // namespace hw::ui
