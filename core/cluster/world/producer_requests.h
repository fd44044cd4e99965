// Passes the requests of a simulated producer to a broker one at a time (RequestQueue). They wait at the broker, so several can
// still be on a slow link together. Core thread.
#pragma once

#include "core/cluster/world/world.h"

namespace hw::producer_requests {

/// Whether the request must wait for an earlier one. If so, it stays at `place` and is delivered again when its turn comes.
bool must_wait(World& world, const msg::Message& request, MessagePlace place);

/// The broker has sent the response to `corr`.
void on_response(World& world, NodeId broker, NodeId producer, std::int64_t corr);

/// The client has closed the connection. The broker notices that only when its second response fails, so it reads one more request.
void on_closed(World& world, ClientNetwork& net, ClientConnection& connection);

/// Discards the requests of closed connections.
void on_process_end(World& world, BrokerId broker);

/// The batches with acks=0 that the producer sent before that time, and that no broker has read. kNoBroker means to any broker.
std::vector<BatchRef> unread_batches(const World& world, NodeId producer, BrokerId broker, Time before);

/// Removes a request that no broker will read.
void discard(World& world, MessagePlace place);

}  // namespace hw::producer_requests
