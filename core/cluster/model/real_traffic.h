// What the brokers have seen of real clients, as far as their cards need it. These values only observe the run: no event and no
// count of the ledger depends on them. core/cluster/apis/shared/real_traffic.h keeps them.
#pragma once

#include <cstdint>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "core/api/client_wait.h"
#include "core/cluster/model/wire_request.h"

namespace hw {

struct UnansweredProduce {
  std::shared_ptr<const wire::Request> request;
  /// When the client sent it. A broker reads it only after it has responded to the earlier requests of the connection.
  Time arrived;
};

struct ConnectionTraffic {
  /// Oldest first. Requests with acks=0 are left out.
  std::list<UnansweredProduce> produces;
  /// The member id of its newest group request.
  std::string member;
  /// The acks of its newest Produce.
  std::optional<std::int16_t> acks;
};

/// How the newest connection of a client ended.
struct Disconnection {
  Time at;
  bool by_broker = false;
};

struct ProducerTraffic {
  /// Adding this to a record's timestamp gives the time of its send(). It is zero while both clocks agree.
  Duration skew;
  /// The arrival of the newest batch that showed that both clocks agree.
  Time agreed_at{INT64_MIN / 2};
  /// Timestamps are trusted from `trusted_from` on, while `skew` stays close to `steady_skew`.
  Duration steady_skew;
  Time trusted_from;
  /// The newest period in which the cluster delayed, rejected or blocked its writes. Only that explains an old timestamp.
  Time held_from = kNever;
  Time held_until{INT64_MIN / 2};
  /// The newest obstacle that blocked a partition that it uses, and the last check that found it.
  api::Obstacle blocker;
  Time blocked_at{INT64_MIN / 2};
  /// The newest obstacle that only delayed one of its requests.
  api::Obstacle delay;
  /// The longest wait of an acknowledged record.
  Duration longest_wait;
  /// The same of the records that were held up since `unchecked_from`. The clocks cannot be compared meanwhile, so the next
  /// comparison takes their drift off this wait.
  Duration unchecked_wait;
  Time unchecked_from = kNever;
};

struct RealTraffic {
  static constexpr std::size_t kClosedMembersMax = 1000;
  static constexpr std::size_t kMergedIdsMax = 99;

  std::map<std::int32_t, ConnectionTraffic> connections;
  std::map<ProducerIndex, ProducerTraffic> producers;
  std::map<NodeId, Disconnection> disconnections;
  /// The members that have closed their connection to the coordinator, and when.
  std::map<std::string, Time> closed_members;
  /// The other client ids that count on a drawn client, because the cluster draws no more.
  std::map<NodeId, std::set<std::string>> merged_ids;
};

}  // namespace hw
