// What a run comes to under each combination of settings, for the page of `compare --html`. GUI thread.
#pragma once

#include <QCoreApplication>
#include <array>
#include <vector>

#include "core/api/compare.h"
#include "ui/models/keyed_model.h"

namespace hw::ui {

/// One row a combination. SubjectRole: its place in CompareTable::rows (int).
struct CompareRow {
  int place = 0;
  std::vector<std::string> names, values;
  bool present = false;
  hw::Text refused;
  bool has_result = true;
  std::array<double, api::kFaredColumns.size()> mean{}, worst{};
  bool operator==(const CompareRow&) const = default;
};

class CompareModel : public KeyedModel<int, CompareRow> {
  Q_DECLARE_TR_FUNCTIONS(CompareModel)
 public:
  /// The settings come first, then those of api::kFaredColumns, beginning with loss and outage.
  static constexpr int kSettings = 0, kFirstSum = 1;
  explicit CompareModel(QObject* parent = nullptr);
  void show(const api::CompareTable* table);
  /// "acks=all, min.insync.replicas=2"
  static QString settingsOf(const CompareRow& row);

 protected:
  int keyOf(const CompareRow& row) const override { return row.place; }
  QVariant cell(int row, int column, int role) const override;
};

}  // namespace hw::ui
