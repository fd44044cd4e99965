// ZooKeeper as one box, and the brokers of which one is the controller. Values; changed by core/cluster/zookeeper.
#pragma once

#include <string>
#include <vector>

#include "core/base/random.h"
#include "core/base/types.h"
#include "core/cluster/model/timer.h"

namespace hw {

/// How far a controller has told a broker what it decided: one request at a time (ControllerChannelManager).
struct ToldBroker {
  BrokerId to;
  BrokerEpoch session{-1};          // of the broker, in which it was told
  MetadataOffset told{0}, telling{0};
  std::int64_t corr = 0;            // of the request on its way; 0: none
  std::uint8_t step = 0;            // which request of those for one decision (msg::Decided::What)
};

/// That part of a broker that is the controller, or believes so.
struct HostedController {
  std::int32_t epoch = -1;          // -1: it is none
  BrokerEpoch session{-1};          // in which it won
  Time ready = kNever;              // it has read the state then; kNever: it has
  Time rebalance = kNever, tell_isr = kNever, retry = kNever, wake = kNever;
  MetadataOffset upto{0};           // of what it decided or read
  std::vector<ToldBroker> brokers;
};

/// A broker's session, with its node in /brokers/ids.
struct ZookeeperSession {
  BrokerId broker;
  bool alive = false;
  std::int64_t incarnation = 0;
  BrokerEpoch epoch{-1};
  Time ended;
  EventSeq event{0};                // that began or ended it
  HostedController hosted;
};

struct Zookeeper {
  bool exists = false;
  bool runs = true;
  std::vector<std::string> stopped_members;  // Names of services. `runs` is true while they are a minority.
  std::vector<ZookeeperSession> sessions;  // by place of the broker
  std::int64_t writes = 0;          // numbers sessions
  BrokerId controller{-1};          // the node /controller; -1: there is none
  std::int32_t epoch = 0;           // /controller_epoch
  MetadataOffset unheard{-1};       // the state's end, where the newest there was written by leaders and the controller has not heard of it
  EventSeq event{0};                // newest about who is the controller, or about ZooKeeper itself
  std::vector<MessagePlace> inbox;  // arrived while it is stopped
  Random random;
};

}  // namespace hw
