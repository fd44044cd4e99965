// The map of the whole cluster: counts of what is wrong at the top, causes and clients at the left, the brokers as tiles, what the colours mean below. GUI thread.
#pragma once

#include <QTimer>
#include <QWidget>
#include <array>
#include <memory>
#include <optional>
#include <vector>

#include "core/api/command.h"
#include "core/api/snapshot.h"
#include "ui/map/map_picture.h"

class QBoxLayout;
class QLabel;
class QPushButton;

namespace hw::ui {

class BrokerBar;
class CausesPanel;
class ClientList;
class LinkOverlay;
class MapLegend;
class RackTitle;
class Selected;

class ClusterMap : public QWidget {
  Q_OBJECT
 public:
  explicit ClusterMap(QWidget* parent = nullptr);
  /// Cheap: all is counted anew a few times a second.
  void apply(std::shared_ptr<const api::Snapshot> snapshot);
  /// What is picked here is selected everywhere, and the other way round.
  void share(Selected& selected);
  void setShowInternal(bool on);
  MapPicture& picture() { return *picture_; }
  CausesPanel& causes() { return *causes_; }
  BrokerBar& brokerBar() { return *bar_; }
  ClientList& clients() { return *clients_; }
  const LinkOverlay& links() const { return *links_; }
  /// The count of that kind, in the order of the enumeration below; hidden where there is none.
  enum Count { offline, refusing, under_replicated, at_floor, unclean, not_preferred, killed, stopped, paused, fenced, leaving, groups, kCounts };
  QPushButton* count(Count which) const { return counts_[which]; }
  /// What the last snapshot has, now.
  void refreshNow();

 signals:
  void selectionChanged(hw::ui::Selection selection);
  void activated(hw::ui::Selection selection);
  void menuWanted(hw::ui::Selection selection, QPoint global);
  /// The commands of one user action.
  void commandsRequested(const std::vector<hw::Command>& commands);
  void moveWanted(hw::TopicPartition partition, hw::BrokerId from, hw::BrokerId to);
  /// The other view.
  void matrixWanted();

 protected:
  void showEvent(QShowEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  void showCounts(const map::Census& census);
  void setCount(Count which, int n, const QString& words, const QString& tip);
  void only(Count which);
  void arrangeCounts();
  // These are in cluster_map_focus.cpp.
  QWidget* makeClientCard();
  void connectFocus();
  void select(const Selection& selection);
  /// What the pointer is on, or else the selection.
  Selection focused() const;
  void showFocus();
  void showLinks();
  void placeRackTitles();
  void openRackMenu(const RackTitle& title);

  std::shared_ptr<const api::Snapshot> snapshot_;
  MapPicture* picture_;
  CausesPanel* causes_;
  QBoxLayout* rows_;  // of counts: those of partitions, those of brokers and groups
  MapLegend* legend_;
  BrokerBar* bar_ = nullptr;
  QWidget* client_card_ = nullptr;
  QLabel* client_title_ = nullptr;
  QLabel* partition_card_ = nullptr;  // The replica list and the ISR of the selected partition.
  ClientList* clients_ = nullptr;
  LinkOverlay* links_ = nullptr;
  std::vector<RackTitle*> rack_titles_;
  Selection pointed_;
  QLabel* partitions_;  // the noun of the partition counts
  QLabel* well_;
  QPushButton* matrix_;
  std::array<QPushButton*, kCounts> counts_{};
  std::optional<Count> only_;
  QTimer later_;
  bool internal_ = false;
};

}  // namespace hw::ui
