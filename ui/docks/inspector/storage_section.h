// The part of a broker's page that lists its log directories, and sets its disk size and bandwidth. GUI thread.
#pragma once

#include <QCoreApplication>
#include <QWidget>
#include <functional>
#include <vector>

#include "core/api/command.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

class StorageSection : public QWidget {
  Q_DECLARE_TR_FUNCTIONS(StorageSection)

 public:
  /// It has a button with a menu for each row of the fault table whose value is a number of bytes.
  StorageSection(BrokerId broker, const std::function<void(const Command&)>& send, QWidget* parent);
  void apply(const api::Snapshot& snapshot, const api::BrokerView& broker);

 private:
  struct Limit {
    const BrokerFault<ByteCount>* fault;
    ReasonButton* button;
    /// Any command of the fault. It is used to ask whether the cluster accepts it.
    Command command;
  };

  std::vector<Limit> limits_;
  QLabel* heading_;
  KeyValueForm* dirs_;
};

}  // namespace hw::ui
