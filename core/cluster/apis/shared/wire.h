// How requests of real clients are answered, and the rows of the APIs that are served. Core thread.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>

#include "core/api/snapshot.h"
#include "core/base/types.h"
#include "core/cluster/model/external_state.h"
#include "core/cluster/model/messages.h"
#include "core/cluster/model/metadata.h"
#include "core/cluster/model/wire_request.h"
#include "core/cluster/settings/rules.h"
#include "core/cluster/world/reply.h"
#include "core/cluster/world/views.h"
#include "core/protocol/api_table.h"

namespace hw {
struct World;
struct Broker;
struct ExternalConnection;
}  // namespace hw

namespace hw::wire {

using api::PacketKind;
using protocol::ApiKey;

/// How the window draws the packets of an API.
struct Drawn {
  PacketKind request = PacketKind::metadata, answer = PacketKind::metadata;
};

inline constexpr Drawn kDrawnAsGroup = {PacketKind::group, PacketKind::group};

/// All that this cluster knows of one API of Kafka's protocol; its fields are in core/protocol/schema. Exactly one of the first two functions
/// is set; requests for the controller are forwarded by the broker that got them (KIP-590), which takes its time and waits while the two
/// are cut off from each other.
struct Row {
  ApiKey api;
  void (*at_broker)(World&, Broker&, const Caller&) = nullptr;
  void (*at_controller)(World&, const Caller&) = nullptr;
  /// What a request tells of its client, before it is answered; null: nothing.
  void (*note)(World&, ExternalConnection&, const Request&) = nullptr;
  Drawn drawn = {};
  /// The newest version of the API by the version of Kafka since which it is served, as tests/data/recorded-rules/api-versions.txt has them.
  /// Before the first of them it is not advertised.
  Since<std::int16_t> served[12] = {};
};
/// The rows stand below their functions, a list for each file; find_row knows them all.
using Rows = std::initializer_list<Row>;
extern const Rows kAccessRows, kAdminAlterConfigRows, kAdminConfigRows, kAdminDescribeRows, kAdminElectionRows, kAdminLogDirRows, kAdminQuorumRows,
    kAdminTopicRows, kClusterRows, kFetchRows, kOffsetRows, kProduceRows, kShareRows, kTransactionInspectRows, kTransactionPartitionRows,
    kTransactionProducerRows;
namespace groups {
extern const Rows kGroupAdminRows, kGroupClassicRows, kGroupConsumerRows, kGroupOffsetRows, kGroupShareRows, kGroupStreamsRows, kShareStateRows;
}
/// Null if the API is not served; then it is not advertised either.
const Row* find_row(ApiKey api);
/// The versions of the API that a broker of that age serves, as far as they can be spoken here; nothing where it did not have the API.
/// Before 0.11 nothing was spoken that can still be read: clients are answered as by 0.11.
std::optional<protocol::VersionRange> served_versions(const protocol::ApiInfo& api, const Preset& preset);

// --- what handlers need often -------------------------------------------------------------------------------------------
/// What everybody may do with a topic, and with the cluster, where there is no authorizer: bits of AclOperation.
inline constexpr std::int32_t kTopicOperations = 3576, kClusterOperations = 8096;
/// A broker's id, address and rack, which are the first fields of its row in every response.
template <class Node>
Node broker_row(BrokerId id, const Endpoint& endpoint, const std::string& rack) {
  return {id.v, endpoint.host, endpoint.port, rack.empty() ? std::nullopt : std::optional(rack)};
}
inline protocol::Uuid uuid_of(const Topic& topic) { return protocol::Uuid::parse(topic.id).value_or(protocol::Uuid{}); }
/// A message without a body. An answer to it reaches the caller.
inline msg::Message as_message(const Caller& caller) { return {.from = caller.from, .to = caller.self, .corr = caller.corr}; }
/// As a client writes it, or "".
std::string client_name(const Request& request);
/// Host of the client as DescribeGroups shows it: "/127.0.0.1".
std::string client_host(const World& world, const Caller& caller);

}  // namespace hw::wire
