// Words for what a consumer owns, how far behind it is, and why it reads nothing. The canvas and the inspector share them.
#pragma once

#include <QString>
#include <cstdint>
#include <vector>

#include "core/api/snapshot.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

/// The high watermark minus the next record to process. While no member runs, that record is the one at the group offset.
struct Lag {
  std::int64_t records = 0;
  /// If it is false, `records` is a lower bound.
  bool known = true;
};

/// It includes the partitions that a killed consumer still owns.
Lag consumerLag(const api::Snapshot& snapshot, const api::ConsumerView& consumer);
Lag groupLag(const api::Snapshot& snapshot, const api::GroupView& group);
/// "676 records", "≥ 12 records" or "unknown".
QString lagRecordsText(Lag lag);

/// "0, 1, 2", or with several topics "a 0, 1 · b 2".
QString partitionNumbersText(const std::vector<api::AssignedPartition>& partitions);
/// "partitions 0, 1, 2", or only their count if there are many.
QString partitionsText(const std::vector<api::AssignedPartition>& partitions);

/// "Still owns partitions 0, 1". It is empty unless the coordinator counts an ended process of the consumer as a member.
QString lingeringText(const api::ConsumerView& consumer);
/// "Session ends in 32 s". It is empty if lingeringText() is.
QString sessionEndText(const api::ConsumerView& consumer, Time now);
/// It is empty unless the consumer waits at a high watermark.
QString stalledText(const api::ConsumerView& consumer);
/// "librdkafka 2.0.2", or how a real client's connection ended.
template <class Client>
QString realClientText(const Client& client) {
  if (!client.running) return CanvasText::tr("disconnected");
  if (client.record && client.record->real.is_cut_off) return CanvasText::tr("connection lost");
  return client.software.empty() ? CanvasText::tr("real client") : QString::fromStdString(client.software);
}

/// Whether the consumer has yet to reach a coordinator, and nothing is known to prevent that.
bool isConnecting(const api::Snapshot& snapshot, const api::ConsumerView& consumer);

}  // namespace hw::ui::canvas
