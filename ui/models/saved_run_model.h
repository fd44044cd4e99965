// The tables of a run's outcome, as its session file stores it. GUI thread.
#pragma once

#include <QCoreApplication>
#include <array>
#include <vector>

#include "core/api/saved_run.h"
#include "ui/models/keyed_model.h"

namespace hw::ui {

class SavedRunModel : public TableModel {
  Q_DECLARE_TR_FUNCTIONS(hw::ui::SavedRunModel)
 public:
  enum class Table : std::uint8_t { deliveries, leaders, partitions, events };
  static constexpr std::array kTables{Table::deliveries, Table::leaders, Table::partitions, Table::events};

  /// `run` must outlive the model. It shows the first branch until showBranch() is called.
  SavedRunModel(const api::SavedRun& run, Table table, QObject* parent = nullptr);

  void showBranch(std::size_t index);
  QString title() const;
  static QString branchTitle(const api::SavedBranch& branch);

  int rowCount(const QModelIndex& parent = {}) const override;

 protected:
  QVariant cell(int row, int column, int role) const override;

 private:
  std::vector<Column> makeColumns() const;
  QStringList rowTexts(std::size_t row) const;

  const api::SavedRun& run_;
  Table table_;
  const api::SavedBranch* branch_ = nullptr;
  std::vector<const api::SavedEvent*> events_;
};

}  // namespace hw::ui
