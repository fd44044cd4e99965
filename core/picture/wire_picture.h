// Where each client sends its requests, and how many records wait there.
#pragma once

#include <vector>

#include "core/api/client_wait.h"
#include "core/cluster/world/world.h"

namespace hw::api {

/// It is empty for a client that has ended.
std::vector<WireView> wire_pictures(const World& world, ClientIndex client);

}  // namespace hw::api
