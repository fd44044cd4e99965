// The picture of the cluster: brokers are columns, partitions are rows, a cell is one replica. Painted with QPainter, in software.
// GUI thread only. It decides nothing about the cluster: it draws a Snapshot and turns what a hand does into Commands.
#pragma once

#include <QRectF>
#include <QString>
#include <QWidget>
#include <functional>
#include <memory>
#include <vector>

#include "core/api/command.h"
#include "core/api/host_parts.h"
#include "core/api/records.h"
#include "core/api/snapshot.h"
#include "core/explain/recent_events.h"
#include "ui/canvas/layout/differences.h"
#include "ui/shared/metatypes.h"
#include "ui/shared/selected.h"

class QMenu;

namespace hw::ui {

struct CanvasImpl;
namespace canvas {
class Picture;
struct Spotlight;
/// Gets a picture, and the transform with which it would have been painted.
using PictureTaker = std::function<void(const Picture&, const QTransform&)>;
}  // namespace canvas

class ClusterCanvas : public QWidget {
  Q_OBJECT
 public:
  explicit ClusterCanvas(QWidget* parent = nullptr);
  ~ClusterCanvas() override;

  /// Shows this picture from the next frame on. Cheap: a frame is painted at most once each 16 ms.
  void apply(std::shared_ptr<const api::Snapshot> snapshot);

  void select(const Selection& selection);
  const Selection& selection() const;
  /// Scrolls, if it must, until the broker, partition or replica is in sight.
  void reveal(const Selection& thing);

  /// Marks what is not the same on the other side. `all` null: nothing is compared.
  void setCompared(canvas::Compared compared);
  /// The same zoom, and the same part of the rows and columns, as another canvas shows.
  void lookAs(const ClusterCanvas& other);

  /// Several things look selected, until something else is selected. Topics, brokers, partitions, replicas, producers and consumers.
  void mark(std::vector<Selection> things);
  const std::vector<Selection>& marked() const;

  /// 1 is "everything fits as well as it can"; up to 8.
  void setZoom(double zoom);
  double zoom() const;

  /// Marks these changes until others are set. A crown travels for each leader change that is new.
  void setRecentChanges(std::shared_ptr<const explain::RecentChanges> changes);
  /// The button Compare settings on the first producer's card.
  void setOffersComparison(bool on);
  /// Dims the controls that a lesson's step does not need, and leaves out the explanations. Null ends that.
  void setSpotlight(std::shared_ptr<const canvas::Spotlight> spotlight);
  void setShowDetails(bool on);    // See ViewState::details. It is off by default.
  bool showDetails() const;
  void setShowControl(bool on);    // heartbeats, fencing and other traffic of the controller
  void setShowInternal(bool on);   // topics such as __consumer_offsets; hidden by default
  void setFoldIdentical(bool on);  // partitions that look alike become one counted row
  void setReducedMotion(bool on);  // Nothing glides or flashes.
  static constexpr int kFrameMs = 16;
  void setFrameMs(int ms);         // what moves is painted so often
  int frameMs() const;
  /// Animations take this time instead of the wall clock's, so that an export does not depend on the machine's speed.
  void setFilmTime(double ms);
  /// Time stands still for something, until a person lets it happen.
  bool waits() const;
  /// Enlarges all but the controls, and draws a halo around the pointer while it moves.
  void setPresenting(bool on);
  /// See ViewState::hides_predictions.
  void setHidesPredictions(bool on);
  void setShowButtons(bool on);    // on by default
  void setShowSides(bool on);      // producers and consumers; on by default
  /// Shows one partition record by record in the place of the table; {-1,-1}: the table again.
  void showRecords(TopicPartition partition);
  /// The same, and the close-up grows out of its row if that is in sight.
  void zoomInto(TopicPartition partition);
  /// The same, with that record in the middle.
  void showRecord(TopicPartition partition, Offset offset);
  /// The partition that is shown so, or {-1,-1}.
  TopicPartition recordsShown() const;

  std::shared_ptr<const explain::RecentChanges> recentChanges() const;
  bool showControl() const;
  bool showInternal() const;
  bool foldIdentical() const;
  bool reducedMotion() const;

  /// Paints the present view into `target`; for PNG and SVG. Works on the offscreen platform.
  /// If there is a `taker`, it gets the picture instead, and only the scroll bars are painted.
  void paintScene(QPainter& painter, QRectF target, const canvas::PictureTaker& taker = {});

  /// Where a control is, in widget coordinates; empty when it is not in view. For tests and screen readers. Ids:
  /// "broker/2[/power|/kill|/lag|/pause]", "heartbeat/2", "rack/NAME[/isolate|/kill]", "rack-link/A/B", "controller/100",
  /// "topic/NAME[/unclean]", "topic/NAME/min_isr|replication/2", "partition/NAME-0", "cell/NAME-0/2", "producer/P[/send]",
  /// "producer/P/acks/0|1|all", "reruns", "consumer/C[/power|/kill]", "group/G", "died", "add/broker|topic|producer|consumer".
  /// In the close-up: "records/2" (a broker's row), "records/back|head|gone", "partition/NAME-1/records".
  QRectF controlRect(const QString& id) const;
  /// Ids of everything that can be reached by keyboard, in order.
  QStringList controlIds() const;
  /// Does what a click on the control does. False when there is no such control.
  bool activate(const QString& id);
  QString controlName(const QString& id) const;
  QString controlTip(const QString& id) const;
  /// What is picked here is selected everywhere, and the other way round.
  void share(Selected& selected);
  /// Screen readers say it now: a broker died, records are lost.
  void announce(const QString& sentence);
  void focusControl(const QString& id);
  /// Tells what does the same on a real cluster; menus then offer it to be copied.
  void setToolLine(std::function<QString(const Command&)> line);
  /// The menu of a real client offers these faults. It may be null.
  void setClientFaults(const api::ClientFaults* faults);
  /// The context menu of a thing; the caller owns it.
  QMenu* makeMenu(const Selection& of);
  /// Shows it there, in coordinates of the screen.
  void openMenu(const Selection& of, QPoint global);

  QSize sizeHint() const override;
  QSize minimumSizeHint() const override;

 public slots:
  void zoomIn();
  void zoomOut();
  void zoomFit();

 signals:
  void commandRequested(hw::Command command);
  /// Several commands of one user action.
  void commandsRequested(const std::vector<hw::Command>& commands);
  void selectionChanged(hw::ui::Selection selection);
  /// Another thing is marked as selected, by hand or by select().
  void selectionShown(hw::ui::Selection selection);
  /// What other widgets change now is painted in the same frame as the canvas.
  void frameStarted();
  void detailsChanged(bool on);
  /// Zoomed or scrolled.
  void viewChanged();
  /// A double click or Enter on something: show it in the inspector.
  void activated(hw::ui::Selection selection);
  /// The partition that is looked at record by record, and where (Records::look_at_records).
  void recordsWanted(const hw::api::RecordsWanted& wanted);
  /// The line at the foot was clicked: what do the marks and words mean?
  void wordsRequested();
  /// The user wants to type a record for the selected producer, topic or partition.
  void sendRecordRequested();
  void createTopicRequested();
  /// The user wants a cluster whose controllers can fail.
  void quorumRequested();
  void comparisonRequested();
  /// The user chose a fault of `verify` for a real client.
  void faultRequested(const QString& fault, const std::string& client);
  /// A sentence for the person, such as why a greyed control does nothing.
  void messageRequested(QString text);

 protected:
  void paintEvent(QPaintEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;
  void changeEvent(QEvent* event) override;
  bool event(QEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;
  void mouseReleaseEvent(QMouseEvent* event) override;
  void mouseDoubleClickEvent(QMouseEvent* event) override;
  void leaveEvent(QEvent* event) override;
  void wheelEvent(QWheelEvent* event) override;
  void keyPressEvent(QKeyEvent* event) override;
  void focusInEvent(QFocusEvent* event) override;
  void contextMenuEvent(QContextMenuEvent* event) override;
  bool focusNextPrevChild(bool next) override;

 private:
  friend class CanvasAccessible;
  friend struct CanvasProbe;  // in the tests
  std::unique_ptr<CanvasImpl> d_;
};

}  // namespace hw::ui
