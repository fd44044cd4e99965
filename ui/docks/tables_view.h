// All brokers and all partitions as two large tables in the place of the picture, for who wants to sort and filter. GUI thread.
#pragma once

#include <QWidget>
#include <memory>

#include "core/api/snapshot.h"

class QPushButton;

namespace hw::ui {

class BrokersPanel;
class PartitionsPanel;
class Selected;

/// Who picks a broker sees only the partitions that have a replica on it, until all are asked for again.
class TablesView : public QWidget {
  Q_OBJECT
 public:
  explicit TablesView(QWidget* parent = nullptr);
  void apply(const std::shared_ptr<const api::Snapshot>& snapshot);
  void share(Selected& selected);
  void setShowInternal(bool on);
  PartitionsPanel& partitions() { return *partitions_; }
  QPushButton* allButton() { return all_; }

 private:
  void only(BrokerId broker);

  BrokersPanel* brokers_;
  PartitionsPanel* partitions_;
  QPushButton* all_;
};

}  // namespace hw::ui
