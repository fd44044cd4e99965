// The rows of the Records panel. GUI thread.
#pragma once

#include "core/api/snapshot.h"
#include "ui/models/keyed_model.h"

namespace hw::ui {

struct RecordTableRow {
  Offset offset;
  Time appended;
  std::string key;
  std::string value;
  std::string headers;
  bool tombstone = false;

  bool operator==(const RecordTableRow&) const = default;
};

/// Holds Snapshot::records as the leader has them. Without a leader it uses the longest replica.
class RecordTableModel : public KeyedModel<qint64, RecordTableRow> {
  Q_OBJECT

 public:
  enum Field { offset, appended, key, value, headers };

  explicit RecordTableModel(QObject* parent = nullptr);
  void apply(const api::Snapshot& snapshot);

  TopicPartition partition() const { return partition_; }
  /// The broker whose replica is shown.
  BrokerId broker() const { return broker_; }

 protected:
  qint64 keyOf(const RecordTableRow& record) const override { return record.offset.v; }
  QVariant cell(int at, int column, int role) const override;

 private:
  TopicPartition partition_;
  BrokerId broker_ = kNoBroker;
};

}  // namespace hw::ui
