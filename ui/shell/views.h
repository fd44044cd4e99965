// Which view of the cluster stands in the middle: the map of all brokers, the matrix of partitions and brokers, or tables. The size of the cluster chooses
// at first; what a person chooses holds until another cluster comes. GUI thread.
#pragma once

#include <QObject>
#include <memory>
#include <optional>

#include "core/api/snapshot.h"
#include "ui/shared/selection.h"

class QStackedWidget;

namespace hw::ui {

class ClusterCanvas;
class ClusterMap;
class Selected;
class TablesView;

class Views : public QObject {
  Q_OBJECT
 public:
  enum class View { matrix, map, tables };
  /// `stack` holds the matrix, then the map; the tables are put behind them.
  Views(QStackedWidget& stack, ClusterCanvas& canvas, ClusterMap& map, Selected& selected, QObject* parent);

  View shown() const { return shown_; }
  TablesView& tables() { return *tables_; }
  void choose(View view);
  void toggle() { choose(shown_ == View::map ? View::matrix : View::map); }
  void toggleTables();
  /// The keyboard goes to what is shown.
  void setFocus();
  /// One partition, record by record; {-1,-1}: what was there before.
  void showRecords(TopicPartition partition);
  void apply(const std::shared_ptr<const api::Snapshot>& snapshot);
  /// The next partition that is not well, the worst first; with -1 the one before.
  void nextTrouble(int by);
  void setShowInternal(bool on);
  /// Zoom of what is shown; 0 fits all in.
  void zoom(int by);
  /// Remembers the view, the zoom and the selection of the user's cluster, which a lesson or a demo is about to replace.
  void keep();
  /// Restores them as soon as the snapshot is of that cluster.
  void restore(quint64 cluster);
  /// Forgets them, unless restore() was called: the user's cluster will not return.
  void dropKept();

 signals:
  /// Of the view that is shown: partitions whose records are seen one by one.
  void detailWanted(std::vector<hw::TopicPartition> partitions);
  void messageRequested(const QString& text);

 private:
  void show(View view);
  void applyShown();
  void fade(bool is_faded);
  void restoreIfShown();
  void followRecord(const api::Snapshot& snapshot);

  QStackedWidget& stack_;
  ClusterCanvas& canvas_;
  ClusterMap& map_;
  TablesView* tables_;
  QWidget* veil_ = nullptr;
  Selected& selected_;
  std::shared_ptr<const api::Snapshot> snapshot_;
  View shown_ = View::matrix, before_tables_ = View::matrix;
  std::optional<View> chosen_;
  std::optional<View> before_records_;
  TopicPartition sole_partition_;  // It opens in the records view.
  TopicPartition followed_, before_followed_;
  struct Kept {
    std::optional<View> chosen;
    TopicPartition records;
    double zoom = 1;
    Selection selection;
    std::optional<quint64> cluster;  // Set once restore() was called.
  };
  std::optional<Kept> kept_;
};

}  // namespace hw::ui
