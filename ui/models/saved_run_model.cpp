#include "ui/models/saved_run_model.h"

#include "ui/shared/text.h"

namespace hw::ui {
namespace {

QString savedBrokers(const std::vector<std::int32_t>& brokers) {
  QStringList ids;
  for (const std::int32_t id : brokers) {
    if (id >= 0) ids << QString::number(id);
  }
  return ids.isEmpty() ? SavedRunModel::tr("none") : ids.join(QLatin1Char(','));
}

QStringList savedLeaderRow(const api::SavedEvent& event) {
  const QString change = event.kind == "leader_unclean" ? SavedRunModel::tr("Leader (unclean election)")
                         : event.is_election()          ? SavedRunModel::tr("Leader")
                                                        : QStringLiteral("ISR");
  return {
      text::clock(event.at),    text::qs(event.partition), change,
      savedBrokers(event.from), savedBrokers(event.to),    event.is_election() ? QString::number(event.leader_epoch) : QString()};
}

}  // namespace

SavedRunModel::SavedRunModel(const api::SavedRun& run, Table table, QObject* parent)
    : TableModel(parent), run_(run), table_(table) {
  showBranch(0);
  setColumns([this] { return makeColumns(); });
}

void SavedRunModel::showBranch(std::size_t index) {
  beginResetModel();
  branch_ = &run_.branches.at(index);
  if (table_ == Table::leaders || table_ == Table::events) events_ = run_.events_of(index);
  if (table_ == Table::leaders)
    std::erase_if(events_, [](const api::SavedEvent* e) { return !e->is_election() && !e->is_isr_change(); });
  endResetModel();
}

QString SavedRunModel::title() const {
  switch (table_) {
    case Table::deliveries:
      return tr("Delivery report");
    case Table::leaders:
      return tr("Leader and ISR history");
    case Table::partitions:
      return tr("Partitions at the end");
    case Table::events:
      break;
  }
  return tr("Events");
}

QString SavedRunModel::branchTitle(const api::SavedBranch& branch) {
  const QString name = branch.name.empty() ? QString() : QStringLiteral(" (%1)").arg(text::qs(branch.name));
  return tr("Branch %1, up to %2").arg(QString::number(branch.id) + name, text::clock(branch.end));
}

std::vector<Column> SavedRunModel::makeColumns() const {
  const auto number = [](const QString& title) { return Column{.title = title, .numeric = true}; };
  switch (table_) {
    case Table::deliveries:
      return {{tr("Producer")},
              number(tr("Sent")),
              number(tr("Acked")),
              number(tr("Acked but lost")),
              number(tr("Lost with acks=0")),
              number(tr("Failed")),
              number(tr("Failed but written")),
              number(tr("Duplicated")),
              number(tr("Out of order")),
              number(tr("In flight"))};
    case Table::leaders:
      return {{tr("Time")}, {tr("Partition")}, {tr("Change")}, {tr("Before")}, {tr("After")}, {tr("Leader epoch")}};
    case Table::partitions:
      return {{tr("Partition")}, {tr("Leader")},          {tr("Leader epoch")},
              {tr("Replicas")},  {QStringLiteral("ISR")}, {tr("High watermark")}};
    case Table::events:
      break;
  }
  return {{tr("Time")}, {tr("Event")}, {tr("Cause")}};
}

int SavedRunModel::rowCount(const QModelIndex& parent) const {
  if (parent.isValid()) return 0;
  if (table_ == Table::deliveries) return static_cast<int>(branch_->deliveries.size());
  return static_cast<int>(table_ == Table::partitions ? branch_->partitions.size() : events_.size());
}

QStringList SavedRunModel::rowTexts(std::size_t row) const {
  switch (table_) {
    case Table::deliveries: {
      const api::LedgerView& records = branch_->deliveries[row].records;
      QStringList out{text::qs(branch_->deliveries[row].producer)};
      for (const std::int64_t count :
           {records.sent, records.acked, records.acked_then_lost, records.unconfirmed_lost, records.failed, records.kept_unacked,
            records.duplicated, records.out_of_order, records.in_flight})
        out << text::number(count);
      return out;
    }
    case Table::leaders:
      return savedLeaderRow(*events_[row]);
    case Table::partitions: {
      const api::SavedPartition& partition = branch_->partitions[row];
      return {text::qs(partition.name),
              savedBrokers({partition.leader}),
              QString::number(partition.leader_epoch),
              savedBrokers(partition.replicas),
              savedBrokers(partition.isr),
              partition.high_watermark < 0 ? QString() : text::number(partition.high_watermark)};
    }
    case Table::events:
      break;
  }
  return {text::clock(events_[row]->at), text::qs(events_[row]->title), text::qs(events_[row]->cause)};
}

QVariant SavedRunModel::cell(int row, int column, int role) const {
  return role == Qt::DisplayRole ? QVariant(rowTexts(static_cast<std::size_t>(row)).value(column)) : QVariant();
}

}  // namespace hw::ui
