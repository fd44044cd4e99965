#include "core/cluster/model/external_state.h"

namespace hw::external {

ExternalConnection* find(External& external, std::int32_t connection) {
  auto it = external.connections.find(connection);
  return it == external.connections.end() ? nullptr : &it->second;
}

std::vector<std::pair<NodeId, std::int64_t>> outstanding(const External& external, BrokerId broker) {
  std::vector<std::pair<NodeId, std::int64_t>> out;
  for (const auto& [id, c] : external.connections)
    if (c.broker == broker && c.requests.corr > 0) out.emplace_back(node_of(id), c.requests.corr);
  return out;
}

}  // namespace hw::external
