// Applies --map: where to connect for a broker, and which name its certificate must have. Values; any thread.
#pragma once

#include <string>
#include <vector>

#include "core/remote/address.h"

namespace hw::attach {

struct Endpoint {
  remote::Address address;
  std::string server_name;  // See Connection::Options::server_name.
  bool operator==(const Endpoint&) const = default;
};

/// A broker's certificate names its advertised host, wherever the map sends the connection.
inline Endpoint broker_endpoint(const remote::AddressMap& map, const remote::Address& advertised) {
  return {map(advertised), advertised.host};
}

/// The user can name a bootstrap server by either side of a mapping. The endpoints are in the order in which to try them.
inline std::vector<Endpoint> bootstrap_endpoints(const remote::AddressMap& map, const remote::Address& given) {
  if (const remote::Address* advertised = map.advertised_for(given)) return {{given, advertised->host}};
  std::vector<Endpoint> out{broker_endpoint(map, given)};
  // *=HOST is meant for brokers, but it also matches a load balancer that is reachable only at its own address.
  const bool matches_wildcard = map({"", given.port}) == out.front().address;
  if (matches_wildcard && out.front().address != given) out.push_back({given, given.host});
  return out;
}

}  // namespace hw::attach
