#include "ui/shared/other_failures.h"

#include "core/api/snapshot_lookup.h"
#include "ui/shared/words.h"

namespace hw::ui {

QStringList otherFailures(const api::IfDiedNow& died) {
  QStringList out = clusterFailures(died);
  if (died.acked_at_risk > 0) out << recordsAtRiskText(died.acked_only_there, died.acked_at_risk);
  return out;
}

QString recordsAtRiskText(std::int64_t only_there, std::int64_t at_risk) {
  if (only_there > 0)
    return canvas::CanvasText::tr("%1 record(s) exist nowhere else", nullptr, canvas::pluralOf(only_there))
        .arg(canvas::countText(only_there));
  if (at_risk == 0) return {};
  return canvas::CanvasText::tr("%1 record(s) at risk", nullptr, canvas::pluralOf(at_risk)).arg(canvas::countText(at_risk));
}

QString recordsAtRiskText(const api::Snapshot& snapshot, const api::PartitionView& partition) {
  if (api::heir_in(snapshot.what_if.get(), partition) == nullptr) return {};
  for (const api::IfDiedRow& row : snapshot.what_if->rows) {
    if (row.broker != partition.leader) continue;
    for (const api::IfDiedPartition& affected : row.as_set.partitions)
      if (affected.partition == partition.id) return recordsAtRiskText(affected.only_there, affected.at_risk);
  }
  return {};
}

QString lossRangeText(const api::IfDiedNow& died) {
  return canvas::CanvasText::tr("up to %1").arg(canvas::countText(died.acked_records_lost + died.acked_at_risk));
}

QStringList clusterFailures(const api::IfDiedNow& died) {
  QStringList out;
  if (died.quorum_lost) out << canvas::CanvasText::tr("controller quorum lost");
  if (!died.possible_loss.empty()) out << canvas::CanvasText::tr("possible data loss");
  if (died.internal_offline > 0) out << canvas::CanvasText::tr("internal topic offline");
  return out;
}

}  // namespace hw::ui
