#include "ui/models/record_table_model.h"

#include <algorithm>

#include "core/api/records.h"
#include "ui/shared/text.h"

namespace hw::ui {

RecordTableModel::RecordTableModel(QObject* parent) : KeyedModel(parent) {
  setColumns([]() -> std::vector<Column> {
    return {{tr("Offset"), {}, true, 80},
            {tr("Timestamp"), tr("When the leader appended the record (LogAppendTime)"), false, 110},
            {tr("Key"), {}, false, 140},
            {tr("Value"), {}, false, 260},
            {tr("Headers"), {}, false, 140}};
  });
}

void RecordTableModel::apply(const api::Snapshot& snapshot) {
  const auto view = snapshot.records ? findPartition(snapshot, snapshot.records->partition) : nullptr;
  partition_ = view ? view->id : TopicPartition{};
  if (!view || view->replicas.empty()) return setRows({});
  const auto shorter = [](const api::ReplicaView& a, const api::ReplicaView& b) { return a.leo < b.leo; };
  broker_ =
      view->leader != kNoBroker ? view->leader : std::max_element(view->replicas.begin(), view->replicas.end(), shorter)->broker;

  std::vector<RecordTableRow> next;
  for (const api::CloseReplica& replica : snapshot.records->replicas) {
    if (replica.broker != broker_) continue;
    for (const std::int32_t index : replica.places) {
      if (index < 0) continue;
      const api::RecordView& record = snapshot.records->records.at(static_cast<std::size_t>(index));
      if (!record.cell.compacted)
        next.push_back(
            {record.cell.offset, record.written, record.cell.key, record.cell.value, record.headers, record.cell.tombstone});
    }
  }
  setRows(std::move(next));
}

QVariant RecordTableModel::cell(int at, int column, int role) const {
  const RecordTableRow& record = row(at);
  if (role == SortRole && column == offset) return static_cast<qlonglong>(record.offset.v);
  if (role == SortRole && column == appended) return static_cast<qlonglong>(record.appended.us);
  if (role != Qt::DisplayRole && role != SortRole) return {};
  switch (column) {
    case offset:
      return QString::number(record.offset.v);
    case appended:
      return text::clock(record.appended);
    case key:
      return text::qs(record.key);
    case value:
      return record.tombstone ? tr("null (tombstone)") : text::qs(record.value);
    default:
      return text::qs(record.headers);
  }
}

}  // namespace hw::ui
