// What simulated producers and consumers have in common: connections to brokers, requests on their way, and what the client knows of the
// cluster. Values; changed by core/cluster/clients.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/base/types.h"
#include "core/cluster/model/messages.h"
#include "core/cluster/model/request_queue.h"
#include "core/cluster/model/timer.h"

namespace hw {

enum class ClientAsk : std::uint8_t {
  connect, metadata, init_producer_id, produce, fetch, list_offsets,
  find_coordinator, join, sync, heartbeat, leave, commit, offset_fetch, epoch_end,
  transact,
  share_heartbeat, share_fetch,
  consumer_heartbeat
};

/// A request whose answer has not come.
struct ClientRequest {
  std::int64_t corr = 0;
  BrokerId to{-1};
  ClientAsk what = ClientAsk::metadata;
  Time sent, deadline;
  std::vector<std::int64_t> batches;  // a producer's: what it carries
  std::int32_t instance = 0;          // ClientNetwork::instance when it was sent
};

/// Requests with acks=0 that the client has written and the broker has not read. No response limits them, so only the sockets do.
struct SocketBuffer {
  struct Request {
    std::int64_t corr = 0;
    std::int64_t written_before = 0;
    std::int32_t partition = 0;  // Of its first batch.
    Time sent;
  };
  std::vector<Request> unread;
  std::int64_t written = 0;
  Time deadline = kNever;  // While a request does not fit, it times out then.

  std::int64_t bytes() const { return unread.empty() ? 0 : written - unread.front().written_before; }
};

struct ClientConnection {
  BrokerId broker{-1};
  enum class State : std::uint8_t { down, connecting, up } state = State::down;
  std::int32_t failures = 0;
  Time not_before{INT64_MIN / 2};     // reconnect.backoff.ms
  std::int64_t generation = -1;       // of the process it is connected to
  RequestQueue<MessagePlace> requests;  // Those that have reached the broker: core/cluster/world/producer_requests.h.
  std::int32_t instance = 0;            // Of a draining connection: ClientNetwork::instance when it was in use.
  SocketBuffer socket;
  bool listed = true;                   // The newest metadata names the broker.
};

struct ClientNetwork {
  NodeId self;
  std::int64_t next_corr = 1;
  Duration request_timeout = secs(30), retry_backoff = millis(100), retry_backoff_max = secs(1), metadata_max_age = secs(300);
  bool auto_create = true;
  std::vector<ClientConnection> connections;  // one for each broker of the cluster
  std::vector<ClientRequest> pending;         // by rising corr
  std::deque<ClientRequest> given_up;         // timed out; the broker may still work on them
  std::size_t turn = 0;                       // where the next search for a broker begins
  // metadata
  std::vector<std::string> topics;
  std::map<std::string, std::shared_ptr<const msg::TopicMetadata>> known;
  bool refresh = true;                        // wanted before its age says so
  std::int64_t metadata_corr = 0;             // on its way; 0: none
  Time refreshed{INT64_MIN / 2};              // last answer
  Time refresh_not_before{INT64_MIN / 2};
  std::int32_t fruitless = 0;                 // refreshes in a row that still left something to be asked
  /// A change of acks replaces the producer with a new instance. Earlier ones keep their connections until their requests have finished.
  std::int32_t instance = 0;
  std::vector<ClientConnection> draining;
  /// Closed connections from which the broker will read one more request.
  std::vector<ClientConnection> closed;
  std::size_t max_in_flight = SIZE_MAX;
  bool uses_socket_buffers = false;  // It has sent with acks=0.
};

namespace client {
/// Connected already?
bool connected(const ClientNetwork& net, BrokerId broker);
}  // namespace client

}  // namespace hw
