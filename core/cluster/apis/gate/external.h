// The life of real clients' connections inside the cluster: what core/server reports, and messages to them. Core thread.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "core/base/types.h"
#include "core/cluster/model/external_state.h"
#include "core/cluster/model/messages.h"

namespace hw {

struct World;

namespace external {

/// A client connected to a broker. `connection` is never used twice.
void opened(World& world, std::int32_t connection, BrokerId broker, std::string peer);
/// It sent a request: worked on when those before it are answered.
void received(World& world, std::shared_ptr<const wire::Request> request);
/// It is gone. `why` is empty for an orderly end between frames, else a sentence for the event log.
void closed(World& world, std::int32_t connection, const Text& why);
/// A request has arrived whose connection has ended, or was told that it broke, while it was on its way. Then it goes no further, and
/// the event log says so; not again and again.
bool is_void(World& world, const msg::Message& message);
/// A message to NodeId{external, connection} has arrived.
void on_message(World& world, const msg::Message& message);
}  // namespace external
}  // namespace hw
