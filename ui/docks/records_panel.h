// The records of one partition as a table that can be sorted and filtered. GUI thread.
#pragma once

#include "core/api/records.h"
#include "ui/docks/live_panel.h"

class QComboBox;
class QLabel;
class QPushButton;
class QTableView;

namespace hw::ui {

class RecordTableModel;

/// Shows a page of api::kPlacesMax offsets. While the canvas shows a partition record by record, the table shows the same records.
class RecordsPanel : public LivePanel {
  Q_OBJECT

 public:
  explicit RecordsPanel(QWidget* parent = nullptr);

  QWidget* focusTarget() override;
  QTableView* table() const { return table_; }
  /// What the panel needs in Snapshot::records. It needs nothing while it is hidden.
  api::RecordsWanted wanted() const;
  /// While the canvas chooses the records, the panel's own choices are disabled.
  void setFollowsCanvas(bool follows);
  /// A panel that is closed, or behind another tab, asks the core for no records.
  void setInFront(bool in_front);

 signals:
  void wantedChanged();

 protected:
  void refresh(const api::Snapshot& snapshot) override;
  void follow(const Selection& thing) override;

 private:
  void choose(TopicPartition partition, Offset from);

  RecordTableModel* model_;
  QTableView* table_;
  QComboBox* topic_;
  QComboBox* partition_;
  QPushButton* older_;
  QPushButton* newer_;
  QLabel* range_;
  api::RecordsWanted wanted_;
  Offset first_shown_;
  bool follows_canvas_ = false;
  bool in_front_ = false;
};

}  // namespace hw::ui
