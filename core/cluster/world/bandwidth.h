// A broker's bandwidth limit. Messages that carry or acknowledge records wait in a first-in, first-out queue for each direction.
// Other messages, such as heartbeats, are small and do not wait. Core thread.
#pragma once

#include "core/cluster/world/world.h"

namespace hw::bandwidth {

/// Queues a message that was just sent, if its sender or its receiver has a limit. False means that it does not wait.
bool enqueue(World& world, MessagePlace message, Duration extra);

/// Passes on the messages whose transfer has ended.
void on_timer(World& world, Broker& broker);

/// Call this after the limit has changed. The new limit also applies to the messages that are waiting.
void on_limit_changed(World& world, Broker& broker);

/// The process ends. The responses that it has not sent yet are lost with their connections.
void on_process_end(World& world, Broker& broker);

}  // namespace hw::bandwidth
