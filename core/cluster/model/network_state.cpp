#include "core/cluster/model/network_state.h"

#include "core/base/search.h"

namespace hw::client {

bool connected(const ClientNetwork& net, BrokerId broker) {
  return any_of(net.connections,
                     [&](const ClientConnection& c) { return c.broker == broker && c.state == ClientConnection::State::up; });
}

}  // namespace hw::client
