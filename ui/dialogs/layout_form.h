// The part of *New cluster* that chooses the racks, their nodes and the delays between them. GUI thread.
#pragma once

#include <QWidget>
#include <vector>

#include "core/engine/rack_layout.h"

class QButtonGroup;
class QGridLayout;
class QPushButton;
class QSpinBox;

namespace hw::ui {

constexpr int kLayoutReplicasMax = 12;
/// Each rack adds a row and a column to the table.
constexpr int kLayoutRacksMax = 5;

class LayoutForm : public QWidget {
  Q_OBJECT

 public:
  explicit LayoutForm(QWidget* parent);

  const api::RackLayout& racks() const { return layout_; }
  /// A sentence if the layout cannot be built.
  QString problem() const;

  int brokerCount() const;
  /// Spreads them evenly over the racks that have brokers.
  void setBrokerCount(int brokers);
  /// The racks that have brokers.
  int zoneCount() const;
  /// Spreads the brokers over that many zones, 1 ms apart, with three controllers. One zone is a plain cluster.
  void setZoneCount(int zones);
  /// The factor lasts until another layout is chosen.
  void setReplicationFactor(int replicas) { layout_.replication_factor = replicas; }

 signals:
  void changed();

 private:
  void choose(api::LayoutPreset preset);
  void spread(int brokers);
  void addRack();
  void rebuildTable();
  void addRackRow(QGridLayout& grid, std::size_t rack);
  /// The box keeps `value` up to date.
  QSpinBox* countBox(int& value, int least, int most, const QString& name);

  api::RackLayout layout_;
  QWidget* table_ = nullptr;
  QButtonGroup* presets_;
  /// Once the user has chosen a number of brokers, another layout keeps it.
  bool has_chosen_brokers_ = false;
};

}  // namespace hw::ui
