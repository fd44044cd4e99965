// Faults between real brokers: each reaches the others through a port of ours, which holds back what the simulation's links hold back. Any thread.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <utility>

#include "core/api/rack_links.h"
#include "core/base/result.h"
#include "core/base/types.h"

namespace hw::lab {

/// What bytes meet on their way from one node to another. Their order is kept. What is lost is sent again after 200 ms, then
/// twice as long each time, as TCP does. At a cut they wait until it is healed.
using Fault = api::LinkFaults;
/// From, to.
using Way = std::pair<NodeId, NodeId>;

class Proxies {
 public:
  Proxies();
  /// Closes all connections.
  ~Proxies();
  Proxies(const Proxies&) = delete;
  Proxies& operator=(const Proxies&) = delete;

  /// Opens a port of loopback that leads to `port` of node `to`. `from`: who connects there. Nothing: brokers do, and say who they are in the client id of
  /// their first request ("broker-2-fetcher-0"); what others ask goes through untouched.
  Result<std::uint16_t> open(std::optional<NodeId> from, NodeId to, std::uint16_t port);

  /// Holds for what is on its way too. Fault{} takes it away.
  void set(Way way, const Fault& fault);
  /// What that broker's fetchers ask takes so much longer. 0 takes it away.
  void set_lag(BrokerId broker, Duration lag);
  void heal();

  Fault fault(Way way) const;
  Duration lag(BrokerId broker) const;
  /// Those that there are.
  std::map<Way, Fault> faults() const;

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

/// The broker that names itself in a client id of Kafka's brokers, and whether it copies records.
struct Caller {
  BrokerId broker = kNoBroker;
  bool fetches = false;
};
Caller caller_of(const std::string& client_id);

}  // namespace hw::lab
