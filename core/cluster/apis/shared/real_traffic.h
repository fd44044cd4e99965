// Keeps and reads what the brokers have seen of real clients (core/cluster/model/real_traffic.h). Functions over World; core
// thread.
#pragma once

#include <string>
#include <vector>

#include "core/cluster/model/real_traffic.h"
#include "core/cluster/world/world.h"

namespace hw::real_traffic {

/// A client that a broker has disconnected is expected back for this long, and one that has gone is shown for this long.
inline constexpr Duration kAbsenceLimit = secs(60);

const RealTraffic& of(const World& world);
const ProducerTraffic& of(const World& world, ProducerIndex producer);
ProducerTraffic& edit(World& world, ProducerIndex producer);

void note_request(World& world, const std::shared_ptr<const wire::Request>& request);
/// A partition of the connection's oldest unanswered Produce has this result.
void note_result(World& world, const ExternalConnection& connection, const wire::Request& request,
                 const ProduceContext::Item& item);
void note_response(World& world, const wire::Request& request);
/// Call this before the connection is removed.
void note_closed(World& world, std::int32_t id, const ExternalConnection& connection);
/// The client id counts on a drawn client with another name.
void note_merged(World& world, ClientIndex client, const std::string& id);
/// The cluster has held up the producer's writes since that time.
void note_held(World& world, ProducerIndex producer, Time since);

/// Whether the library is known to retry a record with its first timestamp. Others stamp each attempt.
bool keeps_timestamps(const std::string& software);
/// Whether the producer's recent latency may omit time that its records spent in the client.
bool understates_latency(const World& world, const Producer& producer);

/// The producer's waits at that time are measured on the assumption that both clocks have run alike since the returned time.
Time clocks_assumed_from(const ProducerTraffic& traffic, Time at);

/// A partition's oldest batch that a broker has not responded to.
struct UnansweredBatch {
  TopicPartition partition;
  BrokerId broker;
  Time arrived;
  /// The send() of its first record if the timestamp is trusted, and otherwise `arrived`.
  Time since;
};
/// Only the requests that arrived up to `arrived_by` count.
std::vector<UnansweredBatch> unanswered(const World& world, const Producer& producer, Time arrived_by);

/// Whether a client without connections lost the last one to a broker, and may still come back.
bool is_cut_off(const World& world, ClientIndex client);
/// Whether a client without connections has been gone for longer than kAbsenceLimit.
bool has_departed(const World& world, ClientIndex client);

}  // namespace hw::real_traffic
