// Tells the ledger which attempts of a real producer carry the same records (core/cluster/model/resends.h). Records are read only
// after a failure, so a healthy producer pays nothing. Core thread.
#pragma once

#include <cstdint>

#include "core/cluster/world/world.h"

namespace hw::wire::attempts {

/// The ledger has just entered this batch.
void sent(World& world, const RecordBatch& batch);
/// The client gets this result for a partition of its request. NETWORK_EXCEPTION stands for no response.
void ended(World& world, const ExternalConnection& connection, const Request& request, const ProduceContext::Item& item,
           ErrorCode error);
/// A request ends without a response, before a broker has read it.
void dropped(World& world, const ExternalConnection& connection, const Request& request);
/// Call this before the connection is removed.
void connection_closed(World& world, const ExternalConnection& connection);

}  // namespace hw::wire::attempts
