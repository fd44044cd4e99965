// Words and tones for broker faults, log directories, consumer lag and injections. The canvas and the inspector share them.
#pragma once

#include <QString>
#include <QStringList>
#include <utility>
#include <vector>

#include "core/api/snapshot.h"
#include "ui/theme/theme.h"

namespace hw::ui::canvas {

/// A value of a row of the fault table. Zero is "None" or "Unlimited".
QString faultValueText(Duration value);
QString faultValueText(ByteCount value);
/// "Slow disk: 100 ms".
QString faultText(TextId label, const QString& value);
/// The label and the value of each fault of the table that is set.
std::vector<std::pair<TextId, QString>> faultsThatAreSet(const BrokerFaults& faults);

/// The used part of the capacity, from 0 to 1. It is 0 without a capacity.
double usedFraction(const api::LogDirView& dir);
/// "1.5 MB of 2 MB", or why the directory is offline. The longest form is first.
QStringList logDirTexts(const api::LogDirView& dir);
Tone logDirTone(const api::LogDirView& dir);

/// Any lag that grows reaches the retention limit some day. It is a threat if that happens within an hour.
bool retentionThreatens(const api::GroupPartitionView& partition, Time now);
/// "clears in 12 s", or what else is known about the partition's lag. The longest form is first, and there may be none.
QStringList lagOutlookTexts(const api::GroupPartitionView& partition, Time now);
Tone lagOutlookTone(const api::GroupPartitionView& partition, Time now);
/// "lag 1,204, clears in 12 s".
QString partitionLagText(const api::GroupPartitionView& partition, Time now);

/// Returns null if there is no such group.
const api::GroupView* findGroup(const api::Snapshot& snapshot, const std::string& id);
bool hasActiveInjection(const api::Snapshot& snapshot, const std::string& client);
/// The rule's command and its hit count.
QString injectionText(const api::InjectionView& rule);

}  // namespace hw::ui::canvas
