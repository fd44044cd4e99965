// What producers and consumers do alike with their connections, requests and knowledge of the cluster (core/cluster/model/network_state.h).
// Core thread. Rules: NetworkClient and Metadata of Kafka's Java client.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/types.h"
#include "core/cluster/model/messages.h"
#include "core/cluster/model/network_state.h"

namespace hw {

struct World;

/// Kafka's exponential backoff without its jitter: first, 2*first, ... up to most.
Duration client_backoff(Duration first, Duration most, std::int32_t attempt);

namespace client {

/// What a client's settings say of its connections.
template <class Settings>
void configure(ClientNetwork& net, const Settings& settings) {
  net.request_timeout = settings.request_timeout;
  net.retry_backoff = settings.retry_backoff;
  net.retry_backoff_max = settings.retry_backoff_max;
  net.metadata_max_age = settings.metadata_max_age;
}
/// Prepares the connections of a client that starts now.
void open(World& world, ClientNetwork& net, NodeId self);
/// Continues on new connections. Produce requests in flight finish on the old ones, and other requests are forgotten.
void replace_connections(World& world, ClientNetwork& net);
/// Closes each old connection that is finished, has timed out, or carried `broken`, and returns the requests that were still on it.
std::vector<ClientRequest> close_drained(World& world, ClientNetwork& net, const ClientRequest* broken = nullptr);
/// There is one more broker.
void know(ClientNetwork& net, BrokerId broker);
/// Whether a request can be sent to the broker now; begins to connect where it is not connected.
bool ready(World& world, ClientNetwork& net, BrokerId broker);
/// Whether ready() would begin to connect, or find that the broker has closed the connection.
bool must_reconnect(const World& world, const ClientNetwork& net, BrokerId broker);
/// Null if there is no such broker.
ClientConnection* connection(ClientNetwork& net, BrokerId broker);
const ClientConnection* connection(const ClientNetwork& net, BrokerId broker);
/// When the next try to connect to a broker is allowed.
Time connect_time(const ClientNetwork& net, BrokerId broker);
/// Sends a request; the answer is waited for until the timeout (request.timeout.ms where none is given).
std::int64_t request(World& world, ClientNetwork& net, BrokerId to, ClientAsk what, msg::Body body,
                     std::optional<Duration> timeout = {}, std::vector<std::int64_t> batches = {});
/// Requests of these clients on their way to a broker: (who asked, corr).
template <class Clients>
std::vector<std::pair<NodeId, std::int64_t>> outstanding(const Clients& clients, BrokerId broker) {
  std::vector<std::pair<NodeId, std::int64_t>> out;
  for (const auto& c : clients)
    for (const ClientRequest& r : c.net.pending)
      if (r.to == broker) out.emplace_back(c.net.self, r.corr);
  return out;
}
/// Takes the request that an answer belongs to out of `pending`; nothing for one that was given up.
std::optional<ClientRequest> take(ClientNetwork& net, std::int64_t corr);
/// Same for one that was given up.
std::optional<ClientRequest> take_given_up(ClientNetwork& net, std::int64_t corr);
/// Remembers a request whose answer is not waited for.
void give_up(ClientNetwork& net, ClientRequest request);
/// Whether a request of this kind is on its way.
bool asking(const ClientNetwork& net, ClientAsk what);
std::size_t in_flight(const ClientNetwork& net, BrokerId broker);
/// The broker answered the first request: the connection stands.
void connected_now(const World& world, ClientNetwork& net, BrokerId broker);
/// The connection to a broker broke: backs off, asks for metadata, and gives what was on its way there (a timeout closes the
/// connection too).
std::vector<ClientRequest> disconnect(World& world, ClientNetwork& net, BrokerId broker);
/// Brokers that have not answered a request in time.
std::vector<BrokerId> timed_out(const World& world, const ClientNetwork& net);
/// A broker to ask something that any can answer: connected and least busy first; {-1} when none can be asked now.
BrokerId any_broker(World& world, ClientNetwork& net);

/// Asks for metadata when wanted or of age.
void maintain_metadata(World& world, ClientNetwork& net);
/// Takes an answer over. True if the topics' partitions are different after it (number or leaders).
bool learn(World& world, ClientNetwork& net, const msg::MetadataAnswer& answer);
/// Takes over the leaders that errors name. True if one of them is newer.
bool learn_leaders(ClientNetwork& net, const msg::ProduceAnswer& answer);
inline void want_metadata(ClientNetwork& net) { net.refresh = true; }
/// What is known of a topic that exists; null where nothing is.
const msg::TopicMetadata* topic(const ClientNetwork& net, const std::string& name);
const msg::TopicMetadata* topic(const ClientNetwork& net, TopicIndex index);
const msg::TopicMetadata::Part* part(const ClientNetwork& net, TopicPartition tp);
/// The next moment at which any of the above has something to do.
Time next_wake(const World& world, const ClientNetwork& net);

}  // namespace client
}  // namespace hw
