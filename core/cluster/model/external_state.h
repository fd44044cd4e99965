// Connections of real clients as the cluster sees them: who is connected to which broker, what waits, and the answers that are to
// be sent. Filled by core/server (outside inputs), emptied by it (outbox). Values; changed by core/cluster/apis.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "core/base/choice.h"
#include "core/base/error_code.h"
#include "core/base/types.h"
#include "core/cluster/model/fetch_session.h"
#include "core/cluster/model/messages.h"
#include "core/cluster/model/request_queue.h"
#include "core/cluster/model/wire_request.h"

namespace hw {

/// A broker's address as clients are told.
struct Endpoint {
  std::string host;
  std::int32_t port = 0;
};

struct ExternalConnection {
  /// As `requests.corr`: the broker has ended it. What its client sent meanwhile is not worked on.
  static constexpr std::int64_t kEnded = -1;

  BrokerId broker{-1};
  std::string peer;                       // "127.0.0.1:51234"
  std::string client_id, software;        // of its requests; "librdkafka 2.0.2" from ApiVersions
  ProducerIndex producer{-1};              // the drawn clients it feeds
  ConsumerIndex consumer{-1};
  EventSeq event{0};                      // its connecting: cause of what it asks for
  RequestQueue<std::shared_ptr<const wire::Request>> requests;
  std::string rack;                       // The client.rack of its fetches. No other request has one.
};

/// What the answer to a Produce needs beside the cluster's own.
struct ProduceContext {
  /// One partition of the request on its way through the cluster.
  struct Item {
    std::size_t topic = 0, part = 0;  // places in the request
    TopicPartition tp;
    ErrorCode error = ErrorCode::NONE;
    std::string text;
    std::vector<msg::RecordFault> faults;
    std::int64_t batch = -1;          // RecordBatch::id; -1: refused before it was one
    std::int32_t count = 0;           // its records
    bool idempotent = false;          // its client will send it again under the same sequence
    std::int64_t append_ms = -1;      // message.timestamp.type=LogAppendTime
  };
  std::vector<Item> items;
  std::int8_t acks = -1;
};
/// The same for a Fetch.
struct FetchContext {
  FetchPlan plan;
  std::vector<ErrorCode> errors;  // by part; NONE where the cluster was asked
  bool committed = false;
  bool of_broker = false;         // its sender says that it is one
};
/// The same for a ShareFetch and a ShareAcknowledge: the partitions in the order of the answer.
struct ShareContext {
  struct Part {
    std::array<std::uint8_t, 16> topic_id{};
    std::int32_t partition = 0;
    ErrorCode error = ErrorCode::NONE;  // NONE where the cluster was asked
    bool answers = false;               // it says something of records
    bool misread = false;               // and that cannot be understood
  };
  std::vector<Part> parts;
  bool whole = false;                   // all are to be told of
};
struct WaitContexts : Types<ProduceContext, FetchContext, ShareContext> {};

/// A request on its way whose answer comes as one of the cluster's own messages (ProduceAnswer, FetchAnswer).
struct ExternalWait {
  std::shared_ptr<const wire::Request> request;
  Choice<WaitContexts> context;
};

struct External {
  std::map<BrokerId, Endpoint> endpoints;              // empty while nobody listens
  std::string cluster_id;                              // 22 characters of base64, from the seed
  std::int64_t epoch_ms = 1767225600000;               // what virtual time 0 stands for, ms since 1970 (2026-01-01)
  std::map<std::int64_t, std::int64_t> skipped_ms;     // How far the date jumped ahead for real clients, by the date before the jump.
  std::map<std::int32_t, ExternalConnection> connections;
  std::map<std::int32_t, EventSeq> gone;               // events of the connections that ended last: causes of what they left behind
  std::map<std::int64_t, ExternalWait> waits;          // by corr
  std::map<std::string, Time> told;                    // sentences of the event log about ended connections: repeats are left out
  std::int64_t kept_bytes = 0;                         // of their records in memory, as far as was counted last and written since
  std::vector<wire::Answer> outbox;                    // for the server, in order: to be sent, or (without a body) just done with
};

namespace external {
constexpr NodeId node_of(std::int32_t connection) { return NodeId{NodeKind::external, connection}; }
/// The connection of that number; null where it has ended.
ExternalConnection* find(External& external, std::int32_t connection);
/// Requests on their way to that broker: (who asked, corr).
std::vector<std::pair<NodeId, std::int64_t>> outstanding(const External& external, BrokerId broker);
}  // namespace external
}  // namespace hw
