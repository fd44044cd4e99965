// The requests that a fault holds back, so that it hits a known moment of the application. Core thread.
#pragma once

#include <map>

#include "core/engine/request_hold.h"
#include "core/verify/traffic.h"

namespace hw::verify {

using PartitionOffsets = std::map<TopicPartition, Offset>;

/// Selects the Produce or Fetch requests that name an existing partition.
engine::RequestFilter partition_requests(const Subject& subject, protocol::ApiKey api);
/// Selects the commits that move an offset forward and beyond `floor`, for that step of the fault. If the fault delivers the commit
/// of a transaction, it is the EndTxn request.
engine::RequestFilter commits_for(const FaultScript& script, std::size_t step, const Subject& subject, PartitionOffsets floor);

}  // namespace hw::verify
