// The dialog in which a user types one record and sends it. GUI thread.
#pragma once

#include "ui/dialogs/dialogs.h"
#include "ui/shared/selection.h"

namespace hw::ui {

/// It closes as soon as the record is submitted, so that the record can be followed on the canvas.
class SendRecordDialog : public CommandDialog {
  Q_OBJECT
 public:
  /// A selected producer provides the topic and acks. `shown` is the partition of the records view, if that is open.
  SendRecordDialog(const Selection& selected, TopicPartition shown, HostBridge& bridge, QWidget* parent);
  std::vector<Command> commands() const override;

 protected:
  QString problem() const override;
  bool waitsForResult() const override { return false; }

 private:
  void preselect(const Selection& selected, TopicPartition shown);
  /// Zero if the chosen topic does not exist.
  int partitionCount() const;
  QString destinationText() const;
  void refresh();

  QLineEdit* key_;
  QLineEdit* value_;
  QComboBox* topic_;
  QSpinBox* partition_;
  QComboBox* acks_;
  QLabel* destination_;
};

}  // namespace hw::ui
