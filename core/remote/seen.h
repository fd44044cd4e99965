// A real cluster as it told itself: what is the same until somebody changes it, or a broker fails. Values; what is equal is shared.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/base/types.h"
#include "core/remote/address.h"

namespace hw::remote {

/// A node that has not fetched the metadata log for this long is taken to be down. It is just over broker.session.timeout.ms.
inline constexpr std::int64_t kSilentAfterMs = 10000;

struct SeenBroker {
  BrokerId id;
  Address told;       // as clients are told; empty host: not known
  std::string rack;
  bool alive = true;  // the cluster lists it; false: replicas name it, and nobody lists it
  bool operator==(const SeenBroker&) const = default;
};

struct SeenPartition {
  BrokerId leader = kNoBroker;
  LeaderEpoch epoch{-1};  // -1: not told (before Kafka 2.1)
  std::vector<BrokerId> replicas, isr, elr, last_known_elr, adding, removing;
  std::vector<BrokerId> offline{};  // Replicas whose broker is down, or whose log directory has failed.
  bool operator==(const SeenPartition&) const = default;
};

struct SeenTopic {
  std::string name, id;
  bool internal = false;
  std::map<std::string, std::string> settings;  // its own, and min.insync.replicas and unclean.leader.election.enable wherever they come from
  std::vector<SeenPartition> partitions;
  bool settings_known = true;  // False until DescribeConfigs has answered for this topic.
  bool operator==(const SeenTopic&) const = default;
};
using SeenTopicRef = std::shared_ptr<const SeenTopic>;

struct Seen {
  std::string cluster_id;
  std::map<BrokerId, SeenBroker> brokers;
  std::map<std::string, SeenTopicRef> topics;
  std::int32_t controller = -1;     // who leads the quorum; -1: not told
  BrokerId changes_by = kNoBroker;  // the broker that takes changes: the controller, or one that hands them on
  std::vector<std::int32_t> voters; // empty: not told
  std::map<BrokerId, std::int64_t> offline_replicas;  // By running broker. Its log directory has failed.
  std::vector<std::int32_t> silent_voters;  // Voters that have stopped fetching from the quorum's leader.
};

/// Null: there is none.
const SeenPartition* partition_in(const Seen& seen, const std::string& topic, std::int64_t number);
/// It is 0 for an unknown topic.
std::int32_t partition_count(const Seen& seen, const std::string& topic);
std::size_t partition_count(const Seen& seen);
bool is_alive(const Seen& seen, BrokerId id);
/// In rising order.
std::vector<BrokerId> live_brokers(const Seen& seen);
/// min.insync.replicas, which is 1 where nobody set it.
std::int32_t min_isr_of(const SeenTopic& topic);

}  // namespace hw::remote
