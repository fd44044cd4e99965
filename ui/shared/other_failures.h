// The outcomes of a what-if that are not a number of offline partitions or lost records. Any thread.
#pragma once

#include <QStringList>

#include "core/api/snapshot.h"

namespace hw::ui {

/// One short phrase for each, worst first. A loss is harmless only if this list is empty too.
QStringList otherFailures(const api::IfDiedNow& died);
/// The same without the acknowledged records that are at risk.
QStringList clusterFailures(const api::IfDiedNow& died);
/// "16 acked records exist nowhere else", for the counts that api::IfDiedNow describes. It is empty if none are at risk.
QString recordsAtRiskText(std::int64_t only_there, std::int64_t at_risk);
/// "up to 16": the records that are lost, together with those at risk.
QString lossRangeText(const api::IfDiedNow& died);
/// recordsAtRiskText() for one partition that would go offline with its leader. It is empty until the what-if has found that out.
QString recordsAtRiskText(const api::Snapshot& snapshot, const api::PartitionView& partition);

}  // namespace hw::ui
