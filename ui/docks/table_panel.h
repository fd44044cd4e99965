// Building blocks of the table docks: a filter line and sortable tables. GUI thread.
#pragma once

#include <QHeaderView>
#include <QLineEdit>
#include <QTableView>
#include <QVBoxLayout>

#include "ui/docks/live_panel.h"
#include "ui/language/language.h"
#include "ui/models/cluster_models.h"
#include "ui/models/processing_model.h"
#include "ui/models/table_proxy.h"

namespace hw::ui {

/// A table in the program's look, with column widths from `model`; one row is selected at a time. Without a proxy it gets a TableProxy.
QTableView* makeTable(TableModel* model, const Words& name, QWidget* parent, TableProxy* proxy = nullptr);
inline TableProxy* proxyOf(const QTableView* table) { return static_cast<TableProxy*>(table->model()); }
/// A line edit that filters `proxy` as one types.
QLineEdit* makeFilter(TableProxy* proxy, const Words& name, QWidget* parent);
/// The margins and the spacing of a panel with a table.
QVBoxLayout* panelLayout(QWidget* panel);
/// Widths and row heights after the text size changed.
void restyleTable(QTableView* table);
/// A row was clicked, or Enter was pressed on it.
void onRowOpened(QTableView* table, const std::function<void(const QModelIndex&)>& opened);
/// The same, or the arrow keys came to the row. `chosen` gets its SubjectRole.
void onRowChosen(QTableView* table, const std::function<void(const QVariant&)>& chosen);

/// Tables of the snapshot under one filter. A row that is chosen is selected everywhere, and the other way round.
class TablePanel : public LivePanel {
  Q_OBJECT
 public:
  using LivePanel::LivePanel;
  QWidget* focusTarget() override { return tables_.front().view; }

 signals:
  /// The button beside the filter was clicked.
  void addRequested();

 protected:
  /// The thing that a row's SubjectRole stands for.
  using ThingOf = std::function<Selection(const QVariant&)>;
  /// The model's row for a thing, or -1.
  using RowOf = std::function<int(const Selection&)>;
  /// Without the two functions, the table takes no part in the selection.
  template <class Model>
  QTableView* addTable(Model* model, const Words& name, const ThingOf& thing_of = {}, RowOf row_of = {});
  /// Puts the filter and the button, if there is one, above `body`. Call it after all tables are added.
  void arrange(QWidget* body, const Words& filter_name, const std::optional<Words>& button = std::nullopt);
  void refresh(const api::Snapshot& snapshot) override;
  void markListed(const Selection& thing) override;

 private:
  struct Table {
    QTableView* view;
    std::function<void(const api::Snapshot&)> apply;
    RowOf row_of;
  };
  std::vector<Table> tables_;
};

class BrokersPanel : public TablePanel {
  Q_OBJECT
 public:
  explicit BrokersPanel(QWidget* parent = nullptr);
  BrokerModel* model() { return model_; }

 private:
  BrokerModel* model_;
};

class PartitionsPanel : public TablePanel {
  Q_OBJECT
 public:
  explicit PartitionsPanel(QWidget* parent = nullptr);
  /// Only partitions with a replica on that broker; {-1}: all.
  void showThoseOn(BrokerId broker);
  void setShowInternal(bool show);
  PartitionModel* model() { return model_; }

 private:
  PartitionModel* model_;
};

class TopicsPanel : public TablePanel {
  Q_OBJECT
 public:
  explicit TopicsPanel(QWidget* parent = nullptr);
  void setShowInternal(bool show);

 private:
  TopicModel* model_;
};

class GroupsPanel : public TablePanel {
  Q_OBJECT
 public:
  explicit GroupsPanel(QWidget* parent = nullptr);
};

/// The producers' ledger, what the consumer groups processed, and the runs of records that were acknowledged and lost.
class LedgerPanel : public TablePanel {
  Q_OBJECT
 public:
  explicit LedgerPanel(QWidget* parent = nullptr);

 signals:
  /// A lost run was clicked: the election that lost it.
  void eventRequested(hw::EventSeq seq);
  /// And which records.
  void lostRequested(hw::TopicPartition partition, hw::Offset first);

 protected:
  void refresh(const api::Snapshot& snapshot) override;

 private:
  LostModel* lost_;
  ProcessingModel* processing_;
  QTableView* processing_table_;
  QWidget* lost_box_;
};

}  // namespace hw::ui
