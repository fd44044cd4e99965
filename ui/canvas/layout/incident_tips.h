// The lines that incidents add to tooltips and to the descriptions for screen readers. Each starts with a line break. Pure.
#pragma once

#include "core/api/snapshot.h"
#include "ui/shared/html.h"

namespace hw::ui::canvas {

/// The broker's faults and log directories.
Html brokerFaultsTip(const api::BrokerView& broker);
/// An offline log directory, or a replication throttle.
Html replicaStorageTip(const api::ReplicaView& replica);
/// A producer's records that are not replicated or not acknowledged yet.
Html pendingRecordsTip(const api::ProducerView& producer);
/// The consumer's session and poll loop, and the lag and offsets of its partitions.
Html pollLoopTip(const api::Snapshot& snapshot, const api::ConsumerView& consumer);
/// The group's delivery report, and its stopped partitions.
Html groupProcessingTip(const api::Snapshot& snapshot, const std::string& id);
Html injectionsTip(const api::Snapshot& snapshot, const std::string& client);

}  // namespace hw::ui::canvas
