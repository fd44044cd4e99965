// The consumers' side of the delivery report: one row for each group that has or had simulated members. GUI thread.
#pragma once

#include <QCoreApplication>
#include <string>

#include "core/api/snapshot.h"
#include "ui/models/keyed_model.h"

namespace hw::ui {

struct ProcessingRow {
  std::string group;
  std::int64_t once = 0;
  std::int64_t twice = 0;
  std::int64_t skipped = 0;
  bool operator==(const ProcessingRow&) const = default;
};

/// SubjectRole is the group's id, as a QString.
class ProcessingModel : public KeyedModel<std::string, ProcessingRow> {
  Q_DECLARE_TR_FUNCTIONS(ProcessingModel)

 public:
  enum Field { group, once, twice, skipped };
  explicit ProcessingModel(QObject* parent = nullptr);
  void apply(const api::Snapshot& snapshot);

 protected:
  std::string keyOf(const ProcessingRow& row) const override { return row.group; }
  QVariant cell(int at, int column, int role) const override;
};

}  // namespace hw::ui
