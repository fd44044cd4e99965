// Broker ids with their noun, so that an id never reads as a count. Any thread.
#pragma once

#include <QString>
#include <vector>

#include "ui/shared/words.h"

namespace hw::ui {

/// The brokers of its replicas, in their order.
inline std::vector<BrokerId> replicaBrokers(const api::PartitionView& partition) {
  std::vector<BrokerId> ids;
  ids.reserve(partition.replicas.size());
  for (const api::ReplicaView& replica : partition.replicas) ids.push_back(replica.broker);
  return ids;
}

/// "broker 4" or "brokers 1, 2". It is empty for no brokers.
inline QString brokersPhrase(const std::vector<BrokerId>& ids) {
  using canvas::CanvasText;
  if (ids.empty()) return {};
  return (ids.size() == 1 ? CanvasText::tr("broker %1") : CanvasText::tr("brokers %1")).arg(canvas::spacedBrokerList(ids));
}

}  // namespace hw::ui
